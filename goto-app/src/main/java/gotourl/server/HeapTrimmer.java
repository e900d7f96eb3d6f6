package gotourl.server;

import java.time.Duration;

/**
 * Keeps the heap close to its live data. The serial collector resizes the heap only in a full
 * collection, and prefers growing up to the limit to running one. This class therefore starts one
 * when the server is idle again after the heap has grown, and when a busy server's heap has grown a
 * lot. The latter also enlarges the young generation, which makes young collections rarer. A
 * collection frees the off-heap memory of unreachable buffers too. Not thread-safe.
 */
final class HeapTrimmer {

  /** The number of consecutive quiet checks after which the server counts as idle. */
  static final int QUIET_CHECKS = 5;

  /** The most CPU time that the process may use between two checks to count as quiet. */
  static final Duration QUIET_CPU_TIME = Duration.ofMillis(50);

  /** The smallest growth of the heap that is worth the pause of a full collection. */
  static final long MIN_GROWTH_BYTES = 4L << 20;

  /** The growth at which the heap is collected even though the server is busy. */
  static final long BUSY_GROWTH_BYTES = 20L << 20;

  /** The number of checks between collections of a busy server. Each pauses it for about 30 ms. */
  static final int BUSY_CHECKS = 30;

  /**
   * The largest heap that is collected. A request that arrives during the collection has to wait,
   * and a larger heap, such as a cluster server's link cache, would take too long.
   */
  static final long MAX_HEAP_BYTES = 128L << 20;

  interface Jvm {

    long committedHeapBytes();

    Duration cpuTime();

    void collectGarbage();
  }

  private final Jvm jvm;

  /** The smallest size of the heap since the last collection. */
  private long collectedBytes;

  /** The smallest size of the heap since the last collection of an idle server. */
  private long idleBytes;

  private Duration lastCpuTime = Duration.ZERO;
  private int quietChecks;
  private int checksSinceCollection = BUSY_CHECKS;

  HeapTrimmer(Jvm jvm) {
    this.jvm = jvm;
    this.collectedBytes = jvm.committedHeapBytes();
    this.idleBytes = collectedBytes;
  }

  static HeapTrimmer ofProcess() {
    return new HeapTrimmer(new ThisJvm());
  }

  /** Collects garbage if that is due. Call this once per second. */
  void check() {
    checksSinceCollection = Math.min(checksSinceCollection + 1, BUSY_CHECKS);
    long heapBytes = jvm.committedHeapBytes();
    collectedBytes = Math.min(collectedBytes, heapBytes);
    idleBytes = Math.min(idleBytes, heapBytes);
    if (heapBytes - idleBytes < MIN_GROWTH_BYTES || heapBytes > MAX_HEAP_BYTES) {
      return;
    }
    Duration cpuTime = jvm.cpuTime();
    boolean isQuiet = cpuTime.minus(lastCpuTime).compareTo(QUIET_CPU_TIME) <= 0;
    lastCpuTime = cpuTime;
    quietChecks = isQuiet ? quietChecks + 1 : 0;
    boolean hasGrownALot = heapBytes - collectedBytes >= BUSY_GROWTH_BYTES;
    if (quietChecks == QUIET_CHECKS || (hasGrownALot && checksSinceCollection == BUSY_CHECKS)) {
      jvm.collectGarbage();
      collectedBytes = jvm.committedHeapBytes();
      if (quietChecks == QUIET_CHECKS) {
        idleBytes = collectedBytes;
      }
      quietChecks = 0;
      checksSinceCollection = 0;
    }
  }

  private static final class ThisJvm implements Jvm {

    @Override
    public long committedHeapBytes() {
      return Runtime.getRuntime().totalMemory();
    }

    @Override
    public Duration cpuTime() {
      return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    @Override
    public void collectGarbage() {
      System.gc();
    }
  }
}
