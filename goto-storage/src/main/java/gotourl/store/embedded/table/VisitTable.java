package gotourl.store.embedded.table;

import gotourl.link.LinkStore;
import gotourl.store.embedded.record.JournalRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongPredicate;

/**
 * The visit count of each link, by link number. It contains only links with counted visits, at 16
 * to 48 bytes each. One thread writes it (first recovery, then the save loop), and any thread may
 * read it.
 *
 * <p>Damage may hide visits. Earlier counts are then only lower bounds, and a link's count is
 * unknown until it is recorded again.
 *
 * <pre>
 * slot   key = (number + 1) &lt;&lt; 1 | in doubt        0 = never used
 *        count                                     GONE = the link was deleted
 * </pre>
 */
public final class VisitTable {

  private static final int MIN_CAPACITY = 64;
  private static final int GONE = -1;
  private static final int NOT_FOUND = -1;
  private static final long IN_DOUBT = 1;

  /** One generation of the hash table. A key never changes its slot, so readers need no lock. */
  private record Slots(AtomicLongArray keys, AtomicIntegerArray counts) {

    Slots(int capacity) {
      this(new AtomicLongArray(capacity), new AtomicIntegerArray(capacity));
    }

    int capacity() {
      return keys.length();
    }

    int find(long number) {
      int mask = capacity() - 1;
      for (int at = first(number); ; at = (at + 1) & mask) {
        long key = keys.getAcquire(at);
        if (key == 0) {
          return NOT_FOUND;
        }
        if (numberOf(key) == number) {
          return at;
        }
      }
    }

    int first(long number) {
      long mixed = number * 0x9E37_79B9_7F4A_7C15L;
      return (int) (mixed >>> 32) & (capacity() - 1);
    }

    void add(long key, int count) {
      int mask = capacity() - 1;
      int at = first(numberOf(key));
      while (keys.getPlain(at) != 0) {
        at = (at + 1) & mask;
      }
      counts.setRelease(at, count);
      keys.setRelease(at, key);
    }
  }

  private volatile Slots slots = new Slots(MIN_CAPACITY);

  /** The number of slots ever used, including those of removed links. */
  private int used;

  /** The number of links removed since the last rebuild. */
  private int removed;

  /** Links with lower numbers may have visits that were lost to damage. */
  private volatile long doubtEnd;

  private static long numberOf(long key) {
    return (key >>> 1) - 1;
  }

  /** Returns a link's visit count, or {@link LinkStore#VISITS_UNKNOWN} if it may be too low. */
  public int visits(long number) {
    Slots now = slots;
    int at = now.find(number);
    if (at == NOT_FOUND) {
      return number < doubtEnd ? LinkStore.VISITS_UNKNOWN : 0;
    }
    boolean isInDoubt = (now.keys.getAcquire(at) & IN_DOUBT) != 0;
    return isInDoubt ? LinkStore.VISITS_UNKNOWN : Math.max(0, now.counts.getAcquire(at));
  }

  /** Returns a lower bound for a link's visits. */
  public int minVisits(long number) {
    Slots now = slots;
    int at = now.find(number);
    return at == NOT_FOUND ? 0 : Math.max(0, now.counts.getAcquire(at));
  }

  /** Returns the link number below which visits may have been lost, or 0 if none were lost. */
  long doubtEnd() {
    return doubtEnd;
  }

  void apply(JournalRecord.OfVisits record) {
    switch (record) {
      case JournalRecord.Visited(long number, int count, _) -> put(number, count);
      case JournalRecord.VisitsInDoubt(long end, _) -> doubt(end);
    }
  }

  /**
   * Sets a link's visit count. Counts only increase, so repeated or reordered records are harmless.
   */
  private void put(long number, int count) {
    Slots now = slots;
    int at = now.find(number);
    if (at == NOT_FOUND) {
      add(keyOf(number), count);
    } else {
      now.counts.setRelease(at, Math.max(now.counts.getPlain(at), count));
      now.keys.setRelease(at, keyOf(number));
    }
  }

  /**
   * Raises a link's visit count to at least {@code count}. If visits may have been lost to journal
   * damage, the count remains marked as uncertain.
   */
  public void atLeast(long number, int count) {
    Slots now = slots;
    int at = now.find(number);
    if (at == NOT_FOUND) {
      add(number < doubtEnd ? keyOf(number) | IN_DOUBT : keyOf(number), count);
    } else {
      now.counts.setRelease(at, Math.max(now.counts.getPlain(at), count));
    }
  }

