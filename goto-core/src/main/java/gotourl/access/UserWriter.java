package gotourl.access;

import static gotourl.concurrent.Blocking.await;

import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Saves changes to users, and repeats a change if another one came first. Calls block.
 *
 * @param isAuthorized is checked after the user has been read. A request that changes its own user
 *     therefore cannot succeed after a change that has revoked its access.
 * @param isDryRun whether changes are only checked
 */
record UserWriter(UserStore store, BooleanSupplier isAuthorized, boolean isDryRun) {

  /** The limit on conflicts, each of which means that another change of the user has succeeded. */
  private static final int MAX_ATTEMPTS = 20;

  UserWriter(UserStore store) {
    this(store, () -> true, false);
  }

  /** A change, which may be applied several times. */
  interface Edit {
    void apply(User.Builder next) throws UserException;
  }

  void add(User user) throws UserException {
    require(put(user, _ -> true));
  }

  User update(int number, Edit edit) throws UserException {
    return update(number, edit, (_, _) -> true);
  }

  /** Saves a change if {@code keepsAdmin} accepts the stored users and the changed one. */
  User update(int number, Edit edit, BiPredicate<UserTable, User> keepsAdmin) throws UserException {
    for (int attempt = 1; ; attempt++) {
      User.Builder next =
          store
              .latest()
              .find(number)
              .orElseThrow(() -> new UserException(UserException.Reason.NO_SUCH_USER))
              .next();
      if (!isAuthorized.getAsBoolean()) {
        throw new UserException(UserException.Reason.ACCESS_LOST);
      }
      edit.apply(next);
      User user = next.build();
      UserStore.Outcome outcome = put(user, users -> keepsAdmin.test(users, user));
      if (outcome != UserStore.Refused.OUTDATED || attempt == MAX_ATTEMPTS) {
        require(outcome);
        return user;
      }
    }
  }

  void delete(int number, Predicate<UserTable> keepsAdmin) throws UserException {
    require(
        isDryRun
            ? outcomeOf(store.latest().deletionRefusal(number, keepsAdmin))
            : await(store.delete(number, keepsAdmin)));
  }

  private UserStore.Outcome put(User user, Predicate<UserTable> keepsAdmin) {
    if (!PackedUser.fits(user)) {
      return UserStore.Refused.FULL;
    }
    return isDryRun
        ? outcomeOf(store.latest().refusal(PackedUser.of(user), keepsAdmin))
        : await(store.put(PackedUser.of(user), keepsAdmin));
  }

  private static UserStore.Outcome outcomeOf(Optional<UserStore.Refused> refusal) {
    return refusal.isPresent() ? refusal.get() : new UserStore.Done();
  }

  private static void require(UserStore.Outcome outcome) throws UserException {
    if (outcome instanceof UserStore.Failure failure) {
      throw UserException.of(failure);
    }
  }
}
