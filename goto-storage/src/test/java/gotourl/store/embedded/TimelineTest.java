package gotourl.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.CopyDetector;
import gotourl.journal.FileDisk;
import gotourl.journal.JournalCopy.Companion;
import gotourl.link.LinkStore.Continued;
import gotourl.link.LinkStore.Range;
import gotourl.link.LinkStore.Unsaved;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two servers that go on from the same links never generate the same code. */
class TimelineTest {

  private static final int LENGTH = 7;

  private final Random random = new Random(Seed.next("TimelineTest"));

  /** A server, and the ranges of numbers that its codes were made of. */
  private final class Life {
    final SimDisk disk;
    final EmbeddedStore store;

    Life(SimDisk disk) throws Exception {
      this.disk = disk;
      this.store = SimStore.open(disk, random.nextLong());
    }

    Range claims(int count) {
      return claim(store, LENGTH, count);
    }

    /** As goto backup does it, at any moment. */
    SimDisk copied() throws IOException {
      SimDisk copy = new SimDisk(random.nextLong());
      StoreBackup.create(disk, copy, Companion.NONE, _ -> true);
      return copy;
    }
  }

  @Test
  void twentyRandomlyRestoredBackupsInParallelNeverGenerateTheSameCode() throws Exception {
    List<Range> claimed = new ArrayList<>();
    List<Life> lives = new ArrayList<>(List.of(new Life(new SimDisk(random.nextLong()))));
    long codes = 0;
    while (codes < 1_000_000 || lives.size() <= 20) {
      Life life = lives.get(random.nextInt(lives.size()));
      if (lives.size() <= 20 && random.nextInt(12) == 0) {
        lives.add(new Life(life.copied()));
      }
      Range range = life.claims(1 + random.nextInt(8_192));
      claimed.add(range);
      codes += range.end() - range.first();
    }
    claimed.sort(Comparator.comparingLong(Range::first));
    for (int i = 1; i < claimed.size(); i++) {
      assertThat(claimed.get(i).first()).isGreaterThanOrEqualTo(claimed.get(i - 1).end());
    }
    for (Life life : lives) {
      life.store.close();
    }
  }

  @Test
  void aRestartedDirectoryContinuesItsSequence() throws Exception {
    SimDisk disk = new SimDisk(1);
    for (int start = 0; start < 3; start++) {
      Life life = new Life(disk);
      assertThat(life.claims(10).first()).isEqualTo(10L * start);
      life.store.maintenance().maintainOnce();
      life.store.close();
    }
  }

  @Test
  void aCopyStartsOneNewTimelineRatherThanOnePerRestart() throws Exception {
    SimDisk copy = copyOfALife();
    Life first = new Life(copy);
    Range range = first.claims(10);
    first.store.maintenance().maintainOnce();
    first.store.close();
    assertThat(new Life(copy).claims(10).first()).isEqualTo(range.end());
  }

  @Test
  void anUnusedCopyIsStillDetectedAtTheNextStartup() throws Exception {
    SimDisk copy = copyOfALife();
    Life idle = new Life(copy);
    idle.store.maintenance().maintainOnce();
    idle.store.close();
    assertThat(new Life(copy).claims(10).first()).isGreaterThan(1_000_000);
  }

  @Test
  void ifTheFirstClaimFailsTheNextOneStartsTheTimeline() throws Exception {
    SimDisk copy = copyOfALife();
    Life life = new Life(copy);
    copy.capacity(0);
    var refused = life.store.claim(LENGTH, 0, 10).toCompletableFuture();
    life.store.saveOnce();
    assertThat(refused.join()).isInstanceOf(Unsaved.class);
    copy.heal();
    assertThat(life.claims(10).first()).isGreaterThan(1_000_000);
  }

  @Test
  void aDirectoryCopiedByAnyProgramIsDetected() throws Exception {
    Life life = new Life(new SimDisk(1));
    life.claims(10);
    life.store.maintenance().maintainOnce();
    life.store.close();
    SimDisk copy = new SimDisk(2);
    for (String name : life.disk.list()) {
      copy.plant(name, life.disk.bytes(name));
    }
    assertThat(new Life(copy).claims(10).first()).isGreaterThan(1_000_000);
    assertThat(new Life(life.disk).claims(10).first()).isEqualTo(10);
  }

