package gotourl.store.cassandra;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ListRequest.Order;
import gotourl.link.Shortened;
import gotourl.link.code.CodeFormat;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.StatementLog;
import gotourl.store.cassandra.session.StatementLog.Sent;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Listings;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that adding links does not create a hot partition, so that more nodes give more capacity.
 */
@Tag("cluster")
@Tag("long")
class AddScalingTest {

  private static final int SERVERS = 20;

  // The test uses many clients with few links each, so that all links are added in one short burst.
  // Servers also write to the cluster to reserve blocks of link numbers, at a limited rate per
  // second. In a longer run, the share of those writes would depend on the speed of the machine.
  // NumberBlocksTest covers long runs with a simulated clock.
  private static final int CLIENTS_PER_SERVER = 30;
  private static final int LINKS_PER_CLIENT = 2;

  private static final int MAX_ATTEMPTS = 10;

  private static final UrlPolicy POLICY =
      new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("localhost:3000"), Set.of()));

  private final StatementLog log = new StatementLog();
  private final List<CassandraStore> stores = new ArrayList<>();

  @AfterEach
  void close() {
    stores.forEach(CassandraStore::close);
    CassandraKeyspaces.release();
  }

  @Test
  void noPartitionReceivesMoreThanATenthOfTheWrites() throws Exception {
    ClusterAddress address = CassandraKeyspaces.empty(false);
    for (int i = 0; i < SERVERS; i++) {
      stores.add(CassandraStore.open(log.open(address), TestStores.options(address, 1)));
    }
    List<Link> added = new ArrayList<>();
    List<Sent> writes =
        log.during(() -> added.addAll(addOnAllServers())).stream().filter(Sent::isWrite).toList();

    Map<String, Long> byPartition =
        writes.stream().collect(groupingBy(Sent::partition, counting()));
    printBusiestPartitions(byPartition, writes.size());
    assertThat(byPartition.entrySet())
        .filteredOn(partition -> partition.getValue() > writes.size() / 10)
        .isEmpty();
    assertThat(Listings.all(stores.getFirst(), Order.NEWEST, LinkFilter.ALL, 500))
        .extracting(Link::number)
        .containsSubsequence(added.stream().map(Link::number).sorted().toList().reversed());
  }

  private List<Link> addOnAllServers() {
    List<CompletableFuture<List<Link>>> clients = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (CassandraStore store : stores) {
        Shortener shortener = new Shortener(store, POLICY, new Shortener.Options(7, false));
        for (int i = 0; i < CLIENTS_PER_SERVER; i++) {
          String client = "client" + clients.size();
          clients.add(CompletableFuture.supplyAsync(() -> addAll(shortener, client), threads));
        }
      }
    }
    return clients.stream().flatMap(client -> client.join().stream()).toList();
  }

  /** Adds links one after another. Every second link has a custom code and an expiry date. */
  private static List<Link> addAll(Shortener shortener, String client) {
    LinkContent plain = LinkContent.to("http://example.com/");
    Instant tomorrow = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.MILLIS);
    LinkContent expiring =
        plain.withSettings(LinkSettings.NONE.withValidUntil(Optional.of(tomorrow)));
    return IntStream.range(0, LINKS_PER_CLIENT)
        .mapToObj(i ->
            add(attempt ->
                i % 2 == 0
                    ? shortener.shorten(plain, CodeFormat.DEFAULT)
                    : shortener.shorten(expiring, client + "-" + i + "-" + attempt)))
        .toList();
  }

  /**
   * Adds a link, and retries on failure as a client would. Requests can time out because all
   * servers share one machine.
   */
  private static Link add(IntFunction<CompletionStage<Shortened>> request) {
    for (int attempt = 1; ; attempt++) {
      Shortened result = request.apply(attempt).toCompletableFuture().join();
      if (result instanceof Saved(Link link)) {
        return link;
      }
      assertThat(result).isInstanceOf(Unsaved.class);
      assertThat(attempt).as("%s", result).isLessThan(MAX_ATTEMPTS);
      CassandraSession.pause(attempt);
    }
  }

  /** Prints the busiest partition of each table, with its share of all writes. */
  private static void printBusiestPartitions(Map<String, Long> byPartition, int writes) {
    Set<String> tables = new HashSet<>();
    byPartition.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .forEachOrdered(each -> {
          String table = each.getKey().split(" ", 2)[0];
          if (tables.add(table)) {
            System.out.printf(
                "%s: %d of %d writes (%.1f%%)%n",
                table, each.getValue(), writes, 100.0 * each.getValue() / writes);
          }
        });
  }
}
