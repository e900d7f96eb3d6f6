package gotourl.store.cassandra.session;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.servererrors.ReadFailureException;
import gotourl.link.UnreachableException;
import java.util.List;

/**
 * Reads the keys of a table's partitions in the order of their tokens, with blocking queries.
 *
 * <p>Deleted partitions do not fill a page, so one page can meet more tombstones than a node
 * allows. The scan then limits its queries to narrower ranges of tokens. It assumes the Murmur3
 * partitioner, which the schema's indexes require.
 */
public final class PartitionScan {

  public static final long START = Long.MIN_VALUE;

  /** A range that is 2^24 times narrower than the ring has failed for another reason. */
  private static final int MAX_HALVINGS = 24;

  private final CassandraSession session;
  private final PreparedQuery read;
  private final int pageRows;
  private long position;
  private int halvings;

  /**
   * Creates a scan.
   *
   * @param key the columns of the partition key, separated by commas
   * @param position {@link #START}, or the {@link #position} of an earlier scan
   */
  public PartitionScan(
      CassandraSession session, String table, String key, int pageRows, long position) {
    this.session = session;
    this.pageRows = pageRows;
    this.position = position;
    read =
        session.prepare(
            "SELECT DISTINCT token(%1$s), %1$s FROM %2$s WHERE token(%1$s) > ? AND token(%1$s) <= ? LIMIT ?"
                .formatted(key, table));
  }

  /** Returns the token up to which all partitions have been returned. */
  public long position() {
    return position;
  }

  public boolean isAtEnd() {
    return position == Long.MAX_VALUE;
  }

  /** Returns the next partitions, of which there can be none even if more follow. */
  public List<Row> next() {
    long width = -1L >>> halvings;
    long end =
        Long.compareUnsigned(width, Long.MAX_VALUE - position) < 0
            ? position + width
            : Long.MAX_VALUE;
    List<Row> rows;
    try {
      rows = CassandraSession.awaitRows(session.start(read.bind(position, end, pageRows + 1)));
    } catch (UnreachableException e) {
      if (!(e.getCause() instanceof ReadFailureException) || halvings == MAX_HALVINGS) {
        throw e;
      }
      halvings++;
      return List.of();
    }
    if (rows.size() <= pageRows) {
      position = end;
      halvings = Math.max(0, halvings - 1);
      return rows;
    }
    // Partitions can share a token, so the next page begins with all that have the last one.
    long last = rows.getLast().getLong(0);
    position = last - 1;
    return rows.stream().filter(row -> row.getLong(0) != last).toList();
  }
}
