package gotourl.http;

import static gotourl.support.Eventually.until;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.journal.FileDisk;
import gotourl.journal.TrustedClock;
import gotourl.support.GotoProcess;
import gotourl.support.JsonSchema;
import gotourl.support.JsonTree;
import gotourl.support.Seed;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a real server's statistics with an independent count. */
@Tag("process")
@Tag("long")
class StatisticsAgreementTest {

  private static final String SECRET = ApiKey.random(new SecureRandom()).reveal();

  /**
   * The time zones to test. Those with daylight saving time change their clocks between 30 March
   * and 6 April 2025, which is within the tested period.
   */
  private static final List<String> ZONES =
      List.of(
          "UTC",
          "Europe/Berlin",
          "Asia/Kolkata",
          "Asia/Kathmandu",
          "Australia/Lord_Howe",
          "Pacific/Chatham",
          "America/Santiago",
          "America/Los_Angeles");

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Instant FIRST = Instant.parse("2025-03-27T00:00:00Z");
  private static final LocalDate FROM = LocalDate.of(2025, 3, 29);
  private static final LocalDate TO = LocalDate.of(2025, 4, 8);

  /**
   * The total number of clicks. The server writes a file of precomputed statistics (a summary) only
   * for a month with many clicks. With this total, April gets a summary and March does not, so both
   * cases are tested.
   */
  private static final int CLICKS = 210_000;

  private static final List<String> CODES = List.of("a", "b", "c");
  private static final List<String> REFERRERS = List.of("", "t.co", "x.com", "l.facebook.com");
  private static final Map<String, String> SOURCES =
      Map.of("", "", "t.co", "X", "x.com", "X", "l.facebook.com", "Facebook");

  private record Row(Instant time, String code, String referrer, int visitor) {
    boolean isBot() {
      return visitor % 5 == 0;
    }

    List<Object> visitorOfDay() {
      return List.of(LocalDate.ofInstant(time, ZoneOffset.UTC), visitor);
    }

    String csv() {
      return time + "," + code + "," + isBot() + "," + referrer + "," + visitor + "\n";
    }
  }

  @TempDir Path dir;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<Row> rows = rows(new Random(Seed.next("StatisticsAgreementTest")));
  private final Map<String, Expected> expectedByZone = new HashMap<>();
  private String base = "";

  private static List<Row> rows(Random random) {
    return Stream.generate(() ->
            new Row(
                FIRST.plusSeconds(random.nextLong(Duration.ofDays(15).toSeconds())),
                CODES.get(random.nextInt(CODES.size())),
                REFERRERS.get(random.nextInt(REFERRERS.size())),
                random.nextInt(1, 8_000)))
        .limit(CLICKS)
        .sorted(Comparator.comparing(Row::time))
        .toList();
  }

  @Test
  void statisticsAgreeInEightTimeZonesAcrossRetentionExportAndImport() throws Exception {
    Path summary = dir.resolve("first/clicks/2025-04.summary");
    try (GotoProcess server = serve("first", 36_500)) {
      StringBuilder csv = new StringBuilder("time,shortCode,bot,referrer,visitor\n");
      rows.forEach(row -> csv.append(row.csv()));
      importClicks(csv.toString());
      assertAgreement(false);

      merge();
      until(TIMEOUT, "April has a summary", () -> Files.exists(summary));
      assertAgreement(false);
      assertThat(server.terminate().exitCode()).isZero();
    }
    // A new data directory would delete nothing during its first day.
    TrustedClock.resumeFrom(FileDisk.openExisting(dir.resolve("first")), Instant.now());
    String export;
    try (GotoProcess server = serve("first", 0)) {
      for (String day : List.of("2025-03-30", "2025-04-02")) {
        until(
            TIMEOUT,
            "the details have expired",
            () -> send(api("clicks?limit=1&to=" + day)).contains("\"visitor\":null"));
      }
      until(TIMEOUT, "April has a summary", () -> Files.exists(summary));
      assertAgreement(true);
      export = send(api("clicks?bots=include&to=2025-12-31").header("Accept", "text/csv"));
      assertThat(server.terminate().exitCode()).isZero();
    }
    try (GotoProcess server = serve("second", 36_500)) {
      importClicks(export);
      assertAgreement(true);
      merge();
      until(
          TIMEOUT,
          "April has a summary",
          () -> Files.exists(dir.resolve("second/clicks/2025-04.summary")));
      assertAgreement(true);
      assertThat(server.terminate().exitCode()).isZero();
    }
  }

  /** The statistics that the server should report for one time zone. */
  private record Expected(
      Map<LocalDate, Long> clicks,
      Map<LocalDate, Long> visitors,
      Map<String, Long> sources,
      Map<String, Long> links,
      long bots,
      long uniqueVisitors) {}

