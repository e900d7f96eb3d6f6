package gotourl.transfer.workbook;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An Excel workbook. Sheets are streamed row by row, and lookup tables are stored on disk. */
public final class Workbook implements Closeable {

  /** The file in which Excel lists the sheets. Other programs may use a different path. */
  static final String USUAL_MAIN_PART = "xl/workbook.xml";

  /** The maximum number of sheets, which is far more than a realistic workbook has. */
  private static final int MAX_SHEETS = 1 << 10;

  /** The length limit for sheet names. Excel allows 31 characters, and Google Sheets allows 100. */
  private static final int MAX_SHEET_NAME_CHARS = 128;

  /** A sheet, where {@code part} is the name of its file in the archive. */
  public record Sheet(String name, String part, boolean isHidden) {}

  private final WorkbookArchive archive;
  private final List<Sheet> sheets = new ArrayList<>();
  private final SharedStrings strings = new SharedStrings();
  private final CellFormats formats = new CellFormats();
  private CellDecoder cells = new CellDecoder(strings, formats, false, false);
  private String mainPart = USUAL_MAIN_PART;
  private String stylesPart = "xl/styles.xml";
  private String stringsPart = "xl/sharedStrings.xml";

  private Workbook(WorkbookArchive archive) {
    this.archive = archive;
  }

  /** Reads everything except the sheets. Takes ownership of the archive, even on failure. */
  public static Workbook open(WorkbookArchive archive) throws IOException {
    Workbook workbook = new Workbook(archive);
    try {
      workbook.load();
      return workbook;
    } catch (IOException | RuntimeException e) {
      workbook.close();
      throw e;
    }
  }

  private void load() throws IOException {
    findMainPart();
    try (DiskMap targets = DiskMap.small()) {
      archive.readRelationships(
          mainPart,
          (id, type, target) -> {
            targets.put(id, target);
            // Match only the suffix of the type URI, because its prefix varies between format
            // versions.
            if (type.endsWith("/styles")) {
              stylesPart = WorkbookArchive.resolve(mainPart, target);
            } else if (type.endsWith("/sharedStrings")) {
              stringsPart = WorkbookArchive.resolve(mainPart, target);
            }
          });
      readMainPart(targets);
    }
    if (archive.has(stylesPart)) {
      try (XmlReader xml = archive.read(stylesPart)) {
        formats.read(xml);
      }
    }
    if (archive.has(stringsPart)) {
      try (XmlReader xml = archive.read(stringsPart)) {
        strings.read(xml);
      }
    }
  }

  private void findMainPart() throws IOException {
    archive.readRelationships(
        "",
        (_, type, target) -> {
          if (type.endsWith("/officeDocument")) {
            mainPart = WorkbookArchive.resolve("", target);
          }
        });
    if (!archive.has(mainPart)) {
      throw new IOException(
          "it is a zip archive, not an .xlsx file; extract it and import the file that "
              + "contains the links");
    }
    if (mainPart.endsWith(".bin")) {
      throw new IOException("it is a binary workbook (.xlsb); save it as .xlsx");
    }
  }

  private void readMainPart(DiskMap targets) throws IOException {
    boolean uses1904Dates = false;
    boolean isUncalculated = false;
    try (XmlReader xml = archive.read(mainPart)) {
      while (xml.next()) {
        if (xml.isStart("workbookPr")) {
          uses1904Dates |= xml.flag("date1904");
        } else if (xml.isStart("calcPr")) {
          isUncalculated = xml.flag("fullCalcOnLoad");
        } else if (xml.isStart("sheet")) {
          addSheet(xml, targets);
        }
      }
    }
    cells = new CellDecoder(strings, formats, uses1904Dates, isUncalculated);
  }

  private void addSheet(XmlReader xml, DiskMap targets) throws IOException {
    if (sheets.size() == MAX_SHEETS) {
      throw new IOException(
          "it has more than " + MAX_SHEETS + " sheets; copy the links to a new workbook");
    }
    String name = xml.attribute("name");
    String state = xml.attribute("state");
    String target = targets.get(xml.attribute("id"));
    if (target != null) { // Macro modules are listed as sheets but have no file.
      sheets.add(
          new Sheet(
              name.substring(0, Math.min(name.length(), MAX_SHEET_NAME_CHARS)),
              WorkbookArchive.resolve(mainPart, target),
              state.equals("hidden") || state.equals("veryHidden")));
    }
  }

  public List<Sheet> sheets() {
    return List.copyOf(sheets);
  }

  /** Finds a sheet by name, ignoring case as formulas do. */
  @Nullable Sheet sheet(String name) {
    return sheets.stream().filter(each -> each.name.equalsIgnoreCase(name)).findAny().orElse(null);
  }

  /** Opens a sheet. The caller closes the reader. */
  public SheetReader read(Sheet sheet) throws IOException {
    SheetIndex index = new SheetIndex();
    try {
      index.read(archive, sheet.part);
      return new SheetReader(this, sheet, index);
    } catch (IOException | RuntimeException e) {
      index.close();
      throw e;
    }
  }

  WorkbookArchive archive() {
    return archive;
  }

  CellDecoder cells() {
    return cells;
  }

  @Override
  public void close() throws IOException {
    try (archive;
        strings) {
      formats.close();
    }
  }
}
