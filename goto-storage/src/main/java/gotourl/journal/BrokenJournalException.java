package gotourl.journal;

import gotourl.journal.ReplayListener.LostSegment;
import java.io.IOException;
import java.util.List;

/**
 * Thrown if segments are missing, belong to another journal, were written by a newer version, or do
 * not form an unbroken sequence.
 */
final class BrokenJournalException extends IOException {
  BrokenJournalException(String message) {
    super(message);
  }

  /**
   * Creates an exception that summarizes the lost segments for the operator.
   *
   * @param isTotalLoss whether nothing would be left if the losses were accepted
   */
  static BrokenJournalException of(List<LostSegment> losses, boolean isTotalLoss) {
    int more = losses.size() - 1;
    return new BrokenJournalException(
        losses.getFirst()
            + (more == 0 ? "" : " (and " + more + " more; goto verify lists them all)")
            + (isTotalLoss
                ? "; no part of the journal is readable, so restore it from a backup"
                : "; restore it from a backup, or start with -accept-loss to continue "
                    + "without the lost data"));
  }
}
