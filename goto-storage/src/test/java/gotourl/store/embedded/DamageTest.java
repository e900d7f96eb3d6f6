package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.journal.Journal;
import gotourl.journal.Segments;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.LinkKeyHash;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.repair.Repair;
import gotourl.store.embedded.repair.Verification;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.store.embedded.table.Recovery;
import gotourl.store.embedded.table.StoreTables;
import gotourl.support.EveryByte;
import gotourl.support.Frames;
import gotourl.support.LogLines;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests damage, such as a flipped bit, anywhere in a sealed segment that contains new links, edits
 * and deletions.
 */
class DamageTest {

  private static final String SEGMENT = "0000000000000001.seg";
  private static final String SUCCESSOR = "0000000000000002.seg";
  private static final int LINKS = 150;

  /** The minimum size of the large segment. */
  private static final int BYTES = 64 << 10;

  private static final Retention NO_HISTORY = new Retention(Duration.ZERO, 0);

  private final LogLines log = LogLines.named("gotourl.store.embedded");

  private Map<String, Link> truth = Map.of();
  private byte[] segment = {};
  private byte[] successor = {};

  /** The files of a stopped store, the segment that is to be damaged, and the expected links. */
  private static final class Stopped {
    private final SimDisk whole;
    private final String segment;
    private final List<LinkKey> keys = new ArrayList<>();
    private final Map<String, Link> truth = new HashMap<>();

    Stopped(SimDisk whole, String segment, int links, List<Link> truth) {
      this.whole = whole;
      this.segment = segment;
      for (int i = 0; i < links; i++) {
        keys.add(key("k" + i));
      }
      truth.forEach(link -> this.truth.put(link.key().code(), link));
    }

    int bytes() {
      return whole.bytes(segment).length;
    }

    /**
     * Returns a copy of the disk without the checkpoint, and with one bit of the segment flipped.
     */
    SimDisk flippedAt(int offset) throws IOException {
      SimDisk disk = new SimDisk(2);
      for (String file : whole.list()) {
        byte[] bytes = whole.bytes(file);
        if (file.equals(segment)) {
          bytes[offset] ^= (byte) (1 << ((offset * 5) % 8));
        }
        if (!file.equals(CheckpointFile.NAME)) {
          disk.plant(file, bytes);
        }
      }
      return disk;
    }

    /** Checks that the finding reports a range of the segment that contains the offset. */
    void assertNames(int offset, String finding) {
      String[] words = finding.split("[ ,]+", -1);
      assertThat(words[0]).as(finding).isEqualTo(segment + ":");
      long from = Long.parseLong(words[2]);
      long bytes = Long.parseLong(words[4]);
      assertThat((long) offset).as(finding).isBetween(from, from + bytes - 1);
    }

    /** Checks that at most one link is missing, and that all others are unchanged. */
    void assertServed(int offset, Served served) {
      int missing = 0;
      for (LinkKey key : keys) {
        Link right = truth.get(key.code());
        Link link = served.find(key);
        if (link == null) {
          missing += right == null ? 0 : 1;
        } else {
          assertThat(link).as("byte %d", offset).isEqualTo(right);
        }
      }
      assertThat(missing).as("byte %d", offset).isLessThanOrEqualTo(1);
    }
  }

  private interface Served {
    @Nullable Link find(LinkKey key);
  }

  @BeforeEach
  void aSealedSegment() throws IOException, OpenException {
    Stopped few = stopped(LINKS, "");
    truth = few.truth;
    segment = few.whole.bytes(SEGMENT);
    successor = few.whole.bytes(SUCCESSOR);
  }

  @AfterEach
  void closeLog() {
    log.close();
  }

  /** Creates a store with one sealed segment of adds, edits and deletions. */
  private static Stopped stopped(int links, String padding) throws IOException, OpenException {
    SimDisk disk = new SimDisk(1);
    Random random = new Random(3);
    EmbeddedStore store = SimStore.open(disk);
    for (int i = 0; i < links; i++) {
      store.add(key("k" + i), "http://old/" + padding + i);
      store.saveOnce();
    }
    store.claim(7, 0, 64);
    for (int i = 0; i < links; i++) {
      switch (random.nextInt(3)) {
        case 0 -> store.replace(key("k" + i), 1, "http://new/" + padding + i);
        case 1 -> store.remove(key("k" + i), 1);
        default -> {}
      }
      store.saveOnce();
    }
    List<Link> truth = SimStore.links(store);
    store.close();
    return new Stopped(disk, SEGMENT, links, truth);
  }

