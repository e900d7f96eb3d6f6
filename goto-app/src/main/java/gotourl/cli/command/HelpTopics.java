package gotourl.cli.command;

import java.util.List;
import java.util.Set;

/** What the short help of each command shows: an example, and the common options. */
final class HelpTopics {

  private static final List<String> EXAMPLES =
      List.of(
          "add https://example.org/a/long/path -code docs",
          "apply links.yaml -tag git -dry-run",
          "audit -since 7d",
          "backup /mnt/backup/goto",
          "cluster init -store cassandra://db1,db2,db3/goto",
          "compare -old https://old.example -fixes fixes.ndjson",
          "completion bash",
          "dismiss docs",
          "domains add shop.example",
          "dump -file /var/lib/goto",
          "edit docs -url https://example.org/docs/v2",
          "export links.csv -to csv",
          "get docs",
          "history docs",
          "import links.csv -dry-run",
          "jobs 12 -undo -dry-run",
          "list -tag spring -order clicks",
          "login https://go.example",
          "logout",
          "purge docs",
          "qr docs -png docs.png",
          "replace host old.example new.example -dry-run",
          "reset-clicks docs",
          "restore docs",
          "rm docs",
          "secrets new ci -scopes create,read",
          "serve -https :443 -host https://go.example -acme EMAIL",
          "shares add docs",
          "signin",
          "stats docs -days 7 -by country",
          "tags rename spring spring-2027",
          "users invite user@example.org -name NAME -role editor",
          "utm set newsletter -source newsletter -medium email",
          "verify -file /mnt/backup/goto",
          "webhooks add https://hooks.example/goto");

  private static final String LINK_OPTIONS =
      "url code domain title tags aliases valid-until max-visits password private json";

  /** The settings that select what a command works on, or that only few commands have. */
  private static final Set<String> COMMON_SETTINGS =
      Set.of("file", "server", "secret", "import-key", "follow", "repair");

  private HelpTopics() {}

  static String example(Command command) {
    return EXAMPLES.stream()
        .filter(example -> (example + " ").startsWith(command.name() + " "))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(command.name() + " has no example"));
  }

  /** Returns whether the short help shows an option or a setting of the command. */
  static boolean isCommon(Command command, String flag) {
    String selected =
        switch (command.name()) {
          case "serve" -> "http https acme host file trust-proxy name geoip outbound store config";
          case "add", "edit" -> LINK_OPTIONS;
          case "import" -> "from on-conflict domain hosts dry-run rows json";
          case "cluster" -> "store case-insensitive json";
          default -> String.join(" ", command.options().stream().map(CommandOption::name).toList());
        };
    return COMMON_SETTINGS.contains(flag) || List.of(selected.split(" ")).contains(flag);
  }
}
