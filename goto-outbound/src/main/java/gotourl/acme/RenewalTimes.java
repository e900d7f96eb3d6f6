package gotourl.acme;

import gotourl.acme.CertificateAuthority.RenewalWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to renew certificates: when a third of their lifetime remains, or earlier if the
 * certificate authority (CA) asks for it, for example before revoking them (RFC 9773).
 */
final class RenewalTimes {

  /**
   * The default interval for fetching renewal information. The certificate authority can request a
   * different interval, within the limits below.
   */
  private static final Duration ASK_EVERY = Duration.ofHours(6);

  private static final Duration MIN_ASK_EVERY = Duration.ofMinutes(1);
  private static final Duration MAX_ASK_EVERY = Duration.ofDays(1);

  /** The latest renewal information. {@code chosen} is a random time in the window. */
  private record Answer(
      StoredCertificate of,
      @Nullable RenewalWindow window,
      @Nullable Instant chosen,
      Instant askAgain) {}

  /** How long all requests for renewal information are paused after such a request fails. */
  private static final Duration QUIET_AFTER_FAILURE = Duration.ofHours(1);

  private final Map<String, Answer> answers = new HashMap<>();
  private final RandomGenerator random;
  private Instant quietUntil = Instant.MIN;

  RenewalTimes(RandomGenerator random) {
    this.random = random;
  }

  Instant of(String name, StoredCertificate certificate) {
    Answer answer = answer(name, certificate);
    Instant chosen = answer == null ? null : answer.chosen();
    Instant usual = certificate.renewal();
    return chosen != null && chosen.isBefore(usual) ? chosen : usual;
  }

  /** Returns whether it is time to fetch the renewal information for this certificate. */
  boolean isToBeAsked(String name, StoredCertificate certificate, Instant now) {
    Answer answer = answer(name, certificate);
    return isDue(quietUntil, QUIET_AFTER_FAILURE, now)
        && (answer == null || isDue(answer.askAgain(), MAX_ASK_EVERY, now));
  }

  /** A time beyond the longest wait is also due, because the clock must have been set back. */
  private static boolean isDue(Instant time, Duration longest, Instant now) {
    return !now.isBefore(time) || time.isAfter(now.plus(longest));
  }

  /** Returns the renewal information, unless it belongs to an earlier certificate. */
  private @Nullable Answer answer(String name, StoredCertificate certificate) {
    Answer answer = answers.get(name);
    return answer != null && answer.of().equals(certificate) ? answer : null;
  }

  /**
   * Records the suggested renewal window, which may be {@code null}, and returns the time at which
   * to fetch the window again.
   */
  Instant note(
      String name, StoredCertificate certificate, @Nullable RenewalWindow window, Instant now) {
    Answer before = answer(name, certificate);
    Instant askAgain = window == null ? null : window.askAgain();
    if (askAgain == null) {
      askAgain = now.plus(ASK_EVERY);
    } else if (askAgain.isBefore(now.plus(MIN_ASK_EVERY))) {
      askAgain = now.plus(MIN_ASK_EVERY);
    } else if (askAgain.isAfter(now.plus(MAX_ASK_EVERY))) {
      askAgain = now.plus(MAX_ASK_EVERY);
    }
    Instant chosen =
        before != null && Objects.equals(limits(before.window()), limits(window))
            ? before.chosen()
            : choose(window);
    answers.put(name, new Answer(certificate, window, chosen, askAgain));
    return askAgain;
  }

  /**
   * Records a failed request for renewal information. Any previously fetched renewal window stays
   * valid, and other certificates are checked before this one is retried.
   */
  void fail(String name, StoredCertificate certificate, Instant now) {
    quietUntil = now.plus(QUIET_AFTER_FAILURE);
    Answer before = answer(name, certificate);
    RenewalWindow window = before == null ? null : before.window();
    Instant chosen = before == null ? null : before.chosen();
    answers.put(name, new Answer(certificate, window, chosen, now.plus(ASK_EVERY)));
  }

  void forget(String name) {
    answers.remove(name);
  }

  private static List<Instant> limits(@Nullable RenewalWindow window) {
    return window == null ? List.of() : List.of(window.start(), window.end());
  }

  /** Chooses a random time in the window, so that not all clients renew at once. */
  private @Nullable Instant choose(@Nullable RenewalWindow window) {
    if (window == null) {
      return null;
    }
    long millis = Duration.between(window.start(), window.end()).toMillis();
    return millis <= 0 ? window.start() : window.start().plusMillis(random.nextLong(millis));
  }
}
