package gotourl.api.job;

import static gotourl.access.Scope.ADMIN;
import static gotourl.access.Scope.READ;
import static gotourl.access.Scope.WRITE;
import static gotourl.api.openapi.Operation.ResponseHeader.CONTENT_DISPOSITION;
import static gotourl.api.openapi.Operation.ResponseHeader.LOCATION;

import gotourl.api.endpoint.ApiRoute;
import gotourl.api.endpoint.ApiRoute.Section;
import gotourl.api.endpoint.ApiRoute.Streaming;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.endpoint.RouteGroup;
import gotourl.api.link.ListFilters;
import gotourl.api.message.Problem;
import gotourl.api.openapi.Operation.Content;
import gotourl.audit.AuditAction;
import gotourl.audit.AuditLog;
import gotourl.json.JsonType;
import gotourl.transfer.JobReportLine;
import gotourl.transfer.Jobs;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.model.ColumnReading;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The API of imports, exports, backups, replacements and the jobs that run them. */
public final class JobApi {

  private final ImportResource imports;
  private final ExportResource exports;
  private final JobsResource jobs;
  private final BackupResource backups;
  private final ReplacementsResource replacements;

  public JobApi(
      Transfer transfer,
      Jobs jobs,
      Optional<BackupResource.BackupTarget> backup,
      AuditLog audit,
      ListFilters filters,
      QueryPool queries) {
    this.imports = new ImportResource(transfer, jobs, audit);
    this.exports = new ExportResource(transfer, jobs, audit);
    this.jobs = new JobsResource(jobs, transfer);
    this.backups = new BackupResource(backup, jobs);
    this.replacements = new ReplacementsResource(transfer, jobs, filters, queries);
  }

  public static final class Routes extends RouteGroup<JobApi> {

    private static final String OWN_EXPORTS =
        "Callers without the admin scope can read only their own exports, replacements and reports.";

    private static final String OWN_REPLACEMENTS =
        " This needs the admin scope, except for the caller's own replacements.";

    public Routes() {
      transfer();
      jobs();
      replacements();
      backup();
    }

    @Override
    public List<JsonType<?>> schemas() {
      return List.of(
          JobJson.JOB,
          JobJson.LIST,
          JobReportLine.JSON,
          ColumnReading.JSON,
          ReplacementInput.JSON,
          ReplacementsResource.Json.PREVIEW);
    }

    private void transfer() {
      section = Section.TRANSFER;
      Stream<String> exportTypes =
          Stream.of(ExportFormat.values()).map(ExportFormat::type).distinct();
      route("POST", "/import", "importLinks", "Import links from a file")
          .describe(
              """
              The response is sent when all rows have been processed. If the import stops early, \
              the response is 422, or 401 if the caller has lost access. The rows so far are kept, \
              and Location still names the job.\
              """)
          .needs(ADMIN)
          .query(ImportParameter.ALL.subList(0, ImportParameter.BEFORE_HEADER))
          .headers(ImportResource.RESTORE)
          .query(ImportParameter.ALL.stream().skip(ImportParameter.BEFORE_HEADER).toList())
          .body(ImportResource.TYPES.stream().map(Content::file).toArray(Content[]::new))
          .returns(200, "Job", LOCATION)
          .problems(Problem.NOT_FINISHED)
          .auditExempt("The import records each user, key and domain that it creates.")
          .upload((api, call, stream) -> api.imports.run(stream, call.credential()));
      route("GET", "/export", "exportLinks", "Export all links or clicks")
          .describe(
              """
              This is refused to an API key that is limited to domains or tags. A user who is \
              limited to domains gets only those. Location names the job, \
              whose report lists anything that the format cannot represent. If the final chunk of \
              the response is missing, the export is incomplete.\
              """)
          .needs(READ)
          .query(ExportParameter.ALL)
          .returns(200, exportTypes.map(Content::file).toList(), CONTENT_DISPOSITION, LOCATION)
          .problems(Problem.FORBIDDEN)
          .compressibleUnless(ExportParameter::isSensitive)
          .streams(Streaming.FILE, (api, call, stream) -> api.exports.run(call, stream))
          .handler((_, call) -> ExportResource.head(call));
    }

