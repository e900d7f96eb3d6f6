package gotourl.api.job;

import gotourl.api.endpoint.CallerJobs;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.transfer.BackupTask;
import gotourl.transfer.JobSummary;
import gotourl.transfer.Jobs;
import java.nio.file.Path;
import java.util.Optional;

/** Serves {@code backup}: updates the backup of the data directory, if one is configured. */
public final class BackupResource {

  public record BackupTarget(Path directory, BackupTask copier) {}

  private final Optional<BackupTarget> target;
  private final Jobs jobs;

  BackupResource(Optional<BackupTarget> target, Jobs jobs) {
    this.target = target;
    this.jobs = jobs;
  }

  ApiResponse start(RoutedCall call) throws ApiException {
    BackupTarget configured =
        target.orElseThrow(() ->
            new ApiException(
                Problem.NO_BACKUP_DIRECTORY,
                "No backup directory is configured. Start the server with -backup-dir."));
    try {
      JobSummary job =
          jobs.startBackup(
              configured.copier(), configured.directory().toString(), call.credential().number());
      return ApiResponse.json(202, JobJson.JOB, job)
          .with("Location", CallerJobs.location(job.id()));
    } catch (Jobs.BusyException e) {
      throw JobsResource.busy(e);
    }
  }
}
