package gotourl.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.User.Invitation;
import gotourl.access.User.PersonalKey;
import gotourl.access.User.RememberedSession;
import gotourl.owner.Owner;
import gotourl.support.TestUsers;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PackedUserTest {

  private static final User NEW =
      User.create(
          1,
          new Owner("user:000000000000"),
          new UserProfile("A", "a@b", Role.VIEWER, false),
          Instant.EPOCH,
          SecretHash.ofText("session key"));

  static Stream<User> users() {
    return Stream.of(
        NEW,
        typical(),
        withSecondFactor(NEW),
        withSecondFactor(typical()),
        largest(),
        TestUsers.limited(NEW, "DEFAULT"),
        TestUsers.limited(withSecondFactor(typical()), "a.example", "b.example"));
  }

  /** Returns a user whose fields all differ, so that swapping any two is noticed. */
  private static User typical() {
    User.Builder user = NEW.next();
    user.profile = new UserProfile("Zoë", "Zoe@example.org", Role.EDITOR, true);
    user.lastSignIn = Optional.of(time(1));
    user.passwordHash = "hash";
    user.invitation = Optional.of(new Invitation(SecretHash.ofText("invitation"), time(2)));
    user.sessions.add(
        new RememberedSession(SecretHash.ofText("session"), "firefox", "linux", time(3), time(4)));
    for (Scope scope : Scope.values()) {
      user.keys.add(
          new PersonalKey(
              SecretHash.ofText(scope.name()),
              scope.label(),
              Set.of(scope),
              time(5),
              Optional.of(time(6)),
              Optional.empty()));
    }
    return user.build();
  }

  private static User withSecondFactor(User user) {
    User.Builder next = user.next();
    next.secondFactor = Optional.of(TestUsers.SECOND_FACTOR);
    return next.buildUnsaved();
  }

  private static Instant time(int millis) {
    return Instant.parse("2026-01-31T08:00:00Z").plusMillis(millis);
  }

  private static User largest() {
    String name = "😀".repeat(NewCredential.MAX_NAME_LENGTH);
    String email = "😀".repeat(UserProfile.MAX_EMAIL_LENGTH - 2) + "@😀";
    assertThat(UserProfile.isName(name) && UserProfile.isEmail(email)).isTrue();
    Instant last = Instant.ofEpochMilli(Long.MAX_VALUE); // An imported user can have any timestamp.
    int passkeyPart = Passkey.MAX_TOTAL_LENGTH / User.MAX_PASSKEYS / 2;
    SecretHash hash = SecretHash.ofText("any");
    String passwordHash = "$argon2id$v=19$m=19456,t=2,p=1$" + "A".repeat(22) + "$" + "A".repeat(43);
    return new User(
        Integer.MAX_VALUE,
        new Owner("user:ffffffffffff"),
        Integer.MAX_VALUE,
        new UserProfile(
            name,
            email,
            Role.EDITOR,
            IntStream.range(0, UserProfile.MAX_GROUPS)
                .mapToObj(i -> Character.toString(0x1F600 + i).repeat(Owner.MAX_GROUP_LENGTH))
                .toList(),
            true),
        Optional.of(
            new ExternalIdentity(
                "€".repeat(ExternalIdentity.MAX_LENGTH), "€".repeat(ExternalIdentity.MAX_LENGTH))),
        last,
        Optional.of(last),
        passwordHash,
        Optional.of(TestUsers.SECOND_FACTOR),
        Optional.of(new Invitation(hash, last)),
        hash,
        Collections.nCopies(
            User.MAX_SESSIONS,
            new RememberedSession(hash, "b".repeat(64), "s".repeat(64), last, last)),
        Collections.nCopies(
            User.MAX_KEYS,
            new PersonalKey(
                hash, name, Set.of(Scope.values()), last, Optional.of(last), Optional.of(last))),
        Collections.nCopies(
            User.MAX_PASSKEYS,
            new Passkey(
                "i".repeat(passkeyPart),
                name,
                "k".repeat(passkeyPart),
                0xFFFF_FFFFL,
                true,
                last,
                Optional.of(last))));
  }

  @ParameterizedTest
  @MethodSource("users")
  void aUserSurvivesARoundTrip(User user) {
    PackedUser read = PackedUser.read(PackedUser.of(user).bytes());

    assertThat(read.unpack()).isEqualTo(user);
    assertThat(read.number()).isEqualTo(user.number());
    assertThat(read.revision()).isEqualTo(user.revision());
  }

  /**
   * Simulates how Goto 0.3.0 reads a user who has a second factor. The stored form of such a user
   * contains the marker {@code $totp$}, which 0.3.0 does not know. To put the current code in the
   * same position, the test replaces the marker with a made-up one.
   */
  @Test
  void thePreviousReleaseAcceptsNeitherThePasswordNorTheLinkOfAUserWithASecondFactor() {
    User.Builder user = withSecondFactor(typical()).next();
    user.passwordHash = TestUsers.PASSWORD_HASH;
    String stored = ISO_8859_1.decode(PackedUser.of(user.build()).bytes()).toString();

    User old = PackedUser.read(ISO_8859_1.encode(stored.replace("$totp$", "$what$"))).unpack();

    assertThat(UserPasswords.isHash(old.passwordHash())).isFalse();
    assertThat(old.invitation()).isPresent().isNotEqualTo(user.invitation);
    assertThat(old.keys()).isEqualTo(user.keys);
  }

  /** Replaces the marker as above, because versions up to 0.4.0 do not know {@code $domains$}. */
  @Test
  void anOlderReleaseReadsALimitedUserAsDisabledAndCannotSaveThem() {
    User.Builder next = TestUsers.user(1, "ada@example.org").next();
    next.invitation = Optional.of(new Invitation(SecretHash.ofText("invitation"), time(2)));
    User user = TestUsers.limited(next.build(), "a.example");
    String stored = ISO_8859_1.decode(PackedUser.of(user).bytes()).toString();

    User old =
        PackedUser.read(ISO_8859_1.encode(stored.replace("$domains$", "$unknown$"))).unpack();

    assertThat(old.profile().isDisabled()).isTrue();
    assertThat(UserPasswords.isHash(old.passwordHash())).isFalse();
    assertThat(old.invitation()).isPresent().isNotEqualTo(user.invitation());
    assertThatIllegalArgumentException().isThrownBy(() -> PackedUser.of(old.next().build()));

    // A migration to a cluster is the only write that does not increase the revision.
    String copied = ISO_8859_1.decode(PackedUser.of(old.copyAs(1, 1)).bytes()).toString();
    assertThat(
            PackedUser.read(ISO_8859_1.encode(copied.replace("$unknown$", "$domains$"))).unpack())
        .isEqualTo(user);
  }

  @Test
  void onlyTheLargestUsersHaveNoRoomForDomains() {
    String[] domains =
        IntStream.range(0, NewCredential.MAX_LIMITED_TO)
            .mapToObj(i -> Character.toString('a' + i).repeat(253))
            .toArray(String[]::new);
    User largest = largest().copyAs(1, 1);
    User.Builder withoutKeys = largest.next();
    withoutKeys.keys.clear();

    assertThat(PackedUser.fits(largest)).isTrue();
    assertThat(PackedUser.fits(TestUsers.limited(largest, domains))).isFalse();
    assertThat(PackedUser.fits(TestUsers.limited(withoutKeys.build(), domains))).isTrue();
  }

  @Test
  void missingAndExtraBytesAreRejected() {
    PackedUser packed = PackedUser.of(typical());
    for (int length = 0; length < packed.size(); length++) {
      ByteBuffer truncated = packed.bytes().limit(length);
      assertThatIllegalArgumentException().isThrownBy(() -> PackedUser.read(truncated));
    }
    ByteBuffer longer = ByteBuffer.allocate(packed.size() + 1).put(packed.bytes()).rewind();
    assertThatIllegalArgumentException().isThrownBy(() -> PackedUser.read(longer));
  }

  @Test
  void anUnknownFormatIsRejected() {
    PackedUser packed = PackedUser.of(NEW);
    ByteBuffer newer =
        ByteBuffer.allocate(packed.size()).put(packed.bytes()).put(0, (byte) 2).rewind();

    assertThatIllegalArgumentException().isThrownBy(() -> PackedUser.read(newer));
  }
}
