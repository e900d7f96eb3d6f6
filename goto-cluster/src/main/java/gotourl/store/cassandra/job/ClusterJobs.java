package gotourl.store.cassandra.job;

import gotourl.link.UnreachableException;
import gotourl.store.cassandra.job.JobTables.FileKind;
import gotourl.store.cassandra.job.JobTables.JobRow;
import gotourl.transfer.JobFiles;
import gotourl.transfer.JobStore;
import gotourl.transfer.JobSummary;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.Jobs;
import gotourl.transfer.Jobs.BusyException;
import gotourl.transfer.Jobs.Job;
import gotourl.transfer.Jobs.UndoRunningException;
import gotourl.transfer.UndoLog;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The jobs of all servers in a cluster. A job writes its files to its server's data directory, and
 * the {@link JobUploader} moves them to the cluster. Until then, that server reads its own files.
 */
public final class ClusterJobs implements JobStore {

  private static final Logger LOG = System.getLogger(Jobs.class.getName());

  /** The lowest ID. Earlier releases numbered each server's jobs from an offset below 10^8. */
  private static final long FIRST_ID = 200_000_001;

  /** How long a server may be silent before its unfinished jobs are shown as interrupted. */
  static final Duration MAX_SILENCE = JobUpload.HEARTBEAT.multipliedBy(6);

  /** The limit on attempts to claim an ID. Each failure means that another job has started. */
  private static final int MAX_ATTEMPTS = 50;

  /** The limit on jobs deleted when one starts, so that a backlog does not delay that job. */
  private static final int MAX_DELETED = 4;

  private final JobFiles files;
  private final JobTables tables;
  private final InstantSource clock;
  private final JobUploader uploader;

  ClusterJobs(JobFiles files, JobTables tables, InstantSource clock) {
    this.files = files;
    this.tables = tables;
    this.clock = clock;
    this.uploader = new JobUploader(files, tables, clock);
  }

  /**
   * Creates a registry whose jobs are visible on all servers, and starts calling {@link #upload}.
   * Its methods for reading and cancelling jobs may throw {@link UnreachableException}.
   *
   * @param files holds the files of this server's jobs until they are in the cluster
   */
  public static Jobs start(JobFiles files, JobTables tables, InstantSource clock) {
    ClusterJobs store = new ClusterJobs(files, tables, clock);
    store.uploader.start();
    return new Jobs(store, clock);
  }

  /** Uploads the progress of this server's jobs, and cancels those that a client has cancelled. */
  void upload() {
    uploader.step();
  }

  @Override
  public List<JobSummary> all() {
    // The local jobs are read first, so that a job whose upload ends in between is not missed.
    List<JobSummary> local = uploader.all();
    return merge(local, tables.all());
  }

  private List<JobSummary> merge(List<JobSummary> local, List<JobRow> rows) {
    Map<Long, JobSummary> all = new HashMap<>();
    rows.forEach(row -> summary(row).ifPresent(job -> all.put(job.id(), job)));
    local.forEach(job -> all.put(job.id(), job));
    return List.copyOf(all.values());
  }

  @Override
  public Optional<JobSummary> find(long id) {
    return uploader.find(id).or(() -> tables.find(id).flatMap(this::summary));
  }

  private Optional<JobSummary> summary(JobRow row) {
    Optional<JobSummary> stored = JobUpload.decode(row);
    if (row.isFinished()) {
      return stored;
    }
    boolean isSilent = row.updated().plus(MAX_SILENCE).isBefore(clock.instant());
    return stored.map(isSilent ? JobSummary::asInterrupted : JobSummary::asRunning);
  }

