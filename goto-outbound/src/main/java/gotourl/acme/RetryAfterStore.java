package gotourl.acme;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Stores the wait times imposed by the certificate authority (CA) through Retry-After or its rate
 * limits. Unlike the client's own backoff, they survive restarts and reloads. They are ignored if
 * the CA changes. Not thread-safe. The file format is:
 *
 * <pre>
 * https://…        the ACME directory URL
 * SUBJECT until    one tab-separated line per wait; the subject is a domain or a kind of request
 * </pre>
 */
final class RetryAfterStore {

  /**
   * The key for a wait time that applies to all requests. It contains no dot, so it cannot collide
   * with a domain name.
   */
  static final String ALL = "authority";

  private static final Logger LOG = System.getLogger(CertificateManager.class.getName());
  private static final String FILE = "retry-after";

  /** A wait longer than this must have been recorded while the clock was wrong. */
  private static final Duration PLAUSIBLE = AcmeResponse.MAX_RETRY_AFTER.plusDays(1);

  private static final BinaryOperator<Instant> LATER =
      BinaryOperator.maxBy(Comparator.<Instant>naturalOrder());

  private final FileStore files;
  private final String directory;
  private final Map<String, Instant> waits = new TreeMap<>();

  RetryAfterStore(FileStore files, URI directory) {
    this.files = files;
    this.directory = directory.toString();
  }

  /**
   * Returns the key under which the wait time for a domain's renewal information is stored. The
   * wait time for orders is stored under the plain domain name.
   */
  static String renewalInfo(String name) {
    return "renewal-info " + name;
  }

  /** Returns the key that limits how often a domain's stuck order is replaced. */
  static String replacement(String name) {
    return "replacement " + name;
  }

  /** Loads the wait times saved before a restart or by other servers. */
  void restore(Instant now) {
    try {
      List<String> lines = files.read(FILE).orElse("").lines().toList();
      if (!lines.isEmpty() && lines.getFirst().equals(directory)) {
        lines.stream().skip(1).forEach(this::restoreLine);
        waits.values().removeIf(until -> !isActive(until, now));
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot read the file {0}: {1}", FILE, e.getMessage());
    }
  }

  private void restoreLine(String line) {
    String[] fields = line.split("\t", 2);
    try {
      waits.merge(fields[0], Instant.parse(fields[fields.length - 1]), LATER);
    } catch (DateTimeParseException e) {
      LOG.log(Level.WARNING, "ignoring a damaged line in the file {0}", FILE);
    }
  }

  /**
   * Delays requests for this subject (a domain or a kind of request) until at least the given time.
   */
  void extend(String subject, Instant until, Instant now) {
    waits.values().removeIf(other -> !isActive(other, now));
    waits.merge(subject, until, LATER);
    StringBuilder text = new StringBuilder(directory).append('\n');
    waits.forEach((key, end) -> text.append(key).append('\t').append(end).append('\n'));
    try {
      files.write(FILE, text.toString());
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot write the file {0}: {1}", FILE, e.getMessage());
    }
  }

  boolean isWaiting(String subject, Instant now) {
    Instant until = waits.get(subject);
    return until != null && isActive(until, now);
  }

  /**
   * Returns the given time, postponed if necessary until requests for this subject (a domain or a
   * kind of request) are allowed again.
   */
  Instant postpone(String subject, Instant time) {
    return LATER.apply(time, waits.getOrDefault(subject, time));
  }

  private static boolean isActive(Instant until, Instant now) {
    return now.isBefore(until) && until.isBefore(now.plus(PLAUSIBLE));
  }
}
