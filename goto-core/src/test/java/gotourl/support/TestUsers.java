package gotourl.support;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.ExternalIdentity;
import gotourl.access.Passkey;
import gotourl.access.Role;
import gotourl.access.Scope;
import gotourl.access.SecondFactor;
import gotourl.access.User;
import gotourl.access.UserProfile;
import gotourl.owner.Owner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/** Creates users for tests. */
public final class TestUsers {

  /** A well-formed hash that matches no known password. */
  public static final String PASSWORD_HASH =
      "$argon2id$v=19$m=19456,t=2,p=1$" + "A".repeat(22) + "$" + "A".repeat(43);

  private static final Instant TIME = Instant.parse("2026-11-23T12:00:00Z");

  /**
   * A sample second factor for sign-in, with all ten recovery codes. Its fields have distinct
   * values, so that a test notices if two fields are swapped.
   */
  public static final SecondFactor SECOND_FACTOR =
      new SecondFactor(
          "0123456789".repeat(4),
          59_000_000,
          3,
          TIME,
          IntStream.range(0, 10).mapToObj(i -> SecretHash.ofText("code" + i)).toList());

  private TestUsers() {}

  /** Returns a new editor who has a password, a remembered session and an API key. */
  public static User user(int number, String email) {
    Instant created = TIME.plusMillis(email.hashCode());
    return new User(
        number,
        Owner.newUser(new Random(email.hashCode())),
        1,
        new UserProfile("User " + number, email, Role.EDITOR, false),
        Optional.empty(),
        created,
        Optional.of(created),
        PASSWORD_HASH,
        Optional.empty(),
        Optional.empty(),
        SecretHash.ofText("session key of " + email),
        List.of(
            new User.RememberedSession(
                SecretHash.ofText("session of " + email), "Firefox", "Linux", created, created)),
        List.of(
            new User.PersonalKey(
                SecretHash.ofText("key of " + email),
                "laptop",
                Set.of(Scope.READ, Scope.WRITE),
                created,
                Optional.of(created.plusSeconds(60)),
                Optional.of(created))),
        List.of());
  }

  /** Returns a user of single sign-on who has groups and a passkey, but no email or password. */
  public static User external(int number, ExternalIdentity identity) {
    User.Builder user = user(number, identity.subject()).next();
    user.profile =
        new UserProfile("User " + number, "", Role.MEMBER, List.of("ops", "staff"), false);
    user.identity = Optional.of(identity);
    user.passwordHash = "";
    user.passkeys.add(new Passkey("AAEC", "phone", "AwQF", 7, true, TIME, Optional.of(TIME)));
    return user.buildUnsaved();
  }

  /** Returns the next revision of a user, with another email address. */
  public static User withEmail(User user, String email) {
    User.Builder next = user.next();
    next.profile = new UserProfile(next.profile.name(), email, next.profile.role(), false);
    return next.build();
  }

  /** Returns the next revision of a user, who is limited to these domains. */
  public static User limited(User user, String... domains) {
    User.Builder next = user.next();
    UserProfile old = user.profile();
    next.profile =
        new UserProfile(
            old.name(), old.email(), old.role(), old.groups(), old.isDisabled(), Set.of(domains));
    return next.build();
  }
}
