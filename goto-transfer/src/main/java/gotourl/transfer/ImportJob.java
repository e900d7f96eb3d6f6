package gotourl.transfer;

import gotourl.transfer.Jobs.BusyException;
import gotourl.transfer.Jobs.Job;
import gotourl.transfer.model.ColumnReading;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An import job, which writes a report and an undo log. It runs on a single thread. */
final class ImportJob implements Jobs.Work {

  private final JobStore store;
  private final Transfer transfer;
  private final ImportOptions options;
  private final boolean allRows;
  private volatile @Nullable ImportTask importing;
  private volatile boolean isCancelled;

  /** Unless {@code allRows} is set, the report lists only the rows that were not imported. */
  ImportJob(JobStore store, Transfer transfer, ImportOptions options, boolean allRows) {
    this.store = store;
    this.transfer = transfer;
    this.options = options;
    this.allRows = allRows;
  }

  /**
   * Runs the import and returns the job's final state.
   *
   * @throws BusyException if the job's files cannot be created
   */
  JobSummary run(Job job, String name, int author, InputStream in) throws BusyException {
    try (JobReport report =
            new JobReport(store.beginReport(job.id()), allRows, JobReport.MAX_BYTES);
        UndoLog changes = store.beginUndoLog(job.id(), job.begun(), transfer.nextNumber())) {
      ImportTask begun =
          transfer.importing(
              name,
              options,
              row -> report.add(row, options.dryRun()),
              author,
              changes,
              job.begun());
      importing = begun;
      if (isCancelled) {
        begun.cancel();
      }
      try {
        begun.run(in);
      } catch (IOException e) {
        throw begun.failed(e);
      }
    } catch (TransferException e) {
      return job.fail(String.valueOf(e.getMessage()), e.code());
    } catch (IOException | UncheckedIOException e) {
      if (importing == null) {
        throw new BusyException(job.fail(Jobs.logDiskFailure("the job cannot start", e)).message());
      }
      return job.fail(Jobs.logDiskFailure("the import has stopped", e));
    } catch (RuntimeException | Error e) {
      var _ = job.fail("internal server error: " + e);
      throw e;
    }
    return job.succeed(options.dryRun() ? JobSummary.NOTHING_CHANGED : "");
  }

  Optional<ColumnReading> reading() {
    return Optional.ofNullable(importing).flatMap(ImportTask::reading);
  }

  @Override
  public Report report() {
    ImportTask begun = importing;
    return begun == null ? Report.NONE : begun.report();
  }

  @Override
  public boolean isDryRun() {
    return options.dryRun();
  }

  @Override
  public void cancel() {
    isCancelled = true;
    ImportTask begun = importing;
    if (begun != null) {
      begun.cancel();
    }
  }
}
