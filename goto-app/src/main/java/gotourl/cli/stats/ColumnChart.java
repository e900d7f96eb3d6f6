package gotourl.cli.stats;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A text-mode column chart of counts. If there are too many columns for the width, adjacent columns
 * are merged.
 */
final class ColumnChart {

  /**
   * The height of the chart in lines. Block characters divide each line into eight levels, for a
   * total of 64 levels.
   */
  private static final int HEIGHT = 8;

  private static final int LEVELS = 8;

  private static final int MAX_COLUMN_WIDTH = 8;

  /** The minimum column width that leaves space for a gap between columns. */
  private static final int COLUMN_WIDTH_WITH_GAP = 3;

  /** The minimum gap between two axis labels. */
  private static final int LABEL_GAP = 2;

  /**
   * The leading digits that the maximum of the vertical axis can have. They are even, so that the
   * midpoint of the axis is a round number too.
   */
  private static final int[] ROUND = {10, 12, 14, 16, 20, 24, 30, 40, 50, 60, 80, 100};

  private static final String[] UNITS = {"", "k", "M", "G", "T"};

  enum Characters {
    BLOCKS(" ▁▂▃▄▅▆▇█", '┤', '│', '┼', '─'),
    ASCII(" ...::::#", '+', '|', '+', '-');

    /** The characters that fill 0 to 8 eighths of a line's height. */
    private final String levels;

    private final char tick;
    private final char side;
    private final char corner;
    private final char base;

    Characters(String levels, char tick, char side, char corner, char base) {
      this.levels = levels;
      this.tick = tick;
      this.side = side;
      this.corner = corner;
      this.base = base;
    }

    /** Returns the full-height character, which is also used for bars. */
    String full() {
      return levels.substring(LEVELS);
    }

    /** Returns the chart's characters, for checking whether a terminal can display them. */
    String all() {
      return levels + tick + side + corner + base;
    }
  }

  /** A column. Its label is printed below it if there is enough space. */
  record Column(long value, String label) {}

  private final List<Column> columns;
  private final int[] labelSteps;
  private final Characters characters;
  private final int width;
  private final long top;
  private final int sideWidth;
  private final int columnWidth;

  /**
   * Creates a chart.
   *
   * @param columns at least one column
   * @param width the maximum line width
   * @param labelSteps the allowed distances between labels, in columns and in ascending order
   */
  ColumnChart(List<Column> columns, int width, int[] labelSteps, Characters characters) {
    List<Column> drawn = columns;
    int together = 1;
    while (drawn.size() > 1 && sideWidth(drawn) + drawn.size() > width) {
      together++;
      drawn = addedUp(columns, together);
    }
    this.columns = drawn;
    this.labelSteps = together == 1 ? labelSteps : new int[] {1};
    this.characters = characters;
    this.width = width;
    this.top = top(highest(drawn));
    this.sideWidth = sideWidth(drawn);
    this.columnWidth = Math.clamp((width - sideWidth) / drawn.size(), 1, MAX_COLUMN_WIDTH);
  }

  private static long highest(List<Column> columns) {
    return columns.stream().mapToLong(Column::value).max().orElseThrow();
  }

  private static List<Column> addedUp(List<Column> columns, int together) {
    List<Column> sums = new ArrayList<>();
    for (int i = 0; i < columns.size(); i += together) {
      List<Column> part = columns.subList(i, Math.min(columns.size(), i + together));
      sums.add(new Column(part.stream().mapToLong(Column::value).sum(), part.getFirst().label()));
    }
    return sums;
  }

  /** Returns the axis maximum, which is the highest value rounded up to a round number. */
  static long top(long highest) {
    if (highest <= ROUND[0]) {
      return Math.max(1, highest);
    }
    long unit = 1;
    while (highest > ROUND[ROUND.length - 1] * unit) {
      unit *= 10;
    }
    for (int round : ROUND) {
      if (round * unit >= highest) {
        return round * unit;
      }
    }
    throw new AssertionError(highest);
  }

  private static int sideWidth(List<Column> columns) {
    long top = top(highest(columns));
    return Math.max(brief(top).length(), hasHalf(top) ? brief(top / 2).length() : 0) + 2;
  }

  private static boolean hasHalf(long top) {
    return top % 2 == 0;
  }

  /** Formats a count in at most five characters: 950, 9,999, 12k, 1.2M. */
  static String brief(long count) {
    if (count < 10_000) {
      return String.format(Locale.ROOT, "%,d", count);
    }
    double value = count;
    int unit = 0;
    // Use the next unit if the value would round to 1,000.
    while (value >= 999.5 && unit < UNITS.length - 1) {
      value /= 1000;
      unit++;
    }
    String digits = String.format(Locale.ROOT, value < 9.95 ? "%.1f" : "%.0f", value);
    return digits.replace(".0", "") + UNITS[unit];
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (int line = HEIGHT; line > 0; line--) {
      lines.add(side(line) + columns(line));
    }
    lines.add(
        " ".repeat(sideWidth - 3)
            + "0 "
            + characters.corner
            + String.valueOf(characters.base).repeat(columns.size() * columnWidth));
    lines.add(labels());
    return lines;
  }

  /** Formats one line of the vertical axis. Only the top and the midpoint are labelled. */
  private String side(int line) {
    boolean hasValue = line == HEIGHT || (line == HEIGHT / 2 && hasHalf(top));
    String value = hasValue ? brief(top * line / HEIGHT) : "";
    return " ".repeat(sideWidth - 2 - value.length())
        + value
        + " "
        + (hasValue ? characters.tick : characters.side);
  }

  private String columns(int line) {
    StringBuilder text = new StringBuilder();
    int gap = columnWidth < COLUMN_WIDTH_WITH_GAP ? 0 : 1;
    for (Column column : columns) {
      int level = Math.clamp(level(column.value()) - (line - 1) * LEVELS, 0, LEVELS);
      text.append(String.valueOf(characters.levels.charAt(level)).repeat(columnWidth - gap))
          .append(" ".repeat(gap));
    }
    return text.toString().stripTrailing();
  }

  /**
   * Scales a value to a level. Any nonzero value gets at least one level, so that it stays visible.
   */
  private int level(long value) {
    long level = Math.round((double) value * HEIGHT * LEVELS / top);
    return value == 0 ? 0 : (int) Math.max(1, level);
  }

  private String labels() {
    int longest = columns.stream().mapToInt(column -> column.label().length()).max().orElse(0);
    int step = step(longest + LABEL_GAP);
    StringBuilder line = new StringBuilder(" ".repeat(sideWidth));
    for (int i = 0; i < columns.size(); i += step) {
      int at = sideWidth + i * columnWidth;
      String label = columns.get(i).label();
      if (i == 0 || at + label.length() <= width) {
        line.append(" ".repeat(at - line.length())).append(label);
      }
    }
    return line.toString().stripTrailing();
  }

  private int step(int width) {
    for (int step : labelSteps) {
      if (step * columnWidth >= width) {
        return step;
      }
    }
    int step = labelSteps[labelSteps.length - 1];
    return step * ((width + step * columnWidth - 1) / (step * columnWidth));
  }
}
