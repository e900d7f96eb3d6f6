package gotourl.server;

import java.time.Duration;

/**
 * Returns memory to the operating system once the server is idle again after the heap has grown.
 * The serial collector shrinks the heap only in a full collection, and an idle server never needs
 * one. The collection also frees the off-heap memory of unreachable buffers. Not thread-safe.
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

  /** The size of the heap after the last collection. */
  private long trimmedBytes;

  private Duration lastCpuTime = Duration.ZERO;
  private int quietChecks;

  HeapTrimmer(Jvm jvm) {
    this.jvm = jvm;
    this.trimmedBytes = jvm.committedHeapBytes();
  }

  static HeapTrimmer ofProcess() {
    return new HeapTrimmer(new ThisJvm());
  }

  /** Shrinks the heap if it has grown and the server is idle. Call this once per second. */
  void trimIfIdle() {
    long heapBytes = jvm.committedHeapBytes();
    if (heapBytes - trimmedBytes < MIN_GROWTH_BYTES || heapBytes > MAX_HEAP_BYTES) {
      return;
    }
    Duration cpuTime = jvm.cpuTime();
    boolean isQuiet = cpuTime.minus(lastCpuTime).compareTo(QUIET_CPU_TIME) <= 0;
    lastCpuTime = cpuTime;
    quietChecks = isQuiet ? quietChecks + 1 : 0;
    if (quietChecks == QUIET_CHECKS) {
      jvm.collectGarbage();
      trimmedBytes = jvm.committedHeapBytes();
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
