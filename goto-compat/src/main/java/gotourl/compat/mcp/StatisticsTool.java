package gotourl.compat.mcp;

import gotourl.access.Scope;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.ClickDays;
import gotourl.api.message.FieldError;
import gotourl.api.message.StepCancellation;
import gotourl.click.Interval;
import gotourl.compat.mcp.McpTool.Effect;
import gotourl.json.JsonField;
import gotourl.json.JsonTree;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import gotourl.link.TagName;
import gotourl.link.document.RelativePeriod;
import gotourl.link.ranking.TagClicks;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tool that counts clicks. */
final class StatisticsTool {

  private static final int USUAL_ROWS = 10;
  private static final int MAX_PERIODS = 200;

  private static final JsonField<String> PERIOD =
      JsonField.of(
          "period",
          ToolArguments.choice(RelativePeriod.NAMES),
          "The time range, instead of from and to. lastWeek is Monday to Sunday. The default is 30d.");

  private static final JsonField<ZoneId> ZONE =
      JsonField.of(
          "zone",
          JsonType.TEXT.to(ClickDays::zone),
          "The user's time zone, such as Europe/Berlin. The default is UTC.");

  /** The others are parts of these, or concern visits that matched no link. */
  private static final List<String> BREAKDOWNS =
      TagClicks.BREAKDOWNS.stream()
          .filter(name -> !Set.of("target", "region", "city", "path", "expiredLink").contains(name))
          .toList();

  private static final JsonField<List<String>> BY =
      JsonField.of(
          "by", ToolArguments.choice(BREAKDOWNS).list(), "Ranks the values of each of these.");

  private static final JsonField<Number> TOP =
      ToolArguments.limit("top", USUAL_ROWS, 100, "The number of values in each ranking.");

  private static final List<JsonField<?>> PASSED_ON =
      Stream.concat(
              Stream.of(
                  JsonField.of(
                      "device",
                      ToolArguments.choice(List.of("mobile", "tablet", "desktop", "other"))),
                  ToolArguments.passedOn(
                      "from", JsonType.TEXT, "The first day, such as 2026-01-31, or a timestamp."),
                  ToolArguments.passedOn("to", JsonType.TEXT, "The last day, or a timestamp."),
                  ToolArguments.passedOn(
                      "interval",
                      JsonType.oneOf(List.of(Interval.values()), Interval::apiName),
                      "Adds a time series, which omits periods without clicks.")),
              ToolArguments.ofRoute(
                  "stats",
                  "tag",
                  "domain",
                  "compare",
                  "bots",
                  "country",
                  "source",
                  "channel",
                  "utmSource",
                  "utmMedium",
                  "utmCampaign")
                  .stream())
          .toList();

  static final McpTool STATISTICS =
      new McpTool(
          "get_statistics",
          """
          Counts the clicks and visitors of all links, or of one link, tag or domain, and compares them \
          with the previous period. To find the best links of a tag, pass tag \
          and by=["link"]. Only with compare=true does a ranking have values that fell to zero. Its empty value means none, unknown \
          or deleted, and a click counts for each tag of its link.\
          """,
          Scope.READ,
          Effect.READS,
          Stream.concat(Stream.of(ToolCall.LINK, PERIOD, ZONE, BY, TOP), PASSED_ON.stream())
              .toList(),
          StatisticsTool::count);

  private StatisticsTool() {}

  private static Map<String, @Nullable Object> count(ToolCall call) throws ApiException {
    Map<String, @Nullable Object> report =
        call.client().get(List.of("stats"), query(call)).orThrow();
    // A model guesses tags, and would report the zero of a wrong guess as a fact.
    if (JsonTree.count(report, "clicks") == 0
        && TagName.parse(JsonTree.text(call.given(), "tag")) instanceof TagName.Valid(TagName tag)
        && !call.client()
            .access()
            .tags()
            .exists(tag, StepCancellation.ofSearches(call.client().step()))) {
      throw new ApiException(
          FieldError.value("tag", "is not a tag of any link that the API key can access")
              .response());
    }
    return result(call, report);
  }

