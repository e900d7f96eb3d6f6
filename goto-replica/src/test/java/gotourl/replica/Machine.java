package gotourl.replica;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.journal.FileDisk;
import gotourl.journal.Journal;
import gotourl.journal.SyncPolicy;
import gotourl.link.LinkStore;
import gotourl.link.LinkWrites;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.StoreOpener;
import gotourl.store.embedded.Verification;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;

/** A data directory with a store and a replica writer, whose steps the test runs itself. */
final class Machine implements AutoCloseable {

  private static final int SEGMENT_BYTES = 64 << 10;

  /** Makes 100 links exceed the bytes that stay in the state. */
  private static final String PADDING = "/" + "x".repeat(400);

  final Path data;
  final EmbeddedStore store;
  final ReplicaWriter writer;
  private final ReplicaMarker marker;

  /** Opens the directory as a server does, except that it does not connect yet. */
  Machine(Path data, Replica replica, InstantSource clock) throws Exception {
    this.data = data;
    ReplicaRestore.ifEmpty(data, replica, () -> {});
    store = open(data);
    marker = ReplicaMarker.open(data, replica.location());
    writer = new ReplicaWriter(data, replica, new ReplicaHead(replica, marker, true), 3, clock);
  }

  /** Opens a store with small segments and without threads. */
  static EmbeddedStore open(Path data) throws Exception {
    return StoreOpener.open(
        FileDisk.open(data),
        new Journal.Options(1, SyncPolicy.NEVER, SEGMENT_BYTES, SEGMENT_BYTES),
        new EmbeddedStore.Options(data, SyncPolicy.NEVER, 1_000, false),
        Long.MAX_VALUE,
        InstantSource.system(),
        new Random(),
        List.of());
  }

  /** Adds the links with these numbers as their codes. */
  void add(int from, int to) {
    for (int i = from; i < to; i++) {
      assertThat(save(store.add(key(i), "https://example.org" + PADDING)))
          .isInstanceOf(LinkStore.Saved.class);
    }
  }

  /** Erases a link, which compacts its segment. */
  void purge(int number) {
    assertThat(save(store.purge(key(number), LinkWrites.ANY_VERSION)))
        .isInstanceOf(LinkStore.Deleted.class);
    for (int i = 0; i < 1_000 && store.maintenance().isPurging(); i++) {
      store.maintenance().maintainOnce();
      store.saveOnce();
    }
    assertThat(store.maintenance().isPurging()).isFalse();
  }

  private <T> T save(CompletionStage<T> saving) {
    store.saveOnce();
    return saving.toCompletableFuture().join();
  }

  private LinkKey key(int number) {
    return LinkKey.ofStored(store.domain(), Integer.toString(number));
  }

  /** Returns the codes of the links in a backup, after checking that it is sound. */
  static List<Integer> linksIn(Path backup) throws Exception {
    assertThat(Verification.verify(backup, _ -> {}, _ -> {}).damages()).isZero();
    try (EmbeddedStore opened = open(backup)) {
      return LongStream.range(0, opened.nextNumber())
          .mapToObj(number -> opened.find(number).toCompletableFuture().join())
          .flatMap(Optional::stream)
          .map(link -> Integer.valueOf(link.key().code()))
          .toList();
    }
  }

  /** Uploads everything. */
  void upload() throws IOException {
    if (!writer.isConnected()) {
      writer.connect();
    }
    writer.uploadOthers();
    writer.uploadLinks(true);
  }

  /** Runs the cleanup until it has deleted all that it ever will, and returns its last findings. */
  List<String> cleanUp() throws IOException {
    writer.scan();
    writer.scan();
    List<String> damage = writer.scan();
    writer.deleteUnused(Integer.MAX_VALUE);
    return damage;
  }

  @Override
  public void close() throws IOException {
    store.close();
    writer.close();
    marker.close();
  }

  void uploadLargeFiles() throws IOException {
    for (int i = 0; writer.uploadLargeFile(() -> false); i++) {
      assertThat(i).isLessThan(100);
    }
  }
}
