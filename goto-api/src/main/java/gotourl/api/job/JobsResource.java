package gotourl.api.job;

import gotourl.access.Scope;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerJobs;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.api.message.StreamingApiRequest;
import gotourl.link.UnreachableException;
import gotourl.transfer.JobCaller;
import gotourl.transfer.JobSummary;
import gotourl.transfer.Jobs;
import gotourl.transfer.Transfer;
import gotourl.transfer.UndoOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * Serves {@code jobs} and the paths below it. A job is a running or finished import, export,
 * backup, replacement, undo or report.
 */
final class JobsResource {

  /** The maximum number of digits in a job ID. Any number of this length fits in a {@code long}. */
  private static final int MAX_ID_CHARS = 18;

  /** The retry delay while another job is running. Jobs take seconds to minutes. */
  private static final int RETRY_SECONDS = 10;

  private final Jobs jobs;
  private final Transfer transfer;

  JobsResource(Jobs jobs, Transfer transfer) {
    this.jobs = jobs;
    this.transfer = transfer;
  }

  /** Returns the error for a job that cannot start because of other jobs. */
  static ApiException busy(Jobs.BusyException reason) {
    return new ApiException(Problem.later(Problem.BUSY, reason.getMessage() + ".", RETRY_SECONDS));
  }

  static JobCaller caller(RoutedCall call) {
    return call.access().jobs().caller(call.caller()::hasAccess);
  }

  /** Throws 404 unless the caller is an admin, or the job is the caller's own replacement. */
  void requireUndo(RoutedCall call) throws ApiException {
    CallerAccess access = call.access();
    if (!access.allows(Scope.ADMIN)
        && !(access.allows(Scope.WRITE) && find(call).isReplacement())) {
      throw AccessDenied.notFound();
    }
  }

  ApiResponse list(RoutedCall call) throws IOException {
    List<JobSummary> listed = jobs.all().stream().filter(call.access().jobs()::sees).toList();
    return ApiResponse.json(200, JobJson.LIST, listed);
  }

  /**
   * Throws 404 unless the caller can read the job. This error takes precedence over 405 (Method Not
   * Allowed). OPTIONS requests are not checked.
   */
  void requireJob(RoutedCall call) throws ApiException {
    if (!call.method().equals("OPTIONS")) {
      AccessDenied.requireNoParameters(call);
      var _ = find(call);
    }
  }

  ApiResponse show(RoutedCall call) throws ApiException {
    return ApiResponse.json(200, JobJson.JOB, find(call));
  }

  ApiResponse cancel(RoutedCall call) throws ApiException {
    JobSummary job = find(call);
    if (job.kind() != JobSummary.Kind.REPORT) {
      call.access().require(job.isReplacement() ? Scope.WRITE : Scope.ADMIN);
    }
    jobs.requestCancel(job.id());
    return ApiResponse.json(202, JobJson.JOB, find(call));
  }

  /** Starts undoing a job in the background and returns 202. */
  ApiResponse undo(RoutedCall call) throws ApiException, IOException {
    JobSummary undone = find(call);
    UndoOptions options = ImportParameter.readUndo(call);
    try {
      JobSummary job =
          undone.isReplacement()
              ? jobs.startUndo(transfer, undone, options, caller(call))
              : jobs.startUndo(transfer, undone, options, call.credential().number());
      return ApiResponse.json(202, JobJson.JOB, job)
          .with("Location", CallerJobs.location(job.id()));
    } catch (Jobs.NotUndoableException e) {
      throw new ApiException(
          Problem.NOT_UNDOABLE,
          "Job " + undone.id() + " cannot be undone: " + e.getMessage() + ".");
    } catch (Jobs.BusyException e) {
      throw busy(e);
    }
  }

  ApiResponse reportHead(RoutedCall call) throws ApiException {
    var _ = find(call);
    return ApiResponse.streamed(200, ContentTypes.NDJSON);
  }

  /** Streams the part of a job's report that has been written so far. */
  void report(RoutedCall call, StreamingApiRequest stream) throws ApiException, IOException {
    JobSummary job = find(call);
    try (InputStream rows = openReport(job);
        OutputStream out = stream.begin(ApiResponse.streamed(200, ContentTypes.NDJSON))) {
      rows.transferTo(out);
    }
  }

  private InputStream openReport(JobSummary job) throws ApiException, IOException {
    try {
      return jobs.report(job.id());
    } catch (UnreachableException e) {
      throw new ApiException(StoreFailures.unreachable(e));
    }
  }

  private JobSummary find(RoutedCall call) throws ApiException {
    return findVisible(call)
        .orElseThrow(() ->
            call.access().allows(Scope.ADMIN)
                ? new ApiException(Problem.NOT_FOUND, "There is no such job.")
                : AccessDenied.notFound());
  }

  private Optional<JobSummary> findVisible(RoutedCall call) throws ApiException {
    String id = call.variable("id");
    try {
      boolean isId =
          !id.isEmpty()
              && id.length() <= MAX_ID_CHARS
              && id.chars().allMatch(c -> c >= '0' && c <= '9');
      Optional<JobSummary> job = isId ? jobs.find(Long.parseLong(id)) : Optional.empty();
      return job.filter(call.access().jobs()::sees);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (UnreachableException e) {
      throw new ApiException(StoreFailures.unreachable(e));
    }
  }
}
