package gotourl.cli.output;

import gotourl.console.Terminal;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats a table with aligned columns that fits the width of the terminal. */
public final class Columns {

  private static final String GAP = "  ";

  public static final String ELLIPSIS = "…";

  /**
   * Minimum width of a truncated column, so that cells stay recognisable: a date has ten
   * characters.
   */
  private static final int MIN_CUT_WIDTH = 10;

  private final List<List<String>> rows = new ArrayList<>();

  /** Adds a row. Cells are escaped first, so that widths are measured on the printed text. */
  public void add(String... cells) {
    rows.add(List.of(cells).stream().map(Terminal::oneLine).toList());
  }

  /** Creates a table with a row of headings. */
  public static Columns headed(String... headings) {
    Columns table = new Columns();
    table.add(headings);
    return table;
  }

  /** Adds a row for each JSON object. Times, whose names end in "At", are shown as dates. */
  public Columns addAll(List<Map<String, @Nullable Object>> objects, String... members) {
    for (Map<String, @Nullable Object> object : objects) {
      add(Stream.of(members).map(name -> cell(object, name)).toArray(String[]::new));
    }
    return this;
  }

  private static String cell(Map<String, @Nullable Object> object, String name) {
    return name.endsWith("At") ? date(object.get(name)) : JsonTree.text(object, name);
  }

  /** Aligns a text to the right. */
  public static String right(String text, int width) {
    return " ".repeat(width - text.length()) + text;
  }

  /** Formats a number with commas between its thousands. */
  public static String grouped(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }

  public static String date(@Nullable Object time) {
    String text = Optional.ofNullable(time).map(JsonTree::display).orElse("");
    return text.length() > 10 ? text.substring(0, 10) : text;
  }

  public List<String> lines() {
    return lines(0);
  }

  /**
   * Formats one line per row. Truncates the widest columns if a line would be too long.
   *
   * @param width maximum line width; 0 for unlimited
   */
  public List<String> lines(int width) {
    int[] widths = widths();
    if (width > 0) {
      narrow(widths, width);
    }
    return rows.stream().map(row -> cut(line(row, widths), width)).toList();
  }

  private int[] widths() {
    int[] widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
    for (List<String> row : rows) {
      for (int i = 0; i < row.size(); i++) {
        widths[i] = Math.max(widths[i], width(row.get(i)));
      }
    }
    return widths;
  }

  private static void narrow(int[] widths, int width) {
    int over = -GAP.length() - width;
    for (int each : widths) {
      over += GAP.length() + each;
    }
    for (; over > 0; over--) {
      int widest = 0;
      for (int i = 0; i < widths.length; i++) {
        widest = widths[i] > widths[widest] ? i : widest;
      }
      if (widths[widest] <= MIN_CUT_WIDTH) {
        return;
      }
      widths[widest]--;
    }
  }

  private static String line(List<String> row, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < row.size(); i++) {
      String cell = cut(row.get(i), widths[i]);
      line.append(i == 0 ? "" : GAP).append(cell);
      if (i < row.size() - 1) {
        line.append(" ".repeat(widths[i] - width(cell)));
      }
    }
    return line.toString().stripTrailing();
  }

  /** Truncates text to the given display width. A width of 0 means unlimited. */
  private static String cut(String text, int width) {
    if (width == 0 || width(text) <= width) {
      return text;
    }
    int end = 0;
    int taken = 1;
    while (end < text.length()) {
      int point = text.codePointAt(end);
      taken += width(point);
      if (taken > width) {
        break;
      }
      end += Character.charCount(point);
    }
    return text.substring(0, end) + ELLIPSIS;
  }

  /** Truncates or pads text to the given display width. */
  public static String padded(String text, int width) {
    String cut = cut(text, width);
    return cut + " ".repeat(width - width(cut));
  }

  public static int width(String text) {
    return text.codePoints().map(Columns::width).sum();
  }

  /** Width of a character on a terminal: 0 for combining marks, 2 for ideographs and emoji. */
  private static int width(int point) {
    if (point < 0x300) {
      return 1;
    }
    int type = Character.getType(point);
    if (type == Character.NON_SPACING_MARK
        || type == Character.ENCLOSING_MARK
        || type == Character.FORMAT) {
      return 0;
    }
    return isWide(point) ? 2 : 1;
  }

  private static boolean isWide(int point) {
    return (point >= 0x1100 && point <= 0x115F)
        || (point >= 0x2E80 && point <= 0xA4CF)
        || (point >= 0xAC00 && point <= 0xD7A3)
        || (point >= 0xF900 && point <= 0xFAFF)
        || (point >= 0xFE30 && point <= 0xFE6F)
        || (point >= 0xFF00 && point <= 0xFF60)
        || (point >= 0x1F300 && point <= 0x1F64F)
        || (point >= 0x1F900 && point <= 0x1F9FF)
        || (point >= 0x20000 && point <= 0x3FFFD);
  }
}
