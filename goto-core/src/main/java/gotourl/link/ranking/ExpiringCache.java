package gotourl.link.ranking;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/** Keeps a few values for a fixed time. A full cache drops its oldest value. Thread-safe. */
public final class ExpiringCache<K, V> {

  private record Entry<V>(V value, long nanos) {}

  private final SequencedMap<K, Entry<V>> entries = new LinkedHashMap<>();
  private final int maxSize;
  private final Duration ttl;
  private final LongSupplier nanos;

  public ExpiringCache(int maxSize, Duration ttl, LongSupplier nanos) {
    this.maxSize = maxSize;
    this.ttl = ttl;
    this.nanos = nanos;
  }

  public synchronized Optional<V> get(K key) {
    long now = nanos.getAsLong();
    entries.values().removeIf(entry -> now - entry.nanos() > ttl.toNanos());
    return Optional.ofNullable(entries.get(key)).map(Entry::value);
  }

  public synchronized void put(K key, V value) {
    entries.putLast(key, new Entry<>(value, nanos.getAsLong()));
    if (entries.size() > maxSize) {
      entries.pollFirstEntry();
    }
  }
}
