package gotourl.store.clicks.column;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Corrects the first-click columns for queries that select only humans or only bots. Those columns
 * flag only a visitor's very first click of the day. If an import gives one visitor ID both human
 * and bot clicks on a day, and a bot click comes first, then the first human click is not flagged
 * (and vice versa). Such rows are rare, so a file lists them in a footer property.
 */
public final class AudienceMarks {

  static final AudienceMarks NONE = new AudienceMarks(new int[0]);

  /** The limit on rows listed per column, needed because open files keep the lists on the heap. */
  public static final int MAX_ROWS = 1 << 15;

  private final int[] rows;

  private AudienceMarks(int[] rows) {
    this.rows = rows;
  }

  /** Returns the name of the footer property that supplements a first-click column. */
  public static String property(ClickColumn column) {
    return "goto." + column.column().name() + ".audience";
  }

  /**
   * Parses a comma-separated list of row numbers.
   *
   * @throws NumberFormatException if the property contains anything else
   */
  static AudienceMarks parse(String property) {
    return property.isEmpty()
        ? NONE
        : new AudienceMarks(
            Arrays.stream(property.split(",", -1)).mapToInt(Integer::parseInt).sorted().toArray());
  }

  /** Returns the listed rows that fall within one row group, renumbered from its first row. */
  AudienceMarks slice(long from, int count) {
    return new AudienceMarks(
        IntStream.of(rows)
            .filter(row -> row >= from && row < from + count)
            .map(row -> (int) (row - from))
            .toArray());
  }

  /** Sets {@code marks[row - from]} to 1 for each listed row among the next {@code count} rows. */
  void addTo(int[] marks, int from, int count) {
    int found = Arrays.binarySearch(rows, from);
    for (int i = found < 0 ? -found - 1 : found; i < rows.length && rows[i] < from + count; i++) {
      marks[rows[i] - from] = 1;
    }
  }

  /** Sets {@code marks[i]} to 1 for each listed row among the first {@code count} candidates. */
  public void addTo(int[] marks, int[] candidates, int count) {
    for (int i = 0; i < count && rows.length > 0; i++) {
      marks[i] |= Arrays.binarySearch(rows, candidates[i]) >= 0 ? 1 : 0;
    }
  }
}
