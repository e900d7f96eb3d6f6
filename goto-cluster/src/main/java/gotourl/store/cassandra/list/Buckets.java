package gotourl.store.cassandra.list;

import gotourl.link.LinkStore.Range;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Maps link numbers to buckets, the partitions of the table {@code numbers}.
 *
 * <p>All servers add links with nearly the same numbers, so consecutive numbers go to different
 * buckets: each range of numbers is spread over {@link #SHARDS} buckets with negative IDs. Numbers
 * from before the upgrade to schema version 4 stay in buckets of consecutive numbers.
 *
 * @param shardedFrom the first number that is in a sharded bucket
 */
public record Buckets(long shardedFrom) {

  /** The number of links per bucket, which limits a partition to a few megabytes. */
  static final int SIZE = 1 << 16;

  static final int SHARDS = 16;

  /** The number of consecutive links that share one set of sharded buckets. */
  public static final int RANGE = SHARDS * SIZE;

  public static final Buckets SHARDED = new Buckets(0);

  public long of(long number) {
    return number < shardedFrom ? number / SIZE : -1 - (number / RANGE * SHARDS + number % SHARDS);
  }

  /** Returns the buckets of the numbers from {@code first} to {@code end - 1} within one slice. */
  List<Long> of(long first, long end) {
    return LongStream.range(first, end).limit(SHARDS).map(this::of).distinct().boxed().toList();
  }

  /**
   * Returns the buckets that can have numbers below {@code end}, even if they are sharded later.
   */
  public List<Long> below(long end) {
    return LongStream.range(
            -Math.ceilDiv(end, RANGE) * SHARDS, Math.ceilDiv(Math.min(end, shardedFrom), SIZE))
        .boxed()
        .toList();
  }

  /**
   * Returns the slice that contains a number. A slice is a range that can be read with one query
   * per shard.
   *
   * @param rows the maximum number of rows in each bucket, a divisor of {@link #SIZE}
   */
  Range slice(long number, int rows) {
    boolean isSharded = number >= shardedFrom;
    long length = isSharded ? (long) SHARDS * rows : rows;
    long first = number / length * length;
    return isSharded
        ? new Range(Math.max(first, shardedFrom), first + length)
        : new Range(first, Math.min(first + length, shardedFrom));
  }
}