  /**
   * Creates a store with enough edits to be compacted, and selects its largest compacted segment.
   */
  private static Stopped compacted() throws IOException, OpenException {
    SimDisk disk = new SimDisk(1);
    Random random = new Random(3);
    EmbeddedStore store = SimStore.open(disk, 1 << 12, new SimStore.TestClock(), NO_HISTORY);
    store.claim(7, 0, 64);
    for (int i = 0; i < LINKS; i++) {
      store.add(key("k" + i), "http://old/" + i);
      store.saveOnce();
    }
    for (int i = 0; i < 4 * LINKS; i++) {
      LinkKey key = key("k" + random.nextInt(LINKS));
      if (random.nextInt(8) == 0) {
        store.remove(key, LinkStore.ANY_VERSION);
      } else {
        store.replace(key, LinkStore.ANY_VERSION, "http://new/" + i);
      }
      store.saveOnce();
    }
    for (int i = 0; i < 100; i++) {
      store.maintenance().maintainOnce();
      store.saveOnce();
    }
    List<Link> truth = SimStore.links(store);
    store.close();
    String compacted =
        disk.list().stream()
            .filter(file -> Journal.isSegment(file) && file.length() > SEGMENT.length())
            .max(Comparator.comparingInt(file -> disk.bytes(file).length))
            .orElseThrow();
    return new Stopped(disk, compacted, LINKS, truth);
  }

  @Test
  @Tag("slow")
  void everyFlippedBitIsReportedLosesOneLinkAndNeverServesAWrongTarget() throws Exception {
    verifyAndStartWithEachFlip(stopped(LINKS, ""));
  }

  @Test
  @Tag("slow")
  void everyFlippedBitInACompactedSegmentIsReportedAndContained() throws Exception {
    Stopped compacted = compacted();
    assertThat(compacted.bytes()).isGreaterThan(1 << 10);
    verifyAndStartWithEachFlip(compacted);
  }

  /**
   * Startup and verification both replay the journal, so for speed this test runs only the replay.
   * The 490 bytes of padding per link are also chosen for speed. Less padding would need more links
   * to fill 64 KiB. More padding would slow down recovery, which tries flipping each bit of a
   * damaged frame to identify it.
   */
  @Tag("long")
  @Test
  void everyFlippedBitIn64KiBIsReportedAndContained() throws Exception {
    Stopped stopped = stopped(100, "x".repeat(490));
    assertThat(stopped.bytes()).isGreaterThan(BYTES);
    EveryByte.between(
        0,
        stopped.bytes(),
        at -> {
          List<String> findings = new ArrayList<>();
          try (Segments segments = new Segments()) {
            StoreTables tables = new StoreTables(segments, LinkKeyHash.random(new Random(at)));
            Recovery recovery = new Recovery(tables, findings::add);
            Journal.replay(stopped.flippedAt(at), RecordCodec.CONTENT, segments, recovery);
            assertThat(recovery.damages()).as("byte %d", at).isEqualTo(1);
            stopped.assertNames(at, findings.getFirst());
            stopped.assertServed(at, tables.links()::find);
            assertThat(tables.links().nextNumber()).isGreaterThanOrEqualTo(100);
            assertThat(tables.claimed(7)).isGreaterThanOrEqualTo(64);
          }
        });
  }

  private static void verifyAndStartWithEachFlip(Stopped stopped) {
    EveryByte.between(
        0,
        stopped.bytes(),
        at -> {
          SimDisk disk = stopped.flippedAt(at);
          List<String> findings = new ArrayList<>();
          Verification verification = Verification.verify(disk, findings::add);
          assertThat(verification.damages()).as("byte %d", at).isEqualTo(1);
          stopped.assertNames(at, findings.getFirst());

          EmbeddedStore store = SimStore.open(disk);
          stopped.assertServed(
              at,
              key ->
                  switch (store.peek(key)) {
                    case Peek.Found(Link link) -> link;
                    case Peek.Absent absent -> null;
                    case Peek.Elsewhere elsewhere -> throw new AssertionError();
                  });
          assertThat(store.nextNumber()).isGreaterThanOrEqualTo(stopped.keys.size());
          assertThat(((LinkStore.Range) claim(store)).first()).isGreaterThanOrEqualTo(64);
        });
  }

