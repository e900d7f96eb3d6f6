package gotourl.api.message;

import java.time.Duration;

/** Limits the wrong passwords of one request's client, and those for each account. */
public interface PasswordAttempts {

  /** The account of an attempt that counts only towards the limit of its client. */
  long NO_ACCOUNT = -1;

  /** Counts an attempt before it is checked. Returns zero, or the time to wait at a limit. */
  Duration spend(long account);

  /** Refunds an attempt whose password was correct or was not checked. */
  void refund(long account);

  /** Counts an attempt before it is checked, and throws 429 at a limit. */
  default void spendOrRefuse(long account) throws ApiException {
    Duration wait = spend(account);
    if (wait.isPositive()) {
      throw new ApiException(
          Problem.later(
              Problem.TOO_MANY_ATTEMPTS,
              "Too many wrong passwords were entered. Try again in a few minutes.",
              wait.toSeconds() + 1));
    }
  }
}
