package gotourl.store.clicks;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore.LinkName;
import gotourl.click.Orphan;
import gotourl.click.QueryBudget;
import gotourl.readers.DuckDb;
import gotourl.readers.ParquetReader;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.support.Seed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that third-party readers read every value in the click files exactly as it was recorded.
 */
@Tag("readers")
@Tag("long")
class ForeignReadersTest {

  private static final Instant DECEMBER = Instant.parse("2026-12-01T00:00:00Z");
  private static final Instant LONG_AGO = Instant.parse("2025-02-01T00:00:00Z");

  /**
   * The number of seconds between consecutive test clicks, which wrap around at the end of the
   * month. It is prime, so the resulting times are distinct and not in order.
   */
  private static final long STRIDE = 1_000_003;

  private static final long MONTH_SECONDS = 28 * 24 * 60 * 60;

  private static final List<String> TEXTS =
      List.of(
          "",
          "news.example",
          "it's \"quoted\", \\ and; DROP TABLE clicks --",
          "ünï\u0000cödé \uD83D\uDC69\u200D\uD83D\uDCBB",
          "line\nbreak\ttab",
          "x".repeat(5_000));

  @TempDir private Path directory;

  static Stream<ParquetReader> readers() {
    return ParquetReader.all();
  }

  private static Click click(int number, Instant from) {
    Instant time = from.plusSeconds(number * STRIDE % MONTH_SECONDS);
    long link = number % 1_000 == 7 ? Orphan.UNKNOWN.number(3) : number * 31L % 977 + 1_000_000;
    if (number % 50 == 3) {
      return Click.withoutDetails(link, time);
    }
    return new Click(
            link,
            time,
            number % 97 == 0 ? 2 : 0,
            number % 7 == 0,
            TEXTS.get(number % TEXTS.size()),
            number % 11 == 0 ? TEXTS.get(number / 11 % TEXTS.size()) : "",
            List.of("DE", "FR", "").get(number % 3),
            "l" + number % 300,
            List.of("chrome", "firefox", "safari").get(number % 5 / 2),
            "linux",
            number % 2 == 0 ? "mobile" : "desktop",
            (number % 5_003 + 1) * 858_993)
        .toBuilder()
            .isQr(number % 13 == 0)
            .storedRule(number % 97 == 0 ? "00c0ffee" : Click.OWN_TARGET)
            .campaign(
                number % 4 == 0 ? new Campaign("s" + number % 40, "email", "été") : Campaign.NONE)
            .region(number % 3 == 0 ? "Bavaria" : "")
            .city(number % 6 == 0 ? "München" : "")
            .path(Orphan.isOrphan(link) ? "missing/" + number % 7 : "")
            .build();
  }

  private static void assertRows(ParquetReader reader, Path file, List<Object[]> expected)
      throws IOException {
    Iterator<Object[]> rows = expected.iterator();
    reader.read(
        file,
        row -> {
          Object[] next = rows.next();
          if (!Arrays.equals(row, next)) {
            assertThat(row).isEqualTo(next);
          }
        });
    assertThat(rows).isExhausted();
  }

  @ParameterizedTest
  @MethodSource("readers")
  void oneClickIsRead(ParquetReader reader) throws IOException {
    try (ClickLog log = new ClickLog(directory)) {
      log.record(click(1, DECEMBER));
      log.merge();
      assertRows(reader, log.file("2026-12.parquet"), log.rows(YearMonth.of(2026, 12), false));
    }
  }

  @ParameterizedTest
  @MethodSource("readers")
  void thousandsOfClicksAreReadWhetherOrNotTheyAreReduced(ParquetReader reader) throws IOException {
    try (ClickLog log = new ClickLog(directory)) {
      for (int i = 0; i < 20_000; i++) {
        log.record(click(i, i % 3 == 0 ? LONG_AGO : DECEMBER));
        if (i % 7_000 == 6_999) {
          log.merge();
        }
      }
      log.merge();
      for (YearMonth month : List.of(YearMonth.of(2026, 12), YearMonth.of(2025, 2))) {
        assertRows(reader, log.file(month + ".parquet"), log.rows(month, false));
        assertRows(reader, log.file("orphans/" + month + ".parquet"), log.rows(month, true));
      }
    }
  }

