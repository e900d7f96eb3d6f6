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
import gotourl.store.embedded.repair.Verification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A data directory with a store and a replica writer, whose steps the test runs itself. */
final class Machine implements AutoCloseable {

  private static final int SEGMENT_BYTES = 64 << 10;
  private static final int MAX_LINKS = 6_000;

  /** Makes 100 links exceed the bytes that stay in the state. */
  private static final String PADDING = "/" + "x".repeat(400);

  final Path data;
  final EmbeddedStore store;
  final ReplicaWriter writer;
  private final ReplicaMarker marker;
  private final ReplicaHead head;
  private final ReplicaStart start;

  /** Opens the directory as a server does, except that it does not connect yet. */
  Machine(Path data, Replica replica, InstantSource clock) throws Exception {
    this(data, replica, clock, clock);
  }

  Machine(Path data, Replica replica, InstantSource clock, InstantSource trusted) throws Exception {
    this.data = data;
    start = ReplicaStart.prepare(data, replica);
    store = open(data);
    marker = ReplicaMarker.open(data, replica.location());
    head = new ReplicaHead(data, replica, marker, true);
    writer = new ReplicaWriter(data, replica, head, new StateRetention(data, 3, trusted), clock);
    assertThat(start.isReadOnly() || start.finish(head)).isTrue();
  }

  /** Runs a start that fails just before it would serve, and returns whether it got that far. */
  static boolean failToStart(Path data, Replica replica) throws Exception {
    try {
      var _ = ReplicaStart.prepare(data, replica);
    } catch (ReplicaException | DamagedObjectException refused) {
      return false;
    }
    open(data).close();
    return true;
  }

  /** Returns the advice of a server that only redirects, or an empty string. */
  String refusal() {
    return start.isReadOnly() ? start.advice() : "";
  }

  static String advice(IOException e, Replica replica) {
    return e instanceof DamagedObjectException damage
        ? damage.advice(replica.location())
        : e.toString();
  }

  static void addOffline(Path data, int from, int to) throws Exception {
    try (EmbeddedStore opened = open(data)) {
      add(opened, from, to);
    }
  }

  /** Replaces a directory with a copy of another. */
  static void copy(Path from, Path to) throws IOException {
    delete(to);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.exists(directory) ? Files.walk(directory) : Stream.of()) {
      for (Path file : files.toList().reversed()) {
        Files.delete(file);
      }
    }
  }

  /** Stops cleanly, with a last upload. */
  void stop() throws IOException {
    store.close();
    head.release();
    upload();
    writer.close();
    marker.close();
  }

  /** Leaves the files as they are at this moment. */
  void kill() throws IOException {
    Path killed = data.resolveSibling("killed");
    copy(data, killed);
    close();
    delete(data);
    Files.move(killed, data);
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
    add(store, from, to);
  }

  private static void add(EmbeddedStore store, int from, int to) {
    for (int i = from; i < to; i++) {
      var saving = store.add(key(store, i), "https://example.org/" + i + PADDING);
      store.saveOnce();
      assertThat(saving.toCompletableFuture().join()).isInstanceOf(LinkStore.Saved.class);
    }
  }

  /** Erases a link, which compacts its segment. */
  void purge(int number) {
    assertThat(save(store.purge(key(store, number), LinkWrites.ANY_VERSION)))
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

  private static LinkKey key(EmbeddedStore store, int number) {
    return LinkKey.ofStored(store.domain(), Integer.toString(number));
  }

  /** Returns the codes of the links in a backup, after checking that it is sound. */
  static List<Integer> linksIn(Path backup) throws Exception {
    assertThat(Verification.verify(backup, _ -> {}, _ -> {}).damages()).isZero();
    try (EmbeddedStore opened = open(backup)) {
      return links(opened);
    }
  }

  List<Integer> links() {
    return links(store);
  }

  private static List<Integer> links(EmbeddedStore store) {
    return IntStream.range(0, MAX_LINKS)
        .filter(i -> store.find(key(store, i)).toCompletableFuture().join().isPresent())
        .boxed()
        .toList();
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
