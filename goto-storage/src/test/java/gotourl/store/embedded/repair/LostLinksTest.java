package gotourl.store.embedded.repair;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.SimDisk;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that links lost to damage are reported, and that their codes are not given to other links.
 */
class LostLinksTest {

  private static final String SEGMENT = "0000000000000001.seg";
  private static final String SECOND = "0000000000000002.seg";
  private static final int LINKS = 20;

  private final SimDisk disk = new SimDisk(1);
  private final List<String> findings = new ArrayList<>();

  @BeforeEach
  void aStore() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    for (int i = 0; i < LINKS; i++) {
      store.add(key("k" + i), "http://a/" + i);
      store.saveOnce();
    }
    store.close();
    disk.remove(CheckpointFile.NAME);
  }

  private int at(String text) {
    String bytes = new String(disk.bytes(SEGMENT), StandardCharsets.ISO_8859_1);
    return bytes.indexOf(text);
  }

  private void flip(int at) {
    byte[] bytes = disk.bytes(SEGMENT);
    bytes[at] ^= 1;
    disk.plant(SEGMENT, bytes);
  }

  private static <O> O saved(EmbeddedStore store, CompletionStage<O> stage) {
    store.saveOnce();
    return stage.toCompletableFuture().join();
  }

  @Test
  void aLinkWithOneFlippedBitIsIdentified() throws Exception {
    flip(at("http://a/7"));
    Verification found = Verification.verify(disk, findings::add);
    assertThat(found.unreadable()).isEqualTo(1);
    assertThat(findings)
        .last()
        .isEqualTo("link k7 (number 7) cannot be read; it redirected to http://a/7");
    assertThat(SimStore.open(disk).status().linksInDoubt()).isEqualTo(1);
  }

  @Test
  void aLinkWithTwoFlippedBitsIsReportedWithItsApparentTarget() throws Exception {
    int target = at("http://a/7");
    flip(target);
    flip(target + 1);
    assertThat(Verification.verify(disk, findings::add).unreadable()).isEqualTo(1);
    assertThat(findings)
        .last()
        .isEqualTo(
            "link k7 (number 7) cannot be read; its damaged frame suggests that it redirected to"
                + " iutp://a/7");
  }

  /**
   * Damages three edit records in a row. Recovery must identify the link of each record, not only
   * of the first. Otherwise it would serve the other links with their targets from before the edit.
   */
  @Test
  void eachOfSeveralConsecutiveDamagedFramesIsExamined() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    for (int i = 3; i < 6; i++) {
      store.replace(key("k" + i), 1, "http://b/" + i);
      store.saveOnce();
    }
    store.close();
    disk.remove(CheckpointFile.NAME);
    byte[] bytes = disk.bytes(SECOND);
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    for (int i = 3; i < 6; i++) {
      bytes[text.indexOf("http://b/" + i)] ^= 1;
    }
    disk.plant(SECOND, bytes);
    EmbeddedStore again = SimStore.open(disk);
    for (int i = 3; i < 6; i++) {
      assertThat(again.peek(key("k" + i))).as("k%d", i).isEqualTo(Peek.Absent.ABSENT);
    }
  }

  /**
   * Repair restores the damaged link in a disabled state. That keeps its code from being reused,
   * and lets the operator check the link before enabling it again.
   */
  @Test
  void aRepairedCopyHasTheLinkDisabled() throws Exception {
    flip(at("http://a/7"));
    SimDisk clean = new SimDisk(2);
    assertThat(Repair.repair(disk, clean, findings::add, new Random(3)))
        .isEqualTo(new Repair(LINKS, 0, 1, 1, 1));
    EmbeddedStore store = SimStore.open(clean);
    assertThat(store.peek(key("k7")))
        .isInstanceOfSatisfying(
            Peek.Found.class,
            found -> {
              assertThat(found.link().target()).isEqualTo("http://a/7");
              assertThat(found.link().number()).isEqualTo(7);
              assertThat(found.link().settings().enabled()).isFalse();
            });
  }

  @Test
  void comparingWithABackupReportsLostAndChangedLinks() throws Exception {
    SimDisk copy = new SimDisk(2);
    for (String file : disk.list()) {
      copy.plant(file, disk.bytes(file));
    }
    EmbeddedStore store = SimStore.open(disk);
    store.replace(key("k3"), 1, "http://b/3");
    store.replace(key("k4"), 1, "http://b/4");
    LinkSettings appending = LinkSettings.NONE.withExtraPath(ExtraPath.APPEND);
    store.replace(key("k6"), 1, new LinkContent("http://a/6", appending, LinkMetadata.EMPTY, 0));
    store.remove(key("k5"), 1);
    store.add(key("new"), "http://new/");
    store.saveOnce();
    store.close();
    disk.remove(CheckpointFile.NAME);
    flip(at("http://a/7"));
    flip(at("http://a/4"));
    try (Snapshot now = Snapshot.read(disk, line -> {});
        Snapshot then = Snapshot.read(copy, line -> {})) {
      assertThat(BackupComparison.compare(now.tables(), then.tables(), findings::add))
          .isEqualTo(new BackupComparison(1, 3));
      assertThat(findings)
          .containsExactly(
              "k3 redirects to http://b/3, but the backup has http://a/3",
              "k4 redirects to http://b/4, but the backup has http://a/4",
              "k6 has a different template or extraPath in the backup",
              "lost: k7 (number 7), which redirects to http://a/7 in the backup");
      findings.clear();
      assertThat(BackupComparison.compare(then.tables(), now.tables(), findings::add).lost())
          .isZero();
    }
  }

  @Test
  void aBackupOfAnotherStoreIsRefused() throws Exception {
    SimDisk other = new SimDisk(2);
    SimStore.open(other, 77).close();
    try (Snapshot now = Snapshot.read(disk, line -> {});
        Snapshot then = Snapshot.read(other, line -> {})) {
      assertThatThrownBy(() -> BackupComparison.compare(now.tables(), then.tables(), findings::add))
          .hasMessage("the backup belongs to a different data directory");
    }
  }

  /**
   * A lost link usually shows up as a gap in the link numbers. The last link leaves no gap, because
   * no link follows it.
   */
  @Test
  void aDamagedLastLinkOfASegmentIsCountedAsUnreadable() throws Exception {
    flip(at("http://a/" + (LINKS - 1)));
    assertThat(Verification.verify(disk, findings::add).unreadable()).isEqualTo(1);
  }

  @Test
  void missingNumbersAreCountedWhenNoCodeIsReadable() throws Exception {
    byte[] bytes = disk.bytes(SEGMENT);
    Arrays.fill(bytes, at("k5http"), at("k8http"), (byte) 0);
    disk.plant(SEGMENT, bytes);
    // The links k5 to k7 are overwritten. The fourth unreadable link is k8, because the start of
    // its frame is overwritten too.
    assertThat(Verification.verify(disk, findings::add).unreadable()).isEqualTo(4);
  }

  @Test
  void aLinkWithALaterVersionIsNotLost() throws Exception {
    EmbeddedStore store = SimStore.open(disk);
    store.replace(key("k7"), 1, "http://b/7");
    store.saveOnce();
    store.remove(key("k8"), 1);
    store.saveOnce();
    store.close();
    disk.remove(CheckpointFile.NAME);
    flip(at("http://a/7"));
    flip(at("http://a/8"));
    assertThat(Verification.verify(disk, findings::add).unreadable()).isZero();
  }

  @Test
  void theCodeOfALostLinkCannotBeUsedForAnotherTarget() throws Exception {
    flip(at("http://a/7"));
    EmbeddedStore store = SimStore.open(disk);
    assertThat(store.peek(key("k7"))).isEqualTo(Peek.Absent.ABSENT);
    assertThat(saved(store, store.add(key("k7"), "http://stranger/")))
        .isEqualTo(new LinkStore.Reserved(key("k7")));
    assertThat(store.unreadableReason(key("k7")))
        .get()
        .extracting(Unsaved::cause)
        .isEqualTo(Unsaved.Cause.DAMAGE);
    assertThat(saved(store, store.replace(key("k7"), 1, "http://stranger/")))
        .isInstanceOf(Unsaved.class);
  }

  /**
   * The operator must be able to restore a lost link, either by hand or by importing it from a
   * backup.
   */
  @Test
  void aLostLinkCanBeRecreatedWithTheSameTarget() throws Exception {
    flip(at("http://a/7"));
    EmbeddedStore store = SimStore.open(disk);
    assertThat(saved(store, store.add(key("k7"), "http://a/7")))
        .isInstanceOf(LinkStore.Saved.class);
    assertThat(store.peek(key("k7"))).isInstanceOf(Peek.Found.class);
    assertThat(saved(store, store.add(key("k7"), "http://a/7")))
        .isInstanceOf(LinkStore.Taken.class);
    store.close();
    assertThat(SimStore.open(disk).peek(key("k7"))).isInstanceOf(Peek.Found.class);
  }
}
