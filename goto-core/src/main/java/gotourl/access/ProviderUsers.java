package gotourl.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.SignOnException.Reason;
import gotourl.access.SignUpRules.ProviderProfile;
import gotourl.crypto.Hmac;
import gotourl.owner.Owner;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds, creates and updates the accounts of an identity provider's users. Thread-safe; calls block
 * on the store.
 *
 * <p>A provider can claim an invited user by email address only if it has verified the address, the
 * invitation has not expired, and the user has never signed in (or a reset allows it). An
 * unverified address is never stored. If another user has a new address, the old one is kept.
 * Access and role are decided with all groups, even if not all of them can be stored.
 */
public final class ProviderUsers {

  private static final Pattern TICKET = Pattern.compile("(\\d{1,9})-(\\d{1,12})-[\\w-]+");

  private final UserService users;
  private final UserWriter writer;
  private final SignUpRules rules;
  private final ExternalUserListener listener;
  private final RefusedUserLog log;

  ProviderUsers(
      UserService users,
      UserStore store,
      SignUpRules rules,
      ExternalUserListener listener,
      InstantSource clock) {
    this.listener = listener;
    this.users = users;
    this.writer = new UserWriter(store);
    this.rules = rules;
    this.log = new RefusedUserLog(clock);
  }

  /** Returns the up-to-date account of a user whom the provider has just authenticated. */
  public User admit(ProviderProfile claimed) throws SignOnException, UserException {
    requireAllowed(claimed);
    UserTable table = users.all();
    Optional<User> known = table.withIdentity(claimed.identity());
    if (known.isPresent()) {
      return refresh(known.get(), claimed);
    }
    Optional<User> sameEmail = table.withEmail(emailOf(claimed));
    return sameEmail.isPresent() ? acceptInvitation(sameEmail.get(), claimed) : signUp(claimed);
  }

  private void requireAllowed(ProviderProfile claimed) throws SignOnException {
    Optional<String> objection = rules.objection(claimed);
    if (objection.isPresent()) {
      throw new SignOnException(Reason.NOT_ALLOWED, claimed + " " + objection.get());
    }
  }

  private User refresh(User user, ProviderProfile claimed) throws UserException {
    if (user.profile().isDisabled()) {
      throw new UserException(UserException.Reason.DISABLED);
    }
    if (merge(user.profile(), claimed).equals(user.profile())) {
      return user;
    }
    return update(user, claimed, next -> next.identity.equals(user.identity()));
  }

  /** This is the only case in which an email address selects an account. */
  private User acceptInvitation(User user, ProviderProfile claimed)
      throws SignOnException, UserException {
    if (!isInvited(user.next(), claimed)) {
      throw new SignOnException(
          user.profile().isDisabled() ? Reason.DISABLED : Reason.EMAIL_TAKEN,
          "%s has the email address of user %d, who is not waiting for a first sign-in"
              .formatted(claimed, user.number()));
    }
    return update(user, claimed, next -> isInvited(next, claimed));
  }

  private boolean isInvited(User.Builder user, ProviderProfile claimed) {
    return users.isClaimable(user)
        && user.invitation.filter(found -> users.now().isBefore(found.expires())).isPresent()
        && isSameEmail(user.profile.email(), emailOf(claimed));
  }

  private User signUp(ProviderProfile claimed) throws SignOnException, UserException {
    if (!rules.allowsSignUp()) {
      String hint = emailOf(claimed).isEmpty() ? ", or has no verified email address" : "";
      throw new SignOnException(Reason.NOT_ALLOWED, claimed + " has not been invited" + hint);
    }
    String name =
        nameOf(emailOf(claimed)).or(() -> nameOf(claimed.identity().subject())).orElse("User");
    UserProfile profile = merge(new UserProfile(name, "", rules.defaultRole(), false), claimed);
    User added = users.add(profile, user -> user.identity = Optional.of(claimed.identity()));
    listener.saved(Optional.empty(), added);
    return added;
  }

  /**
   * Returns a ticket for {@link #connect}, for a user whose password has just been verified. It is
   * signed with the user's session key, so that every server can verify it without storing it. A
   * new password or a new identity invalidates it.
   */
  public static String ticket(User verified, Instant expires) {
    String claim = verified.number() + "-" + expires.getEpochSecond();
    String identity = verified.identity().map(ExternalIdentity::toString).orElse("");
    byte[] signature =
        Hmac.sign(
            verified.sessionKey().bytes(), ("connect " + claim + " " + identity).getBytes(UTF_8));
    return claim + "-" + Base64.getUrlEncoder().withoutPadding().encodeToString(signature);
  }

  /** Connects the account that a {@link #ticket} names to an identity. */
  public User connect(String ticket, ProviderProfile claimed)
      throws SignOnException, UserException {
    User user =
        holderOf(ticket)
            .orElseThrow(() ->
                new SignOnException(
                    Reason.EXPIRED, "the request to connect " + claimed + " is no longer valid"));
    requireAllowed(claimed);
    return update(
        user,
        claimed,
        next -> next.sessionKey.equals(user.sessionKey()) && next.identity.equals(user.identity()));
  }

