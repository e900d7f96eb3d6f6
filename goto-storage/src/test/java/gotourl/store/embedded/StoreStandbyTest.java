package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.INSTANT;

import gotourl.journal.CopyRefusedException;
import gotourl.journal.CopyTime;
import gotourl.journal.JournalCopy;
import gotourl.journal.JournalCopy.Companion;
import gotourl.link.Link;
import gotourl.link.code.SipHash;
import gotourl.store.embedded.repair.Repair;
import gotourl.store.embedded.repair.Verification;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.SimDisk;
import gotourl.visitor.DailyVisitors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreStandbyTest {

  private final SimDisk source = new SimDisk(1);
  private final SimDisk target = new SimDisk(2);
  private final List<String> messages = new ArrayList<>();
  private final List<Instant> reached = new ArrayList<>();
  private long nanos;
  private final StoreStandby standby =
      new StoreStandby(
          source,
          target,
          JournalCopy.Companion.NONE,
          List.of(),
          () -> nanos,
          new StoreStandby.Watcher() {
            @Override
            public void changed(String line) {
              messages.add(line);
            }

            @Override
            public void failing(String line) {
              messages.add(line);
            }

            @Override
            public void upToDate(Instant time) {
              reached.add(time);
            }
          });
  private EmbeddedStore store = SimStore.open(source);
  private int links;

  StoreStandbyTest() throws IOException, OpenException {}

  @BeforeEach
  void someLinks() {
    add(10);
  }

  private void add(int count) {
    for (int i = 0; i < count; i++) {
      store.add(key("k" + links), "http://t/" + links++);
      store.saveOnce();
    }
  }

  @Test
  void aServerOnTheStandbyHasEveryLinkFromTheLastPass() throws Exception {
    for (int round = 0; round < 20; round++) {
      standby.followOnce();
      assertThat(served()).isEqualTo(SimStore.links(store));
      add(3);
      if (round == 10) {
        store.close();
        store = SimStore.open(source);
      }
    }
    assertThat(messages).containsExactly("the copy is complete; following new changes");
  }

  @Test
  void aCheckpointIsNotCopiedAndAStaleOneIsDeleted() throws Exception {
    store.close();
    store = SimStore.open(source);
    assertThat(source.list()).contains(CheckpointFile.NAME);
    StoreBackup.create(source, target, Companion.NONE, _ -> true);
    assertThat(target.list()).doesNotContain(CheckpointFile.NAME);
    SimStore.open(target).close();
    assertThat(target.list()).contains(CheckpointFile.NAME);
    add(3);
    standby.followOnce();
    assertThat(target.list()).doesNotContain(CheckpointFile.NAME);
    assertThat(served()).isEqualTo(SimStore.links(store));
  }

  @Test
  void aFailingDestinationIsReportedOnceAndCopyingResumesLater() throws Exception {
    standby.followOnce();
    messages.clear();
    target.capacity(target.usedBytes());
    for (int i = 0; i < 5; i++) {
      add(1);
      standby.followOnce();
    }
    assertThat(messages).hasSize(1).first().asString().contains("No space left on device");
    target.heal();
    standby.followOnce();
    assertThat(messages).hasSize(2).last().isEqualTo("copying has resumed");
    assertThat(served()).isEqualTo(SimStore.links(store));
  }

  @Test
  void fallingBehindAndCatchingUpAreEachReportedOnce() throws Exception {
    standby.followOnce();
    messages.clear();
    for (int i = 0; i < 3; i++) {
      nanos += TimeUnit.MILLISECONDS.toNanos(200);
      standby.followOnce();
    }
    assertThat(messages).isEmpty();
    for (int i = 0; i < 3; i++) {
      nanos += TimeUnit.MILLISECONDS.toNanos(1_500);
      standby.followOnce();
    }
    assertThat(messages).hasSize(1).first().asString().startsWith("behind by up to 1.5 s");
    nanos += TimeUnit.MILLISECONDS.toNanos(200);
    standby.followOnce();
    assertThat(messages).hasSize(2).last().isEqualTo("caught up");
  }

  @Test
  void theStandbyTimeIsSavedAndReportedEveryFewSeconds() throws Exception {
    Instant before = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    for (int i = 0; i < 26; i++) {
      standby.followOnce();
      nanos += TimeUnit.MILLISECONDS.toNanos(200);
    }
    assertThat(reached).hasSize(2).isSorted().first(INSTANT).isAfterOrEqualTo(before);
    assertThat(CopyTime.read(target)).contains(reached.getLast());
  }

  @Test
  void theStandbyTimeDoesNotAdvanceWhileCopyingFails() throws Exception {
    standby.followOnce();
    target.capacity(target.usedBytes());
    add(1);
    nanos += TimeUnit.SECONDS.toNanos(60);
    standby.followOnce();
    assertThat(reached).hasSize(1);
    assertThat(CopyTime.read(target)).contains(reached.getFirst());
  }

  @Test
  void aBackupOfABackupKeepsTheOriginalTime() throws Exception {
    Instant first = StoreBackup.create(source, target, Companion.NONE, _ -> true).time();
    SimDisk disk = new SimDisk(4);
    assertThat(StoreBackup.create(target, disk, Companion.NONE, _ -> true).time()).isEqualTo(first);
    assertThat(CopyTime.read(disk)).contains(first);
    assertThat(CopyTime.read(source)).isEmpty();
  }

  @Test
  void aBackupLosesItsTimeOnceAServerAppendsToIt() throws Exception {
    StoreBackup.create(source, target, Companion.NONE, _ -> true);
    EmbeddedStore opened = SimStore.open(target);
    opened.add(key("new"), "http://t/new");
    opened.saveOnce();
    opened.close();
    assertThat(CopyTime.read(target)).isEmpty();
  }

  @Test
  void anEmptyMountPointInPlaceOfTheStandbyIsNotFilled() throws Exception {
    standby.followOnce();
    List.copyOf(target.list()).forEach(target::remove);
    for (int i = 0; i < 3; i++) {
      standby.followOnce();
      assertThat(target.list()).isEmpty();
    }
    assertThat(messages).last().asString().contains("check that the right directory is mounted");
  }

  @Test
  void waitsForATemporarilyMissingJournalAndKeepsTheStandby() throws Exception {
    standby.followOnce();
    final List<Link> before = served();
    SimDisk away = new SimDisk(3);
    for (String name : List.copyOf(source.list())) {
      away.plant(name, source.bytes(name));
      source.remove(name);
    }
    standby.followOnce();
    assertThat(messages).last().asString().contains("there are no segments to copy");
    assertThat(served()).isEqualTo(before);
    for (String name : away.list()) {
      source.plant(name, away.bytes(name));
    }
    standby.followOnce();
    assertThat(messages).last().isEqualTo("copying has resumed");
  }

  @Test
  void anUnrecoverableErrorStopsTheStandby() throws Exception {
    standby.followOnce();
    SimStore.open(target).close();
    assertThatThrownBy(standby::followOnce).isInstanceOf(CopyRefusedException.class);
  }

  @Test
  void aBackupCanBeOpenedAsAStore() throws Exception {
    SimDisk disk = new SimDisk(4);
    StoreBackup.create(source, disk, Companion.NONE, _ -> true);
    EmbeddedStore opened = SimStore.open(disk);
    assertThat(SimStore.links(opened)).isEqualTo(SimStore.links(store));
    assertThat(opened.secret()).isEqualTo(store.secret());
  }

  /**
   * Visitor IDs are hashes of IP addresses with a secret salt. A backup omits the salt, so that the
   * IDs in it cannot be traced back to IP addresses.
   */
  @Test
  void backupsNeverContainTheVisitorSalt(@TempDir Path directory) throws Exception {
    Path data = Files.createDirectory(directory.resolve("data"));
    DailyVisitors.open(data, InstantSource.system(), key -> new SipHash(key)::hash);
    source.plant(DailyVisitors.FILE, Files.readAllBytes(data.resolve(DailyVisitors.FILE)));
    standby.followOnce();
    assertThat(target.list()).isNotEmpty().doesNotContain(DailyVisitors.FILE);
    for (String name : source.list()) {
      Files.write(data.resolve(name), source.bytes(name));
    }
    StoreBackup.create(data, directory.resolve("backup"), _ -> true);
    Repair.repair(data, directory.resolve("repaired"), line -> {});
    try (Stream<Path> files = Files.walk(directory)) {
      assertThat(files.filter(file -> file.endsWith(DailyVisitors.FILE)))
          .containsExactly(data.resolve(DailyVisitors.FILE));
    }
  }

  @Test
  void anIncompleteBackupCannotBeOpened() throws Exception {
    SimDisk disk = new SimDisk(4);
    disk.faultAfter(8, SimDisk.Fault.ERROR);
    assertThatThrownBy(() -> StoreBackup.create(source, disk, Companion.NONE, _ -> true))
        .isInstanceOf(IOException.class);
    disk.heal();
    assertThatThrownBy(() -> SimStore.open(disk)).hasMessageContaining("unfinished copy");
    assertThatThrownBy(() -> Verification.verify(disk, line -> {}))
        .hasMessageContaining("unfinished copy");
    StoreBackup.create(source, disk, Companion.NONE, _ -> true);
    assertThat(SimStore.open(disk).size()).isEqualTo(links);
  }

  /** Returns the links that a server would serve if it were started on the standby now. */
  private List<Link> served() throws IOException, OpenException {
    SimDisk copy = new SimDisk(7);
    for (String name : target.list()) {
      copy.plant(name, target.bytes(name));
    }
    return SimStore.links(SimStore.open(copy));
  }
}
