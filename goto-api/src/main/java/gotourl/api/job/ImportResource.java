package gotourl.api.job;

import gotourl.access.Credential;
import gotourl.api.endpoint.CallerJobs;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField.Spec;
import gotourl.api.message.StreamingApiRequest;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditParty;
import gotourl.json.JsonType;
import gotourl.transfer.JobSummary;
import gotourl.transfer.Jobs;
import gotourl.transfer.Transfer;
import java.io.IOException;
import java.util.List;

/** Serves {@code import}: imports the request body while it is streamed. */
final class ImportResource {

  /** The accepted content types. The actual file format is detected from the request body. */
  static final List<String> TYPES =
      List.of(
          "application/octet-stream",
          ContentTypes.NDJSON,
          "text/csv",
          "application/sql",
          "application/gzip");

  static final Spec RESTORE =
      new Spec(
          "Goto-Restore",
          "Set it to true if the links come from this server's own backup. A row then never changes a different link that now has its code, and the job's field what is \"the backup\" instead of \"the upload\".",
          JsonType.FLAG);

  private final Transfer transfer;
  private final Jobs jobs;
  private final AuditLog audit;

  ImportResource(Transfer transfer, Jobs jobs, AuditLog audit) {
    this.transfer = transfer;
    this.jobs = jobs;
    this.audit = audit;
  }

  /** Runs the import. The response is not started until the last row has been saved. */
  ApiResponse run(StreamingApiRequest call, Credential credential)
      throws ApiException, IOException {

    ImportParameter.Read wanted = ImportParameter.read(call);
    ContentTypes.requireReadable(call, TYPES);
    boolean isRestore = call.header(RESTORE.name()).equals("true");
    Jobs.Imported result;
    try {
      result =
          jobs.runImport(
              transfer.withAudit(audit.by(AuditParty.of(credential), call.clientIp())),
              isRestore ? "the backup" : "the upload",
              isRestore ? wanted.options().asRestore() : wanted.options(),
              wanted.allRows(),
              credential.number(),
              call.in(),
              id -> call.whenAccessLost(() -> jobs.cancel(id)));
    } catch (Jobs.BusyException e) {
      throw JobsResource.busy(e);
    }
    return response(result, call).with("Location", CallerJobs.location(result.job().id()));
  }

  private static ApiResponse response(Jobs.Imported result, StreamingApiRequest call) {
    JobSummary job = result.job();
    if (job.state() == JobSummary.State.DONE) {
      return ApiResponse.json(200, JobJson.withReading(result.reading()), job);
    }
    return call.isAccessLost()
        ? AccessDenied.accessLost()
        : Problem.importFailed(sentence(job), result.reading());
  }

  private static String sentence(JobSummary job) {
    return "Job " + job.id() + " failed: " + job.message() + ".";
  }
}
