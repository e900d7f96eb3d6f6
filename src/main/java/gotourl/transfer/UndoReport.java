package gotourl.transfer;

import gotourl.transfer.model.Report;

/**
 * The counts of an undo. Each link that the undone job created or changed is counted exactly once.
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
    return Report.links(binned)
        + " moved to the trash, "
        + restored
        + " restored, "
        + unchanged
        + " already undone, "
        + left
        + " skipped";
  }
}
