package gotourl.cli.access;

import gotourl.cli.client.ApiClient;
import gotourl.cli.client.HttpReply;
import gotourl.cli.client.TimeParser;
import gotourl.cli.command.CommandInfo;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.cli.output.Columns;
import gotourl.cli.output.ResultPrinter;
import gotourl.cli.remote.LimitOption;
import gotourl.cli.remote.RemoteCommand;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code goto audit}: lists the audit log of a running server. */
public final class AuditCommand extends RemoteCommand {

  private static final int MAX_PAGE = 200;

  private static final CommandOption ACTION =
      new CommandOption(
          "action", "ACTION", "an action such as user.updated, or a category such as user");
  private static final CommandOption ACTOR =
      new CommandOption("actor", "WHO", "only events that this user or API key has caused");
  private static final CommandOption TARGET =
      new CommandOption("target", "WHAT", "only events that affect this user, API key or domain");
  private static final CommandOption SINCE =
      new CommandOption("since", "TIME", "only events at or after this time");
  private static final CommandOption UNTIL =
      new CommandOption("until", "TIME", "only events before this time");
  private static final CommandOption LIMIT =
      new CommandOption(
          "limit",
          "COUNT",
          "maximum number of events, or \"all\" (default: 100 for a table on a terminal, otherwise all)");
  private static final CommandOption CURSOR =
      new CommandOption("cursor", "CURSOR", "continue an earlier listing");

  @Override
  public CommandInfo info() {
    return clientInfo(
        "audit",
        "Lists sign-ins and administrative changes.",
        "The newest event comes first. This command requires an API key with the admin scope.",
        "WHO and WHAT are a number, a name, or a type: user, key, domain, server, cli or anonymous.",
        "TIME is 2027-06-30, \"2027-06-30 18:00\", 2027-06-30T18:00Z, or a duration before now, such as 12h or 30d.");
  }

  @Override
  public List<CommandOption> ownOptions() {
    return List.of(ACTION, ACTOR, TARGET, SINCE, UNTIL, LIMIT, CURSOR);
  }

  @Override
  public void execute(ApiClient api, CommandInput input, ResultPrinter results)
      throws CommandException {
    int limit = LimitOption.read(input, LIMIT, results.isTextOnTerminal());
    HttpReply last =
        api.readPages(
            "audit-log",
            "events",
            query(input, results.terminal()),
            MAX_PAGE,
            limit,
            page -> results.print(page, _ -> lines(page.list("events"))));
    if (!last.next().isEmpty()) {
      results.note("more events may exist; use -limit all or -cursor " + last.next());
    }
    String warning = JsonTree.text(last.object(), "warning");
    if (!warning.isEmpty()) {
      results.terminal().printError(warning);
    }
  }

  private static Map<String, List<String>> query(CommandInput input, Terminal terminal)
      throws CommandException {
    Map<String, List<String>> query = new LinkedHashMap<>();
    for (CommandOption option : List.of(ACTION, ACTOR, TARGET, CURSOR)) {
      input.last(option).ifPresent(value -> query.put(option.name(), List.of(value)));
    }
    for (CommandOption option : List.of(SINCE, UNTIL)) {
      TimeParser.read(input, option, TimeParser.Meaning.PAST, terminal)
          .ifPresent(time -> query.put(option.name(), List.of(time)));
    }
    return query;
  }

  /** Formats a page. Lines are never shortened, because their ends have the changes. */
  private static List<String> lines(List<Map<String, @Nullable Object>> events) {
    Columns table = new Columns();
    for (Map<String, @Nullable Object> event : events) {
      table.add(
          JsonTree.text(event, "time"),
          JsonTree.text(event, "action"),
          party(event.get("actor")),
          orDash(JsonTree.text(event, "ip")),
          party(event.get("target")),
          facts(event));
    }
    return table.lines();
  }

  private static String party(@Nullable Object json) {
    if (!(json instanceof Map<?, ?> party)) {
      return "-";
    }
    String name = JsonTree.text(party, "name");
    String kind = (JsonTree.text(party, "type") + " " + JsonTree.text(party, "number")).strip();
    return name.isEmpty() ? kind : name + " (" + kind + ")";
  }

  private static String facts(Map<String, @Nullable Object> event) {
    List<String> facts = new ArrayList<>();
    if (Boolean.TRUE.equals(event.get("imported"))) {
      facts.add("imported");
    }
    for (Map<String, @Nullable Object> change : JsonTree.objects(event.get("changes"))) {
      String from = orDash(JsonTree.text(change, "from"));
      String to = orDash(JsonTree.text(change, "to"));
      facts.add(JsonTree.text(change, "field") + ": " + from + " -> " + to);
    }
    if (event.get("details") instanceof Map<?, ?> details) {
      details.forEach((name, value) -> facts.add(name + ": " + JsonTree.display(value)));
    }
    return String.join("; ", facts);
  }

  private static String orDash(String text) {
    return text.isEmpty() ? "-" : text;
  }
}
