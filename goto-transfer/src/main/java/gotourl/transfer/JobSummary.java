package gotourl.transfer;

import gotourl.owner.Owner;
import gotourl.text.Plural;
import gotourl.transfer.model.Report;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a running or finished job.
 *
 * @param id the job's ID; later jobs have higher IDs
 * @param what a display name for the job's subject, such as a format or a directory
 * @param author the number of the credential that started the job
 * @param ended the end time; null while the job is running
 * @param report the row counts of an import or a replacement; empty for other jobs
 * @param undone the link counts of an undo; empty for other jobs
 * @param done the links or bytes processed so far by other jobs
 * @param message why the job failed, or a note about its result; may be empty
 * @param code identifies a common reason for a failure, such as {@code ambiguous-date}; may be
 *     empty
 * @param owners the owners whose links the job is limited to; empty if it has no such limit
 * @param domains the domains that the job's user was limited to; empty without such a limit
 * @param isReplacement whether the job is a replacement, or undoes a job for which this is true
 */
public record JobSummary(
    long id,
    Kind kind,
    State state,
    String what,
    int author,
    Instant begun,
    @Nullable Instant ended,
    Report report,
    UndoReport undone,
    long done,
    String message,
    String code,
    boolean isDryRun,
    Set<Owner> owners,
    Set<String> domains,
    boolean isReplacement) {

  /** The message of a successful dry run. */
  static final String NOTHING_CHANGED = "nothing was changed";

  /** The prefix of an undo's subject, which is followed by the ID of the job that it reverts. */
  public static final String UNDONE_PREFIX = "job ";

  /** Returns the ID of the job that this job reverts, if it is an undo. */
  public OptionalLong undoes() {
    return kind == Kind.UNDO && what.matches(UNDONE_PREFIX + "\\d{1,18}")
        ? OptionalLong.of(Long.parseLong(what.substring(UNDONE_PREFIX.length())))
        : OptionalLong.empty();
  }

  /** Returns this job as it is shown after its server has stopped without finishing it. */
  public JobSummary asInterrupted() {
    return asInterrupted(report);
  }

  JobSummary asInterrupted(Report saved) {
    return unfinished(
        State.BROKEN_OFF, saved, "the server stopped before the job finished; run it again");
  }

  /** Returns this job as it is shown while its server is still working on it. */
  public JobSummary asRunning() {
    return unfinished(State.RUNNING, report, "");
  }

  private JobSummary unfinished(State shown, Report counts, String why) {
    return new JobSummary(
        id,
        kind,
        shown,
        what,
        author,
        begun,
        null,
        counts,
        undone,
        done,
        why,
        "",
        isDryRun,
        owners,
        domains,
        isReplacement);
  }

  /**
   * The kind of a job. The names appear in the API and in {@link JobFiles}, so they must never
   * change.
   */
  public enum Kind {
    IMPORT("import"),
    EXPORT("export"),
    BACKUP("backup"),
    UNDO("undo"),
    REPLACE("replace"),
    REPORT("report");

    private final String word;

    Kind(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  /**
   * The state of a job. The names appear in the API and in {@link JobFiles}, so they must never
   * change.
   */
  public enum State {
    RUNNING("running"),
    DONE("done"),
    FAILED("failed"),
    CANCELLED("cancelled"),
    /** The server stopped before the job finished. */
    BROKEN_OFF("broken-off");

    private final String word;

    State(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  /**
   * The counts of an undo. Each link that the undone job created or changed is counted exactly
   * once.
   *
   * @param binned created links that were moved to the trash
   * @param restored changed links that got their previous content back
   * @param unchanged links that were already in their previous state
   * @param left links that were changed after the job or cannot be restored
   */
  public record UndoReport(long binned, long restored, long unchanged, long left) {

    /** The counts of a job that is not an undo. */
    public static final UndoReport NOTHING = new UndoReport(0, 0, 0, 0);

    public long links() {
      return binned + restored + unchanged + left;
    }

    public String summary() {
      return Plural.of(binned, "link")
          + " moved to the trash, "
          + restored
          + " restored, "
          + unchanged
          + " already undone, "
          + left
          + " skipped";
    }
  }
}
