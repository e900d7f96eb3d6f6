package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.Journal;
import gotourl.journal.SyncPolicy;
import gotourl.link.LinkStore;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.SimDisk;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests purges together with failed writes, damage and full disks. */
class PurgeTrackerTest {

  private static final int SEGMENT_BYTES = 1 << 13;
  private static final long SEED = 5;

  private final SimDisk disk = new SimDisk(SEED);

  /**
   * A write that was reported as failed can still have left its bytes in the file. Purging the link
   * must erase those bytes too.
   */
  @Test
  void aPurgeAlsoErasesDataFromFailedWrites() throws Exception {
    EmbeddedStore store = open();
    add(store, "wicked", "http://a/");
    // Add enough links that the failed write below lands in a later segment, which has no valid
    // record of "wicked". The segments are too full to be merged, so the purge has to find the
    // bytes of the failed write by itself.
    for (int i = 0; i < 180; i++) {
      add(store, "k" + i, "http://t/" + "x".repeat(60));
    }
    disk.faultAfter(1, SimDisk.Fault.ERROR);
    assertThat(save(store, store.replace(key("wicked"), 0, "http://refused/")))
        .isInstanceOf(LinkStore.Unsaved.class);
    assertThat(contains("http://refused/")).isTrue();
    save(store, store.replace(key("wicked"), 0, "http://b/"));
    save(store, store.purge(key("wicked")));
    turns(store, 500);
    assertThat(store.maintenance().isPurging()).isFalse();
    assertThat(contains("wicked")).isFalse();
    assertThat(contains("http://refused/")).isFalse();
  }

  /**
   * A damaged segment stops the purge until the operator repairs the store. If all other compaction
   * stopped too, the disk would fill up.
   */
  @Test
  void aStuckPurgeDoesNotBlockOtherCompaction() throws Exception {
    EmbeddedStore store = open();
    for (int i = 0; i < 400; i++) {
      add(store, "k" + i, "http://t/" + "x".repeat(50));
    }
    store.close();
    disk.remove(CheckpointFile.NAME);
    byte[] first = disk.bytes("0000000000000001.seg");
    first[first.length / 2] ^= 1;
    disk.plant("0000000000000001.seg", first);
    EmbeddedStore damaged = open();
    add(damaged, "wicked", "http://a/");
    save(damaged, damaged.purge(key("wicked")));
    for (int i = 0; i < 2_000; i++) {
      save(damaged, damaged.replace(key("k399"), 0, "http://t/" + i + "x".repeat(50)));
    }
    long before = bytesOnDisk();
    turns(damaged, 2_000);
    assertThat(bytesOnDisk()).isLessThan(before / 2);
  }

  @Test
  void finishesAPurgeWhileFurtherPurgesKeepArriving() throws Exception {
    EmbeddedStore store = open();
    add(store, "wicked", "http://a/");
    for (int i = 0; i < 1_000; i++) {
      add(store, "k" + i, "http://t/" + "x".repeat(60));
    }
    save(store, store.purge(key("wicked")));
    for (int i = 0; i < 200; i++) {
      add(store, "later" + i, "http://b/");
      save(store, store.purge(key("later" + i)));
      turns(store, 1);
    }
    assertThat(contains("wicked")).isFalse();
    turns(store, 2_000);
    assertThat(store.maintenance().isPurging()).isFalse();
    assertThat(contains("later")).isFalse();
  }

  @Test
  void erasesWhatItCanBeforeItReportsDamage() throws Exception {
    for (int start = 0; start < 8; start++) {
      try (EmbeddedStore store = open()) {
        add(store, "a" + start, "http://a/" + start);
        add(store, "b" + start, start == 4 ? "http://secret-target/" : "http://b/");
      }
    }
    disk.remove(CheckpointFile.NAME);
    byte[] first = disk.bytes("0000000000000001.seg");
    first[new String(first, ISO_8859_1).indexOf("a/0")] ^= 1;
    disk.plant("0000000000000001.seg", first);
    EmbeddedStore store = open();
    save(store, store.purge(key("b4")));
    for (int i = 0; i < 200 && store.maintenance().purgeObstacle().isEmpty(); i++) {
      turns(store, 1);
    }
    assertThat(store.maintenance().purgeObstacle()).get().asString().contains("damaged");
    assertThat(contains("secret-target")).isFalse();

    add(store, "second", "http://second-target/");
    save(store, store.purge(key("second")));
    assertThat(store.maintenance().purgeObstacle())
        .as("the new purge has not been tried")
        .isEmpty();
  }

  @Test
  void reportsADiskErrorUntilThePurgeContinues() throws Exception {
    EmbeddedStore store = open();
    add(store, "wicked", "http://a/");
    add(store, "good", "http://b/");
    save(store, store.purge(key("wicked")));
    turns(store, 1);
    assertThat(store.maintenance().purgeObstacle()).isEmpty();
    disk.capacity(disk.usedBytes());
    for (int i = 0; i < 20 && store.maintenance().purgeObstacle().isEmpty(); i++) {
      turns(store, 1);
    }
    assertThat(store.maintenance().purgeObstacle()).get().asString().containsIgnoringCase("space");
    disk.capacity(Long.MAX_VALUE);
    turns(store, 100);
    assertThat(store.maintenance().purgeObstacle()).isEmpty();
    assertThat(store.maintenance().isPurging()).isFalse();
  }

  private boolean contains(String text) throws Exception {
    for (String name : disk.list()) {
      if (new String(disk.bytes(name), ISO_8859_1).contains(text)) {
        return true;
      }
    }
    return false;
  }

  private long bytesOnDisk() throws Exception {
    long bytes = 0;
    for (String name : disk.list()) {
      bytes += Journal.isSegment(name) ? disk.bytes(name).length : 0;
    }
    return bytes;
  }

  private static void turns(EmbeddedStore store, int count) {
    for (int i = 0; i < count; i++) {
      store.maintenance().maintainOnce();
      store.saveOnce();
    }
  }

  private EmbeddedStore open() throws Exception {
    return SimStore.open(
        disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, new Retention(Duration.ZERO, 0), SEED);
  }

  private static void add(EmbeddedStore store, String code, String target) {
    save(store, store.add(key(code), target));
  }

  private static <T> T save(EmbeddedStore store, CompletionStage<T> stage) {
    store.saveOnce();
    return stage.toCompletableFuture().join();
  }
}
