package gotourl.store.clicks.query;

import gotourl.click.Statistics;
import gotourl.click.Statistics.Count;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Accumulates the numbers of a {@link Statistics} during a scan. Not thread-safe. */
public final class PeriodCounts {

  private final long[] clicks;
  private final long[] visitors;
  private long bots;
  private long returning;
  private long withoutVisitor;
  private boolean isEstimated;
  private boolean isIncomplete;

  public PeriodCounts(int periods) {
    this.clicks = new long[periods];
    this.visitors = new long[periods];
  }

  /** Returns the clicks of each period, for the caller to add to. */
  public long[] clicks() {
    return clicks;
  }

  /** Returns the daily visitors of each period, for the caller to add to. */
  public long[] visitors() {
    return visitors;
  }

  public void addBots(long count) {
    bots += count;
  }

  /** Adds visitors who clicked in the periods, but whose first click of that day was earlier. */
  public void addReturningVisitors(long count) {
    returning += count;
  }

  public void addClicksWithoutVisitor(long count) {
    withoutVisitor += count;
  }

  public void markVisitorsEstimated() {
    isEstimated = true;
  }

  public void markIncomplete() {
    isIncomplete = true;
  }

  /** Returns the result of a query after its last pass. */
  public Statistics statistics(Breakdowns values) {
    long all = Arrays.stream(clicks).sum();
    long daily = Arrays.stream(visitors).sum();
    return new Statistics(
        all,
        bots,
        daily,
        daily + returning,
        withoutVisitor,
        isEstimated,
        IntStream.range(0, clicks.length).mapToObj(i -> new Count(clicks[i], visitors[i])).toList(),
        values.result(all),
        isIncomplete);
  }
}
