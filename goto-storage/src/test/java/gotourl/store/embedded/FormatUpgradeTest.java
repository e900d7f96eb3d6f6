package gotourl.store.embedded;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.DamagedCopy;
import gotourl.journal.Journal;
import gotourl.journal.SegmentHeader;
import gotourl.journal.SyncPolicy;
import gotourl.link.LinkStore;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.search.SimStore;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests when a journal of format 0 gets the current format. */
class FormatUpgradeTest {

  private static final int LINKS = 112;
  private static final int FORMAT_AT = 8;

  @Test
  void aStartRaisesTheFormatWithoutASave() throws Exception {
    SimDisk disk = released(1);

    SimStore.open(disk);
    disk.crash();

    assertThat(format(disk)).isEqualTo(SegmentHeader.FORMAT);
  }

  @Test
  void aCrashDuringTheFirstStartLosesNothing() throws Exception {
    boolean hasStarted = false;
    for (int operations = 0; !hasStarted; operations++) {
      SimDisk disk = released(operations);
      disk.faultAfter(operations, SimDisk.Fault.CRASH);
      try {
        SimStore.open(disk);
        hasStarted = disk.isFaultPending();
      } catch (IOException e) {
        assertThat(disk.isDown()).isTrue();
      }
      disk.heal();
      disk.crash();

      try (EmbeddedStore store = SimStore.open(disk)) {
        assertThat(store.size()).isEqualTo(LINKS);
        assertThat(store.status().damagesAtStart()).isZero();
        assertThat(format(disk)).isEqualTo(SegmentHeader.FORMAT);
      }
    }
  }

  @Test
  void aFullDiskKeepsTheFormatUntilTheFirstSave() throws Exception {
    SimDisk disk = released(1);
    disk.capacity(disk.usedBytes());
    try (EmbeddedStore store = SimStore.open(disk)) {
      assertThat(store.size()).isEqualTo(LINKS);
      assertThat(format(disk)).isZero();

      disk.capacity(Long.MAX_VALUE);
      add(store);

      assertThat(format(disk)).isEqualTo(SegmentHeader.FORMAT);
    }
  }

  @Test
  void readingChangesNoFile() throws Exception {
    SimDisk disk = released(1);
    Map<String, String> before = files(disk);

    try (EmbeddedStore store = openForReading(disk)) {
      assertThat(SimStore.links(store)).hasSize(LINKS);
    }

    assertThat(files(disk)).isEqualTo(before);
  }

  @Test
  void aSaveNeverGoesIntoTheOldFormat() throws Exception {
    SimDisk disk = released(1);

    try (EmbeddedStore store = openForReading(disk)) {
      add(store);
      assertThat(format(disk)).isEqualTo(SegmentHeader.FORMAT);
    }

    assertThat(SimStore.open(disk).size()).isEqualTo(LINKS + 1);
  }

  @Test
  void aRescuedCopyHasTheFormatOfItsSource() throws Exception {
    SimDisk disk = released(1);

    DamagedCopy.finish(disk);

    assertThat(format(disk)).isZero();
  }

  private static void add(EmbeddedStore store) {
    var added = store.add(key(store.domain(), "new"), "https://example.org/").toCompletableFuture();
    store.saveOnce();
    assertThat(added.join()).isNotInstanceOf(LinkStore.Unsaved.class);
  }

  private static EmbeddedStore openForReading(SimDisk disk) throws IOException, OpenException {
    return StoreOpener.open(
        disk,
        Journal.Options.of(RecordCodec.CONTENT, SyncPolicy.ALWAYS).forReading(true),
        new EmbeddedStore.Options(Path.of("unused"), SyncPolicy.ALWAYS, 10, false),
        1,
        InstantSource.system(),
        new Random(1),
        List.of());
  }

  private static SimDisk released(long seed) throws IOException {
    SimDisk disk = new SimDisk(seed);
    try (Stream<Path> files =
        Files.list(Path.of("goto-storage/src/test/resources/golden/format-0"))) {
      for (Path file : files.toList()) {
        disk.plant(file.getFileName().toString(), Files.readAllBytes(file));
      }
    }
    return disk;
  }

  private static int format(SimDisk disk) throws IOException {
    return disk.list().stream()
        .filter(Journal::isSegment)
        .mapToInt(name -> disk.bytes(name)[FORMAT_AT])
        .max()
        .orElseThrow();
  }

  private static Map<String, String> files(SimDisk disk) throws IOException {
    Map<String, String> files = new TreeMap<>();
    disk.list().forEach(name -> files.put(name, HexFormat.of().formatHex(disk.bytes(name))));
    return files;
  }
}
