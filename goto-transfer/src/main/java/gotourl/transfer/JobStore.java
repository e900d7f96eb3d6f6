package gotourl.transfer;

import gotourl.transfer.JobSummary.Kind;
import gotourl.transfer.Jobs.BusyException;
import gotourl.transfer.Jobs.Job;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Stores jobs with their reports and undo logs. Implementations are thread-safe. In a cluster,
 * reads of other servers' jobs may throw {@link gotourl.link.UnreachableException}.
 */
public interface JobStore {

  /** How many exports, replacements, reports and other jobs are retained, each. */
  int MAX_KEPT = 50;

  /**
   * Returns the jobs that share their limit with a new one, in the order in which they are deleted.
   * Non-admins can start exports, reports and replacements, so the author with the most loses
   * theirs first.
   */
  static List<JobSummary> rivals(JobSummary begun, Collection<JobSummary> oldestFirst) {
    boolean isExport = begun.kind() == Kind.EXPORT;
    boolean isReport = begun.kind() == Kind.REPORT;
    List<JobSummary> rivals =
        oldestFirst.stream()
            .filter(job -> (job.kind() == Kind.EXPORT) == isExport)
            .filter(job -> (job.kind() == Kind.REPORT) == isReport)
            .filter(job -> job.isReplacement() == begun.isReplacement())
            .toList();
    if (!isExport && !isReport && !begun.isReplacement()) {
      return rivals;
    }
    Map<Integer, Long> counts =
        rivals.stream().collect(Collectors.groupingBy(JobSummary::author, Collectors.counting()));
    return rivals.stream()
        .sorted(Comparator.comparingLong(job -> -counts.getOrDefault(job.author(), 0L)))
        .toList();
  }

  /** Returns the stored jobs. Those that are running on this server may be missing. */
  List<JobSummary> all() throws IOException;

  Optional<JobSummary> find(long id) throws IOException;

  /**
   * Adds a job with an ID above all others, and deletes its {@link #rivals} if there are too many.
   * A job that is being undone is not deleted.
   *
   * @param withId creates the job, and may be called several times
   */
  Job add(LongFunction<Job> withId) throws BusyException, IOException;

  /** Stores the final state of a job, whose report and undo log must be closed. */
  void end(JobSummary summary) throws IOException;

  /** Asks the server that runs a job to cancel it, if that is another server. */
  default void requestCancel(long id) {}

  /** Returns whether another server has started this job and has not reported its end. */
  default boolean isUnfinishedElsewhere(long id) {
    return false;
  }

  OutputStream beginReport(long id) throws IOException;

  /** Opens the part of a job's report that has been written so far, which may be empty. */
  InputStream report(long id) throws IOException;

  UndoLog beginUndoLog(long id, Instant begun, long nextNumber) throws IOException;

  /**
   * Opens a job's undo log.
   *
   * @throws java.nio.file.NoSuchFileException if the job has none
   */
  InputStream undoLog(long id) throws IOException;

  /** Returns a local file with a job's undo log, which exists until the job {@code undoId} ends. */
  Path fetchUndoLog(long id, long undoId) throws IOException;

  /** Makes {@link #end} wait only briefly for a cluster from now on. */
  default void beginShutdown() {}

  /** Stops any background work. */
  default void close() {}
}
