package gotourl.store.clicks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.Dimension;
import gotourl.click.Interval;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.fuzz.CombinedTarget;
import gotourl.fuzz.FuzzTarget;
import gotourl.fuzz.InputParts;
import gotourl.fuzz.PatchedTarget;
import gotourl.parquet.ParquetInput;
import gotourl.store.cassandra.click.ClusterClicksTarget;
import gotourl.store.clicks.column.Counter;
import gotourl.store.clicks.column.MappedFile;
import gotourl.store.clicks.column.Month;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.column.MonthSummary;
import gotourl.store.clicks.column.RecentClicks;
import gotourl.support.RandomClicks;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The stored forms of clicks. The store always starts, drops what is damaged, and then gives the
 * same number of clicks in its totals, exports and reports.
 */
final class ClickFileFuzzer extends CombinedTarget {
  private static final MonthFileId MONTH = new MonthFileId(YearMonth.of(2026, 2), false);
  private static final String FILE = MONTH.month() + ClickDirectories.SUFFIX;
  private static final Instant START = Instant.ofEpochSecond(MONTH.start());
  private static final Instant END = Instant.ofEpochSecond(MONTH.end());

  ClickFileFuzzer() throws Exception {
    super(
        new OfJournal(),
        new OfMonth(),
        new OfSummary(),
        new ClusterClicksTarget(clicks(5)),
        new PatchedTarget(new OfMonth()));
  }

  private static List<Click> clicks(int count) {
    Random random = new Random(1);
    return IntStream.range(0, count)
        .mapToObj(i -> RandomClicks.of(random, i / 2, START.plusSeconds(20_011L * i), 5))
        .toList();
  }

  /** Returns a month's file and summary. */
  private static SimDisk stored(int count, int fullDays) throws IOException {
    SimClickDisks disks = new SimClickDisks(1);
    try (EmbeddedClicks store =
        EmbeddedClicks.open(
            disks.disks(),
            fullDays,
            click -> Click.withoutDetails(click.link(), START),
            () -> END)) {
      assertThat(store.intake().addAll(clicks(count))).isTrue();
      store.merge();
      assertThat(store.maintainer().summarize(_ -> 9_000)).isTrue();
    }
    return disks.months();
  }

  private static void checkStore(SimClickDisks disks) throws IOException {
    List<String> problems = new ArrayList<>();
    try (EmbeddedClicks store = EmbeddedClicks.openForReading(disks.disks(), problems::add)) {
      store.checkFiles();
      boolean isVerified = problems.isEmpty();
      List<Click> exported = new ArrayList<>();
      try {
        store.forEach(ClickFilter.ALL, exported::add);
      } catch (IOException e) {
        assertThat(isVerified).as("verification misses damage").isFalse();
        assertThat(store.count().total()).isZero();
      }
      Statistics report =
          store.statistics(
              new StatisticsQuery(
                  ClickFilter.ALL,
                  Periods.of(Interval.DAY, ZoneOffset.UTC, START, END),
                  EnumSet.allOf(Dimension.class),
                  100));
      assertThat(store.newest(ClickFilter.ALL, ClickCursor.START, 3, QueryBudget.DEFAULT))
          .hasSizeLessThanOrEqualTo(3);
      if (problems.isEmpty()
          && exported.size() == store.count().total()
          && exported.stream()
              .allMatch(click ->
                  MonthFileId.of(click.link(), click.time().getEpochSecond()).equals(MONTH))) {
        report
            .by()
            .values()
            .forEach(by ->
                assertThat(
                        by.values().stream().mapToLong(value -> value.clicks()).sum() + by.others())
                    .isEqualTo(exported.size()));
        for (Click click : exported) {
          assertThat(store.count(click.link()).total())
              .isEqualTo(exported.stream().filter(other -> other.link() == click.link()).count());
        }
      }
    }
  }

