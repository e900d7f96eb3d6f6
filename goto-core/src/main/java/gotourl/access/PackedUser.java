package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.User.Invitation;
import gotourl.access.User.PersonalKey;
import gotourl.access.User.RememberedSession;
import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.owner.Owner;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A {@link User} as bytes (docs/internals/records.md, "Users"). Both engines store this form, and
 * {@link UserTable} holds it because it takes a quarter of the heap that the objects would.
 */
public final class PackedUser {

  /**
   * The size limit, which a user with valid fields can reach only with domains; see {@link #fits}.
   */
  public static final int MAX_BYTES = 64 << 10;

  /** The room for the times of use, which are saved without a check of the size. */
  private static final int RESERVED_BYTES = 512;

  private static final int FORMAT = 1;

  /** Starts a password field that has a second factor before the hash. */
  private static final String TOTP = "$totp$";

  /**
   * Starts the password field of a user who is limited to domains. Such a user is stored as
   * disabled and with the highest revision, and the real values follow this prefix.
   */
  private static final String DOMAINS = "$domains$";

  /** The scopes in the order of their bits. */
  private static final List<Scope> SCOPES =
      List.of(Scope.CREATE, Scope.READ, Scope.WRITE, Scope.ADMIN);

  private final int number;
  private final int revision;
  private final byte[] bytes;

  private PackedUser(User user, byte[] bytes) {
    if (bytes.length > MAX_BYTES || user.number() < 1 || user.revision() < 1) {
      throw new IllegalArgumentException("a user is too large or has an invalid number");
    }
    this.number = user.number();
    this.revision = user.revision();
    this.bytes = bytes;
  }

  public static PackedUser of(User user) {
    return new PackedUser(user, encode(user));
  }

  /** Returns false for a limited user whose other fields are nearly all as large as possible. */
  public static boolean fits(User user) {
    return !user.profile().isLimited() || encode(user).length <= MAX_BYTES - RESERVED_BYTES;
  }

  private static byte[] encode(User user) {
    Writer out = new Writer();
    UserProfile profile = user.profile();
    int revision = profile.isLimited() ? Integer.MAX_VALUE : user.revision();
    out.number(FORMAT).number(user.number()).number(revision).text(user.id().text());
    out.text(profile.name()).text(profile.email()).text(profile.role().label());
    out.number(profile.isDisabled() || profile.isLimited() ? 1 : 0)
        .time(user.created())
        .time(user.lastSignIn());
    out.list(profile.groups(), out::text);
    out.list(
        user.identity().stream().toList(), each -> out.text(each.issuer()).text(each.subject()));
    out.text(
        DomainLimit.prefixOf(user)
            + user.secondFactor().map(each -> TOTP + each.encode() + "$").orElse("")
            + user.passwordHash());
    out.hash(user.sessionKey());
    out.list(
        user.invitation().stream().toList(),
        each ->
            out.hash(masked(each.token(), user.secondFactor().isPresent() || profile.isLimited()))
                .time(each.expires()));
    out.list(
        user.sessions(),
        each ->
            out.hash(each.token())
                .text(each.browser())
                .text(each.system())
                .time(each.started())
                .time(each.lastUsed()));
    out.list(
        user.keys(),
        each ->
            out.hash(each.hash())
                .text(each.name())
                .number(each.scopes().stream().mapToInt(PackedUser::bit).sum())
                .time(each.created())
                .time(each.expires())
                .time(each.lastUsed()));
    out.list(
        user.passkeys(),
        each ->
            out.text(each.id())
                .text(each.name())
                .text(each.publicKey())
                .number(each.signCount())
                .number(each.isBackupEligible() ? 1 : 0)
                .time(each.created())
                .time(each.lastUsed()));
    return out.bytes.toByteArray();
  }

  /** The values that follow {@link #DOMAINS}, and the rest of the password field. */
  private record DomainLimit(int revision, boolean isDisabled, Set<String> domains, String rest) {

