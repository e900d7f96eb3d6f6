package gotourl.api.click;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.json.InvalidValueException;
import gotourl.link.document.RelativePeriod;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the time range of a query, and the previous range that it is compared with. */
class TimespanTest {

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  private static Timespan of(String from, String to, ZoneId zone) throws InvalidValueException {
    return new Timespan(Timespan.begin(from, zone), Timespan.end(to, zone));
  }

  private static String texts(Timespan time) {
    return Timespan.text(time.from()) + " " + Timespan.text(time.until());
  }

  private static String previous(String from, String to) throws InvalidValueException {
    return texts(of(from, to, BERLIN).previous());
  }

  @Test
  void aDateBeginsAtMidnightOfTheZoneAndTheLastOneIsIncluded() throws Exception {
    assertThat(texts(of("2026-11-24", "2026-12-23", BERLIN)))
        .isEqualTo("2026-11-24T00:00:00+01:00 2026-12-24T00:00:00+01:00");
    assertThat(texts(of("2026-12-23T10:00:00.5Z", "2026-12-23T12:00:00-01:00", BERLIN)))
        .isEqualTo("2026-12-23T11:00:00+01:00 2026-12-23T14:00:00+01:00");
  }

  @Test
  void timesStayWithinRfc3339() throws Exception {
    Timespan longest = of("1970-01-01", "9999-12-31", BERLIN);
    assertThat(texts(longest)).isEqualTo("1970-01-01T00:00:00+01:00 9999-12-31T23:59:59+01:00");
    assertThat(texts(longest.previous()))
        .isEqualTo("0000-01-01T00:00:00Z 1970-01-01T00:00:00+01:00");
    assertThat(texts(of("1890-01-02", "1890-01-02", BERLIN)))
        .as("local mean time was 53 minutes and 28 seconds ahead")
        .isEqualTo("1890-01-01T23:06:32Z 1890-01-02T23:06:32Z");
  }

  @Test
  void aDayHas23Or25HoursWhenTheClocksChange() throws Exception {
    assertThat(length(of("2026-03-29", "2026-03-29", BERLIN))).isEqualTo(Duration.ofHours(23));
    assertThat(length(of("2026-10-25", "2026-10-25", BERLIN))).isEqualTo(Duration.ofHours(25));
  }

  private static Duration length(Timespan time) {
    return Duration.between(time.from(), time.until());
  }

  @Test
  void thePreviousRangeOfWholeDaysHasAsManyDays() throws Exception {
    assertThat(previous("2026-10-20", "2026-10-26"))
        .isEqualTo("2026-10-13T00:00:00+02:00 2026-10-20T00:00:00+02:00");
    assertThat(previous("2026-10-26", "2026-11-01"))
        .as("the day with 25 hours is one")
        .isEqualTo("2026-10-19T00:00:00+02:00 2026-10-26T00:00:00+01:00");
  }

  @Test
  void thePreviousRangeOfWholeMonthsOrYearsHasAsMany() throws Exception {
    assertThat(previous("2026-03-01", "2026-03-31"))
        .isEqualTo("2026-02-01T00:00:00+01:00 2026-03-01T00:00:00+01:00");
    assertThat(previous("2024-01-01", "2024-12-31"))
        .isEqualTo("2023-01-01T00:00:00+01:00 2024-01-01T00:00:00+01:00");
  }

  @Test
  void thePreviousRangeOfHoursHasTheSameLength() throws Exception {
    assertThat(previous("2026-12-23T10:00:00Z", "2026-12-23T12:30:00Z"))
        .isEqualTo("2026-12-23T08:30:00+01:00 2026-12-23T11:00:00+01:00");
  }

