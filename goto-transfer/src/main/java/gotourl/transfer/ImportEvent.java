package gotourl.transfer;

import gotourl.transfer.model.Report;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code import} object of the webhook event for an import or an undo. */
public final class ImportEvent {
  private ImportEvent() {}

  static Map<String, @Nullable Object> of(JobSummary job) {
    Map<String, @Nullable Object> json = of(job.id(), job.kind(), job.state(), job.report());
    if (job.kind() == JobSummary.Kind.UNDO) {
      json.put("rows", null);
      json.put(
          "undone", Map.of("binned", job.undone().binned(), "restored", job.undone().restored()));
    }
    return json;
  }

  /** Describes an import that a command has run without a server, and so without a job. */
  public static Map<String, @Nullable Object> offline(JobSummary.State state, Report report) {
    return of(null, JobSummary.Kind.IMPORT, state, report);
  }

  private static Map<String, @Nullable Object> of(
      @Nullable Long job, JobSummary.Kind kind, JobSummary.State state, Report report) {
    Map<String, Object> rows = new LinkedHashMap<>();
    rows.put("new", report.added());
    rows.put("same", report.same());
    rows.put("replaced", report.replaced());
    rows.put("renamed", report.renamed());
    rows.put("taken", report.taken());
    rows.put("refused", report.refused());
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("job", job);
    json.put("kind", kind.word());
    json.put("state", state.word());
    json.put("rows", state == JobSummary.State.BROKEN_OFF ? null : rows);
    return json;
  }
}
