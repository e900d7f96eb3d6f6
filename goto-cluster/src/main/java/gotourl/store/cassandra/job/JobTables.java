package gotourl.store.cassandra.job;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The storage through which the servers of a cluster share their jobs. It does not interpret
 * summaries or files. All methods block, and throw {@code UnreachableException} if the database is
 * unavailable.
 */
public interface JobTables {

  /** The size of every chunk of a file except the last. */
  int CHUNK_BYTES = 1 << 16;

  enum FileKind {
    REPORT,
    UNDO_LOG
  }

  /**
   * A stored job.
   *
   * @param summary the job's state, or empty if the job is being deleted
   * @param updated when the job's server last reported on it, or when the job ended
   * @param isFinished whether the summary and the files are final
   * @param isCancelled whether a client has asked to cancel the job
   */
  record JobRow(
      long id,
      Optional<String> summary,
      Instant updated,
      boolean isFinished,
      boolean isCancelled) {}

  /** Returns all jobs, in ascending order of their IDs. */
  List<JobRow> all();

  Optional<JobRow> find(long id);

  /** Adds an unfinished job. Returns false if the ID is taken. */
  boolean tryAdd(long id, String summary, Instant updated);

  /** Updates a job. Returns false if it is already finished or has been deleted. */
  boolean tryUpdate(long id, String summary, Instant updated, boolean isFinished);

  /** Marks a job as cancelled, unless it is finished. */
  void cancel(long id);

  /** Deletes a job and its files. If this fails halfway, the job remains without a summary. */
  void delete(long id);

  /** Writes or replaces a chunk. All earlier chunks of the file must have been written. */
  void writeChunk(long id, FileKind file, int index, byte[] data);

  /** Returns a chunk, which is empty if it does not exist. */
  byte[] readChunk(long id, FileKind file, int index);
}
