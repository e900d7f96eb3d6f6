package gotourl.transfer.workbook;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The number format of each style of a workbook (ECMA-376, part 1, 18.8.30). */
final class CellFormats implements Closeable {

  /** The number of cell styles to read, which is more than Excel allows. */
  private static final int MAX_STYLES = 1 << 16;

  /** The size of the cache of parsed formats, which is ample for one table. */
  private static final int MAX_PARSED = 64;

  /** Represents the system date format, which is not stored in the file. */
  private static final String SYSTEM_DATE = "[$-F800]d";

  /** The workbook's custom number formats, by format ID. */
  private final DiskMap codes = DiskMap.small();

  private final List<Integer> formatOfStyle = new ArrayList<>();
  private final Map<Integer, DisplayFormat> parsed = new HashMap<>();

  void read(XmlReader xml) throws IOException {
    while (xml.next()) {
      if (xml.isStart("cellStyleXfs") || xml.isStart("dxfs") || xml.isStart("extLst")) {
        xml.skipElement(); // Cells do not refer to these styles.
      } else if (xml.isStart("numFmt")) {
        codes.put(xml.attribute("numFmtId"), xml.attribute("formatCode"));
      } else if (xml.isStart("xf") && formatOfStyle.size() < MAX_STYLES) {
        formatOfStyle.add(Math.max(0, SheetParser.index(xml.attribute("numFmtId"))));
      }
    }
  }

  DisplayFormat ofStyle(int style) throws IOException {
    if (style < 0 || style >= formatOfStyle.size()) {
      return style < MAX_STYLES ? DisplayFormat.GENERAL : DisplayFormat.UNKNOWN;
    }
    int id = formatOfStyle.get(style);
    DisplayFormat format = parsed.get(id);
    if (format == null) {
      String code = codes.get(String.valueOf(id));
      format = code == null ? builtIn(id) : DisplayFormat.parse(code);
      if (parsed.size() == MAX_PARSED) {
        parsed.clear();
      }
      parsed.put(id, format);
    }
    return format;
  }

  /** Returns the built-in format with this ID. Some built-in formats depend on the locale. */
  private static DisplayFormat builtIn(int id) {
    boolean isLocalDate = id == 14 || (id >= 27 && id <= 36) || (id >= 50 && id <= 58);
    String code =
        switch (id) {
          case 0 -> "General";
          case 1 -> "0";
          case 2 -> "0.00";
          case 3 -> "#,##0";
          case 4 -> "#,##0.00";
          case 9 -> "0%";
          case 10 -> "0.00%";
          case 15 -> "d-mmm-yy";
          case 16 -> "d-mmm";
          case 17 -> "mmm-yy";
          case 18 -> "h:mm AM/PM";
          case 19 -> "h:mm:ss AM/PM";
          case 20 -> "h:mm";
          case 21 -> "h:mm:ss";
          case 22 -> SYSTEM_DATE + " h:mm";
          case 37, 38 -> "#,##0;(#,##0)";
          case 39, 40 -> "#,##0.00;(#,##0.00)";
          case 45 -> "mm:ss";
          case 46 -> "[h]:mm:ss";
          case 47 -> "mm:ss.0";
          case 49 -> "@";
          default -> isLocalDate ? SYSTEM_DATE : null;
        };
    return code == null ? DisplayFormat.UNKNOWN : DisplayFormat.parse(code);
  }

  @Override
  public void close() throws IOException {
    codes.close();
  }
}
