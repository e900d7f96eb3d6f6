package gotourl.transfer;

import gotourl.transfer.Jobs.Job;
import java.io.IOException;

/** The job that backs up a data directory. It runs on a single thread. */
final class BackupJob implements Jobs.Work {

  private final BackupTask copier;
  private volatile long bytes;
  private volatile boolean isCancelled;

  BackupJob(BackupTask copier) {
    this.copier = copier;
  }

  void run(Job job) {
    try {
      bytes = copier.copy(this::copied);
      var _ = job.succeed("");
    } catch (IOException | RuntimeException e) {
      var _ = job.fail(String.valueOf(e.getMessage()));
    }
  }

  private boolean copied(long count) {
    bytes = count;
    return !isCancelled;
  }

  @Override
  public long done() {
    return bytes;
  }

  @Override
  public void cancel() {
    isCancelled = true;
  }
}
