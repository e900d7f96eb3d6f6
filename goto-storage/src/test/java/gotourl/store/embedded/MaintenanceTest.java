package gotourl.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class MaintenanceTest {

  private final List<Integer> attempts = new ArrayList<>();
  private int round;
  private int otherRuns;
  private BooleanSupplier fails = () -> true;
  private final Maintenance.Task task = this::attempt;
  private final Maintenance maintenance = new Maintenance(List.of(task, () -> otherRuns++));

  @Test
  void aFailingTaskBacksOffWithoutDelayingTheOthers() {
    run(800);

    assertThat(attempts).containsExactly(0, 2, 5, 10, 19, 36, 69, 134, 263, 520, 777);
    assertThat(maintenance.failure(task)).isPresent();
    assertThat(otherRuns).isEqualTo(800);
  }

  @Test
  void aTaskThatWorksForSomeRoundsBeforeEachFailureBacksOffToo() {
    fails = () -> attempts.size() % 3 == 0;
    run(20);

    assertThat(attempts).containsExactly(0, 1, 2, 4, 5, 6, 9, 10, 11, 16, 17, 18);
  }

  @Test
  void aTaskThatHasRecoveredIsRetriedQuicklyAgain() {
    fails = () -> round < 100 || round == 500;
    run(504);

    assertThat(attempts).endsWith(499, 500, 502, 503);
    assertThat(maintenance.failure(task)).isEmpty();
  }

  private void attempt() throws IOException {
    attempts.add(round);
    if (fails.getAsBoolean()) {
      throw new IOException("No space left on device");
    }
  }

  private void run(int rounds) {
    for (; round < rounds; round++) {
      maintenance.maintainOnce();
    }
  }
}
