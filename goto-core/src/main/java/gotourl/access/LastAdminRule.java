package gotourl.access;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps a change from leaving the server without an admin who can sign in. The store applies it
 * together with the change, so that two admins cannot remove each other at the same time.
 */
record LastAdminRule(Supplier<PasswordPolicy> policy) {

  /** Returns whether a user may be changed. {@code after} is empty for a deletion. */
  boolean allows(UserTable users, int number, Optional<User> after) {
    return users.find(number).filter(this::isAdmin).isEmpty()
        || after.filter(this::isAdmin).isPresent()
        || users
            .after(0)
            .filter(other -> other.number() != number)
            .map(PackedUser::unpack)
            .anyMatch(this::isAdmin);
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
