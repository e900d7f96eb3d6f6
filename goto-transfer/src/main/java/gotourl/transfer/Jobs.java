package gotourl.transfer;

import gotourl.concurrent.BackgroundLoop;
import gotourl.link.LinkFilter;
import gotourl.link.UnreachableException;
import gotourl.link.service.LinkReplacement;
import gotourl.owner.Owner;
import gotourl.transfer.JobSummary.Kind;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.JobSummary.UndoReport;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.export.ExportTask;
import gotourl.transfer.model.ColumnReading;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.TransferException;
import gotourl.webhook.Webhooks;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the server's background jobs: imports, exports, backups, replacements, undos and reports.
 * Clients can monitor a job, cancel it, and fetch its report later. Thread-safe.
 */
public final class Jobs {

  private static final Logger LOG = System.getLogger(Jobs.class.getName());

  /**
   * The limit on concurrent jobs. On a two-core machine, more would only slow each other down. An
   * admin can start one more while only other callers have jobs.
   */
  static final int MAX_RUNNING = 2;

  /** The largest import whose links can be listed. Each page reads its undo log of about 2 MB. */
  private static final int MAX_LISTED_ROWS = 100_000;

  /** Reports the progress of a running job, and cancels it. */
  public interface Work {
    default Report report() {
      return Report.NONE;
    }

    default UndoReport undone() {
      return UndoReport.NOTHING;
    }

    /** Returns the number of links exported or bytes backed up so far. */
    default long done() {
      return 0;
    }

    default boolean isDryRun() {
      return false;
    }

    /** See {@link JobSummary#isReplacement}. */
    default boolean isReplacement() {
      return false;
    }

    default boolean isByAdmin() {
      return true;
    }

    /** Returns the owners whose links the job is limited to, or an empty set for all links. */
    default Set<Owner> owners() {
      return Set.of();
    }

    /** See {@link JobSummary#domains}. */
    default Set<String> domains() {
      return Set.of();
    }

    void cancel();
  }

  private final JobStore store;
  private volatile boolean isStopping;
  private final InstantSource clock;
  private volatile @Nullable Webhooks webhooks;
  private final Map<Long, Job> running = new ConcurrentHashMap<>();

  /** The threads of undos and replacements, which must finish before the store is closed. */
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

  /** Stores reports in {@code directory}, which is created when the first job starts. */
  public Jobs(Path directory, InstantSource clock) {
    this(new JobFiles(directory), clock);
  }

