package gotourl.transfer;

import gotourl.access.CredentialStore;
import gotourl.concurrent.Retry;
import gotourl.concurrent.Retry.Pause;
import gotourl.link.LinkStore.Unsaved;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Retry policy for a store that temporarily cannot save. */
public final class SaveRetry {

  /** The maximum number of attempts. With one-second pauses, they take about a minute. */
  static final int MAX_TRIES = 60;

  static final Duration MAX_PAUSE = Duration.ofSeconds(1);

  private SaveRetry() {}

  public static Retry with(Pause pause) {
    return new Retry(MAX_TRIES, time -> pause.of(time.compareTo(MAX_PAUSE) < 0 ? time : MAX_PAUSE));
  }

  /** Returns the pause that a store asks for, or null if it has saved, refused or been closed. */
  public static @Nullable Duration delay(Object outcome) {
    return switch (outcome) {
      case Unsaved unsaved
          when !isRefusal(unsaved)
              && unsaved.cause() != Unsaved.Cause.CLOSED
              && unsaved.cause() != Unsaved.Cause.SUPERSEDED ->
          unsaved.retryAfter();
      case CredentialStore.Unsaved unsaved -> unsaved.retryAfter();
      default -> null;
    };
  }

  /** Returns whether the store refuses this particular change, so that a job can skip it. */
  static boolean isRefusal(Unsaved unsaved) {
    return switch (unsaved.cause()) {
      case QUEUE_FULL, DISK, UNREACHABLE, UNCONFIRMED, CONFLICTS, SUPERSEDED, CLOSED -> false;
      case DAMAGE,
          NEWER_VERSION,
          RETRY_KEYS_FULL,
          DOMAIN,
          DOUBLE_REMOVAL,
          TOO_LARGE,
          TOO_MANY_TAGS,
          DOCUMENTS_FULL ->
          true;
    };
  }
}
