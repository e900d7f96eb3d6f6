package gotourl.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RetryTest {

  private final List<Long> pauses = new ArrayList<>();
  private final AtomicInteger calls = new AtomicInteger();
  private final Retry retry = new Retry(3, time -> pauses.add(time.toSeconds()));

  @Test
  void stopsAtTheFirstFinalOutcome() {
    int outcome =
        retry.run(calls::incrementAndGet, (count, _) -> count < 2 ? Duration.ofSeconds(7) : null);

    assertThat(outcome).isEqualTo(2);
    assertThat(pauses).containsExactly(7L);
  }

  @Test
  void returnsTheLastOutcomeWithoutPausingAfterIt() {
    int outcome =
        retry.repeat(1, previous -> previous + 1, (_, attempts) -> Duration.ofSeconds(attempts));

    assertThat(outcome).isEqualTo(3);
    assertThat(pauses).containsExactly(1L, 2L);
  }

  @Test
  void givesUpAndRestoresTheFlagWhenInterrupted() {
    Retry interrupted =
        new Retry(
            3,
            _ -> {
              throw new InterruptedException();
            });

    int outcome = interrupted.run(calls::incrementAndGet, (_, _) -> Duration.ZERO);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(outcome).isEqualTo(1);
  }

  @Test
  void retriesOnlyTemporaryExceptionsAndThrowsTheLastOne() {
    Retry.Call<String, RuntimeException> failing =
        () -> {
          throw new IllegalStateException("after " + pauses.size() + " pauses");
        };

    assertThatThrownBy(() -> retry.call(failing, (_, _) -> null)).hasMessage("after 0 pauses");
    assertThatThrownBy(() -> retry.call(failing, (_, _) -> Duration.ZERO))
        .hasMessage("after 2 pauses");
  }
}
