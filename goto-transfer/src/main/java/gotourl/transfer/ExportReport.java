package gotourl.transfer;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Lists what an export omits in the report of its job. If the disk fails, the export continues, and
 * the job's message says so. Not thread-safe.
 */
final class ExportReport implements AutoCloseable {

  private final JobStore store;
  private final long id;
  private @Nullable JobReport report;
  private String failure = "";

  ExportReport(JobStore store, long id) {
    this.store = store;
    this.id = id;
  }

  void add(String omission) {
    if (!failure.isEmpty()) {
      return;
    }
    try {
      if (report == null) {
        report = new JobReport(store.beginReport(id), true, JobReport.MAX_BYTES);
      }
      report.addMessage(omission);
    } catch (IOException | UncheckedIOException e) {
      fail(e);
    }
  }

  private void fail(Exception cause) {
    if (failure.isEmpty()) {
      failure =
          Jobs.logDiskFailure(
              "the export has omitted data that its format cannot represent, and job "
                  + id
                  + " cannot list all of it",
              cause);
    }
  }

  /** Returns why the closed report is incomplete, or an empty string. */
  String failure() {
    return failure;
  }

  @Override
  public void close() {
    try {
      if (report != null) {
        report.close();
      }
    } catch (IOException e) {
      fail(e);
    }
  }
}
