package gotourl.store.clicks.column;

import gotourl.click.ClickFilter;
import gotourl.click.Dimension;
import gotourl.store.clicks.column.ClickBlock.Batch;
import java.util.List;

/** Applies the conditions that a filter has on dimensions to one block. Not thread-safe. */
public final class ValueFilter {

  public static final ValueFilter NONE = new ValueFilter(List.of());

  /** A column, and for each of its values 1 if it matches or else 0. */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  private record Condition(DimensionColumn column, byte[] passes) {}

  private final List<Condition> conditions;

  private ValueFilter(List<Condition> conditions) {
    this.conditions = conditions;
  }

  static ValueFilter of(ClickBlock block, ClickFilter filter) {
    return new ValueFilter(
        filter.values().keySet().stream().map(each -> condition(block, filter, each)).toList());
  }

  private static Condition condition(ClickBlock block, ClickFilter filter, Dimension dimension) {
    DimensionColumn column = DimensionColumn.of(block, dimension);
    List<String> texts = column.values();
    byte[] passes = new byte[texts.size()];
    for (int i = 0; i < passes.length; i++) {
      passes[i] = (byte) (filter.accepts(dimension, texts.get(i)) ? 1 : 0);
    }
    return new Condition(column, passes);
  }

  /**
   * Selects the matching rows of a batch, and returns their number.
   *
   * @param rows receives the rows, as offsets from {@code from}
   */
  public int select(int from, int count, int[] rows, Batch values) {
    if (conditions.isEmpty()) {
      return all(count, rows);
    }
    conditions.getFirst().column.read(from, count, values);
    int selected = find(conditions.getFirst().passes, values.numbers, count, rows);
    for (int i = 1; i < conditions.size() && selected > 0; i++) {
      conditions.get(i).column.read(from, count, values);
      selected = keep(conditions.get(i).passes, values.numbers, selected, rows);
    }
    return selected;
  }

  private static int all(int count, int[] rows) {
    for (int i = 0; i < count; i++) {
      rows[i] = i;
    }
    return count;
  }

  /** Collects matches as bits first, so that no row has to wait for the result of the previous. */
  private static int find(byte[] passes, int[] values, int count, int[] rows) {
    int found = 0;
    for (int from = 0; from < count; from += Long.SIZE) {
      long bits = 0;
      for (int row = Math.min(count, from + Long.SIZE) - 1; row >= from; row--) {
        bits = 2 * bits + passes[values[row]];
      }
      for (; bits != 0; bits &= bits - 1) {
        rows[found++] = from + Long.numberOfTrailingZeros(bits);
      }
    }
    return found;
  }

  private static int keep(byte[] passes, int[] values, int selected, int[] rows) {
    int kept = 0;
    for (int i = 0; i < selected; i++) {
      int row = rows[i];
      rows[kept] = row;
      kept += passes[values[row]];
    }
    return kept;
  }
}
