package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.store.cassandra.CounterTables.Head;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Completes the upgrade to schema version 4 by indexing and rewriting what earlier versions have
 * stored. Their servers do not maintain the new indexes, so this must wait until all of them have
 * stopped. Servers of this version may keep running, and an interrupted upgrade can be repeated.
 */
public final class DataUpgrade {

  /** The number of links that are indexed concurrently, which leaves capacity for the servers. */
  private static final int PAGE_LINKS = 256;

  /** The result of {@link #run}. */
  public sealed interface Outcome {}

  /** The upgrade had been completed before. */
  public record NotNeeded() implements Outcome {}

  /** The upgrade has to wait, because servers of an earlier version still hold their leases. */
  public record Postponed(int servers) implements Outcome {}

  /** The upgrade is complete. This run has indexed the given number of links. */
  public record Completed(long links) implements Outcome {}

  private final CassandraSession session;
  private final CassandraSequences sequences;
  private final CounterTables counters;
  private final LinkLists lists;
  private final Function<Link, List<CompletionStage<AsyncResultSet>>> index;
  private final Runnable convertTables;
  private final PreparedQuery readPosition;
  private final PreparedQuery savePosition;

  /**
   * Creates the upgrade.
   *
   * @param index starts the idempotent writes that add a link to the indexes
   * @param convertTables converts the tables that are not organised by link
   */
  DataUpgrade(
      CassandraSession session,
      CassandraSequences sequences,
      LinkLists lists,
      Function<Link, List<CompletionStage<AsyncResultSet>>> index,
      Runnable convertTables) {
    this.session = session;
    this.sequences = sequences;
    this.counters = new CounterTables(session);
    this.lists = lists;
    this.index = index;
    this.convertTables = convertTables;
    readPosition = session.prepare("SELECT indexed_until FROM schema_version WHERE id = 0");
    savePosition = session.prepare("UPDATE schema_version SET indexed_until = ? WHERE id = 0");
  }

  /**
   * Runs the upgrade with blocking queries.
   *
   * @param progress receives the number of links indexed so far
   */
  public Outcome run(LongConsumer progress) {
    sequences.refresh();
    if (sequences.isUpgraded()) {
      return new NotNeeded();
    }
    int servers = earlierServers();
    if (servers > 0) {
      return postpone(servers);
    }
    long links = indexLinks(progress);
    convertTables.run();
    servers = earlierServers();
    if (servers > 0) {
      return postpone(servers);
    }
    counters.scan().forEach(counters::announce);
    sequences.completeUpgrade();
    return new Completed(links);
  }

  /** Discards the progress, because these servers may change links that were already indexed. */
  private Postponed postpone(int servers) {
    session.run(savePosition.bind(0L));
    return new Postponed(servers);
  }

  /** Counts the servers that hold a counter slot without announcing it. */
  private int earlierServers() {
    Instant now = Instant.now();
    List<Head> held = counters.scan().stream().filter(head -> head.isHeld(now)).toList();
    Set<UUID> announced =
        counters.listed().stream()
            .map(Head::holder)
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    return (int) held.stream().filter(head -> !announced.contains(head.holder())).count();
  }

  private long indexLinks(LongConsumer progress) {
    Row saved = session.run(readPosition.bind()).one();
    long first = saved == null ? 0 : saved.getLong("indexed_until");
    Optional<Cursor> from = Optional.of(new Cursor(Order.OLDEST, first));
    long links = 0;
    while (from.isPresent()) {
      ListRequest request = ListRequest.first(Order.OLDEST, PAGE_LINKS).from(from.get());
      Page page = lists.list(request, new PendingPage());
      page.links().stream()
          .flatMap(link -> index.apply(link).stream())
          .toList()
          .forEach(CassandraSession::await);
      links += page.links().size();
      progress.accept(links);
      from = page.next();
      from.ifPresent(next -> session.run(savePosition.bind(next.number())));
    }
    return links;
  }
}
