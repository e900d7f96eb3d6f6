package gotourl.server;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects a heap that stays full without causing an {@link OutOfMemoryError}, because each garbage
 * collection frees just enough to continue. The serial collector has no GC overhead limit, so the
 * server could hang for minutes. Not thread-safe.
 */
final class HeapMonitor {

  /**
   * How long the garbage collector must thrash before the heap is considered exhausted. This is far
   * longer than a full GC of the default heap takes.
   */
  private static final Duration THRASHING_LIMIT = Duration.ofSeconds(5);

  /**
   * The minimum number of garbage collections that counts as thrashing. A few slow collections
   * prove nothing, because the heap may be large or the machine may have been suspended.
   */
  private static final int THRASHING_COLLECTIONS = 5;

  private static final int THRASHING_PERCENT = 80;

  /** The total number of garbage collections so far, and their total duration. */
  record Collections(long count, long nanos) {}

  interface Heap {

    boolean isNearlyFull();

    Collections collections();
  }

  private final Heap heap;
  private final LongSupplier nanos;

  /**
   * The GC totals at the start of the current measurement, or {@code null} if the heap is not
   * nearly full.
   */
  private @Nullable Collections before;

  private long beganNanos;

  HeapMonitor(Heap heap, LongSupplier nanos) {
    this.heap = heap;
    this.nanos = nanos;
  }

  static HeapMonitor ofProcess() {
    return new HeapMonitor(new ProcessHeap(), System::nanoTime);
  }

  /**
   * Returns whether the process spends nearly all its time in garbage collection. This method
   * should be called once per second.
   */
  boolean isExhausted() {
    if (!heap.isNearlyFull()) {
      before = null;
      return false;
    }
    Collections now = heap.collections();
    long nowNanos = nanos.getAsLong();
    if (before != null) {
      long elapsed = nowNanos - beganNanos;
      if (elapsed < THRASHING_LIMIT.toNanos()) {
        return false;
      }
      if (now.count - before.count >= THRASHING_COLLECTIONS
          && now.nanos - before.nanos >= elapsed / 100 * THRASHING_PERCENT) {
        return true;
      }
    }
    before = now;
    beganNanos = nowNanos;
    return false;
  }

  /**
   * The heap of this process. The JDK's management classes are loaded only when the heap is nearly
   * full, to keep startup fast.
   */
  private static final class ProcessHeap implements Heap {

    @Override
    public boolean isNearlyFull() {
      Runtime runtime = Runtime.getRuntime();
      return runtime.totalMemory() - runtime.freeMemory() > runtime.maxMemory() / 4 * 3;
    }

    @Override
    public Collections collections() {
      long count = 0;
      long millis = 0;
      for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
        count += collector.getCollectionCount();
        millis += collector.getCollectionTime();
      }
      return new Collections(count, Duration.ofMillis(millis).toNanos());
    }
  }
}
