package gotourl.cli;

import gotourl.cli.StatsResponse.Breakdown;
import gotourl.cli.StatsResponse.Value;
import gotourl.click.Click;
import gotourl.click.Dimension;
import gotourl.click.Orphan;
import gotourl.link.ranking.TagClicks;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Names the tables and rows of {@code goto stats}.
 *
 * @param ruleTargets the target of each rule of the selected link, by rule ID
 */
record StatsLabels(Map<String, String> ruleTargets) {

  static String title(String name, Breakdown breakdown) {
    if (name.equals(Dimension.LINK.apiName())
        && breakdown.values().stream().anyMatch(StatsLabels::isOrphan)) {
      return "Reasons";
    }
    return Dimension.fromApiName(name)
        .map(dimension ->
            switch (dimension) {
              case LINK -> "Links";
              case REFERRER -> "Referrers";
              case REFERRER_PAGE -> "Referring pages";
              case COUNTRY -> "Countries";
              case LANGUAGE -> "Languages";
              case BROWSER -> "Browsers";
              case SYSTEM -> "Operating systems";
              case DEVICE -> "Devices";
              case TARGET -> "Targets";
              case RULE -> "Rules";
              case SOURCE -> "Sources";
              case CHANNEL -> "Channels";
              case UTM_SOURCE -> "UTM sources";
              case UTM_MEDIUM -> "UTM mediums";
              case UTM_CAMPAIGN -> "UTM campaigns";
              case QR -> "QR code scans";
              case REGION -> "Regions";
              case CITY -> "Cities";
              case PATH -> "Unknown paths";
            })
        .orElse(name.equals(TagClicks.API_NAME) ? "Tags" : name);
  }

  /**
   * Returns whether this row counts visits that matched no link, such as those to an unknown code.
   */
  private static boolean isOrphan(Value value) {
    return value.shortUrl().isEmpty()
        && Stream.of(Orphan.values()).anyMatch(kind -> kind.apiName().equals(value.value()));
  }

  /** Formats a value as {@code -only} accepts it, followed by an explanation if needed. */
  String name(String dimension, Value value) {
    String text = value.value();
    if (dimension.equals(TagClicks.API_NAME)) {
      return text.isEmpty() ? "(no tag)" : text;
    }
    return switch (Dimension.fromApiName(dimension).orElse(Dimension.BROWSER)) {
      case LINK -> isOrphan(value) ? orphan(value) : link(value);
      case SOURCE -> text.isEmpty() ? "(direct or unknown)" : text;
      case PATH -> text.isEmpty() ? "(not recorded)" : text;
      case QR -> Boolean.parseBoolean(text) ? "true (scans)" : "false (other clicks)";
      case RULE ->
          named(
              text,
              text.equals(Click.OWN_TARGET)
                  ? "(no rule matched)"
                  : ruleTargets.getOrDefault(text, ""));
      case REFERRER, REFERRER_PAGE, UTM_SOURCE, UTM_MEDIUM, UTM_CAMPAIGN ->
          text.isEmpty() ? "(none or unknown)" : text;
      case COUNTRY -> named(text, Locale.of("", text).getDisplayCountry(Locale.ENGLISH));
      case LANGUAGE -> named(text, Locale.of(text).getDisplayLanguage(Locale.ENGLISH));
      case TARGET -> text.equals("0") ? "0 (default target)" : text + " (rule target)";
      default -> named(text, "");
    };
  }

  private static String link(Value value) {
    return value.value().isEmpty()
        ? "(deleted links)"
        : (value.domain().isEmpty() ? "" : value.domain() + "/") + value.value();
  }

  private static String orphan(Value value) {
    String reason =
        switch (value.value()) {
          case "base" -> "no code";
          case "unknown" -> "unknown code";
          default -> "inactive link";
        };
    return reason + (value.domain().isEmpty() ? "" : " at " + value.domain());
  }

  private static String named(String code, String name) {
    if (code.isEmpty()) {
      return "(unknown)";
    }
    return name.isEmpty() || name.equals(code) ? code : code + " " + name;
  }
}
