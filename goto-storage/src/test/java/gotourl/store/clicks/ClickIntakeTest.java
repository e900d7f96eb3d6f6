package gotourl.store.clicks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickRing;
import gotourl.click.RecordedClick;
import gotourl.store.clicks.column.RecentClicks;
import gotourl.support.LogLines;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what happens to new clicks while the disk fails or the server stops. */
class ClickIntakeTest {

  private static final Instant NOW = ClickOracle.NOW;

  private final SimClickDisks disks = new SimClickDisks(1);

  @Test
  void clicksStayInMemoryWhileTheDiskFailsAndAreWrittenWhenItRecovers() throws IOException {
    ClickOracle oracle = new ClickOracle(1);
    EmbeddedClicks clicks = oracle.open(disks.disks());
    try (LogLines log = LogLines.named("gotourl.store.clicks")) {
      disks.fail();
      for (int i = 0; i < 20; i++) {
        oracle.record(clicks, 5);
        clicks.syncOnce();
        clicks.intake().sealAll();
        clicks.maintainer().workOnce();
      }
      oracle.noteDurable();
      oracle.check(clicks);
      assertThat(clicks.intake().unsaved()).isEqualTo(100);
      assertThat(log.lines())
          .hasSize(2)
          .anyMatch(line -> line.startsWith("cannot write clicks to disk; keeping them in memory"))
          .anyMatch(line -> line.startsWith("cannot write click files"));
      disks.heal();
      // Write the buffered clicks now, instead of waiting for the store to retry after its pause.
      clicks.intake().recordRemaining();
      assertThat(clicks.intake().unsaved()).isZero();
      assertThat(clicks.maintainer().workOnce()).isTrue();
      assertThat(log.lines()).hasSize(4).contains("clicks are being written to disk again");
    }
    disks.crash();
    try (EmbeddedClicks again = oracle.open(disks.disks())) {
      oracle.check(again);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1_024, 3_000})
  void anObserverGetsEachNewClickOnceAndNoImportedOnes(int count) throws IOException {
    try (EmbeddedClicks clicks =
        EmbeddedClicks.open(
            disks.disks(),
            400,
            entry -> Click.withoutDetails(entry.link(), NOW),
            InstantSource.fixed(NOW))) {
      List<Click> observed = new ArrayList<>();
      clicks.observe(observed::addAll);
      clicks.intake().addAll(List.of(Click.withoutDetails(count, NOW)));
      ClickRing ring = clicks.rings().newRing();
      for (int link = 0; link < count; link++) {
        assertThat(ring.begin(link, 0, NOW.toEpochMilli())).isTrue();
        ring.field("");
        ring.field("");
        ring.field("");
        ring.end(new byte[0]);
      }
      clicks.intake().recordOnce();
      assertThat(observed.stream().map(Click::link))
          .containsExactlyElementsOf(LongStream.range(0, count).boxed().toList());
    }
  }

  /**
   * At startup, one thread creates the journal file under a temporary name, while another thread
   * deletes temporary files that a crash left behind. The test runs the cleanup just before the new
   * file is renamed, and checks that the new file survives.
   */
  @Test
  void cleanupDeletesCrashLeftoversButNotTheActiveJournal() throws IOException {
    disks.journal().plant("0000000000000000007.clicks.tmp", new byte[3]);
    ClickOracle oracle = new ClickOracle(1);
    try (LogLines log = LogLines.named("gotourl.store.clicks");
        EmbeddedClicks clicks = oracle.open(disks.disks())) {
      disks.beforeNextRename(() -> assertThat(clicks.maintainer().workOnce()).isTrue());
      oracle.record(clicks, 5);
      assertThat(clicks.intake().unsaved()).isZero();
      assertThat(log.lines()).isEmpty();
      assertThat(disks.journal().list()).containsExactly("0000000000000000000.clicks");
    }
  }

  @Test
  @Tag("slow")
  void overTheLimitOnlyTheNumberOfClicksIsKept() throws IOException {
    int count = (ClickIntake.MAX_WAITING + 2) * RecentClicks.MAX_ROWS;
    EmbeddedClicks clicks =
        EmbeddedClicks.open(
            disks.disks(),
            400,
            entry ->
                new Click(entry.link(), NOW, 0, entry.link() == 3, "a", "", "", "", "", "", "", 1),
            InstantSource.fixed(NOW));
    ClickRing ring = clicks.rings().newRing();
    try (LogLines log = LogLines.named("gotourl.store.clicks")) {
      disks.fail();
      for (int i = 0; i < count; i++) {
        assertThat(ring.begin(i % 7, 0, NOW.toEpochMilli())).isTrue();
        ring.field("");
        ring.field("");
        ring.field("");
        ring.end(new byte[0]);
        if (i % 4_000 == 0) {
          clicks.intake().recordOnce();
        }
      }
      clicks.intake().recordOnce();
      assertThat(clicks.count().total()).isEqualTo(count);
      assertThat(clicks.intake().unsaved()).isEqualTo(count);
      disks.heal();
      while (clicks.intake().unsaved() > 0) {
        clicks.intake().recordRemaining();
        assertThat(clicks.maintainer().workOnce()).isTrue();
      }
      assertThat(log.lines()).isNotEmpty();
    }
    ClickStoreCounts before = ClickStoreCounts.of(clicks);
    clicks.close();
    try (EmbeddedClicks again = EmbeddedClicks.openForReading(disks.disks(), line -> {})) {
      assertThat(again.count().total()).isEqualTo(count);
      assertThat(ClickStoreCounts.of(again)).isEqualTo(before);
    }
  }