  /**
   * On 26 April 2024, clocks in Cairo skipped midnight because daylight saving time started. That
   * day must therefore begin at 01:00.
   */
  @Test
  void aDayWithoutMidnightBeginsLater() throws Exception {
    ZoneId cairo = ZoneId.of("Africa/Cairo");
    Timespan day = of("2024-04-26", "2024-04-26", cairo);
    assertThat(texts(day)).isEqualTo("2024-04-26T01:00:00+03:00 2024-04-27T00:00:00+03:00");
    assertThat(texts(day.previous()))
        .isEqualTo("2024-04-25T00:00:00+02:00 2024-04-26T01:00:00+03:00");
  }

  @Test
  void theDefaultRangeIsThirtyDaysIncludingToday() {
    ZonedDateTime until = Timespan.endOfToday(Instant.parse("2026-12-23T23:30:00Z"), BERLIN);
    assertThat(texts(new Timespan(Timespan.defaultStart(until), until)))
        .isEqualTo("2026-11-25T00:00:00+01:00 2026-12-25T00:00:00+01:00");
  }

  @Test
  void theDefaultRangeStartsAtMidnightEvenIfTheDayAfterItHasNone() throws Exception {
    ZonedDateTime until = Timespan.end("2026-09-05", ZoneId.of("America/Santiago"));
    Timespan time = new Timespan(Timespan.defaultStart(until), until);
    assertThat(texts(time)).isEqualTo("2026-08-07T00:00:00-04:00 2026-09-06T01:00:00-03:00");
    assertThat(texts(time.previous()))
        .isEqualTo("2026-07-08T00:00:00-04:00 2026-08-07T00:00:00-04:00");
  }

  @Test
  void theDefaultRangeKeepsTheTimeOfDayOfATimestamp() throws Exception {
    assertThat(Timespan.text(Timespan.defaultStart(Timespan.end("2026-12-23T10:00:00Z", BERLIN))))
        .isEqualTo("2026-11-23T11:00:00+01:00");
  }

  @Test
  void thePreviousRangeIsNotEmptyWhereMidnightRepeatsOrADayIsSkipped() throws Exception {
    ZoneId havana = ZoneId.of("America/Havana");
    assertThat(texts(of("2024-11-03", "2024-11-03T00:00:00-05:00", havana).previous()))
        .isEqualTo("2024-11-02T23:00:00-04:00 2024-11-03T00:00:00-04:00");
    assertThat(texts(of("2011-12-31", "2011-12-31", ZoneId.of("Pacific/Apia")).previous()))
        .isEqualTo("2011-12-29T00:00:00-10:00 2011-12-31T00:00:00+14:00");
  }

  @Test
  void anInvalidTimeIsRefused() {
    for (String bad : new String[] {"", "yesterday", "2026-02-30", "2026-12-23T10:00", "1e9"}) {
      assertThatThrownBy(() -> Timespan.begin(bad, BERLIN))
          .as(bad)
          .isInstanceOf(InvalidValueException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "month, 2027-01-09, 2026-12-01, 2026-12-10",
    "month, 2027-03-30, 2027-02-01, 2027-03-01",
    "month, 2027-04-30, 2027-03-01, 2027-03-31",
    "year,  2027-01-09, 2026-01-01, 2026-01-10",
    "year,  2027-01-31, 2026-01-01, 2026-02-01",
    "year,  2028-02-29, 2027-01-01, 2027-03-01",
    "lastWeek,  2026-12-24, 2026-12-07, 2026-12-14",
    "lastMonth, 2026-12-24, 2026-10-01, 2026-11-01",
    "7d,    2027-01-07, 2026-12-25, 2027-01-01"
  })
  void aNamedPeriodIsComparedWithItsCounterpartInTheCalendar(
      String period, LocalDate today, LocalDate from, LocalDate until) {
    ZoneId zone = ZoneId.of("Europe/Berlin");

    Timespan time = Timespan.of(RelativePeriod.of(period, today).orElseThrow(), zone);

    assertThat(time.previous())
        .isEqualTo(new Timespan(from.atStartOfDay(zone), until.atStartOfDay(zone)));
  }
}
