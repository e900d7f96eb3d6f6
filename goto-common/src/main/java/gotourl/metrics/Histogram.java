package gotourl.metrics;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A histogram with fixed buckets. There are two ways to record values, and they must not be mixed:
 * any number of threads may call {@link #record}, or a single thread may call {@link
 * #recordSingleThreaded}, which costs only two additions.
 */
public final class Histogram {

  /** Bucket bounds for durations, from 2 µs (a plain redirect) to 10 s, in a 1-2-5 series. */
  private static final long[] NANOS = {
    2_000,
    5_000,
    10_000,
    20_000,
    50_000,
    100_000,
    200_000,
    500_000,
    1_000_000,
    2_000_000,
    5_000_000,
    10_000_000,
    20_000_000,
    50_000_000,
    100_000_000,
    200_000_000,
    500_000_000,
    1_000_000_000,
    2_000_000_000,
    5_000_000_000L,
    10_000_000_000L
  };

  /** Bucket bounds for counts: powers of four up to the largest configurable queue size. */
  private static final long[] COUNTS = {
    1, 4, 16, 64, 256, 1 << 10, 1 << 12, 1 << 14, 1 << 16, 1 << 18, 1 << 20
  };

  /** The inclusive upper bound of each bucket except the last one, which is unbounded. */
  private final long[] bounds;

  /** The number of recorded units per exported unit, such as nanoseconds per second. */
  private final double perUnit;

  /**
   * One counter for each bucket bound, followed by a counter for larger values and the sum of all
   * values.
   */
  private final AtomicLongArray cells;

  private Histogram(long[] bounds, double perUnit) {
    this.bounds = bounds;
    this.perUnit = perUnit;
    this.cells = new AtomicLongArray(bounds.length + 2);
  }

  /** A histogram of times: recorded in nanoseconds, exported in seconds. */
  public static Histogram ofNanos() {
    return new Histogram(NANOS, TimeUnit.SECONDS.toNanos(1));
  }

  public static Histogram ofCounts() {
    return new Histogram(COUNTS, 1);
  }

  /** Records a value. Thread-safe. */
  public void record(long value) {
    cells.getAndIncrement(bucket(value));
    cells.getAndAdd(sumAt(), value);
  }

  /** Records a value {@code times} times. Only one thread may write to this histogram. */
  public void recordSingleThreaded(long value, long times) {
    int bucket = bucket(value);
    cells.setOpaque(bucket, cells.getPlain(bucket) + times);
    cells.setOpaque(sumAt(), cells.getPlain(sumAt()) + value * times);
  }

  /**
   * Finds a value's bucket by linear search, because nearly all values are in the lowest buckets.
   */
  private int bucket(long value) {
    int bucket = 0;
    while (bucket < bounds.length && value > bounds[bucket]) {
      bucket++;
    }
    return bucket;
  }

  private int sumAt() {
    return bounds.length + 1;
  }

  /** Returns the number of recorded values. Thread-safe. */
  public long count() {
    long count = 0;
    for (int i = 0; i <= bounds.length; i++) {
      count += cells.getOpaque(i);
    }
    return count;
  }

  /**
   * Returns the upper bound of the bucket that contains the median, or empty if there are no
   * values.
   */
  public OptionalLong medianBound() {
    long rest = count() / 2;
    for (int i = 0; i <= bounds.length; i++) {
      long here = cells.getOpaque(i);
      if (here > rest) {
        return OptionalLong.of(bounds[Math.min(i, bounds.length - 1)]);
      }
      rest -= here;
    }
    return OptionalLong.empty();
  }

  /**
   * A snapshot of a histogram for export.
   *
   * @param bounds the upper bound of each bucket; the last is infinity
   * @param counts the number of values in each bucket (not cumulative)
   */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  record Reading(double[] bounds, long[] counts, double sum) {}

  /** Adds up histograms that have the same buckets. Thread-safe. */
  static Reading read(List<Histogram> parts) {
    Histogram first = parts.getFirst();
    int buckets = first.bounds.length + 1;
    double[] bounds = new double[buckets];
    long[] counts = new long[buckets];
    double sum = 0;
    for (int i = 0; i < buckets; i++) {
      bounds[i] =
          i < first.bounds.length ? first.bounds[i] / first.perUnit : Double.POSITIVE_INFINITY;
    }
    for (Histogram part : parts) {
      for (int i = 0; i < buckets; i++) {
        counts[i] += part.cells.getOpaque(i);
      }
      sum += part.cells.getOpaque(part.sumAt()) / part.perUnit;
    }
    return new Reading(bounds, counts, sum);
  }
}
