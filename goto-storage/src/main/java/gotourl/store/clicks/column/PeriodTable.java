package gotourl.store.clicks.column;

import gotourl.click.Periods;
import java.util.Arrays;
import java.util.function.IntToLongFunction;

/**
 * Maps the entries of a sorted time dictionary to periods.
 *
 * <p>A table with a slot for every entry would take 178 KB for the minutes of a month, and each
 * pass of a query would build one. Instead, the entries of each period form a run, and a slot
 * points to the first run among a group of entries. The groups are so small that most lie within
 * one run.
 */
public final class PeriodTable {

  private static final int MIN_SLOTS_PER_RUN = 64;

  /** The entry after each run. */
  private final int[] ends;

  /** The period of each run, or -1 for the entries before and after all periods. */
  private final int[] periodOfRun;

  private final int shift;
  private final char[] runOfSlot;

  /**
   * Creates the table.
   *
   * @param seconds returns the time of an entry in Unix seconds
   */
  PeriodTable(Periods periods, int entries, IntToLongFunction seconds) {
    int maxRuns = Math.min(entries, periods.count() + 2);
    ends = new int[maxRuns];
    periodOfRun = new int[maxRuns];
    int runs = 0;
    for (int entry = 0; entry < entries; entry = ends[runs++]) {
      long second = seconds.applyAsLong(entry);
      int period = periods.of(second);
      periodOfRun[runs] = period;
      ends[runs] =
          second >= periods.until()
              ? entries
              : firstEntryFrom(periods.starts()[period + 1], entry + 1, entries, seconds);
    }
    int slotEntries = Math.max(1, entries / (MIN_SLOTS_PER_RUN * Math.max(1, runs)));
    shift = Integer.numberOfTrailingZeros(Integer.highestOneBit(slotEntries));
    runOfSlot = new char[slotsBefore(entries)];
    for (int run = 0; run < runs; run++) {
      int start = run == 0 ? 0 : ends[run - 1];
      Arrays.fill(runOfSlot, slotsBefore(start), slotsBefore(ends[run]), (char) run);
    }
  }

  /** Returns the number of slots whose first entry is before this one. */
  private int slotsBefore(int entry) {
    return Math.ceilDiv(entry, 1 << shift);
  }

  /** Returns the first entry from {@code from} on that is not before this time. */
  private static int firstEntryFrom(long second, int from, int entries, IntToLongFunction seconds) {
    int low = from;
    int high = entries;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (seconds.applyAsLong(middle) < second) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Replaces the first {@code count} entries with their periods, or with -1 if they have none. */
  public void toPeriods(int[] entries, int count) {
    for (int i = 0; i < count; i++) {
      int entry = entries[i];
      int run = runOfSlot[entry >> shift];
      while (entry >= ends[run]) {
        run++;
      }
      entries[i] = periodOfRun[run];
    }
  }
}