  private static List<Parameter> query(ToolCall call) throws ApiException {
    RequestValues values = call.values();
    List<Parameter> query = call.query(PASSED_ON);
    ZoneId zone = values.find(ZONE).orElse(ClickDays.DEFAULT_ZONE);
    query.add(new Parameter("zone", zone.getId()));
    query.add(new Parameter("top", values.find(TOP).orElse(USUAL_ROWS).toString()));
    values.find(BY).ifPresent(by -> query.add(new Parameter("by", String.join(",", by))));
    if (!call.given().containsKey("interval")) {
      query.add(new Parameter("interval", Interval.YEAR.apiName()));
    }
    if (values.find(PERIOD).isPresent()) {
      query.add(new Parameter("period", values.get(PERIOD)));
    }
    if (values.find(ToolCall.LINK).isPresent()) {
      refuseWith(call, ToolCall.LINK, "domain", "tag");
      LinkName link = call.link();
      query.add(new Parameter("code", link.code()));
      query.add(new Parameter("domain", link.domain().orElseThrow()));
    }
    return query;
  }

  private static void refuseWith(ToolCall call, JsonField<?> field, String... others)
      throws ApiException {
    for (String other : others) {
      if (call.given().containsKey(other)) {
        throw new ApiException(
            FieldError.shape(field.name(), "cannot be combined with " + other).response());
      }
    }
  }

  private static Map<String, @Nullable Object> result(
      ToolCall call, Map<String, @Nullable Object> report) {
    Map<String, @Nullable Object> result = totals(report);
    result.putAll(
        ToolResults.only(report, "zone", "bots", "estimate", "incomplete", "inactiveClicks"));
    if (!call.values().find(PERIOD).equals(Optional.of("all"))
        && report.get("comparison") instanceof Map<?, ?> comparison) {
      result.put("comparison", mapValues(comparison, StatisticsTool::totals));
    }
    if (report.get("by") instanceof Map<?, ?> by && !by.isEmpty()) {
      result.put("by", mapValues(by, StatisticsTool::ranking));
    }
    if (call.given().containsKey("interval")) {
      List<Map<String, @Nullable Object>> periods =
          JsonTree.objects(report.get("periods")).stream()
              .filter(period -> JsonTree.count(period, "clicks") > 0)
              .toList();
      int omitted = Math.max(0, periods.size() - MAX_PERIODS);
      result.put("periods", periods.subList(omitted, periods.size()));
      if (omitted > 0) {
        result.put("earlierPeriodsCut", omitted);
      }
    }
    return result;
  }

  /** Returns the totals of a time range, with the count of visitors that the dashboard shows. */
  private static Map<String, @Nullable Object> totals(Map<?, ?> range) {
    Map<String, @Nullable Object> totals = ToolResults.only(range, "from", "to", "clicks");
    totals.put("visitors", range.get("uniqueVisitors"));
    if (Boolean.TRUE.equals(range.get("visitorsEstimated"))) {
      totals.put("visitorsEstimated", true);
    }
    return totals;
  }

  private static Map<String, @Nullable Object> ranking(Map<?, ?> breakdown) {
    Map<String, @Nullable Object> ranking = new LinkedHashMap<>();
    ranking.put(
        "values",
        JsonTree.objects(breakdown.get("values")).stream()
            .map(row ->
                ToolResults.only(
                    row,
                    row.get("shortUrl") == null ? "value" : "shortUrl",
                    "title",
                    "utmLabel",
                    "inTrash",
                    "clicks",
                    "comparison"))
            .map(ToolResults::cut)
            .toList());
    ranking.put("clicksOfOtherValues", breakdown.get("others"));
    ranking.putAll(ToolResults.only(breakdown, "estimated"));
    return ranking;
  }

  private static Map<String, Object> mapValues(
      Map<?, ?> objects, Function<Map<?, ?>, Object> convert) {
    Map<String, Object> converted = new LinkedHashMap<>();
    objects.forEach(
        (name, object) -> converted.put(name.toString(), convert.apply((Map<?, ?>) object)));
    return converted;
  }
}
