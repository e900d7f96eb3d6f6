package gotourl.store.cassandra.job;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.data.ByteUtils;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.CassandraSession.Refusal;
import gotourl.store.cassandra.session.PreparedQuery;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** The cluster's {@link JobTables}. */
public final class CassandraJobs implements JobTables {

  /** The number of chunks per partition, which limits a partition to 16 MiB. */
  private static final int PART_CHUNKS = 256;

  private final CassandraSession session;
  private final PreparedQuery readAll;
  private final PreparedQuery read;
  private final PreparedQuery insert;
  private final PreparedQuery update;
  private final PreparedQuery cancel;
  private final PreparedQuery hide;
  private final PreparedQuery delete;
  private final PreparedQuery writeChunk;
  private final PreparedQuery readChunk;
  private final PreparedQuery readPart;
  private final PreparedQuery deletePart;

  public CassandraJobs(CassandraSession session) {
    this.session = session;
    String select = "SELECT id, summary, updated, finished, cancelled FROM jobs";
    String job = " WHERE scope = 0 AND id = :id";
    String ifUnfinished = job + " IF finished = false";
    readAll = session.prepare(select + " WHERE scope = 0");
    read = session.prepare(select + job);
    insert =
        session.prepare(
            "INSERT INTO jobs (scope, id, claim, summary, updated, finished)"
                + " VALUES (0, :id, :claim, :summary, :updated, false) IF NOT EXISTS");
    update =
        session.prepare(
            "UPDATE jobs SET summary = :summary, updated = :updated, finished = :finished"
                + ifUnfinished);
    cancel = session.prepare("UPDATE jobs SET cancelled = true" + ifUnfinished);
    hide = session.prepare("UPDATE jobs SET summary = null, finished = true" + job + " IF EXISTS");
    delete = session.prepare("DELETE FROM jobs" + job + " IF EXISTS");
    String part = " WHERE job = :job AND file = :file AND part = :part";
    String chunk = part + " AND chunk = :chunk";
    writeChunk = session.prepare("UPDATE job_files SET data = :data" + chunk);
    readChunk = session.prepare("SELECT data FROM job_files" + chunk);
    readPart = session.prepare("SELECT chunk FROM job_files" + part + " LIMIT 1");
    deletePart = session.prepare("DELETE FROM job_files" + part);
  }

  @Override
  public List<JobRow> all() {
    return session.readPages(readAll.bind(), rows -> rows.map(CassandraJobs::job).all());
  }

  @Override
  public Optional<JobRow> find(long id) {
    return Optional.ofNullable(session.run(bind(read, id)).one()).map(CassandraJobs::job);
  }

  private static JobRow job(Row row) {
    return new JobRow(
        row.getLong("id"),
        Optional.ofNullable(row.getString("summary")),
        Objects.requireNonNullElse(row.getInstant("updated"), Instant.EPOCH),
        row.getBoolean("finished"),
        row.getBoolean("cancelled"));
  }

  @Override
  public boolean tryAdd(long id, String summary, Instant updated) {
    UUID claim = UUID.randomUUID();
    Refusal refusal =
        session.compareAndSet(bind(insert, id, summary, updated).setUuid("claim", claim));
    return refusal == null || refusal.isOf("claim", claim);
  }

  @Override
  public boolean tryUpdate(long id, String summary, Instant updated, boolean isFinished) {
    return session.compareAndSet(
            bind(update, id, summary, updated).setBoolean("finished", isFinished))
        == null;
  }

  @Override
  public void cancel(long id) {
    var _ = session.compareAndSet(bind(cancel, id));
  }

  /** Hides the job first, so that no undo starts on a log that is partly deleted. */
  @Override
  public void delete(long id) {
    var _ = session.compareAndSet(bind(hide, id));
    for (FileKind file : FileKind.values()) {
      deleteFile(id, file);
    }
    var _ = session.compareAndSet(bind(delete, id));
  }

  /** Deletes the last partition first, so that a repeated call finds all remaining ones. */
  private void deleteFile(long id, FileKind file) {
    int parts = 0;
    while (session.run(bindPart(readPart, id, file, parts)).one() != null) {
      parts++;
    }
    for (int part = parts - 1; part >= 0; part--) {
      session.run(bindPart(deletePart, id, file, part));
    }
  }

  @Override
  public void writeChunk(long id, FileKind file, int index, byte[] data) {
    session.run(
        bindChunk(writeChunk, id, file, index).setByteBuffer("data", ByteBuffer.wrap(data)));
  }

  @Override
  public byte[] readChunk(long id, FileKind file, int index) {
    Row row = session.run(bindChunk(readChunk, id, file, index)).one();
    ByteBuffer data = row == null ? null : row.getByteBuffer("data");
    return data == null ? new byte[0] : ByteUtils.getArray(data);
  }

  private static BoundStatement bind(PreparedQuery statement, long id) {
    return statement.bind().setLong("id", id);
  }

  private static BoundStatement bind(
      PreparedQuery statement, long id, String summary, Instant updated) {
    return bind(statement, id).setString("summary", summary).setInstant("updated", updated);
  }

  private static BoundStatement bindPart(
      PreparedQuery statement, long id, FileKind file, int part) {
    String name =
        switch (file) {
          case REPORT -> "report";
          case UNDO_LOG -> "undo";
        };
    return statement.bind().setLong("job", id).setString("file", name).setInt("part", part);
  }

  private static BoundStatement bindChunk(
      PreparedQuery statement, long id, FileKind file, int index) {
    return bindPart(statement, id, file, index / PART_CHUNKS).setInt("chunk", index);
  }
}
