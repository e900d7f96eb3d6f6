package gotourl.transfer.file;

import gotourl.transfer.file.table.TableSource;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.AmbiguousColumnsException;
import gotourl.transfer.model.AmbiguousDateException;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import gotourl.transfer.workbook.SheetReader;
import gotourl.transfer.workbook.Workbook;
import gotourl.transfer.workbook.Workbook.Sheet;
import gotourl.transfer.workbook.WorkbookArchive;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads links from an Excel workbook, using the first visible sheet that contains links. */
final class WorkbookSource implements Source {

  /**
   * The number of bytes to read ahead. Format detection needs only the name of the first zip entry,
   * but this value is also the chunk size for copying.
   */
  static final int LOOKAHEAD_BYTES = 1 << 14;

  private static final Pattern FIRST_PART =
      Pattern.compile("(?s)PK\3\4.{26}(?:\\[Content_Types]\\.xml|_rels/|docProps/|xl/)");

  private static final int MAX_NAMED = 10;

  /** Opens the archive. {@link WorkbookSource} is responsible for closing it. */
  interface Opener {
    WorkbookArchive open() throws IOException;
  }

  private final Opener archive;
  private final TextOptions options;
  private final Queue<Row> warnings = new ArrayDeque<>();
  private @Nullable Workbook workbook;
  private @Nullable TableSource links;

  WorkbookSource(Opener archive, TextOptions options) {
    this.archive = archive;
    this.options = options;
  }

  /**
   * Returns whether the first entry of a zip archive belongs to an Office document. Such a file is
   * read as a workbook even if its zip directory is damaged. For other archives, {@link SourceFile}
   * checks the directory.
   */
  static boolean beginsWithPart(byte[] head) {
    return FIRST_PART.matcher(FileKind.latin(head)).lookingAt();
  }

  /** Opens an archive from a temporary copy, because the zip directory is at the end. */
  static WorkbookArchive copyOf(InputStream in) throws IOException {
    try (TemporaryCopy copy = TemporaryCopy.of(in)) {
      return WorkbookArchive.open(copy.path());
    }
  }

  @Override
  public @Nullable Row next() throws IOException {
    try {
      Source rows = links == null ? begin() : links;
      Row row = warnings.isEmpty() ? rows.next() : warnings.remove();
      if (row == null) {
        close();
      }
      return row;
    } catch (AmbiguousColumnsException | AmbiguousDateException e) {
      close();
      throw e;
    } catch (IOException e) {
      close();
      throw new IOException("the workbook cannot be read: " + e.getMessage(), e);
    }
  }

  private Source begin() throws IOException {
    Workbook opened = Workbook.open(archive.open());
    workbook = opened;
    List<Sheet> sheets =
        opened.sheets().stream().sorted(Comparator.comparing(Sheet::isHidden)).toList();
    if (sheets.isEmpty()) {
      throw new IOException("it has no sheets");
    }
    Sheet withTargets = null;
    for (Sheet sheet : sheets) {
      TableSource table = select(opened, sheet);
      if (table.start().header().isPresent()) {
        return table;
      }
      if (withTargets == null && table.start().hasTargets()) {
        withTargets = sheet;
      }
      table.close();
    }
    // Unless the user has chosen its columns, reading this sheet reports why it has no links.
    return select(opened, withTargets == null ? sheets.getFirst() : withTargets);
  }

  /** Selects the sheet to read and queues the warnings about that choice. */
  private TableSource select(Workbook opened, Sheet sheet) throws IOException {
    SheetReader reader = opened.read(sheet);
    TableSource table = new TableSource(new SheetTable(reader), options);
    links = table;
    warnings.clear();
    if (sheet.isHidden()) {
      warn(
          1,
          "the hidden sheet "
              + QuotedText.of(sheet.name())
              + " was read because no visible sheet has links",
          Diagnostic.NONE);
    }
    nameOthers(opened.sheets(), sheet);
    if (reader.hiddenRows() > 0) {
      warn(
          reader.firstHiddenRow(),
          "hidden or filtered rows were also read ("
              + reader.hiddenRows()
              + " in total, starting with this one)",
          Diagnostic.NONE);
    }
    return table;
  }

  private void nameOthers(List<Sheet> sheets, Sheet read) {
    if (sheets.size() > 1) {
      String others =
          sheets.stream()
              .filter(sheet -> !sheet.equals(read))
              .limit(MAX_NAMED)
              .map(sheet -> QuotedText.of(sheet.name()))
              .collect(Collectors.joining(", "));
      String more = sheets.size() > MAX_NAMED + 1 ? " and others" : "";
      warn(
          1,
          "only the sheet " + QuotedText.of(read.name()) + " was read, not " + others + more,
          Code.IGNORED_SHEETS.of(read.name()));
    }
  }

  private void warn(int line, String message, Diagnostic diagnostic) {
    warnings.add(
        new Row.Warning(new RowPosition(RowPosition.Unit.LINE, line), message, diagnostic));
  }

  @Override
  public void close() throws IOException {
    try (Workbook _ = workbook) {
      if (links != null) {
        links.close();
      }
    }
  }
}