  public Jobs(JobStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  /** Makes each later import and undo an event for webhooks. */
  public void reportTo(Webhooks receiver) {
    webhooks = receiver;
  }

  /** Thrown when a job cannot start now, but may later. The message gives the reason. */
  public static sealed class BusyException extends Exception {

    public BusyException(String reason) {
      super(reason, null, false, false);
    }
  }

  /** Thrown when an undo cannot start because another undo of the same job is running. */
  public static final class UndoRunningException extends BusyException {

    public UndoRunningException(long undo) {
      super("job " + undo + " is already undoing it");
    }
  }

  /** Thrown when a job cannot be undone. The message gives the reason. */
  public static final class NotUndoableException extends Exception {

    NotUndoableException(String reason) {
      super(reason, null, false, false);
    }
  }

  public final class Job {
    private final long id;
    private final Kind kind;
    private final String what;
    private final int author;
    private final Instant begun;
    private final Work work;
    private volatile boolean isCancelled;
    private volatile Webhooks.@Nullable RunningImport event;

    private Job(long id, Kind kind, String what, int author, Work work) {
      this.id = id;
      this.kind = kind;
      this.what = what;
      this.author = author;
      this.begun = now();
      this.work = work;
    }

    public long id() {
      return id;
    }

    private JobSummary summary(State state, @Nullable Instant endedAt, String message, Code code) {
      return new JobSummary(
          id,
          kind,
          state,
          what,
          author,
          begun,
          endedAt,
          work.report(),
          work.undone(),
          work.done(),
          message,
          code.word(),
          work.isDryRun(),
          work.owners(),
          work.domains(),
          work.isReplacement());
    }

    public Instant begun() {
      return begun;
    }

    public JobSummary summary() {
      return summary(State.RUNNING, null, "", Code.NONE);
    }

    public void cancel() {
      isCancelled = true;
      work.cancel();
    }

    public JobSummary succeed(String message) {
      return end(State.DONE, message, Code.NONE);
    }

    /** Marks the job as failed, or as cancelled if cancellation was requested. */
    public JobSummary fail(String message) {
      return fail(message, Code.NONE);
    }

    JobSummary fail(String message, Code code) {
      return end(isCancelled ? State.CANCELLED : State.FAILED, message, code);
    }

    private JobSummary end(State state, String message, Code code) {
      JobSummary summary = summary(state, now(), message, code);
      try {
        store.end(summary);
      } catch (IOException e) {
        var _ = logDiskFailure("the result of job " + id + " will be lost at the next start", e);
      } finally {
        running.remove(id);
        Webhooks.RunningImport announced = event;
        event = null;
        if (announced != null) {
          announced.finish(ImportEvent.of(summary));
        }
      }
      return summary;
    }
  }

  /** Logs that a job's files cannot be written, and returns the message for the user. */
  static String logDiskFailure(String consequence, Exception cause) {
    String message = consequence + ", because the server cannot write to its disk";
    LOG.log(Level.WARNING, message + ": " + cause);
    return message;
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  /** Registers a new job, and deletes the oldest jobs if there are too many. */
  public synchronized Job begin(Kind kind, String what, int author, Work work)
      throws BusyException {
    if (isStopping) {
      throw new BusyException("the server is shutting down");
    }
    if (kind == Kind.REPORT && running.values().stream().anyMatch(job -> job.kind == kind)) {
      throw new BusyException("another report is running on this server");
    }
    boolean isFirstByAdmin =
        work.isByAdmin() && running.values().stream().noneMatch(job -> job.work.isByAdmin());
    if (running.size() >= MAX_RUNNING && !isFirstByAdmin) {
      throw new BusyException(
          "too many imports, exports and backups are running (the limit is " + MAX_RUNNING + ")");
    }
    Job job;
    try {
      job = store.add(id -> new Job(id, kind, what, author, work));
    } catch (IOException e) {
      throw new BusyException(logDiskFailure("the job cannot start", e));
    }
    running.put(job.id, job);
    Webhooks receiver = webhooks;
    // The links of a replacement and of its undo have their own events.
    boolean isImport = kind == Kind.IMPORT || (kind == Kind.UNDO && !work.isReplacement());
    if (receiver != null && isImport && !work.isDryRun()) {
      try {
        job.event = receiver.beginImport(ImportEvent.of(job.summary().asInterrupted()));
      } catch (IOException e) {
        LOG.log(Level.WARNING, "job " + job.id + " cannot start", e);
        throw new BusyException(job.fail(String.valueOf(e.getMessage())).message());
      } catch (RuntimeException e) {
        var _ = job.fail(String.valueOf(e.getMessage()));
        throw e;
      }
    }
    return job;
  }

  /** All known jobs, newest first. */
  public List<JobSummary> all() throws IOException {
    // The running jobs are read first, so that a job that ends in between is not missed.
    NavigableMap<Long, JobSummary> all = new TreeMap<>(Comparator.reverseOrder());
    running.values().forEach(job -> all.put(job.id, job.summary()));
    store.all().forEach(job -> all.putIfAbsent(job.id(), job));
    return new ArrayList<>(all.values());
  }

  public Optional<JobSummary> find(long id) throws IOException {
    Job job = running.get(id);
    return job == null ? store.find(id) : Optional.of(job.summary());
  }

  /**
   * Opens the part of a job's report that has been written so far. The stream is empty if there is
   * no report.
   */
  public InputStream report(long id) throws IOException {
    return store.report(id);
  }

  /**
   * Returns a condition for the links that an import has created or changed. It is empty unless the
   * job is a successful import of at most {@link #MAX_LISTED_ROWS} rows that still has its undo
   * log.
   */
  public Optional<LinkFilter.Condition> importedBy(JobSummary job) throws IOException {
    long rows = job.report().rows() - job.report().clicks().rows();
    if (job.kind() != Kind.IMPORT
        || job.state() != State.DONE
        || job.isDryRun()
        || rows > MAX_LISTED_ROWS) {
      return Optional.empty();
    }
    LongStream.Builder saved = LongStream.builder();
    try {
      var _ =
          UndoLogReader.read(
              store.undoLog(job.id()), "the undo log", link -> saved.add(link.number()));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
    long[] numbers = saved.build().sorted().toArray();
    // A link gets a new number when it is renamed, and its ID is its first number.
    return Optional.of(link ->
        Arrays.binarySearch(numbers, link.number()) >= 0
            || Arrays.binarySearch(numbers, link.id()) >= 0);
  }

  /**
   * Cancels a job, keeping its changes so far. Returns false if the job is not running on this
   * server. Never blocks.
   */
  public boolean cancel(long id) {
    Job job = running.get(id);
    if (job == null) {
      return false;
    }
    job.cancel();
    return true;
  }

  /** Cancels a job on whichever server runs it. Another server notices within about a second. */
  public void requestCancel(long id) {
    if (!cancel(id)) {
      store.requestCancel(id);
    }
  }

  /** Cancels all jobs and refuses new ones, because the server shuts down. */
  public void cancelAll() {
    isStopping = true;
    store.beginShutdown();
    running.keySet().forEach(this::cancel);
  }

  /** Cancels all jobs, and waits for their threads to finish. */
  public void endAll() {
    cancelAll();
    threads.forEach(BackgroundLoop::join);
    store.close();
  }

  /** The work of a job that has its own thread. */
  interface Task {
    /** Returns a note on the result, which may be empty. */
    String run() throws IOException;
  }

  /** Runs a job on a new thread, and returns its initial state. */
  JobSummary start(Job job, Task task) {
    JobSummary begun = job.summary();
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("goto-" + job.kind.word())
            .unstarted(() -> run(job, task));
    threads.add(thread);
    thread.start();
    return begun;
  }

  private void run(Job job, Task task) {
    try {
      var _ = job.succeed(task.run());
    } catch (IOException | UncheckedIOException | TransferException | UnreachableException e) {
      var _ = job.fail(String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) {
      var _ = job.fail("internal server error: " + e);
      throw e;
    } finally {
      threads.remove(Thread.currentThread());
    }
  }

  /** A finished import, with the reading that is not stored with its job. */
  public record Imported(JobSummary job, Optional<ColumnReading> reading) {}

  /**
   * Runs an import as a job on the calling thread, and returns its final state.
   *
   * @param allRows whether the report has every row, or only the rows that were not imported
   * @param onStart receives the job's ID, so that the job can be cancelled
   */
  public Imported runImport(
      Transfer transfer,
      String name,
      ImportOptions options,
      boolean allRows,
      int author,
      InputStream in,
      LongConsumer onStart)
      throws BusyException {
    ImportJob work = new ImportJob(store, transfer, options, allRows);
    Job job = begin(Kind.IMPORT, name, author, work);
    onStart.accept(job.id());
    return new Imported(work.run(job, name, author, in), work.reading());
  }

  /** Starts undoing another job on a new thread, and returns the new job's initial state. */
  public JobSummary startUndo(Transfer transfer, JobSummary undone, UndoOptions options, int author)
      throws BusyException, NotUndoableException, IOException {
    return UndoJob.start(this, store, transfer, undone, options, author, null);
  }

  /** Starts undoing a {@linkplain JobSummary#isReplacement replacement} with a caller's rights. */
  public JobSummary startUndo(
      Transfer transfer, JobSummary undone, UndoOptions options, JobCaller caller)
      throws BusyException, NotUndoableException, IOException {
    return UndoJob.start(this, store, transfer, undone, options, caller.author(), caller);
  }

  /**
   * Starts a replacement on a new thread, and returns the job's initial state.
   *
   * @param allRows whether the report has the changed links as well as the skipped ones
   */
  public JobSummary startReplacement(
      Transfer transfer,
      LinkReplacement replacement,
      String what,
      JobCaller caller,
      boolean allRows)
      throws BusyException {
    ReplaceJob work = new ReplaceJob(store, transfer, replacement, caller, allRows);
    Job job = begin(Kind.REPLACE, what, caller.author(), work);
    return start(job, () -> work.run(job));
  }

  /** Starts a backup on a new thread, and returns the job's initial state. */
  public JobSummary startBackup(BackupTask copier, String where, int author) throws BusyException {
    BackupJob work = new BackupJob(copier);
    Job job = begin(Kind.BACKUP, where, author, work);
    Thread.ofPlatform().daemon().name("goto-backup").start(() -> work.run(job));
    return job.summary();
  }

  /** Registers an export, which the caller then runs. */
  public ExportJob beginExport(
      ExportTask exporting, ExportOptions options, int author, boolean isAdmin)
      throws BusyException {
    return ExportJob.begin(this, store, exporting, options, author, isAdmin);
  }
}
