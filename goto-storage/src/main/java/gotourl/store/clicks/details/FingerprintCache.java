package gotourl.store.clicks.details;

import org.jspecify.annotations.Nullable;

/**
 * A cache whose keys are {@link Fingerprints}. Storing and comparing the headers themselves would
 * take several more cache misses per click. The cache is {@value #WAYS}-way set-associative, with
 * LRU replacement within each set. Not thread-safe.
 *
 * <p>Its size is fixed regardless of what clients send. A client that keeps sending new headers can
 * only cause other headers to be parsed again.
 */
final class FingerprintCache<V> {
  /** The entries per set. With four, a few hundred common headers rarely evict each other. */
  private static final int WAYS = 4;

  private final long[] keys;
  private final @Nullable Object[] values;

  /** Creates a cache with 2^{@code sizeBits} entries. */
  FingerprintCache(int sizeBits) {
    this.keys = new long[1 << sizeBits];
    this.values = new Object[1 << sizeBits];
  }

  @SuppressWarnings("unchecked") // Only put() stores values.
  @Nullable V get(long key) {
    int set = set(key);
    for (int at = set; at < set + WAYS; at++) {
      if (keys[at] == key) {
        V value = (V) values[at];
        if (at != set) {
          moveToFront(set, at, key, value);
        }
        return value;
      }
    }
    return null;
  }

  /** Adds an entry, and returns its value. */
  V put(long key, V value) {
    moveToFront(set(key), set(key) + WAYS - 1, key, value);
    return value;
  }

  private int set(long key) {
    return (int) key * WAYS & (keys.length - 1);
  }

  /** Moves an entry to the front of its set, discarding the entry at {@code from}. */
  private void moveToFront(int set, int from, long key, @Nullable V value) {
    for (int at = from; at > set; at--) {
      keys[at] = keys[at - 1];
      values[at] = values[at - 1];
    }
    keys[set] = key;
    values[set] = value;
  }
}
