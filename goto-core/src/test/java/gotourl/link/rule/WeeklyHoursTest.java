package gotourl.link.rule;

import static java.time.DayOfWeek.FRIDAY;
import static java.time.DayOfWeek.MONDAY;
import static java.time.DayOfWeek.SATURDAY;
import static java.time.DayOfWeek.SUNDAY;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.rule.Condition.ConditionText;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WeeklyHoursTest {

  private static final Instant NEW_YEAR = Instant.parse("2026-01-01T00:00:00Z");

  /** Some of these begin, end or lie in the hour that a zone skips or repeats. */
  private static final Map<String, Predicate<LocalDateTime>> MEANINGS =
      Map.of(
          "mon-fri 11:00-14:30,sat",
          at ->
              at.getDayOfWeek() == SATURDAY
                  || (at.getDayOfWeek() != SUNDAY && isBetween(at, 11, 0, 14, 30)),
          "sun 02:10-02:20",
          at -> at.getDayOfWeek() == SUNDAY && isBetween(at, 2, 10, 2, 20),
          "01:45-02:15,02:15-03:00",
          at -> isBetween(at, 1, 45, 3, 0),
          "fri-mon 23:00-02:30",
          at ->
              Set.of(FRIDAY, SATURDAY, SUNDAY, MONDAY).contains(at.minusHours(23).getDayOfWeek())
                  && !isBetween(at, 2, 30, 23, 0),
          "sun",
          at -> at.getDayOfWeek() == SUNDAY);

  @ParameterizedTest
  @ValueSource(
      strings = {"Europe/Berlin", "America/New_York", "America/Santiago", "Australia/Lord_Howe"})
  void everyMinuteAndNextEdgeAgreeWithJavaTimeAcrossBothClockChanges(String name) {
    ZoneId zone = ZoneId.of(name);
    Instant first = zone.getRules().nextTransition(NEW_YEAR).getInstant();
    for (Instant change : List.of(first, zone.getRules().nextTransition(first).getInstant())) {
      MEANINGS.forEach((text, meaning) ->
          assertThat(
                  disagreements(
                      stored(name, text),
                      at -> meaning.test(LocalDateTime.ofInstant(at, zone)),
                      change))
              .as(text)
              .isEmpty());
    }
  }

  /** Goes backward through the 18 days around a time, so that the next edge is always known. */
  private static List<Instant> disagreements(
      Condition.During condition, Predicate<Instant> expected, Instant middle) {
    Rules rules = new Rules(List.of(new Rule("https://a.example/", List.of(condition))));
    List<Instant> wrong = new ArrayList<>();
    Instant edge = null;
    for (int minute = 9 * TimeWindow.DAY; minute > -9 * TimeWindow.DAY; minute--) {
      Instant end = middle.plus(Duration.ofMinutes(minute));
      Instant at = minute % 2 == 0 ? end.minusSeconds(60) : end.minusMillis(1);
      edge = expected.test(at) == expected.test(end) ? edge : end;
      if (condition.hours().contains(at) != expected.test(at)
          || (edge != null && !rules.nextChange(at).equals(edge))) {
        wrong.add(at);
      }
    }
    return wrong;
  }

  @Test
  void aWholeWeekNeverChanges() {
    assertThat(stored("Europe/Berlin", "06:00-18:00,18:00-06:00").hours().nextChange(NEW_YEAR))
        .isEqualTo(Instant.MAX);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Mon-Fri  9:05-14:30, SAT | mon-fri 09:05-14:30,sat
          sun-sat 22:00-00:00      | 22:00-24:00
          00:00-24:00              | mon-sun
          tue-tue 00:00-00:00      | tue
          fri-mon 22:00-2:00       | fri-mon 22:00-02:00
          """)
  void theTextIsCanonical(String given, String canonical) {
    assertThat(stored("UTC", given).text().value()).isEqualTo(canonical);
    assertThat(stored("UTC", canonical)).isEqualTo(stored("UTC", given));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UTC    | sat,        | value: "" is not a time window
          UTC    | 11-14       | value: "11-14" is not a time window
          UTC    | 23:00-24:01 | value: "23:00-24:01" is not a time window
          UTC    | 09:00-09:00 | value: "09:00-09:00" ends when it starts
          UTC    | mon-fry     | value: "fry" is not a day of the week
          Berlin | sat         | name: "Berlin" is not a known time zone
          ''     | sat         | name: the time zone is missing
          """)
  void anInvalidConditionIsExplained(String zone, String value, String error) {
    List<String> errors = new ArrayList<>();

    assertThat(
            ConditionReader.read(
                new ConditionText("time", zone, value),
                false,
                _ -> false,
                (part, reason) -> errors.add(part + ": " + reason)))
        .isNull();
    assertThat(errors).singleElement().asString().startsWith(error);
  }

  @Test
  void aStoredZoneThatThisJdkLacksIsKeptAndNeverMatches() {
    Condition.During condition = stored("Moon/Tycho", "mon-sun");

    assertThat(condition.text().name()).isEqualTo("Moon/Tycho");
    assertThat(condition.hours().contains(NEW_YEAR)).isFalse();
    assertThat(condition.hours().nextChange(NEW_YEAR)).isEqualTo(Instant.MAX);
  }

  private static boolean isBetween(
      LocalDateTime at, int hour, int minute, int endHour, int endMinute) {
    return !at.toLocalTime().isBefore(LocalTime.of(hour, minute))
        && at.toLocalTime().isBefore(LocalTime.of(endHour, endMinute));
  }

  private static Condition.During stored(String zone, String value) {
    return (Condition.During)
        Objects.requireNonNull(
            ConditionReader.read(
                new ConditionText("time", zone, value), true, _ -> false, (_, _) -> {}));
  }
}
