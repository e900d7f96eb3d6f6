package gotourl.store.cassandra.list;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.ListRequest.Order;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.StatementWindow;
import gotourl.store.cassandra.table.CleanUp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Sorts link numbers by creation time in the table {@code creation_order}. A partition holds the
 * links of one period and one of the {@link Buckets}. Rows are hints that can outlive their links.
 *
 * <p>A secondary index would not do: it cannot sort, and a node reads all matches in a partition
 * despite a limit. After an import, even a short range of time can match millions of links.
 */
public final class CreationIndex {

  /** The length of a period, which is about 25 days. It is part of the stored format. */
  private static final long PERIOD_MILLIS = 1L << 31;

  /** The rows per batch, unless a period has more buckets than that. */
  private static final int MAX_BATCH_ROWS = 32_768;

  private record Partition(long period, long bucket) {}

  /** The positions of all links from some position up to {@code end}, in no particular order. */
  record Batch(List<Cursor> links, Cursor end) {}

  private final CassandraSession session;
  private final PreparedQuery insert;
  private final PreparedQuery delete;
  private final PreparedQuery read;
  private final PreparedQuery register;
  private final PreparedQuery readPeriod;
  private final PreparedQuery readBuckets;

  /** Keeps new links from all writing to the list of partitions. It covers decades of imports. */
  private final Cache<Partition, CompletableFuture<?>> registered =
      Caffeine.newBuilder().maximumSize(8_192).build();

  CreationIndex(CassandraSession session) {
    this.session = session;
    String partition = " WHERE period = ? AND bucket = ? AND ";
    insert =
        session.prepare(
            "INSERT INTO creation_order (period, bucket, created, number) VALUES (?, ?, ?, ?)");
    delete =
        session.prepare("DELETE FROM creation_order" + partition + "created = ? AND number = ?");
    String after = "(created, number) < (?, ?) LIMIT ?";
    read = session.prepare("SELECT created, number FROM creation_order" + partition + after);
    register =
        session.prepare("INSERT INTO creation_periods (scope, period, bucket) VALUES (0, ?, ?)");
    String periods = " FROM creation_periods WHERE scope = 0 AND period ";
    readPeriod = session.prepare("SELECT period" + periods + "<= ? LIMIT 1");
    readBuckets = session.prepare("SELECT bucket" + periods + "= ?");
  }

  private static long period(long millis) {
    return Math.floorDiv(millis, PERIOD_MILLIS);
  }

  private static Partition partition(Link link) {
    return new Partition(period(link.created().toEpochMilli()), Buckets.SHARDED.of(link.number()));
  }

  private static BoundStatement bind(PreparedQuery write, Link link, long timestamp) {
    Partition partition = partition(link);
    return write
        .bind(partition.period, partition.bucket, link.created().toEpochMilli(), link.number())
        .setQueryTimestamp(timestamp);
  }

  CompletionStage<AsyncResultSet> insertAsync(Link link, long timestamp) {
    Partition partition = partition(link);
    CompletableFuture<?> listed = registered.getIfPresent(partition);
    if (listed == null || listed.isCompletedExceptionally()) {
      BoundStatement listing = register.bind(partition.period, partition.bucket);
      listed = session.start(listing).thenRun(() -> {}).toCompletableFuture();
      registered.put(partition, listed);
    }
    return session.start(bind(insert, link, timestamp)).thenCombine(listed, (row, _) -> row);
  }

  void deleteAsync(Link link, long timestamp) {
    CleanUp.start(session, () -> bind(delete, link, timestamp));
  }

  /** Deletes the rows from before a timestamp, with one tombstone per partition. */
  public void deleteRowsBefore(long timestamp) {
    PreparedQuery clear =
        session.prepare("DELETE FROM creation_order WHERE period = ? AND bucket = ?");
    session.readPages(
        SimpleStatement.newInstance("SELECT period, bucket FROM creation_periods WHERE scope = 0"),
        rows -> {
          new StatementWindow(session)
              .run(
                  rows,
                  row ->
                      clear.bind(row.getLong(0), row.getLong(1)).setQueryTimestamp(timestamp - 1));
          return true;
        });
  }

  /** Reads the next batch with blocking queries. Returns empty at the end of the index. */
  Optional<Batch> after(Cursor from, int bucketRows) {
    return Optional.ofNullable(session.run(readPeriod.bind(period(from.createdMillis()))).one())
        .map(row -> read(row.getLong("period"), from, bucketRows));
  }

  /** The batch ends with the period, or where the first bucket was cut off. */
  private Batch read(long period, Cursor from, int wantedRows) {
    Cursor end = new Cursor(Order.CREATED, Long.MAX_VALUE, period * PERIOD_MILLIS - 1);
    List<Row> found = new ArrayList<>();
    List<Row> buckets = CassandraSession.awaitRows(session.start(readBuckets.bind(period)));
    int bucketRows = Math.clamp(MAX_BATCH_ROWS / (buckets.size() + 1), 1, wantedRows);
    for (List<Row> some : LinkLists.batches(buckets)) {
      List<CompletionStage<AsyncResultSet>> reads =
          some.stream()
              .map(row ->
                  read.bind(
                      period, row.getLong(0), from.createdMillis(), from.number(), bucketRows))
              .map(session::start)
              .toList();
      for (CompletionStage<AsyncResultSet> started : reads) {
        List<Row> rows = CassandraSession.awaitRows(started);
        found.addAll(rows);
        if (rows.size() == bucketRows && !follows(rows.getLast(), end)) {
          end = position(rows.getLast());
        }
      }
    }
    Cursor cut = end;
    found.removeIf(row -> follows(row, cut));
    return new Batch(found.stream().map(CreationIndex::position).toList(), end);
  }

  private static Cursor position(Row row) {
    return new Cursor(Order.CREATED, row.getLong("number"), row.getLong("created"));
  }

  private static boolean follows(Row row, Cursor position) {
    return position.precedes(row.getLong("created"), row.getLong("number"));
  }
}
