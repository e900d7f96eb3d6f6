package gotourl.click;

import java.util.Set;

/**
 * A request for statistics about the clicks that match a filter.
 *
 * @param periods the periods in which to count clicks; clicks outside them are ignored
 * @param by the dimensions to break the clicks down by
 * @param top the number of most frequent values to return per dimension
 */
public record StatisticsQuery(ClickFilter filter, Periods periods, Set<Dimension> by, int top) {

  /** The limit for {@code top}: enough for any table, yet small enough for one response. */
  public static final int MAX_TOP = 1_000;

  public StatisticsQuery {
    by = Set.copyOf(by);
    if (top < 1 || top > MAX_TOP) {
      throw new IllegalArgumentException(
          "top must be between 1 and " + MAX_TOP + ", but is " + top);
    }
  }
}
