package gotourl.acme;

import gotourl.acme.CertificateAuthority.Progress;
import gotourl.acme.OrderException.Kind;
import gotourl.concurrent.Intervals;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Drives orders from creation to issuance, one poll at a time, so that a slow order does not delay
 * other domains. An order is saved with its key before it is finalized, and is resumed after errors
 * and restarts. This matters because every issued certificate counts against the rate limits of the
 * certificate authority (CA), even if it is never downloaded. Not thread-safe.
 */
final class OrderRunner {

  private static final Logger LOG = System.getLogger(CertificateManager.class.getName());

  /**
   * The minimum polling interval. The interval grows to a tenth of the time spent in one status.
   */
  static final Duration MIN_POLL_INTERVAL = Duration.ofMillis(500);

  private static final Duration MAX_POLL_INTERVAL = Duration.ofMinutes(10);

  /** Most orders change their status within this time. */
  private static final Duration RECENT = Duration.ofMinutes(1);

  /** A certificate that expires within this time is renewed even if saving the order fails. */
  private static final Duration URGENT = Duration.ofDays(1);

  /** An order is stuck if it fails for this long and at least {@link #STUCK_FAILURES} times. */
  private static final Duration STUCK_AFTER = Duration.ofHours(4);

  private static final int STUCK_FAILURES = 3;

  /** A stuck order is replaced only if the certificate is missing or expires within this time. */
  private static final Duration ENDS_SOON = Duration.ofDays(2);

  /**
   * The minimum time between two replacements of a domain's stuck order. Each order may count
   * against Let's Encrypt's limit of five certificates a week, so this interval allows at most
   * three replacements a week.
   */
  private static final Duration REPLACEMENT_INTERVAL = Duration.ofDays(3);

  /** The times of the first and last poll that found an order in its current status. */
  private record Polls(String status, Instant first, Instant last) {}

  private final CertificateAuthority authority;
  private final URI directory;
  private final OrderStore orders;
  private final RetryAfterStore waits;
  private final InstantSource clock;
  private final SecureRandom random;
  private final Map<String, Polls> pollsByName = new HashMap<>();

  OrderRunner(
      CertificateAuthority authority,
      URI directory,
      OrderStore orders,
      RetryAfterStore waits,
      InstantSource clock,
      SecureRandom random) {
    this.authority = authority;
    this.directory = directory;
    this.orders = orders;
    this.waits = waits;
    this.clock = clock;
    this.random = random;
  }

  /**
   * Returns the order to resume, or {@code null}. Ignores an order that was placed with another CA
   * or that already produced the current certificate.
   */
  @Nullable OpenOrder open(String name, @Nullable StoredCertificate current) {
    OpenOrder order = orders.of(name);
    boolean isOpen =
        order != null
            && order.authority().equals(directory)
            && (current == null || !order.matches(current.certificate()));
    return isOpen ? order : null;
  }

  boolean isPollDue(String name, Instant now) {
    Polls polls = pollsByName.get(name);
    if (polls == null || now.isBefore(polls.last())) {
      return true;
    }
    long interval =
        Math.clamp(
            Duration.between(polls.first(), polls.last()).toMillis() / 10,
            MIN_POLL_INTERVAL.toMillis(),
            MAX_POLL_INTERVAL.toMillis());
    return !now.isBefore(polls.last().plusMillis(interval));
  }

  /** Returns whether any order changed status recently and should therefore be polled often. */
  boolean hasActiveOrder(Instant now) {
    return pollsByName.values().stream()
        .anyMatch(polls -> !Intervals.hasPassed(RECENT, polls.first(), now));
  }

