package gotourl.transfer;

import gotourl.access.CredentialStore;
import gotourl.concurrent.Retry;
import gotourl.concurrent.Retry.Pause;
import gotourl.link.LinkStore.Unsaved;
import java.time.Duration;
import java.util.Optional;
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
      case Unsaved unsaved when unsaved.cause().isTemporary() -> unsaved.retryAfter();
      case CredentialStore.Unsaved unsaved -> unsaved.retryAfter();
      case Optional<?> failure when failure.isPresent() -> delay(failure.get());
      default -> null;
    };
  }
}
