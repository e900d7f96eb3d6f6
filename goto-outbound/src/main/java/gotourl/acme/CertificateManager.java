package gotourl.acme;

import gotourl.acme.CertificateAuthority.RenewalWindow;
import gotourl.acme.OrderException.Kind;
import gotourl.json.Timestamp;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Obtains and renews the certificates for all domains of the server.
 *
 * <p>A domain uses its saved certificate if it has one. Otherwise a certificate is ordered. A
 * certificate is renewed when a third of its lifetime remains, or earlier if the certificate
 * authority (CA) requests it. Failed orders are retried forever with exponential backoff, and the
 * existing certificate stays in use meanwhile.
 *
 * <p>Each domain has its own certificate. Adding or removing a domain, or failing to validate one,
 * therefore does not affect the other domains.
 */
public final class CertificateManager implements AutoCloseable {

  private static final Logger LOG = System.getLogger(CertificateManager.class.getName());

  /** How often the manager checks for new domains. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /**
   * The failure reason for a certificate that is due for renewal as soon as it is issued. Treating
   * this as a failure adds a backoff, which prevents ordering in a loop.
   */
  private static final String DUE =
      "the new certificate is already due for renewal, so the system clock may be wrong";

  /** How long {@link #close} waits for the background thread after aborting its requests. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  private final CertificateAuthority authority;
  private final URI directory;
  private final Supplier<List<String>> names;
  private final FileStore files;
  private final CertificateStore store;
  private final OrderStore orders;
  private final OrderRunner runner;
  private final RenewalTimes renewals;
  private final RetryAfterStore waits;
  private final FailureStore failures;
  private final InstantSource clock;

  private final CountDownLatch closing = new CountDownLatch(1);
  private final AtomicBoolean isRetryWanted = new AtomicBoolean();
  private final AtomicLong issued = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private volatile @Nullable Thread thread;

  // The current domains. Accessed by restore(), and after that only by the background thread.
  private List<String> served = List.of();
  private long revision;

  /**
   * The domains whose last order failed in a way that pauses all orders. The cause may be specific
   * to these domains, so other domains are tried first. Only the background thread uses this set.
   */
  private final Set<String> failedNames = new HashSet<>();

  /**
   * A failure to issue or renew a certificate.
   *
   * @param name the affected host, or an empty string if all are affected
   * @param next the time of the next attempt
   */
  public record Problem(String name, String reason, Instant next) {}

  /**
   * Creates a manager.
   *
   * @param names supplies the hosts that need certificates, most important first, without blocking
   * @param trust supplies the TLS context for connecting to the CA; not called until it is needed
   */
  public CertificateManager(
      AcmeOptions options,
      Supplier<List<String>> names,
      ChallengeResponder responder,
      CertificateInstaller installer,
      FileStore files,
      Callable<SSLContext> trust,
      InstantSource clock,
      SecureRandom random) {
    this(
        new AcmeAuthority(options, files, responder, trust, clock, random),
        options.directory(),
        names,
        installer,
        files,
        clock,
        random);
  }

  CertificateManager(
      CertificateAuthority authority,
      URI directory,
      Supplier<List<String>> names,
      CertificateInstaller installer,
      FileStore files,
      InstantSource clock,
      SecureRandom random) {
    this.authority = authority;
    this.directory = directory;
    this.names = names;
    this.files = files;
    this.orders = new OrderStore(files);
    this.store = new CertificateStore(files, installer, orders::delete);
    this.waits = new RetryAfterStore(files, directory);
    this.runner = new OrderRunner(authority, directory, orders, waits, clock, random);
    this.renewals = new RenewalTimes(random);
    this.failures = new FailureStore(files, waits, random);
    this.clock = clock;
  }

  /** Installs the saved certificates. Call this once, before {@link #start}. */
  public void restore() {
    Instant now = clock.instant();
    revision = files.revision();
    waits.restore(now);
    failures.restore(now);
    follow(names.get());
    store.deleteUnused(served, now);
    orders.deleteUnused(served, now);
  }

  /** Starts the thread that orders certificates when they are due, until {@link #close}. */
  public void start(ThreadFactory threads) {
    Thread started = threads.newThread(this::run);
    thread = started;
    started.start();
  }

