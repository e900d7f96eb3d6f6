package gotourl.store.cassandra.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.concurrent.Intervals;
import gotourl.store.cassandra.job.JobTables.FileKind;
import gotourl.store.cassandra.job.JobTables.JobRow;
import gotourl.transfer.JobFiles;
import gotourl.transfer.JobSummary;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.JobSummaryCodec;
import gotourl.transfer.Jobs.Job;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Copies one of this server's jobs to the cluster, step by step. Thread-safe. */
final class JobUpload {

  /** How often a job without progress is reported, to show that its server is still running. */
  static final Duration HEARTBEAT = Duration.ofSeconds(10);

  private final JobFiles files;
  private final JobTables tables;
  private final InstantSource clock;
  private final long id;
  private final ChunkWriter report;
  private final ChunkWriter undoLog;
  private final Runnable cancel;
  private volatile Supplier<JobSummary> summary;

  /** The summary in the cluster, or null if the job may not have a row yet. */
  private @Nullable JobSummary published;

  private Instant publishedAt = Instant.EPOCH;
  private boolean isComplete;

  private JobUpload(
      JobFiles files,
      JobTables tables,
      InstantSource clock,
      Supplier<JobSummary> summary,
      Runnable cancel) {
    this.files = files;
    this.tables = tables;
    this.clock = clock;
    this.summary = summary;
    this.cancel = cancel;
    id = summary.get().id();
    report = new ChunkWriter(tables, id, FileKind.REPORT, files.reportFile(id));
    undoLog = new ChunkWriter(tables, id, FileKind.UNDO_LOG, files.undoLogFile(id));
  }

  /** Creates the upload of a job that has just been added to the cluster. */
  static JobUpload ofRunning(JobFiles files, JobTables tables, InstantSource clock, Job job) {
    JobUpload upload = new JobUpload(files, tables, clock, job::summary, job::cancel);
    upload.published = job.summary();
    upload.publishedAt = job.begun();
    return upload;
  }

  /** Creates the upload of a job that an earlier run of the server left in the data directory. */
  static JobUpload ofEnded(JobFiles files, JobTables tables, InstantSource clock, JobSummary job) {
    return new JobUpload(files, tables, clock, () -> job, () -> {});
  }

  static String encode(JobSummary job) {
    return new String(JobSummaryCodec.encode(job), UTF_8);
  }

  static Optional<JobSummary> decode(JobRow row) {
    return row.summary().flatMap(json -> JobSummaryCodec.decode(json.getBytes(UTF_8)));
  }

  long id() {
    return id;
  }

  JobSummary summary() {
    return summary.get();
  }

  void end(JobSummary last) {
    summary = () -> last;
  }

  void uploadUndoLog() throws IOException {
    boolean _ = undoLog.upload();
  }

  /**
   * Uploads a limited part of the files and the job's progress, and cancels the job if a client has
   * asked for that. Returns true once the job has ended and the cluster has all of it.
   */
  synchronized boolean step() throws IOException {
    // The summary is read before the files, so that a final summary implies complete files.
    JobSummary now = summary();
    if (isComplete || (published == null && !register(now))) {
      return true;
    }
    if (now.state() == State.BROKEN_OFF) {
      // This waits until here, because a server also starts while the cluster is unreachable.
      now = files.countSavedLinks(now);
      end(now);
    }
    boolean hasUndoLog = undoLog.upload();
    boolean hasReport = report.upload();
    if (now.state() != State.RUNNING && hasUndoLog && hasReport) {
      finish(now);
      return true;
    }
    Instant time = clock.instant();
    if (!now.equals(published) || Intervals.hasPassed(HEARTBEAT, publishedAt, time)) {
      boolean _ = tables.tryUpdate(id, encode(now), time, false);
      published = now;
      publishedAt = time;
    }
    if (now.state() == State.RUNNING && tables.find(id).filter(JobRow::isCancelled).isPresent()) {
      cancel.run();
    }
    return false;
  }

  /** Ensures that the job has a row. Returns false if there is nothing left to upload. */
  private boolean register(JobSummary job) throws IOException {
    if (!tables.tryAdd(id, encode(job), clock.instant())) {
      Optional<JobRow> row = tables.find(id);
      if (row.flatMap(JobUpload::decode)
          .filter(other -> !other.begun().equals(job.begun()))
          .isPresent()) {
        throw new IOException("the cluster has another job with this ID");
      }
      if (row.map(JobRow::isFinished).orElse(true)) {
        return false;
      }
    }
    published = job;
    return true;
  }

  private void finish(JobSummary job) {
    Instant ended = Objects.requireNonNullElse(job.ended(), job.begun());
    if (!tables.tryUpdate(id, encode(job), ended, true)
        && tables.find(id).flatMap(JobRow::summary).isEmpty()) {
      // Another server deleted the job as one of the oldest, but could not know about later chunks.
      tables.delete(id);
    }
    isComplete = true;
  }
}
