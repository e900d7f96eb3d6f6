package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.PackedUser;
import gotourl.journal.DiskFiles;
import gotourl.journal.JournalCopy.Companion;
import gotourl.journal.SyncPolicy;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.store.embedded.search.SimStore;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.support.LogLines;
import gotourl.support.SimDisk;
import gotourl.support.TestUsers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a store erases expired history even if it is too small to need a compaction. */
class RetentionSweepTest {
  private static final String LONG_AGO = "2020-01-01T00:00:00Z";

  private SimDisk disk = new SimDisk(1);
  private final SimStore.TestClock clock = new SimStore.TestClock();
  private EmbeddedStore store;

  RetentionSweepTest() throws Exception {
    store = open();
    store.maintenance().enableSweeps();
    save(store.add(key("edited"), "http://earlier/"));
    save(store.add(key("deleted"), "http://deleted/"));
    save(store.replace(key("edited"), LinkStore.ANY_VERSION, "http://current/"));
    save(store.remove(key("deleted"), LinkStore.ANY_VERSION));
    runAfterDays(0);
  }

  @Test
  void erasesHistoryOnlyAfterItHasExpired() throws Exception {
    runAfterDays(89);
    assertThat(files()).contains("earlier", "deleted");

    runAfterDays(30);
    assertErased();
  }

