package gotourl.cli.data;

import gotourl.transfer.ImportEvent;
import gotourl.transfer.ImportTask;
import gotourl.transfer.JobSummary;
import gotourl.transfer.model.Report;
import gotourl.webhook.Webhooks;
import java.io.IOException;

/** Runs an import without a server, and records its webhook event for a server to send. */
final class OfflineImport {
  interface Work {
    Report run() throws IOException;
  }

  private OfflineImport() {}

  static Report run(Webhooks webhooks, ImportTask task, boolean isDryRun, Work work)
      throws IOException {
    if (isDryRun) {
      return work.run();
    }
    Webhooks.RunningImport event =
        webhooks.beginImport(ImportEvent.offline(JobSummary.State.BROKEN_OFF, Report.NONE));
    JobSummary.State state = JobSummary.State.FAILED;
    try {
      Report report = work.run();
      state = JobSummary.State.DONE;
      return report;
    } finally {
      event.finish(ImportEvent.offline(state, task.report()));
    }
  }
}
