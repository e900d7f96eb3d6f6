package gotourl.store.cassandra.job;

import gotourl.concurrent.BackgroundLoop;
import gotourl.concurrent.Blocking;
import gotourl.link.UnreachableException;
import gotourl.transfer.JobFiles;
import gotourl.transfer.JobSummary;
import gotourl.transfer.Jobs;
import gotourl.transfer.Jobs.Job;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Moves this server's jobs from its data directory to the cluster. A job's files are deleted once
 * the cluster has all of it, so an outage or a restart only delays the upload. Without such jobs,
 * the uploader makes no queries. New jobs cannot start during an outage, which limits the backlog.
 */
final class JobUploader {

  private static final Logger LOG = System.getLogger(Jobs.class.getName());

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** How long to wait for an upload during shutdown. The next start uploads the rest. */
  private static final Duration SHUTDOWN_WAIT = Duration.ofSeconds(1);

  private final JobFiles files;
  private final JobTables tables;
  private final InstantSource clock;
  private final Map<Long, JobUpload> uploads = new ConcurrentHashMap<>();

  /** The jobs whose failure has been logged. */
  private final Set<Long> failing = ConcurrentHashMap.newKeySet();

  private final BackgroundLoop loop = new BackgroundLoop();
  private final CompletableFuture<Boolean> shutdown = new CompletableFuture<>();
  private volatile boolean isClosed;

  /** Takes over the jobs that are in the data directory. */
  JobUploader(JobFiles files, JobTables tables, InstantSource clock) {
    this.files = files;
    this.tables = tables;
    this.clock = clock;
    try {
      files
          .load()
          .forEach((id, job) -> uploads.put(id, JobUpload.ofEnded(files, tables, clock, job)));
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot read the jobs in the data directory: " + e);
    }
  }

  void start() {
    loop.start(Thread.ofPlatform().daemon().name("goto-jobs").unstarted(this::run));
  }

  private void run() {
    while (!isClosed) {
      step();
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
  }

  /** Advances every upload by one step. */
  void step() {
    for (JobUpload upload : uploads.values()) {
      if (!isClosed) {
        attempt(upload, () -> removeIf(upload.step(), upload));
      }
    }
  }

  /** Returns the jobs that are still in the data directory. */
  List<JobSummary> all() {
    return uploads.values().stream().map(JobUpload::summary).toList();
  }

  Optional<JobSummary> find(long id) {
    return upload(id).map(JobUpload::summary);
  }

  private Optional<JobUpload> upload(long id) {
    return Optional.ofNullable(uploads.get(id));
  }

  void add(Job job) {
    uploads.put(job.id(), JobUpload.ofRunning(files, tables, clock, job));
  }

  /** Tries to upload what a running job has added to its undo log. */
  void uploadUndoLog(long id) {
    upload(id).ifPresent(upload -> attempt(upload, upload::uploadUndoLog));
  }

  /** Tries to complete the upload now, because the client may next ask another server. */
  void end(JobSummary job) {
    JobUpload upload = upload(job.id()).orElseThrow();
    upload.end(job);
    await(() -> attempt(upload, () -> complete(upload)));
  }

  private void complete(JobUpload upload) throws IOException {
    boolean isComplete = false;
    while (!isComplete && !isClosed) {
      isComplete = upload.step();
    }
    removeIf(isComplete, upload);
  }

  /** Runs a task that may block on the cluster. During shutdown, waits only briefly for it. */
  private void await(Runnable task) {
    CompletableFuture<?> done = CompletableFuture.runAsync(task, Blocking.THREADS);
    var _ = CompletableFuture.anyOf(done, shutdown).join();
    var _ = done.completeOnTimeout(null, SHUTDOWN_WAIT.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  private void removeIf(boolean isComplete, JobUpload upload) throws IOException {
    if (isComplete && uploads.remove(upload.id(), upload)) {
      failing.remove(upload.id());
      files.delete(upload.id());
    }
  }

  private interface UploadAction {
    void run() throws IOException;
  }

  /** Runs an action whose failure must not stop the job. The next step makes up for it. */
  private void attempt(JobUpload upload, UploadAction action) {
    try {
      action.run();
    } catch (IOException | RuntimeException e) {
      if (failing.add(upload.id())) {
        LOG.log(
            Level.WARNING,
            "job %d cannot be shared with the other servers yet: %s"
                .formatted(upload.id(), e instanceof UnreachableException ? e.getMessage() : e));
      }
    }
  }

  void beginShutdown() {
    shutdown.complete(true);
  }

  void close() {
    beginShutdown();
    isClosed = true;
    await(loop::close);
  }
}
