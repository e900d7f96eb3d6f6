package gotourl.access;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when API keys were last used and saves the times at most once a minute. A save is
 * triggered when a key is used and the minute has elapsed, so no background thread is needed. This
 * class is thread-safe and holds at most one entry per credential.
 */
final class LastUseTracker {

  /** The minimum interval between saves, so that a busy client causes few writes. */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  private final CredentialStore store;

  /** The unsaved last-used times, by credential number. */
  private final Map<Integer, Instant> waiting = new ConcurrentHashMap<>();

  /** The time of the last save, or {@code null} before the first save. */
  private final AtomicReference<@Nullable Instant> written = new AtomicReference<>();

  LastUseTracker(CredentialStore store) {
    this.store = store;
  }

  void recordUse(int number, Instant now) {
    waiting.put(number, now);
    Instant before = written.get();
    if (isOver(before, now) && written.compareAndSet(before, now)) {
      write();
    }
  }

  /**
   * Returns whether it is time to save again: the interval has elapsed or the clock was set back.
   */
  private static boolean isOver(@Nullable Instant before, Instant now) {
    return before == null || now.isBefore(before) || !now.isBefore(before.plus(PAUSE));
  }

  /**
   * Saves the pending last-used times. A failed save is not retried, because the next use of a key
   * records a newer time anyway.
   */
  void write() {
    Map<Integer, Instant> uses = new HashMap<>();
    for (Integer number : Set.copyOf(waiting.keySet())) {
      Instant time = waiting.remove(number);
      if (time != null) {
        uses.put(number, time);
      }
    }
    if (!uses.isEmpty()) {
      store.recordUses(uses);
    }
  }

  /** Returns the credential with its current last-used time, even if that time is unsaved. */
  StoredCredential with(StoredCredential stored) {
    Instant time = waiting.get(stored.credential().number());
    return time == null ? stored : stored.usedAt(time);
  }
}
