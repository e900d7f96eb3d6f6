package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.journal.Journal;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.EveryByte;
import gotourl.support.LogLines;
import gotourl.support.SimDisk;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a checkpoint is only a cache: a bad checkpoint may slow down startup, but never
 * changes a result.
 */
class CheckpointTest {

  private static final int LINKS = 200;

  private final LogLines log = LogLines.named("gotourl.store.embedded");
  private final Map<String, byte[]> files = new HashMap<>();
  private List<Link> links = List.of();
  private long nextNumber;

  @BeforeEach
  void aStoreThatWasStopped() throws Exception {
    SimDisk disk = new SimDisk(1);
    EmbeddedStore store = SimStore.open(disk);
    for (int i = 0; i < LINKS; i++) {
      store.add(key("k" + i), "http://a/" + i);
      if (i % 5 == 0) {
        store.replace(key("k" + i), 1, "http://b/" + i);
      }
      if (i % 7 == 0) {
        store.remove(key("k" + i), LinkStore.ANY_VERSION);
      }
      store.saveOnce();
    }
    store.claim(7, 0, 64);
    store.saveOnce();
    links = SimStore.links(store);
    nextNumber = store.nextNumber();
    store.close();
    keep(disk);
  }

  @AfterEach
  void closeLog() {
    log.close();
  }

  @Test
  void startupFromACheckpointRestoresEverythingWithoutReplay() throws Exception {
    SimDisk disk = disk();
    // Flip a bit in the stored target of the link k3. Replaying the journal would find this damage
    // at startup, so a startup that does not notice it must have used the checkpoint.
    String sealed = "0000000000000001.seg";
    byte[] bytes = disk.bytes(sealed);
    int target = indexOf(bytes, "http://a/3");
    bytes[target] ^= 1;
    disk.plant(sealed, bytes);
    EmbeddedStore store = SimStore.open(disk);
    assertThat(store.size()).isEqualTo(links.size());
    assertThat(store.nextNumber()).isEqualTo(nextNumber);
    var claimed = store.claim(7, 0, 1).toCompletableFuture();
    store.saveOnce();
    assertThat(claimed.join()).isEqualTo(new LinkStore.Range(64, 65));
    for (Link link : links) {
      if (!link.key().equals(key("k3"))) {
        assertThat(store.peek(link.key())).isEqualTo(new LinkStore.Peek.Found(link));
      }
    }
    // The damage to k3 is detected when the link is first read. Its corrupted target must not be
    // served, and its code must not be given to a new link.
    assertThat(store.peek(key("k3"))).isEqualTo(LinkStore.Peek.Absent.ABSENT);
    var added = store.add(key("k3"), "http://other/").toCompletableFuture();
    store.saveOnce();
    assertThat(added.join()).isEqualTo(new LinkStore.Reserved(key("k3")));
  }

  @Test
  void theCheckpointOfTheLastReleaseIsUsed() throws Exception {
    SimDisk disk = disk();
    byte[] released = checkpoint().clone();
    released[released.length - 1] = 7;
    disk.plant(CheckpointFile.NAME, released);

    try (CheckpointFile file = CheckpointFile.open(disk)) {
      assertThat(file.map().nextNumber()).isEqualTo(nextNumber);
    }
  }

  @Test
  void theCheckpointOfAnotherVersionIsIgnored() throws Exception {
    SimDisk disk = disk();
    byte[] other = checkpoint().clone();
    other[other.length - 1] = 5;
    disk.plant(CheckpointFile.NAME, other);

    assertThatThrownBy(() -> CheckpointFile.open(disk).close())
        .hasMessage("it was written by another version of Goto");
  }

  @Test
  void readAheadFindsDamageInUnrequestedLinks() throws Exception {
    SimDisk disk = disk();
    String sealed = "0000000000000001.seg";
    byte[] bytes = disk.bytes(sealed);
    bytes[indexOf(bytes, "http://a/3")] ^= 1;
    disk.plant(sealed, bytes);
    EmbeddedStore store = SimStore.open(disk);
    store.maintenance().maintainOnce();
    store.add(key("more"), "http://more/");
    store.saveOnce();
    store.close();
    // The store must not write a new checkpoint, which would hide the damage. Once the old
    // checkpoint is deleted, startup replays the whole journal and finds the damage.
    assertThat(disk.bytes(CheckpointFile.NAME)).isEqualTo(checkpoint());
    disk.remove(CheckpointFile.NAME);
    assertThat(SimStore.open(disk).peek(key("k3"))).isEqualTo(LinkStore.Peek.Absent.ABSENT);
  }

  @Test
  void changesAfterTheCheckpointAreReplayed() throws Exception {
    SimDisk disk = disk();
    EmbeddedStore store = SimStore.open(disk);
    store.add(key("new"), "http://new/");
    store.replace(key("k2"), LinkStore.ANY_VERSION, "http://c/");
    store.remove(key("k3"), LinkStore.ANY_VERSION);
    store.saveOnce();
    store.add(key("k3"), "http://second/");
    store.claim(7, 0, 1);
    store.saveOnce();
    List<Link> now = SimStore.links(store);
    disk.crash();
    for (int start = 0; start < 3; start++) {
      EmbeddedStore again = SimStore.open(disk);
      assertThat(SimStore.links(again)).isEqualTo(now);
      now.forEach(
          link -> assertThat(again.peek(link.key())).isEqualTo(new LinkStore.Peek.Found(link)));
      disk.crash();
    }
  }

