package gotourl.link.service;

import gotourl.concurrent.SerialTask;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Claimed;
import gotourl.link.LinkStore.Range;
import gotourl.link.LinkStore.Unsaved;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Allocates the numbers of one sequence from ranges that it claims (reserves) from the store in
 * advance, so that a new link needs one save instead of two. The next range is claimed when the
 * current one is half used. If no number is available, the caller gets a callback later.
 *
 * <p>No thread blocks. Each number is allocated once, unless it is {@linkplain #giveBack returned}.
 * Unallocated numbers go back to the store on {@link #close}. A crash loses the numbers that were
 * claimed but not used: at most one and a half times {@link #MAX_COUNT}, unless the store has a
 * {@linkplain LinkStore#claimInterval claim interval}.
 */
final class NumberAllocator {

  /** The size of the first reserved range. It is small, so that a crash wastes few numbers. */
  static final int COUNT_FIRST = 64;

  /**
   * The usual maximum range size. A million new links per second need only 250 ranges per second.
   */
  static final int MAX_COUNT = 4_096;

  /** The capacity of the pool of returned numbers. Discarding further numbers is harmless. */
  private static final int MAX_RETURNED = 16_384;

  /** Returned by {@link #take} if no number is available yet and the callback will be invoked. */
  static final long LATER = -1;

  static final Unsaved CLOSED = new Unsaved(Unsaved.Cause.CLOSED, Duration.ofSeconds(5));

  private static final Unsaved TOO_MANY_WAITING =
      new Unsaved(Unsaved.Cause.QUEUE_FULL, Duration.ofSeconds(1));

  /**
   * The callback for a caller that is waiting for a number. Exactly one of its methods is called,
   * once, on any thread.
   */
  interface Taker {
    void number(long number);

    void usedUp();

    void unsaved(Unsaved unsaved);

    void broken(Throwable defect);
  }

  private final LinkStore store;
  private final int sequence;
  private final long limit;
  private final int maxWaiting;
  private final LongSupplier firstFloor;
  private final SerialTask claims = new SerialTask(this::claimStep);
  private final SerialTask deliveries = new SerialTask(this::deliver);
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  // The fields below are guarded by this object's lock. The numbers in [next, end) and in the
  // prefetched range (ahead) are claimed but not yet allocated. claimedEnd is the end of the last
  // claimed range, and may exceed the sequence's limit.
  private final ArrayDeque<Taker> waiting = new ArrayDeque<>();
  private final ArrayDeque<Long> returned = new ArrayDeque<>();
  private long next;
  private long end;
  private long claimedEnd;
  private @Nullable Range ahead;
  private int count = COUNT_FIRST;
  private long receivedAt;
  private long low;
  private long floor;
  private boolean begun;
  private boolean atLimit;
  private boolean wanted;
  private boolean claiming;
  private boolean closed;

  // The result of the last claim. These fields are written before claimStep() is scheduled, and
  // claimStep() reads them.
  private @Nullable Claimed outcome;
  private @Nullable Throwable defect;

  /**
   * Creates an allocator for the numbers below {@code limit}.
   *
   * @param maxWaiting how many callers may wait for a number
   * @param firstFloor supplies the lowest number that this process may start with
   */
  NumberAllocator(
      LinkStore store, int sequence, long limit, int maxWaiting, LongSupplier firstFloor) {
    this.store = store;
    this.sequence = sequence;
    this.limit = limit;
    this.maxWaiting = maxWaiting;
    this.firstFloor = firstFloor;
  }

  /**
   * Returns the next number if one is available. Otherwise returns {@link #LATER} and reports the
   * result to {@code taker}, possibly before this method returns.
   */
  long take(Taker taker) {
    long number = LATER;
    Unsaved refusal = null;
    boolean none = false;
    boolean ask = false;
    synchronized (this) {
      if (closed) {
        refusal = CLOSED;
      } else if (hasNumber()) {
        number = pop();
        ask = claimWanted();
      } else if (atLimit) {
        none = true;
      } else if (waiting.size() == maxWaiting) {
        refusal = TOO_MANY_WAITING;
      } else {
        waiting.add(taker);
        ask = claimWanted();
      }
    }
    if (refusal != null) {
      taker.unsaved(refusal);
    } else if (none) {
      taker.usedUp();
    } else if (ask) {
      claims.ask();
    }
    return number;
  }

  /**
   * Returns an unused number to the pool, so that rejected saves waste no numbers and waiting
   * callers need not wait for the next range. The number must not have been stored or shown to a
   * client.
   */
  void giveBack(long number) {
    synchronized (this) {
      if (closed || returned.size() == MAX_RETURNED) {
        return;
      }
      returned.add(number);
    }
    deliveries.ask();
  }

  /** Discards the claimed numbers below {@code number}, and claims no lower ones from now on. */
  synchronized void skipTo(long number) {
    floor = Math.max(floor, number);
    if (floor >= end && ahead != null) {
      next = ahead.first();
      end = ahead.end();
      ahead = null;
    }
    next = Math.clamp(floor, next, end);
  }

  /** Returns whether a number is available. The caller must hold the lock. */
  private boolean hasNumber() {
    return next < end || !returned.isEmpty();
  }

  /** Removes and returns the next available number. The caller must hold the lock. */
  private long pop() {
    Long again = returned.poll();
    if (again != null) {
      return again;
    }
    long number = next++;
    if (next == end && ahead != null) {
      next = ahead.first();
      end = ahead.end();
      ahead = null;
    }
    return number;
  }

  /**
   * Records that a new range is needed, unless one has already been requested or enough numbers
   * remain. Returns true if this call recorded the need. The caller must hold the lock.
   */
  private boolean claimWanted() {
    if (wanted || claiming || atLimit || ahead != null || end - next > low) {
      return false;
    }
    wanted = true;
    return true;
  }

  /** Handles the result of the last range reservation, then starts another if one is needed. */
  private void claimStep() {
    Claimed back = outcome;
    Throwable broken = defect;
    if (back != null || broken != null) {
      outcome = null;
      defect = null;
      settle(back, broken);
    }
    boolean first;
    long lowest;
    int size;
    synchronized (this) {
      if (!wanted || claiming || closed) {
        return;
      }
      wanted = false;
      claiming = true;
      first = !begun;
      lowest = floor;
      size = (int) Math.min(count, limit - end);
    }
    claim(first, lowest, size);
  }

  private void claim(boolean first, long lowest, int size) {
    CompletionStage<Claimed> stage;
    try {
      stage = store.claim(sequence, first ? firstFloor.getAsLong() : lowest, size);
    } catch (RuntimeException broken) {
      stage = CompletableFuture.failedFuture(broken);
    }
    var _ =
        stage.whenComplete((claimed, broken) -> {
          outcome = claimed;
          defect = broken;
          claims.ask();
        });
  }

  private void settle(@Nullable Claimed back, @Nullable Throwable broken) {
    boolean tooLate;
    synchronized (this) {
      claiming = false;
      if (back instanceof Range range) {
        receive(range);
      }
      tooLate = closed;
    }
    if (tooLate) {
      giveBack();
    } else if (broken != null) {
      waitingNow().forEach(taker -> taker.broken(broken));
    } else if (back instanceof Unsaved unsaved) {
      // Even if the claim was applied, the waiting callers have not written their links.
      Unsaved refusal =
          unsaved.mayBeSaved()
              ? new Unsaved(Unsaved.Cause.UNREACHABLE, unsaved.retryAfter())
              : unsaved;
      waitingNow().forEach(taker -> taker.unsaved(refusal));
    } else {
      deliveries.ask();
    }
  }

  /** Makes a newly claimed range available for allocation. The caller must hold the lock. */
  private void receive(Range range) {
    long usableEnd = Math.max(range.first(), Math.min(range.end(), limit));
    if (next == end) {
      next = range.first();
      end = usableEnd;
    } else if (range.first() == end) {
      end = usableEnd;
    } else {
      ahead = new Range(range.first(), usableEnd);
    }
    long now = System.nanoTime();
    count = nextCount(begun && now - receivedAt < store.claimInterval().toNanos());
    receivedAt = now;
    begun = true;
    atLimit = range.end() >= limit;
    claimedEnd = range.end();
    low = (range.end() - range.first()) / 2;
  }

  /** Returns the next range size, which exceeds the usual maximum while claims come too soon. */
  private int nextCount(boolean isTooSoon) {
    return Math.min(2 * count, isTooSoon ? LinkStore.MAX_CLAIM : Math.max(MAX_COUNT, count / 2));
  }

  /** Gives the available numbers to waiting callers in order of arrival. */
  private void deliver() {
    while (true) {
      Taker taker;
      long number = LATER;
      synchronized (this) {
        if (waiting.isEmpty()) {
          return;
        }
        if (hasNumber()) {
          number = pop();
        } else if (claiming) {
          return; // deliver() runs again when the pending claim completes.
        } else if (!atLimit) {
          wanted = true;
          break;
        }
        taker = waiting.remove();
      }
      if (number == LATER) {
        taker.usedUp();
      } else {
        taker.number(number);
      }
    }
    claims.ask();
  }

  private synchronized List<Taker> waitingNow() {
    List<Taker> now = List.copyOf(waiting);
    waiting.clear();
    return now;
  }

  /** Stops allocating. The stage completes once unused numbers have been returned to the store. */
  CompletionStage<Boolean> close() {
    boolean settled;
    synchronized (this) {
      if (closed) {
        return released;
      }
      closed = true;
      settled = !claiming;
    }
    waitingNow().forEach(taker -> taker.unsaved(CLOSED));
    if (settled) {
      giveBack();
    }
    return released;
  }

  /**
   * Returns the unused numbers to the store. Runs once, on close or after the last claim finishes.
   */
  private void giveBack() {
    long first;
    long last;
    synchronized (this) {
      first = ahead == null ? next : ahead.first();
      last = claimedEnd;
    }
    if (first >= last) {
      released.complete(true);
      return;
    }
    var _ =
        store
            .release(sequence, first, last)
            .whenComplete((_, broken) -> {
              if (broken == null) {
                released.complete(true);
              } else {
                released.completeExceptionally(broken);
              }
            });
  }
}
