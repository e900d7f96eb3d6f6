package gotourl.api.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.json.InvalidValueException;
import gotourl.support.MemoryClicks;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests trends with one click every 15 minutes. */
class TrendTest {

  private static Optional<Trend> trend(
      String from, String to, String zone, Instant now, boolean isShared)
      throws InvalidValueException {
    ZoneId id = ZoneId.of(zone);
    Timespan time = new Timespan(Timespan.begin(from, id), Timespan.end(to, id));
    MemoryClicks clicks = new MemoryClicks();
    for (Instant at = time.previous().from().toInstant();
        !at.isAfter(now);
        at = at.plus(Duration.ofMinutes(15))) {
      clicks.add(Click.at(1, at).build());
    }
    return trend(clicks, ClickFilter.ALL, time, now, isShared);
  }

  private static Optional<Trend> trend(
      ClickStore clicks, ClickFilter filter, Timespan time, Instant now, boolean isShared) {
    RangeCounts counts =
        new RangeCounts(
            clicks, time, RangeCounts.totals(filter, time), Set.of(), QueryBudget.DEFAULT);
    return Trend.count(clicks, filter, time, now, isShared, counts);
  }

  @ParameterizedTest
  @CsvSource({
    "true,  1000000, 09:21, 1, true",
    "true,  1000001, 09:15, 1, true",
    "false, 1000000, 09:21, 2, true",
    "false, 1000001, 09:15, 2, false"
  })
  void aScanTakesOneCallAndLargeSummariesAreNotCutByTheMinute(
      boolean isOneLink, long count, String end, int calls, boolean asksForMinute) {
    Statistics result = new Statistics(count, 0, 0, 0, 0, false, List.of(), Map.of(), false);
    List<List<?>> asked = new ArrayList<>();
    InvocationHandler store =
        (_, method, arguments) -> {
          if (!method.getName().equals("statistics")) {
            return false;
          }
          asked.add((List<?>) arguments[0]);
          return Collections.nCopies(asked.getLast().size(), result);
        };
    ClickStore clicks =
        (ClickStore)
            Proxy.newProxyInstance(
                ClickStore.class.getClassLoader(), new Class<?>[] {ClickStore.class}, store);
    ZonedDateTime day = ZonedDateTime.parse("2026-06-10T00:00:00Z");
    ClickFilter filter = isOneLink ? ClickFilter.of(LinkNumbers.of(1)) : ClickFilter.ALL;
    Instant now = Instant.parse("2026-06-10T09:20:00Z");

    Trend trend =
        trend(clicks, filter, new Timespan(day, day.plusDays(1)), now, false).orElseThrow();

    assertThat(trend.previous().time().until().toLocalTime()).isEqualTo(end);
    assertThat(asked).hasSize(calls);
    assertThat(
            asked.stream()
                .flatMap(List::stream)
                .map(StatisticsQuery.class::cast)
                .anyMatch(query -> query.periods().until() % Click.QUARTER_HOUR != 0))
        .isEqualTo(asksForMinute);
  }

  @ParameterizedTest
  @CsvSource({
    "2026-06-10, 2026-06-10, UTC,            2026-06-10T09:20:00Z, 38",
    "2026-06-10, 2026-06-10, UTC,            2026-06-10T23:59:30Z, 96",
    "2026-06-04, 2026-06-10, Asia/Kathmandu, 2026-06-10T03:35:00Z, 614",
    "2026-03-29, 2026-03-29, Europe/Berlin,  2026-03-29T07:20:00Z, 34",
    "2026-10-25, 2026-10-25, Europe/Berlin,  2026-10-25T08:20:00Z, 42",
    "2026-10-26, 2026-11-01, Europe/Berlin,  2026-11-01T08:20:00Z, 614",
    "2026-06-11, 2026-06-11, UTC,            2026-06-10T09:20:00Z, 0"
  })
  void steadyTrafficIsEqualInBothRanges(
      String from, String to, String zone, Instant now, long clicks) throws Exception {
    Trend trend = trend(from, to, zone, now, false).orElseThrow();
    assertThat(trend.current().time().length()).isEqualTo(trend.previous().time().length());
    assertThat(trend.current().statistics().clicks()).isEqualTo(clicks);
    assertThat(trend.previous().statistics().clicks()).isEqualTo(clicks);
  }

  @Test
  void aRangeThatHasEndedIsNotShortened() throws Exception {
    assertThat(
            trend("2026-05-01", "2026-05-31", "UTC", Instant.parse("2026-06-01T00:00:00Z"), false))
        .isEmpty();
  }

  @Test
  void aShareRevealsNoMinuteOfAPastDay() throws Exception {
    Instant now = Instant.parse("2026-06-10T09:20:00Z");
    Trend trend = trend("2026-06-10", "2026-06-10", "UTC", now, true).orElseThrow();
    assertThat(trend.previous().time().until().toInstant()).isEqualTo("2026-06-09T09:00:00Z");
    assertThat(trend.current().statistics().clicks()).isEqualTo(38);
  }

  @Test
  void theEndOfALongMonthIsComparedWithAllOfAShorterOne() throws Exception {
    Instant now = Instant.parse("2026-03-31T09:20:00Z");
    Trend trend = trend("2026-03-01", "2026-03-31", "UTC", now, false).orElseThrow();
    assertThat(trend.current().statistics().clicks()).isEqualTo(30 * 96 + 38);
    assertThat(trend.previous().statistics().clicks()).isEqualTo(28 * 96);
  }

  @Test
  void aShareHasNoTrendThatDependsOnTheMinutesOfPastClicks() throws Exception {
    Instant now = Instant.parse("2026-06-10T01:56:00Z");
    Trend trend = trend("2026-06-10", "2026-06-10", "UTC", now, true).orElseThrow();
    assertThat(trend.previous().time().isEmpty()).isTrue();
  }
}
