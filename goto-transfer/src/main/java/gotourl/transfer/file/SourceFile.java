package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import gotourl.transfer.file.table.NumberedColumns;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Source;
import gotourl.transfer.redirects.TomlToJson;
import gotourl.transfer.redirects.YamlHead;
import gotourl.transfer.workbook.WorkbookArchive;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * An import file, read once from start to end. Buffers the first bytes to detect the format.
 * Detects compression by the content, not by the file name.
 */
public final class SourceFile implements Closeable {

  private static final int BUFFER_BYTES = 1 << 16;

  private static final int MAX_NAMES = 20;

  private static final int GZIP_MAGIC_0 = 0x1f;
  private static final int GZIP_MAGIC_1 = 0x8b;
  private static final String TRUNCATED_GZIP = "the gzip file is truncated";

  /** Matches the control characters that text files do not have. */
  private static final Pattern BINARY = Pattern.compile("[\\x00-\\x08]");

  private static final int MAX_EMPTY_JSON_BYTES = 1 << 10;
  private static final Pattern EMPTY_JSON =
      Pattern.compile(
          "\\[\\s*]|\\{[^\\[]*\"(?:links|data|items|results|redirects|urls)\"\\s*:\\s*\\[\\s*][^\\[]*}");

  private final InputStream in;
  private final byte[] head;

  /** The workbook opened by {@link #format}, held until {@link #source} takes ownership. */
  private @Nullable WorkbookArchive workbook;

  private SourceFile(InputStream in, byte[] head) {
    this.in = in;
    this.head = head;
  }

  public static SourceFile of(InputStream raw) throws IOException {
    byte[] magic = raw.readNBytes(2);
    InputStream whole = new SequenceInputStream(new ByteArrayInputStream(magic), raw);
    InputStream in =
        magic.length == 2 && (magic[0] & 0xff) == GZIP_MAGIC_0 && (magic[1] & 0xff) == GZIP_MAGIC_1
            ? decompressed(whole)
            : whole;
    return new SourceFile(in, in.readNBytes(ImportFormat.HEAD_BYTES));
  }

