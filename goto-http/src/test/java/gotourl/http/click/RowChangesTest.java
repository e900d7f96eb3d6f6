package gotourl.http.click;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.StatisticsQuery;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestServer;
import gotourl.json.JsonTree;
import gotourl.support.Seed;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the change of each row of a breakdown from the previous period. */
class RowChangesTest {

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  /** The first day of summer time is the last day before this Monday. */
  private static final LocalDate MONDAY = LocalDate.of(2025, 3, 31);

  private static final String WEEK =
      "from=2025-03-31&to=2025-04-06&compare=true&by=link,source,utmCampaign,country";

  private record Visit(Instant time, Map<String, String> values) {}

  private final TestAccounts accounts = new TestAccounts();
  private final TestServer server = accounts.server();
  private final Caller admin = accounts.admin();
  private final List<Visit> visits = new ArrayList<>();

  RowChangesTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  private void create(String code) throws IOException {
    assertThat(
            admin
                .post(
                    "links",
                    "{'longUrl': 'https://example.org/', 'shortCode': '%s'}".formatted(code))
                .status())
        .isEqualTo(201);
  }

  private void click(String code, String value, String country, Instant time) {
    long link =
        server.store().find(server.key(code)).toCompletableFuture().join().orElseThrow().number();
    server
        .clicks()
        .add(
            Click.at(link, time)
                .campaign(new Click.Campaign(value, "", value))
                .country(country)
                .build());
    visits.add(
        new Visit(
            time, Map.of("link", code, "source", value, "utmCampaign", value, "country", country)));
  }

  private static Instant monday(int weeks) {
    return MONDAY.plusWeeks(weeks).atStartOfDay(BERLIN).toInstant();
  }

  private long count(String dimension, Object value, Instant from, Instant until) {
    return visits.stream()
        .filter(visit -> value.equals(visit.values.get(dimension)))
        .filter(visit -> !visit.time.isBefore(from) && visit.time.isBefore(until))
        .count();
  }

  /** Returns the comparison of each listed value. */
  private static Map<String, Optional<Object>> changes(Reply reply, String dimension) {
    Map<?, ?> by = (Map<?, ?>) requireNonNull(reply.field("by"));
    Map<?, ?> breakdown = (Map<?, ?>) requireNonNull(by.get(dimension));
    return ((List<?>) requireNonNull(breakdown.get("values")))
        .stream()
            .<Map<?, ?>>map(row -> (Map<?, ?>) row)
            .collect(
                Collectors.toMap(
                    row -> String.valueOf(row.get("value")),
                    row -> Optional.ofNullable(row.get("comparison"))));
  }

  private void assertCounted(Reply reply, Instant start, Instant end, Instant earlier) {
    for (String dimension : List.of("link", "source", "utmCampaign", "country")) {
      assertThat(changes(reply, dimension))
          .isNotEmpty()
          .allSatisfy((value, change) ->
              assertThat(change)
                  .as(dimension + " " + value)
                  .contains(
                      Map.of(
                          "current",
                          count(dimension, value, start, end),
                          "previous",
                          count(dimension, value, earlier, start))));
    }
  }

  @Test
  void eachChangeEqualsAnIndependentCountAcrossDaylightSavingTime() throws IOException {
    Random random = new Random(Seed.next("RowChangesTest"));
    for (int i = 0; i < 20; i++) {
      create("c" + i);
    }
    for (int i = 0; i < 900; i++) {
      // Most clicks are within two hours of a border.
      Instant time =
          monday(random.nextInt(-1, 2))
              .plusSeconds(random.nextLong(-7_200, i % 4 == 0 ? 500_000 : 7_200));
      click(
          "c" + random.nextInt(20),
          i % 9 == 0 ? "" : "v" + random.nextInt(200),
          List.of("DE", "FR", "").get(random.nextInt(3)),
          time);
    }
    String url =
        String.valueOf(
            admin.post("shares", "{'domain': 'DEFAULT', 'zone': 'Europe/Berlin'}").field("url"));

    assertCounted(
        admin.get("stats?zone=Europe/Berlin&top=50&" + WEEK), monday(0), monday(1), monday(-1));
    assertCounted(
        accounts
            .withHeader("Share-Token: " + url.replaceAll(".*=", ""))
            .get("shared-stats?" + WEEK),
        monday(0),
        monday(1),
        monday(-1));
  }

