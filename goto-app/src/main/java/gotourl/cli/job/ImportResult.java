package gotourl.cli.job;

import gotourl.cli.output.ResultPrinter;
import gotourl.json.JsonTree;
import gotourl.transfer.model.RedirectCounts;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.Report.ClickReport;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints the result of an import, in the same format for online and offline imports. */
public final class ImportResult {

  private ImportResult() {}

  /** Prints the result of an import into the data directory {@code where}. */
  public static void print(
      ResultPrinter results,
      String source,
      Report report,
      @Nullable Object reading,
      boolean isDryRun,
      String where) {
    printReport(
        results,
        source,
        report,
        reading,
        isDryRun,
        (isDryRun ? "; nothing was changed" : "") + where);
  }

  /**
   * Prints the result of an import job on a running server. {@code where} is a suffix that names
   * the server.
   */
  public static void print(
      ResultPrinter results,
      String source,
      Map<String, @Nullable Object> job,
      boolean isDryRun,
      String where) {
    String message = JsonTree.text(job, "message");
    String more = message.isEmpty() ? "" : "; " + message;
    printReport(results, source, report(job), job.get("reading"), isDryRun, more + where);
  }

  private static void printReport(
      ResultPrinter results,
      String source,
      Report report,
      @Nullable Object reading,
      boolean isDryRun,
      String more) {
    Map<String, Object> members = members(source, report, isDryRun);
    if (reading != null) {
      members.put("reading", reading);
    }
    if (isDryRun && !results.json()) {
      ReadingTable.printWithMapping(reading, results.terminal());
    }
    if (!report.redirectSummary().isEmpty()) {
      results.note(report.redirectSummary());
    }
    results.print(members, source + ": " + report.summary(results.links(report.added())) + more);
  }

  public static Map<String, Object> members(String source, Report report, boolean isDryRun) {
    Map<String, Object> rows = new LinkedHashMap<>();
    rows.put("new", report.added());
    rows.put("same", report.same());
    rows.put("replaced", report.replaced());
    rows.put("renamed", report.renamed());
    rows.put("taken", report.taken());
    rows.put("refused", report.refused());
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("source", source);
    result.put("dryRun", isDryRun);
    result.put("rows", rows);
    result.put("redirects", report.redirects().byName());
    if (report.conflicts() > 0) {
      result.put("conflicts", report.conflicts());
    }
    ClickReport clicks = report.clicks();
    if (clicks.rows() > 0) {
      result.put(
          "clicks",
          Map.of("new", clicks.added(), "same", clicks.same(), "refused", clicks.refused()));
    }
    return result;
  }

  public static Report report(Map<String, @Nullable Object> job) {
    Map<?, ?> rows = job.get("rows") instanceof Map<?, ?> members ? members : Map.of();
    Map<?, ?> clicks = job.get("clicks") instanceof Map<?, ?> members ? members : Map.of();
    Map<?, ?> redirects = job.get("redirects") instanceof Map<?, ?> members ? members : Map.of();
    return new Report(
        JsonTree.count(rows, "new"),
        JsonTree.count(rows, "same"),
        JsonTree.count(rows, "replaced"),
        JsonTree.count(rows, "renamed"),
        JsonTree.count(rows, "taken"),
        JsonTree.count(rows, "refused"),
        new ClickReport(
            JsonTree.count(clicks, "new"),
            JsonTree.count(clicks, "same"),
            JsonTree.count(clicks, "refused")),
        RedirectCounts.of(name -> JsonTree.count(redirects, name)),
        Report.AliasReport.NONE,
        JsonTree.count(job, "conflicts"));
  }
}
