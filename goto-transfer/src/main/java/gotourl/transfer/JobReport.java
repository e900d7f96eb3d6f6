package gotourl.transfer;

import gotourl.json.JsonWriter;
import gotourl.text.Plural;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.RowReport;
import gotourl.transfer.model.RowReport.Outcome;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;

/** Writes the report of a job: one JSON object per row. Not thread-safe. */
final class JobReport implements Closeable {

  /**
   * The maximum size of a report, enough for more than half a million rows. The size is limited
   * because reports share the disk with the links. Further rows are only counted, and the report's
   * last line says how many were omitted.
   */
  static final long MAX_BYTES = 1L << 28;

  private final OutputStream out;
  private final JsonGenerator json;
  private final boolean all;
  private final long maxBytes;
  private long bytes;
  private long omitted;

  /** Unless {@code all} is set, the report lists only the rows that need attention. */
  JobReport(OutputStream out, boolean all, long maxBytes) {
    this.out = out;
    this.json = JsonWriter.generator(out);
    this.all = all;
    this.maxBytes = maxBytes;
  }

  /** Adds the row of an import. A dry run lists each change, so that it can be checked. */
  void add(RowReport row, boolean isDryRun) {
    if (row.outcome() == Outcome.WARNING) {
      add(new JobReportLine(row.position(), "", null, row.toString(), row.diagnostic(), null));
    } else if (all
        || row.outcome().needsAttention()
        || (isDryRun && row.outcome() == Outcome.REPLACED)) {
      add(
          new JobReportLine(
              row.position(),
              row.code(),
              row.outcome(),
              row.message(),
              row.diagnostic(),
              row.link()));
    }
  }

  /** Adds the outcome for a link that has no row position, as in an undo. */
  void add(String code, Outcome outcome, String message, Diagnostic diagnostic) {
    if (outcome == Outcome.WARNING) {
      add(new JobReportLine("", code, null, message, diagnostic, null));
    } else if (all || outcome.needsAttention()) {
      add(new JobReportLine("", code, outcome, message, diagnostic, null));
    }
  }

  /** Adds a message that is not about a row. */
  void addMessage(String message) {
    add(new JobReportLine("", null, message));
  }

  private void add(JobReportLine line) {
    bytes += line.estimatedBytes();
    if (bytes > maxBytes) {
      omitted++;
      return;
    }
    try {
      write(line);
    } catch (JacksonException e) {
      throw new UncheckedIOException(JsonWriter.ioFailure(e));
    }
  }

  private void write(JobReportLine line) {
    JobReportLine.JSON.write(json, line);
    json.writeRaw('\n');
  }

  @Override
  public void close() throws IOException {
    try (out) {
      if (omitted > 0) {
        write(
            new JobReportLine(
                "",
                null,
                Plural.of(omitted, "more row is", "more rows are")
                    + " omitted because the report reached its size limit"));
      }
      json.flush();
    } catch (JacksonException e) {
      throw JsonWriter.ioFailure(e);
    }
  }
}
