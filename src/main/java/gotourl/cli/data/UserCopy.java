package gotourl.cli.data;

import gotourl.access.CredentialStore;
import gotourl.access.PackedUser;
import gotourl.access.User;
import gotourl.access.UserStore;
import gotourl.access.UserTable;
import gotourl.transfer.row.TransferException;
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
    UserTable before = cluster.users().latest();
    numbers.forEach((inSource, inCluster) -> {
      if (source.packed(inSource).isEmpty() && before.packed(inCluster).isPresent()) {
        var _ = ClusterRetry.save(() -> cluster.users().delete(inCluster));
      }
    });
    Set<Integer> keyNumbers = new HashSet<>();
    cluster.all().forEach(key -> keyNumbers.add(key.credential().number()));
    cluster.revoked().forEach(key -> keyNumbers.add(key.number()));
    // A user may have taken over an email address from a user who is copied later.
    List<PackedUser> waiting = source.after(0).toList();
    while (!waiting.isEmpty()) {
      List<PackedUser> refused = new ArrayList<>();
      for (PackedUser packed : waiting) {
        User user = packed.unpack();
        if (!trySave(
            user, numbers.computeIfAbsent(user.number(), _ -> chooseNumber(user, keyNumbers)))) {
          refused.add(packed);
        }
      }
      if (refused.size() == waiting.size()) {
        throw new TransferException(
            "another user in the cluster has the email address \""
                + refused.getFirst().unpack().profile().email()
                + "\"; change or delete one of the two users");
      }
      waiting = refused;
    }
  }

  private int chooseNumber(User user, Set<Integer> keyNumbers) {
    UserTable users = cluster.users().table();
    Optional<User> holder = users.find(user.number());
    Optional<User> earlierCopy =
        holder
            .filter(found -> found.created().equals(user.created()))
            .or(() -> users.withEmail(user.profile().email()))
            .filter(found -> found.created().equals(user.created()));
    if (earlierCopy.isPresent()) {
      return earlierCopy.get().number();
    }
    if (holder.isEmpty() && !keyNumbers.contains(user.number())) {
      return user.number();
    }
    if (ClusterRetry.save(cluster::claimNumber) instanceof CredentialStore.Claimed(int number)) {
      return number;
    }
    throw full();
  }

  /** Saves a user unless the cluster is up to date. Returns false if the email address is taken. */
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
