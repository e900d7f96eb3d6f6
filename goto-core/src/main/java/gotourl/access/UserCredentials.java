package gotourl.access;

import gotourl.access.Ownership.Limit;
import gotourl.access.User.PersonalKey;
import gotourl.owner.Owner;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Derives a user's permissions from their role and groups, or from {@link UserScopes} if they are a
 * proxy user. Thread-safe.
 */
final class UserCredentials {

  private volatile Limit memberLimit = Limit.CHANGES;
  private volatile UserScopes proxyScopes = UserScopes.STANDARD;
  private volatile PasswordPolicy policy = PasswordPolicy.ALLOWED;

  PasswordPolicy policy() {
    return policy;
  }

  void setPolicy(PasswordPolicy policy) {
    this.policy = policy;
  }

  void showMembersOnlyOwnLinks(boolean isOn) {
    memberLimit = isOn ? Limit.CHANGES_AND_READS : Limit.CHANGES;
  }

  UserScopes proxyScopes() {
    return proxyScopes;
  }

  void setProxyScopes(UserScopes scopes) {
    proxyScopes = scopes;
  }

  /**
   * Returns the credential of a session, which may have no scopes. A proxy user has a password only
   * after being recovered, which must work whatever the scopes file says.
   */
  Credential of(User user) {
    Grant grant = user.hasPassword() ? Grant.of(user.profile().role()) : grantOf(user);
    return of(user, user.profile().groups(), grant, true);
  }

  Credential of(User user, PersonalKey key) {
    Grant grant = Grant.of(key.scopes()).intersection(grantOf(user));
    return of(user, user.profile().groups(), grant, false);
  }

  private Grant grantOf(User user) {
    Optional<ExternalIdentity> proxy = user.identity().filter(ExternalIdentity::isProxy);
    return proxy.isPresent()
        ? proxyScopes.ofStored(proxy.get().subject(), user.profile().groups())
        : Grant.of(user.profile().role());
  }

  Credential of(User user, List<String> groups, Grant granted, boolean isSession) {
    Grant grant = granted.cappedFor(user.profile());
    return new Credential(
        user.number(),
        user.profile().name(),
        grant.scopes(),
        user.profile().limits(),
        ownership(user.id(), groups, grant),
        isSession);
  }

  /** Returns the credential of a proxy user who has not been saved, and therefore has no ID. */
  Credential ofUnsaved(int number, UserProfile profile, Grant granted) {
    Grant grant = granted.cappedFor(profile);
    return new Credential(
        number,
        profile.name(),
        grant.scopes(),
        profile.limits(),
        ownership(Owner.NONE, profile.groups(), grant),
        false);
  }

  private Ownership ownership(Owner user, List<String> groups, Grant grant) {
    Set<Owner> owners = new HashSet<>();
    if (!user.isNone()) {
      owners.add(user);
    }
    groups.forEach(group -> owners.add(Owner.ofGroup(group)));
    Limit limit = grant.limit() == Limit.CHANGES_AND_READS ? memberLimit : grant.limit();
    return new Ownership(user, owners, limit);
  }
}
