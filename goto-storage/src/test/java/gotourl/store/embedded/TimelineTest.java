package gotourl.store.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.CopyDetector;
import gotourl.journal.FileDisk;
import gotourl.journal.JournalCopy.Companion;
import gotourl.link.LinkStore.Continued;
import gotourl.link.LinkStore.Range;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.repair.Repair;
import gotourl.store.embedded.search.SimStore;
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

/** Tests that two copies of a data directory never generate the same short code. */
class TimelineTest {

  private static final int LENGTH = 7;

  private final Random random = new Random(Seed.next("TimelineTest"));

  /** An open store and its disk. */
  private final class Server {
    final SimDisk disk;
    final EmbeddedStore store;

    Server(SimDisk disk) throws Exception {
      this.disk = disk;
      this.store = SimStore.open(disk, random.nextLong());
    }

    Range claims(int count) {
      return claim(store, LENGTH, count);
    }

    /** Returns a backup of the running store, as "goto backup" creates it. */
    SimDisk backUp() throws IOException {
      SimDisk copy = new SimDisk(random.nextLong());
      StoreBackup.create(disk, copy, Companion.NONE, _ -> true);
      return copy;
    }
  }

  @Test
  void twentyRandomlyRestoredBackupsInParallelNeverGenerateTheSameCode() throws Exception {
    List<Range> claimed = new ArrayList<>();
    List<Server> servers = new ArrayList<>(List.of(new Server(new SimDisk(random.nextLong()))));
    long codes = 0;
    while (codes < 1_000_000 || servers.size() <= 20) {
      Server server = servers.get(random.nextInt(servers.size()));
      if (servers.size() <= 20 && random.nextInt(12) == 0) {
        servers.add(new Server(server.backUp()));
      }
      Range range = server.claims(1 + random.nextInt(8_192));
      claimed.add(range);
      codes += range.end() - range.first();
    }
    claimed.sort(Comparator.comparingLong(Range::first));
    for (int i = 1; i < claimed.size(); i++) {
      assertThat(claimed.get(i).first()).isGreaterThanOrEqualTo(claimed.get(i - 1).end());
    }
    for (Server server : servers) {
      server.store.close();
    }
  }

  @Test
  void aRestartedDirectoryContinuesItsSequence() throws Exception {
    SimDisk disk = new SimDisk(1);
    for (int start = 0; start < 3; start++) {
      Server server = new Server(disk);
      assertThat(server.claims(10).first()).isEqualTo(10L * start);
      server.store.maintenance().maintainOnce();
      server.store.close();
    }
  }

  @Test
  void aCopyStartsOneNewTimelineRatherThanOnePerRestart() throws Exception {
    SimDisk copy = backupOfAServer();
    Server first = new Server(copy);
    Range range = first.claims(10);
    first.store.maintenance().maintainOnce();
    first.store.close();
    assertThat(new Server(copy).claims(10).first()).isEqualTo(range.end());
  }

  @Test
  void anUnusedCopyIsStillDetectedAtTheNextStartup() throws Exception {
    SimDisk copy = backupOfAServer();
    Server idle = new Server(copy);
    idle.store.maintenance().maintainOnce();
    idle.store.close();
    assertThat(new Server(copy).claims(10).first()).isGreaterThan(1_000_000);
  }

  @Test
  void ifTheFirstClaimFailsTheNextOneStartsTheTimeline() throws Exception {
    SimDisk copy = backupOfAServer();
    Server server = new Server(copy);
    copy.capacity(0);
    var refused = server.store.claim(LENGTH, 0, 10).toCompletableFuture();
    server.store.saveOnce();
    assertThat(refused.join()).isInstanceOf(Unsaved.class);
    copy.heal();
    assertThat(server.claims(10).first()).isGreaterThan(1_000_000);
  }

  @Test
  void aDirectoryCopiedByAnyProgramIsDetected() throws Exception {
    Server server = new Server(new SimDisk(1));
    server.claims(10);
    server.store.maintenance().maintainOnce();
    server.store.close();
    SimDisk copy = new SimDisk(2);
    for (String name : server.disk.list()) {
      copy.plant(name, server.disk.bytes(name));
    }
    assertThat(new Server(copy).claims(10).first()).isGreaterThan(1_000_000);
    assertThat(new Server(server.disk).claims(10).first()).isEqualTo(10);
  }

  @Test
  void aRepairedDirectoryStartsANewTimeline() throws Exception {
    Server server = new Server(new SimDisk(1));
    server.claims(10);
    server.store.close();
    SimDisk clean = new SimDisk(2);
    Repair.repair(server.disk, clean, line -> {}, random);
    assertThat(new Server(clean).claims(10).first()).isGreaterThan(1_000_000);
  }

  @Test
  void anAcceptedLossStartsANewTimelineEvenIfNoCodeIsGeneratedYet() throws Exception {
    SimDisk disk = new SimDisk(1);
    for (int start = 0; start < 3; start++) {
      Server server = new Server(disk);
      server.claims(10);
      server.store.maintenance().maintainOnce();
      server.store.close();
    }
    disk.remove("0000000000000002.seg");
    SimStore.openAccepting(disk).close();
    long capacity = 62L * 62 * 62 * 62 * 62 * 62 * 62;
    assertThat(new Server(disk).claims(10).first()).isBetween(capacity / 16, capacity);
  }

  @Test
  void aStoreThatAdoptsAnotherGeneratesDifferentCodesEvenAfterARestart() throws Exception {
    Server original = new Server(new SimDisk(1));
    original.claims(10);
    for (boolean startsAgain : new boolean[] {false, true}) {
      Server other = new Server(new SimDisk(random.nextLong()));
      other.store.maintenance().maintainOnce();
      adopt(other.store, original);
      if (startsAgain) {
        other.store.maintenance().maintainOnce();
        other.store.close();
        other = new Server(other.disk);
      }
      Range first = other.claims(10);
      assertThat(first.first()).isGreaterThan(1_000_000);
      // The original generates more codes, and is then imported again.
      original.claims(10);
      adopt(other.store, original);
      assertThat(other.claims(10).first()).isEqualTo(first.end());
    }
  }

  private static void adopt(EmbeddedStore store, Server original) {
    var adopted = store.adopt(original.store.generator()).toCompletableFuture();
    store.saveOnce();
    assertThat(adopted.join()).isInstanceOf(Continued.class);
  }

  @Test
  void aNewTimelineAppliesToAllCodeLengthsAtOnce() throws Exception {
    Server server = new Server(backupOfAServer());
    server.claims(1);
    assertThat(claim(server.store, 8, 1).first()).isGreaterThan(1_000_000);
    assertThat(claim(server.store, 3, 1).first()).isGreaterThanOrEqualTo(62 * 62 * 62);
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
    Path linked = Files.createDirectory(dir.resolve("linked"));
    for (String name : disk.list()) {
      Files.createLink(linked.resolve(name), original.resolve(name));
    }
    assertThat(CopyDetector.isNew(FileDisk.open(linked))).isTrue();
    Path moved = Files.move(original, dir.resolve("moved"));
    assertThat(CopyDetector.isNew(FileDisk.open(moved))).isFalse();
    try (Stream<Path> files = Files.list(moved)) {
      assertThat(files).hasSize(1);
    }
  }

  private SimDisk backupOfAServer() throws Exception {
    Server server = new Server(new SimDisk(1));
    server.claims(10);
    return server.backUp();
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
