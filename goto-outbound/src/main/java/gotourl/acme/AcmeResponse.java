package gotourl.acme;

import java.math.BigInteger;
import java.net.http.HttpHeaders;
import java.text.ParsePosition;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The details of an ACME server's HTTP response that acme4j does not expose.
 *
 * @param date the time of the response, according to the ACME server's clock
 * @param retryAfter the {@code Retry-After} time according to the local clock, or {@code null} if
 *     the header is missing, malformed or not in the future
 */
record AcmeResponse(int status, Instant date, @Nullable Instant retryAfter) {

  /**
   * The cap on Retry-After, which matches the window of Let's Encrypt's weekly certificate limit.
   */
  static final Duration MAX_RETRY_AFTER = Duration.ofDays(7);

  /** The three date formats that a client must accept (RFC 9110, section 5.6.7). */
  private static final List<DateTimeFormatter> DATES =
      List.of(
          DateTimeFormatter.RFC_1123_DATE_TIME,
          utc("EEEE, dd-MMM-yy HH:mm:ss 'GMT'"),
          utc("EEE MMM ppd HH:mm:ss yyyy"));

  static AcmeResponse of(int status, HttpHeaders headers, Instant now) {
    Instant date = headers.firstValue("Date").flatMap(AcmeResponse::date).orElse(now);
    Instant retryAfter =
        headers
            .firstValue("Retry-After")
            .flatMap(text -> delay(text, date))
            .filter(Duration::isPositive)
            .map(delay -> now.plus(delay.compareTo(MAX_RETRY_AFTER) < 0 ? delay : MAX_RETRY_AFTER))
            .orElse(null);
    return new AcmeResponse(status, date, retryAfter);
  }

  boolean isError() {
    return status >= 400;
  }

  boolean isOverloadOrOutage() {
    return status == 429 || status >= 500;
  }

  /**
   * Parses a Retry-After header. If the value is a date, the delay is measured from the response's
   * Date header, so that it does not depend on the local clock.
   */
  private static Optional<Duration> delay(String text, Instant date) {
    if (text.matches("[0-9]+")) {
      BigInteger seconds = new BigInteger(text).min(BigInteger.valueOf(Integer.MAX_VALUE));
      return Optional.of(Duration.ofSeconds(seconds.longValueExact()));
    }
    return date(text).map(until -> Duration.between(date, until));
  }

  private static Optional<Instant> date(String text) {
    for (DateTimeFormatter format : DATES) {
      if (format.toFormat().parseObject(text, new ParsePosition(0))
          instanceof TemporalAccessor parsed) {
        return Optional.of(Instant.from(parsed));
      }
    }
    return Optional.empty();
  }

  private static DateTimeFormatter utc(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.US).withZone(ZoneOffset.UTC);
  }
}
