package gotourl.cli.job;

import gotourl.console.CommandException;
import gotourl.console.JsonInput;
import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import gotourl.text.Plural;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.model.Report;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Presents the totals and the report of a server's job. */
public final class JobText {

  private JobText() {}

  public static String summary(Map<String, @Nullable Object> job) {
    String done = JsonTree.text(job, "done");
    String counts =
        switch (JsonTree.text(job, "kind")) {
          case "import" -> ImportResult.report(job).summary();
          case "replace" -> {
            Report links = ImportResult.report(job);
            yield Plural.of(links.replaced(), "link") + " changed, " + links.refused() + " skipped";
          }
          case "backup" -> done + " bytes copied";
          case "undo" -> JobUndo.undone(job).summary();
          default -> Plural.of(JsonTree.count(job, "done"), isOfClicks(job) ? "click" : "link");
        };
    return job.get("message") == null ? counts : counts + "; " + JsonTree.text(job, "message");
  }

  private static boolean isOfClicks(Map<String, @Nullable Object> job) {
    return ExportFormat.named(JsonTree.text(job, "what"))
        .filter(ExportFormat::containsClicks)
        .isPresent();
  }

  /** Prints a job report: rejected rows to standard error, all other rows to standard output. */
  public static void printRows(InputStream report, Terminal terminal)
      throws IOException, CommandException {
    forEachRow(report, row -> printRow(row, terminal));
  }

  /** Reads a job report, which has one JSON object per line. */
  public static void forEachRow(InputStream report, Consumer<Map<String, @Nullable Object>> action)
      throws IOException, CommandException {
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(report, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (JsonInput.parse(line) instanceof Map<?, ?> members) {
        action.accept(JsonTree.members(members));
      }
    }
  }

  public static void printRow(Map<String, @Nullable Object> row, Terminal terminal) {
    String summary = JsonTree.text(row, "words");
    String number = JsonTree.text(row, "row");
    String place = number.isEmpty() ? "" : number + ": ";
    String outcome = JsonTree.text(row, "outcome");
    switch (outcome) {
      case "taken", "refused" -> terminal.printError(place + summary);
      case "" -> terminal.printError(summary);
      default -> terminal.println(place + outcome + ": " + summary);
    }
  }
}