  @Override
  public Job add(LongFunction<Job> withId) throws BusyException, IOException {
    try {
      for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
        Optional<Job> added = tryAdd(withId);
        if (added.isPresent()) {
          return added.get();
        }
      }
      throw new BusyException("too many jobs are starting at the same time");
    } catch (UnreachableException e) {
      throw new BusyException("the job cannot start, because the database is not responding");
    }
  }

  /**
   * Claims the ID after the highest one. If that succeeds, no other job has started since the jobs
   * were read, so two servers never start undoing the same job.
   */
  private Optional<Job> tryAdd(LongFunction<Job> withId) throws BusyException, IOException {
    List<JobSummary> local = uploader.all();
    List<JobRow> rows = tables.all();
    long highest = local.stream().mapToLong(JobSummary::id).reduce(FIRST_ID - 1, Math::max);
    Job job = withId.apply(rows.stream().mapToLong(JobRow::id).reduce(highest, Math::max) + 1);
    JobSummary begun = job.summary();
    List<JobSummary> running =
        merge(local, rows).stream().filter(other -> other.state() == State.RUNNING).toList();
    for (JobSummary other : running) {
      if (isUndo(begun) && isUndo(other) && begun.undoes().equals(other.undoes())) {
        throw new UndoRunningException(other.id());
      }
    }
    if (!tables.tryAdd(job.id(), JobUpload.encode(begun), job.begun())) {
      return Optional.empty();
    }
    try {
      files.begin(begun);
    } catch (IOException e) {
      tables.delete(job.id()); // Other servers would show it as running.
      throw e;
    }
    uploader.add(job);
    deleteOldest(rows, running, begun);
    return Optional.of(job);
  }

  private static boolean isUndo(JobSummary job) {
    return job.undoes().isPresent() && !job.isDryRun();
  }

  private void deleteOldest(List<JobRow> rows, List<JobSummary> running, JobSummary begun) {
    Set<Long> spared = new HashSet<>();
    begun.undoes().ifPresent(spared::add);
    for (JobSummary job : running) {
      spared.add(job.id());
      job.undoes().ifPresent(spared::add);
    }
    List<JobSummary> ended =
        rows.stream()
            .filter(row -> running.stream().noneMatch(job -> job.id() == row.id()))
            .sorted(Comparator.comparing(JobRow::updated))
            .flatMap(row -> JobUpload.decode(row).stream())
            .toList();
    List<Long> rivals =
        Stream.concat(
                rows.stream().filter(row -> row.summary().isEmpty()).map(JobRow::id),
                JobStore.rivals(begun, ended).stream().map(JobSummary::id))
            .toList();
    try {
      rivals.stream()
          .filter(id -> !spared.contains(id))
          .limit(Math.clamp(rivals.size() + 1L - MAX_KEPT, 0, MAX_DELETED))
          .forEach(tables::delete);
    } catch (UnreachableException e) {
      LOG.log(
          Level.WARNING, "old jobs will be deleted when the next job starts: " + e.getMessage());
    }
  }

  @Override
  public void end(JobSummary summary) throws IOException {
    try {
      files.write(summary);
    } finally {
      uploader.end(summary);
    }
  }

  @Override
  public void requestCancel(long id) {
    if (uploader.find(id).isEmpty()) {
      tables.cancel(id);
    }
  }

  @Override
  public boolean isUnfinishedElsewhere(long id) {
    return uploader.find(id).isEmpty()
        && tables.find(id).filter(row -> !row.isFinished()).isPresent();
  }

  @Override
  public OutputStream beginReport(long id) throws IOException {
    return files.beginReport(id);
  }

  @Override
  public InputStream report(long id) throws IOException {
    return openLocal(files.reportFile(id))
        .orElseGet(() -> new ChunkReader(tables, id, FileKind.REPORT));
  }

  /** The log is uploaded before its links are saved, so that it outlives this server. */
  @Override
  public UndoLog beginUndoLog(long id, Instant begun, long nextNumber) throws IOException {
    UndoLog log = files.beginUndoLog(id, begun, nextNumber);
    log.afterFlush(() -> uploader.uploadUndoLog(id));
    return log;
  }

  @Override
  public InputStream undoLog(long id) throws IOException {
    Optional<InputStream> local = openLocal(files.undoLogFile(id));
    if (local.isPresent()) {
      return local.get();
    }
    ChunkReader shared = new ChunkReader(tables, id, FileKind.UNDO_LOG);
    if (!shared.fill()) {
      throw new NoSuchFileException("the undo log of job " + id);
    }
    return shared;
  }

  /** An undo reads a large log many times, so it gets a copy. */
  @Override
  public Path fetchUndoLog(long id, long undoId) throws IOException {
    try (InputStream log = undoLog(id)) {
      return files.copyUndoneLog(undoId, log);
    }
  }

  /** Opens a job's file in the data directory. Returns empty if it has been uploaded. */
  private static Optional<InputStream> openLocal(Path file) throws IOException {
    try {
      return Optional.of(Files.newInputStream(file));
    } catch (NoSuchFileException uploaded) {
      return Optional.empty();
    }
  }

  @Override
  public void beginShutdown() {
    uploader.beginShutdown();
  }

  @Override
  public void close() {
    uploader.close();
  }
}
