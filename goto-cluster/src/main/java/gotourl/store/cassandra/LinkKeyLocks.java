package gotourl.store.cassandra;

import gotourl.link.code.LinkKey;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Serialises this server's writes to the same short code. The cluster would pick a winner anyway,
 * but concurrent compare-and-sets on one partition contend until they time out.
 */
final class LinkKeyLocks {

  /** The number of lock stripes, far above the number of concurrent writes. */
  private static final int LOCKS = 4_096;

  private final ReentrantLock[] locks = new ReentrantLock[LOCKS];

  LinkKeyLocks() {
    for (int i = 0; i < LOCKS; i++) {
      locks[i] = new ReentrantLock();
    }
  }

  <O> O withLock(LinkKey key, Supplier<O> write) {
    ReentrantLock lock = locks[Math.floorMod(key.hashCode(), LOCKS)];
    lock.lock();
    try {
      return write.get();
    } finally {
      lock.unlock();
    }
  }
}
