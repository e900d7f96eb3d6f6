package gotourl.http.api.message;

import gotourl.access.CredentialStore;
import java.time.Duration;

/** Creates the responses for changes that the store has not confirmed. */
public final class WriteFailures {

  private WriteFailures() {}

  /** Returns the response to a failed change. The advice is given if its outcome is unknown. */
  public static ApiResponse of(CredentialStore.Unsaved unsaved, String advice) {
    return unsaved.mayBeSaved()
        ? outcomeUnknown(unsaved.reason(), advice, unsaved.retryAfter())
        : notSaved(unsaved.reason(), unsaved.retryAfter());
  }

  public static ApiResponse notSaved(String reason, Duration retryAfter) {
    return Problem.later(
        Problem.NOT_SAVED, "The change was not saved: " + reason + ".", retryAfter.toSeconds());
  }

  public static ApiResponse outcomeUnknown(String reason, String advice, Duration retryAfter) {
    return Problem.later(
        Problem.OUTCOME_UNKNOWN,
        "The change may have been saved, but " + reason + ". " + advice,
        retryAfter.toSeconds());
  }
}
