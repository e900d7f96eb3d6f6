package gotourl.replica;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.store.clicks.ClickDisks;
import gotourl.store.clicks.EmbeddedClicks;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.support.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a snapshot that starts during an outage, and then finds a newer state. */
class CatchUpTest {

  private final FaultyStorage storage = new FaultyStorage();
  private final Replica replica = new Replica(new ReplicaLocation.Bucket("b", ""), storage, null);
  private final AtomicBoolean refusesChanges = new AtomicBoolean();
  private final Machine original;
  private final Path snapshot;
  private final ReplicaStart start;

  CatchUpTest(@TempDir Path directory) throws Exception {
    snapshot = directory.resolve("snapshot");
    original = open(directory.resolve("original"));
    original.add(0, 1);
    click(original.data, 1, 0, false);
    click(original.data, 2, 600, false); // The clock has been set back since.
    original.upload();
    Machine.copy(original.data, snapshot);
    storage.fails = () -> true;
    start = ReplicaStart.prepare(snapshot, replica);
    storage.fails = () -> false;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itDownloadsWhileServingAndKeepsEachClickOnce(boolean isMerged) throws Exception {
    click(original.data, 3, 0, true);
    addAndStop();

    try (Replicator replicator = replicate();
        EmbeddedStore _ = Machine.open(snapshot)) {
      assertThat(asksForRestart(replicator)).isTrue();
      click(snapshot, 1, 0, isMerged);
      click(snapshot, 3, 0, false);
      storage.fails = () -> true;
    }

    try (Machine restarted = open(snapshot);
        EmbeddedClicks clicks = EmbeddedClicks.openForReading(snapshot)) {
      storage.fails = () -> false;
      restarted.upload();
      assertThat(restarted.links()).hasSize(200);
      List<Long> clicked = new ArrayList<>();
      clicks.forEach(ClickFilter.ALL, click -> clicked.add(click.link()));
      assertThat(clicked).containsExactlyInAnyOrder(1L, 1L, 2L, 3L, 3L);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSaveIsNeverReplaced(boolean isAfterTheDownload) throws Exception {
    addAndStop();
    if (!isAfterTheDownload) {
      Machine.addOffline(snapshot, 500, 501);
    }

    try (Replicator replicator = replicate()) {
      assertThat(asksForRestart(replicator)).isEqualTo(isAfterTheDownload);
      if (isAfterTheDownload) {
        Machine.addOffline(snapshot, 500, 501);
      }
    }

    try (Machine restarted = open(snapshot)) {
      assertThat(restarted.links()).containsExactly(0, 500);
      assertThat(start.advice()).isEqualTo(restarted.refusal()).contains("the links of both");
    }
  }

  @Test
  void aSaveIsUploadedIfTheReplicaHasNothingNewer() throws Exception {
    original.stop();
    Machine.addOffline(snapshot, 500, 501);

    try (Replicator replicator = replicate()) {
      assertThat(asksForRestart(replicator)).isTrue();
    }

    open(snapshot).stop();
    try (Machine other = open(snapshot.resolveSibling("other"))) {
      assertThat(other.links()).containsExactly(0, 500);
    }
  }

  @Test
  void itNeverTakesTheReplicaFromAServerThatItHasFoundRunning() throws Exception {
    original.add(1, 2);
    original.upload();

    try (Replicator replicator = replicate()) {
      assertThat(asksForRestart(replicator)).isFalse();
    }

    original.stop();
    try (Machine restarted = open(snapshot)) {
      assertThat(start.advice()).isEqualTo(restarted.refusal()).contains("it has every link");
    }
  }

  @Test
  void aServerThatHasWrittenSinceItsStartDoesNotCatchUpAfterATakeover() throws Exception {
    original.close();
    Replicator replicator = replicate();
    try (replicator) {
      Eventually.until(
          "it has taken over",
          () -> !replica.head().orElseThrow().state().mayHaveOtherWriter(snapshot));
      ReplicaState last = replica.head().orElseThrow().state();
      storage.put(
          Replica.HEAD,
          new ReplicaState("other", last.journal(), last.time(), last.files(), ReplicaState.STOPPED)
              .encode());
    }

    assertThat(asksForRestart(replicator)).isFalse();
  }

  @Test
  void aFailedDownloadIsReportedAndRepeated() throws Exception {
    addAndStop();
    String key = Replica.DATA + replica.head().orElseThrow().state().objects().toList().getLast();
    byte[] content = storage.get(key).orElseThrow().content();
    storage.delete(key);

    try (Replicator replicator = replicate()) {
      Eventually.untilAsserted(
          () -> assertThat(replicator.status().problems()).anyMatch(line -> line.contains(key)));
      assertThat(replicator.status().isCatchingUp()).isTrue();
      storage.put(key, content);

      assertThat(asksForRestart(replicator)).isTrue();
    }
  }

  private void addAndStop() throws IOException {
    original.add(1, 200);
    original.stop();
  }

  private Machine open(Path data) throws Exception {
    return new Machine(data, replica, InstantSource.system());
  }

  private Replicator replicate() throws IOException {
    Replicator replicator = Replicator.open(snapshot, replica, 3, InstantSource.system());
    assertThat(replicator.tryStart(start, () -> refusesChanges.set(true), () -> {})).isTrue();
    return replicator;
  }

  private boolean asksForRestart(Replicator replicator) {
    Eventually.until(
        "it has decided",
        () -> replicator.restartRequest().isDone() || replicator.status().isSuperseded());
    assertThat(refusesChanges).isTrue();
    return replicator.restartRequest().isDone();
  }

  private static void click(Path data, long link, int secondsFromNow, boolean isMerged)
      throws IOException {
    Click click = Click.withoutDetails(link, Instant.now().plusSeconds(secondsFromNow));
    try (EmbeddedClicks clicks =
        EmbeddedClicks.open(ClickDisks.in(data), 30, _ -> click, InstantSource.system())) {
      clicks.start(() -> {});
      try (ClickStore.Import added = clicks.beginImport()) {
        added.add(click);
      }
      if (isMerged) {
        clicks.merge();
      }
    }
  }
}