    static String prefixOf(User user) {
      UserProfile profile = user.profile();
      if (!profile.isLimited()) {
        return "";
      }
      Reader.require(UserProfile.areDomains(profile.domains()));
      String names = String.join(",", new TreeSet<>(profile.domains()));
      return DOMAINS + user.revision() + "$" + (profile.isDisabled() ? 1 : 0) + "$" + names + "$";
    }

    /** Parses a password field. Without the prefix, the other stored values are the real ones. */
    static DomainLimit parse(String field, int revision, boolean isDisabled) {
      if (!field.startsWith(DOMAINS)) {
        return new DomainLimit(revision, isDisabled, Set.of(), field);
      }
      String[] parts = field.substring(DOMAINS.length()).split("\\$", 4);
      Reader.require(parts.length == 4);
      Set<String> domains = Set.of(parts[2].split(",", -1));
      Reader.require(UserProfile.areDomains(domains));
      return new DomainLimit(Integer.parseInt(parts[0]), !parts[1].equals("0"), domains, parts[3]);
    }
  }

  /**
   * The hash of a reset link is stored inverted if its user has a second factor or is limited to
   * domains.
   */
  private static SecretHash masked(SecretHash link, boolean isMasked) {
    if (!isMasked) {
      return link;
    }
    byte[] bytes = link.bytes();
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) ~bytes[i];
    }
    return SecretHash.of(bytes);
  }

  private static int bit(Scope scope) {
    return 1 << SCOPES.indexOf(scope);
  }

  /**
   * Reads the remaining bytes of a buffer.
   *
   * @throws IllegalArgumentException if this version of Goto could not have written them
   */
  public static PackedUser read(ByteBuffer stored) {
    byte[] bytes = new byte[stored.remaining()];
    stored.get(bytes);
    try {
      return new PackedUser(new Reader(ByteBuffer.wrap(bytes)).user(), bytes);
    } catch (BufferUnderflowException | MalformedRecordException e) {
      throw new IllegalArgumentException("a user is truncated or malformed", e);
    }
  }

  public User unpack() {
    return new Reader(ByteBuffer.wrap(bytes)).user();
  }

  /** The fields by which people find a user. */
  record Head(
      String id,
      String name,
      String email,
      boolean isDisabled,
      List<String> groups,
      Set<String> domains) {}

  /** Reads only the first fields without validating them again, for searching all users. */
  Head head() {
    return new Reader(ByteBuffer.wrap(bytes)).head();
  }

  public int number() {
    return number;
  }

  public int revision() {
    return revision;
  }

  public int size() {
    return bytes.length;
  }

  public ByteBuffer bytes() {
    return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PackedUser user && MessageDigest.isEqual(bytes, user.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  private static final class Writer {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);

    Writer number(long value) {
      Varint.write(bytes, value);
      return this;
    }

    Writer text(String text) {
      byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
      number(utf8.length).bytes.writeBytes(utf8);
      return this;
    }

    Writer hash(SecretHash hash) {
      bytes.writeBytes(hash.bytes());
      return this;
    }

    Writer time(Instant time) {
      return number(Varint.toZigzag(time.toEpochMilli()));
    }

    Writer time(Optional<Instant> time) {
      return time.isEmpty() ? number(0) : number(1).time(time.get());
    }

    <T> void list(List<T> items, Consumer<T> write) {
      number(items.size());
      items.forEach(write);
    }
  }

  private record Reader(ByteBuffer in) {

    User user() {
      require(count(FORMAT) == FORMAT);
      int number = count(Integer.MAX_VALUE);
      int revision = count(Integer.MAX_VALUE);
      Owner id = new Owner(text());
      String name = text();
      String email = text();
      Role role = role();
      boolean isDisabled = count(1) == 1;
      Instant created = time();
      Optional<Instant> lastSignIn = optionalTime();
      List<String> groups = list(UserProfile.MAX_GROUPS, this::text);
      require(groups.stream().allMatch(Owner::isGroupName));
      List<ExternalIdentity> identity = list(1, () -> new ExternalIdentity(text(), text()));
      DomainLimit limit = DomainLimit.parse(text(), revision, isDisabled);
      String password = limit.rest;
      int hashStart = password.startsWith(TOTP) ? password.indexOf('$', TOTP.length()) + 1 : 0;
      Optional<SecondFactor> secondFactor =
          hashStart == 0
              ? Optional.empty()
              : Optional.of(SecondFactor.decode(password.substring(TOTP.length(), hashStart - 1)));
      SecretHash sessionKey = hash();
      boolean isMasked = secondFactor.isPresent() || !limit.domains.isEmpty();
      List<Invitation> invitation = list(1, () -> new Invitation(masked(hash(), isMasked), time()));
      List<RememberedSession> sessions =
          list(
              User.MAX_SESSIONS,
              () -> new RememberedSession(hash(), text(), text(), time(), time()));
      List<PersonalKey> keys =
          list(
              User.MAX_KEYS,
              () ->
                  new PersonalKey(
                      hash(), text(), scopes(), time(), optionalTime(), optionalTime()));
      List<Passkey> passkeys =
          list(
              User.MAX_PASSKEYS,
              () ->
                  new Passkey(
                      text(),
                      text(),
                      text(),
                      Varint.read(in),
                      count(1) == 1,
                      time(),
                      optionalTime()));
      require(!in.hasRemaining());
      return new User(
          number,
          id,
          limit.revision,
          new UserProfile(name, email, role, groups, limit.isDisabled, limit.domains),
          identity.stream().findAny(),
          created,
          lastSignIn,
          password.substring(hashStart),
          secondFactor,
          invitation.stream().findAny(),
          sessionKey,
          sessions,
          keys,
          passkeys);
    }

    Head head() {
      for (int i = 0; i < 3; i++) {
        var _ = Varint.read(in); // The format, the number and the revision.
      }
      String id = text();
      String name = text();
      String email = text();
      var _ = text(); // The role.
      boolean isDisabled = count(1) == 1;
      var _ = time();
      var _ = optionalTime();
      List<String> groups = list(UserProfile.MAX_GROUPS, this::text);
      var _ = list(1, () -> text() + text()); // The identity.
      DomainLimit limit = DomainLimit.parse(text(), 0, isDisabled);
      return new Head(id, name, email, limit.isDisabled, groups, limit.domains);
    }

    private int count(int max) {
      long value = Varint.read(in);
      require(value >= 0 && value <= max);
      return (int) value;
    }

    private byte[] bytes(int length) {
      byte[] bytes = new byte[length];
      in.get(bytes);
      return bytes;
    }

    private String text() {
      return new String(bytes(count(MAX_BYTES)), StandardCharsets.UTF_8);
    }

    private Role role() {
      return Role.parse(text())
          .orElseThrow(() -> new IllegalArgumentException("a user has an unknown role"));
    }

    private Set<Scope> scopes() {
      int bits = count((1 << SCOPES.size()) - 1);
      return SCOPES.stream().filter(scope -> (bits & bit(scope)) != 0).collect(Collectors.toSet());
    }

    private SecretHash hash() {
      return SecretHash.of(bytes(SecretHash.BYTES));
    }

    private Instant time() {
      return Instant.ofEpochMilli(Varint.readZigzag(in));
    }

    private Optional<Instant> optionalTime() {
      return count(1) == 0 ? Optional.empty() : Optional.of(time());
    }

    private <T> List<T> list(int max, Supplier<T> read) {
      List<T> items = new ArrayList<>();
      for (int left = count(max); left > 0; left--) {
        items.add(read.get());
      }
      return items;
    }

    private static void require(boolean isValid) {
      if (!isValid) {
        throw new IllegalArgumentException("a user is malformed");
      }
    }
  }
}
