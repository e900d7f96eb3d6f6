package gotourl.store.clicks.summary;

import gotourl.store.clicks.column.Month;
import gotourl.store.clicks.column.ValueLists;
import java.util.Arrays;

/**
 * Counts clicks by value and by {@linkplain Month slot} in any order. This needs no {@link
 * TimeSort}, but only works while there are few values or few slots with clicks.
 */
final class SlotTable {

  /** The limit on the number of counters, which then take 1 MiB of heap. */
  private static final int MAX_CELLS = 1 << 18;

  private final int[] clicksBySlot;

  /** The column of each slot. Only slots with clicks have one. */
  private final int[] columns;

  private final int width;

  /** One row for each value. */
  private int[] cells = {};

  private int values;

  SlotTable(int[] clicksBySlot) {
    this.clicksBySlot = clicksBySlot;
    this.columns = new int[clicksBySlot.length];
    int used = 0;
    for (int slot = 0; slot < columns.length; slot++) {
      columns[slot] = used;
      used += Integer.signum(clicksBySlot[slot]);
    }
    this.width = used;
  }

  /** Makes room for this number of values. Returns false if they do not fit. */
  boolean tryReserve(int count) {
    long needed = (long) count * width;
    if (needed > MAX_CELLS) {
      return false;
    }
    if (needed > cells.length) {
      cells = Arrays.copyOf(cells, (int) Math.min(MAX_CELLS, 2 * needed));
    }
    values = count;
    return true;
  }

  void count(int[] slots, int[] indexes, int count) {
    for (int i = 0; i < count; i++) {
      cells[indexes[i] * width + columns[slots[i]]]++;
    }
  }

  /** Counts all clicks of the month for a single value. */
  void countAll() {
    cells = Arrays.stream(clicksBySlot).filter(clicks -> clicks > 0).toArray();
    values = 1;
  }

  /** Adds the counts of a slot that has clicks to the current list. */
  void addTo(ValueLists lists, int slot) {
    for (int index = 0; index < values; index++) {
      int clicks = cells[index * width + columns[slot]];
      if (clicks > 0) {
        lists.add(index << 1 | Month.bot(slot), clicks);
      }
    }
  }
}