  @Test
  void theRowsOfBothPeriodsAddUpToBothTotals() throws IOException {
    Random random = new Random(Seed.next("RowChangesTest, totals"));
    for (int i = 0; i < 30; i++) {
      create("c" + i);
      for (int week : List.of(-1, 0)) {
        for (int clicks = random.nextInt(3); clicks > 0; clicks--) {
          click("c" + i, "v" + i, List.of("DE", "FR", "").get(i % (2 - week)), monday(week));
        }
      }
    }
    for (int i = 0; i < 30; i += 7) {
      admin.delete("links/c" + i + "?purge=true");
    }

    Reply reply = admin.get("stats?zone=Europe/Berlin&top=1000&" + WEEK);

    for (String dimension : List.of("link", "source", "utmCampaign", "country")) {
      for (String range : List.of("current", "previous")) {
        Map<?, ?> totals =
            (Map<?, ?>) ((Map<?, ?>) requireNonNull(reply.field("comparison"))).get(range);
        assertThat(
                changes(reply, dimension).values().stream()
                    .mapToLong(change -> JsonTree.count((Map<?, ?>) change.orElseThrow(), range))
                    .sum())
            .as(dimension + " " + range)
            .isEqualTo(JsonTree.count(requireNonNull(totals), "clicks"));
      }
    }
  }

  @Test
  void theTopValuesOfTheEarlierPeriodAreListedEvenWithoutClicks() throws IOException {
    for (String code : List.of("died", "fell", "rose", "small")) {
      create(code);
    }
    for (String code : List.of("died", "died", "died", "fell", "fell", "small")) {
      click(code, code, "", monday(-1));
    }
    Map<String, Long> died = Map.of("current", 0L, "previous", 3L);
    assertThat(changes(admin.get("stats?zone=Europe/Berlin&top=1&" + WEEK), "source"))
        .isEqualTo(Map.of("died", Optional.of(died)));

    for (String code : List.of("rose", "rose", "rose", "small", "small", "fell")) {
      click(code, code, "", monday(0));
    }
    Reply reply = admin.get("stats?zone=Europe/Berlin&top=2&" + WEEK);

    assertThat(changes(reply, "link")).containsOnlyKeys("rose", "small", "fell", "died");
    assertCounted(reply, monday(0), monday(1), monday(-1));
  }

  @Test
  void aValueBeyondTheEarlierTopListIsLookedUp() throws IOException {
    create("a");
    for (int i = 0; i < 2 * StatisticsQuery.MAX_TOP; i++) {
      click("a", "frequent" + i / 2, "DE", monday(-1));
    }
    click("a", "rare", "DE", monday(-1));
    click("a", "rare", "DE", monday(0));
    click("a", "unseen", "DE", monday(0));

    assertCounted(admin.get("stats?zone=Europe/Berlin&" + WEEK), monday(0), monday(1), monday(-1));
  }

  @Test
  void aLinkKeepsTheEarlierClicksOfItsOtherCodes() throws IOException {
    create("old");
    click("old", "", "", monday(-1));
    admin.patch("links/old", "{'shortCode': 'new'}");
    click("new", "", "", monday(0));

    assertThat(changes(admin.get("stats?zone=Europe/Berlin&" + WEEK), "link"))
        .isEqualTo(Map.of("new", Optional.of(Map.of("current", 1L, "previous", 1L))));
  }

  @Test
  void aRunningPeriodIsComparedOverEqualElapsedTimes() throws IOException {
    create("a");
    Instant start = Instant.now().minus(Duration.ofDays(1)).truncatedTo(ChronoUnit.HOURS);
    click("a", "flyer", "", start);
    click("a", "flyer", "", start.minus(Duration.ofDays(7)));
    click("a", "flyer", "", start.minus(Duration.ofDays(1)));

    Reply reply =
        admin.get(
            "stats?compare=true&by=source&from=%s&to=%s"
                .formatted(start, start.plus(Duration.ofDays(7))));

    assertThat(changes(reply, "source"))
        .isEqualTo(Map.of("flyer", Optional.of(Map.of("current", 1L, "previous", 1L))));
  }
}
