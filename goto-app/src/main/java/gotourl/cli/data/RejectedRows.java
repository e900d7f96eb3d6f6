package gotourl.cli.data;

import gotourl.console.ExitCode;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.RowReport.Outcome;

/**
 * Derives the exit code of an import from its report. Two kinds of refused rows are no failure: the
 * links that the user has asked to skip, and the visits of a row whose code is taken.
 */
final class RejectedRows {

  private long skippedLinks;
  private boolean hasRejected;

  /** Notes one row, given the words of its {@link Outcome} and its {@link Code}. */
  void take(String outcome, String code) {
    if (!outcome.equals(Outcome.REFUSED.word())) {
      return;
    }
    if (code.equals(Code.INACTIVE.word())) {
      skippedLinks++;
    } else if (!code.equals(Code.CODE_TAKEN.word())) {
      hasRejected = true;
    }
  }

  /** Also checks the totals, because a very long report omits its last rows. */
  int exitCode(Report totals) {
    return hasRejected || totals.refused() > skippedLinks || totals.conflicts() > 0
        ? ExitCode.FAILED
        : ExitCode.DONE;
  }
}
