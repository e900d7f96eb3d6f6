package gotourl.store.clicks;

import static java.util.Objects.requireNonNull;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickRing;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.ClickStore.Rank;
import gotourl.click.Dimension;
import gotourl.click.Interval;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.Statistics.Value;
import gotourl.click.StatisticsQuery;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Measures the CPU time of recording, storing and querying clicks. An existing directory is reused.
 * With a fourth argument, the details of all clicks are then removed.
 *
 * <pre>
 *   ClickBench DIRECTORY CLICKS LINKS [expire]
 * </pre>
 */
final class ClickBench {

  private static final int BATCH = 2_048;
  private static final int BATCHES_PER_SYNC = 64;
  private static final int RUNS = Integer.getInteger("runs", 15);
  private static final Instant NOW = Instant.parse("2026-12-24T00:00:00Z");
  private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

  private ClickBench() {}

  public static void main(String[] arguments) throws IOException, SQLException {
    Path directory = Path.of(arguments[0]);
    long count = Long.parseLong(arguments[1]);
    int links = Integer.parseInt(arguments[2]);
    if (!Files.exists(directory.resolve(ClickDisks.DIRECTORY))) {
      fill(directory, count, links);
    }
    long before = anonymousKiloBytes();
    long start = cpuNanos();
    EmbeddedClicks clicks = open(directory, 400_000, new Click[0]);
    System.out.printf("open: %.1f ms%n", (cpuNanos() - start) / 1e6);
    summarize(clicks);
    ask(clicks);
    System.gc();
    System.out.printf(
        "anonymous memory: %.1f MB more than before%n", (anonymousKiloBytes() - before) / 1e3);
    Statistics people =
        clicks.statistics(
            query(ClickFilter.ALL.by(Audience.PEOPLE), Periods.one(Instant.EPOCH, NOW)));
    clicks.close();
    DuckDbBench.run(directory, people.clicks(), people.visitors());
    if (arguments.length > 3) {
      start = cpuNanos();
      EmbeddedClicks aged = open(directory, 0, new Click[0]);
      aged.maintainer().workOnce();
      aged.close();
      System.out.printf("ageing: %.3f µs a click%n", (cpuNanos() - start) / 1e3 / count);
      System.out.printf("aged: %.2f bytes a click%n", bytes(directory) / (double) count);
    }
  }

  private static EmbeddedClicks open(Path directory, int fullDays, Click[] pending)
      throws IOException {
    return EmbeddedClicks.open(
        ClickDisks.in(directory),
        fullDays,
        recorded -> pending[(int) recorded.millis()],
        InstantSource.fixed(NOW));
  }

  private static void fill(Path directory, long count, int links) throws IOException {
    ClickGenerator generator = new ClickGenerator(count, links);
    Click[] pending = new Click[BATCH];
    EmbeddedClicks clicks = open(directory, 400_000, pending);
    ClickRing ring = clicks.rings().newRing();
    byte[] address = new byte[4];
    long recording = 0;
    long sealing = 0;
    for (int batch = 1; generator.hasNext(); batch++) {
      if (batch % BATCHES_PER_SYNC == 0) {
        clicks.syncOnce();
      }
      int size = 0;
      while (size < BATCH && generator.hasNext()) {
        pending[size++] = generator.next();
      }
      long start = cpuNanos();
      for (int i = 0; i < size; i++) {
        ring.begin(pending[i].link(), 0, i);
        ring.field("");
        ring.field("");
        ring.field("");
        ring.end(address);
      }
      clicks.intake().recordOnce();
      recording += cpuNanos() - start;
      start = cpuNanos();
      clicks.maintainer().workOnce();
      sealing += cpuNanos() - start;
    }
    long start = cpuNanos();
    clicks.merge();
    long merged = cpuNanos();
    summarize(clicks);
    System.out.printf(
        "recording %.3f, sealing %.3f, merging %.3f, summarizing %.3f µs a click%n",
        recording / 1e3 / count,
        sealing / 1e3 / count,
        (merged - start) / 1e3 / count,
        (cpuNanos() - merged) / 1e3 / count);
    clicks.close();
    System.out.printf("disk: %.2f bytes a click%n", bytes(directory) / (double) count);
  }

  private static void summarize(EmbeddedClicks clicks) throws IOException {
    while (clicks.maintainer().summarize(ClickFileMaintainer::summaryBudget)) {
      // Each call builds one month's summary.
    }
  }

