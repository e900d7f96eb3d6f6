package gotourl.cli.client;

import gotourl.cli.command.CommandInput;
import gotourl.cli.command.CommandOption;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses times as users type them: {@code 2027-06-30}, {@code 2027-06-30 18:00}, {@code 30d}. Times
 * without a zone are in this machine's zone. The API uses RFC 3339; a time in that format is passed
 * on unchanged.
 */
public final class TimeParser {

  /** The help text that lists the accepted time formats. */
  public static final String FORMS =
      "TIME is 2027-06-30, \"2027-06-30 18:00\", 2027-06-30T18:00Z, or a duration from "
          + "now: 12h, 30d, 2w, 6mo or 1y. Times without a zone use the local time zone (TZ).";

  /** How to interpret a date without a time, or a duration such as {@code 30d}. */
  public enum Meaning {
    /** A date means the start of that day, and a duration is added to the current time. */
    START,
    /** A date means the last second of that day, and a duration is added to the current time. */
    END,
    /** A date means the start of that day, and a duration is subtracted from the current time. */
    PAST
  }

  private static final Pattern API_FORM =
      Pattern.compile(
          "\\d{4}-\\d{2}-\\d{2}[Tt]\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,9})?([Zz]|[+-]\\d{2}:\\d{2})");

  private static final Pattern DATE_AND_TIME =
      Pattern.compile(
          "(\\d{4}-\\d{2}-\\d{2})(?:[Tt ]+(\\d{2}:\\d{2}(?::\\d{2}(?:\\.\\d{1,9})?)?) ?(Z|z|[+-]\\d{2}:\\d{2})?)?");

  private static final Pattern SPAN = Pattern.compile("([+-]?)(\\d{1,6}) ?([a-z]+)");

  private static final DateTimeFormatter SHOWN =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx", Locale.ROOT);

  private final InstantSource clock;
  private final ZoneId zone;

  public TimeParser(InstantSource clock, ZoneId zone) {
    this.clock = clock;
    this.zone = zone;
  }

  static TimeParser ofSystem() {
    return new TimeParser(InstantSource.system(), ZoneId.systemDefault());
  }

  /** Reads the time of an option in the local time zone, if the option is given. */
  public static Optional<String> read(
      CommandInput input, CommandOption option, Meaning meaning, Terminal terminal)
      throws CommandException {
    Optional<String> text = input.last(option);
    return text.isEmpty()
        ? text
        : Optional.of(ofSystem().read("-" + option.name(), text.get(), meaning, terminal));
  }

  /**
   * Converts a time to the API's format. If the user typed the time in another format, also prints
   * the converted time on standard error.
   *
   * @param flag the name of the flag, including its dash, for use in messages
   */
  public String read(String flag, String text, Meaning meaning, Terminal terminal)
      throws CommandException {
    if (API_FORM.matcher(text).matches()) {
      parse(text, meaning).ifPresent(time -> warnOfEnd(flag, time, meaning, terminal));
      return text;
    }
    ZonedDateTime time =
        parse(text.strip(), meaning)
            .orElseThrow(() ->
                CommandException.usageError(
                    ("%s: \"%s\" is not a valid time (expected 2027-06-30, \"2027-06-30 "
                            + "18:00\", 2027-06-30T18:00Z, 12h or 30d)")
                        .formatted(flag, text)));
    terminal.printError("%s: %s%s".formatted(flag, SHOWN.format(time), name(time.getZone())));
    warnOfEnd(flag, time, meaning, terminal);
    return time.toInstant().toString();
  }

  /** Warns if an end time is in the past, which usually indicates a mistyped year. */
  private void warnOfEnd(String flag, ZonedDateTime time, Meaning meaning, Terminal terminal) {
    if (meaning == Meaning.END && time.toInstant().isBefore(clock.instant())) {
      terminal.printError(flag + ": this time is in the past");
    }
  }

  private static String name(ZoneId zone) {
    return zone instanceof ZoneOffset ? "" : " (" + zone.getId() + ")";
  }

  /** Parses a time, or returns empty if the text is invalid. */
  public Optional<ZonedDateTime> parse(String text, Meaning meaning) throws CommandException {
    try {
      Matcher date = DATE_AND_TIME.matcher(text);
      if (date.matches()) {
        return Optional.of(dateAndTime(date, meaning));
      }
      Matcher span = SPAN.matcher(text.toLowerCase(Locale.ROOT));
      return span.matches() ? span(span, meaning) : Optional.empty();
    } catch (DateTimeException | ArithmeticException noSuchTime) {
      return Optional.empty();
    }
  }

  private ZonedDateTime dateAndTime(Matcher matcher, Meaning meaning) {
    LocalDate date = LocalDate.parse(matcher.group(1));
    if (matcher.group(2) == null) {
      return meaning == Meaning.END
          ? date.plusDays(1).atStartOfDay(zone).minusSeconds(1)
          : date.atStartOfDay(zone);
    }
    LocalDateTime time = date.atTime(LocalTime.parse(matcher.group(2)));
    return matcher.group(3) == null
        ? time.atZone(zone)
        : OffsetDateTime.parse(time + matcher.group(3).toUpperCase(Locale.ROOT)).toZonedDateTime();
  }

  private Optional<ZonedDateTime> span(Matcher matcher, Meaning meaning) throws CommandException {
    String sign = matcher.group(1);
    boolean isBack = sign.equals("-") || (sign.isEmpty() && meaning == Meaning.PAST);
    int count = Integer.parseInt(matcher.group(2)) * (isBack ? -1 : 1);
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    ZonedDateTime from = now.atZone(zone);
    return switch (matcher.group(3)) {
      case "min" -> Optional.of(from.plusMinutes(count));
      case "h" -> Optional.of(from.plusHours(count));
      case "d" -> Optional.of(from.plusDays(count));
      case "w" -> Optional.of(from.plusWeeks(count));
      case "mo" -> Optional.of(from.plus(Period.ofMonths(count)));
      case "y" -> Optional.of(from.plusYears(count));
      case "m" ->
          throw CommandException.usageError(
              "\"%s\" is ambiguous; use %smin for minutes or %smo for months"
                  .formatted(matcher.group(), matcher.group(2), matcher.group(2)));
      default -> Optional.empty();
    };
  }
}
