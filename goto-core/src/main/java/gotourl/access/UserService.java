package gotourl.access;

import static gotourl.concurrent.Blocking.await;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.User.Invitation;
import gotourl.access.User.PersonalKey;
import gotourl.access.UserException.Reason;
import gotourl.owner.Owner;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** Manages users, their passwords and their API keys. Thread-safe; calls block on the store. */
public final class UserService {

  /** An invitation must last until the user reads it, which may be after a holiday weekend. */
  public static final Duration INVITATION_LIFE = Duration.ofDays(7);

  /** A link that replaces an existing password is requested when it is needed. */
  public static final Duration RESET_LIFE = Duration.ofDays(1);

  private final CredentialStore credentials;
  private final Supplier<PasswordPolicy> policy;
  private final UserWriter writer;
  private final UserPasswords passwords;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final boolean keepsLastAdmin;

  UserService(
      CredentialStore credentials,
      Supplier<PasswordPolicy> policy,
      InstantSource clock,
      RandomGenerator random,
      int hashKib) {
    this.policy = policy;
    this.credentials = credentials;
    this.writer = new UserWriter(credentials.users());
    this.passwords = new UserPasswords(random, hashKib);
    this.clock = clock;
    this.random = random;
    this.keepsLastAdmin = false;
  }

  private UserService(UserService other, UserWriter writer, boolean keepsLastAdmin) {
    this.credentials = other.credentials;
    this.policy = other.policy;
    this.writer = writer;
    this.passwords = other.passwords;
    this.clock = other.clock;
    this.random = other.random;
    this.keepsLastAdmin = keepsLastAdmin;
  }

  /** Returns a service that changes a user only if the caller still has access at that moment. */
  public UserService onlyWhile(BooleanSupplier isAuthorized) {
    return new UserService(
        this, new UserWriter(credentials.users(), isAuthorized, writer.isDryRun()), keepsLastAdmin);
  }

  /**
   * Returns a service whose {@link #edit} and {@link #delete} check everything and save nothing.
   */
  public UserService dryRun() {
    return new UserService(
        this, new UserWriter(credentials.users(), writer.isAuthorized(), true), keepsLastAdmin);
  }

  /** Returns a service for one caller. Only the admin secret may remove the last admin. */
  public UserService calledBy(Credential caller) {
    boolean isAdminSecret =
        credentials.all().stream()
            .anyMatch(key -> key.isAdminSecret() && key.credential().number() == caller.number());
    return new UserService(this, writer, !isAdminSecret);
  }

  private boolean keepsAdmin(UserTable users, int number, Optional<User> after) {
    return !keepsLastAdmin || new LastAdminRule(policy).allows(users, number, after);
  }

  /** A user and the token of their new invitation, which is not stored. */
  public record Invited(User user, String token) {}

  /** A new personal API key. This is the only time its value is available. */
  public record CreatedKey(PersonalKey key, ApiKey secret) {}

  public PasswordPolicy policy() {
    return policy.get();
  }

  public UserTable all() {
    return credentials.users().latest();
  }

  public User get(int number) throws UserException {
    return all().find(number).orElseThrow(() -> new UserException(Reason.NO_SUCH_USER));
  }

  /** Creates a user who has no password yet. The caller must have validated the profile. */
  public Invited invite(UserProfile profile) throws UserException {
    requireNoLimitedAdmin(profile);
    String token = SessionStore.randomToken(random);
    return new Invited(
        add(profile, user -> user.invitation = invitation(token, INVITATION_LIFE)), token);
  }

  /**
   * Creates a proxy user before their first request, which then sets their role and groups. The
   * caller must have validated the arguments.
   */
  public User addProxyUser(String name, Set<String> domains) throws UserException {
    String email = ProxyUserWriter.firstProfile(all(), name, Role.VIEWER, List.of()).email();
    return add(
        new UserProfile(name, email, Role.VIEWER, List.of(), false, domains),
        user -> user.identity = Optional.of(ExternalIdentity.ofProxyUser(name)));
  }

  private static void requireNoLimitedAdmin(UserProfile profile) throws UserException {
    if (profile.cap(profile.role()) != profile.role()) {
      throw new UserException(Reason.LIMITED_ADMIN);
    }
  }

  /** Creates a user, to whom {@code signIn} gives a way to sign in. */
  User add(UserProfile profile, UserWriter.Edit signIn) throws UserException {
    if (all().withEmail(profile.email()).isPresent()) {
      throw new UserException(Reason.EMAIL_TAKEN); // The store checks too, but after the claim.
    }
    int number =
        switch (await(credentials.claimNumber())) {
          case CredentialStore.Claimed(int claimed) -> claimed;
          case CredentialStore.Full _ -> throw new UserException(Reason.TOO_MANY_USERS);
          case CredentialStore.Unsaved unsaved -> throw UserException.of(unsaved);
        };
    User.Builder first =
        User.create(number, Owner.newUser(random), profile, now(), newSessionKey(random)).next();
    signIn.apply(first);
    User user = first.buildUnsaved();
    writer.add(user);
    return user;
  }

