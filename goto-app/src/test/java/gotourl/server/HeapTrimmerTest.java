package gotourl.server;

import static gotourl.server.HeapTrimmer.MAX_HEAP_BYTES;
import static gotourl.server.HeapTrimmer.MIN_GROWTH_BYTES;
import static gotourl.server.HeapTrimmer.QUIET_CHECKS;
import static gotourl.server.HeapTrimmer.QUIET_CPU_TIME;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest {

  private static final Duration BUSY = QUIET_CPU_TIME.plusMillis(1);

  private final FakeJvm jvm = new FakeJvm();
  private final HeapTrimmer trimmer = new HeapTrimmer(jvm);

  @Test
  void collectsOnceAfterEachBurst() {
    for (int burst = 1; burst <= 3; burst++) {
      jvm.heapBytes += MIN_GROWTH_BYTES;
      check(1, BUSY);
      check(QUIET_CHECKS - 1, QUIET_CPU_TIME);
      assertThat(jvm.collections).isEqualTo(burst - 1);
      check(100, QUIET_CPU_TIME);
      assertThat(jvm.collections).isEqualTo(burst);
    }
  }

  @Test
  void shortPausesInTheLoadDoNotCountAsIdle() {
    jvm.heapBytes += MIN_GROWTH_BYTES;
    for (int round = 0; round < 10; round++) {
      check(1, BUSY);
      check(QUIET_CHECKS - 1, Duration.ZERO);
    }
    assertThat(jvm.collections).isZero();
  }

  @Test
  void aBusyServerIsNeverCollected() {
    jvm.heapBytes = MAX_HEAP_BYTES;
    check(1_000, BUSY);
    assertThat(jvm.collections).isZero();
  }

  @Test
  void doesNotRepeatACollectionThatFreedNothing() {
    jvm.heapBytes += MIN_GROWTH_BYTES;
    jvm.liveBytes = jvm.heapBytes;
    check(100, Duration.ZERO);
    assertThat(jvm.collections).isOne();
  }

  @Test
  void ignoresSmallGrowthAndLargeHeaps() {
    jvm.heapBytes += MIN_GROWTH_BYTES - 1;
    check(100, Duration.ZERO);
    jvm.heapBytes = MAX_HEAP_BYTES + 1;
    check(100, Duration.ZERO);
    assertThat(jvm.collections).isZero();
  }

  private void check(int times, Duration cpuTimePerCheck) {
    for (int i = 0; i < times; i++) {
      jvm.cpuTime = jvm.cpuTime.plus(cpuTimePerCheck);
      trimmer.check();
    }
  }

  private static final class FakeJvm implements HeapTrimmer.Jvm {

    long liveBytes = 12L << 20;
    long heapBytes = liveBytes;
    Duration cpuTime = Duration.ZERO;
    int collections;

    @Override
    public long committedHeapBytes() {
      return heapBytes;
    }

    @Override
    public Duration cpuTime() {
      return cpuTime;
    }

    @Override
    public void collectGarbage() {
      collections++;
      heapBytes = liveBytes;
    }
  }
}
