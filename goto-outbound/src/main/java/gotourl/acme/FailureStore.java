package gotourl.acme;

import static gotourl.acme.RetryAfterStore.ALL;

import gotourl.acme.CertificateManager.Problem;
import gotourl.acme.RetrySchedule.Failure;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Records failed orders and their retry times in a file, so that the backoff survives a restart.
 * This class is not thread-safe, except for {@link #problems}.
 */
final class FailureStore {

  private static final Logger LOG = System.getLogger(CertificateManager.class.getName());
  private static final String FILE = "failures";

  private final FileStore files;
  private final RetrySchedule retries;
  private final RetryAfterStore waits;
  private List<String> served = List.of();
  private volatile List<Problem> problems = List.of();

  FailureStore(FileStore files, RetryAfterStore waits, RandomGenerator random) {
    this.waits = waits;
    this.files = files;
    this.retries = new RetrySchedule(random);
  }

  /** Loads the failures saved before a restart or by other servers. */
  void restore(Instant now) {
    try {
      if (!retries.load(files.read(FILE).orElse(""), now)) {
        LOG.log(Level.WARNING, "the file {0} is damaged; ignoring its invalid lines", FILE);
      }
      publish();
    } catch (IOException e) {
      LOG.log(
          Level.WARNING, "cannot read the record of failed certificate orders: " + e.getMessage());
    }
  }

  /** Sets the served domains and discards the failures of all other domains. */
  void follow(List<String> names) {
    served = names;
    if (retries.forgetUnless(name -> name.equals(ALL) || served.contains(name))) {
      save();
    } else {
      publish();
    }
  }

  Problem fail(String name, OrderException e, Instant now) {
    boolean isAboutName = e.kind() == OrderException.Kind.REFUSED;
    String subject = isAboutName ? name : ALL;
    Instant retryAfter = e.retryAfter();
    if (retryAfter != null) {
      waits.extend(subject, retryAfter, now);
    }
    Failure failure = retries.fail(subject, e.kind(), String.valueOf(e.getMessage()), now);
    if (isAboutName) {
      var _ = retries.succeed(ALL); // The authority is available again.
    }
    save();
    return problem(subject, failure);
  }

  /** Clears a domain's failures after its certificate was issued. */
  void succeed(String name) {
    boolean hadFailed = retries.succeed(name);
    if (retries.succeed(ALL) || hadFailed) {
      save();
    }
  }

  /** Returns whether orders are paused for all domains. */
  boolean isWaiting(Instant now) {
    return isWaiting(ALL, now);
  }

  boolean isWaiting(String name, Instant now) {
    return retries.isWaiting(name, now) || waits.isWaiting(name, now);
  }

  /** Makes all failed orders due for a retry now, unless a Retry-After delay applies. */
  void endPauses(Instant now) {
    retries.endPauses(now);
    save();
  }

  /** Returns the current problems. Thread-safe. */
  List<Problem> problems() {
    return problems;
  }

  private void save() {
    publish();
    try {
      String text = retries.text();
      if (!text.isEmpty()) {
        files.write(FILE, text);
      } else if (files.read(FILE).isPresent()) {
        files.delete(FILE);
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "the file {0} cannot be written: {1}", FILE, e.getMessage());
    }
  }

  private Problem problem(String subject, Failure failure) {
    return new Problem(
        subject.equals(ALL) ? "" : subject,
        failure.reason(),
        waits.postpone(subject, failure.next()));
  }

  private void publish() {
    List<Problem> now = new ArrayList<>();
    retries.of(ALL).ifPresent(failure -> now.add(problem(ALL, failure)));
    for (String name : served) {
      retries.of(name).ifPresent(failure -> now.add(problem(name, failure)));
    }
    problems = List.copyOf(now);
  }
}
