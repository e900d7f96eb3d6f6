package gotourl.store.embedded.table;

import gotourl.link.IdempotencyKey;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps each {@link IdempotencyKey} to the link that was created with it, until the key expires. One
 * thread writes the table (first recovery, then the save loop), and any thread may read it.
 */
public final class RetryTable {

  /**
   * The maximum number of idempotency keys, which is enough for three keys per second for a day.
   * Each entry takes 100 bytes. When the table is full, requests with an idempotency key are
   * rejected, because evicting a key early would let a retry create a second link.
   */
  static final int MAX_ENTRIES = 1 << 18;

  public record Entry(IdempotencyKey key, long number, long createdMillis) {

    boolean isKeptAt(Instant now) {
      return now.isBefore(Instant.ofEpochMilli(createdMillis).plus(IdempotencyKey.RETENTION));
    }
  }

  private final Map<IdempotencyKey.Name, Entry> byName = new ConcurrentHashMap<>();

  /** All entries in order of creation, oldest first. Only the writer thread uses this queue. */
  private final Queue<Entry> byTime = new ArrayDeque<>();

  void put(Entry entry) {
    evictExpired(Instant.ofEpochMilli(entry.createdMillis()));
    Entry before = byName.put(entry.key().name(), entry);
    if (!entry.equals(before)) {
      byTime.add(entry);
    }
  }

  /**
   * Evicts expired keys if the table is full, and returns whether there is room for another key.
   * Only the writer thread may call this method.
   */
  public boolean tryMakeSpace(Instant now) {
    if (byName.size() >= MAX_ENTRIES) {
      evictExpired(now);
    }
    return byName.size() < MAX_ENTRIES;
  }

  private void evictExpired(Instant now) {
    for (Entry oldest = byTime.peek();
        oldest != null && !oldest.isKeptAt(now);
        oldest = byTime.peek()) {
      byTime.remove();
      byName.remove(oldest.key().name(), oldest);
    }
  }

  public @Nullable Entry find(IdempotencyKey key, Instant now) {
    Entry entry = byName.get(key.name());
    return entry != null && entry.isKeptAt(now) ? entry : null;
  }

  /** Returns all entries, oldest first. Only the writer may call this. */
  List<Entry> entries() {
    return List.copyOf(byTime);
  }
}