  @Test
  void aTornTailIsReportedInOneLogLine() throws Exception {
    SimDisk torn = new SimDisk(2);
    torn.plant(SEGMENT, Arrays.copyOf(segment, segment.length - 1));
    SimStore.open(torn);
    assertThat(log.lines())
        .singleElement(InstanceOfAssertFactories.STRING)
        .matches(
            SEGMENT
                + ": the last \\d+ bytes, from offset \\d+ \\(0x[0-9a-f]+\\), are a torn write,"
                + " probably from a crash, and are discarded");
  }

  @Test
  @Tag("slow")
  void aRepairedCopyServesTheSameLinksAndReportsNoDamage() throws Exception {
    int leftOut = 0;
    for (int at = 0; at < segment.length; at += 41) {
      byte[] damaged = segment.clone();
      damaged[at] ^= (byte) (1 << (at % 8));
      SimDisk original = disk(damaged);
      SimDisk clean = new SimDisk(8);
      List<String> findings = new ArrayList<>();
      Repair repair = Repair.repair(original, clean, findings::add, new Random(9));
      assertThat(original.bytes(SEGMENT)).isEqualTo(damaged);
      assertThat(original.list()).hasSize(2);
      assertThat(findings.getFirst()).startsWith(SEGMENT + ": offset ");
      leftOut += repair.skipped();

      List<String> complaints = new ArrayList<>();
      assertThat(Verification.verify(clean, complaints::add).damages()).isZero();
      assertThat(complaints).isEmpty();
      try (EmbeddedStore before = SimStore.open(original);
          EmbeddedStore after = SimStore.open(clean)) {
        assertThat(SimStore.links(after))
            .filteredOn(link -> link.settings().enabled())
            .isEqualTo(SimStore.links(before));
        assertThat(after.size()).isEqualTo(repair.links());
        assertThat(after.secret()).isEqualTo(before.secret());
        assertThat(after.nextNumber()).isEqualTo(before.nextNumber());
        // The repaired copy must continue the code sequence far ahead of the damaged original, so
        // that the two stores never generate the same short code.
        assertThat(((LinkStore.Range) claim(after)).first())
            .isGreaterThan(((LinkStore.Range) claim(before)).end());
      }
    }
    assertThat(leftOut).isPositive();
  }

  @Test
  void aRepairedVersionPointsToItsPredecessorsSegmentIfThatSurvived() throws Exception {
    SimDisk original = new SimDisk(4);
    EmbeddedStore store = SimStore.open(original);
    store.add(key("abc"), "http://a/");
    store.saveOnce();
    store.close();
    store = SimStore.open(original);
    store.add(key("def"), "http://d/");
    store.saveOnce();
    store.close();
    store = SimStore.open(original);
    store.replace(key("abc"), 1, "http://b/");
    store.replace(key("abc"), 2, "http://c/");
    store.saveOnce();
    store.remove(key("def"), 1);
    store.saveOnce();
    store.close();
    assertThat(previousSegments(original)).containsExactly(1L, 3L, 2L);

    SimDisk clean = new SimDisk(5);
    Repair.repair(original, clean, line -> {}, new Random(9));
    assertThat(previousSegments(clean)).containsExactly(1L, 1L, 1L);

    SimDisk damaged = new SimDisk(6);
    for (String name : original.list()) {
      damaged.plant(name, original.bytes(name));
    }
    byte[] third = damaged.bytes("0000000000000003.seg");
    third[256 + 4] ^= 1;
    damaged.plant("0000000000000003.seg", third);
    SimDisk repaired = new SimDisk(7);
    Repair.repair(damaged, repaired, line -> {}, new Random(9));
    assertThat(previousSegments(repaired)).containsExactly(LinkFrame.NO_SEGMENT, 1L);
  }

  /**
   * Returns, for each edit and tombstone in journal order, the number of the segment that it
   * records as holding the link's previous version.
   */
  private static List<Long> previousSegments(SimDisk disk) throws IOException {
    List<Long> previous = new ArrayList<>();
    Frames.visit(
        disk,
        (segment, kind, payload) -> {
          switch (RecordCodec.decode(segment, kind, payload)) {
            case JournalRecord.Put put when put.link().version() > 1 ->
                previous.add(put.previousSegment());
            case JournalRecord.Tombstone tombstone -> previous.add(tombstone.previousSegment());
            case JournalRecord.Put put -> {}
            case JournalRecord.StoreIdentity birth -> {}
            case JournalRecord.Claim claim -> {}
            case JournalRecord.Purge purge -> {}
            case JournalRecord.Auxiliary aside -> {}
          }
        });
    return previous;
  }

