package gotourl.store.clicks.details;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A cache from raw header bytes to parsed values. A hit does not allocate a string. The cache is
 * {@value #WAYS}-way set-associative, with LRU replacement within each set.
 *
 * <p>Its size is fixed regardless of what clients send. A client that keeps sending new headers can
 * only cause other headers to be parsed again.
 */
final class BytesCache<V> {

  /**
   * The maximum key length. It fits the user agent and client hints of an in-app browser. Longer
   * keys are rare and are parsed every time.
   */
  static final int MAX_KEY_BYTES = 768;

  /** The entries per set. With four, a few hundred common headers rarely evict each other. */
  private static final int WAYS = 4;

  private final Function<String, V> parser;
  private final byte[] @Nullable [] keys;
  private final int[] hashes;
  private final Object[] values;
  private final CRC32C crc = new CRC32C();

  /** Creates a cache with 2^{@code sizeBits} entries. Headers are decoded as ISO 8859-1. */
  BytesCache(int sizeBits, Function<String, V> parser) {
    this.parser = parser;
    this.keys = new byte[1 << sizeBits][];
    this.hashes = new int[1 << sizeBits];
    this.values = new Object[1 << sizeBits];
  }

  V get(byte[] bytes, int start, int end) {
    if (end - start > MAX_KEY_BYTES) {
      return parser.apply(text(bytes, start, end));
    }
    crc.reset();
    crc.update(bytes, start, end - start);
    int hash = (int) crc.getValue();
    int set = hash * WAYS & (keys.length - 1);
    for (int at = set; at < set + WAYS; at++) {
      byte[] key = keys[at];
      if (hashes[at] == hash
          && key != null
          && Arrays.equals(key, 0, key.length, bytes, start, end)) {
        return at == set ? value(at) : moveToFront(set, at, hash, key, value(at));
      }
    }
    V value = parser.apply(text(bytes, start, end));
    return moveToFront(set, set + WAYS - 1, hash, Arrays.copyOfRange(bytes, start, end), value);
  }

  private static String text(byte[] bytes, int start, int end) {
    return new String(bytes, start, end - start, StandardCharsets.ISO_8859_1);
  }

  /** Moves an entry to the front of its set, discarding the entry at {@code from}. */
  private V moveToFront(int set, int from, int hash, byte[] key, V value) {
    for (int at = from; at > set; at--) {
      hashes[at] = hashes[at - 1];
      keys[at] = keys[at - 1];
      values[at] = values[at - 1];
    }
    hashes[set] = hash;
    keys[set] = key;
    values[set] = value;
    return value;
  }

  @SuppressWarnings("unchecked") // Only the parser's results are stored.
  private V value(int at) {
    return (V) values[at];
  }
}
