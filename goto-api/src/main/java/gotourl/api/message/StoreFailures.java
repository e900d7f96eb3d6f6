package gotourl.api.message;

import gotourl.access.CredentialStore;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.click.QueryBudget.QueryTooLargeException;
import gotourl.link.DocumentStore;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.UnreachableException;
import gotourl.link.field.LinkField;
import java.time.Duration;
import java.util.concurrent.CompletionException;

/**
 * Creates the responses for searches that have failed and changes that the store has not confirmed.
 */
public final class StoreFailures {

  private StoreFailures() {}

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

  /** Returns the page, or throws 503 if the search has failed. */
  public static LinkStore.Page orThrow(LinkStore.Listed listed) throws ApiException {
    return switch (listed) {
      case LinkStore.Page page -> page;
      case Unlisted why -> throw failure(why);
    };
  }

  /** Returns the 503 error for a search that has failed. */
  public static ApiException failure(Unlisted why) {
    return new ApiException(
        Problem.later(
            Problem.BUSY,
            "The links cannot be listed: " + why.reason().message() + ".",
            why.retryAfter().toSeconds()));
  }

  public static ApiResponse of(Unlisted unlisted) {
    return failure(unlisted).response();
  }

  /** Throws unless a share or a UTM template was saved or deleted. */
  public static void requireDone(DocumentStore.Outcome outcome) throws ApiException {
    switch (outcome) {
      case DocumentStore.Done _ -> {}
      case DocumentStore.NoRoom _ ->
          throw new ApiException(
              Problem.NO_ROOM,
              "The server has no room for more shares and UTM templates. Delete some that you no longer need.");
      case Unsaved unsaved -> throw new ApiException(of(unsaved));
    }
  }

  public static ApiResponse of(Unsaved unsaved) {
    return of(unsaved, "Check whether it took effect before you repeat it.");
  }

  /** Returns the response to a failed change. The advice is given if its outcome is unknown. */
  public static ApiResponse of(Unsaved unsaved, String advice) {
    LinkField refused =
        switch (unsaved.cause()) {
          case TOO_MANY_TAGS -> LinkField.TAGS;
          case TOO_LARGE -> LinkField.EXPIRED_URL;
          default -> null;
        };
    if (refused != null) {
      return FieldError.value(refused.label(), "is not allowed: " + unsaved.cause().message())
          .response();
    }
    return unsaved.mayBeSaved()
        ? outcomeUnknown(unsaved.cause().message(), advice, unsaved.retryAfter())
        : notSaved(unsaved.cause().message(), unsaved.retryAfter());
  }

  /** Returns the error for a query that a store cannot answer, and rethrows any other failure. */
  public static ApiException ofQuery(RuntimeException failure) {
    return switch (failure) {
      case QueryTooLargeException e ->
          new ApiException(Problem.REFUSED, String.valueOf(e.getMessage()));
      case UnsupportedQueryException e -> new ApiException(Problem.NOT_SUPPORTED, e.reason());
      case UnreachableException _, CompletionException _ -> new ApiException(unreachable(failure));
      default -> throw failure;
    };
  }

  /** Returns 503 if the cluster is unreachable, and rethrows any other failure. */
  public static ApiResponse unreachable(RuntimeException failure) {
    return UnreachableException.in(failure)
        .map(found ->
            Problem.later(
                Problem.BUSY,
                "The database cannot be reached right now. Try again in a moment.",
                found.retryAfter().toSeconds()))
        .orElseThrow(() -> failure);
  }
}