  /**
   * Creates or resumes a domain's order and performs its next step.
   *
   * @return the new certificate, or empty if the order needs more steps
   */
  Optional<StoredCertificate> advance(String name, @Nullable StoredCertificate current)
      throws OrderException, GeneralSecurityException {
    Polls before = pollsByName.remove(name);
    OpenOrder order = open(name, current);
    if (order == null) {
      order = place(name, current);
    }
    save(order, current);
    if (waits.isWaiting(name, clock.instant())) {
      return Optional.empty();
    }
    Progress progress;
    try {
      progress = authority.advance(order, pollAfter(name));
    } catch (OrderException e) {
      OpenOrder failed = order.withFailure(clock.instant());
      orders.update(failed);
      if (e.retryAfter() != null || !isToBeReplaced(failed, current)) {
        throw e;
      }
      replace(name, current, e);
      return Optional.empty();
    }
    switch (progress) {
      case Progress.Issued(var chain) -> {
        return Optional.of(StoredCertificate.of(directory, order.key(), chain));
      }
      case Progress.Invalid(String reason) -> {
        orders.delete(name);
        throw new OrderException(Kind.REFUSED, reason, null, null);
      }
      case Progress.Gone() -> {
        LOG.log(
            Level.INFO,
            "the certificate authority no longer has the order for "
                + name
                + "; placing a new one");
        orders.delete(name);
      }
      case Progress.Pending(String status) -> {
        Instant now = clock.instant();
        Instant first = before != null && before.status().equals(status) ? before.first() : now;
        pollsByName.put(name, new Polls(status, first, now));
        if (order.failures() != null) {
          orders.update(order.withoutFailures());
        }
        dropIfExpired(name);
      }
    }
    return Optional.empty();
  }

  private OpenOrder place(String name, @Nullable StoredCertificate current)
      throws OrderException, GeneralSecurityException {
    X509Certificate replaced =
        current != null && current.isFrom(directory) ? current.certificate() : null;
    OpenOrder order =
        authority.placeOrder(name, AccountKey.newEcKey(random), replaced, pollAfter(name));
    orders.add(order);
    return order;
  }

  private Consumer<Instant> pollAfter(String name) {
    return until -> waits.extend(name, until, clock.instant());
  }

  private boolean isToBeReplaced(OpenOrder order, @Nullable StoredCertificate current) {
    Instant now = clock.instant();
    OpenOrder.Failures failures = order.failures();
    return failures != null
        && failures.count() >= STUCK_FAILURES
        && failures.since().plus(STUCK_AFTER).isBefore(now)
        && (current == null || current.end().isBefore(now.plus(ENDS_SOON)))
        && !waits.isWaiting(RetryAfterStore.replacement(order.name()), now);
  }

  /** Replaces a stuck order. The old order is kept if a new one cannot be placed. */
  private void replace(String name, @Nullable StoredCertificate current, OrderException failure)
      throws OrderException, GeneralSecurityException {
    OpenOrder order = place(name, current);
    LOG.log(
        Level.WARNING,
        "placed a new order for {0}, because the previous one kept failing: {1}",
        name,
        failure.getMessage());
    Instant now = clock.instant();
    waits.extend(RetryAfterStore.replacement(name), now.plus(REPLACEMENT_INTERVAL), now);
    save(order, current);
  }

  private void save(OpenOrder order, @Nullable StoredCertificate current) throws OrderException {
    try {
      orders.save(order);
    } catch (IOException e) {
      String reason = "the order cannot be saved: " + e.getMessage();
      if (current == null || current.end().isAfter(clock.instant().plus(URGENT))) {
        throw new OrderException(Kind.UNAVAILABLE, reason, e, null);
      }
      LOG.log(Level.WARNING, "{0} expires soon; renewing it even though {1}", order.name(), reason);
    }
  }

  /**
   * Deletes a domain's order if it has expired. Call this method only after polling the order,
   * because an expired order may still have succeeded.
   */
  void dropIfExpired(String name) {
    OpenOrder order = orders.of(name);
    if (order != null && order.expires().isBefore(clock.instant())) {
      LOG.log(Level.INFO, "the order for " + name + " has expired; placing a new one");
      orders.delete(name);
    }
  }

  void withdraw(String name) {
    orders.withdraw(name);
    pollsByName.remove(name);
  }
}
