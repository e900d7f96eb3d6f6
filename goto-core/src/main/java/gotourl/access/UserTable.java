package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.io.Varint;
import gotourl.owner.Owner;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of users, and the rules for changing it that all storage engines share. A change
 * copies a few kilobytes and shares the rest with the previous table.
 */
public final class UserTable {

  /** The limit on users, because every server holds all of them in memory. */
  public static final int MAX_USERS = 100_000;

  /** The limit on the packed size of all users, of whom a typical one takes 380 bytes. */
  public static final int MAX_BYTES = 24 << 20;

  private static final int CHUNK = 256;

  public static final UserTable EMPTY =
      new UserTable(new TreeMap<>(), UserIndex.EMPTY, Totals.NONE);

  /** The users by their number divided by {@link #CHUNK}, and then by the remainder. */
  private final NavigableMap<Integer, @Nullable PackedUser[]> chunks;

  private final UserIndex index;
  private final Totals totals;

  private record Totals(int users, long bytes, int withPassword, int withPasskey) {

    static final Totals NONE = new Totals(0, 0, 0, 0);

    /** Adds a user if {@code sign} is 1, and removes one if it is -1. */
    Totals plus(int sign, @Nullable PackedUser packed, @Nullable User user) {
      return packed == null || user == null
          ? this
          : new Totals(
              users + sign,
              bytes + (long) sign * packed.size(),
              withPassword + (user.hasPassword() ? sign : 0),
              withPasskey + (user.passkeys().isEmpty() ? 0 : sign));
    }
  }

  private UserTable(
      NavigableMap<Integer, @Nullable PackedUser[]> chunks, UserIndex index, Totals totals) {
    this.chunks = chunks;
    this.index = index;
    this.totals = totals;
  }

  public int size() {
    return totals.users;
  }

  public boolean hasPasswords() {
    return totals.withPassword > 0;
  }

  public boolean hasPasskeys() {
    return totals.withPasskey > 0;
  }

  public Optional<PackedUser> packed(int number) {
    @Nullable PackedUser[] chunk = number < 0 ? null : chunks.get(number / CHUNK);
    return Optional.ofNullable(chunk == null ? null : chunk[number % CHUNK]);
  }

  public Optional<User> find(int number) {
    return packed(number).map(PackedUser::unpack);
  }

  /** Returns the users whose numbers are above this one, in order. */
  public Stream<PackedUser> after(int number) {
    return chunks.tailMap(number / CHUNK, true).values().stream()
        .flatMap(chunk -> Arrays.stream(chunk).flatMap(Stream::ofNullable))
        .filter(user -> user.number() > number);
  }

  public Optional<User> withEmail(String email) {
    String wanted = UserProfile.normalize(email);
    return wanted.isEmpty()
        ? Optional.empty()
        : indexed(wanted.hashCode()).filter(user -> emailOf(user).equals(wanted)).findAny();
  }

  public Optional<User> withId(Owner id) {
    return indexed(id.hashCode()).filter(user -> user.id().equals(id)).findAny();
  }

  public Optional<User> withIdentity(ExternalIdentity identity) {
    return indexed(identity.hashCode())
        .filter(user -> user.identity().equals(Optional.of(identity)))
        .findAny();
  }

  /** Finds the user who has a session, an API key or an invitation with this hash. */
  public Optional<User> withHash(SecretHash hash) {
    return indexed(hash.hashCode()).filter(user -> user.hashes().anyMatch(hash::equals)).findAny();
  }

  private Stream<User> indexed(int hash) {
    return index.numbers(hash).mapToObj(this::find).flatMap(Optional::stream);
  }

  /** Returns why {@link UserStore#delete} must refuse, or empty if it may delete the user. */
  public Optional<UserStore.Refused> deletionRefusal(int number, Predicate<UserTable> keepsAdmin) {
    return packed(number).isEmpty() ? Optional.of(UserStore.Refused.MISSING) : refusal(keepsAdmin);
  }

  /** Returns why {@link UserStore#put} must refuse a user, or empty if it may save them. */
  public Optional<UserStore.Refused> refusal(PackedUser user, Predicate<UserTable> keepsAdmin) {
    return refusal(user).or(() -> refusal(keepsAdmin));
  }

  private Optional<UserStore.Refused> refusal(Predicate<UserTable> keepsAdmin) {
    return keepsAdmin.test(this) ? Optional.empty() : Optional.of(UserStore.Refused.LAST_ADMIN);
  }

  /** Returns why this user does not fit into the table, or empty if they do. */
  public Optional<UserStore.Refused> refusal(PackedUser user) {
    Optional<PackedUser> stored = packed(user.number());
    if (user.revision() != stored.map(PackedUser::revision).orElse(0) + 1) {
      return Optional.of(UserStore.Refused.OUTDATED);
    }
    User unpacked = user.unpack();
    Predicate<User> isOther = other -> other.number() != user.number();
    if (withId(unpacked.id()).filter(isOther).isPresent()
        || unpacked.identity().flatMap(this::withIdentity).filter(isOther).isPresent()) {
      return Optional.of(UserStore.Refused.IDENTITY_TAKEN);
    }
    if (withEmail(unpacked.profile().email()).filter(isOther).isPresent()) {
      return Optional.of(UserStore.Refused.EMAIL_TAKEN);
    }
    return hasRoom(user, stored) ? Optional.empty() : Optional.of(UserStore.Refused.FULL);
  }

  /** Returns whether a user can be added. The last eighth is reserved for existing users. */
  boolean hasRoomForUser() {
    return size() < MAX_USERS && totals.bytes < MAX_BYTES - MAX_BYTES / 8;
  }

  /** A full table still accepts small changes, so that users can sign in and can be disabled. */
  private boolean hasRoom(PackedUser user, Optional<PackedUser> stored) {
    if (stored.isEmpty()) {
      return hasRoomForUser();
    }
    int growth = user.size() - stored.get().size();
    return growth <= Varint.MAX_LONG_BYTES || totals.bytes + growth <= MAX_BYTES;
  }

  public UserTable with(PackedUser user) {
    return replace(user.number(), user);
  }

  public UserTable without(int number) {
    return packed(number).isEmpty() ? this : replace(number, null);
  }

  private UserTable replace(int number, @Nullable PackedUser user) {
    PackedUser old = packed(number).orElse(null);
    if (Objects.equals(old, user)) {
      return this;
    }
    @Nullable PackedUser[] shared = chunks.get(number / CHUNK);
    @Nullable PackedUser[] chunk = shared == null ? new PackedUser[CHUNK] : shared.clone();
    chunk[number % CHUNK] = user;
    NavigableMap<Integer, @Nullable PackedUser[]> changed = new TreeMap<>(chunks);
    if (user == null && Arrays.stream(chunk).allMatch(Objects::isNull)) {
      changed.remove(number / CHUNK);
    } else {
      changed.put(number / CHUNK, chunk);
    }
    User before = old == null ? null : old.unpack();
    User after = user == null ? null : user.unpack();
    return new UserTable(
        changed,
        index.with(number, hashCodes(before), hashCodes(after)),
        totals.plus(-1, old, before).plus(1, user, after));
  }

  private static Set<Integer> hashCodes(@Nullable User user) {
    if (user == null) {
      return Set.of();
    }
    return Stream.of(
            Stream.of(emailOf(user)).filter(email -> !email.isEmpty()),
            Stream.of(user.id()),
            user.identity().stream(),
            user.hashes())
        .flatMap(keys -> keys)
        .map(Object::hashCode)
        .collect(Collectors.toSet());
  }

  private static String emailOf(User user) {
    return UserProfile.normalize(user.profile().email());
  }
}
