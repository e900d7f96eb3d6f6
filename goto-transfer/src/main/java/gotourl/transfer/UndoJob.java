package gotourl.transfer;

import gotourl.owner.Owner;
import gotourl.transfer.JobSummary.Kind;
import gotourl.transfer.JobSummary.State;
import gotourl.transfer.JobSummary.UndoReport;
import gotourl.transfer.Jobs.BusyException;
import gotourl.transfer.Jobs.Job;
import gotourl.transfer.UndoLogReader.LogHeader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The background job that undoes another job, on its own thread. */
final class UndoJob implements Jobs.Work {

  private final JobStore store;
  private final Transfer transfer;
  private final JobSummary undone;
  private final UndoOptions options;

  /** The caller whose rights apply to the undo of a replacement, and otherwise null. */
  private final @Nullable JobCaller caller;

  private volatile @Nullable UndoTask undoing;
  private volatile boolean isCancelled;

  private UndoJob(
      JobStore store,
      Transfer transfer,
      JobSummary undone,
      UndoOptions options,
      @Nullable JobCaller caller) {
    this.caller = caller;
    this.store = store;
    this.transfer = transfer;
    this.undone = undone;
    this.options = options;
  }

  static JobSummary start(
      Jobs jobs,
      JobStore store,
      Transfer transfer,
      JobSummary undone,
      UndoOptions options,
      int author,
      @Nullable JobCaller caller)
      throws BusyException, Jobs.NotUndoableException, IOException {
    requireUndoable(store, undone);
    UndoJob work = new UndoJob(store, transfer, undone, options, caller);
    Job job;
    try {
      job = jobs.begin(Kind.UNDO, JobSummary.UNDONE_PREFIX + undone.id(), author, work);
    } catch (Jobs.UndoRunningException e) {
      throw new Jobs.NotUndoableException(String.valueOf(e.getMessage()));
    }
    return jobs.start(job, () -> work.run(job, author));
  }

  private static void requireUndoable(JobStore store, JobSummary job)
      throws Jobs.NotUndoableException, IOException {
    if (job.kind() == Kind.EXPORT || job.kind() == Kind.BACKUP || job.kind() == Kind.REPORT) {
      throw new Jobs.NotUndoableException("it changed no links");
    }
    if (job.state() == State.RUNNING) {
      throw new Jobs.NotUndoableException("it is still running; cancel it first");
    }
    try {
      LogHeader log = LogHeader.read(store.undoLog(job.id()), "the undo log of job " + job.id());
      if (log.isFull()) {
        throw new Jobs.NotUndoableException("it changed more links than its undo log can hold");
      }
      if (log.begun().equals(job.begun())) {
        return;
      }
    } catch (NoSuchFileException none) {
      // Fall through to the error below, which covers both a missing log and a log that belongs to
      // another job.
    }
    throw new Jobs.NotUndoableException(
        "it has no undo log; either the log was deleted, or the job ran in an older "
            + "version of Goto");
  }

  private String run(Job job, int author) throws IOException {
    String note = options.dryRun() ? JobSummary.NOTHING_CHANGED : cancelUndoneJob();
    try (JobReport report =
            new JobReport(store.beginReport(job.id()), options.allRows(), JobReport.MAX_BYTES);
        UndoLog changes = store.beginUndoLog(job.id(), job.begun(), transfer.nextNumber())) {
      UndoTask begun =
          transfer.undoing(undone.id(), author, caller, options.dryRun(), changes, report::add);
      undoing = begun;
      if (isCancelled) {
        begun.cancel();
      }
      begun.run(transfer.changed(new UndoLogReader(store.fetchUndoLog(undone.id(), job.id()))));
    }
    return note;
  }

  /**
   * Cancels the job to undo if its server is silent, because that server may only be cut off.
   * Returns a note for the user in that case, and otherwise an empty string.
   */
  private String cancelUndoneJob() {
    if (!store.isUnfinishedElsewhere(undone.id())) {
      return "";
    }
    store.requestCancel(undone.id());
    return "the server of job "
        + undone.id()
        + " is not responding and may save more links when it reconnects; run the undo again then";
  }

  @Override
  public boolean isReplacement() {
    return undone.isReplacement();
  }

  @Override
  public boolean isByAdmin() {
    return caller == null || caller.isAdmin();
  }

  @Override
  public Set<Owner> owners() {
    return undone.owners();
  }

  @Override
  public Set<String> domains() {
    return undone.domains();
  }

  @Override
  public UndoReport undone() {
    UndoTask begun = undoing;
    return begun == null ? UndoReport.NOTHING : begun.undone();
  }

  @Override
  public long done() {
    return undone().links();
  }

  @Override
  public boolean isDryRun() {
    return options.dryRun();
  }

  @Override
  public void cancel() {
    isCancelled = true;
    UndoTask begun = undoing;
    if (begun != null) {
      begun.cancel();
    }
  }
}
