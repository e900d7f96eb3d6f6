package gotourl.store.clicks.details;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.function.Function;

/** Parses header values and caches the results. A hit does not allocate. Not thread-safe. */
final class BytesCache<V> {
  private final FingerprintCache<V> cache;
  private final Function<String, V> parser;

  /**
   * Creates a cache with 2^{@code sizeBits} entries.
   *
   * @param parser receives a value decoded as ISO 8859-1, and must limit the size of its result
   */
  BytesCache(int sizeBits, Function<String, V> parser) {
    this.cache = new FingerprintCache<>(sizeBits);
    this.parser = parser;
  }

  V get(byte[] bytes, int start, int end) {
    long key = Fingerprints.of(bytes, start, end);
    V known = cache.get(key);
    return known != null
        ? known
        : cache.put(key, parser.apply(new String(bytes, start, end - start, ISO_8859_1)));
  }
}
