package gotourl.acme;

import static gotourl.acme.AcmeResponse.MAX_RETRY_AFTER;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Schedules retries of failed orders with exponential backoff. It can be saved as text, so that a
 * server that restarts often does not retry more often.
 *
 * <pre>
 * NAME failures next-try reason       one line for each name, separated by tabs
 * </pre>
 */
final class RetrySchedule {

  /**
   * The maximum length of a failure reason, because the CA's message may quote a whole response.
   */
  private static final int MAX_REASON_CHARS = 500;

  /** Each delay varies by up to 10%, so that servers that failed together do not retry together. */
  private static final double JITTER = 0.1;

  /** The initial delay, growth factor and maximum delay for each kind of failure. */
  private enum Pauses {
    /**
     * The backoff after a rejection. Let's Encrypt allows five failed validations per domain per
     * hour.
     */
    REFUSED(Duration.ofMinutes(1), 3, Duration.ofHours(12)),
    UNAVAILABLE(Duration.ofSeconds(5), 2, Duration.ofMinutes(10));

    private final Duration first;
    private final int growth;
    private final Duration longest;

    Pauses(Duration first, int growth, Duration longest) {
      this.first = first;
      this.growth = growth;
      this.longest = longest;
    }

    Duration after(int failures) {
      Duration pause = first;
      for (int i = 1; i < failures && pause.compareTo(longest) < 0; i++) {
        pause = pause.multipliedBy(growth);
      }
      return pause.compareTo(longest) < 0 ? pause : longest;
    }
  }

  /** The number of consecutive failures, the time of the next attempt, and the latest reason. */
  record Failure(int count, Instant next, String reason) {}

  private final Map<String, Failure> failures = new TreeMap<>();
  private final RandomGenerator random;

  RetrySchedule(RandomGenerator random) {
    this.random = random;
  }

  Failure fail(String name, OrderException.Kind kind, String reason, Instant now) {
    Failure before = failures.get(name);
    int count = before == null ? 1 : before.count() + 1;
    Pauses pauses =
        switch (kind) {
          case REFUSED, ACCOUNT_REFUSED -> Pauses.REFUSED;
          case UNAVAILABLE -> Pauses.UNAVAILABLE;
        };
    long millis = pauses.after(count).toMillis();
    Instant next =
        now.plusMillis(millis + (long) ((double) millis * random.nextDouble(-JITTER, JITTER)));
    Failure failure = new Failure(count, next, oneLine(reason));
    failures.put(name, failure);
    return failure;
  }

  boolean succeed(String name) {
    return failures.remove(name) != null;
  }

  /** Clears the failures of non-matching domains, and returns whether anything was cleared. */
  boolean forgetUnless(Predicate<String> isKept) {
    return failures.keySet().removeIf(isKept.negate());
  }

  boolean isWaiting(String name, Instant now) {
    Failure failure = failures.get(name);
    // A time far beyond the longest possible delay means that the clock was set back.
    return failure != null
        && now.isBefore(failure.next())
        && !failure.next().isAfter(now.plus(Pauses.REFUSED.after(failure.count()).multipliedBy(2)));
  }

  Optional<Failure> of(String name) {
    return Optional.ofNullable(failures.get(name));
  }

  /** Makes all retries due immediately, without resetting the failure counts. */
  void endPauses(Instant now) {
    failures.replaceAll((name, failure) -> new Failure(failure.count(), now, failure.reason()));
  }

  String text() {
    StringBuilder text = new StringBuilder();
    failures.forEach((name, failure) ->
        text.append(name)
            .append('\t')
            .append(failure.count())
            .append('\t')
            .append(failure.next())
            .append('\t')
            .append(failure.reason())
            .append('\n'));
    return text.toString();
  }

  /**
   * Replaces all failures with those parsed from the output of {@link #text}. Invalid lines are
   * skipped. Returns whether every line was valid.
   */
  boolean load(String text, Instant now) {
    failures.clear();
    boolean whole = true;
    for (String line : text.lines().toList()) {
      String[] fields = line.split("\t", 4);
      try {
        int count = Integer.parseInt(fields[1]);
        Instant next = Instant.parse(fields[2]);
        // Cap the retry time. If the clock was wrong when the time was saved, the retry could
        // otherwise be delayed for years.
        Instant latest = now.plus(MAX_RETRY_AFTER);
        failures.put(
            fields[0],
            new Failure(Math.max(1, count), next.isAfter(latest) ? latest : next, fields[3]));
      } catch (IndexOutOfBoundsException | NumberFormatException | DateTimeException damaged) {
        whole = false;
      }
    }
    return whole;
  }

  private static String oneLine(String reason) {
    String line = reason.replaceAll("\\p{Cntrl}+", " ").strip();
    return line.length() > MAX_REASON_CHARS ? line.substring(0, MAX_REASON_CHARS) + "…" : line;
  }
}
