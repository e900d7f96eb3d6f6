package gotourl.transfer;

import gotourl.owner.Owner;
import gotourl.transfer.JobSummary.Kind;
import gotourl.transfer.Jobs.BusyException;
import gotourl.transfer.Jobs.Job;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.export.ExportTask;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;

/** An export job. It is registered before the first byte is written. */
public final class ExportJob {

  private final JobStore store;
  private final Job job;
  private final ExportTask exporting;
  private final ExportOptions options;

  private ExportJob(JobStore store, Job job, ExportTask exporting, ExportOptions options) {
    this.store = store;
    this.job = job;
    this.exporting = exporting;
    this.options = options;
  }

  static ExportJob begin(
      Jobs jobs,
      JobStore store,
      ExportTask exporting,
      ExportOptions options,
      int author,
      boolean isAdmin)
      throws BusyException {
    Job job =
        jobs.begin(
            Kind.EXPORT,
            options.format().word(),
            author,
            new Jobs.Work() {
              @Override
              public long done() {
                return exporting.links();
              }

              @Override
              public boolean isByAdmin() {
                return isAdmin;
              }

              @Override
              public Set<Owner> owners() {
                return exporting.owners();
              }

              @Override
              public Set<String> domains() {
                return exporting.domains();
              }

              @Override
              public void cancel() {
                exporting.cancel();
              }
            });
    return new ExportJob(store, job, exporting, options);
  }

  public long id() {
    return job.id();
  }

  /**
   * Writes the export on the calling thread.
   *
   * @throws IOException if the export fails, in which case the output is incomplete
   */
  public void run(OutputStream out) throws IOException {
    ExportReport report = new ExportReport(store, job.id());
    try (report) {
      exporting.run(out, options, report::add);
    } catch (TransferException e) {
      var _ = job.fail(String.valueOf(e.getMessage()));
      throw new IOException(e);
    } catch (IOException | RuntimeException | Error e) {
      var _ = job.fail("cannot write the export: " + e.getMessage());
      throw e;
    }
    var _ = job.succeed(report.failure());
  }
}