  @Test
  @Tag("slow")
  void aCheckpointWithAFlippedBitLosesNoData() throws Exception {
    byte[] whole = checkpoint();
    int flips =
        EveryByte.between(
            0,
            whole.length,
            at -> {
              byte[] flipped = whole.clone();
              flipped[at] ^= (byte) (1 << (at % 8));
              SimDisk disk = disk();
              disk.plant(CheckpointFile.NAME, flipped);
              assertAllIsThere(disk, "byte " + at);
            });
    assertThat(warnings()).isEqualTo(flips);
  }

  @Test
  @Tag("slow")
  void aTruncatedCheckpointLosesNoData() throws Exception {
    byte[] whole = checkpoint();
    int cuts =
        EveryByte.between(
            0,
            whole.length,
            length -> {
              SimDisk disk = disk();
              disk.plant(CheckpointFile.NAME, Arrays.copyOf(whole, length));
              assertAllIsThere(disk, length + " bytes");
            });
    assertThat(warnings()).isEqualTo(cuts);
  }

  @Test
  void aMissingCheckpointLosesNoData() throws Exception {
    SimDisk disk = disk();
    disk.remove(CheckpointFile.NAME);
    assertAllIsThere(disk, "none");
    assertThat(log.lines()).isEmpty();
  }

  @Test
  void anUnreadableCheckpointCostsOnlyTime() throws Exception {
    SimDisk disk = disk();
    disk.refuse(CheckpointFile.NAME);
    assertAllIsThere(disk, "unreadable");
    assertThat(warnings()).isEqualTo(1);
  }

  @Test
  void aCheckpointOfAnotherStoreIsNotUsed() throws Exception {
    SimDisk other = new SimDisk(2);
    EmbeddedStore store = SimStore.open(other, 77);
    store.add(key("k3"), "http://elsewhere/");
    store.saveOnce();
    store.close();
    SimDisk disk = disk();
    disk.plant(CheckpointFile.NAME, other.bytes(CheckpointFile.NAME));
    assertAllIsThere(disk, "of another store");
    assertThat(warnings()).isEqualTo(1);
  }

  /** An old checkpoint still covers the first part of the journal, and startup replays the rest. */
  @Test
  void anOldCheckpointOfThisStoreIsUsable() throws Exception {
    byte[] old = checkpoint();
    SimDisk disk = disk();
    for (int run = 0; run < 4; run++) {
      EmbeddedStore store = SimStore.open(disk);
      for (int i = 0; i < 30; i++) {
        store.replace(key("k" + i), LinkStore.ANY_VERSION, "http://run/" + run);
        store.saveOnce();
      }
      store.add(key("run" + run), "http://a/");
      store.saveOnce();
      links = SimStore.links(store);
      store.close();
    }
    disk.plant(CheckpointFile.NAME, old);
    assertAllIsThere(disk, "old");
    assertThat(log.lines()).isEmpty();
  }

  /** Returns how many startups have logged that they ignored the checkpoint. */
  private long warnings() {
    return log.lines().stream()
        .filter(line -> line.startsWith("ignoring the checkpoint and reading the whole journal"))
        .count();
  }

  @Test
  void aFullDiskKeepsTheOldCheckpointUntilThereIsSpaceForANewOne() throws Exception {
    SimDisk disk = disk();
    EmbeddedStore store = SimStore.open(disk);
    for (int i = 0; i < LINKS; i++) {
      store.add(key("more" + i), "http://more/" + i);
      store.saveOnce();
    }
    List<Link> now = SimStore.links(store);
    disk.capacity(disk.usedBytes() + 100);
    for (int turn = 0; turn < 3; turn++) {
      store.maintenance().maintainOnce();
      assertThat(disk.bytes(CheckpointFile.NAME)).isEqualTo(checkpoint());
      assertThat(disk.list()).noneMatch(name -> name.endsWith(CheckpointFile.TEMPORARY_SUFFIX));
      now.forEach(
          link -> assertThat(store.peek(link.key())).isEqualTo(new LinkStore.Peek.Found(link)));
    }
    disk.heal();
    for (int turn = 0; turn < 3; turn++) { // The backoff skips two rounds.
      store.maintenance().maintainOnce();
    }
    assertThat(disk.bytes(CheckpointFile.NAME)).isNotEqualTo(checkpoint());
    disk.crash();
    assertAllIsThere(disk, now, "after a full disk");
  }

  private static void assertAllIsThere(SimDisk disk, List<Link> links, String as) throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    assertThat(SimStore.links(store)).as(as).isEqualTo(links);
    for (Link link : links) {
      assertThat(store.peek(link.key())).as(as).isEqualTo(new LinkStore.Peek.Found(link));
    }
    for (int i = 0; i < LINKS; i += 7) {
      assertThat(store.peek(key("k" + i))).as(as).isEqualTo(LinkStore.Peek.Absent.ABSENT);
    }
    assertThat(store.size()).as(as).isEqualTo(links.size());
  }

  private void assertAllIsThere(SimDisk disk, String as) throws Exception {
    assertAllIsThere(disk, links, as);
  }

  private static int indexOf(byte[] bytes, String text) {
    return new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
  }

  private byte[] checkpoint() {
    byte[] bytes = files.get(CheckpointFile.NAME);
    assertThat(bytes).isNotNull();
    return bytes == null ? new byte[0] : bytes;
  }

  private void keep(SimDisk disk) throws Exception {
    for (String name : disk.list()) {
      files.put(name, disk.bytes(name));
    }
    assertThat(files.keySet()).anyMatch(Journal::isSegment);
  }

  private SimDisk disk() {
    SimDisk disk = new SimDisk(1);
    files.forEach(disk::plant);
    return disk;
  }
}