  private static void ask(EmbeddedClicks clicks) {
    Rank hot = clicks.ranking(Rank.FIRST, 1).getFirst();
    Rank middle = clicks.ranking(Rank.FIRST, 1_000).getLast();
    Instant year = NOW.minusSeconds(365L * 24 * 60 * 60);
    Periods days = Periods.of(Interval.DAY, ZONE, year, NOW);
    Periods always = Periods.of(Interval.DAY, ZONE, NOW.minusSeconds(731L * 24 * 60 * 60), NOW);
    ClickFilter all = ClickFilter.ALL.by(Audience.PEOPLE);
    time("hot link, a year by day", () -> clicks.statistics(query(all, hot, days)));
    time("middle link, a year by day", () -> clicks.statistics(query(all, middle, days)));
    time("everything by day", () -> clicks.statistics(query(all, always)));
    time(
        "everything by day, referrer, country",
        () -> clicks.statistics(query(all, always, Dimension.REFERRER, Dimension.COUNTRY)));
    time(
        "everything by day, source, country",
        () -> clicks.statistics(query(all, always, Dimension.SOURCE, Dimension.COUNTRY)));
    Instant midnight = NOW.atZone(ZONE).toLocalDate().atStartOfDay(ZONE).toInstant();
    Periods month = Periods.of(Interval.DAY, ZONE, midnight.minus(Duration.ofDays(30)), midnight);
    time(
        "30 days, source, country",
        () -> clicks.statistics(query(all, month, Dimension.SOURCE, Dimension.COUNTRY)));
    time("30 days, link", () -> clicks.statistics(query(all, month, Dimension.LINK)));
    time(
        "everything by day from one country",
        () -> clicks.statistics(query(all.with(Map.of(Dimension.COUNTRY, Set.of("AB"))), always)));
    for (Dimension dimension : List.of(Dimension.COUNTRY, Dimension.SOURCE)) {
      List<Value> values =
          requireNonNull(clicks.statistics(query(all, always, dimension)).by().get(dimension))
              .values();
      for (int rank : new int[] {1, 10}) {
        ClickFilter one = all.with(Map.of(dimension, Set.of(values.get(rank - 1).value())));
        time(
            "everything by day, %s of rank %d".formatted(dimension.apiName(), rank),
            () -> clicks.statistics(query(one, always)));
        time(
            "a year with trend, %s of rank %d".formatted(dimension.apiName(), rank),
            () -> clicks.statistics(withTrend(one, days), QueryBudget.DEFAULT));
      }
    }
    time(
        "50 newest of a link",
        () ->
            clicks.newest(
                ClickFilter.of(LinkNumbers.of(middle.link())),
                ClickCursor.START,
                50,
                QueryBudget.DEFAULT));
    time(
        "50 newest of all",
        () -> clicks.newest(ClickFilter.ALL, ClickCursor.START, 50, QueryBudget.DEFAULT));
    time("first page by clicks", () -> clicks.ranking(Rank.FIRST, 100));
    long[] page = clicks.ranking(Rank.FIRST, 100).stream().mapToLong(Rank::link).toArray();
    time(
        "30 days of 100 links", () -> clicks.daily(page, NOW.atZone(ZONE).toLocalDate(), 30, ZONE));
    time("last click of 100 links", () -> clicks.totals(LinkNumbers.of(page)));
  }

  /** Returns a report, its preceding range, and the parts of both that a trend compares. */
  private static List<StatisticsQuery> withTrend(ClickFilter filter, Periods periods) {
    Instant from = periods.start(0);
    Duration length = Duration.ofSeconds(periods.until() - periods.from());
    Duration elapsed = length.minusHours(10);
    Instant earlier = from.minus(length);
    return List.of(
        query(filter, periods),
        query(filter, Periods.one(earlier, from)),
        query(filter, Periods.one(from, from.plus(elapsed))),
        query(filter, Periods.one(earlier, earlier.plus(elapsed))));
  }

  private static StatisticsQuery query(ClickFilter all, Rank link, Periods periods) {
    return query(all.on(LinkNumbers.of(link.link())), periods);
  }

  private static StatisticsQuery query(ClickFilter filter, Periods periods, Dimension... by) {
    return new StatisticsQuery(filter, periods, Set.of(by), 10);
  }

  private static void time(String what, Runnable question) {
    long begun = cpuNanos();
    question.run();
    int runs = Math.clamp(RUNS * 100_000_000L / (cpuNanos() - begun), RUNS, 20 * RUNS);
    double[] millis = new double[runs];
    for (int i = 0; i < runs; i++) {
      long start = cpuNanos();
      question.run();
      millis[i] = (cpuNanos() - start) / 1e6;
    }
    double first = millis[0];
    Arrays.sort(millis);
    System.out.printf(
        "%-40s %8.2f ms, best %.2f, first %.2f%n", what, millis[runs / 2], millis[0], first);
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private static long anonymousKiloBytes() throws IOException {
    try (Stream<String> status = Files.lines(Path.of("/proc/self/status"))) {
      return status
          .filter(line -> line.startsWith("RssAnon"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
          .findFirst()
          .orElse(0);
    }
  }

  private static long bytes(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      long sum = 0;
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        sum += Files.size(file);
      }
      return sum;
    }
  }
}