  /** What creating a new invitation does to the user's account. */
  public enum Reset {
    /** The current password works until the link is used. */
    KEEP,
    /**
     * Revokes the password of a compromised account at once, with everything that it gave access
     * to.
     */
    REVOKE,
    /**
     * Like {@link #REVOKE}, but also enables the user and makes them an admin of all domains. A
     * user who signs in through a provider or proxy keeps that identity.
     */
    RECOVER,
    /**
     * Like {@link #REVOKE}, but also removes the user's identity at a provider. They then count as
     * newly invited, so a provider can claim them by email address.
     */
    RECONNECT
  }

  /** Replaces a user's invitation. */
  public Invited inviteAgain(int number, Reset reset) throws UserException {
    String token = SessionStore.randomToken(random);
    User user =
        writer.update(
            number,
            next -> {
              UserProfile old = next.profile;
              boolean hasPassword = !next.passwordHash.isEmpty();
              if (reset == Reset.RECOVER) {
                next.profile =
                    new UserProfile(old.name(), old.email(), Role.ADMIN, old.groups(), false);
              } else if (old.isDisabled()) {
                throw new UserException(Reason.DISABLED);
              } else if (reset == Reset.RECONNECT
                  && next.identity.filter(ExternalIdentity::isProxy).isEmpty()) {
                next.identity = Optional.empty();
                next.lastSignIn = Optional.empty();
              } else if (next.identity.isPresent()
                  && (!hasPassword
                      || (reset == Reset.KEEP && policy() == PasswordPolicy.SSO_ONLY))) {
                throw new UserException(Reason.SINGLE_SIGN_ON_ONLY);
              }
              if (old.email().isEmpty()) {
                throw new UserException(Reason.NO_EMAIL);
              }
              if (reset != Reset.KEEP) {
                revokeAccess(next);
              }
              next.invitation = invitation(token, isClaimable(next) ? INVITATION_LIFE : RESET_LIFE);
            });
    return new Invited(user, token);
  }

  /**
   * Returns whether an invitation lets an identity provider claim a user by email address. With
   * {@link PasswordPolicy#SSO_ONLY}, a user cannot connect their account with their password.
   */
  boolean isClaimable(User.Builder user) {
    boolean isNew = user.passwordHash.isEmpty() && user.lastSignIn.isEmpty();
    return user.identity.isEmpty() && (isNew || policy() == PasswordPolicy.SSO_ONLY);
  }

  /** Keeps the second factor, which a new password must not bypass. */
  private void revokeAccess(User.Builder user) {
    if (!user.passwordHash.isEmpty()) {
      // Anyone who knew the password could have connected their own identity.
      user.identity = user.identity.filter(ExternalIdentity::isProxy);
    }
    user.passwordHash = "";
    user.passkeys.clear();
    user.keys.clear();
    signOut(user);
  }

  private Optional<Invitation> invitation(String token, Duration life) {
    return Optional.of(new Invitation(SecretHash.ofText(token), now().plus(life)));
  }

  /**
   * Changes a profile, and optionally revokes the password as {@link Reset#REVOKE} does. Disabling
   * a user permanently ends their sessions, keys and invitation.
   */
  public User edit(int number, UnaryOperator<UserProfile> change, boolean revokesPassword)
      throws UserException {
    return writer.update(
        number,
        next -> {
          String email = UserProfile.normalize(next.profile.email());
          UserProfile old = next.profile;
          next.profile = change.apply(old);
          if (next.identity.filter(ExternalIdentity::isProxy).isPresent()
              && (next.profile.role() != old.role()
                  || !next.profile.groups().equals(old.groups()))) {
            throw new UserException(Reason.MANAGED_BY_PROXY);
          }
          requireNoLimitedAdmin(next.profile);
          if (revokesPassword) {
            revokeAccess(next);
          }
          if (!UserProfile.normalize(next.profile.email()).equals(email)) {
            next.invitation = Optional.empty(); // It may have been sent to a mistyped address.
          }
          if (next.profile.isDisabled()) {
            signOut(next);
            next.keys.clear();
          }
        },
        (users, after) -> keepsAdmin(users, number, Optional.of(after)));
  }

  /** Removes the authenticator app and the recovery codes of a user who has lost them. */
  public void resetSecondFactor(int number) throws UserException {
    writer.update(
        number,
        next -> {
          if (next.secondFactor.isEmpty()) {
            throw new UserException(Reason.NO_SECOND_FACTOR);
          }
          next.secondFactor = Optional.empty();
        });
  }

