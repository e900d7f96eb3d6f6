package gotourl.transfer;

import gotourl.io.AtomicFile;
import gotourl.io.FileOwner;
import gotourl.link.LinkStore;
import gotourl.transfer.JobSummary.Kind;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.Jobs.Job;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Stores jobs and their reports on disk, so that they survive a restart:
 *
 * <pre>
 *   7.json     the {@link JobSummary} of job 7; written when it starts and when it ends
 *   7.ndjson   its report: a JSON object for each row
 *   7.undo     its {@link UndoLog}, if it is an import, a replacement or an undo
 *   7.undone   in a cluster, a copy of the log that job 7 is undoing
 * </pre>
 *
 * The server needs none of these files. Deleting them loses only reports and the ability to undo
 * those jobs.
 */
public final class JobFiles implements JobStore {

  private static final Logger LOG = System.getLogger(Jobs.class.getName());

  private static final String SUMMARY = ".json";
  private static final String REPORT = ".ndjson";
  private static final String UNDO_LOG = ".undo";
  private static final String UNDONE_LOG = ".undone";

  private static final int BUFFER_BYTES = 1 << 16;

  private final Path directory;
  private final @Nullable LinkStore links;

  // The finished jobs by ID, loaded on first use. Guarded by {@code this}.
  private @Nullable NavigableMap<Long, JobSummary> ended;
  private long lastId;

  public JobFiles(Path directory) {
    this(directory, null);
  }

  /**
   * The directory is created when the first job starts.
   *
   * @param links the store that the jobs change; without it, a killed job has no counts
   */
  public JobFiles(Path directory, @Nullable LinkStore links) {
    this.directory = directory;
    this.links = links;
  }

  private NavigableMap<Long, JobSummary> ended() throws IOException {
    if (ended == null) {
      ended = load();
      lastId = ended.isEmpty() ? 0 : ended.lastKey();
      ended.replaceAll((_, job) -> countSavedLinks(job));
    }
    return ended;
  }

  /** Loads the summaries of past jobs by ID. A job that never finished is marked as interrupted. */
  public NavigableMap<Long, JobSummary> load() throws IOException {
    NavigableMap<Long, JobSummary> all = new TreeMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUMMARY)) {
      for (Path file : files) {
        JobSummaryCodec.decode(Files.readAllBytes(file))
            .map(job -> job.state() == State.RUNNING ? job.asInterrupted() : job)
            .ifPresent(job -> all.put(job.id(), job));
      }
    } catch (NoSuchFileException nothingYet) {
      return all;
    }
    return all;
  }

  /**
   * Gives an interrupted import or replacement the counts of the links that it had saved. They are
   * stored, because later edits hide which of its last links the job has saved. May block.
   */
  public JobSummary countSavedLinks(JobSummary job) {
    if (links == null
        || job.state() != State.BROKEN_OFF
        || (job.kind() != Kind.IMPORT && job.kind() != Kind.REPLACE)
        || Files.notExists(undoLogFile(job.id()))) {
      return job;
    }
    JobSummary counted = job;
    try {
      if (JobSummaryCodec.decode(Files.readAllBytes(file(job.id(), SUMMARY)))
          .filter(stored -> stored.state() == State.RUNNING)
          .isPresent()) {
        counted =
            job.asInterrupted(SavedLinks.count(new UndoLogReader(undoLogFile(job.id())), links));
        write(counted);
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.log(Level.WARNING, "cannot record which links job " + job.id() + " has saved: " + e);
    }
    return counted;
  }

  @Override
  public synchronized List<JobSummary> all() throws IOException {
    return List.copyOf(ended().values());
  }

  @Override
  public synchronized Optional<JobSummary> find(long id) throws IOException {
    return Optional.ofNullable(ended().get(id));
  }

  @Override
  public synchronized Job add(LongFunction<Job> withId) throws IOException {
    NavigableMap<Long, JobSummary> before = ended();
    Job job = withId.apply(++lastId);
    long spared = job.summary().undoes().orElse(0);
    List<JobSummary> rivals = JobStore.rivals(job.summary(), before.values());
    long surplus = Math.max(0, rivals.size() + 1 - MAX_KEPT);
    for (long id :
        rivals.stream().map(JobSummary::id).filter(id -> id != spared).limit(surplus).toList()) {
      before.remove(id);
      delete(id);
    }
    begin(job.summary());
    return job;
  }

  /**
   * Writes the first summary of a job. An export or a report changes nothing that would have to be
   * undone, so it runs even if that fails.
   */
  public void begin(JobSummary summary) throws IOException {
    try {
      delete(summary.id()); // An earlier job without a summary may have left a report.
      write(summary);
    } catch (IOException e) {
      if (summary.kind() != Kind.EXPORT && summary.kind() != Kind.REPORT) {
        throw e;
      }
      var _ = Jobs.logDiskFailure("job " + summary.id() + " runs without being stored", e);
    }
  }

  @Override
  public void end(JobSummary summary) throws IOException {
    try {
      write(summary); // A client that sees the final state must also see it after a restart.
    } finally {
      synchronized (this) {
        ended().put(summary.id(), summary);
      }
    }
  }

  /** Replaces the job's summary atomically. */
  public void write(JobSummary summary) throws IOException {
    if (Files.notExists(directory)) {
      Files.createDirectories(directory, AtomicFile.permissions(directory, "rwx------"));
      FileOwner.inherit(directory);
    }
    AtomicFile.replace(file(summary.id(), SUMMARY), JobSummaryCodec.encode(summary));
  }

  @Override
  public OutputStream beginReport(long id) throws IOException {
    Path file = create(reportFile(id));
    FileOwner.inherit(file);
    return new BufferedOutputStream(
        Files.newOutputStream(file, StandardOpenOption.WRITE), BUFFER_BYTES);
  }

  @Override
  public InputStream report(long id) throws IOException {
    try {
      return Files.newInputStream(reportFile(id));
    } catch (NoSuchFileException none) {
      return InputStream.nullInputStream();
    }
  }

  @Override
  public UndoLog beginUndoLog(long id, Instant begun, long nextNumber) throws IOException {
    FileChannel file = FileChannel.open(create(undoLogFile(id)), StandardOpenOption.WRITE);
    return new UndoLog(file, begun, nextNumber, UndoLog.MAX_BYTES);
  }

  @Override
  public InputStream undoLog(long id) throws IOException {
    return Files.newInputStream(undoLogFile(id));
  }

  @Override
  public Path fetchUndoLog(long id, long undoId) {
    return undoLogFile(id);
  }

  /** Saves a copy of the log that an undo reads, which is deleted with the undo's other files. */
  public Path copyUndoneLog(long undoId, InputStream log) throws IOException {
    Path file = create(file(undoId, UNDONE_LOG));
    try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
      log.transferTo(out);
    }
    return file;
  }

  public Path reportFile(long id) {
    return file(id, REPORT);
  }

  public Path undoLogFile(long id) {
    return file(id, UNDO_LOG);
  }

  public void delete(long id) throws IOException {
    for (String suffix : List.of(UNDONE_LOG, UNDO_LOG, REPORT, SUMMARY)) {
      Files.deleteIfExists(file(id, suffix));
    }
  }

  private static Path create(Path file) throws IOException {
    Files.deleteIfExists(file);
    return Files.createFile(file, AtomicFile.permissions(file, "rw-------"));
  }

  private Path file(long id, String suffix) {
    return directory.resolve(id + suffix);
  }
}
