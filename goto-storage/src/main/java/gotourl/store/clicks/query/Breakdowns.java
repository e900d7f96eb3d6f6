package gotourl.store.clicks.query;

import static java.util.Comparator.comparingLong;

import gotourl.click.Dimension;
import gotourl.click.QueryBudget.QueryTooLargeException;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.StatisticsQuery;
import java.lang.foreign.Arena;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * The {@link ValueCounts} of all dimensions of a query, which share one memory budget. The caller
 * adds the same clicks in each pass, until {@link #pending} is empty. Not thread-safe.
 */
public final class Breakdowns implements AutoCloseable {

  /**
   * The maximum number of passes over the clicks. With the default heap size, this is enough for 8
   * million distinct referrer pages of 75 characters each.
   */
  public static final int MAX_PASSES = 256;

  private final Arena arena = Arena.ofConfined();
  private final long maxBytes;
  private final Map<Dimension, ValueCounts> all = new EnumMap<>(Dimension.class);
  private final Map<Dimension, ValueCounts> pending = new EnumMap<>(Dimension.class);
  private final Set<Dimension> estimated = EnumSet.noneOf(Dimension.class);
  private int passes;

  public Breakdowns(StatisticsQuery query, long maxBytes) {
    this.maxBytes = maxBytes;
    query.by().forEach(each -> all.put(each, new ValueCounts(each, query.top(), arena)));
    pending.putAll(all);
  }

  public Set<Dimension> pending() {
    return pending.keySet();
  }

  /** Adds clicks to a dimension value's count, unless this pass does not count the dimension. */
  public void add(Dimension dimension, String value, long clicks) {
    ValueCounts counts = pending.get(dimension);
    if (counts != null && counts.add(value, clicks)) {
      shrinkIfFull();
    }
  }

  /** Adds clicks to a link's count. Does nothing if the link dimension is not pending. */
  void addLink(long link, int clicks) {
    ValueCounts counts = pending.get(Dimension.LINK);
    if (counts != null && counts.add(link, clicks)) {
      shrinkIfFull();
    }
  }

  /** Returns the heap size of the counts that the current pass is collecting. */
  long bytes() {
    long bytes = 0;
    for (ValueCounts counts : pending.values()) {
      bytes += counts.bytes();
    }
    return bytes;
  }

  private void shrinkIfFull() {
    if (bytes() > maxBytes) {
      Collections.max(pending.values(), comparingLong(ValueCounts::bytes)).shrink();
    }
  }

  /**
   * Ends a pass.
   *
   * @throws QueryTooLargeException if values are left after {@link #MAX_PASSES} passes
   */
  public void endPass() {
    pending.values().removeIf(counts -> !counts.endPass());
    if (++passes >= MAX_PASSES && !pending.isEmpty()) {
      throw new QueryTooLargeException("values of " + pending().iterator().next().apiName());
    }
  }

  /** Notes that some clicks could not be added to their values. */
  public void markEstimated(Dimension dimension) {
    estimated.add(dimension);
  }

  /** Returns the result after the last pass, given the total number of clicks. */
  Map<Dimension, Breakdown> result(long clicks) {
    Map<Dimension, Breakdown> result = new EnumMap<>(Dimension.class);
    all.forEach((dimension, counts) -> {
      Breakdown top = counts.breakdown(clicks);
      result.put(
          dimension, new Breakdown(top.values(), top.others(), estimated.contains(dimension)));
    });
    return result;
  }

  @Override
  public void close() {
    arena.close();
  }
}
