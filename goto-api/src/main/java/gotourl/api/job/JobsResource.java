package gotourl.api.job;

import gotourl.access.Scope;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.api.message.StreamingApiRequest;
import gotourl.link.UnreachableException;
import gotourl.transfer.JobSummary;
import gotourl.transfer.Jobs;
import gotourl.transfer.Transfer;
import gotourl.transfer.UndoOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * Serves {@code jobs} and the paths below it. A job is a running or finished import, export, backup
 * or undo operation.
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

  static String location(long id) {
    return "/" + ApiRequest.ROOT + "/jobs/" + id;
  }

  /** Returns the error for a job that cannot start because of other jobs. */
  static ApiException busy(Jobs.BusyException reason) {
    return new ApiException(Problem.later(Problem.BUSY, reason.getMessage() + ".", RETRY_SECONDS));
  }

  ApiResponse list() throws IOException {
    return ApiResponse.json(200, JobJson.LIST, jobs.all());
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
    jobs.requestCancel(find(call).id());
    return ApiResponse.json(202, JobJson.JOB, find(call));
  }

  /** Starts undoing a job in the background and returns 202. */
  ApiResponse undo(RoutedCall call) throws ApiException, IOException {
    JobSummary undone = find(call);
    UndoOptions options = ImportParameter.readUndo(call);
    try {
      JobSummary job = jobs.startUndo(transfer, undone, options, call.credential().number());
      return ApiResponse.json(202, JobJson.JOB, job).with("Location", location(job.id()));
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

  /** A report names links, so the caller must still see all that its export covered. */
  private static boolean isOwnExport(JobSummary job, CallerAccess access) {
    return job.kind() == JobSummary.Kind.EXPORT
        && job.author() == access.author()
        && access.mayRead()
        && (access.seesAllLinks()
            || (!job.owners().isEmpty() && access.owners().containsAll(job.owners())));
  }

  private JobSummary find(RoutedCall call) throws ApiException {
    String id = call.variable("id");
    try {
      boolean isId =
          !id.isEmpty()
              && id.length() <= MAX_ID_CHARS
              && id.chars().allMatch(c -> c >= '0' && c <= '9');
      Optional<JobSummary> job = isId ? jobs.find(Long.parseLong(id)) : Optional.empty();
      if (!call.access().allows(Scope.ADMIN)) {
        return job.filter(each -> isOwnExport(each, call.access()))
            .orElseThrow(AccessDenied::notFound);
      }
      return job.orElseThrow(() -> new ApiException(Problem.NOT_FOUND, "There is no such job."));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (UnreachableException e) {
      throw new ApiException(StoreFailures.unreachable(e));
    }
  }
}