  private void run() {
    try {
      boolean more = true;
      while (!closing.await(more ? 0 : idleTime().toMillis(), TimeUnit.MILLISECONDS)) {
        more = stepSafely();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Duration idleTime() {
    return runner.hasActiveOrder(clock.instant()) ? OrderRunner.MIN_POLL_INTERVAL : POLL_INTERVAL;
  }

  /** Runs a step and logs unexpected exceptions, so that a bug does not stop all renewals. */
  private boolean stepSafely() {
    try {
      return step();
    } catch (RuntimeException e) {
      LOG.log(Level.ERROR, "certificate maintenance failed", e);
      return false;
    }
  }

  /** Performs the most urgent task that is due, and returns whether another task may be due. */
  boolean step() {
    Instant now = clock.instant();
    reloadSharedState(now);
    if (isRetryWanted.getAndSet(false)) {
      failures.endPauses(now);
    }
    follow(names.get());
    store.saveAgain(now);
    if (nextOrder(now) != null || nextRenewalInfo(now) != null) {
      return contactAuthority();
    }
    if (!runner.hasActiveOrder(now)) {
      authority.closeIdle();
    }
    return false;
  }

  /** Reloads the certificates, orders and failures that other servers have saved. */
  private void reloadSharedState(Instant now) {
    long current = files.revision();
    if (current != revision) {
      revision = current;
      waits.restore(now);
      failures.restore(now);
      served.forEach(store::restore);
      served.forEach(orders::restore);
    }
  }

  /** Returns the domain to order a certificate for now, or {@code null}. */
  private @Nullable String nextOrder(Instant now) {
    return failures.isWaiting(now) ? null : firstDue(now);
  }

  /**
   * Sends the next due request to the CA, unless another server holds the lock. Returns whether
   * another task may be due.
   */
  private boolean contactAuthority() {
    if (!files.tryLock()) {
      return false;
    }
    try {
      Instant now = clock.instant();
      reloadSharedState(now);
      String toOrder = nextOrder(now);
      String toCheck = toOrder == null ? nextRenewalInfo(now) : null;
      if (toOrder != null) {
        order(toOrder);
      } else if (toCheck != null) {
        fetchRenewalInfo(toCheck, Objects.requireNonNull(store.of(toCheck)));
      }
      return true;
    } finally {
      files.unlock();
    }
  }

  private void follow(List<String> current) {
    if (current.equals(served)) {
      return;
    }
    for (String name : served) {
      if (!current.contains(name)) {
        store.withdraw(name);
        runner.withdraw(name);
        renewals.forget(name);
      }
    }
    for (String name : current) {
      if (!served.contains(name)) {
        store.restore(name);
        orders.restore(name);
      }
    }
    served = List.copyOf(current);
    failures.follow(served);
  }

  /**
   * Returns the next domain to process. Open orders come first, then domains without a certificate,
   * then the most overdue renewal.
   */
  private @Nullable String firstDue(Instant now) {
    String first = firstDue(now, failedNames);
    if (first == null && !failedNames.isEmpty()) {
      failedNames.clear();
      first = firstDue(now, failedNames);
    }
    return first;
  }

  private @Nullable String firstDue(Instant now, Set<String> leftOut) {
    String first = null;
    Instant since = now;
    for (String name : served) {
      Instant due = due(name, now);
      if (!due.isAfter(since)
          && !leftOut.contains(name)
          && !failures.isWaiting(name, now)
          && (first == null || due.isBefore(since))) {
        first = name;
        since = due;
      }
    }
    return first;
  }

  private Instant due(String name, Instant now) {
    StoredCertificate certificate = store.of(name);
    if (runner.open(name, certificate) != null) {
      return runner.isPollDue(name, now) ? Instant.MIN : Instant.MAX;
    }
    return certificate == null || !certificate.isFrom(directory)
        ? Instant.EPOCH
        : renewals.of(name, certificate);
  }

  private void order(String name) {
    StoredCertificate old = store.of(name);
    try {
      StoredCertificate made = runner.advance(name, old).orElse(null);
      if (made != null) {
        store.put(name, made, clock.instant());
        noteIssued(name, made, clock.instant());
      }
    } catch (OrderException e) {
      // A request aborted by shutdown does not count as a failure.
      if (closing.getCount() > 0 || e.retryAfter() != null) {
        fail(name, old, e);
      }
    } catch (GeneralSecurityException | IOException | RuntimeException e) {
      // Back off even if a bug caused the failure. Otherwise certificates would be ordered in a
      // loop.
      String message = "the issued certificate is unusable: " + e.getMessage();
      fail(name, old, new OrderException(Kind.REFUSED, message, e, null));
    }
  }

  private void noteIssued(String name, StoredCertificate made, Instant now) {
    issued.incrementAndGet();
    LOG.log(
        Level.INFO,
        "a certificate was issued for " + name + ", valid until " + Timestamp.of(made.end()));
    // Postpone fetching renewal information, because the certificate was just issued.
    renewals.note(name, made, null, now);
    if (made.renewal().isAfter(now)) {
      failures.succeed(name);
    } else {
      Problem pause = failures.fail(name, new OrderException(Kind.REFUSED, DUE, null, null), now);
      LOG.log(
          Level.WARNING,
          name + ": " + pause.reason() + "; the next attempt is at " + Timestamp.of(pause.next()));
    }
  }

  private void fail(String name, @Nullable StoredCertificate old, OrderException e) {
    failed.incrementAndGet();
    // Reset the session, because stale account data may have caused the failure.
    authority.closeIdle();
    runner.dropIfExpired(name);
    Problem failure = failures.fail(name, e, clock.instant());
    if (e.kind() != Kind.REFUSED) {
      failedNames.add(name);
    }
    LOG.log(
        Level.WARNING,
        "cannot obtain a certificate for "
            + name
            + (old == null ? "" : " to replace the one that expires at " + Timestamp.of(old.end()))
            + ": "
            + failure.reason()
            + "; the next attempt is at "
            + Timestamp.of(failure.next()));
    LOG.log(Level.DEBUG, "details of the failed order for " + name, e);
  }

  /** Returns the domain whose renewal information should be fetched now, or {@code null}. */
  private @Nullable String nextRenewalInfo(Instant now) {
    if (waits.isWaiting(RetryAfterStore.ALL, now)) {
      return null;
    }
    for (String name : served) {
      StoredCertificate certificate = store.of(name);
      if (certificate != null
          && certificate.isFrom(directory)
          && renewals.isToBeAsked(name, certificate, now)
          && !waits.isWaiting(RetryAfterStore.renewalInfo(name), now)) {
        return name;
      }
    }
    return null;
  }

  private void fetchRenewalInfo(String name, StoredCertificate certificate) {
    String subject = RetryAfterStore.renewalInfo(name);
    try {
      RenewalWindow window = authority.renewalWindow(certificate.certificate()).orElse(null);
      Instant askAgain = renewals.note(name, certificate, window, clock.instant());
      if (window != null && window.askAgain() != null) {
        waits.extend(subject, askAgain, clock.instant());
      }
    } catch (OrderException e) {
      // This failure is harmless, because the certificate is still renewed at the default time.
      LOG.log(Level.DEBUG, "cannot fetch renewal information for " + name, e);
      renewals.fail(name, certificate, clock.instant());
      Instant until = e.retryAfter();
      if (until != null) {
        waits.extend(
            e.kind() == Kind.REFUSED ? subject : RetryAfterStore.ALL, until, clock.instant());
      }
    }
  }

  /**
   * Schedules failed orders to be retried within a few seconds, unless the certificate authority
   * has sent a Retry-After header. This method is thread-safe.
   */
  public void retryNow() {
    isRetryWanted.set(true);
  }

  /** Returns the current problems. Thread-safe. */
  public List<Problem> problems() {
    return failures.problems();
  }

  /** Returns the number of certificates issued since startup. Thread-safe. */
  public long issued() {
    return issued.get();
  }

  /** Returns the number of failed orders since startup. Thread-safe. */
  public long failed() {
    return failed.get();
  }

  /** Aborts the current request. Open orders are resumed after the next start. */
  @Override
  public void close() {
    closing.countDown();
    authority.close();
    Thread running = thread;
    if (running != null) {
      try {
        boolean _ = running.join(STOP_TIMEOUT);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
