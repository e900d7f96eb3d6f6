package gotourl.access;

import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Stores users. Implementations are thread-safe. Stages may complete on a thread that must not
 * block. A saved change is durable regardless of {@code -sync}.
 */
public interface UserStore {

  /** Returns all users. A change on another server appears within a second. Never blocks. */
  UserTable table();

  /** Like {@link #table}, but includes every change that any server has confirmed. May block. */
  default UserTable latest() {
    return table();
  }

  /**
   * Saves a user, unless {@link UserTable#refusal} objects. The revision must follow the stored
   * one. A new user has revision 1, and a number that no credential has or will have.
   *
   * @param keepsAdmin gets the users that the change applies to, and can refuse it with {@link
   *     Refused#LAST_ADMIN}. It may run several times, and must not block.
   */
  CompletionStage<Outcome> put(PackedUser user, Predicate<UserTable> keepsAdmin);

  default CompletionStage<Outcome> put(PackedUser user) {
    return put(user, _ -> true);
  }

  CompletionStage<Outcome> delete(int number, Predicate<UserTable> keepsAdmin);

  default CompletionStage<Outcome> delete(int number) {
    return delete(number, _ -> true);
  }

  sealed interface Outcome permits Done, Failure {}

  /** The reason why a change was not confirmed. */
  sealed interface Failure extends Outcome permits Refused, CredentialStore.Unsaved {}

  record Done() implements Outcome {}

  enum Refused implements Failure {
    /** The user has been changed or deleted since this revision was read. */
    OUTDATED,
    EMAIL_TAKEN,
    LAST_ADMIN,
    /** Another user has this ID or this external identity. */
    IDENTITY_TAKEN,
    /** The change would exceed a limit of {@link UserTable}. */
    FULL,
    /** The user to delete does not exist. */
    MISSING
  }
}
