package gotourl.cli.data;

import gotourl.cli.job.ImportResult;
import gotourl.cli.job.JobText;
import gotourl.cli.output.ResultPrinter;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.text.Plural;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.RowReport.Outcome;
import java.io.IOException;
import java.io.InputStream;

/** Prints the changes of a restore from a backup: the first few links, and then the totals. */
final class RestoreReport {

  /** Number of links to print, so that the output fits on one screen. */
  private static final int MAX_ROWS = 20;

  private final ResultPrinter results;
  private final String backup;
  private final boolean isDryRun;
  private int rows;
  private long left;

  RestoreReport(ResultPrinter results, String backup, boolean isDryRun) {
    this.results = results;
    this.backup = backup;
    this.isDryRun = isDryRun;
  }

  void takeRows(InputStream report) throws IOException, CommandException {
    JobText.forEachRow(
        report,
        row ->
            take(
                JsonTree.text(row, "outcome"),
                JsonTree.text(row, "code"),
                // The line is one of a temporary file, which the user never sees.
                JsonTree.text(row, "words").replaceFirst("^line [0-9]+: ", "")));
  }

  /** Reports one row, given the words of its {@link Outcome} and its {@link Diagnostic.Code}. */
  void take(String outcome, String code, String message) {
    if (code.equals(Diagnostic.Code.MORE_PUBLIC.word())) {
      // This describes a change, but unlike the others it is never left out.
      results.forRows().println("warning: " + message);
    } else if (outcome.equals(Outcome.NEW.word())) {
      row("created: ", message);
    } else if (outcome.equals(Outcome.REPLACED.word())) {
      row("changed: ", message);
    } else if (!outcome.equals(Outcome.SAME.word())) {
      results.terminal().printError(message);
    }
  }

  private void row(String done, String message) {
    rows++;
    if (rows <= MAX_ROWS) {
      results.forRows().println(done + message);
    }
  }

  /** Returns how many links were not restored, once the totals have been printed. */
  long left() {
    return left;
  }

  /** Prints the totals, followed by {@code where}, which names the server or is empty. */
  void end(Report report, String where) {
    if (rows > MAX_ROWS) {
      results.forRows().println("and " + (rows - MAX_ROWS) + " more");
    }
    left = report.taken() + report.refused();
    results.print(
        ImportResult.members(backup, report, isDryRun),
        "%s: %s recreated, %d reverted, %d unchanged%s%s%s%s"
            .formatted(
                backup,
                Plural.of(report.added(), "link"),
                report.replaced(),
                report.same(),
                report.taken() == 0 ? "" : ", " + report.taken() + " taken",
                report.refused() == 0 ? "" : ", " + report.refused() + " rejected",
                isDryRun ? "; nothing was changed" : "",
                where));
  }
}
