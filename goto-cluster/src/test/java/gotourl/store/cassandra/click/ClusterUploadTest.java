package gotourl.store.cassandra.click;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.click.Aggregates;
import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.Dimension;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.Statistics.Value;
import gotourl.click.StatisticsQuery;
import gotourl.journal.Disk;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import gotourl.store.clicks.JournalContent;
import gotourl.store.clicks.JournalContent.JournalClick;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import gotourl.support.SimDisk.Fault;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests when a server uploads its clicks, and how it finds the groups (domain and tags) that each
 * click counts towards.
 */
class ClusterUploadTest {

  private static final Aggregates NEWS = Aggregates.of(LinkGroup.ofTag("news"));
  private static final int ROUND_SECONDS = 3;
  private static final int LINKS = 6;

  /** A journal file written by Goto 0.2.0. It has one click on link 5 and one on link 3. */
  private static final String RELEASED_FILE =
      "676f746f636c69636b7300"
          + "4200000067ce9f9a000109612e6578616d706c650100010244450102646501066368726f6d650107616e64"
          + "726f696401066d6f62696c65010a80dfddb20d000000000000000002010000"
          + "17000000c52186165600000000000000010678010000000000000002010000";

  private Instant now = ClusterServer.NOW;
  private final MemoryBlocks blocks = new MemoryBlocks(ClusterServer.FULL_DAYS, () -> now);
  private final ClusterServer server = new ClusterServer(1, blocks, blocks.sums(), () -> now);

  private Click click(long link) {
    return Click.withoutDetails(link, now);
  }

  private long count(Links links) {
    return server.clicks().count(links).total();
  }

  private long count(long link) {
    return count(LinkNumbers.of(link));
  }

  /**
   * Simulates {@code count} rounds. Each round spreads clicks evenly over the links, advances the
   * clock, and then runs the upload task as the background thread would.
   */
  private void rounds(int count, int clicksPerSecond) throws IOException {
    for (int round = 0; round < count; round++) {
      server.redirect(
          IntStream.range(0, ROUND_SECONDS * clicksPerSecond)
              .mapToObj(i -> click(i % LINKS))
              .toArray(Click[]::new));
      now = now.plusSeconds(ROUND_SECONDS);
      server.clicks().uploads().shareIfDue();
    }
  }

  @Test
  void recordedGroupsSurviveARestartAndOnlyMissingOnesAreLookedUp() throws IOException {
    server.record(click(9));
    server.redirect(click(3), click(4), click(6));
    server.record(click(12));
    blocks.failAfter(0);
    assertThatThrownBy(server.clicks()::share).isInstanceOf(UnreachableException.class);
    server.crash();
    blocks.failAfter(Long.MAX_VALUE);

    server.clicks().share();

    assertThat(count(NEWS)).isEqualTo(4);
    assertThat(count(Aggregates.of(LinkGroup.ofDomain(2)))).isEqualTo(3);
    assertThat(server.lookedUp()).containsOnly(9L, 12L);
  }

  @Test
  void aJournalThatAReleasedServerUploadedInPartCountsOnce() throws IOException {
    UUID journal = UUID.randomUUID();
    Disk disk = server.journals().disk(journal);
    for (int position = 0; position < 6; position += 2) {
      try (Disk.Appender file = disk.create("%019d.clicks".formatted(position))) {
        file.append(ByteBuffer.wrap(HexFormat.of().parseHex(RELEASED_FILE)));
      }
    }
    // The following lines simulate a partial upload by Goto 0.2.0, in which some clicks of the
    // second and third files have already reached the cluster. That release does not sync the
    // deletion of an uploaded file, so such files can still be on disk after a crash.
    List<JournalClick> clicks = JournalContent.clicks(disk, "%019d.clicks".formatted(0), _ -> {});
    assertThat(clicks).allMatch(JournalClick::isOfVersion0);
    Click onLink3 = clicks.getLast().click();
    GroupSums sums = new GroupSums(blocks.sums());
    sums.add(
        journal,
        2,
        Map.of(GroupSums.LINKS, clicks, LinkGroup.ofTag("news"), List.of(clicks.getLast())));
    sums.add(journal, 4, Map.of(GroupSums.LINKS, clicks));
    BlockKey key = new BlockKey(3, onLink3.quarterHour(), journal, 3);
    blocks.write(List.of(LinkBlock.of(key, onLink3.time(), List.of(onLink3))));

    server.clicks().share();

    assertThat(List.of(count(3), count(5), count(NEWS))).containsOnly(3L);
    assertThat(count(Links.All.ALL)).isEqualTo(6);
    assertThat(disk.list()).isEmpty();
  }

