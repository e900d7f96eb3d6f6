package gotourl.http.handler;

import gotourl.api.message.Privilege;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A limit that all callers share, plus a reserve for each {@link Privilege} above the lowest. A
 * request takes its part on arrival, before its caller is known, so requests are served in order.
 * Thread-safe and never blocks.
 */
final class Capacity {

  private record Pool(Privilege required, Semaphore free) {}

  private final List<Pool> pools;

  Capacity(int shared, int reserve) {
    pools =
        List.of(
            new Pool(Privilege.READER, new Semaphore(shared)),
            new Pool(Privilege.WRITER, new Semaphore(reserve)),
            new Pool(Privilege.ADMIN, new Semaphore(reserve)));
  }

  /** Takes an amount from the first pool that has room for it. */
  Optional<Part> tryTake(int amount) {
    for (Pool pool : pools) {
      if (pool.free.tryAcquire(amount)) {
        return Optional.of(new Part(pool, amount));
      }
    }
    return Optional.empty();
  }

  /** What one request has taken. Releasing it again has no effect. */
  static final class Part {

    private final Pool pool;
    private final AtomicInteger amount;

    private Part(Pool pool, int amount) {
      this.pool = pool;
      this.amount = new AtomicInteger(amount);
    }

    /**
     * Returns false if this part is from the reserve of more privileged callers. It is then free at
     * once, rather than after the refusal has been sent to a client that may be slow.
     */
    boolean keepFor(Privilege caller) {
      boolean isOpen = caller.compareTo(pool.required) >= 0;
      if (!isOpen) {
        release();
      }
      return isOpen;
    }

    void release() {
      pool.free.release(amount.getAndSet(0));
    }
  }
}
