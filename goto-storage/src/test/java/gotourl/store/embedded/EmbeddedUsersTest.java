package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.AccessServices;
import gotourl.access.ApiKeyService;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.NewCredential;
import gotourl.access.PackedUser;
import gotourl.access.RemoteUser;
import gotourl.access.RemoteUsers;
import gotourl.access.Scope;
import gotourl.access.User;
import gotourl.access.UserStore;
import gotourl.journal.SyncPolicy;
import gotourl.link.LinkStore;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.SimDisk;
import gotourl.support.TestUsers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedUsersTest {

  private static final Retention NO_HISTORY = new Retention(Duration.ZERO, 0);
  private static final int SEGMENT_BYTES = 1 << 13;

  private final SimDisk disk = new SimDisk(1);

  @Test
  void usersAndDeletionsSurviveCrashesCheckpointsAndCompaction() throws Exception {
    Random random = new Random(7);
    List<User> expected = new ArrayList<>();
    EmbeddedStore store = SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, NO_HISTORY, 1);
    store.add(key("hot"), "http://hot/");

    for (int i = 1; i <= 1_000; i++) {
      UserStore users = store.credentials().users();
      if (expected.size() < 10) {
        expected.add(TestUsers.user(i, i + "@example.org"));
        users.put(PackedUser.of(expected.getLast()));
      } else if (random.nextInt(8) == 0) {
        users.delete(expected.remove(random.nextInt(10)).number());
      } else {
        int index = random.nextInt(10);
        expected.set(index, TestUsers.withEmail(expected.get(index), i + "@example.org"));
        users.put(PackedUser.of(expected.get(index)));
      }
      store.replace(key("hot"), LinkStore.ANY_VERSION, "http://hot/" + "x".repeat(200));
      store.saveOnce();
      store.maintenance().maintainOnce();
      if (i % 125 == 0) {
        store.saveOnce();
        disk.crash();
        assertThat(disk.list()).contains(CheckpointFile.NAME);
        if (i % 250 == 0) {
          disk.delete(CheckpointFile.NAME);
        }
        store = SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, NO_HISTORY, i);
        assertThat(usersIn(store)).isEqualTo(expected);
      }
    }

    assertThat(disk.list())
        .as("a compacted segment")
        .anyMatch(name -> name.matches("\\w+\\.\\w+\\.seg"));
  }

  @Test
  void changesAreDurableEvenWithoutSyncing() throws Exception {
    EmbeddedStore store = SimStore.open(disk, SyncPolicy.NEVER, 1 << 20, NO_HISTORY, 1);
    User kept = TestUsers.user(1, "kept@example.org");
    store.credentials().users().put(PackedUser.of(kept));
    store.credentials().users().put(PackedUser.of(TestUsers.user(2, "deleted@example.org")));
    store.saveOnce();
    store.credentials().users().delete(2);
    store.saveOnce();

    disk.crash();

    assertThat(usersIn(SimStore.open(disk))).containsExactly(kept);
  }

  @Test
  void compactionRemovesOldRevisions() throws Exception {
    EmbeddedStore store = SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, NO_HISTORY, 1);
    User user = TestUsers.user(1, "0@example.org");
    long written = 0;
    for (int i = 1; i <= 2_000; i++) {
      store.credentials().users().put(PackedUser.of(user));
      written += PackedUser.of(user).size();
      user = TestUsers.withEmail(user, i + "@example.org");
      store.saveOnce();
      store.maintenance().maintainOnce();
    }

    long stored = 0;
    for (String name : disk.list()) {
      stored += name.endsWith(".seg") ? disk.bytes(name).length : 0;
    }
    assertThat(stored).isLessThan(written / 2);
    disk.crash();
    disk.delete(CheckpointFile.NAME);
    assertThat(usersIn(SimStore.open(disk))).map(User::revision).containsExactly(2_000);
  }

  @Test
  @Tag("slow")
  void proxyUsersAreNotLimitedByApiKeysAndLeaveRoomForThem(@TempDir Path data) throws Exception {
    int count = CredentialStore.MAX_CREDENTIALS + 50;
    try (EmbeddedStore store =
        EmbeddedStore.open(new EmbeddedStore.Options(data, SyncPolicy.NEVER, 2 * count, false))) {
      AccessServices services =
          new AccessServices(store.credentials(), InstantSource.system(), new Random(1));
      List<CompletableFuture<RemoteUsers.Outcome>> signIns =
          IntStream.range(0, 2 * count)
              .mapToObj(i -> services.remoteUsers().signIn(new RemoteUser("u" + i / 2, Set.of())))
              .map(stage -> stage.toCompletableFuture())
              .toList();

      assertThat(signIns)
          .map(CompletableFuture::join)
          .hasOnlyElementsOfType(RemoteUsers.SignedIn.class);
      assertThat(usersIn(store)).hasSize(count);
      assertThat(services.keys().list()).hasSize(CredentialStore.MAX_CREDENTIALS);
      var key = new NewCredential("shop", Set.of(Scope.READ), CredentialLimits.NONE, null);
      assertThat(services.keys().create(key).toCompletableFuture().join())
          .isInstanceOf(ApiKeyService.Created.class);
    }
  }

  private static List<User> usersIn(EmbeddedStore store) {
    return store.credentials().users().table().after(0).map(PackedUser::unpack).toList();
  }
}
