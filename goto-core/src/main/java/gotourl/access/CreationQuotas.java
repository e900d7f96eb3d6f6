package gotourl.access;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits how many links each credential may create per hour. Links are counted per minute in a
 * sliding window, so the quota holds for any 60 minutes. The counts are in memory and reset on
 * restart. This class is thread-safe and never blocks.
 */
public final class CreationQuotas {

  private static final long SLOT_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** One slot for each of the last 60 minutes, plus one for the current minute. */
  private static final int SLOTS = 61;

  /** The maximum number of valid credentials. Counts for revoked credentials can be dropped. */
  private static final int MAX_COUNTED = CredentialStore.MAX_CREDENTIALS + 1;

  private final LongSupplier nanos;
  private final long begin;

  /** The counts by credential number. Guarded by {@code this}. */
  private final Map<Integer, Count> counts = new HashMap<>();

  /**
   * @param nanos a monotonic clock
   */
  public CreationQuotas(LongSupplier nanos) {
    this.nanos = nanos;
    this.begin = nanos.getAsLong();
  }

  /**
   * Charges one link to a credential's quota.
   *
   * @return zero if the link may be created, or else the time to wait (nothing is charged)
   */
  public synchronized Duration take(Credential credential) {
    int quota = credential.limits().creationsPerHour();
    if (quota == CredentialLimits.NO_QUOTA) {
      return Duration.ZERO;
    }
    long now = nanos.getAsLong() - begin;
    Count count = counts.get(credential.number());
    if (count == null) {
      count = new Count();
      evictIfFull();
      counts.put(credential.number(), count);
    }
    return count.take(quota, now);
  }

  /** Refunds a link that was charged but not created. */
  public synchronized void refund(Credential credential) {
    Count count = counts.get(credential.number());
    if (count != null) {
      count.refund();
    }
  }

  private void evictIfFull() {
    if (counts.size() >= MAX_COUNTED) {
      counts.entrySet().stream()
          .min(Comparator.comparingLong(entry -> entry.getValue().slot))
          .map(Map.Entry::getKey)
          .ifPresent(counts::remove);
    }
  }

  /** The number of links that one credential created in the last hour. */
  private static final class Count {

    /** The link count per minute, indexed by slot modulo {@link #SLOTS}. */
    private final int[] created = new int[SLOTS];

    private int total;

    /** The current slot: the minutes since the start of the clock. */
    private long slot;

    Duration take(int quota, long now) {
      advance(now / SLOT_NANOS);
      if (total < quota) {
        total++;
        created[at(slot)]++;
        return Duration.ZERO;
      }
      long oldest = slot - SLOTS + 1;
      while (created[at(oldest)] == 0) {
        oldest++;
      }
      return Duration.ofNanos((oldest + SLOTS) * SLOT_NANOS - now);
    }

    private void advance(long to) {
      if (to - slot >= SLOTS) {
        Arrays.fill(created, 0);
        total = 0;
        slot = to;
      }
      while (slot < to) {
        slot++;
        total -= created[at(slot)];
        created[at(slot)] = 0;
      }
    }

    private static int at(long slot) {
      return Math.floorMod(slot, SLOTS);
    }

    void refund() {
      if (created[at(slot)] > 0) {
        created[at(slot)]--;
        total--;
      }
    }
  }
}
