package gotourl.store.cassandra.migration;

import static gotourl.store.cassandra.migration.UserCopy.marked;
import static gotourl.support.TestUsers.user;
import static gotourl.support.TestUsers.withEmail;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.access.AccessServices;
import gotourl.access.PackedUser;
import gotourl.access.RemoteUser;
import gotourl.access.User;
import gotourl.access.UserTable;
import gotourl.support.MemoryCredentials;
import gotourl.transfer.model.TransferException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UserCopyTest {

  private final User anna = user(2, "anna@example.org");
  private final User ben = user(3, "ben@example.org");
  private final MemoryCredentials cluster = new MemoryCredentials();
  private final UserCopy copy = new UserCopy(cluster);

  @BeforeEach
  void skipTheNumbersOfTheSource() {
    cluster.skipNumbers(5);
  }

  @Test
  void usersKeepTheirNumbersAndAreCopiedOnlyOnce() {
    copy.update(table(anna, ben));
    new UserCopy(cluster).update(table(anna, ben));

    assertThat(users()).containsExactly(marked(anna), marked(ben));
  }

  @Test
  void changesAndDeletionsFollow() {
    copy.update(table(anna, ben, user(4, "cleo@example.org")));
    User annaLater = withEmail(anna, "ben@example.org");
    User benLater = withEmail(ben, "cleo@example.org");

    copy.update(table(annaLater, benLater));

    assertThat(users()).containsExactly(marked(annaLater), marked(benLater));
  }

  @Test
  void aUserWhoseNumberIsTakenGetsAnother() {
    User other = user(2, "other@example.org");
    cluster.users().put(PackedUser.of(other));

    copy.update(table(anna, ben));
    new UserCopy(cluster).update(table(anna, ben));

    assertThat(copy.numbers()).isEqualTo(Map.of(2, 5, 3, 3));
    assertThat(users()).containsExactly(other, marked(ben), marked(anna.copyAs(5, 1)));
  }

  @Test
  void aTakenEmailAddressStopsTheCopy() {
    User other = user(1, "Anna@example.org");
    cluster.users().put(PackedUser.of(other));

    assertThatThrownBy(() -> copy.update(table(anna)))
        .isInstanceOf(TransferException.class)
        .hasMessageContaining("anna@example.org");
    assertThat(users()).containsExactly(other);
  }

  @Test
  void aRerunDeletesCopiesOfDeletedUsersButNoUserOfTheCluster() {
    User other = user(2, "other@example.org");
    cluster.users().put(PackedUser.of(other));
    copy.update(table(anna, ben));

    new UserCopy(cluster).update(table(ben));

    assertThat(users()).containsExactly(other, marked(ben));
  }

  @Test
  void aProxyUserGetsTheNumberOfTheirEntry() {
    MemoryCredentials source = new MemoryCredentials();
    new AccessServices(source, InstantSource.system(), new Random(1))
        .remoteUsers()
        .signIn(new RemoteUser("dora", Set.of("staff")))
        .toCompletableFuture()
        .join();
    cluster.adopt(source.all().getFirst());

    copy.update(source.users().table());

    assertThat(users())
        .containsExactly(marked(source.users().table().find(1).orElseThrow().copyAs(5, 1)));
    assertThat(cluster.all().getFirst().credential().number()).isEqualTo(5);
  }

  private Stream<User> users() {
    return cluster.users().table().after(0).map(PackedUser::unpack);
  }

  private static UserTable table(User... users) {
    UserTable table = UserTable.EMPTY;
    for (User user : users) {
      table = table.with(PackedUser.of(user));
    }
    return table;
  }
}