  private Optional<User> holderOf(String ticket) {
    Matcher parts = TICKET.matcher(ticket);
    if (!parts.matches()) {
      return Optional.empty();
    }
    Instant expires = Instant.ofEpochSecond(Long.parseLong(parts.group(2)));
    return users
        .all()
        .find(Integer.parseInt(parts.group(1)))
        .filter(user ->
            users.now().isBefore(expires)
                && MessageDigest.isEqual(
                    ticket(user, expires).getBytes(UTF_8), ticket.getBytes(UTF_8)));
  }

  /**
   * Saves the identity and the profile, unless a concurrent change makes the account ineligible.
   */
  private User update(User user, ProviderProfile claimed, Predicate<User.Builder> isEligible)
      throws UserException {
    User saved =
        writer.update(
            user.number(),
            next -> {
              if (next.profile.isDisabled()) {
                throw new UserException(UserException.Reason.DISABLED);
              }
              if (!isEligible.test(next)) {
                throw new UserException(UserException.Reason.BUSY);
              }
              UserProfile profile = merge(next.profile, claimed);
              if (next.identity.isEmpty() || !isSameEmail(next.profile.email(), profile.email())) {
                next.invitation = Optional.empty();
              }
              if (next.identity.isEmpty() && users.policy() == PasswordPolicy.SSO_ONLY) {
                users.signOut(next); // Otherwise the sessions of the password would work again.
              }
              next.identity = Optional.of(claimed.identity());
              next.profile = profile;
            });
    listener.saved(Optional.of(user), saved);
    return saved;
  }

  /** Applies the provider's values to a profile, and logs those that cannot be stored. */
  private UserProfile merge(UserProfile stored, ProviderProfile claimed) {
    Role role = rules.roleOf(claimed).orElse(stored.role());
    if (stored.cap(role) != role) {
      warn(claimed, "is an editor instead of an admin, because they are limited to domains");
    }
    return new UserProfile(
        nameOf(claimed.name()).orElse(stored.name()),
        mergeEmail(stored.email(), claimed),
        stored.cap(role),
        claimed
            .groups()
            .map(all -> mergeGroups(stored.groups(), all, claimed))
            .orElse(stored.groups()),
        stored.isDisabled(),
        stored.domains());
  }

  private String mergeEmail(String stored, ProviderProfile claimed) {
    String email = emailOf(claimed);
    if (email.isEmpty()) {
      if (!claimed.verifiedEmail().isEmpty()) {
        warn(claimed, "has an invalid email address, which is ignored");
      }
      return stored;
    }
    if (!isSameEmail(stored, email) && users.all().withEmail(email).isPresent()) {
      warn(claimed, "keeps their previous email address, because another user has the new one");
      return stored;
    }
    return email;
  }

  /** Over the limit, prefers the groups in the settings, and then those that the user has. */
  private List<String> mergeGroups(List<String> stored, Set<String> all, ProviderProfile claimed) {
    List<String> kept =
        all.stream()
            .filter(Owner::isGroupName)
            .sorted(
                Comparator.comparing((String group) -> !rules.mentions(group))
                    .thenComparing(group -> !stored.contains(group))
                    .thenComparing(Comparator.naturalOrder()))
            .limit(UserProfile.MAX_GROUPS)
            .toList();
    if (kept.size() < all.size()) {
      warn(
          claimed,
          "has %d groups, of which %d are ignored: a user can have %d groups, with names of 1 to %d printable characters"
              .formatted(
                  all.size(),
                  all.size() - kept.size(),
                  UserProfile.MAX_GROUPS,
                  Owner.MAX_GROUP_LENGTH));
    } else if (all.isEmpty() && !stored.isEmpty()) {
      warn(claimed, "loses all groups, because the provider sent none; see -oidc-groups-claim");
    }
    return kept;
  }

  private void warn(ProviderProfile claimed, String message) {
    log.log("single sign-on: " + claimed + " " + message);
  }

  /** Turns a text into a valid name by shortening it and replacing its control characters. */
  private static Optional<String> nameOf(String text) {
    int[] name =
        text.strip()
            .codePoints()
            .map(c -> Character.isISOControl(c) ? ' ' : c)
            .limit(NewCredential.MAX_NAME_LENGTH)
            .toArray();
    return Optional.of(new String(name, 0, name.length).strip()).filter(UserProfile::isName);
  }

  private static String emailOf(ProviderProfile claimed) {
    return UserProfile.isEmail(claimed.verifiedEmail()) ? claimed.verifiedEmail() : "";
  }

  private static boolean isSameEmail(String one, String other) {
    return UserProfile.normalize(one).equals(UserProfile.normalize(other));
  }
}
