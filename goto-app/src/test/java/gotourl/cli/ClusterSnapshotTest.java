package gotourl.cli;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gotourl.console.Terminal;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Total;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.TestStores;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.TestSessions;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.CassandraNodes;
import gotourl.support.Eventually;
import gotourl.support.Listings;
import gotourl.support.TagCounts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes a snapshot during writes, and restores it as {@code docs/cluster/operate.md} describes. */
@Tag("cluster")
@Tag("long")
class ClusterSnapshotTest {

  private static final LinkContent TAGGED = TagCounts.tagged("http://a/", "x");

  private final String snapshot = UUID.randomUUID().toString();

  @AfterEach
  void release() {
    CassandraKeyspaces.release();
  }

  @Test
  void theListsAndTotalsOfARestoredSnapshotAgreeWithItsLinks() throws Exception {
    Optional<CassandraNodes> local = CassandraNodes.sharedIfLocal();
    assumeTrue(local.isPresent(), "needs the files of the nodes");
    CassandraNodes nodes = local.orElseThrow();
    ClusterAddress address = CassandraKeyspaces.empty(false);
    CassandraSession session = TestSessions.open(address);
    try (CassandraStore store = TestStores.open(address)) {
      AtomicBoolean isTaken = new AtomicBoolean();
      var writes =
          CompletableFuture.runAsync(() ->
              IntStream.iterate(0, _ -> !isTaken.get(), i -> i + 1).forEach(i -> write(store, i)));
      try {
        Eventually.untilAsserted(() -> assertThat(store.size()).isGreaterThan(10));
        for (int node = 1; node <= nodes.addresses().size(); node++) {
          nodes.nodetool(node, "snapshot", "-t", snapshot, address.keyspace());
        }
      } finally {
        isTaken.set(true);
        writes.join();
      }
    }
    restore(nodes, address);

    assertThat(run(address, "cluster", "restored", "-json")).contains("\"rebuildComplete\":true");
    try (CassandraStore store = TestStores.open(address)) {
      List<Link> links =
          session.cql().execute("SELECT DISTINCT domain, code FROM links").all().stream()
              .map(row -> key(String.valueOf(row.getString("code"))))
              .flatMap(key -> store.find(key).toCompletableFuture().join().stream())
              .toList();
      assertThat(links).hasSizeGreaterThan(5);
      assertLists(store, LinkFilter.ALL, links);
      assertLists(store, LinkFilter.of(new LinkFilter.NotInTrash()), links);
      assertLists(
          store, LinkFilter.of(new LinkFilter.Tagged(Set.of(TagCounts.name("x")), false)), links);
      assertThat(links).allMatch(link -> link.number() < store.nextNumber());
    }
  }

  /** Adds a link, and changes an older one, which may already be in the snapshot. */
  private static void write(LinkStore store, int i) {
    store.add(key("k" + i), TAGGED).toCompletableFuture().join();
    LinkKey old = key("k" + i / 2);
    CompletionStage<?> change =
        switch (i % 8) {
          case 0 -> store.replace(old, 1, TagCounts.tagged("http://b/", "t" + i));
          case 2 -> store.replace(old, 1, TAGGED.withSettings(TAGGED.settings().withTrashed(true)));
          case 4 -> store.move(old, 1, key("m" + i), TAGGED, true);
          default -> store.purge(old, 1);
        };
    change.toCompletableFuture().join();
  }

  private static String run(ClusterAddress address, String... words) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    String url =
        "cassandra://%s/%s?timeout=60s"
            .formatted(String.join(",", address.contacts()), address.keyspace());
    int exitCode = Main.run(new Terminal(out, out), Map.of("GOTO_STORE", url), words);
    assertThat(exitCode).as(bytes.toString(StandardCharsets.UTF_8)).isZero();
    return bytes.toString(StandardCharsets.UTF_8);
  }

  private static String table(Path directory) {
    return directory.getFileName().toString().replaceFirst("-.*", "");
  }

  private void restore(CassandraNodes nodes, ClusterAddress address) throws Exception {
    try (var session = CassandraSession.openForSchemaChanges(address, address.keyspace())) {
      session.define(
          list(nodes.data(1).resolve(address.keyspace())).stream()
              .map(directory -> "DROP TABLE IF EXISTS " + table(directory))
              .toList());
    }
    run(address, "cluster", "init");
    list(nodes.data(1).resolve(address.keyspace())).stream()
        .map(ClusterSnapshotTest::table)
        .distinct()
        .forEach(table -> CassandraKeyspaces.run(address, "TRUNCATE " + table));
    for (int node = 1; node <= nodes.addresses().size(); node++) {
      for (Path directory : list(nodes.data(node).resolve(address.keyspace()))) {
        String table = table(directory);
        Path files = directory.resolve("snapshots").resolve(snapshot);
        if (Files.isDirectory(files)
            && list(files).stream().anyMatch(file -> file.toString().endsWith("-Data.db"))) {
          nodes.nodetool(
              node, "import", "--copy-data", address.keyspace(), table, files.toString());
        }
      }
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  private static void assertLists(LinkStore store, LinkFilter filter, List<Link> all) {
    List<Link> expected = all.stream().filter(filter::passes).toList();
    for (Order order : Order.values()) {
      assertThat(Listings.all(store, order, filter, 100))
          .containsExactlyInAnyOrderElementsOf(expected);
    }
    assertThat(Listings.page(store, ListRequest.count(filter)).total())
        .contains(new Total(expected.size(), true));
  }
}
