package gotourl.access;

import gotourl.access.User.PersonalKey;
import gotourl.owner.Owner;
import java.util.HashSet;
import java.util.Set;

/** Derives a user's permissions from their role and groups. Thread-safe. */
final class UserCredentials {

  private volatile Ownership.Limit memberLimit = Ownership.Limit.CHANGES;

  void showMembersOnlyOwnLinks(boolean isOn) {
    memberLimit = isOn ? Ownership.Limit.CHANGES_AND_READS : Ownership.Limit.CHANGES;
  }

  /** Returns the credential of a session. */
  Credential of(User user) {
    return of(user, user.profile().role().scopes(), true);
  }

  Credential of(User user, PersonalKey key) {
    return of(user, user.profile().role().limit(key.scopes()), false);
  }

  private Credential of(User user, Set<Scope> scopes, boolean isSession) {
    UserProfile profile = user.profile();
    Set<Owner> owners = new HashSet<>(Set.of(user.id()));
    profile.groups().forEach(group -> owners.add(Owner.ofGroup(group)));
    Ownership.Limit limit = profile.role() == Role.MEMBER ? memberLimit : Ownership.Limit.NONE;
    return new Credential(
        user.number(),
        profile.name(),
        scopes,
        CredentialLimits.NONE,
        new Ownership(user.id(), owners, limit),
        isSession);
  }
}