  @Test
  void aLargeBlockThatAReleasedServerUploadedIsNotSplit() {
    UUID journal = UUID.randomUUID();
    List<Click> clicks =
        IntStream.range(0, 1_000)
            .mapToObj(i -> Click.at(3, now).referrerPage("a".repeat(100) + i).build())
            .toList();
    BlockKey key = new BlockKey(3, clicks.getFirst().quarterHour(), journal, 0);
    blocks.write(List.of(LinkBlock.of(key, now.plusSeconds(1), clicks)));
    List<JournalClick> file =
        IntStream.range(0, clicks.size())
            .mapToObj(i -> new JournalClick(i, clicks.get(i), "", true))
            .toList();

    new BlockUploader(blocks, _ -> {}, () -> now).write(journal, file, SumStore.Deletions.NONE);

    assertThat(count(3)).isEqualTo(1_000);
  }

  @Test
  void underLightLoadEveryRoundUploads() throws IOException {
    for (int round = 1; round <= 5; round++) {
      rounds(1, 200);
      assertThat(count(3)).isEqualTo(round * 100L);
    }
  }

  @Test
  void aSingleBurstDoesNotWait() throws IOException {
    rounds(1, 2_000);
    assertThat(count(3)).isEqualTo(1_000);
  }

  @Test
  @Tag("slow")
  void underHeavyLoadOnlyTheTotalsDoNotWaitForAMinute() throws IOException {
    rounds(1, 1_000);
    rounds(19, 1_000);
    assertThat(count(Links.All.ALL)).isEqualTo(60_000);
    assertThat(blocks.size()).isEqualTo(LINKS);

    rounds(1, 1_000);
    assertThat(count(3)).isEqualTo(10_500);
    assertThat(count(NEWS)).isEqualTo(21_000);
    assertThat(count(Links.All.ALL)).isEqualTo(63_000);
    assertThat(blocks.size()).as("a minute takes two blocks per link").isEqualTo(3 * LINKS);
    assertThat(server.lookedUp()).isEmpty();
  }

  @Test
  void waitingClicksAreUploadedWhenTheLoadDrops() throws IOException {
    rounds(3, 1_000);
    rounds(1, 0);
    assertThat(count(3)).isEqualTo(1_500);
  }

  @Test
  void waitingClicksAreUploadedWhenTheClockIsSetBack() throws IOException {
    rounds(3, 1_000);
    now = now.minus(Duration.ofMinutes(10));
    rounds(1, 1_000);
    assertThat(count(3)).isEqualTo(2_000);
  }

  @Test
  void waitingClicksAreUploadedAtShutdown() throws IOException {
    rounds(3, 1_000);
    server.clicks().close();
    assertThat(count(3)).isEqualTo(1_500);
  }

  @Test
  void aFullBatchDoesNotWait() {
    UploadPace pace = new UploadPace(() -> now);
    for (int round = 0; round < 3; round++) {
      now = now.plusSeconds(ROUND_SECONDS);
      boolean isDue = pace.check(300_000L * (round + 1));
      assertThat(isDue).isEqualTo(round != 1);
      if (isDue) {
        pace.uploaded();
      }
    }
  }

