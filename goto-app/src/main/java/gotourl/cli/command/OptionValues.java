package gotourl.cli.command;

import gotourl.access.Role;
import gotourl.click.Interval;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.LinkState;
import gotourl.link.ranking.TagClicks;
import gotourl.qr.QrOption;
import gotourl.transfer.ImportOption;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.remote.RemoteInstance.RemoteProduct;
import gotourl.webhook.WebhookEventType;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The possible values of options, for completion in a shell. */
public final class OptionValues {

  private static final Map<String, List<String>> VALUES =
      Map.ofEntries(
          Map.entry("redirect", List.of("301", "302", "303", "307", "308")),
          Map.entry("redirect-status", List.of("301", "302", "303", "307", "308")),
          Map.entry("extra-path", Stream.of(ExtraPath.values()).map(ExtraPath::label).toList()),
          Map.entry("expired-status", List.of("404", "410")),
          Map.entry("hosts", ImportOption.HOSTS.choices()),
          Map.entry("default-links", ImportOption.DEFAULT_LINKS.choices()),
          Map.entry("code-alphabet", List.of("full", "unambiguous")),
          Map.entry("add", List.of("auto", "open", "secret", "off")),
          Map.entry("sync", List.of("always", "1s", "never")),
          Map.entry("access-log-format", List.of("combined", "json")),
          Map.entry("log", List.of("text", "json")),
          Map.entry("log-level", List.of("error", "warning", "info", "debug")),
          Map.entry(
              "state",
              Stream.of(LinkState.values())
                  .map(state -> state.label().replace("binned", "trash"))
                  .toList()),
          Map.entry("order", List.of("newest", "oldest", "created", "clicks", "visits")),
          Map.entry("by", TagClicks.BREAKDOWNS),
          Map.entry("interval", Stream.of(Interval.values()).map(Interval::apiName).toList()),
          Map.entry("bots", List.of("exclude", "include", "only")),
          Map.entry("tags-mode", List.of("any", "all")),
          Map.entry("error-correction", QrOption.ERROR_CORRECTION.choices()),
          Map.entry("role", Stream.of(Role.values()).map(Role::label).toList()),
          Map.entry(
              "events",
              WebhookEventType.SUBSCRIBABLE.stream().map(WebhookEventType::label).toList()),
          Map.entry("scopes", List.of("create", "read", "write", "admin")),
          Map.entry("to", List.of(ExportFormat.names().split(", ", -1))),
          Map.entry(
              "from",
              Stream.of(ImportOption.formats(), RemoteProduct.names())
                  .flatMap(words -> Stream.of(words.split(", ", -1)))
                  .distinct()
                  .toList()),
          Map.entry("on-conflict", ImportOption.ON_CONFLICT.choices()));

  private OptionValues() {}

  /**
   * Returns the allowed values, or an empty list if any value is allowed. Options with the same
   * name share their values, unless they take a path or a time.
   */
  public static List<String> of(CommandOption option) {
    return option.isPath() || option.label().equals("TIME")
        ? List.of()
        : VALUES.getOrDefault(option.name(), List.of());
  }
}