  /** The click counts of two links: one that people clicked, and one that bots clicked. */
  private record ClickStoreCounts(Object person, Object bot) {
    static ClickStoreCounts of(EmbeddedClicks clicks) {
      assertThat(clicks.count(3).people()).isZero();
      return new ClickStoreCounts(clicks.count(0), clicks.count(3));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clicksThatAreFlushedDuringAMergeOrPurgeAreKeptOnce(boolean isPurge) throws IOException {
    ClickOracle oracle = new ClickOracle(1);
    EmbeddedClicks clicks = oracle.open(disks.disks());
    oracle.record(clicks, 50);
    clicks.intake().sealAll();
    clicks.maintainer().flushOnce();
    disks.beforeNextRename(() -> {
      oracle.record(clicks, 50);
      clicks.intake().sealAll();
      CompletableFuture.runAsync(clicks.maintainer()::flushOnce)
          .orTimeout(1, TimeUnit.MINUTES)
          .join();
      assertThat(clicks.intake().oldestWaiting()).isNull();
    });

    if (isPurge) {
      oracle.purge(clicks);
    } else {
      clicks.merge();
    }

    assertThat(oracle.recorded()).isEqualTo(100);
    assertThat(disks.pieces().list()).hasSize(1);
    oracle.sync(clicks, disks);
    oracle.check(clicks);
    disks.crash();
    try (EmbeddedClicks again = oracle.open(disks.disks())) {
      oracle.check(again);
      again.merge();
      oracle.check(again);
    }
  }

  @Test
  @Tag("slow")
  void aQueryKeepsItsClicksWhileTheirBlockIsFlushedAndLaterBlocksAreReused() throws IOException {
    int rows = RecentClicks.MAX_ROWS;
    Function<RecordedClick, Click> details =
        entry ->
            Click.at(entry.link(), NOW)
                .country(entry.millis() < entry.link() ? "" : "C" + entry.link())
                .build();
    try (EmbeddedClicks clicks =
        EmbeddedClicks.open(disks.disks(), 400, details, InstantSource.fixed(NOW))) {
      ClickRing ring = clicks.rings().newRing();
      LongConsumer fillBlock =
          link -> {
            for (int i = 0; i < rows; i++) {
              assertThat(ring.begin(link, 0, i)).isTrue();
              ring.field("");
              ring.field("");
              ring.field("");
              ring.end(new byte[0]);
              if (i % 4_096 == 4_095) {
                clicks.intake().recordOnce();
              }
            }
            clicks.maintainer().flushOnce();
          };
      fillBlock.accept(4);

      Map<String, Integer> seen = new HashMap<>();
      clicks.forEach(
          ClickFilter.ALL,
          click -> {
            if (seen.isEmpty()) {
              LongStream.of(3, 2, 1, 5).forEach(fillBlock);
            }
            seen.merge(click.link() + click.country(), 1, Integer::sum);
          });
      assertThat(seen).isEqualTo(Map.of("4", 4, "4C4", rows - 4));

      seen.clear();
      clicks.forEach(
          ClickFilter.ALL, click -> seen.merge(click.link() + click.country(), 1, Integer::sum));
      assertThat(seen).hasSize(10);
      for (int link = 1; link <= 5; link++) {
        assertThat(seen)
            .containsEntry("" + link, link)
            .containsEntry(link + "C" + link, rows - link);
      }
    }
  }

  @Test
  void shutdownInterruptsAMergeThatIsRedoneLater() throws IOException {
    ClickFiles files = ClickFiles.open(disks.disks().files(), line -> {});
    RecentClicks recent = new RecentClicks(0);
    recent.add(Click.withoutDetails(1, NOW));
    files.add(recent);
    ClickMerger merger = new ClickMerger(files);
    merger.seal(recent);
    merger.stop();
    assertThatThrownBy(() -> merger.merge(Long.MAX_VALUE, fileId -> false))
        .isInstanceOf(InterruptedIOException.class);
    files.close();
    assertThat(disks.months().list()).isEmpty();
    ClickFiles again = ClickFiles.open(disks.disks().files(), line -> {});
    new ClickMerger(again).merge(Long.MAX_VALUE, fileId -> false);
    assertThat(disks.months().list()).containsExactly("2026-12.parquet");
    assertThat(disks.pieces().list()).isEmpty();
    again.close();
  }
}