  private Expected expectedIn(String zone) {
    ZoneId id = ZoneId.of(zone);
    Function<Row, LocalDate> day = row -> LocalDate.ofInstant(row.time, id);
    List<Row> people = rows.stream().filter(row -> !row.isBot()).toList();
    Set<List<Object>> seen = new HashSet<>();
    List<Row> firsts = people.stream().filter(row -> seen.add(row.visitorOfDay())).toList();
    List<Row> within = within(people, day);
    return new Expected(
        count(within, day),
        count(within(firsts, day), day),
        count(within, row -> SOURCES.getOrDefault(row.referrer, "")),
        count(within, Row::code),
        within(rows, day).size() - within.size(),
        within.stream().map(Row::visitorOfDay).distinct().count());
  }

  private void assertAgreement(boolean isExpired) throws Exception {
    for (String zone : ZONES) {
      Expected expected = expectedByZone.computeIfAbsent(zone, this::expectedIn);
      Map<String, @Nullable Object> stats =
          JsonTree.object(
              send(api("stats?by=source,link&from=" + FROM + "&to=" + TO + "&zone=" + zone)));
      Map<String, @Nullable Object> by = JsonSchema.object(stats.get("by"));

      assertThat(days(stats, "clicks")).as(zone).isEqualTo(expected.clicks);
      assertThat(days(stats, "visitors")).as(zone).isEqualTo(expected.visitors);
      assertThat(values(by, "source")).as(zone).isEqualTo(expected.sources);
      assertThat(values(by, "link")).as(zone).isEqualTo(expected.links);
      assertThat(number(stats, "bots")).as(zone).isEqualTo(expected.bots);
      boolean isEstimated = isExpired && !zone.equals("UTC");
      assertThat(stats).as(zone).containsEntry("visitorsEstimated", isEstimated);
      if (!isEstimated) {
        assertThat(number(stats, "uniqueVisitors")).as(zone).isEqualTo(expected.uniqueVisitors);
      }
    }
  }

  private static List<Row> within(List<Row> rows, Function<Row, LocalDate> day) {
    return rows.stream()
        .filter(row -> !day.apply(row).isBefore(FROM) && !day.apply(row).isAfter(TO))
        .toList();
  }

  private static <K> Map<K, Long> count(List<Row> rows, Function<Row, K> key) {
    return rows.stream().collect(groupingBy(key, counting()));
  }

  private static Stream<Map<String, @Nullable Object>> objects(@Nullable Object list) {
    return list instanceof List<?> all ? all.stream().map(JsonSchema::object) : Stream.empty();
  }

  private static long number(Map<String, @Nullable Object> object, String name) {
    return Long.parseLong(String.valueOf(object.get(name)));
  }

  private static Map<LocalDate, Long> days(Map<String, @Nullable Object> stats, String field) {
    return objects(stats.get("periods"))
        .collect(
            toMap(
                period -> LocalDate.parse(String.valueOf(period.get("from")).substring(0, 10)),
                period -> number(period, field)));
  }

  private static Map<String, Long> values(Map<String, @Nullable Object> by, String dimension) {
    return objects(JsonSchema.object(by.get(dimension)).get("values"))
        .collect(toMap(row -> String.valueOf(row.get("value")), row -> number(row, "clicks")));
  }

  private GotoProcess serve(String data, int clickDays) throws Exception {
    Path secret = Files.writeString(dir.resolve("secret"), SECRET);
    GotoProcess server =
        GotoProcess.serve(
            List.of("env", "GOTO_ADMIN_SECRET_FILE=" + secret),
            dir,
            "-file",
            data,
            "-click-days",
            Integer.toString(clickDays));
    base = "http://" + server.address();
    return server;
  }

  private void importClicks(String csv) throws Exception {
    for (String code : CODES) {
      String link = "{\"shortCode\": \"" + code + "\", \"longUrl\": \"https://example.org/\"}";
      send(
          api("links")
              .header("Content-Type", "application/json")
              .POST(BodyPublishers.ofString(link)));
    }
    send(
        api("import?from=clicks-csv")
            .header("Content-Type", "text/csv")
            .POST(BodyPublishers.ofString(csv)));
    until(
        TIMEOUT,
        "the import has ended",
        () -> !send(api("jobs/1")).contains("\"state\":\"running\""));
    assertThat(send(api("jobs/1"))).contains("\"new\":" + CLICKS);
  }

  /**
   * Makes the server merge its click files. The request deletes nothing, but the server merges the
   * files before every deletion.
   */
  private void merge() throws Exception {
    assertThat(send(api("clicks?visitor=1&day=2001-01-01").DELETE())).isEqualTo("{\"deleted\":0}");
  }

  private HttpRequest.Builder api(String path) {
    return HttpRequest.newBuilder(URI.create(base + "/-/api/v1/" + path))
        .header("Authorization", "Bearer " + SECRET);
  }

  private String send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
    return response.body();
  }
}
