package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.TrustedClock;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.service.TrashCleanup;
import gotourl.support.Keys;
import gotourl.support.LogLines;
import gotourl.support.MemoryStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a jump of the clock does not empty the trash. */
@Tag("slow")
class CleanupClockTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration MONTH = Duration.ofDays(30);

  @TempDir Path dir;

  private final LogLines log = LogLines.of(TrustedClock.class);
  private Instant now = Instant.parse("2026-11-26T08:00:00Z");
  private long nanos = 5;
  private final MemoryStore store = new MemoryStore(false, () -> now);
  private CleanupScheduler cleanupScheduler;

  @BeforeEach
  void removeALinkAndRunForADay() throws Exception {
    store
        .add(
            Keys.key("docs"),
            new LinkContent(
                "http://a/",
                LinkSettings.NONE.withTrashed(true),
                LinkMetadata.EMPTY,
                LinkContent.NO_AUTHOR))
        .toCompletableFuture()
        .join();
    cleanupScheduler = start();
    run(DAY.plus(HOUR));
    assertThat(log.lines()).isEmpty();
  }

  @AfterEach
  void closeLog() {
    log.close();
  }

  private CleanupScheduler start() {
    return new CleanupScheduler(
        store,
        store,
        new TrashCleanup.Options(MONTH, Duration.ZERO),
        null,
        new TrustedClock(dir, () -> now, () -> nanos, false),
        () -> true);
  }

  /**
   * Advances the simulated clock by the given time, and runs the cleanup once per simulated hour.
   */
  private void run(Duration time) throws InterruptedException {
    for (Duration run = Duration.ZERO; run.compareTo(time) < 0; run = run.plus(HOUR)) {
      now = now.plus(HOUR);
      nanos += HOUR.toNanos();
      cleanupScheduler.clean();
    }
  }

  @Test
  void aLinkIsDeletedWhenItBecomesDue() throws Exception {
    run(MONTH.minus(DAY).minus(HOUR));
    assertThat(store.size()).isEqualTo(1);
    run(HOUR);
    assertThat(store.size()).isZero();
  }

  @Test
  void aBriefForwardClockJumpDeletesNothing() throws Exception {
    now = now.plus(Duration.ofDays(400));
    run(DAY.minus(HOUR));
    now = now.minus(Duration.ofDays(400));
    run(DAY.multipliedBy(2));
    assertThat(store.size()).isEqualTo(1);
    assertThat(log.lines())
        .singleElement()
        .asString()
        .startsWith("the clock has jumped 400 days ahead");
  }

  @Test
  void aForwardJumpIsAcceptedAfterADay() throws Exception {
    now = now.plus(Duration.ofDays(400));
    run(DAY);
    assertThat(store.size()).isEqualTo(1);
    run(HOUR);
    assertThat(store.size()).isZero();
  }

  @Test
  void restartsNeitherEndNorResetTheWait() throws Exception {
    now = now.plus(Duration.ofDays(400));
    for (int start = 0; start < 4; start++) {
      cleanupScheduler = start();
      run(Duration.ofHours(6));
      assertThat(store.size()).isEqualTo(1);
    }
    cleanupScheduler = start();
    run(HOUR);
    assertThat(store.size()).isZero();
    assertThat(log.lines()).filteredOn(line -> line.startsWith("the clock")).hasSize(1);
  }

  @Test
  void cleanupWaitsADayIfTheClockFileIsInvalid() throws Exception {
    now = now.plus(MONTH);
    for (String text : new String[] {"", "2026\n1\n", "x"}) {
      Files.writeString(dir.resolve(TrustedClock.FILE), text);
      cleanupScheduler = start();
      run(DAY);
      assertThat(store.size()).as(text).isEqualTo(1);
    }
    run(HOUR);
    assertThat(store.size()).isZero();
  }
}
