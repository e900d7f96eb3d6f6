package gotourl.replica;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.TrustedClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs scheduled backups without a server, each of which leaves a state. */
class StateRetentionTest {
  private static final ReplicaLocation LOCATION = new ReplicaLocation.Bucket("links", "");
  private static final LocalDate START = LocalDate.parse("2026-12-01");

  private final NavigableSet<LocalDate> days = new TreeSet<>();
  private final Path data;
  private int keptDays = 3;

  StateRetentionTest(@TempDir Path data) throws IOException {
    this.data = data;
    Files.createDirectory(data.resolve(ReplicaMarker.DIRECTORY));
    assertThat(statesAfter(0, 1, 2, 3)).containsExactly(1, 2, 3);
  }

  @Test
  void aClockThatIsAheadDeletesNothingAndItsStateExpires() throws IOException {
    assertThat(statesAfter(400, 400)).containsExactly(1, 2, 3, 400);
    assertThat(statesAfter(3, 4, 5)).containsExactly(3, 4, 5, 400);
    assertThat(statesAfter(6)).containsExactly(4, 5, 6);
  }

  @Test
  void aClockThatIsBehindDeletesNothing() throws IOException {
    assertThat(statesAfter(-400, -399, 3)).contains(1, 2, 3);
    assertThat(statesAfter(4)).containsExactly(2, 3, 4);
  }

  @Test
  void aWeeklyBackupDeletesOneRunLater() throws IOException {
    assertThat(statesAfter(10, 17, 24)).containsExactly(17, 24);
  }

  @Test
  void aDirectoryThatIsAlwaysNewOnlyLimitsTheNumberOfStates() throws IOException {
    for (int day = 400; day < 410; day++) {
      Files.delete(data.resolve(TrustedClock.FILE));
      assertThat(statesAfter(day)).hasSize(Math.min(day - 396, 6));
    }
  }

  @Test
  void zeroDaysNeedNoTrustedTime() throws IOException {
    Files.delete(data.resolve(TrustedClock.FILE));
    keptDays = 0;
    assertThat(statesAfter(2)).isEmpty();
  }

  private List<Integer> statesAfter(int... runs) throws IOException {
    for (int run : runs) {
      LocalDate today = START.plusDays(run);
      Instant now = today.atStartOfDay(ZoneOffset.UTC).toInstant();
      TrustedClock clock = new TrustedClock(data, () -> now, () -> 0, true);
      days.add(today);
      days.removeAll(new StateRetention(data, keptDays, clock).expired(LOCATION, days, today));
    }
    return days.stream().map(day -> (int) (day.toEpochDay() - START.toEpochDay())).toList();
  }
}