  @Test
  void severalRowGroupsAreRead() throws IOException {
    int rowGroup = 1 << 20;
    try (ClickLog log = new ClickLog(directory)) {
      for (int i = 0; i < rowGroup + 70_000; i++) {
        log.record(click(i, DECEMBER));
      }
      log.merge();
      List<Object[]> expected = log.rows(YearMonth.of(2026, 12), false);
      for (ParquetReader reader : readers().toList()) {
        assertRows(reader, log.file("2026-12.parquet"), expected);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("readers")
  void aMonthWithoutClicksIsAFileWithoutRows(ParquetReader reader) throws IOException {
    try (ClickLog log = new ClickLog(directory)) {
      log.record(click(1, DECEMBER));
      log.merge();
      List<String> columns = reader.columns(log.file("2026-12.parquet"));
      log.clicks.purge(ClickFilter.of(Links.All.ALL));
      assertThat(reader.rows(log.file("2026-12.parquet"))).isEmpty();
      assertThat(reader.columns(log.file("2026-12.parquet"))).isEqualTo(columns);
    }
  }

  @ParameterizedTest
  @MethodSource("readers")
  void anExportAlsoHasTheDomainAndCodeOfEachLink(ParquetReader reader) throws IOException {
    try (ClickLog log = new ClickLog(directory)) {
      for (int i = 0; i < 5_000; i++) {
        log.record(click(i, DECEMBER));
      }
      log.merge();
      Path export = directory.resolve("export.parquet");
      try (OutputStream out = Files.newOutputStream(export)) {
        log.clicks.writeParquet(
            ClickFilter.of(Links.All.ALL),
            link -> new LinkName(link % 2 == 0 ? "" : "go.example", "é" + link),
            out,
            QueryBudget.DEFAULT);
      }
      List<Object[]> expected =
          log.rows(YearMonth.of(2026, 12), false).stream()
              .map(row -> {
                List<Object> named = new ArrayList<>(Arrays.asList(row));
                named.addAll(
                    ClickColumn.VERSION_0.size(),
                    List.of((Long) row[0] % 2 == 0 ? "" : "go.example", "é" + row[0]));
                named.add(""); // The links have no external ID.
                return named.toArray();
              })
              .toList();
      assertRows(reader, export, expected);
    }
  }

  @Test
  void theColumnsHaveTheDocumentedTypes() throws IOException {
    try (ClickLog log = new ClickLog(directory)) {
      log.record(click(1, DECEMBER));
      log.merge();
      assertThat(new DuckDb().columns(log.file("2026-12.parquet")))
          .containsExactly(
              "link BIGINT",
              "time TIMESTAMP WITH TIME ZONE",
              "second INTEGER",
              "target INTEGER",
              "bot BOOLEAN",
              "referrer VARCHAR",
              "referrer_page VARCHAR",
              "country VARCHAR",
              "language VARCHAR",
              "browser VARCHAR",
              "system VARCHAR",
              "device VARCHAR",
              "visitor UINTEGER",
              "first_on_link BOOLEAN",
              "first_today BOOLEAN",
              "qr BOOLEAN",
              "rule VARCHAR",
              "utm_source VARCHAR",
              "utm_medium VARCHAR",
              "utm_campaign VARCHAR",
              "region VARCHAR",
              "city VARCHAR",
              "path VARCHAR");
    }
  }

  /** Readers skip row groups based on the minimum and maximum of each column. */
  @Test
  void sqlFiltersSelectTheMatchingRows() throws IOException {
    try (ClickLog log = new ClickLog(directory)) {
      for (int i = 0; i < 3_000; i++) {
        log.record(click(i, i % 2 == 0 ? LONG_AGO : DECEMBER));
      }
      log.merge();
      long link = click(5, DECEMBER).link();
      List<Object[]> aged = log.rows(YearMonth.of(2025, 2), false);
      List<Object[]> full = log.rows(YearMonth.of(2026, 12), false);
      Instant last =
          full.stream().map(row -> (Instant) row[1]).max(Instant::compareTo).orElseThrow();
      assertThat(count(log, "link = " + link))
          .isEqualTo(
              Stream.concat(aged.stream(), full.stream())
                  .filter(row -> row[0].equals(link))
                  .count());
      assertThat(count(log, "time >= '" + last + "'"))
          .isEqualTo(full.stream().filter(row -> row[1].equals(last)).count());
      assertThat(count(log, "visitor IS NULL")).isEqualTo(aged.size());
    }
  }

  private static long count(ClickLog log, String condition) throws IOException {
    List<List<Object>> answer =
        DuckDb.query("SELECT count(*) FROM '" + log.file("*.parquet") + "' WHERE " + condition);
    return (long) answer.getFirst().getFirst();
  }

  @Test
  void sqlCountsTheClicksOfAllMonths() throws IOException {
    try (ClickLog log = new ClickLog(directory)) {
      for (int i = 3; i < 33; i++) {
        log.record(click(3 * i + 1, i % 2 == 0 ? LONG_AGO : DECEMBER));
        log.record(click(3 * i + 2, DECEMBER));
      }
      log.merge();
      assertThat(
              DuckDb.query(
                  "SELECT country, count(*) FROM '" + log.file("*.parquet") + "' GROUP BY 1"))
          .containsExactlyInAnyOrder(List.of("FR", 30L), List.of("", 30L));
    }
  }

  /**
   * A query that returns a row for each month and link. The row has the number of clicks, and a
   * flag that is true if all of those clicks have the same referrer and the country DE.
   */
  @SuppressWarnings("InlineFormatString") // The statement is too long to inline.
  private static final String SUMS =
      """
      SELECT epoch_ms(date_trunc('month', make_timestamp_ms(epoch_ms(time)))), link, count(*),
        min(referrer || country) = max(referrer || country) AND min(country) = 'DE'
      FROM '%s' GROUP BY ALL\
      """;

  /** The number of attempts for a query, which can fail if a file is replaced while it runs. */
  private static final int TRIES = 5;

  private static final int LINKS = 10;
  private static final List<Instant> MONTHS =
      List.of(
          Instant.parse("2026-10-01T00:00:00Z"), Instant.parse("2026-11-01T00:00:00Z"), DECEMBER);

  /**
   * Each round adds one click to each link in each month, so all links of a month have the same
   * count.
   */
  @Test
  void filesReplacedDuringAQueryNeverGiveAWrongResult() throws Exception {
    AtomicInteger begun = new AtomicInteger();
    AtomicInteger merged = new AtomicInteger();
    AtomicBoolean isEnough = new AtomicBoolean();
    try (ClickLog log = new ClickLog(directory);
        ExecutorService writer = Executors.newSingleThreadExecutor()) {
      addRound(log, begun, merged);
      Future<?> writing =
          writer.submit(() -> {
            while (!isEnough.get()) {
              addRound(log, begun, merged);
            }
            return null;
          });
      try {
        for (int i = Seed.rounds(100, 3_000); i > 0 && !writing.isDone(); i--) {
          int least = merged.get();
          List<List<Object>> sums = exchange(SUMS.formatted(log.file("*.parquet")));
          int most = begun.get();
          assertThat(sums).hasSize(MONTHS.size() * LINKS);
          assertThat(sums)
              .allSatisfy(row -> {
                assertThat((long) row.get(2)).isBetween((long) least, (long) most);
                assertThat(row.get(3)).isEqualTo(true);
              });
          assertThat(sums.stream().map(row -> List.of(row.get(0), row.get(2))).distinct())
              .hasSize(MONTHS.size());
        }
      } finally {
        isEnough.set(true);
      }
      writing.get();
    }
  }

  private static List<List<Object>> exchange(String sql) throws IOException {
    for (int tries = 1; true; tries++) {
      try {
        return DuckDb.query(sql);
      } catch (IOException e) {
        System.out.println("asked again: " + e.getMessage());
        if (tries == TRIES) {
          throw e;
        }
      }
    }
  }

  private static void addRound(ClickLog log, AtomicInteger begun, AtomicInteger merged)
      throws IOException {
    int round = begun.incrementAndGet();
    for (Instant month : MONTHS) {
      for (int link = 0; link < LINKS; link++) {
        Instant time = month.plusSeconds(round * STRIDE % MONTH_SECONDS);
        log.record(
            new Click(
                link, time, 0, false, "news.example", "", "DE", "de", "x" + round, "", "", round));
      }
    }
    log.merge();
    merged.incrementAndGet();
  }
}
