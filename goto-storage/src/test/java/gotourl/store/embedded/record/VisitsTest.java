package gotourl.store.embedded.record;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.Journal;
import gotourl.journal.JournalCopy.Companion;
import gotourl.journal.SyncPolicy;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Charged;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkStore.UsedUp;
import gotourl.link.LinkStore.VisitCounted;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.Retention;
import gotourl.store.embedded.StoreBackup;
import gotourl.store.embedded.repair.Repair;
import gotourl.store.embedded.repair.Verification;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.EveryByte;
import gotourl.support.Frames;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the visit counts of links with a visit limit, across crashes, disk errors and damage. */
class VisitsTest {

  private static final int SEGMENT_BYTES = 1 << 13;
  private static final String FIRST = "0000000000000001.seg";
  private static final Retention NO_HISTORY = new Retention(Duration.ZERO, 0);

  private static final Predicate<String> IS_COMPACTED =
      Pattern.compile("\\w{16}\\.\\w{8}\\.seg").asMatchPredicate();

  private final SimStore.TestClock clock = new SimStore.TestClock();
  private SimDisk disk = new SimDisk(1);

  @Test
  void visitsInOneBatchSeeEachOther() throws Exception {
    EmbeddedStore store = open();
    Link link = add(store, "a", 3);
    List<CompletableFuture<Charged>> all = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      all.add(store.countVisit(link.key(), link.number()).toCompletableFuture());
    }
    assertThat(store.visits(link.number())).as("nothing is saved yet").isZero();
    saveAll(store);
    assertThat(all)
        .extracting(CompletableFuture::join)
        .containsExactly(
            new VisitCounted(2),
            new VisitCounted(1),
            new VisitCounted(0),
            new UsedUp(),
            new UsedUp());
    assertThat(store.visits(link.number())).isEqualTo(3);
  }

  @Test
  void visitsSeeEditsAndDeletionsInTheSameBatch() throws Exception {
    EmbeddedStore store = open();
    Link link = add(store, "a", 1);
    var raised = store.replace(link.key(), 1, draft(2));
    var first = store.countVisit(link.key(), link.number());
    var second = store.countVisit(link.key(), link.number());
    var third = store.countVisit(link.key(), link.number());
    var removed = store.remove(link.key(), LinkStore.ANY_VERSION);
    var fourth = store.countVisit(link.key(), link.number());
    assertThat(saved(store, raised)).isInstanceOf(LinkStore.Saved.class);
    assertThat(join(first)).isEqualTo(new VisitCounted(1));
    assertThat(join(second)).isEqualTo(new VisitCounted(0));
    assertThat(join(third)).isEqualTo(new UsedUp());
    assertThat(join(removed)).isInstanceOf(LinkStore.Deleted.class);
    assertThat(join(fourth)).isEqualTo(new Missing());
  }

  @Test
  void theCountSurvivesAShutdownAndAPowerFailure() throws Exception {
    EmbeddedStore store = open();
    VisitedLinks visited = new VisitedLinks(store);
    EmbeddedStore again = reopen(store);
    visited.assertIsIn(again);
    disk.crash();
    visited.assertIsIn(open());
    disk.crash();
    visited.assertIsIn(reopenWithoutCheckpoint(open()));
  }

  @Test
  void aVisitIsSyncedEvenInARelaxedSyncMode() throws Exception {
    for (SyncPolicy relaxed : List.of(SyncPolicy.NEVER, SyncPolicy.EACH_SECOND)) {
      for (int seed = 0; seed < 50; seed++) {
        disk = new SimDisk(seed);
        EmbeddedStore store =
            SimStore.openWithoutCheckpoints(disk, relaxed, SEGMENT_BYTES, NO_HISTORY, seed);
        Link link = add(store, "a", 2);
        assertThat(countVisit(store, link)).isEqualTo(new VisitCounted(1));
        disk.crash();
        EmbeddedStore again =
            SimStore.openWithoutCheckpoints(disk, relaxed, SEGMENT_BYTES, NO_HISTORY, seed);
        assertThat(countVisit(again, link)).isEqualTo(new VisitCounted(0));
        assertThat(countVisit(again, link)).isEqualTo(new UsedUp());
      }
    }
  }

  @Test
  void aVisitThatCannotBeSavedIsNotGranted() throws Exception {
    for (int operations = 0; operations < 4; operations++) {
      disk = new SimDisk(operations);
      EmbeddedStore store = open();
      Link link = add(store, "a", 2);
      disk.faultAfter(operations, SimDisk.Fault.ERROR);
      int granted = 0;
      for (int i = 0; i < 3; i++) {
        Charged charged = countVisit(store, link);
        assertThat(charged).isInstanceOfAny(VisitCounted.class, Unsaved.class, UsedUp.class);
        granted += charged instanceof VisitCounted ? 1 : 0;
      }
      disk.heal();
      while (countVisit(store, link) instanceof VisitCounted) {
        granted++;
      }
      assertThat(granted).isEqualTo(2);
      disk.crash();
      assertThat(countVisit(open(), link)).isEqualTo(new UsedUp());
    }
  }

  @Test
  void startupRestoresTheCheckpointAndLaterVisits() throws Exception {
    EmbeddedStore store = open();
    VisitedLinks visited = new VisitedLinks(store);
    store.maintenance().maintainOnce();
    assertThat(disk.list()).contains(CheckpointFile.NAME);
    byte[] checkpoint = disk.bytes(CheckpointFile.NAME);
    visited.visitEachOnce(store);
    assertThat(disk.bytes(CheckpointFile.NAME)).isEqualTo(checkpoint);
    disk.crash();
    visited.assertIsIn(open());
  }

  @Test
  void compactionKeepsTheLatestCountOfEachLink() throws Exception {
    EmbeddedStore store = open();
    VisitedLinks visited = new VisitedLinks(store);
    Link gone = add(store, "gone", 9);
    countVisit(store, gone);
    saved(store, store.remove(gone.key(), LinkStore.ANY_VERSION));
    int before = frames();
    compact(store);
    assertThat(disk.list()).anyMatch(IS_COMPACTED).doesNotContain(FIRST);
    visited.assertIsIn(store);
    assertThat(frames()).isLessThan(before).isEqualTo(visited.links.size());
    visited.assertIsIn(reopenWithoutCheckpoint(store));
  }

  /**
   * Each counted visit makes the previous record of the visit count obsolete. Compaction must
   * remove those records even if no link is ever saved.
   */
  @Test
  void countingVisitsDoesNotFillTheDisk() throws Exception {
    EmbeddedStore store = open();
    Link link = add(store, "a", 1_000_000);
    for (int i = 0; i < 5_000; i++) {
      assertThat(countVisit(store, link)).isInstanceOf(VisitCounted.class);
      store.maintenance().maintainOnce();
    }
    assertThat(frames()).isLessThan(2_000);
    EmbeddedStore again = reopenWithoutCheckpoint(store);
    assertThat(again.visits(link.number())).isEqualTo(5_000);
  }

  @Test
  void aBackupIncludesEarlierVisits() throws Exception {
    EmbeddedStore store = open();
    VisitedLinks visited = new VisitedLinks(store);
    SimDisk copy = new SimDisk(2);
    StoreBackup.create(disk, copy, Companion.NONE, _ -> true);
    visited.visitEachOnce(store);
    StoreBackup.create(disk, copy, Companion.NONE, _ -> true);
    disk = copy;
    visited.assertIsIn(open());
  }

  @Test
  void aRepairedCopyHasTheSameCounts() throws Exception {
    EmbeddedStore store = open();
    VisitedLinks visited = new VisitedLinks(store);
    store.close();
    SimDisk clean = new SimDisk(2);
    Repair.repair(disk, clean, line -> {}, new Random(9));
    disk = clean;
    visited.assertIsIn(open());
  }

  @Test
  void verificationFindsNoDamageInIntactData() throws Exception {
    EmbeddedStore store = open();
    new VisitedLinks(store);
    store.close();
    List<String> findings = new ArrayList<>();
    assertThat(Verification.verify(disk, findings::add).damages()).isZero();
    assertThat(findings).isEmpty();
  }

  @Test
  void aDamagedByteNeverGrantsExtraVisits() throws Exception {
    EmbeddedStore store = open();
    Link link = add(store, "a", 5);
    for (int i = 0; i < 3; i++) {
      countVisit(store, link);
    }
    store.close();
    disk.remove(CheckpointFile.NAME);
    EveryByte.between(
        0,
        disk.bytes(FIRST).length,
        offset -> {
          EmbeddedStore again = open(damaged(offset));
          int granted = 0;
          while (countVisit(again, link) instanceof VisitCounted) {
            granted++;
          }
          assertThat(granted).isLessThanOrEqualTo(2);
        });
  }

  @Test
  void aLinkWhoseVisitsMayBeDamagedIsUsedUpUntilItsLimitIsChanged() throws Exception {
    EmbeddedStore store = open();
    Link hidden = add(store, "hidden", 5);
    Link charged = add(store, "charged", 5);
    int from = disk.bytes(FIRST).length;
    countVisit(store, hidden);
    countVisit(store, charged);
    countVisit(store, charged);
    store.close();
    disk.remove(CheckpointFile.NAME);
    // Damage the first two visit records. The third record stays intact, and holds the total count
    // for the link "charged".
    int second = from + (disk.bytes(FIRST).length - from) / 3;
    disk = damaged(from + 5, second + 5);
    List<String> findings = new ArrayList<>();
    Verification.verify(disk, findings::add);
    assertThat(findings)
        .contains(
            "the damaged data may include visits, so older links with maxVisits count as used up"
                + " until you set maxVisits again");

    EmbeddedStore again = open();
    assertThat(again.visits(hidden.number())).isEqualTo(LinkStore.VISITS_UNKNOWN);
    assertThat(again.visits(charged.number())).isEqualTo(2);
    assertThat(countVisit(again, hidden)).isEqualTo(new UsedUp());
    assertThat(countVisit(again, charged)).isEqualTo(new VisitCounted(2));
    Link next = add(again, "next", 1);
    assertThat(countVisit(again, next)).as("made since").isEqualTo(new VisitCounted(0));

    saved(
        again,
        again.replace(
            hidden.key(),
            1,
            new LinkContent("http://b/", draft(5).settings(), LinkMetadata.EMPTY, 0)));
    assertThat(countVisit(again, hidden)).as("its limit is as it was").isEqualTo(new UsedUp());
    saved(again, again.replace(hidden.key(), 2, draft(7)));
    assertThat(countVisit(again, hidden)).isEqualTo(new VisitCounted(1));
    EmbeddedStore last = reopen(again);
    assertThat(countVisit(last, hidden)).isEqualTo(new VisitCounted(0));
    assertThat(countVisit(last, hidden)).isEqualTo(new UsedUp());
    assertThat(last.visits(charged.number())).isEqualTo(3);
  }

  @Test
  void repairTreatsPossiblyDamagedCountsAsUsedUp() throws Exception {
    EmbeddedStore store = open();
    Link hidden = add(store, "hidden", 5);
    Link known = add(store, "known", 5);
    int from = disk.bytes(FIRST).length;
    countVisit(store, hidden);
    countVisit(store, known);
    store.close();
    disk.remove(CheckpointFile.NAME);
    SimDisk clean = new SimDisk(2);
    Repair.repair(damaged(from + 5), clean, line -> {}, new Random(9));
    disk = clean;
    for (EmbeddedStore again : List.of(open(), open())) {
      assertThat(countVisit(again, hidden)).isEqualTo(new UsedUp());
      assertThat(again.visits(known.number())).isEqualTo(1);
      again.close();
    }
    assertThat(disk.list()).contains(CheckpointFile.NAME);
  }

  @Test
  void anAcceptedLossTreatsPossiblyLostCountsAsUsedUpAcrossRestarts() throws Exception {
    EmbeddedStore store = open();
    Link hidden = add(store, "hidden", 5);
    Link known = add(store, "known", 5);
    store = reopen(store);
    countVisit(store, hidden);
    store = reopen(store);
    countVisit(store, known);
    reopen(store).close();
    disk.remove(CheckpointFile.NAME);
    disk.remove("0000000000000002.seg");
    SimStore.openAccepting(disk).close();
    for (int start = 0; start < 2; start++) {
      EmbeddedStore again = open();
      assertThat(countVisit(again, hidden)).isEqualTo(new UsedUp());
      assertThat(countVisit(again, known)).isEqualTo(new VisitCounted(3 - start));
      again.close();
    }
  }

  /** Creates nine links with a visit limit, and visits each of them a different number of times. */
  private static final class VisitedLinks {

    private static final int COUNT = 9;

    private final Map<Link, Integer> links = new HashMap<>();

    VisitedLinks(EmbeddedStore store) {
      for (int i = 1; i <= COUNT; i++) {
        Link link = add(store, "n" + i, 100);
        for (int visit = 0; visit < i; visit++) {
          assertThat(countVisit(store, link)).isEqualTo(new VisitCounted(99 - visit));
        }
        links.put(link, i);
      }
    }

    void visitEachOnce(EmbeddedStore store) {
      links.replaceAll((link, visits) -> {
        assertThat(countVisit(store, link)).isEqualTo(new VisitCounted(99 - visits));
        return visits + 1;
      });
    }

    void assertIsIn(EmbeddedStore store) {
      links.forEach((link, visits) -> {
        assertThat(store.peek(link.key())).isEqualTo(new Peek.Found(link));
        assertThat(store.visits(link.number())).as(link.key().code()).isEqualTo(visits);
      });
    }
  }

  /** Edits a link and runs maintenance until all sealed segments have been compacted. */
  private static void compact(EmbeddedStore store) {
    saved(store, store.add(key("hot"), "http://hot/"));
    for (int i = 0; i < 3_000; i++) {
      saved(store, store.replace(key("hot"), LinkStore.ANY_VERSION, "http://hot/" + i));
      store.maintenance().maintainOnce();
    }
    for (int i = 0; i < 2_000; i++) {
      store.maintenance().maintainOnce();
      store.saveOnce();
    }
  }

  private int frames() throws IOException {
    int[] count = {0};
    Frames.visit(disk, (segment, kind, payload) -> count[0] += kind == VisitCodec.VISITS ? 1 : 0);
    return count[0];
  }

  /** Returns a copy of the disk with one bit of the first segment flipped at each offset. */
  private SimDisk damaged(int... offsets) throws IOException {
    SimDisk damaged = new SimDisk(offsets[0]);
    for (String name : disk.list()) {
      byte[] bytes = disk.bytes(name).clone();
      if (name.equals(FIRST)) {
        for (int offset : offsets) {
          bytes[offset] ^= 4;
        }
      }
      damaged.plant(name, bytes);
    }
    return damaged;
  }

  private EmbeddedStore reopen(EmbeddedStore store) throws Exception {
    store.close();
    return open();
  }

  private EmbeddedStore reopenWithoutCheckpoint(EmbeddedStore store) throws Exception {
    store.close();
    disk.remove(CheckpointFile.NAME);
    assertThat(disk.list()).anyMatch(Journal::isSegment);
    return open();
  }

  private EmbeddedStore open() throws IOException, OpenException {
    return open(disk);
  }

  private EmbeddedStore open(SimDisk from) throws IOException, OpenException {
    return SimStore.open(from, SEGMENT_BYTES, clock, NO_HISTORY);
  }

  private static LinkContent draft(int maxVisits) {
    return new LinkContent(
        "http://a/",
        LinkSettings.NONE.withMaxVisits(maxVisits),
        LinkMetadata.EMPTY,
        LinkContent.NO_AUTHOR);
  }

  private static Link add(EmbeddedStore store, String code, int maxVisits) {
    return ((LinkStore.Saved) saved(store, store.add(key(code), draft(maxVisits)))).link();
  }

  private static Charged countVisit(EmbeddedStore store, Link link) {
    return saved(store, store.countVisit(link.key(), link.number()));
  }

  private static <T> T saved(EmbeddedStore store, CompletionStage<T> stage) {
    saveAll(store);
    return join(stage);
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static void saveAll(EmbeddedStore store) {
    while (store.saveOnce()) {
      // Each call saves one batch of queued writes. Repeat until none are left.
    }
  }
}
