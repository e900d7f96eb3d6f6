package gotourl.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StopSignalTest {

  private final StopSignal signal = new StopSignal();

  @Test
  void sleepReturnsTrueUntilTheSignalIsStopped() {
    assertThat(signal.sleep(Duration.ZERO)).isTrue();
    assertThat(signal.isStopped()).isFalse();
    signal.stop();
    assertThat(signal.sleep(Duration.ofDays(1))).isFalse();
    assertThat(signal.isStopped()).isTrue();
  }

  @Test
  void anInterruptIsAnError() {
    Thread.currentThread().interrupt();
    assertThatIllegalStateException().isThrownBy(() -> signal.sleep(Duration.ofDays(1)));
  }
}
