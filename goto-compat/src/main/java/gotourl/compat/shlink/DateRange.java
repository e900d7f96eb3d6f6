package gotourl.compat.shlink;

import gotourl.api.message.ApiException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The range that {@code startDate} and {@code endDate} select. Both include their whole second.
 *
 * @param from the inclusive start, or {@link Instant#MIN}
 * @param until the exclusive end, or {@link Instant#MAX}
 */
record DateRange(Instant from, Instant until) {
  static final DateRange ALL_TIME = new DateRange(Instant.MIN, Instant.MAX);

  /** The offset may start with a space, which is what an unencoded plus in a query becomes. */
  private static final Pattern TIME =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)(Z|[-+ ][\\d:]{2,5})?)?");

  static DateRange of(ShlinkQuery query) throws ApiException {
    return new DateRange(
        second(query, "startDate").orElse(Instant.MIN),
        second(query, "endDate").map(end -> end.plusSeconds(1)).orElse(Instant.MAX));
  }

  private static Optional<Instant> second(ShlinkQuery query, String name) throws ApiException {
    Optional<String> text = query.text(name);
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(parseTime(name, text.get()).truncatedTo(ChronoUnit.SECONDS));
  }

  /** Parses an ISO 8601 date or time. Without an offset, it is in UTC. */
  static Instant parseTime(String field, String text) throws ApiException {
    Matcher parts = TIME.matcher(text);
    if (!parts.matches()) {
      throw invalidTime(field);
    }
    String time = Objects.requireNonNullElse(parts.group(2), "00:00");
    String offset = Objects.requireNonNullElse(parts.group(3), "Z").replace(' ', '+');
    try {
      return LocalDateTime.parse(parts.group(1) + "T" + time).toInstant(ZoneOffset.of(offset));
    } catch (DateTimeException outOfRange) {
      throw invalidTime(field);
    }
  }

  private static ApiException invalidTime(String field) {
    return ShlinkProblem.invalid(
        field, "is not a valid timestamp (expected 2026-01-31T12:00:00+00:00)");
  }
}
