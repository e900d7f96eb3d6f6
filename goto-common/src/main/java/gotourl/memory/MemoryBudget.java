package gotourl.memory;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A memory budget from which threads reserve bytes before they allocate memory. Waiting threads are
 * served in order. A reservation that is larger than the budget takes the whole budget.
 * Thread-safe.
 */
public final class MemoryBudget {

  private final int capacity;
  private final Semaphore free;

  public MemoryBudget(int capacity) {
    this.capacity = capacity;
    this.free = new Semaphore(capacity, true);
  }

  /** Reserves bytes, blocking until they are available. */
  public void reserve(int bytes) {
    if (bytes > 0) {
      free.acquireUninterruptibly(Math.min(bytes, capacity));
    }
  }

  /** Reserves bytes. Returns false if the timeout elapses or the thread is interrupted. */
  public boolean tryReserve(int bytes, Duration timeout) {
    try {
      return free.tryAcquire(Math.min(bytes, capacity), timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  public void release(int bytes) {
    free.release(Math.min(bytes, capacity));
  }
}
