package gotourl.cli.stats;

import gotourl.cli.stats.StatsResponse.Breakdown;
import gotourl.cli.stats.StatsResponse.Value;
import gotourl.click.Click;
import gotourl.click.Dimension;
import gotourl.click.ExpiredVisits;
import gotourl.click.Orphan;
import gotourl.json.JsonTree;
import gotourl.link.ranking.TagClicks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names the tables and rows of {@code goto stats}.
 *
 * @param ruleTargets the target of each rule of the selected link, by rule ID
 * @param defaults the rows that replace the row of the clicks that matched no rule, if any
 */
record StatsLabels(Map<String, String> ruleTargets, List<Value> defaults) {

  /** Reads a link and its {@code stats/destinations}. */
  static StatsLabels of(
      Map<String, @Nullable Object> link, Map<String, @Nullable Object> destinations) {
    Map<String, String> targets = new HashMap<>();
    for (var rule : JsonTree.objects(destinations.get("rules"))) {
      String kind = Boolean.TRUE.equals(rule.get("variant")) ? "(A/B test) " : "(earlier) ";
      targets.put(JsonTree.text(rule, "id"), kind + JsonTree.text(rule, "longUrl"));
    }
    List<Map<String, @Nullable Object>> rules = JsonTree.objects(link.get("rules"));
    List<?> ids = link.get("ruleIds") instanceof List<?> list ? list : List.of();
    for (int i = 0; i < Math.min(ids.size(), rules.size()); i++) {
      targets.put(JsonTree.display(ids.get(i)), JsonTree.text(rules.get(i), "longUrl"));
    }
    List<Value> defaults = new ArrayList<>();
    for (var row : JsonTree.objects(destinations.get("defaults"))) {
      String kind =
          Boolean.TRUE.equals(row.get("variant"))
              ? " (A/B test) "
              : Boolean.TRUE.equals(row.get("current")) ? " " : " (earlier) ";
      String name = Click.OWN_TARGET + kind + JsonTree.text(row, "longUrl");
      defaults.add(
          new Value(name.strip(), "", "", "", JsonTree.count(row, "clicks"), Optional.empty()));
    }
    return new StatsLabels(targets, defaults);
  }

  /** Returns the rows of a table, with one for each default target that the link has had. */
  List<Value> rows(String dimension, Breakdown breakdown) {
    if (!dimension.equals(Dimension.RULE.apiName()) || defaults.isEmpty()) {
      return breakdown.values();
    }
    return breakdown.values().stream()
        .flatMap(row -> row.value().equals(Click.OWN_TARGET) ? defaults.stream() : Stream.of(row))
        .sorted(Comparator.comparingLong(Value::clicks).reversed())
        .toList();
  }

  static String title(String name, Breakdown breakdown) {
    if (name.equals(Dimension.LINK.apiName())
        && breakdown.values().stream().anyMatch(StatsLabels::isOrphan)) {
      return "Reasons";
    }
    if (name.equals(ExpiredVisits.API_NAME)) {
      return "Inactive links";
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
              case CHANNEL_GROUP -> "Channel groups";
              case UTM_SOURCE -> "UTM sources";
              case UTM_MEDIUM -> "UTM mediums";
              case UTM_CAMPAIGN -> "UTM campaigns";
              case QR -> "QR code scans";
              case REGION, FULL_REGION -> "Regions";
              case CITY, FULL_CITY -> "Cities";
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
    if (dimension.equals(ExpiredVisits.API_NAME)) {
      return link(value);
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
      case TARGET -> text.equals("0") ? "0 (default destination)" : text + " (rule destination)";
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
