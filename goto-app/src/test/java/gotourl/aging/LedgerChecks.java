package gotourl.aging;

import static gotourl.json.JsonTree.count;
import static gotourl.json.JsonTree.objects;
import static gotourl.json.JsonTree.text;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.aging.Ledger.Click;
import gotourl.support.Eventually;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Compares the server's links, reports and webhook events with the ledger. */
record LedgerChecks(SimulatedServer server, Receiver receiver, Ledger ledger) {
  private record Row(String code, String target, long version, boolean isTrashed, long clicks) {}

  private record Bucket(Instant from, long clicks) {}

  void checkLinks() throws IOException {
    List<Row> rows = new ArrayList<>();
    String cursor = "";
    do {
      var page =
          server
              .client()
              .get(
                  "links?state=active,expired,binned&limit=1000"
                      + (cursor.isEmpty() ? "" : "&cursor=" + cursor));
      objects(page.get("links")).forEach(link -> rows.add(row(link)));
      cursor = text(page, "next");
    } while (!cursor.isEmpty());
    assertThat(rows)
        .containsExactlyInAnyOrderElementsOf(
            ledger.links().stream()
                .map(link ->
                    new Row(
                        link.code.text,
                        link.target().text,
                        link.versions.size(),
                        link.isTrashed,
                        link.clicks))
                .toList());
  }

  private static Row row(Map<?, ?> link) {
    String target = text(link, "longUrl");
    return new Row(
        text(link, "shortCode"),
        target.substring(target.indexOf('?') + 1),
        count(link, "version"),
        text(link, "state").equals("binned"),
        link.get("clicks") instanceof Map<?, ?> clicks ? count(clicks, "total") : 0);
  }

  void checkHours(LocalDate day, ZoneId zone) throws IOException {
    checkReport(day, day, zone, "hour", ChronoUnit.HOURS);
  }

  void checkDays(LocalDate first, LocalDate last, ZoneId zone) throws IOException {
    checkReport(first, last, zone, "day", ChronoUnit.DAYS);
  }

  private void checkReport(
      LocalDate first, LocalDate last, ZoneId zone, String interval, ChronoUnit unit)
      throws IOException {
    List<Bucket> expected = new ArrayList<>();
    ZonedDateTime end = last.plusDays(1).atStartOfDay(zone);
    for (var from = first.atStartOfDay(zone); from.isBefore(end); from = from.plus(1, unit)) {
      expected.add(new Bucket(from.toInstant(), clicksOfPeople(from, from.plus(1, unit)).count()));
    }
    String query = "stats?from=%s&to=%s&zone=%s&interval=%s".formatted(first, last, zone, interval);
    assertThat(objects(server.client().get(query).get("periods")))
        .as(query)
        .map(period -> new Bucket(Instant.parse(text(period, "from")), count(period, "clicks")))
        .containsExactlyElementsOf(expected);
  }

  /** Checks the visitors of a UTC day, whose IDs must survive a restart. */
  void checkVisitors(LocalDate day) throws IOException {
    ZonedDateTime from = day.atStartOfDay(ZoneOffset.UTC);
    assertThat(count(server.client().get("stats?from=" + day + "&to=" + day), "visitors"))
        .as("the visitors of %s", day)
        .isEqualTo(clicksOfPeople(from, from.plusDays(1)).map(Click::userAgent).distinct().count());
  }

  private Stream<Click> clicksOfPeople(ZonedDateTime from, ZonedDateTime until) {
    return ledger.clicks(from.toInstant(), until.toInstant()).stream()
        .filter(click -> !click.isBot());
  }

  /** Waits for the deliveries, which take real time. */
  void checkEvents() {
    Eventually.untilAsserted(() -> {
      server.tick();
      assertThat(receiver.events()).as("webhook events").isEqualTo(ledger.events());
    });
  }
}
