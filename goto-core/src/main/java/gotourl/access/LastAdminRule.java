package gotourl.access;

import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Keeps a change from leaving the server without an admin who can sign in. Thread-safe. */
final class LastAdminRule {

  /** Keeps two admins from removing each other at the same time on one server. */
  private final Lock changing = new ReentrantLock(true);

  private final UserStore store;
  private final Supplier<PasswordPolicy> policy;

  LastAdminRule(UserStore store, Supplier<PasswordPolicy> policy) {
    this.store = store;
    this.policy = policy;
  }

  /** A change that calls {@link #check} and then saves a user. */
  interface CheckedChange<T> {
    T run() throws UserException;
  }

  <T> T exclusively(CheckedChange<T> change) throws UserException {
    changing.lock();
    try {
      return change.run();
    } finally {
      changing.unlock();
    }
  }

  /** Throws if this change would remove the last admin. {@code after} is empty for a deletion. */
  void check(User before, Optional<User> after) throws UserException {
    if (isAdmin(before)
        && after.filter(this::isAdmin).isEmpty()
        && store
            .latest()
            .after(0)
            .filter(other -> other.number() != before.number())
            .map(PackedUser::unpack)
            .noneMatch(this::isAdmin)) {
      throw new UserException(UserException.Reason.LAST_ADMIN);
    }
  }

  /** An invitation does not count, because its link may be lost or may expire. */
  private boolean isAdmin(User user) {
    UserProfile profile = user.profile();
    return profile.cap(profile.role()) == Role.ADMIN
        && !profile.isDisabled()
        && (user.identity().isPresent()
            || (user.hasPassword() && policy.get() != PasswordPolicy.SSO_ONLY));
  }
}