  @Test
  void aBatchIsLimitedInClicksAndBytes() throws IOException {
    SimDisk disk = new SimDisk(0);
    List<String> names =
        IntStream.range(0, 9).mapToObj(i -> "%019d.clicks".formatted(i * 100_000)).toList();
    for (int i = 0; i < names.size(); i++) {
      try (Disk.Appender file = disk.create(names.get(i))) {
        file.append(ByteBuffer.allocate(i == 5 || i == 6 ? 7 << 20 : 1));
      }
    }
    assertThat(UploadBatch.plan(disk, names, 0))
        .extracting(UploadBatch::names)
        .containsExactly(names.subList(0, 5), names.subList(5, 7), names.subList(7, 9));
  }

  @Test
  void aDeletionCoversWaitingClicksEvenIfTheLinkIsClickedAgain() throws IOException {
    rounds(3, 1_000);
    server.clicks().purge(ClickFilter.of(LinkNumbers.of(3)));
    now = now.plusSeconds(1);
    server.redirect(click(3));
    server.clicks().share();
    assertThat(count(3)).isEqualTo(1);
    assertThat(count(4)).isEqualTo(1_500);
  }

  @Test
  void aDeletionCoversClicksThatWaitedForHours() throws IOException {
    server.redirect(click(3));
    now = now.plusSeconds(1);
    server.clicks().purge(ClickFilter.of(LinkNumbers.of(3)));
    now = now.plus(Duration.ofHours(5));
    server.clicks().share();
    assertThat(count(3)).isZero();
  }

  @Test
  void clicksDuringASlowDeletionDoNotHideLaterOnes() throws IOException {
    BlockStore slow =
        (BlockStore)
            Proxy.newProxyInstance(
                BlockStore.class.getClassLoader(),
                new Class<?>[] {BlockStore.class},
                (_, method, arguments) -> {
                  if (method.getName().equals("delete")) {
                    now = now.plusSeconds(1);
                    server.redirect(click(3));
                  }
                  return method.invoke(blocks, arguments);
                });
    server.redirect(click(3));
    new ClusterServer(2, slow, blocks.sums(), () -> now)
        .clicks()
        .purge(ClickFilter.of(LinkNumbers.of(3)));
    now = now.plusSeconds(1);
    server.redirect(click(3));
    server.clicks().share();
    assertThat(count(3)).isEqualTo(2);
  }

  @Test
  void clicksThatWaitedForHoursBeforeADeletionAddNoPagesToAggregates() throws IOException {
    Periods period = Periods.one(now, now.plus(Duration.ofDays(1)));
    server.redirect(
        Click.at(3, now).referrerPage("private").build(),
        Click.at(6, now).referrerPage("public").build());
    now = now.plus(Duration.ofHours(5));
    server.clicks().purge(ClickFilter.of(LinkNumbers.of(3)));
    server.clicks().share();
    for (Links links : List.of(Links.All.ALL, NEWS)) {
      StatisticsQuery query =
          new StatisticsQuery(
              ClickFilter.of(links), period, Set.of(Dimension.LINK, Dimension.REFERRER_PAGE), 9);
      assertThat(server.clicks().statistics(query).by().values())
          .flatExtracting(Breakdown::values)
          .extracting(Value::value)
          .containsExactlyInAnyOrder("6", "public");
    }
  }

  @Test
  void aJournalThatFailedBeforeShutdownIsNotFinished() throws IOException {
    server.redirect(click(3));
    server.clicks().share();
    server.redirect(click(3));
    server.journals().disks().forEach(disk -> disk.faultAfter(0, Fault.ERRORS));
    server.clicks().uploads().intake().failed(new IOException("the disk is full"));
    server.clicks().close();
    server.journals().disks().forEach(SimDisk::heal);
    server.restart();
    server.clicks().share();
    assertThat(List.of(count(3), count(NEWS), count(Links.All.ALL))).containsOnly(2L);
  }

