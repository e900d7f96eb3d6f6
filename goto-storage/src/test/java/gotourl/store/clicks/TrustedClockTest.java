package gotourl.store.clicks;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.journal.Journal;
import gotourl.journal.TrustedClock;
import gotourl.store.embedded.index.ReleasedNumbers;
import gotourl.support.LogLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustedClockTest {

  private static final Instant START = Instant.parse("2026-12-20T00:00:00Z");
  private static final Duration TEN_YEARS = ofDays(3_650);

  private final SimClickDisks disks = new SimClickDisks(1);
  private final LogLines log = LogLines.of(TrustedClock.class);
  private Instant now = START;
  private long nanos;
  private final Path data;
  private TrustedClock check;

  TrustedClockTest(@TempDir Path data) throws IOException {
    this.data = data;
    Files.writeString(data.resolve(TrustedClock.FILE), START + "\n" + START + "\n0\n");
    check = newCheck();
  }

  @AfterEach
  void closeLog() {
    log.close();
  }

  @Test
  void aRarelyClickedStoreThatRestartsDailyDeletesDetailsOnTime() throws IOException {
    storeOneClick();
    for (int day = 20; day <= 31; day++) {
      assertThat(hasDetailsAfterRestart()).as("December %d", day).isTrue();
      now = now.plus(ofDays(1));
    }
    assertThat(hasDetailsAfterRestart()).isFalse();
    assertThat(log.lines()).isEmpty();
  }

  @Test
  void aRestoredStoreKeepsDetailsEvenAfterClicksWithAWrongClock() throws IOException {
    storeOneClick();
    Files.delete(data.resolve(TrustedClock.FILE));
    now = START.plus(TEN_YEARS);
    assertThat(hasDetailsAfterRestart()).isTrue();
    assertThat(newCheck().instantOr(now)).isEqualTo(Instant.EPOCH);
  }

  @Test
  void aJumpIsAcceptedAfterADayAndLoggedOnce() {
    assertThat(isTrustedAfter(1)).isTrue();
    now = now.plus(TEN_YEARS);
    assertThat(isTrustedAfter(23)).isFalse();
    assertThat(check.instant()).isEqualTo(START.plus(ofDays(1)));
    assertThat(isTrustedAfter(1)).isTrue();
    assertThat(log.lines()).singleElement().asString().contains("2036-12-17T01:00:00Z");
  }

  @Test
  void theUptimeOfSeveralRunsAddsUp() {
    restartAfter(ofDays(30));
    for (int day = 0; day < 2; day++) {
      assertThat(isTrustedAfter(8)).isFalse();
      restartAfter(ofHours(16));
    }
    assertThat(isTrustedAfter(8)).isTrue();
  }

  @Test
  void aServerThatRunsOnceAWeekFollowsTheClockWithADelay() {
    for (int week = 0; week < 20; week++) {
      restartAfter(ofDays(7));
      assertThat(isTrustedAfter(8)).isFalse();
      assertThat(check.instant()).isAfter(now.minus(ofDays(6 * 7)));
    }
  }

  @Test
  void aSecondJumpNeedsItsOwnWait() {
    restartAfter(ofDays(30));
    assertThat(isTrustedAfter(23)).isFalse();
    now = now.plus(TEN_YEARS);
    assertThat(isTrustedAfter(1)).isFalse();
    assertThat(check.instant()).isEqualTo(now.minus(TEN_YEARS));
    assertThat(isTrustedAfter(24)).isTrue();
  }

  @Test
  void aCorrectedClockIsTrustedAtOnce() {
    now = now.plus(TEN_YEARS);
    assertThat(isTrustedAfter(1)).isFalse();
    now = now.minus(TEN_YEARS);
    assertThat(isTrustedAfter(0)).isTrue();
  }

  @Test
  void aNewDirectoryWaitsForADayAndEstimatesFromItsFirstTime() throws IOException {
    Files.delete(data.resolve(TrustedClock.FILE));
    assertThat(check.instantOr(START)).isEqualTo(START);
    restartAfter(TEN_YEARS);
    assertThat(check.instant()).isEqualTo(Instant.EPOCH);
    assertThat(check.estimate()).isEqualTo(START);
    assertThat(log.lines()).hasSize(1);
    restartAfter(ofHours(22).minus(TEN_YEARS));
    assertThat(isTrustedAfter(1)).isFalse();
    assertThat(isTrustedAfter(1)).isTrue();
  }

  @Test
  void theFilesOfEarlierReleasesAreUsed() throws IOException {
    now = START.plus(TEN_YEARS);
    assertThat(timeWith("clock", START + "\n0\n")).isEqualTo(START);
    assertThat(timeWith("clock", now + "\n60\n")).isEqualTo(Instant.EPOCH);
    Files.createDirectory(data.resolve("clicks"));
    assertThat(timeWith("clicks/clock", START + "\n" + now + "\n60\n")).isEqualTo(START);
    assertThat(isTrustedAfter(1)).isTrue();
  }

  @Test
  void anInvalidFileIsReportedAndNotTrusted() throws IOException {
    assertThat(timeWith(TrustedClock.FILE, now + "\nnonsense\n0\n")).isEqualTo(Instant.EPOCH);
    assertThat(log.lines()).singleElement().asString().startsWith("ignoring the file ");
  }

  @Test
  void worksIfTheStateCannotBeSaved() throws IOException {
    Files.createDirectories(data.resolve(TrustedClock.FILE + Journal.TEMPORARY_SUFFIX + "/x"));
    assertThat(isTrustedAfter(2)).isTrue();
  }

  /** Lets the server run for a number of hours, and returns whether it then trusts the clock. */
  private boolean isTrustedAfter(int hours) {
    boolean isTrusted = check.instant().equals(now);
    for (int hour = 0; hour < hours; hour++) {
      now = now.plus(ofHours(1));
      nanos += ofHours(1).toNanos();
      isTrusted = check.instant().equals(now);
    }
    return isTrusted;
  }

  private void restartAfter(Duration downtime) {
    now = now.plus(downtime);
    check = newCheck();
  }

  private TrustedClock newCheck() {
    return new TrustedClock(data, () -> now, () -> nanos, false);
  }

  private Instant timeWith(String file, String text) throws IOException {
    Files.delete(data.resolve(TrustedClock.FILE));
    Files.writeString(data.resolve(file), text);
    return newCheck().instant();
  }

  private void storeOneClick() throws IOException {
    try (EmbeddedClicks clicks = openStore()) {
      assertThat(clicks.intake().addAll(List.of(Click.at(1, START).visitor(7).build()))).isTrue();
      clicks.merge();
    }
  }

  private boolean hasDetailsAfterRestart() throws IOException {
    try (EmbeddedClicks clicks = openStore()) {
      assertThat(clicks.maintainer().workOnce()).isTrue();
      List<Click> all = new ArrayList<>();
      clicks.forEach(ClickFilter.ALL, all::add);
      return all.getFirst().visitor() != 0;
    }
  }

  /** Opens a store that keeps a click's details only until the end of the month of the click. */
  private EmbeddedClicks openStore() throws IOException {
    return EmbeddedClicks.open(
        disks.disks(),
        0,
        _ -> {
          throw new AssertionError("no clicks are recorded here");
        },
        () -> now,
        newCheck()::instantOr,
        ReleasedNumbers.NONE);
  }
}
