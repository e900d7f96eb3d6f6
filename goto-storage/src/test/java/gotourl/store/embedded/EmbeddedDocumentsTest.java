package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.SyncPolicy;
import gotourl.link.LinkStore;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.SimDisk;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class EmbeddedDocumentsTest {

  private static final Retention NO_HISTORY = new Retention(Duration.ZERO, 0);
  private static final int SEGMENT_BYTES = 1 << 12;

  private final SimDisk disk = new SimDisk(1);

  @Test
  void documentsSurviveCrashesCheckpointsAndCompaction() throws Exception {
    Random random = new Random(7);
    Map<String, String> expected = new TreeMap<>();
    EmbeddedStore store = SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, NO_HISTORY, 1);
    store.add(key("hot"), "http://hot/");
    for (int i = 1; i <= 2_000; i++) {
      String name = "d" + random.nextInt(i % 50 == 0 ? 100 : 4);
      if (random.nextInt(4) == 0) {
        store.documents().delete(name);
        expected.remove(name);
      } else {
        store.documents().put(name, "body " + i);
        expected.put(name, "body " + i);
      }
      store.replace(key("hot"), LinkStore.ANY_VERSION, "http://hot/" + "x".repeat(200));
      store.saveOnce();
      store.maintenance().maintainOnce();
      if (i % 250 == 0) {
        store.saveOnce();
        disk.crash();
        store =
            i % 500 == 0
                ? SimStore.openWithoutCheckpoints(
                    disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, NO_HISTORY, i)
                : SimStore.open(disk, SyncPolicy.ALWAYS, SEGMENT_BYTES, NO_HISTORY, i);
        assertThat(store.documents().all()).isEqualTo(expected);
      }
    }
    assertThat(disk.list())
        .as("a compacted segment")
        .anyMatch(name -> name.matches("\\w+\\.\\w+\\.seg"));
  }

  @Test
  void aDeletionIsDurableEvenWithoutSyncing() throws Exception {
    EmbeddedStore store = SimStore.open(disk, SyncPolicy.NEVER, 1 << 20, NO_HISTORY, 1);
    store.documents().put("kept", "a");
    store.documents().put("revoked", "b");
    store.saveOnce();
    store.documents().delete("revoked");
    store.saveOnce();
    disk.crash();
    assertThat(SimStore.open(disk).documents().all()).containsOnlyKeys("kept");
  }
}