  @Test
  void aDirectoryThatLacksASegmentIsNotRepaired() throws Exception {
    SimDisk lacking = disk(segment);
    SimStore.open(lacking).close();
    lacking.remove(SEGMENT);
    SimDisk clean = new SimDisk(5);
    assertThatThrownBy(() -> Repair.repair(lacking, clean, line -> {}, new Random(9)))
        .isInstanceOf(OpenException.class)
        .hasMessageContaining("restore them from a backup");
    assertThat(clean.list()).isEmpty();
  }

  @Test
  void theOutputOfAFailedRepairCannotBeOpened() throws Exception {
    byte[] damaged = segment.clone();
    damaged[segment.length / 2] ^= 1;
    for (long operation = 0; ; operation++) {
      SimDisk clean = new SimDisk(operation);
      clean.faultAfter(operation, SimDisk.Fault.ERROR);
      try {
        Repair.repair(disk(damaged), clean, line -> {}, new Random(9));
        if (clean.isFaultPending()) {
          break;
        }
      } catch (IOException e) {
        clean.heal();
        boolean isEmptyOrWhole =
            clean.list().stream().noneMatch(Journal::isSegment)
                || !clean.list().contains("unfinished");
        if (!isEmptyOrWhole) {
          assertThatThrownBy(() -> SimStore.open(clean)).hasMessageContaining("unfinished copy");
        }
      }
    }
  }

  @Test
  void repairRefusesANonEmptyDestination() {
    assertThatThrownBy(() -> Repair.repair(disk(segment), disk(segment), line -> {}, new Random(9)))
        .isInstanceOf(OpenException.class)
        .hasMessageContaining("empty directory");
  }

  @Test
  void theCodeOfAPossiblyDamagedLinkIsNotReassigned() throws Exception {
    int doubted = 0;
    for (int at = segment.length / 2; at < segment.length; at += 7) {
      byte[] damaged = segment.clone();
      damaged[at] ^= 4;
      EmbeddedStore store = SimStore.open(disk(damaged));
      for (Map.Entry<String, Link> each : truth.entrySet()) {
        if (store.peek(key(each.getKey())) == Peek.Absent.ABSENT && each.getValue().version() > 1) {
          var outcome = store.add(key(each.getKey()), "http://thief/").toCompletableFuture();
          store.saveOnce();
          if (outcome.join() instanceof LinkStore.Taken) {
            doubted++;
          }
        }
      }
    }
    assertThat(doubted).isPositive();
  }

  /**
   * Overwrites 64 bytes with zeros. Unlike a single flipped bit, this leaves no way to tell which
   * records were lost. The store must still not reuse any link number or code sequence number that
   * those records may have used.
   */
  @Test
  @Tag("slow")
  void numbersInALostRangeAreNeverReused() throws Exception {
    for (int at = segment.length / 2; at < segment.length; at += 4) {
      byte[] damaged = segment.clone();
      Arrays.fill(damaged, at, Math.min(at + 64, damaged.length), (byte) 0);
      EmbeddedStore store = SimStore.open(disk(damaged));
      assertThat(((LinkStore.Range) claim(store)).first())
          .as("zeros at %d", at)
          .isGreaterThanOrEqualTo(64);
      assertThat(store.nextNumber()).isGreaterThanOrEqualTo(LINKS);
    }
  }

  @Test
  void numbersInATruncatedSegmentAreNeverReused() throws Exception {
    for (int bytes = 512; bytes < segment.length; bytes += 97) {
      EmbeddedStore store = SimStore.openAccepting(disk(Arrays.copyOf(segment, bytes)));
      assertThat(((LinkStore.Range) claim(store)).first())
          .as("%d bytes", bytes)
          .isGreaterThanOrEqualTo(64);
      assertThat(store.nextNumber()).isGreaterThanOrEqualTo(LINKS);
    }
  }

  private SimDisk disk(byte[] damaged) {
    SimDisk disk = new SimDisk(2);
    disk.plant(SEGMENT, damaged);
    disk.plant(SUCCESSOR, successor);
    return disk;
  }

  private static LinkStore.Claimed claim(EmbeddedStore store) {
    var stage = store.claim(7, 0, 1).toCompletableFuture();
    store.saveOnce();
    return stage.join();
  }
}
