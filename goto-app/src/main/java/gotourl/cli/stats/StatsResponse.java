package gotourl.cli.stats;

import gotourl.cli.client.HttpReply;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The click statistics returned by a server.
 *
 * @param from the start of the range, inclusive
 * @param to the end of the range, exclusive
 * @param interval the API name of the period length
 * @param trend the compared parts of both ranges, if either is shortened
 * @param before the counts for the previous range, or for its compared part if there is a trend
 * @param inactiveClicks the visits that have found the link inactive
 * @param by the most frequent values of each dimension, keyed by its API name
 */
record StatsResponse(
    OffsetDateTime from,
    OffsetDateTime to,
    String zone,
    String interval,
    Counts counts,
    Optional<Trend> trend,
    Optional<Counts> before,
    long inactiveClicks,
    Visitors visitors,
    List<Period> periods,
    Map<String, Breakdown> by) {

  /**
   * The totals for a range.
   *
   * @param clicks the clicks that match the bot filter
   * @param visitors the visitors, each counted once per day
   */
  record Counts(long clicks, long bots, long visitors) {}

  /** The start (inclusive) and end (exclusive) of the compared part of each range. */
  record Trend(
      OffsetDateTime from,
      OffsetDateTime to,
      OffsetDateTime previousFrom,
      OffsetDateTime previousTo) {}

  /** What limits the accuracy of the visitor counts. */
  record Visitors(long clicksWithout, boolean isEstimated) {}

  /** The number of clicks in the chart period that starts at {@code from}. */
  record Period(OffsetDateTime from, long clicks) {}

  /** The most frequent values of a dimension, and the number of clicks with any other value. */
  record Breakdown(List<Value> values, long others, boolean isEstimated) {}

  /**
   * One value of a dimension and its clicks.
   *
   * @param value the value, or empty if it is unknown or a deleted link
   * @param domain the link's domain, or empty for the default domain and for other dimensions
   * @param shortUrl the short URL, or empty if the value is not a link
   * @param title the link's title, or empty if there is none
   * @param change empty unless it was requested and is known
   */
  record Value(
      String value,
      String domain,
      String shortUrl,
      String title,
      long clicks,
      Optional<Change> change) {}

  /** A value's clicks in the compared parts of both ranges. */
  record Change(long current, long previous, boolean isEstimated) {}

  static StatsResponse of(HttpReply reply) throws CommandException {
    Map<String, @Nullable Object> response = reply.object();
    Map<String, @Nullable Object> comparison = member(response, "comparison");
    Map<String, @Nullable Object> compared = member(comparison, "current");
    Map<String, @Nullable Object> previous = member(comparison, "previous");
    try {
      return new StatsResponse(
          time(response, "from"),
          time(response, "to"),
          JsonTree.text(response, "zone"),
          JsonTree.text(response, "interval"),
          counts(response),
          isShortened(compared, response) || isShortened(previous, member(response, "previous"))
              ? Optional.of(trend(compared, previous))
              : Optional.empty(),
          // Right after the start of a range, there is nothing to compare yet.
          time(previous, "from").isBefore(time(previous, "to"))
              ? Optional.of(counts(previous))
              : Optional.empty(),
          JsonTree.count(response, "inactiveClicks"),
          new Visitors(
              JsonTree.count(response, "clicksWithoutVisitor"),
              Boolean.TRUE.equals(response.get("visitorsEstimated"))),
          periods(response),
          breakdowns(response));
    } catch (DateTimeException | NumberFormatException e) {
      throw new CommandException(
          "the server's response does not contain valid click statistics", e);
    }
  }

  private static Map<String, @Nullable Object> member(
      Map<String, @Nullable Object> object, String name) {
    return object.get(name) instanceof Map<?, ?> member ? JsonTree.members(member) : Map.of();
  }

  private static boolean isShortened(
      Map<String, @Nullable Object> part, Map<String, @Nullable Object> whole) {
    return !Objects.equals(part.get("to"), whole.get("to"));
  }

  private static Trend trend(
      Map<String, @Nullable Object> now, Map<String, @Nullable Object> before) {
    return new Trend(time(now, "from"), time(now, "to"), time(before, "from"), time(before, "to"));
  }

  private static Counts counts(Map<String, @Nullable Object> response) {
    return new Counts(
        JsonTree.count(response, "clicks"),
        JsonTree.count(response, "bots"),
        JsonTree.count(response, "uniqueVisitors"));
  }

  private static List<Period> periods(Map<String, @Nullable Object> response) {
    List<Period> periods = new ArrayList<>();
    for (Map<String, @Nullable Object> period : JsonTree.objects(response.get("periods"))) {
      periods.add(new Period(time(period, "from"), JsonTree.count(period, "clicks")));
    }
    return periods;
  }

  private static Map<String, Breakdown> breakdowns(Map<String, @Nullable Object> response) {
    Map<String, Breakdown> by = new LinkedHashMap<>();
    if (response.get("by") instanceof Map<?, ?> dimensions) {
      JsonTree.members(dimensions)
          .forEach((name, breakdown) -> {
            if (breakdown instanceof Map<?, ?> members) {
              by.put(name, breakdown(JsonTree.members(members), response));
            }
          });
    }
    return by;
  }

  private static Breakdown breakdown(
      Map<String, @Nullable Object> members, Map<String, @Nullable Object> response) {
    boolean isEstimate = response.containsKey("estimate");
    // After a period without clicks, every row would be new.
    boolean hasChanges =
        JsonTree.count(member(member(response, "comparison"), "previous"), "clicks") > 0;
    List<Value> values = new ArrayList<>();
    for (Map<String, @Nullable Object> value : JsonTree.objects(members.get("values"))) {
      values.add(
          new Value(
              JsonTree.text(value, "value"),
              JsonTree.text(value, "domain"),
              JsonTree.text(value, "shortUrl"),
              JsonTree.text(value, "title"),
              JsonTree.count(value, "clicks"),
              Optional.of(member(value, "comparison"))
                  .filter(counts -> hasChanges && !counts.isEmpty())
                  .map(counts ->
                      new Change(
                          JsonTree.count(counts, "current"),
                          JsonTree.count(counts, "previous"),
                          isEstimate))));
    }
    return new Breakdown(
        values, JsonTree.count(members, "others"), members.containsKey("estimated"));
  }

  private static OffsetDateTime time(Map<String, @Nullable Object> object, String name) {
    return OffsetDateTime.parse(JsonTree.text(object, name));
  }
}