  @Test
  void blocksThatWereWrittenOnceAMinuteAreNotMerged() throws IOException {
    for (int minute = 0; minute < 20; minute++) {
      server.redirect(click(3));
      server.clicks().share();
      now = now.plusSeconds(60);
    }
    assertThat(blocks.size()).isEqualTo(20);
  }

  /**
   * Each trial uploads a batch of journal files and injects a failure at a random write to the
   * cluster or to the disk. The server then either keeps running or restarts, with or without a
   * power failure. The next trial adds more clicks and retries the upload. Half of the uploads are
   * the first of their day.
   */
  @Test
  void anInterruptedBatchCountsOnce() throws IOException {
    Random random = new Random(Seed.next("ClusterUploadTest"));
    int perLink = 0;
    int failures = 0;
    for (int trial = Seed.rounds(150, 3_000); trial > 0; trial--) {
      blocks.failAfter(Long.MAX_VALUE);
      for (int file = random.nextInt(1, 5); file > 0; file--) {
        server.redirect(click(3), click(4), click(3), click(4));
        server.clicks().uploads().intake().sealAll();
        perLink += 2;
      }
      // This syncs the recorded clicks to disk, so none of the failures below may lose any of them.
      server.clicks().uploads().seal();
      now = now.plus(Duration.ofDays(random.nextInt(2)));
      if (random.nextBoolean()) {
        blocks.failAfter(random.nextInt(20));
      } else {
        Fault fault = random.nextBoolean() ? Fault.CRASH : Fault.ERROR;
        server.journals().disks().forEach(disk -> disk.faultAfter(random.nextInt(14), fault));
      }
      failures += tryShare() ? 0 : 1;
      boolean isDown = server.journals().disks().stream().anyMatch(SimDisk::isDown);
      if (isDown || random.nextInt(3) == 0) {
        if (random.nextBoolean()) {
          server.crash();
        } else {
          server.restart();
        }
      } else {
        server.journals().disks().forEach(SimDisk::heal);
        server.clicks().uploads().intake().writeNow();
      }
    }
    blocks.failAfter(Long.MAX_VALUE);
    server.clicks().share();
    assertThat(failures).isPositive();
    assertThat(List.of(count(3), count(4), count(NEWS))).containsOnly((long) perLink);
    assertThat(count(Links.All.ALL)).isEqualTo(2L * perLink);
    for (SimDisk disk : server.journals().disks()) {
      assertThat(disk.list()).noneMatch(name -> name.endsWith(".batch"));
    }
  }

  @Test
  void clicksCountOnceWhereverTheChangeOfDayIsInterrupted() throws IOException {
    long clicks = 0;
    for (int step = 0; step < 14; step++) {
      for (int kind = 0; kind < 6; kind++) {
        for (int day = 0; day < 2; day++) {
          server.clicks().share();
          server.redirect(click(3));
          server.clicks().uploads().seal();
          now = now.plus(Duration.ofDays(1));
        }
        if (kind % 2 == 0) {
          blocks.failAfter(step);
        } else {
          for (SimDisk disk : server.journals().disks()) {
            disk.faultAfter(step, Fault.ERROR);
          }
        }
        var _ = tryShare();
        if (kind < 2) {
          server.crash();
        }
        server.journals().disks().forEach(SimDisk::heal);
        server.clicks().uploads().intake().writeNow();
        server.redirect(click(3));
        blocks.failAfter(3);
        var _ = tryShare();
        if (kind < 4) {
          server.crash();
        }
        blocks.failAfter(Long.MAX_VALUE);
        server.clicks().share();

        clicks += 3;
        assertThat(List.of(count(3), count(NEWS), count(Links.All.ALL))).containsOnly(clicks);
      }
    }
  }

  private boolean tryShare() {
    try {
      server.clicks().share();
      return true;
    } catch (IOException | UnreachableException _) {
      return false;
    }
  }
}