  private static long keyOf(long number) {
    return (number + 1) << 1;
  }

  private void add(long key, int count) {
    if (4L * (used + 1) > 3L * slots.capacity()) {
      rebuild();
    }
    slots.add(key, count);
    used++;
  }

  private void rebuild() {
    Slots old = slots;
    int live = 0;
    for (int at = 0; at < old.capacity(); at++) {
      live += isLive(old, at) ? 1 : 0;
    }
    int capacity = MIN_CAPACITY;
    while (2L * (live + 1) > capacity) {
      capacity *= 2;
    }
    Slots next = new Slots(capacity);
    for (int at = 0; at < old.capacity(); at++) {
      if (isLive(old, at)) {
        next.add(old.keys.getPlain(at), old.counts.getPlain(at));
      }
    }
    used = live;
    removed = 0;
    slots = next;
  }

  private static boolean isLive(Slots slots, int at) {
    return slots.keys.getPlain(at) != 0 && slots.counts.getPlain(at) != GONE;
  }

  /** Marks the visit counts of all links numbered below {@code end} as possibly too low. */
  void doubt(long end) {
    doubtEnd = Math.max(doubtEnd, end);
    Slots now = slots;
    for (int at = 0; at < now.capacity(); at++) {
      long key = now.keys.getPlain(at);
      if (key != 0 && numberOf(key) < end) {
        now.keys.setRelease(at, key | IN_DOUBT);
      }
    }
  }

  /** Removes a link. Its number is not reused. */
  void remove(long number) {
    Slots now = slots;
    int at = now.find(number);
    if (at != NOT_FOUND) {
      now.counts.setRelease(at, GONE);
      if (++removed > now.capacity() / 8 && now.capacity() > MIN_CAPACITY) {
        rebuild();
      }
    }
  }

  void retainIf(LongPredicate isLive) {
    Slots now = slots;
    for (int at = 0; at < now.capacity(); at++) {
      long key = now.keys.getPlain(at);
      if (key != 0 && !isLive.test(numberOf(key))) {
        now.counts.setRelease(at, GONE);
      }
    }
  }

  /**
   * Returns whether a frame with this record is still needed, assuming that its link exists. A
   * record for a link that is not in the table yet counts as needed.
   */
  boolean isNeeded(JournalRecord.OfVisits record) {
    return switch (record) {
      case JournalRecord.Visited(long number, int count, _) -> count >= minVisits(number);
      case JournalRecord.VisitsInDoubt _ -> true;
    };
  }

  /** Returns a copy. The caller must prevent concurrent writes. */
  VisitTable copy() {
    VisitTable copy = new VisitTable();
    Slots now = slots;
    copy.slots = new Slots(now.capacity());
    for (int at = 0; at < now.capacity(); at++) {
      copy.slots.keys.setPlain(at, now.keys.getPlain(at));
      copy.slots.counts.setPlain(at, now.counts.getPlain(at));
    }
    copy.used = used;
    copy.doubtEnd = doubtEnd;
    return copy;
  }

  /** Returns records that rebuild this table. The caller must prevent concurrent writes. */
  List<JournalRecord.OfVisits> records() {
    List<JournalRecord.OfVisits> records = new ArrayList<>(records(true));
    if (doubtEnd > 0) {
      records.add(new JournalRecord.VisitsInDoubt(doubtEnd, JournalRecord.NO_TIME));
    }
    records.addAll(records(false));
    return records;
  }

  /**
   * Returns the records that tell {@code other} which visit counts may be too low and which are
   * exact.
   */
  public List<JournalRecord.OfVisits> doubtBeyond(VisitTable other) {
    List<JournalRecord.OfVisits> records = new ArrayList<>();
    if (doubtEnd > other.doubtEnd) {
      records.add(new JournalRecord.VisitsInDoubt(doubtEnd, JournalRecord.NO_TIME));
      records.addAll(records(false));
    }
    return records;
  }

  private List<JournalRecord.OfVisits> records(boolean inDoubt) {
    List<JournalRecord.OfVisits> records = new ArrayList<>();
    Slots now = slots;
    for (int at = 0; at < now.capacity(); at++) {
      long key = now.keys.getPlain(at);
      if (isLive(now, at) && inDoubt == ((key & IN_DOUBT) != 0)) {
        records.add(
            new JournalRecord.Visited(
                numberOf(key), now.counts.getPlain(at), JournalRecord.NO_TIME));
      }
    }
    return records;
  }
}