  /** A file's name, its header, and its frames. An empty part is an invalid frame. */
  private static final class OfJournal implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
      return List.of(
          toInput(clicks(3), ClickFrames.VERSION), toInput(clicks(3), ClickFrames.CLUSTER_VERSION));
    }

    private static byte[] toInput(List<Click> clicks, byte version) {
      byte[] header = Arrays.copyOf(ClickJournal.MAGIC, ClickJournal.MAGIC.length + 1);
      header[header.length - 1] = version;
      List<byte[]> parts = new ArrayList<>(List.of("0".repeat(19).getBytes(UTF_8), header));
      RecentClicks recent = new RecentClicks(0);
      ClickFrames frames = new ClickFrames(recent, version);
      for (Click click : clicks) {
        recent.add(click, "group" + click.link());
        parts.add(InputParts.bytes(frames.next(header.length).position(2 * Integer.BYTES)));
      }
      return InputParts.join(parts);
    }

    @Override
    public void check(byte[] input) throws IOException {
      List<byte[]> parts = InputParts.split(input);
      ByteBuffer file = ByteBuffer.allocate(3 * input.length).order(ByteOrder.LITTLE_ENDIAN);
      parts.stream().skip(1).limit(1).forEach(file::put);
      parts.stream()
          .skip(2)
          .forEach(frame -> file.putInt(frame.length).putInt(InputParts.crc32c(frame)).put(frame));
      SimClickDisks disks = new SimClickDisks(1);
      disks
          .journal()
          .plant(new String(parts.getFirst(), UTF_8) + ".clicks", InputParts.bytes(file.flip()));
      for (String name : ClickJournal.names(disks.journal())) {
        List<Click> clicks =
            JournalContent.clicks(disks.journal(), name, _ -> {}).stream()
                .map(JournalContent.JournalClick::click)
                .toList();
        // Only a cluster's journal can have any link number.
        int versionAt = ClickJournal.MAGIC.length;
        boolean isCluster = !clicks.isEmpty() && file.get(versionAt) == ClickFrames.CLUSTER_VERSION;
        checkRoundTrip(
            isCluster ? ClickFrames.CLUSTER_VERSION : ClickFrames.VERSION,
            clicks.stream()
                .filter(click ->
                    click.time().getEpochSecond() >>> Integer.SIZE == 0
                        && click.target() <= Character.MAX_VALUE)
                .toList());
        checkStore(disks);
      }
    }

    private static void checkRoundTrip(byte version, List<Click> clicks) throws IOException {
      RecentClicks recent = new RecentClicks(0);
      clicks.forEach(recent::add);
      List<Click> again = new ArrayList<>();
      new ClickFrames.Reader(version)
          .read(new ClickFrames(recent, version).next(0), (click, _) -> again.add(click));
      assertThat(again).isEqualTo(clicks);
    }
  }

  /** A Parquet file, as a monthly file or as a delta file. */
  private static final class OfMonth implements FuzzTarget {
    @Override
    public List<byte[]> seeds() throws IOException {
      List<byte[]> seeds = new ArrayList<>();
      for (SimDisk disk : List.of(stored(1, 90), stored(5, 0), stored(40, 90))) {
        seeds.add(InputParts.tagged(0, ByteBuffer.wrap(ParquetInput.of(disk.bytes(FILE)))));
      }
      seeds.add(InputParts.tagged(1, ByteBuffer.wrap(InputParts.rest(seeds.getLast()))));
      return seeds;
    }

    @Override
    public void check(byte[] input) throws IOException {
      SimClickDisks disks = new SimClickDisks(1);
      SimDisk disk = input[0] == 0 ? disks.months() : disks.pieces();
      String name = input[0] == 0 ? FILE : new DeltaFile(0, 40).name();
      disk.plant(name, ParquetInput.toFile(InputParts.rest(input)));
      try {
        MappedFile.open(disk, name).groups().forEach(group -> group.totals((_, _, _) -> {}));
      } catch (IOException e) {
        assertThat(e).hasMessageContainingAll(name, "damaged");
        return;
      }
      checkStore(disks);
    }
  }

  /** The part of a summary after its counters. Malformed counts are left to a scan. */
  private static final class OfSummary implements FuzzTarget {
    private static final int FIXED_BYTES =
        MonthSummary.head(0).limit() + Counter.SERIES * Month.quarters(MONTH) * Integer.BYTES;

    private final byte[] whole;

    OfSummary() throws IOException {
      whole = stored(5, 90).bytes(MONTH.month() + ClickDirectories.SUMMARY_SUFFIX);
    }

    @Override
    public List<byte[]> seeds() {
      return List.of(Arrays.copyOfRange(whole, FIXED_BYTES, whole.length - Integer.BYTES));
    }

    @Override
    public void check(byte[] input) throws IOException {
      byte[] content =
          ByteBuffer.allocate(FIXED_BYTES + input.length)
              .put(whole, 0, FIXED_BYTES)
              .put(input)
              .rewind()
              .put(MonthSummary.head(0))
              .array();
      ByteBuffer file =
          ByteBuffer.allocate(content.length + Integer.BYTES)
              .put(content)
              .putInt(InputParts.crc32c(content))
              .flip();
      MonthSummary.read(MONTH, 0, file, () -> {})
          .ifPresent(summary -> {
            summary.forEachOnLastDay(
                Audience.ALL,
                (_, second) -> assertThat(second).isGreaterThanOrEqualTo(summary.lastDay()));
            for (Dimension dimension : Dimension.values()) {
              for (long hours : new long[] {12, 48}) {
                List<Long> counts = new ArrayList<>();
                boolean isCounted =
                    summary.tryCount(
                        dimension,
                        Audience.ALL,
                        MONTH.start(),
                        MONTH.start() + hours * 3_600,
                        (_, clicks) -> counts.add(clicks));
                assertThat(counts).allMatch(clicks -> isCounted && clicks > 0);
              }
            }
          });
    }
  }
}
