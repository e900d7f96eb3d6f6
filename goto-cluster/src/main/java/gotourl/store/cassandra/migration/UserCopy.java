package gotourl.store.cassandra.migration;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CredentialStore;
import gotourl.access.PackedUser;
import gotourl.access.User;
import gotourl.access.UserStore;
import gotourl.access.UserTable;
import gotourl.transfer.model.TransferException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Mirrors a data directory's users into a cluster, with their invitations and remembered sessions.
 * A user keeps their number, unless it belongs to an API key or another user in the cluster.
 */
final class UserCopy {

  /**
   * The last 8 bytes of a copied user's session key. They let a later run tell users who have been
   * deleted in the source from users who were created in the cluster. The other 24 bytes stay
   * random, and the sessions that refer to the key are not copied anyway.
   */
  private static final long COPY_MARK = 0x676f_746f_636f_7079L;

  private static final int MARK_OFFSET = SecretHash.BYTES - Long.BYTES;

  private final CredentialStore cluster;

  /** Maps user numbers in the source to those in the cluster. */
  private final Map<Integer, Integer> numbers = new HashMap<>();

  UserCopy(CredentialStore cluster) {
    this.cluster = cluster;
  }

  Map<Integer, Integer> numbers() {
    return Collections.unmodifiableMap(numbers);
  }

  /** Copies the current users. The cluster must already have skipped their numbers. */
  void update(UserTable source) {
    deleteCopiesMissingFrom(source);
    Set<Integer> keyNumbers = new HashSet<>();
    cluster.all().forEach(key -> keyNumbers.add(key.credential().number()));
    cluster.revoked().forEach(key -> keyNumbers.add(key.number()));
    // A user may have taken over an email address from a user who is copied later.
    List<PackedUser> waiting = source.after(0).toList();
    while (!waiting.isEmpty()) {
      List<PackedUser> refused = new ArrayList<>();
      for (PackedUser packed : waiting) {
        User user = marked(packed.unpack());
        if (!trySave(
            user, numbers.computeIfAbsent(user.number(), _ -> chooseNumber(user, keyNumbers)))) {
          refused.add(packed);
        }
      }
      if (refused.size() == waiting.size()) {
        throw new TransferException(
            "another user in the cluster has the email address or single sign-on identity of \""
                + refused.getFirst().unpack().profile().label()
                + "\"; change or delete one of the two users");
      }
      waiting = refused;
    }
  }

  private void deleteCopiesMissingFrom(UserTable source) {
    Set<Integer> copied = Set.copyOf(numbers.values());
    cluster
        .users()
        .latest()
        .after(0)
        .map(PackedUser::unpack)
        .filter(user -> copied.contains(user.number()) || isMarked(user))
        .filter(user -> source.withId(user.id()).isEmpty())
        .forEach(user -> {
          var _ = ClusterRetry.save(() -> cluster.users().delete(user.number()));
        });
  }

  /** Returns a user as the cluster stores their copy. */
  static User marked(User user) {
    User.Builder copy = user.next();
    ByteBuffer key = ByteBuffer.wrap(user.sessionKey().bytes());
    copy.sessionKey = SecretHash.of(key.putLong(MARK_OFFSET, COPY_MARK).array());
    return copy.buildUnsaved();
  }

  private static boolean isMarked(User user) {
    return ByteBuffer.wrap(user.sessionKey().bytes()).getLong(MARK_OFFSET) == COPY_MARK;
  }

  private int chooseNumber(User user, Set<Integer> keyNumbers) {
    UserTable users = cluster.users().table();
    Optional<User> earlierCopy = users.withId(user.id());
    if (earlierCopy.isPresent()) {
      return earlierCopy.get().number();
    }
    List<Integer> entries = cluster.entryNumbers(user);
    if (!entries.isEmpty()
        && !entries.contains(user.number())
        && users.packed(entries.getFirst()).isEmpty()) {
      return entries.getFirst(); // The entry got another number in the cluster.
    }
    if (users.packed(user.number()).isEmpty()
        && (!keyNumbers.contains(user.number()) || entries.contains(user.number()))) {
      return user.number();
    }
    if (ClusterRetry.save(cluster::claimNumber) instanceof CredentialStore.Claimed(int number)) {
      return number;
    }
    throw full();
  }

  /**
   * Saves a user unless the cluster is up to date. Returns false if it conflicts with another user.
   */
  private boolean trySave(User user, int number) {
    for (UserTable users = cluster.users().table(); ; users = cluster.users().latest()) {
      Optional<User> stored = users.find(number);
      int revision = stored.map(User::revision).orElse(0);
      if (stored.equals(Optional.of(user.copyAs(number, revision)))) {
        return true;
      }
      PackedUser next = PackedUser.of(user.copyAs(number, revision + 1));
      UserStore.Outcome outcome = ClusterRetry.save(() -> cluster.users().put(next));
      if (outcome == UserStore.Refused.FULL) {
        throw full();
      }
      if (outcome != UserStore.Refused.OUTDATED) {
        return outcome instanceof UserStore.Done;
      }
    }
  }

  private static TransferException full() {
    return new TransferException("the cluster has reached the maximum number of users");
  }
}