  @Test
  void aDeletedLinkWithAnExternalIdIsErasedWithAllItsCodesWithoutWaitingForASweep()
      throws Exception {
    deleteCustomersLink();

    maintain(50);

    assertThat(files()).doesNotContain("customer").contains("earlier", "deleted");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestartResumesThatErasure(boolean writesCheckpoint) throws Exception {
    deleteCustomersLink();
    if (writesCheckpoint) {
      store.close();
      assertThat(disk.list()).contains(CheckpointFile.NAME);
    }
    restart();

    maintain(50);

    assertThat(files()).doesNotContain("customer");
  }

  private void deleteCustomersLink() {
    LinkContent first = LinkContent.to("http://customer/1");
    LinkContent content = first.withMetadata(LinkMetadata.EMPTY.withExternalId("customer:1"));
    save(store.add(key("customer-a"), first));
    save(store.move(key("customer-a"), 1, key("customer-b"), content, true));
    save(store.move(key("customer-b"), 2, key("customer-c"), content, true));
    save(store.remove(key("customer-a"), LinkStore.ANY_VERSION));
    save(store.remove(key("customer-c"), LinkStore.ANY_VERSION));
  }

  @Test
  void announcesTheFirstSweepAndLogsEachOne() throws Exception {
    disk = new SimDisk(2);
    clock.now = Instant.parse("2040-03-01T12:00:00Z");
    try (LogLines log = LogLines.of(RetentionSweep.class)) {
      restart();
      runAfterDays(0);
      restart();
      runAfterDays(30);

      String effect = ", and erases link history beyond -history-days 90 or -history-versions 20";
      assertThat(log.lines())
          .containsExactly(
              "the first sweep is due on 2040-03-31" + effect,
              "finished a sweep; the next one is due on 2040-04-30" + effect);
    }
  }

  @Test
  void aRestartNeitherStartsNorPostponesASweep() throws Exception {
    runAfterDays(89);
    restart();
    runAfterDays(29);
    assertThat(files()).contains("earlier");

    restart();
    runAfterDays(1);
    assertErased();
  }

  @Test
  void leavesSegmentsWithoutExpiredDataAlone() throws Exception {
    runAfterDays(90);
    List<String> before = disk.list();
    runAfterDays(30);
    assertThat(disk.list()).containsExactlyInAnyOrderElementsOf(before);
  }

  @Test
  void finishesAfterACrashAtAnyStep() throws Exception {
    clock.now = clock.now.plus(Duration.ofDays(90));
    for (int steps = 1; steps < 10; steps++) {
      maintain(steps);
      restart();
    }
    assertErased();
  }

  @Test
  void replacesADamagedStateFile() throws Exception {
    DiskFiles.write(disk, RetentionSweep.FILE, "nonsense");
    restart();
    runAfterDays(60);
    runAfterDays(30);
    assertErased();
  }

  @Test
  void aCommandDoesNotSweep() throws Exception {
    store.close();
    store = open();
    runAfterDays(200);
    assertThat(files()).contains("earlier");
  }

  @Test
  void erasesUsersAndDocumentsThatWereDeletedBeforeACheckpoint() throws Exception {
    addUserAndDocument();
    deleteUserAndDocument();
    store.close();
    restart();
    runAfterDays(30);
    assertThat(files()).doesNotContain("ada@example.org", "signing secret");
  }

  @Test
  void erasesDeletedUsersAndDocumentsFromAnOldCheckpoint() throws Exception {
    prepareSweepWithOldCheckpoint();
    disk.plant(
        CheckpointFile.NAME + CheckpointFile.TEMPORARY_SUFFIX, disk.bytes(CheckpointFile.NAME));
    maintain(50);
    assertThat(files()).doesNotContain("ada@example.org", "signing secret");
    assertThat(disk.list()).contains(CheckpointFile.NAME);
  }

  @Test
  void erasesAnOldCheckpointDespiteACrashAtAnyOperation() throws Exception {
    boolean hasCrashed = true;
    for (int operations = 0; hasCrashed; operations++) {
      disk = new SimDisk(operations);
      store = open();
      prepareSweepWithOldCheckpoint();
      disk.faultAfter(operations, SimDisk.Fault.CRASH);
      maintain(50);
      hasCrashed = disk.isDown();

      disk.crash();
      store = openWithoutRegularCheckpoints();
      store.maintenance().enableSweeps();
      maintain(50);
      assertThat(files()).as("operation %d", operations).doesNotContain("ada@example.org");
    }
  }

  @Test
  void erasesAnOldCheckpointOnAFullDiskAndReplacesItAtShutdown() throws Exception {
    runAfterDays(90);
    store.close();
    restart();
    maintain(50);
    disk.capacity(0);
    runAfterDays(30);
    assertThat(disk.list()).doesNotContain(CheckpointFile.NAME);
    assertBacksOff();

    disk.heal();
    store.close();
    assertThat(disk.list()).contains(CheckpointFile.NAME);
  }

  @Test
  void backsOffWhileASegmentCannotBeWritten() throws Exception {
    clock.now = clock.now.plus(Duration.ofDays(90));
    maintain(1);
    disk.capacity(0);
    maintain(50);
    assertBacksOff();
    assertThat(files()).contains("earlier");

    disk.heal();
    maintain(300);
    assertErased();
  }

  @Test
  void updatingABackupStartsItsIntervalAgain() throws Exception {
    SimDisk backup = new SimDisk(2);
    StoreBackup.create(disk, backup, Companion.NONE, _ -> true);
    DiskFiles.write(backup, RetentionSweep.FILE, LONG_AGO);

    StoreBackup.create(disk, backup, Companion.NONE, _ -> true);
    assertThat(backup.list()).doesNotContain(RetentionSweep.FILE);
  }

  private void assertBacksOff() {
    long before = disk.operations();
    maintain(200);
    assertThat(disk.operations() - before).isBetween(1L, 20L);
  }

  private void prepareSweepWithOldCheckpoint() throws Exception {
    addUserAndDocument();
    store.close();
    store = openWithoutRegularCheckpoints();
    deleteUserAndDocument();
    assertThat(new String(disk.bytes(CheckpointFile.NAME), ISO_8859_1)).contains("ada@example.org");

    DiskFiles.write(disk, RetentionSweep.FILE, LONG_AGO);
    store.maintenance().enableSweeps();
  }

  private EmbeddedStore openWithoutRegularCheckpoints() throws Exception {
    return SimStore.openWithoutCheckpoints(
        disk, SyncPolicy.ALWAYS, 1 << 20, Retention.DEFAULT, disk.operations());
  }

  private void addUserAndDocument() {
    save(store.credentials().users().put(PackedUser.of(TestUsers.user(1, "ada@example.org"))));
    save(store.documents().put("webhook", "signing secret"));
  }

  private void deleteUserAndDocument() {
    save(store.credentials().users().delete(1));
    save(store.documents().delete("webhook"));
  }

  private void assertErased() throws IOException {
    assertThat(files()).contains("current").doesNotContain("earlier", "deleted");
    assertThat(SimStore.history(store, key("edited"))).hasSize(1);
  }

  private EmbeddedStore open() throws Exception {
    return SimStore.open(disk, 1 << 20, clock, Retention.DEFAULT);
  }

  private void restart() throws Exception {
    disk.crash();
    store = open();
    store.maintenance().enableSweeps();
  }

  private void runAfterDays(int days) {
    clock.now = clock.now.plus(Duration.ofDays(days));
    maintain(50);
  }

  private void maintain(int steps) {
    for (int i = 0; i < steps; i++) {
      store.maintenance().maintainOnce();
    }
  }

  private void save(CompletionStage<?> stage) {
    store.saveOnce();
    assertThat(stage).isCompleted();
  }

  private String files() throws IOException {
    StringBuilder all = new StringBuilder();
    for (String name : disk.list()) {
      all.append(new String(disk.bytes(name), ISO_8859_1));
    }
    return all.toString();
  }
}
