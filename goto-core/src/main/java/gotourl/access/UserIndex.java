package gotourl.access;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An immutable multimap from hash codes to user numbers, with 8 bytes per entry. A change copies
 * only one of its shards.
 */
final class UserIndex {

  private static final int SHARDS = 512;

  static final UserIndex EMPTY =
      new UserIndex(Stream.generate(() -> new long[0]).limit(SHARDS).toArray(long[][]::new));

  /** Sorted entries, each with a hash code in its upper half and a number in its lower half. */
  private final long[][] shards;

  private UserIndex(long[][] shards) {
    this.shards = shards;
  }

  IntStream numbers(int hash) {
    long[] shard = shards[shard(hash)];
    return Arrays.stream(shard, position(shard, entry(hash, 0)), shard.length)
        .takeWhile(entry -> (int) (entry >> 32) == hash)
        .mapToInt(entry -> (int) entry);
  }

  /** Returns an index in which a number has other hash codes. */
  UserIndex with(int number, Set<Integer> before, Set<Integer> after) {
    long[][] changed = shards.clone();
    for (int hash : before) {
      if (!after.contains(hash)) {
        changed[shard(hash)] = removed(changed[shard(hash)], entry(hash, number));
      }
    }
    for (int hash : after) {
      if (!before.contains(hash)) {
        changed[shard(hash)] = inserted(changed[shard(hash)], entry(hash, number));
      }
    }
    return new UserIndex(changed);
  }

  private static long[] inserted(long[] shard, long entry) {
    int at = position(shard, entry);
    long[] longer = Arrays.copyOf(shard, shard.length + 1);
    System.arraycopy(shard, at, longer, at + 1, shard.length - at);
    longer[at] = entry;
    return longer;
  }

  private static long[] removed(long[] shard, long entry) {
    int at = position(shard, entry);
    long[] shorter = Arrays.copyOf(shard, shard.length - 1);
    System.arraycopy(shard, at + 1, shorter, at, shorter.length - at);
    return shorter;
  }

  private static int position(long[] shard, long entry) {
    int found = Arrays.binarySearch(shard, entry);
    return found < 0 ? -found - 1 : found;
  }

  private static long entry(int hash, int number) {
    return (long) hash << 32 | number;
  }

  private static int shard(int hash) {
    return (hash ^ hash >>> 16) & (SHARDS - 1);
  }
}
