package gotourl.cli.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.cli.command.CommandInput;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.link.document.RelativePeriod;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatsPeriodTest {

  /**
   * The current time in these tests. It is still 23 December in UTC, but already 24 December in
   * Berlin.
   */
  private static final Instant NOW = Instant.parse("2026-12-23T23:30:00Z");

  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private Map<String, List<String>> read(Map<String, String> options) throws CommandException {
    Map<String, List<String>> values = new HashMap<>();
    options.forEach((name, value) -> values.put(name, List.of(value)));
    PrintStream print = new PrintStream(err, true, StandardCharsets.UTF_8);
    return new StatsPeriod(InstantSource.fixed(NOW), ZoneId.of("Europe/Berlin"))
        .read(new CommandInput(List.of(), values), new Terminal(print, print));
  }

  @ParameterizedTest
  @CsvSource({
    "1, 2026-12-24, hour",
    "2, 2026-12-23, hour",
    "3, 2026-12-22, day",
    "62, 2026-10-24, day",
    "100, 2026-09-16, week",
    "730, 2024-12-25, month",
    "36500, 1927-01-19, year",
  })
  void daysUseTheLocalZoneAndAReadableInterval(String days, String from, String interval)
      throws CommandException {
    assertThat(read(Map.of("days", days)))
        .isEqualTo(
            Map.of(
                "from",
                List.of(from),
                "zone",
                List.of("Europe/Berlin"),
                "interval",
                List.of(interval)));
    assertThat(err.size()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"today, hour", "lastWeek, day", "lastMonth, day", "year, week"})
  void aNamedPeriodIsSentByNameWithAnIntervalThatSuitsIt(String period, String interval)
      throws CommandException {
    assertThat(read(Map.of("period", period)))
        .containsEntry("period", List.of(period))
        .containsEntry("interval", List.of(interval));
  }

  @Test
  void everyPeriodOfAShareIsAcceptedAndNoOther() throws CommandException {
    for (String period : RelativePeriod.NAMES) {
      assertThat(read(Map.of("period", period))).containsKey("period");
    }
    assertThatThrownBy(() -> read(Map.of("period", "week"))).hasMessageContaining("lastWeek");
    assertThatThrownBy(() -> read(Map.of("period", "7d", "days", "3")))
        .hasMessageContaining("cannot be combined");
  }

  @Test
  void omittedOptionsAreLeftToTheServer() throws CommandException {
    assertThat(read(Map.of())).isEqualTo(Map.of("zone", List.of("Europe/Berlin")));
  }

  @Test
  void timesAreParsedAsInOtherCommands() throws CommandException {
    assertThat(read(Map.of("from", "2026-12-01 18:00", "to", "12h", "interval", "hour")))
        .containsEntry("from", List.of("2026-12-01T17:00:00Z"))
        .containsEntry("to", List.of("2026-12-23T11:30:00Z"))
        .containsEntry("interval", List.of("hour"));
    assertThat(err.toString(StandardCharsets.UTF_8).lines())
        .containsExactly(
            "-from: 2026-12-01 18:00:00 +01:00 (Europe/Berlin)",
            "-to: 2026-12-23 12:30:00 +01:00 (Europe/Berlin)");
  }

  @Test
  void theLastDayIsIncludedInFull() throws CommandException {
    assertThat(read(Map.of("from", "2026-12-01", "to", "2026-12-02")))
        .containsEntry("to", List.of("2026-12-02"))
        .containsEntry("interval", List.of("hour"));
    assertThat(read(Map.of("from", "2026-12-01", "to", "2026-12-03")))
        .containsEntry("interval", List.of("day"));
  }
}
