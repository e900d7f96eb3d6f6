package gotourl.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.journal.FileDisk;
import gotourl.journal.IncompleteMarker;
import gotourl.support.LogLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a starting server does with its data directory and its replica. */
class ReplicaStartTest {

  private static final String FIRST_SEGMENT = "0000000000000001.seg";

  private final FaultyStorage storage = new FaultyStorage();
  private final Replica replica = new Replica(new ReplicaLocation.Bucket("b", ""), storage, null);
  private final Path a;
  private final Path b;
  private Instant now = Instant.parse("2026-12-01T12:00:00Z");

  ReplicaStartTest(@TempDir Path directory) {
    a = directory.resolve("a");
    b = directory.resolve("b");
  }

  /** The replica has the links 0 and 1. The result is the links served, or the first advice. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          missing            | stopped     | [0, 1]
          missing            | killed      | [0, 1]
          started once       | stopped     | [0, 1]
          started once       | killed      | [0, 1]
          failed restore     | killed      | [0, 1]
          own                | killed      | [0, 1]
          own + link         | killed      | [0, 1, 2]
          own, cut           | killed      | [0, 1]
          own, cut + link    | killed      | has lost; to keep the links of both
          backup             | stopped     | [0, 1]
          backup + link      | stopped     | [0, 1, 2]
          backup + link      | killed      | running, use a new URL
          snapshot           | stopped     | [0, 1]
          snapshot           | killed here | [0, 1]
          snapshot           | compacted   | [0, 1]
          snapshot           | killed      | running, move
          snapshot + link    | stopped     | to keep the links of both
          snapshot + link    | compacted   | to keep the links of both
          snapshot + link    | killed      | to keep the links of both
          older backup       | stopped     | running, move
          older backup       | killed      | running, move
          missing + link     | stopped     | to keep the links of both
          """)
  void theContentsAndTheLastWriterDecide(String directory, String writer, String result)
      throws Exception {
    String kind = directory.replace(" + link", "");
    Machine first = started(a, 1);
    int firstSize = (int) Files.size(a.resolve(FIRST_SEGMENT));
    switch (kind) {
      case "started once" -> Machine.addOffline(b, 0, 0);
      case "failed restore" -> assertThat(Machine.failToStart(b, replica)).isTrue();
      case "snapshot" -> Machine.copy(a, b);
      case "older backup" -> download(b);
      default -> {}
    }
    first.add(1, 2);
    if (writer.equals("compacted")) {
      first.add(9, 10);
      first.purge(9);
    }
    first.upload();
    if (writer.startsWith("killed")) {
      first.kill();
    } else {
      first.stop();
    }
    Path data = kind.startsWith("own") || writer.equals("killed here") ? a : b;
    if (kind.equals("backup")) {
      download(b);
    } else if (kind.equals("own, cut")) {
      Path segment = a.resolve(FIRST_SEGMENT);
      Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), firstSize));
    } else if (writer.equals("killed here")) {
      Machine.copy(b, a);
    }
    if (!kind.equals(directory)) {
      Machine.addOffline(data, 2, 3);
    }
    storage.writes.clear();

    assertThat(outcome(data)).contains(result);
    assertThat(storage.writes.isEmpty()).isEqualTo(!result.startsWith("["));
  }

  private String outcome(Path data) throws Exception {
    try (Machine server = start(data)) {
      if (!server.refusal().isEmpty()) {
        return server.refusal();
      }
      server.upload();
      Path copy = data.resolveSibling("copy");
      download(copy);
      assertThat(Machine.linksIn(copy)).isEqualTo(server.links());
      return server.links().toString();
    } catch (ReplicaException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Test
  void aFormerWriterWithoutLinksDoesNotTakeOverFromItsSuccessor() throws Exception {
    started(a, 0).stop();
    try (Machine next = started(b, 1)) {
      assertThat(outcome(a)).contains("running, move");
      assertThatCode(next.writer::confirm).doesNotThrowAnyException();
    }
  }

  @Test
  void aRecreatedReplicaIsNotTakenForTheOneThatHadTheLinks() throws Exception {
    started(a, 1).stop();
    storage.objects.clear();
    Machine other = started(b, 1);
    other.purge(0);
    other.stop();

    assertThat(outcome(a)).contains("to keep the links of both");
  }

  @Test
  void aReplicaOfARescuedCopyDoesNotReplaceTheIntactDirectory() throws Exception {
    started(a, 400).stop();
    replica.delete(objects().getFirst());
    ReplicaDownload.to(b, replica, Optional.empty(), false);
    storage.objects.clear();
    started(b, 0).stop();

    assertThat(outcome(a)).contains("to keep the links of both");
  }

  @Test
  void aReplicaThatWasRolledBackDoesNotReplaceNewerLinks() throws Exception {
    started(a, 2).stop();
    Map<String, byte[]> earlier = Map.copyOf(storage.objects);
    Machine server = start(a);
    server.add(2, 3);
    server.upload();
    server.purge(0);
    server.purge(2);
    server.stop();
    storage.objects.putAll(earlier);

    assertThat(outcome(a)).contains("to keep the links of both");
  }

  @Test
  void aDirectoryThatHasLostUploadedFramesWaitsForTheReplica() throws Exception {
    started(a, 2).kill();
    Path segment = a.resolve(FIRST_SEGMENT);
    Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 500));
    storage.fails = () -> true;

    assertThat(outcome(a)).contains("has lost");
  }

  @Test
  void anInterruptedUpdateDoesNotTakeOverFromARunningServer() throws Exception {
    started(a, 1).stop();
    IncompleteMarker.begin(FileDisk.openExisting(a));
    try (Machine _ = started(b, 0)) {
      assertThat(outcome(a)).contains("running, move");
    }
  }

  @ParameterizedTest
  @CsvSource({"a, killed, false", "b, stopped, false", "b, killed, true"})
  void aCopyLogsThatItReplacesAWriterThatMayBeRunning(String name, String writer, boolean isLogged)
      throws Exception {
    Machine original = started(a, 1);
    if (writer.equals("killed")) {
      original.kill();
    } else {
      original.stop();
    }
    Machine.copy(a, b);
    ReplicaStart start = ReplicaStart.prepare(a.resolveSibling(name), replica);

    try (LogLines log = LogLines.of(Replicator.class)) {
      try (Replicator replicator = Replicator.open(a.resolveSibling(name), replica, 3, () -> now)) {
        assertThat(replicator.tryStart(start, () -> {}, () -> {})).isTrue();
      }
      assertThat(log.lines())
          .filteredOn(line -> line.contains("has a new writer"))
          .hasSize(isLogged ? 1 : 0);
    }
  }

  @Test
  void theChangesOfABusyServerDuringAStartAreFetched() throws Exception {
    try (Machine old = started(a, 400)) {
      ReplicaStart start = ReplicaStart.prepare(b, replica);
      old.add(400, 600);
      old.upload();

      assertThat(finish(start)).isFalse();
      assertThatThrownBy(old.writer::confirm).hasMessageContaining("taken it over");
      replica.delete(objects().getFirst()); // It is not downloaded a second time.
      try (Machine next = start(b)) {
        assertThat(next.links()).hasSize(600);
      }
    }
  }

  @Test
  void aServerIsNotSupersededIfItsLatestChangesAreDamaged() throws Exception {
    try (Machine old = started(a, 1)) {
      ReplicaStart start = ReplicaStart.prepare(b, replica);
      old.add(1, 200);
      old.upload();
      replica.delete(objects().getLast());

      assertThatThrownBy(() -> finish(start)).isInstanceOf(DamagedObjectException.class);
      assertThatCode(old.writer::confirm).doesNotThrowAnyException();
    }
  }

  @Test
  void aFullStorageIsRestoredAndTakenOverOnceItHasRoom() throws Exception {
    started(a, 1).kill();
    storage.isFull = true;
    try (Machine next = start(b)) {
      next.add(1, 2);
      storage.isFull = false;
      next.upload();
    }

    assertThat(outcome(a.resolveSibling("c"))).isEqualTo("[0, 1]");
  }

  @Test
  void aRestoreInPlaceStartsTheSweepIntervalAgain() throws Exception {
    Machine first = started(a, 1);
    Machine.copy(a, b);
    first.add(1, 2);
    first.stop();
    Path lastSweep = Files.writeString(b.resolve("last-sweep"), "2020-01-01T00:00:00Z");

    var _ = ReplicaStart.prepare(b, replica);

    assertThat(lastSweep).doesNotExist();
  }

  @Test
  void aFailedDownloadLeavesASnapshotAsItWas() throws Exception {
    Machine server = started(a, 1);
    Machine.copy(a, b);
    server.add(1, 400);
    server.stop();
    replica.delete(objects().getLast());

    assertThatThrownBy(() -> start(b)).isInstanceOf(DamagedObjectException.class);
    assertThat(Machine.linksIn(b)).containsExactly(0);
  }

  @Test
  void aRestartDuringAnOutageKnowsHowOldTheReplicaIs() throws Exception {
    Instant uploaded = now;
    started(a, 1).kill();
    now = now.plusSeconds(3_600);
    storage.fails = () -> true;

    try (Machine server = start(a)) {
      assertThat(server.writer.linksTime()).isEqualTo(uploaded);
    }
  }

  @Test
  void theLinksAfterALostFirstObjectAreRescued() throws Exception {
    try (Machine server = started(a, 100)) {
      server.add(100, 102);
      server.upload();
    }
    replica.delete(objects().getFirst());

    assertThat(ReplicaDownload.to(b, replica, Optional.empty(), false))
        .singleElement()
        .asString()
        .contains(objects().getFirst(), FIRST_SEGMENT, "from offset 0");
    storage.objects.clear();
    try (Machine rescued = start(b)) {
      assertThat(rescued.links()).containsExactly(100, 101);
    }
  }

  @Test
  void aGapInTheAuditLogDoesNotRunIntoTheNextEvent() throws Exception {
    String events = "audit/01a2cd011ba27699707e4dac.events";
    Machine server = started(a, 1);
    Files.createDirectories(a.resolve("audit"));
    Files.writeString(a.resolve(events), "event\n".repeat(6_000));
    server.stop();
    replica.delete(objects().getLast());

    assertThat(ReplicaDownload.to(b, replica, Optional.empty(), false)).hasSize(1);
    assertThat(Files.readAllBytes(b.resolve(events))).endsWith(0, '\n');
  }

  private boolean finish(ReplicaStart start) throws IOException {
    try (ReplicaMarker marker = ReplicaMarker.open(b, replica.location())) {
      return start.finish(new ReplicaHead(b, replica, marker, true));
    }
  }

  private List<String> objects() throws IOException {
    return replica.head().orElseThrow().state().objects().toList();
  }

  private void download(Path backup) throws IOException {
    assertThat(ReplicaDownload.to(backup, replica, Optional.empty(), false)).isEmpty();
  }

  private Machine start(Path data) throws Exception {
    return new Machine(data, replica, () -> now);
  }

  private Machine started(Path data, int links) throws Exception {
    Machine machine = start(data);
    machine.add(0, links);
    machine.upload();
    return machine;
  }
}
