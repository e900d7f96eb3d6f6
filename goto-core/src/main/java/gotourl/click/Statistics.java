package gotourl.click;

import java.util.List;
import java.util.Map;

/**
 * The result of a {@link StatisticsQuery}.
 *
 * <p>A visitor can only be recognized within one UTC day. Each visitor counts once per day, in the
 * period of their first click, so the periods add up to the total.
 *
 * @param clicks the number of clicks that match the filter
 * @param bots the number of bot clicks, even if the filter's audience excludes them
 * @param visitors the number of daily visitors
 * @param uniqueVisitors also counts those whose first click of the day was before the first period
 * @param clicksWithoutVisitor the matching clicks without a visitor ID, except where all IDs have
 *     expired
 * @param areVisitorsEstimated whether the visitor counts may be inexact, usually because IDs have
 *     expired
 * @param periods the counts for each period of the query, in order
 * @param by the breakdown for each dimension of the query
 * @param isIncomplete whether a cluster may have lost some of a campaign's clicks
 */
public record Statistics(
    long clicks,
    long bots,
    long visitors,
    long uniqueVisitors,
    long clicksWithoutVisitor,
    boolean areVisitorsEstimated,
    List<Count> periods,
    Map<Dimension, Breakdown> by,
    boolean isIncomplete) {

  public Statistics {
    periods = List.copyOf(periods);
    by = Map.copyOf(by);
  }

  public record Count(long clicks, long visitors) {}

  /**
   * The clicks grouped by the values of one dimension.
   *
   * @param values the most frequent values, by descending clicks. Ties are sorted alphabetically,
   *     or by descending number for links
   * @param others the number of clicks with any other value
   * @param isEstimated whether {@code others} may include clicks of the listed values
   */
  public record Breakdown(List<Value> values, long others, boolean isEstimated) {

    public Breakdown(List<Value> values, long others) {
      this(values, others, false);
    }

    public Breakdown {
      values = List.copyOf(values);
    }
  }

  /** A dimension value and its number of clicks. An empty value means unknown. */
  public record Value(String value, long clicks) {}
}
