package gotourl.server;

import java.time.Duration;

/**
 * Keeps the heap close to its live data. The serial collector resizes the heap only in a full
 * collection, and prefers growing up to the limit to running one. This class therefore starts one
 * when the server is idle again after the heap has grown. It never does so on a busy server, whose
 * requests would wait for 30 ms or more. A collection frees the off-heap memory of unreachable
 * buffers too. Not thread-safe.
 */
final class HeapTrimmer {

  /** The number of consecutive quiet checks after which the server counts as idle. */
  static final int QUIET_CHECKS = 5;

  /** The most CPU time that the process may use between two checks to count as quiet. */
  static final Duration QUIET_CPU_TIME = Duration.ofMillis(50);

  /** The smallest growth of the heap that is worth the pause of a full collection. */
  static final long MIN_GROWTH_BYTES = 4L << 20;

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

  private Duration lastCpuTime = Duration.ZERO;
  private int quietChecks;

  HeapTrimmer(Jvm jvm) {
    this.jvm = jvm;
    this.collectedBytes = jvm.committedHeapBytes();
  }

  static HeapTrimmer ofProcess() {
    return new HeapTrimmer(new ThisJvm());
  }

  /** Collects garbage if that is due. Call this once per second. */
  void check() {
    long heapBytes = jvm.committedHeapBytes();
    collectedBytes = Math.min(collectedBytes, heapBytes);
    if (heapBytes - collectedBytes < MIN_GROWTH_BYTES || heapBytes > MAX_HEAP_BYTES) {
      return;
    }
    Duration cpuTime = jvm.cpuTime();
    boolean isQuiet = cpuTime.minus(lastCpuTime).compareTo(QUIET_CPU_TIME) <= 0;
    lastCpuTime = cpuTime;
    quietChecks = isQuiet ? quietChecks + 1 : 0;
    if (quietChecks == QUIET_CHECKS) {
      jvm.collectGarbage();
      collectedBytes = jvm.committedHeapBytes();
      quietChecks = 0;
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