  @Test
  void aRepairedDirectoryStartsANewTimeline() throws Exception {
    Life life = new Life(new SimDisk(1));
    life.claims(10);
    life.store.close();
    SimDisk clean = new SimDisk(2);
    Repair.repair(life.disk, clean, line -> {}, random);
    assertThat(new Life(clean).claims(10).first()).isGreaterThan(1_000_000);
  }

  @Test
  void anAcceptedLossStartsANewTimelineEvenIfNoCodeIsGeneratedYet() throws Exception {
    SimDisk disk = new SimDisk(1);
    for (int start = 0; start < 3; start++) {
      Life life = new Life(disk);
      life.claims(10);
      life.store.maintenance().maintainOnce();
      life.store.close();
    }
    disk.remove("0000000000000002.seg");
    SimStore.openAccepting(disk).close();
    long capacity = 62L * 62 * 62 * 62 * 62 * 62 * 62;
    assertThat(new Life(disk).claims(10).first()).isBetween(capacity / 16, capacity);
  }

  @Test
  void aStoreThatAdoptsAnotherGeneratesDifferentCodesEvenAfterARestart() throws Exception {
    Life original = new Life(new SimDisk(1));
    original.claims(10);
    for (boolean startsAgain : new boolean[] {false, true}) {
      Life other = new Life(new SimDisk(random.nextLong()));
      other.store.maintenance().maintainOnce();
      adopt(other.store, original);
      if (startsAgain) {
        other.store.maintenance().maintainOnce();
        other.store.close();
        other = new Life(other.disk);
      }
      Range first = other.claims(10);
      assertThat(first.first()).isGreaterThan(1_000_000);
      // The original has made more meanwhile, and its links are taken up once more.
      original.claims(10);
      adopt(other.store, original);
      assertThat(other.claims(10).first()).isEqualTo(first.end());
    }
  }

  private static void adopt(EmbeddedStore store, Life original) {
    var adopted = store.adopt(original.store.generator()).toCompletableFuture();
    store.saveOnce();
    assertThat(adopted.join()).isInstanceOf(Continued.class);
  }

  @Test
  void aNewTimelineAppliesToAllCodeLengthsAtOnce() throws Exception {
    Life life = new Life(copyOfALife());
    life.claims(1);
    assertThat(claim(life.store, 8, 1).first()).isGreaterThan(1_000_000);
    assertThat(claim(life.store, 3, 1).first()).isGreaterThanOrEqualTo(62 * 62 * 62);
  }

  @Test
  void aMarkerFileTellsACopyFromAMoveOnARealDisk(@TempDir Path dir) throws Exception {
    Path original = Files.createDirectory(dir.resolve("original"));
    FileDisk disk = FileDisk.open(original);
    assertThat(CopyDetector.isNew(disk)).isFalse();
    CopyDetector.begin(disk);
    CopyDetector.begin(disk);
    assertThat(CopyDetector.isNew(disk)).isFalse();
    Path copy = dir.resolve("copy");
    run("cp", "-a", original.toString(), copy.toString());
    assertThat(CopyDetector.isNew(FileDisk.open(copy))).isTrue();
    Path linked = dir.resolve("linked");
    run("cp", "-al", original.toString(), linked.toString());
    assertThat(CopyDetector.isNew(FileDisk.open(linked))).isTrue();
    Path moved = Files.move(original, dir.resolve("moved"));
    assertThat(CopyDetector.isNew(FileDisk.open(moved))).isFalse();
    try (Stream<Path> files = Files.list(moved)) {
      assertThat(files).hasSize(1);
    }
  }

  private SimDisk copyOfALife() throws Exception {
    Life life = new Life(new SimDisk(1));
    life.claims(10);
    return life.copied();
  }

  private static Range claim(EmbeddedStore store, int sequence, int count) {
    var claimed = store.claim(sequence, 0, count).toCompletableFuture();
    store.saveOnce();
    return (Range) claimed.join();
  }

  private static void run(String... command) throws Exception {
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }
}
