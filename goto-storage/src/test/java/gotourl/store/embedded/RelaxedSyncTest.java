package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.SyncPolicy;
import gotourl.link.LinkStore.Claimed;
import gotourl.link.LinkStore.Range;
import gotourl.link.LinkStore.Saved;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the guarantees that remain with {@code -sync 1s} and {@code -sync never}. */
class RelaxedSyncTest {

  private final SimDisk disk = new SimDisk(1);

  @ParameterizedTest
  @EnumSource(names = {"EACH_SECOND", "NEVER"})
  void aClaimSurvivesAPowerFailure(SyncPolicy policy) throws Exception {
    assertThat(claim(open(policy)).end()).isEqualTo(64);
    disk.crash();
    assertThat(claim(open(policy)).first()).isEqualTo(64);
  }

  @ParameterizedTest
  @EnumSource(names = {"EACH_SECOND", "NEVER"})
  void anAddIsAcknowledgedWithoutASync(SyncPolicy policy) throws Exception {
    EmbeddedStore store = open(policy);
    long before = disk.operations();
    var added = store.add(key("a"), "http://a/").toCompletableFuture();
    store.saveOnce();
    assertThat(added.join()).isInstanceOf(Saved.class);
    assertThat(disk.operations() - before).as("a write and no sync").isEqualTo(1);
  }

  @ParameterizedTest
  @EnumSource(SyncPolicy.class)
  void aCleanShutdownLosesNothing(SyncPolicy policy) throws Exception {
    EmbeddedStore store = open(policy);
    store.add(key("a"), "http://a/");
    store.close();
    disk.crash();
    assertThat(open(policy).size()).isEqualTo(1);
  }

  /**
   * A power failure can lose an edit that has not been synced yet. Compaction must keep the link's
   * previous version until then, or the whole link would be lost.
   */
  @ParameterizedTest
  @EnumSource(names = {"EACH_SECOND", "NEVER"})
  void compactionNeverDropsAVersionWhoseSuccessorIsNotDurable(SyncPolicy policy) throws Exception {
    Retention none = new Retention(Duration.ZERO, 0);
    for (int seed = 0; seed < 10; seed++) {
      SimDisk forgetful = new SimDisk(seed);
      EmbeddedStore store = SimStore.openWithoutCheckpoints(forgetful, policy, 1 << 13, none, seed);
      for (int i = 0; i < 200; i++) {
        store.add(key("k" + i), "http://first/" + "x".repeat(50));
        store.saveOnce();
      }
      // These edits all fit into the segment that is being written, which is not synced, so the
      // power failure below can lose them. Compaction must therefore keep the original versions.
      for (int i = 0; i < 80; i++) {
        store.replace(key("k" + i), 0, "http://second/" + i);
        store.saveOnce();
      }
      // The compacted segment takes effect as soon as it exists, before the old one is deleted.
      for (int turn = 0; turn < 200 && !(seed % 2 == 0 && isCompacted(forgetful)); turn++) {
        store.maintenance().maintainOnce();
        store.saveOnce();
      }
      assertThat(isCompacted(forgetful)).isTrue();
      forgetful.crash();
      EmbeddedStore again =
          SimStore.openWithoutCheckpoints(forgetful, policy, 1 << 13, none, seed + 1);
      assertThat(again.size()).as("seed " + seed).isEqualTo(200);
    }
  }

  private static boolean isCompacted(SimDisk disk) throws IOException {
    return disk.list().stream().anyMatch(name -> name.matches(".*\\..*\\.seg"));
  }

  private Range claim(EmbeddedStore store) {
    var stage = store.claim(7, 0, 64).toCompletableFuture();
    store.saveOnce();
    Claimed claimed = stage.join();
    return (Range) claimed;
  }

  private EmbeddedStore open(SyncPolicy policy) throws Exception {
    return SimStore.open(disk, policy, 1 << 20, InstantSource.system(), false);
  }
}
