package gotourl.journal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The save loop's lock-free queue, with many producers and one consumer. The queue limits both the
 * number of requests and their total size. A request counts towards the limits from admission until
 * completion, so the current batch is included.
 *
 * <p>The queue is a ring buffer. An admitted request gets the next slot. That slot is always empty,
 * because a slot is cleared before its request completes and there are at least as many slots as
 * admitted requests. A linked list would be slower: the consumer reads data that other cores have
 * just written, and it can load ring slots in parallel but would have to load list elements one
 * after another.
 *
 * <p>The "admitted" and "released" counters each pack a request count (above bit {@link
 * #COUNT_SHIFT}) and a byte count (below that bit), both of which wrap around. The difference
 * between the two counters is the current load.
 */
final class SaveQueue {

  private static final int COUNT_SHIFT = 40;
  private static final long BYTES_MASK = (1L << COUNT_SHIFT) - 1;
  private static final long COUNT_MASK = ~BYTES_MASK;

  /** Keeps the counters on separate cache lines, because different threads write them. */
  private static final int PADDING = 16;

  private static final int ADMITTED = PADDING;
  private static final int RELEASED = 2 * PADDING;

  private final int maxRequests;
  private final long maxBytes;
  private final AtomicReferenceArray<@Nullable Save> ring;
  private final AtomicLongArray counters = new AtomicLongArray(3 * PADDING);

  /**
   * The count and size of all requests taken from the queue so far, packed like the other counters.
   * Only the consumer uses this field.
   */
  private long taken;

  SaveQueue(int maxRequests, long maxBytes) {
    this.maxRequests = maxRequests;
    this.maxBytes = maxBytes;
    int slots = maxRequests == 1 ? 1 : Integer.highestOneBit(maxRequests - 1) << 1;
    this.ring = new AtomicReferenceArray<>(slots);
  }

  /** Adds a request, or returns false if the queue is full. */
  boolean push(Save save) {
    long weight = weight(save);
    // Read the released counter first, so that a race can overestimate the load but never make it
    // negative.
    long released = counters.get(RELEASED);
    while (true) {
      long admitted = counters.get(ADMITTED);
      if (hasCapacity(sum(minus(admitted, released), weight))) {
        if (counters.compareAndSet(ADMITTED, admitted, sum(admitted, weight))) {
          ring.setRelease(slot(admitted), save);
          return true;
        }
      } else {
        long now = counters.get(RELEASED);
        if (now == released) {
          return false;
        }
        released = now;
      }
    }
  }

  private boolean hasCapacity(long load) {
    return (load >>> COUNT_SHIFT) <= maxRequests && (load & BYTES_MASK) <= maxBytes;
  }

  /** Returns whether every admitted request has been taken. Only the consumer may call this. */
  boolean isEmpty() {
    return ((counters.get(ADMITTED) ^ taken) & COUNT_MASK) == 0;
  }

  /**
   * Moves the oldest requests to {@code batch} while they fit in {@code bytesMaxOfBatch}. An empty
   * batch accepts its first request regardless of size. The method stops at a request that has been
   * admitted but not stored in its slot yet. Only the consumer may call this method.
   */
  void take(Saves batch, long bytesMaxOfBatch) {
    Save save;
    while ((save = ring.getAcquire(slot(taken))) != null) {
      if (!batch.isEmpty() && batch.bytes() + save.maxBytes() > bytesMaxOfBatch) {
        return;
      }
      ring.setPlain(slot(taken), null);
      taken = sum(taken, weight(save));
      batch.add(save);
    }
  }

  /**
   * Takes the oldest request, or returns null if there is none. If that request has been admitted
   * but not stored in its slot yet, the method waits for it. Only the consumer may call this
   * method.
   */
  @Nullable Save takeOne() {
    while (!isEmpty()) {
      Save save = ring.getAcquire(slot(taken));
      if (save != null) {
        ring.setPlain(slot(taken), null);
        taken = sum(taken, weight(save));
        return save;
      }
      Thread.onSpinWait();
    }
    return null;
  }

  /** Releases the capacity held by all requests taken so far. Only the consumer may call this. */
  void release() {
    counters.set(RELEASED, taken);
  }

  /** Returns the number of requests that are admitted but not completed. Thread-safe. */
  int requests() {
    return (int) (load() >>> COUNT_SHIFT);
  }

  /** Returns an upper bound for the size of the pending requests. Thread-safe. */
  long bytes() {
    return load() & BYTES_MASK;
  }

  /** Returns the packed count and size of pending requests. A race can only overestimate them. */
  private long load() {
    long released = counters.get(RELEASED);
    return minus(counters.get(ADMITTED), released);
  }

  private int slot(long counter) {
    return (int) (counter >>> COUNT_SHIFT) & (ring.length() - 1);
  }

  private static long weight(Save save) {
    return (1L << COUNT_SHIFT) + save.queuedBytes();
  }

  private static long sum(long a, long b) {
    return ((a & COUNT_MASK) + (b & COUNT_MASK)) | ((a + b) & BYTES_MASK);
  }

  private static long minus(long a, long b) {
    return ((a & COUNT_MASK) - (b & COUNT_MASK)) | ((a - b) & BYTES_MASK);
  }

  /** The requests of one batch, in order. Only the save loop uses it. */
  static final class Saves {

    private static final int INITIAL_CAPACITY = 1 << 10;

    private @Nullable Save[] saves = new Save[INITIAL_CAPACITY];
    private int count;
    private long bytes;
    private final List<Save> deferred = new ArrayList<>();

    void add(Save save) {
      if (count == saves.length) {
        saves = Arrays.copyOf(saves, 2 * count);
      }
      saves[count++] = save;
      bytes += save.maxBytes();
    }

    int count() {
      return count;
    }

    boolean isEmpty() {
      return count == 0;
    }

    /** Returns an upper bound for the size of all frames. */
    long bytes() {
      return bytes;
    }

    Save get(int i) {
      Save save = saves[i];
      if (save == null) {
        throw new IndexOutOfBoundsException(i);
      }
      return save;
    }

    /** Sets aside the requests from this index onward until {@link #addDeferred} is called. */
    void deferFrom(int first) {
      for (int i = first; i < count; i++) {
        deferred.add(get(i));
        bytes -= get(i).maxBytes();
        saves[i] = null;
      }
      count = first;
    }

    void addDeferred() {
      deferred.forEach(this::add);
      deferred.clear();
    }

    void clear() {
      Arrays.fill(saves, 0, count, null);
      count = 0;
      bytes = 0;
    }
  }
}
