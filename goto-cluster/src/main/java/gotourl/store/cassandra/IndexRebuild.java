package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.concurrent.Retry;
import gotourl.link.Link;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.RebuildProgress.Position;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.StatementWindow;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Makes everything that is derived from the table {@code links} agree with it after a restore.
 * Cassandra takes a snapshot table by table, so any other table can be older or newer.
 *
 * <p>A newer index has tombstones that would hide both the rebuilt rows and later edits. The
 * rebuild therefore begins a new {@linkplain CassandraSequences#epoch epoch}, and then indexes each
 * link like a new one. Unlike the {@link DataUpgrade}, it cannot find the links through their
 * index.
 */
public final class IndexRebuild {

  static final int PAGE_LINKS = 4 * LinkLists.MAX_READS;

  /** How long running servers get to see a new epoch and to finish their writes. */
  private static final Duration PROPAGATION = Duration.ofSeconds(5);

  /** Counts the links that the {@link DataUpgrade} has missed. It is not a counter's label. */
  private static final String UNCOUNTED = "uncounted";

  /** The result of {@link #run}. */
  public sealed interface Outcome {}

  /** Nothing was rebuilt, because servers of an earlier version would ignore the epoch. */
  public record EarlierServers(int servers) implements Outcome {}

  /**
   * The indexes are complete.
   *
   * @param isCounted false if the counters were left alone, because servers changed them meanwhile
   * @param needsUpgrade whether the {@link DataUpgrade} has to {@linkplain DataUpgrade#repeat start
   *     over}
   * @param lostDomains the names of the domains that stand in for missing ones
   */
  public record Rebuilt(
      long links, boolean isCounted, boolean needsUpgrade, List<String> lostDomains)
      implements Outcome {}

  private final CassandraSession session;
  private final CassandraSequences sequences;
  private final CassandraDomains domains;
  private final VersionWriter writer;
  private final DeletedCodes deletedCodes;
  private final NumberRepair numbers;

  IndexRebuild(
      CassandraSession session,
      CassandraDomains domains,
      VersionWriter writer,
      DeletedCodes deletedCodes) {
    this.session = session;
    this.sequences = writer.sequences();
    this.domains = domains;
    this.writer = writer;
    this.deletedCodes = deletedCodes;
    numbers = new NumberRepair(session, sequences, domains);
  }

  /**
   * Runs or resumes the rebuild with blocking queries.
   *
   * @param progress receives the number of links indexed so far
   */
  public Outcome run(LongConsumer progress) throws InterruptedException {
    return run(progress, Thread::sleep);
  }

  Outcome run(LongConsumer progress, Retry.Pause pause) throws InterruptedException {
    InstantSource clock = InstantSource.system();
    CounterRepair counters = new CounterRepair(new CounterTables(session), writer.links(), clock);
    if (!counters.held().isEmpty()) {
      pause.of(LinkCounters.LEASE); // A lease from the snapshot is not renewed.
    }
    int earlier = (int) counters.held().stream().filter(head -> !head.isOfThisVersion()).count();
    if (earlier > 0) {
      return new EarlierServers(earlier);
    }
    counters.settle();
    long revision = counters.revision();
    RebuildProgress saved = new RebuildProgress(session, revision);
    Optional<Position> resumed = saved.load();
    if (resumed.isEmpty()) {
      saved.delete();
      sequences.beginEpoch(clock.instant());
      if (!counters.held().isEmpty()) {
        pause.of(PROPAGATION);
      }
    }
    long epochStart = sequences.timestamp(0, false);
    Map<String, Long> counts = scan(resumed.orElse(new Position(null, Map.of())), saved, progress);
    boolean needsUpgrade = counts.remove(UNCOUNTED) != null || !sequences.isCurrent();
    numbers.reserveOthers();
    boolean isCounted = counters.tryCorrect(counts, revision);
    // A stalled server could still add a link in the previous epoch. Readers skip stale rows.
    if (isCounted && counters.held().isEmpty()) {
      deleteRowsBefore(epochStart, "numbers", "bucket");
      deleteRowsBefore(epochStart, "creation_order", "period", "bucket");
    }
    saved.delete();
    return new Rebuilt(
        counts.getOrDefault(Labels.ALL, 0L), isCounted, needsUpgrade, domains.standIns());
  }

  /** Indexes the remaining links, and returns the counts of all. */
  private Map<String, Long> scan(Position from, RebuildProgress saved, LongConsumer progress) {
    SimpleStatement keys =
        SimpleStatement.newInstance("SELECT DISTINCT domain, code FROM links")
            .setPageSize(PAGE_LINKS);
    Map<String, Long> counts = new HashMap<>(from.counts());
    ByteBuffer next = from.page();
    long unsaved = 0;
    do {
      AsyncResultSet page = CassandraSession.await(session.start(keys.setPagingState(next)));
      StreamSupport.stream(page.currentPage().spliterator(), false)
          .gather(Gatherers.mapConcurrent(LinkLists.MAX_READS, this::rebuild))
          .flatMap(Set::stream)
          .forEach(label -> counts.merge(label, 1L, Long::sum));
      next = page.getExecutionInfo().getPagingState();
      unsaved += PAGE_LINKS;
      // With many tags, saving all counts after each page would cost more than the page.
      if (next != null && unsaved >= counts.size()) {
        saved.save(next, counts);
        unsaved = 0;
      }
      progress.accept(counts.getOrDefault(Labels.ALL, 0L));
    } while (next != null);
    return counts;
  }

  /** Indexes the link in a partition, and returns the labels under which it is counted. */
  private Set<String> rebuild(Row partition) {
    DomainKey domain = new DomainKey(partition.getInt("domain"), false);
    LinkKeyState state =
        writer.links().read(LinkKey.ofStored(domain, String.valueOf(partition.getString("code"))));
    Link link = state.link();
    if (link == null || DeletedCodes.isCopy(link)) {
      return Set.of();
    }
    numbers.reserve(link);
    writer
        .index(state, link, writer.spellings().isGenerated(link.key().code()))
        .forEach(CassandraSession::await);
    deletedCodes.keepMissingOf(link);
    Set<String> labels = new HashSet<>(Labels.counted(link, state.isCounted()));
    if (!state.isCounted()) {
      labels.add(UNCOUNTED);
    }
    return labels;
  }

  /** Deletes what was written before a timestamp, with one tombstone per partition. */
  private void deleteRowsBefore(long timestamp, String table, String... key) {
    PreparedQuery delete =
        session.prepare(
            "DELETE FROM %s WHERE %s = ?".formatted(table, String.join(" = ? AND ", key)));
    session.readPages(
        SimpleStatement.newInstance("SELECT DISTINCT " + String.join(", ", key) + " FROM " + table),
        rows -> {
          new StatementWindow(session)
              .run(
                  rows,
                  row ->
                      delete
                          .bind(Stream.of(key).map(row::getLong).toArray())
                          .setQueryTimestamp(timestamp - 1));
          return true;
        });
  }
}
