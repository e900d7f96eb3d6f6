package gotourl.transfer;

import gotourl.concurrent.Retry.Pause;
import gotourl.link.code.DomainKey;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.file.ReadAhead;
import gotourl.transfer.file.SourceFile;
import gotourl.transfer.file.table.OwnUrls;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.ColumnReading;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.TransferException;
import gotourl.transfer.remote.RemoteInstance;
import gotourl.transfer.remote.RemoteSource;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * An import. {@link #run} blocks the calling thread; {@link #report} and {@link #cancel} are
 * thread-safe.
 */
public final class ImportTask {

  private final String name;
  private final ImportOptions options;
  private final BiFunction<ImportOptions, DomainChoice, ImportRun> begin;
  private final Pause pause;
  private final OwnUrls ownUrls;
  private volatile @Nullable ImportRun run;
  private volatile boolean isCancelled;
  private volatile @Nullable ColumnReading reading;

  ImportTask(
      String name,
      ImportOptions options,
      BiFunction<ImportOptions, DomainChoice, ImportRun> begin,
      Pause pause,
      OwnUrls ownUrls) {
    this.name = name;
    this.options = options;
    this.begin = begin;
    this.pause = pause;
    this.ownUrls = ownUrls;
  }

  /**
   * Imports a stream, which may be gzip-compressed, and leaves it open.
   *
   * @throws TransferException if the format is unknown, the store keeps failing to save, or the
   *     import is cancelled
   * @throws IOException if the source cannot be read; {@link #failed} turns this into a message for
   *     users
   */
  public Report run(InputStream in) throws IOException {
    SourceFile input = SourceFile.of(in);
    if (input.isEmpty()) {
      return Report.NONE;
    }
    TextOptions text = options.textOptions(ownUrls).reportingTo(latest -> reading = latest);
    ImportFormat format = format(input, name, options, text);
    Source direct = input.source(format, text);
    // A row of clicks is so cheap to import that passing it between threads would not pay off.
    try (Source source = format == ImportFormat.CLICKS_CSV ? direct : new ReadAhead(direct)) {
      Source read =
          options.dryRun() && options.charset().isPresent() ? new CharsetSamples(source) : source;
      UnderstoodRows rows = new UnderstoodRows(read, format, options.format().isPresent());
      Report report = run(BasePathSource.of(rows, format, ownUrls.path()), format.defaultDomains());
      // A crash of the original program can leave a data file with only a part of its first link.
      if (format != ImportFormat.GOB) {
        rows.requireAny(name);
      }
      return report;
    }
  }

  /** Imports links from a running instance of another product. */
  public Report run(RemoteInstance instance) throws IOException {
    try (RemoteSource source = instance.open(options.visitsAsClicks(), pause)) {
      return run(source, new DomainChoice.Own());
    }
  }

  public Report run(Source source, DomainChoice defaultChoice) throws IOException {
    DomainChoice choice =
        switch (options.domains()) {
          case DomainChoice.Default(String fallback)
              when defaultChoice instanceof DomainChoice.Named named ->
              new DomainChoice.Named(named.name(), fallback);
          case DomainChoice.Default _ ->
              options.hosts().mode() == HostOptions.Mode.MATCH
                  ? new DomainChoice.Named(DomainKey.DEFAULT_NAME)
                  : defaultChoice;
          case DomainChoice.Own own -> own;
          case DomainChoice.Named named -> named;
        };
    ImportRun begun = begin.apply(options, choice);
    run = begun;
    if (isCancelled) {
      begun.cancel();
    }
    return begun.run(source);
  }

  /** Returns the given or detected format, or throws an exception that explains what to do. */
  public static ImportFormat format(
      SourceFile input, String name, ImportOptions options, OwnUrls ownUrls) throws IOException {
    return format(input, name, options, options.textOptions(ownUrls));
  }

  private static ImportFormat format(
      SourceFile input, String name, ImportOptions options, TextOptions text) throws IOException {
    Optional<ImportFormat> given = options.format();
    Optional<ImportFormat> found = given.isPresent() ? given : input.format(text);
    if (found.isEmpty()) {
      input.requireValidText(text);
      throw unsupportedFormat(input, name, text);
    }
    return found.get();
  }

  private static TransferException unsupportedFormat(
      SourceFile input, String name, TextOptions options) throws IOException {
    String reason = input.reason(options);
    Code code =
        reason.isEmpty() && input.isTable(options) ? Code.UNKNOWN_COLUMNS : Code.UNSUPPORTED_FILE;
    String columns;
    try {
      columns = input.reportColumns(options);
    } catch (IOException e) {
      TransferException unsupported = new TransferException(name + explain(reason, "", code), code);
      unsupported.addSuppressed(e);
      return unsupported;
    }
    return new TransferException(name + explain(reason, columns, code), code);
  }

  /** Prefers advice about this file's columns to the general reason, and both to general advice. */
  private static String explain(String reason, String columns, Code code) {
    if (UnderstoodRows.hasAdvice(columns) || !reason.isEmpty()) {
      return " cannot be imported: " + (UnderstoodRows.hasAdvice(columns) ? columns : reason);
    }
    boolean isTable = code == Code.UNKNOWN_COLUMNS && !columns.isEmpty();
    return " is not in a supported import format; "
        + (isTable ? "when read as a table: " + columns + "; " : "")
        + UnderstoodRows.REMEDY;
  }

  /** Returns the row and click counts so far. */
  public Report report() {
    ImportRun begun = run;
    return begun == null ? Report.NONE : begun.report();
  }

  /** Returns how the columns were read, even after a failure, or empty if the source has none. */
  public Optional<ColumnReading> reading() {
    return Optional.ofNullable(reading).filter(found -> !found.columns().isEmpty());
  }

  /** Cancels the import. {@link #run} then throws an exception that includes the counts so far. */
  public void cancel() {
    isCancelled = true;
    ImportRun begun = run;
    if (begun != null) {
      begun.cancel();
    }
  }

  /** Converts an error from reading the source into an exception with a message for users. */
  public TransferException failed(IOException e) {
    return new TransferException(
        "reading " + name + " failed: " + e.getMessage() + "; " + report().soFar(), e);
  }
}