    private void jobs() {
      section = Section.JOBS;
      route("GET", "/jobs", "listJobs", "List running and recent jobs")
          .describe(
              """
              A job is an import, an export, a backup, a replacement, an undo or a report. Two can \
              run at once on each server, and an admin can start a third if neither is an admin's. \
              The server keeps 50 exports, 50 replacements, 50 reports and 50 other jobs. To make \
              room for an export, a replacement or a report, it deletes the oldest one of the \
              caller who has the most. %s\
              """
                  .formatted(OWN_EXPORTS))
          .needs(READ)
          .returns(200, "JobList")
          .handler((api, call) -> api.jobs.list(call));
      route("GET", "/jobs/{id}", "getJob", "Get the progress or result of a job")
          .describe(OWN_EXPORTS)
          .needs(READ)
          .pathGuard((api, call) -> api.jobs.requireJob(call))
          .returns(200, "Job")
          .handler((api, call) -> api.jobs.show(call));
      route("DELETE", "/jobs/{id}", "cancelJob", "Cancel a job")
          .describe(
              "The changes that the job has already made are kept."
                  + OWN_REPLACEMENTS
                  + " Callers can also cancel their own reports.")
          .needs(READ)
          .returns(202, "Job")
          .problems(Problem.FORBIDDEN)
          .handler((api, call) -> api.jobs.cancel(call));
      route("GET", "/jobs/{id}/report", "getJobReport", "Get the report of a job")
          .describe(OWN_EXPORTS)
          .needs(READ)
          .returns(200, List.of(Content.rows("JobRow")))
          .compressible()
          .streams(Streaming.FILE, (api, call, stream) -> api.jobs.report(call, stream))
          .handler((api, call) -> api.jobs.reportHead(call));
      route(
              "POST",
              "/jobs/{id}/undo",
              "undoJob",
              "Undo an import, a replacement or an earlier undo")
          .describe("Links that have changed since the job ran are skipped." + OWN_REPLACEMENTS)
          .needs(READ)
          .pathGuard((api, call) -> api.jobs.requireUndo(call))
          .query(ImportParameter.OF_UNDO)
          .returns(202, "Job", LOCATION)
          .problems(Problem.NOT_UNDOABLE)
          .handler((api, call) -> api.jobs.undo(call));
    }

    private void replacements() {
      replacement("/replacements", "createReplacement", "Find and replace in targets")
          .describe(
              """
              Starts a job that changes the matching links, and stops if the caller loses access. \
              Its rows.replaced and rows.refused count the changed and the skipped links. This \
              also needs the read scope.\
              """)
          .query(ListFilters.PARAMETERS)
          .returns(202, "Job", LOCATION)
          .audit(AuditAction.DATA_REPLACEMENT_STARTED, "id", "mode", "find", "replace")
          .handler((api, call) -> api.replacements.start(call));
      replacement("/replacements/preview", "previewReplacement", "Preview a replacement")
          .describe(
              """
              Counts for up to two seconds, and changes nothing. To count further links, repeat \
              the request with the returned cursor.\
              """)
          .query(ListFilters.WITH_CURSOR)
          .returns(200, "ReplacementPreview")
          .handler((api, call) -> api.replacements.preview(call));
    }

    private ApiRoute<JobApi> replacement(String path, String operationId, String summary) {
      return route("POST", path, operationId, summary)
          .needs(WRITE)
          .guard((_, call) -> call.access().require(READ))
          .body(Content.json("Replacement"))
          .problems(Problem.REFUSED, Problem.BUSY);
    }

    private void backup() {
      section = Section.SERVER;
      route("POST", "/backup", "createBackup", "Start a backup")
          .describe("Updates the backup in the directory set by -backup-dir.")
          .needs(ADMIN)
          .returns(202, "Job", LOCATION)
          .problems(Problem.NO_BACKUP_DIRECTORY)
          .audit(AuditAction.DATA_BACKUP_STARTED, "id")
          .handler((api, call) -> api.backups.start(call));
    }
  }
}
