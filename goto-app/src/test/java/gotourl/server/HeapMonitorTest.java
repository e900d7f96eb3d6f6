package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeapMonitorTest {

  private boolean isNearlyFull = true;
  private long nowNanos;
  private HeapMonitor.Collections collections = new HeapMonitor.Collections(0, 0);

  private final HeapMonitor monitor =
      new HeapMonitor(
          new HeapMonitor.Heap() {
            @Override
            public boolean isNearlyFull() {
              return isNearlyFull;
            }

            @Override
            public HeapMonitor.Collections collections() {
              return collections;
            }
          },
          () -> nowNanos);

  @Test
  void aFullHeapIsExhaustedAfterFiveSecondsOfLittleButCollections() {
    for (int second = 0; second < 5; second++) {
      assertThat(isExhaustedAfter(1_000, 4, 900)).isFalse();
    }
    assertThat(isExhaustedAfter(1_000, 4, 900)).isTrue();
  }

  @Test
  void aFullHeapIsNotExhaustedWhileTheServerGetsWorkDone() {
    for (int second = 0; second < 60; second++) {
      assertThat(isExhaustedAfter(1_000, 4, 600)).isFalse();
    }
  }

  @Test
  void aHeapThatHasRoomNowAndThenIsNotExhausted() {
    for (int second = 0; second < 60; second++) {
      isNearlyFull = second % 4 != 0;
      assertThat(isExhaustedAfter(1_000, 4, 900)).isFalse();
    }
  }

  @Test
  void oneLongCollectionOrASuspendedMachineIsNotExhaustion() {
    assertThat(isExhaustedAfter(1_000, 0, 0)).isFalse();
    assertThat(isExhaustedAfter(60_000, 1, 59_000)).isFalse();
    for (int second = 0; second < 60; second++) {
      assertThat(isExhaustedAfter(1_000, 4, 100)).isFalse();
    }
  }

  private boolean isExhaustedAfter(long millis, int count, long collectingMillis) {
    nowNanos += Duration.ofMillis(millis).toNanos();
    collections =
        new HeapMonitor.Collections(
            collections.count() + count,
            collections.nanos() + Duration.ofMillis(collectingMillis).toNanos());
    return monitor.isExhausted();
  }
}
