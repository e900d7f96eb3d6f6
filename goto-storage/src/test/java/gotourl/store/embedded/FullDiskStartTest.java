package gotourl.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.Keys;
import gotourl.support.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a store opens and serves links on a full disk, and saves again once there is space.
 */
class FullDiskStartTest {

  private static final int LINKS = 50;

  private final SimDisk disk = new SimDisk(1);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void startupServesExistingLinksAndSavesAsSoonAsPossible(boolean wasKilled) throws Exception {
    EmbeddedStore before = SimStore.open(disk);
    for (int i = 0; i < LINKS; i++) {
      assertThat(add(before, "a" + i)).isNotInstanceOf(Unsaved.class);
    }
    if (!wasKilled) {
      before.close();
    }
    disk.capacity(0);

    EmbeddedStore store = SimStore.open(disk);
    assertThat(store.size()).isEqualTo(LINKS);
    assertThat(store.status().failing())
        .isNotNull()
        .satisfies(
            failing -> assertThat(failing.reason()).contains("saving needs a writable disk with "));
    assertThat(add(store, "b")).isInstanceOf(Unsaved.class);
    store.maintenance().maintainOnce();
    assertThat(peek(store, "a7")).isInstanceOf(Peek.Found.class);

    disk.heal();
    assertThat(add(store, "b")).isNotInstanceOf(Unsaved.class);
    assertThat(store.status().failing()).isNull();
    store.maintenance().maintainOnce();
    store.close();
    assertThat(SimStore.open(disk).size()).isEqualTo(LINKS + 1);
  }

  @Test
  void aServerThatStopsOnAFullDiskLosesNothing() throws Exception {
    EmbeddedStore before = SimStore.open(disk);
    add(before, "a");
    disk.capacity(0);
    SimStore.open(disk).close();
    SimStore.open(disk).close();
    disk.heal();
    EmbeddedStore store = SimStore.open(disk);
    assertThat(peek(store, "a")).isInstanceOf(Peek.Found.class);
    assertThat(add(store, "b")).isNotInstanceOf(Unsaved.class);
  }

  private static Added add(EmbeddedStore store, String code) {
    var added = store.add(Keys.key(code), LinkContent.to("http://a/")).toCompletableFuture();
    store.saveOnce();
    return added.join();
  }

  private static Peek peek(EmbeddedStore store, String code) {
    return store.peek(Keys.key(code));
  }
}
