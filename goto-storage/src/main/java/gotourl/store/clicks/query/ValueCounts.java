package gotourl.store.clicks.query;

import static java.util.Comparator.comparingLong;

import gotourl.click.ClickStore.Rank;
import gotourl.click.Dimension;
import gotourl.click.Orphan;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.Statistics.Value;
import gotourl.store.clicks.column.ClickTotals;
import java.lang.foreign.Arena;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Finds the most frequent values of one dimension exactly, in as many passes as memory requires.
 *
 * <p>Each pass counts one alphabetical range of values. The range starts where the previous range
 * ended and initially has no upper limit. When memory runs out, {@link #shrink} lowers the upper
 * limit and defers the values beyond it to a later pass. Every value is therefore counted
 * completely in exactly one pass. Ranges are used instead of hash partitions because visitors
 * control their referrers and could choose referrers whose hashes collide.
 */
final class ValueCounts {

  private static final Comparator<Value> ORDER = comparingLong(Value::clicks).reversed();
  private static final Comparator<Value> BY_TEXT = ORDER.thenComparing(Value::value);
  private static final Comparator<Value> BY_NUMBER =
      ORDER.thenComparing(comparingLong((Value value) -> Long.parseLong(value.value())).reversed());

  /**
   * Link numbers at or above this value are too sparse for {@link ClickTotals}, so they are counted
   * as strings. Such numbers only occur in a cluster, where a query covers few links.
   */
  private static final long MAX_DENSE = 1L << Integer.SIZE;

  /** The heap overhead of a value, excluding its ASCII characters. */
  private static final int ENTRY_BYTES = 96;

  /** The number of values sampled to choose the new end of a range. */
  private static final int SAMPLE_SIZE = 256;

  private final Comparator<Value> order;
  private final int top;

  /** The most frequent values of the completed passes, with the least frequent one at the head. */
  private final PriorityQueue<Value> best;

  /** Counts links by number outside the heap, so that millions of them need only one pass. */
  private final ClickTotals links;

  private Map<String, Long> counts = new HashMap<>();
  private long bytes;
  private boolean isFirstPass = true;
  private String from = "";

  /** The first value after the range of this pass, or {@code null} if the range is open. */
  private @Nullable String until;

  /** Creates a counter that finds the {@code top} values. Link counts live in {@code arena}. */
  ValueCounts(Dimension dimension, int top, Arena arena) {
    this.order = dimension == Dimension.LINK ? BY_NUMBER : BY_TEXT;
    this.top = top;
    this.best = new PriorityQueue<>(order.reversed());
    this.links = new ClickTotals(arena);
  }

  /**
   * Adds clicks to a value's count, and returns whether the table has grown. A query must add links
   * either always as strings or always as numbers.
   */
  boolean add(String value, long clicks) {
    if (value.compareTo(from) < 0 || (until != null && value.compareTo(until) >= 0)) {
      return false;
    }
    int size = counts.size();
    counts.merge(value, clicks, Long::sum);
    if (counts.size() == size) {
      return false;
    }
    bytes += bytes(value);
    return true;
  }

  /** Adds clicks to a link's count, and returns whether the table has grown. */
  boolean add(long link, int clicks) {
    if (Orphan.isOrphan(link) || link >= MAX_DENSE) {
      return add(Long.toString(link), clicks);
    }
    if (isFirstPass) {
      links.add(link, clicks, 0);
    }
    return false;
  }

  private static long bytes(String value) {
    return (long) ENTRY_BYTES + value.length();
  }

  long bytes() {
    return bytes;
  }

  /** Defers about a quarter of the values to a later pass, but always keeps the lowest value. */
  void shrink() {
    if (counts.size() > 1) {
      int step = Math.ceilDiv(counts.size(), SAMPLE_SIZE);
      int[] seen = {0};
      List<String> sample =
          counts.keySet().stream().filter(_ -> seen[0]++ % step == 0).sorted().toList();
      String end = sample.get(sample.size() * 3 / 4);
      counts.keySet().removeIf(value -> value.compareTo(end) >= 0);
      bytes = counts.keySet().stream().mapToLong(ValueCounts::bytes).sum();
      until = end;
    }
  }

  /** Ends a pass, and returns whether another one is needed. */
  boolean endPass() {
    counts.forEach((value, clicks) -> offer(new Value(value, clicks)));
    if (isFirstPass) {
      links
          .ranking(Rank.FIRST, top)
          .forEach(rank -> offer(new Value(Long.toString(rank.link()), rank.clicks())));
    }
    counts = new HashMap<>();
    bytes = 0;
    isFirstPass = false;
    if (until == null) {
      return false;
    }
    from = until;
    until = null;
    return true;
  }

  private void offer(Value value) {
    if (best.size() < top) {
      best.add(value);
    } else if (order.compare(value, best.element()) < 0) {
      best.remove();
      best.add(value);
    }
  }

  /** Returns the most frequent values after the last pass, given the total number of clicks. */
  Breakdown breakdown(long clicks) {
    List<Value> values = best.stream().sorted(order).toList();
    return new Breakdown(values, clicks - values.stream().mapToLong(Value::clicks).sum());
  }
}
