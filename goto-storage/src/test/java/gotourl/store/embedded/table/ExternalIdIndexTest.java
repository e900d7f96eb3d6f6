package gotourl.store.embedded.table;

import static gotourl.support.ExternalIdContract.withId;
import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that the index of external IDs is exact after batches, compactions and restarts. */
class ExternalIdIndexTest {

  private static final int CODES = 40;
  private static final int IDS = 30;

  @Test
  void theIndexMatchesTheLinksAfterEveryKindOfStart() throws Exception {
    long seed = Seed.next("ExternalIdIndexTest");
    Random random = new Random(seed);
    SimDisk disk = new SimDisk(seed);
    for (int round = 0; round < 12; round++) {
      EmbeddedStore store = SimStore.open(disk);
      assertExact(store);
      for (int batch = 0; batch < 30; batch++) {
        for (int i = random.nextInt(8); i >= 0; i--) {
          write(store, random);
        }
        store.saveOnce();
        if (random.nextInt(10) == 0) {
          store.maintenance().maintainOnce();
        }
      }
      assertExact(store);
      if (round % 3 == 0) {
        store.close();
      }
      disk.crash();
      if (round % 4 == 3 && disk.list().contains(CheckpointFile.NAME)) {
        disk.remove(CheckpointFile.NAME);
      }
    }
  }

  private static void write(EmbeddedStore store, Random random) {
    LinkKey key = key("k" + random.nextInt(CODES));
    LinkContent content = withId(random.nextInt(5) == 0 ? "" : "id" + random.nextInt(IDS));
    Link link = store.tables().links().find(key);
    var _ =
        link == null
            ? store.add(key, content)
            : switch (link.isCurrentCode() ? random.nextInt(4) : 0) {
              case 0 -> store.remove(key, link.version());
              case 1 ->
                  store.move(
                      key, link.version(), key("k" + random.nextInt(CODES)), link.content(), true);
              default -> store.replace(key, link.version(), content.keepingCodesOf(link));
            };
  }

  private static void assertExact(EmbeddedStore store) {
    List<Link> links = SimStore.links(store);
    for (int i = 0; i < IDS; i++) {
      ExternalId id = new ExternalId(0, "id" + i);
      List<Link> holders = links.stream().filter(id::isOf).toList();
      assertThat(store.find(id).toCompletableFuture().join().stream())
          .containsExactlyElementsOf(holders);
    }
  }

  @Test
  void replayingTheJournalLeavesNoEntryOfADeletedLink() throws Exception {
    SimDisk disk = new SimDisk(1);
    EmbeddedStore store = SimStore.open(disk);
    store.add(key("a"), withId("x"));
    store.replace(key("a"), 1, withId("y"));
    store.remove(key("a"), 2);
    store.saveOnce();
    assertThat(store.tables().secondary().externalIds().isEmpty()).isTrue();

    disk.crash();

    assertThat(SimStore.open(disk).tables().secondary().externalIds().isEmpty()).isTrue();
  }
}