  /** Deletes a user. A proxy user's entry goes first, so that their number is not used again. */
  public void delete(int number) throws UserException {
    boolean isProxyUser = get(number).isProxyUser();
    if (isProxyUser
        && !writer.isDryRun()
        && await(credentials.revoke(number)) instanceof CredentialStore.Unsaved unsaved) {
      throw UserException.of(unsaved);
    }
    // A proxy user returns with their next request, and gets their role from the proxy again.
    writer.delete(number, users -> isProxyUser || keepsAdmin(users, number, Optional.empty()));
  }

  /** Returns the enabled user who has this email address and password. */
  public User verify(String email, String password) throws UserException {
    return verify(all().withEmail(email), password);
  }

  /** Returns the enabled user who has this number and password. */
  public User verify(int number, String password) throws UserException {
    return verify(all().find(number), password);
  }

  private User verify(Optional<User> claimed, String password) throws UserException {
    policy().requirePasswords();
    Optional<User> user = claimed.filter(found -> !found.profile().isDisabled());
    if (!passwords.matches(password, user.map(User::passwordHash).orElse(""))) {
      throw new UserException(Reason.WRONG_PASSWORD);
    }
    return user.orElseThrow();
  }

  /** Returns the user of an invitation, if {@link #accept} would set this password. */
  public User checkInvitation(String token, String password) throws UserException {
    policy().requirePasswords();
    User user = invitedBy(token).orElseThrow(() -> new UserException(Reason.INVALID_INVITATION));
    requireStrong(user.profile(), password);
    return user;
  }

  /** Returns the user of an invitation that has neither expired nor been used. */
  public Optional<User> invitedBy(String token) {
    SecretHash hash = SecretHash.ofText(token);
    return all().withHash(hash).filter(found -> isValid(found.invitation(), hash));
  }

  /**
   * Consumes an invitation and sets the password. This ends all of the user's sessions, passkeys
   * and API keys, because someone else may have had access to the account. The caller must have
   * checked the user's second factor.
   */
  public User accept(String token, String password) throws UserException {
    SecretHash hash = SecretHash.ofText(token);
    User user = checkInvitation(token, password);
    String passwordHash = passwords.hash(password);
    return writer.update(
        user.number(),
        next -> {
          if (!isValid(next.invitation, hash)) {
            throw new UserException(Reason.INVALID_INVITATION);
          }
          revokeAccess(next);
          next.passwordHash = passwordHash;
        });
  }

  public static void requireStrong(UserProfile user, String password) throws UserException {
    if (WeakPasswords.isWeak(password, user)) {
      throw new UserException(Reason.WEAK_PASSWORD);
    }
  }

  private boolean isValid(Optional<Invitation> invitation, SecretHash token) {
    return invitation
        .filter(found -> found.token().equals(token) && now().isBefore(found.expires()))
        .isPresent();
  }

  /** Changes the password of a user whom {@link #verify} returned, and ends all their sessions. */
  public User changePassword(User verified, String password) throws UserException {
    requireStrong(verified.profile(), password);
    String hash = passwords.hash(password);
    return writer.update(
        verified.number(),
        next -> {
          if (!next.sessionKey.equals(verified.sessionKey())) {
            throw new UserException(Reason.WRONG_PASSWORD);
          }
          next.passwordHash = hash;
          signOut(next);
        });
  }

  void signOut(User.Builder user) {
    user.sessionKey = newSessionKey(random);
    user.sessions.clear();
    user.invitation = Optional.empty();
  }

  /** Returns random bytes, so that no text that a client sends has this hash. */
  static SecretHash newSessionKey(RandomGenerator random) {
    byte[] bytes = new byte[SecretHash.BYTES];
    random.nextBytes(bytes);
    return SecretHash.of(bytes);
  }

  /** Creates a personal API key. The caller must have validated the request. */
  public CreatedKey createKey(int number, NewCredential request) throws UserException {
    ApiKey secret = ApiKey.random(random);
    PersonalKey key =
        new PersonalKey(
            secret.hash(),
            request.name(),
            request.scopes(),
            now(),
            Optional.ofNullable(request.expires()),
            Optional.empty());
    writer.update(
        number,
        next -> {
          if (next.profile.isDisabled()) {
            throw new UserException(Reason.DISABLED);
          }
          if (next.keys.size() == User.MAX_KEYS) {
            throw new UserException(Reason.TOO_MANY_KEYS);
          }
          next.keys.add(key);
        });
    return new CreatedKey(key, secret);
  }

  public void revokeKey(int number, String id) throws UserException {
    writer.update(
        number,
        next -> {
          if (!next.keys.removeIf(key -> key.id().equals(id))) {
            throw new UserException(Reason.NO_SUCH_KEY);
          }
        });
  }

  /** Returns the current time, with the precision that is stored. */
  public Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }
}
