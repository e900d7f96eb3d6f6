package gotourl.cli.stats;

import gotourl.cli.client.TimeParser;
import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.click.Interval;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.link.document.RelativePeriod;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Converts the time range options of {@code goto stats} to API parameters. */
record StatsPeriod(InstantSource clock, ZoneId zone) {

  private static final CommandOption DAYS =
      new CommandOption("days", "COUNT", "show the last COUNT days, including today (default: 30)");
  private static final CommandOption PERIOD =
      new CommandOption(
          "period",
          "PERIOD",
          "one of "
              + String.join(", ", RelativePeriod.NAMES)
              + ". A week runs from Monday to Sunday");

  private static final CommandOption FROM =
      new CommandOption(
          "from",
          "TIME",
          "start of the range: 2027-06-30, \"2027-06-30 18:00\", or an age such as 12h");
  private static final CommandOption TO =
      new CommandOption("to", "TIME", "end of the range. A date includes that whole day");
  private static final CommandOption INTERVAL =
      new CommandOption(
          "interval", "WORD", "period of each chart column: hour, day, week, month or year");

  /** The largest value of {@code -days}, about 100 years. */
  private static final int MAX_DAYS = 36_500;

  /**
   * Matches a date without a time. Such a date is sent unchanged, because the server computes when
   * the day starts and ends in the requested time zone.
   */
  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");

  /** The maximum number of chart columns that are readable on a typical terminal. */
  private static final int MAX_COLUMNS = 62;

  /** The longest range, in days, that is charted by hour. */
  private static final int MAX_DAYS_BY_HOUR = 2;

  static List<CommandOption> options() {
    return List.of(DAYS, PERIOD, FROM, TO, INTERVAL);
  }

  /** Converts the options to API parameters. The result always includes the time zone. */
  Map<String, List<String>> read(CommandInput input, Terminal terminal) throws CommandException {
    Map<String, List<String>> parameters = new LinkedHashMap<>();
    Optional<String> days = input.last(DAYS);
    Optional<String> from = input.last(FROM);
    Optional<String> to = input.last(TO);
    if (days.isPresent() && (from.isPresent() || to.isPresent())) {
      throw CommandException.usageError("-days cannot be combined with -from or -to");
    }
    ZonedDateTime now = clock.instant().atZone(zone);
    Optional<ZonedDateTime> start = Optional.empty();
    ZonedDateTime end = now;
    Optional<String> period = input.last(PERIOD);
    if (period.isPresent()) {
      if (days.isPresent() || from.isPresent() || to.isPresent()) {
        throw CommandException.usageError("-period cannot be combined with -days, -from or -to");
      }
      RelativePeriod named = named(period.get());
      parameters.put(PERIOD.name(), List.of(period.get()));
      start = Optional.of(named.first().atStartOfDay(zone));
      end = named.last().plusDays(1).atStartOfDay(zone);
    }
    if (days.isPresent()) {
      from = Optional.of(first(days.get()).toString());
    }
    if (from.isPresent()) {
      String value = time(FROM, from.get(), terminal);
      parameters.put(FROM.name(), List.of(value));
      start = parse(value);
    }
    if (to.isPresent()) {
      String value = time(TO, to.get(), terminal);
      parameters.put(TO.name(), List.of(value));
      end = parse(value).map(time -> isDate(value) ? time.plusDays(1) : time).orElse(now);
    }
    parameters.put("zone", List.of(zone.getId()));
    Optional<String> interval = input.last(INTERVAL);
    if (interval.isEmpty() && start.isPresent()) {
      interval = Optional.of(interval(start.get(), end).apiName());
    }
    interval.ifPresent(word -> parameters.put(INTERVAL.name(), List.of(word)));
    return parameters;
  }

  private RelativePeriod named(String period) throws CommandException {
    return RelativePeriod.of(period, LocalDate.ofInstant(clock.instant(), zone))
        .orElseThrow(() ->
            CommandException.usageError(
                "-period: \"%s\" is not one of %s"
                    .formatted(period, String.join(", ", RelativePeriod.NAMES))));
  }

  private LocalDate first(String days) throws CommandException {
    int count = days.matches("[0-9]{1,5}") ? Integer.parseInt(days) : 0;
    if (count == 0 || count > MAX_DAYS) {
      throw CommandException.usageError(
          "-days: \"" + days + "\" is not a number from 1 to " + MAX_DAYS);
    }
    return clock.instant().atZone(zone).toLocalDate().minusDays(count - 1L);
  }

  private String time(CommandOption option, String text, Terminal terminal)
      throws CommandException {
    return isDate(text) && parse(text).isPresent()
        ? text
        : parser().read("-" + option.name(), text, TimeParser.Meaning.PAST, terminal);
  }

  private static boolean isDate(String text) {
    return DATE.matcher(text).matches();
  }

  private Optional<ZonedDateTime> parse(String text) throws CommandException {
    return parser().parse(text, TimeParser.Meaning.PAST);
  }

  private TimeParser parser() {
    return new TimeParser(clock, zone);
  }

  /** Returns the shortest interval that keeps the chart within the column limit. */
  private static Interval interval(ZonedDateTime start, ZonedDateTime end) {
    if (!end.isAfter(start.plusDays(MAX_DAYS_BY_HOUR))) {
      return Interval.HOUR;
    }
    if (ChronoUnit.DAYS.between(start, end) <= MAX_COLUMNS) {
      return Interval.DAY;
    }
    if (ChronoUnit.WEEKS.between(start, end) <= MAX_COLUMNS) {
      return Interval.WEEK;
    }
    return ChronoUnit.MONTHS.between(start, end) <= MAX_COLUMNS ? Interval.MONTH : Interval.YEAR;
  }
}
