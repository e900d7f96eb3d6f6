package gotourl.store.cassandra.webhook;

import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchStatementBuilder;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.Rows;
import gotourl.webhook.WebhookStore.Chunk;
import gotourl.webhook.WebhookStore.StoredRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The records of the event log, with one partition per segment. Its methods block. */
final class SegmentRecords {

  /**
   * The size at which a batch ends. Cassandra's limit for batches does not apply within one
   * partition, but its limit for a single write (16 MiB) does.
   */
  private static final int MAX_BATCH_BYTES = 256 << 10;

  private final CassandraSession session;
  private final PreparedQuery insert;
  private final PreparedQuery readRange;
  private final PreparedQuery readNext;
  private final PreparedQuery readLast;
  private final PreparedQuery delete;

  SegmentRecords(CassandraSession session) {
    this.session = session;
    insert =
        session.prepare("INSERT INTO webhook_records (segment, position, record) VALUES (?, ?, ?)");
    String select = "SELECT position, record FROM webhook_records WHERE segment = ?";
    readRange = session.prepare(select + " AND position >= ? AND position < ?");
    readNext = session.prepare(select + " AND position >= ? LIMIT 1");
    readLast = session.prepare(select + " ORDER BY position DESC LIMIT 1");
    delete = session.prepare("DELETE FROM webhook_records WHERE segment = ?");
  }

  /**
   * Writes records from an offset, and returns the offset after them. Readers see no gaps, because
   * each batch is atomic and is sent only after a quorum has the previous one.
   */
  long write(String segment, long from, List<byte[]> records) {
    long offset = from;
    for (int next = 0; next < records.size(); ) {
      BatchStatementBuilder batch = BatchStatement.builder(DefaultBatchType.UNLOGGED);
      long limit = offset + MAX_BATCH_BYTES;
      while (next < records.size() && offset < limit) {
        byte[] record = records.get(next++);
        batch.addStatement(insert.bind(segment, offset, ByteBuffer.wrap(record)));
        offset += size(record);
      }
      session.run(batch.build());
    }
    return offset;
  }

  /** Reads the records that start within {@code bytes} of an offset. */
  Optional<Chunk> readRange(String segment, long from, int bytes) {
    return read(readRange.bind(segment, from, from + bytes));
  }

  /** Reads the first record at or after an offset. */
  Optional<Chunk> readNext(String segment, long from) {
    return read(readNext.bind(segment, from));
  }

  /** Returns the offset after the last record. */
  long end(String segment) {
    return read(readLast.bind(segment)).map(Chunk::next).orElse(0L);
  }

  private Optional<Chunk> read(BoundStatement query) {
    List<StoredRecord> records =
        session.readPages(query, ResultSet::all).stream()
            .map(row -> new StoredRecord(row.getLong("position"), Rows.bytes(row, "record")))
            .toList();
    if (records.isEmpty()) {
      return Optional.empty();
    }
    StoredRecord last = records.getLast();
    return Optional.of(new Chunk(records, last.offset() + size(last.bytes())));
  }

  private static int size(byte[] record) {
    return Long.BYTES + record.length;
  }

  void delete(String segment) {
    session.run(delete.bind(segment));
  }
}