  /** Gives a message to the exceptions for a truncated file, most of which have none. */
  private static InputStream decompressed(InputStream gzip) throws IOException {
    try {
      return new GZIPInputStream(gzip, BUFFER_BYTES) {
        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
          try {
            return super.read(into, offset, length);
          } catch (EOFException e) {
            throw new IOException(TRUNCATED_GZIP, e);
          }
        }
      };
    } catch (EOFException e) {
      throw new IOException(TRUNCATED_GZIP, e);
    }
  }

  /** Returns whether the file has no bytes, or is a JSON export whose list of links is empty. */
  public boolean isEmpty() throws IOException {
    return head.length == 0
        || (head.length < MAX_EMPTY_JSON_BYTES
            && EMPTY_JSON.matcher(new String(text(Optional.empty()), UTF_8).strip()).matches()
            && intactFormat().isEmpty());
  }

  /**
   * Detects the format, even if the beginning is damaged. Call it only once: it may have to read a
   * zip archive to its end.
   */
  public Optional<ImportFormat> format(TextOptions options) throws IOException {
    FileKind kind = FileKind.of(FileKind.latin(head)).orElse(null);

    if (kind == FileKind.ZIP) {
      return isWorkbook() ? Optional.of(ImportFormat.WORKBOOK) : Optional.empty();
    }
    // If the user mapped columns by number, assume that the file is a table even if none of its
    // first rows is valid. That includes a single byte, which could also begin a gob file.
    boolean hasColumns = NumberedColumns.of(options.table()).isPresent();
    Optional<ImportFormat> format =
        hasColumns && head.length == 1
            ? Optional.empty()
            : ImportFormat.ofDamaged(head, text(options.charset()), options);
    boolean isTable = format.isEmpty() && hasColumns && reason(options).isEmpty();
    if (isTable) {
      return Optional.of(ImportFormat.CSV);
    }
    TableOptions table = options.table();
    if (format.isPresent() || !table.statesColumns()) {
      return format;
    }
    return table.corrections().isEmpty()
        ? unknownObjectsFormat(
            options, shape -> JsonShape.header(shape.columns(), table).isPresent())
        : unknownTableFormat(options);
  }

  /**
   * Reports the columns of a file without a {@link #format}, and returns why they give no links.
   * The result is empty if the file has no columns to choose from.
   */
  public String reportColumns(TextOptions options) throws IOException {
    Optional<ImportFormat> format = unknownTableFormat(options);
    if (format.isEmpty()) {
      return "";
    }
    try (Source rows = source(format.get(), options)) {
      Row row = rows.next();
      while (row instanceof Row.Warning) {
        row = rows.next();
      }
      return row instanceof Row.Unreadable refused ? refused.reason() : "";
    }
  }

  private Optional<ImportFormat> unknownTableFormat(TextOptions options) throws IOException {
    Optional<ImportFormat> objects = unknownObjectsFormat(options, _ -> true);
    return objects.isPresent() || !reason(options).isEmpty()
        ? objects
        : CsvSource.unknownSeparator(text(options.charset()), options).map(_ -> ImportFormat.CSV);
  }

  private Optional<ImportFormat> unknownObjectsFormat(
      TextOptions options, Predicate<JsonShape> fits) throws IOException {
    byte[] text = text(options.charset());
    if (FileKind.of(FileKind.latin(head)).or(() -> FileKind.of(FileKind.latin(text))).isPresent()) {
      return Optional.empty();
    }
    for (ImportFormat format : List.of(ImportFormat.JSON, ImportFormat.TOML, ImportFormat.YAML)) {
      JsonShape shape =
          JsonTable.shapeAt(
              switch (format) {
                case TOML -> TomlToJson.ofHead(text);
                case YAML -> YamlHead.toJson(text);
                default -> text;
              });
      if (shape.findUnknownLinks()) {
        return fits.test(shape) ? Optional.of(format) : Optional.empty();
      }
    }
    return Optional.empty();
  }

  /** Returns whether this zip archive is an Excel workbook. Its entries may be in any order. */
  private boolean isWorkbook() throws IOException {
    if (WorkbookSource.beginsWithPart(head)) {
      return true;
    }
    WorkbookArchive archive;
    try {
      archive = WorkbookSource.copyOf(whole());
    } catch (ZipException unreadable) {
      return false; // The caller reports this file as an unsupported archive.
    }
    if (!archive.isDocument()) {
      archive.close();
      return false;
    }
    workbook = archive;
    return true;
  }

  private InputStream whole() {
    return new SequenceInputStream(new ByteArrayInputStream(head), in);
  }

  /**
   * Explains why the file cannot be imported and what to do. Returns an empty string if no specific
   * reason is known.
   */
  public String reason(TextOptions options) throws IOException {
    byte[] text = text(options.charset());
    for (String each : List.of(FileKind.latin(head), FileKind.latin(text))) {
      Optional<FileKind> kind = FileKind.of(each);
      if (kind.isPresent()) {
        return kind.get().reason(each);
      }
    }
    JsonShape shape = JsonTable.shapeAt(text);
    if (shape.isColumnOriented()) {
      return "it is column-oriented JSON from pandas; write it with orient=\"records\"";
    }
    List<String> names = shape.outermostNames();
    if (!names.isEmpty()) {
      return "it is JSON, but no fields were recognized as the code and destination of a link; it has "
          + names.stream().limit(MAX_NAMES).map(QuotedText::of).collect(joining(", "))
          + ". Map the fields with -columns code=NAME,url=NAME";
    }
    return YamlHead.syntaxError(text, head.length < ImportFormat.HEAD_BYTES).orElse("");
  }

  /** Returns whether the file has the form of a CSV file, whatever its columns are. */
  public boolean isTable(TextOptions options) throws IOException {
    return CsvSource.isTableAt(text(options.charset()));
  }

  /** Detects the format of an undamaged file. */
  public Optional<ImportFormat> intactFormat() throws IOException {
    return ImportFormat.of(head, text(Optional.empty()), TextOptions.DEFAULT);
  }

  /**
   * Fails if a file without a {@link #format} is text with invalid bytes, because those may be what
   * hides its format or its column names.
   */
  public void requireValidText(TextOptions options) throws IOException {
    EncodedText text = new EncodedText(new ByteArrayInputStream(head), options.charset());
    String start = FileKind.latin(text.utf8().readNBytes(CsvSource.LOOKAHEAD_BYTES));
    if (text.invalidLine() > 0
        && !BINARY.matcher(start).find()
        && FileKind.of(FileKind.latin(head)).isEmpty()) {
      throw text.failure();
    }
  }

  /** Returns the start of the file in UTF-8. It may have invalid bytes, or end in a character. */
  private byte[] text(Optional<Charset> charset) throws IOException {
    return new EncodedText(new ByteArrayInputStream(head), charset).utf8().readAllBytes();
  }

  public Source source(ImportFormat format, TextOptions options) throws IOException {
    WorkbookArchive opened = workbook;
    if (opened != null) {
      workbook = null;
      return new WorkbookSource(() -> opened, options);
    }
    if (!format.isText()) {
      return source(format, whole(), options);
    }
    EncodedText text = new EncodedText(whole(), options.charset());
    return switch (format) {
      case GOTO, CLICKS, JSON_LINES -> source(format, text.jsonLines(), options);
      // A dump can have binary values, so its reader checks each value that it uses.
      case YOURLS -> source(format, text.bytes(), options.withCharset(text.statedCharset()));
      default -> new ValidTextRows(source(format, text.utf8(), options), text);
    };
  }

  private static Source source(ImportFormat format, InputStream in, TextOptions options)
      throws IOException {
    return format.source(new LookaheadBuffer(in, format.lookaheadBytes()), options);
  }

  @Override
  public void close() throws IOException {
    try (WorkbookArchive _ = workbook) {
      in.close();
    }
  }
}
