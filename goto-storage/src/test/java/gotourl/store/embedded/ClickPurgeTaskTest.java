package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.MemoryClicks;
import gotourl.support.SimDisk;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests how the clicks of a purged link are deleted. */
class ClickPurgeTaskTest {

  private static final long SEED = 7;

  private final SimDisk disk = new SimDisk(SEED);
  private final MemoryClicks clicks = new MemoryClicks();

  @Test
  void aPurgeDeletesOnlyTheClicksOfTheLinkAndItsPreviousCodes() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    store.maintenance().purgeClicksIn(clicks);
    Link old = add(store, "old");
    Link other = add(store, "other");
    Link moved =
        ((LinkStore.Saved)
                save(
                    store,
                    store.move(key("old"), 1, key("new"), LinkContent.to("http://a/"), true)))
            .link();
    click(old, other, moved);
    save(store, store.remove(key("other"), LinkStore.ANY_VERSION));
    save(store, store.purge(key("new")));
    assertThat(store.maintenance().isPurging()).isTrue();
    store.maintenance().maintainOnce();
    assertThat(clicks.count(old.number()).total()).isZero();
    assertThat(clicks.count(moved.number()).total()).isZero();
    assertThat(clicks.count(other.number()).total()).as("only removed").isEqualTo(1);
  }

  @Test
  void aDeletedPreviousCodeOutlivesCompactionUntilItsLinkIsPurged() throws Exception {
    Link old;
    Retention none = new Retention(Duration.ZERO, 0);
    try (EmbeddedStore store = SimStore.open(disk, 1 << 20, InstantSource.system(), none)) {
      store.maintenance().purgeClicksIn(clicks);
      old = add(store, "mistyped");
      click(old);
      save(store, store.move(key("mistyped"), 1, key("new"), LinkContent.to("http://b/"), true));
      save(store, store.purge(key("mistyped")));
      add(store, "other");
      // Purge an unrelated link to force a compaction of the segment that holds "mistyped".
      save(store, store.purge(key("other")));
      maintain(store);
    }
    disk.remove(CheckpointFile.NAME);

    EmbeddedStore store = SimStore.open(disk);
    assertThat(clicks.count(old.number()).total()).isEqualTo(1);
    assertThat(save(store, store.findClicked(old.number())).map(Link::key)).contains(key("new"));
    save(store, store.purge(key("new")));
    disk.crash();

    try (EmbeddedStore again = SimStore.open(disk)) {
      again.maintenance().purgeClicksIn(clicks);
      maintain(again);
      assertThat(again.maintenance().isPurging()).isFalse();
    }
    assertThat(clicks.count().total()).isZero();
    for (String file : disk.list()) {
      assertThat(new String(disk.bytes(file), ISO_8859_1)).doesNotContain("mistyped", "http://a/");
    }
  }

  @Test
  void anInterruptedPurgeDeletesClicksAfterARestart() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    Link link = add(store, "wicked");
    click(link);
    save(store, store.purge(key("wicked")));
    disk.crash();
    EmbeddedStore again = SimStore.open(disk);
    again.maintenance().purgeClicksIn(clicks);
    again.maintenance().maintainOnce();
    assertThat(clicks.count().total()).isZero();
  }

  @Test
  void deletingClicksIsRetriedAfterADiskError() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    store.maintenance().purgeClicksIn(clicks);
    Link link = add(store, "wicked");
    click(link);
    save(store, store.purge(key("wicked")));
    clicks.fill(true);
    for (int i = 0; i < 100; i++) {
      store.maintenance().maintainOnce();
      while (store.saveOnce()) {}
    }
    assertThat(store.maintenance().isPurging()).isTrue();
    assertThat(clicks.count().total()).isEqualTo(1);
    clicks.fill(false);
    for (int i = 0; i < 100 && store.maintenance().isPurging(); i++) {
      store.maintenance().maintainOnce();
    }
    assertThat(clicks.count().total()).isZero();
  }

  @Test
  void compactionLeavesAnUnfinishedPurgeToTheNextStart() throws Exception {
    for (boolean opensClicks : new boolean[] {true, false}) {
      SimDisk own = new SimDisk(SEED);
      try (EmbeddedStore store = SimStore.open(own)) {
        store.maintenance().expectClicks();
        if (opensClicks) {
          clicks.fill(true);
          store.maintenance().purgeClicksIn(clicks);
        }
        click(add(store, "wicked"));
        save(store, store.purge(key("wicked")));
        maintain(store);
        assertThat(store.maintenance().isPurging()).isTrue();
      }
      clicks.fill(false);
      try (EmbeddedStore store = SimStore.open(own)) {
        store.maintenance().purgeClicksIn(clicks);
        maintain(store);
        assertThat(clicks.count().total()).isZero();
        assertThat(store.maintenance().isPurging()).isFalse();
      }
    }
  }

  /** Runs more rounds of maintenance than a purge needs. */
  private static void maintain(EmbeddedStore store) {
    for (int i = 0; i < 100; i++) {
      store.maintenance().maintainOnce();
      while (store.saveOnce()) {}
    }
  }

  private void click(Link... links) {
    for (Link link : links) {
      clicks.add(Click.withoutDetails(link.number(), Instant.EPOCH));
    }
  }

  private static Link add(EmbeddedStore store, String code) {
    return ((LinkStore.Saved) save(store, store.add(key(code), "http://a/"))).link();
  }

  private static <T> T save(EmbeddedStore store, CompletionStage<T> stage) {
    while (store.saveOnce()) {}
    return stage.toCompletableFuture().join();
  }
}
