package gotourl.store.cassandra;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node is represented by the milliseconds by which its clock is behind the server's. */
class ClockWatchTest {

  private Instant now = Instant.parse("2026-12-23T12:00:00Z");
  private List<Integer> nodes = List.of();
  private int requestMillis;
  private int responseMillis;
  private boolean isDown;
  private final ClockWatch<Integer> watch = new ClockWatch<>(() -> nodes, this::read, () -> now);

  private CompletionStage<Instant> read(int behindMillis) {
    Instant time = now.plusMillis(requestMillis - behindMillis);
    now = now.plusMillis(requestMillis + responseMillis);
    return isDown ? CompletableFuture.failedFuture(new Exception("down")) : completedFuture(time);
  }

  private void measure(Integer... all) {
    nodes = List.of(all);
    now = now.plusSeconds(10);
    watch.refresh();
  }

  @ParameterizedTest
  @CsvSource({
    "0, 3000, 0, 0",
    "0, 0, 3000, 0",
    "240, 0, 3000, 239",
    "-240, 3000, 0, -240",
    "300, 2, 2, 297",
    "-300, 2, 2, -298"
  })
  void delaysNeverAddToTheOffset(int actual, int request, int response, int measured) {
    requestMillis = request;
    responseMillis = response;

    measure(actual);

    assertThat(watch.offset()).contains(Duration.ofMillis(measured));
  }

  @Test
  void theServerIsComparedWithMostNodes() {
    measure(0, -5, -900);
    assertThat(watch.offset()).contains(Duration.ofMillis(-5));

    measure(0, -800, -900);
    assertThat(watch.offset()).contains(Duration.ofMillis(-800));
  }

  @Test
  void aNodeThatDoesNotRespondIsForgotten() {
    measure(900);
    isDown = true;

    measure(900);

    assertThat(watch.offset()).isEmpty();
  }
}
