package gotourl.store.clicks.merge;

import static gotourl.store.clicks.column.ClickBlock.BATCH_ROWS;

import gotourl.click.Orphan;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.column.ProgressCheck;
import gotourl.store.clicks.column.RecentClicks;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sorts recent clicks by monthly file, link and arrival, with a radix sort that starts at the least
 * significant digit. It reuses its buffers, which take 10 bytes per row. Not thread-safe.
 */
public final class ClickSorter {

  /** The width of a digit. It also suffices to number the monthly files of 600 years. */
  private static final int DIGIT_BITS = 14;

  private static final int RADIX = 1 << DIGIT_BITS;

  private final ProgressCheck progress;
  private int rows;

  /** The current digit of each row. */
  private char[] digits = {};

  /** The rows in the order of the digits so far. */
  private int[] order = {};

  private int[] spare = {};

  public ClickSorter(ProgressCheck progress) {
    this.progress = progress;
  }

  /** Like {@link #sort}, but the result stays valid. */
  public static Map<MonthFileId, SortedClicks> sortOnce(RecentClicks.View clicks)
      throws InterruptedIOException {
    return new ClickSorter(() -> {}).sort(clicks);
  }

  /** Returns the sorted clicks of each monthly file. They are valid until the next call. */
  public Map<MonthFileId, SortedClicks> sort(RecentClicks.View clicks)
      throws InterruptedIOException {
    rows = clicks.rows();
    if (order.length < rows) {
      digits = new char[rows];
      order = new int[rows];
      spare = new int[rows];
    }
    // The sign is ignored, because the negative numbers of orphans have files of their own.
    long magnitudes = 0;
    for (int from = 0; from < rows; from += BATCH_ROWS) {
      progress.check();
      magnitudes |= begin(clicks, from, batchEnd(from));
    }
    for (int shift = 0; shift < Long.SIZE && magnitudes >> shift != 0; shift += DIGIT_BITS) {
      for (int from = 0; from < rows; from += BATCH_ROWS) {
        progress.check();
        readLinkDigits(clicks, shift, from, batchEnd(from));
      }
      var _ = sortByDigit(RADIX);
    }
    return splitByMonthFile(clicks);
  }

  private int batchEnd(int from) {
    return Math.min(rows, from + BATCH_ROWS);
  }

  /** Puts rows in arrival order. Returns the bits that differ from the sign bit in any link. */
  private long begin(RecentClicks.View clicks, int from, int until) {
    long magnitudes = 0;
    for (int row = from; row < until; row++) {
      order[row] = row;
      magnitudes |= clicks.link(row) ^ (clicks.link(row) >> (Long.SIZE - 1));
    }
    return magnitudes;
  }

  private void readLinkDigits(RecentClicks.View clicks, int shift, int from, int until) {
    for (int row = from; row < until; row++) {
      digits[row] = (char) ((clicks.link(row) >> shift) & (RADIX - 1));
    }
  }

  private Map<MonthFileId, SortedClicks> splitByMonthFile(RecentClicks.View clicks)
      throws InterruptedIOException {
    Map<MonthFileId, Integer> numbers = new TreeMap<>();
    for (int row = 0; row < rows; ) {
      MonthFileId fileId = MonthFileId.of(clicks.link(row), clicks.time(row));
      numbers.putIfAbsent(fileId, numbers.size());
      int links = numbers.getOrDefault(new MonthFileId(fileId.month(), false), -1);
      int orphans = numbers.getOrDefault(new MonthFileId(fileId.month(), true), -1);
      progress.check();
      row = readFileIdDigits(clicks, row, fileId.start(), fileId.end(), links, orphans);
    }
    int[] ends = numbers.size() == 1 ? new int[] {rows} : sortByDigit(numbers.size());
    Map<MonthFileId, SortedClicks> sorted = new TreeMap<>();
    numbers.forEach((fileId, number) -> {
      int start = number == 0 ? 0 : ends[number - 1];
      sorted.put(fileId, new SortedClicks(clicks, order, start, ends[number] - start));
    });
    return sorted;
  }

  /**
   * Assigns the numbers of one month's two files to at most a batch of rows. Returns the first row
   * that is left, such as one that is in another month or whose file has the number -1.
   */
  private int readFileIdDigits(
      RecentClicks.View clicks, int from, long start, long end, int links, int orphans) {
    int until = batchEnd(from);
    for (int row = from; row < until; row++) {
      int number = Orphan.isOrphan(clicks.link(row)) ? orphans : links;
      if (clicks.time(row) < start || clicks.time(row) >= end || number < 0) {
        return row;
      }
      digits[row] = (char) number;
    }
    return until;
  }

  /** Sorts the rows by their digits, and returns where the rows with each digit end. */
  private int[] sortByDigit(int radix) throws InterruptedIOException {
    int[] next = new int[radix + 1];
    for (int from = 0; from < rows; from += BATCH_ROWS) {
      progress.check();
      count(from, batchEnd(from), next);
    }
    accumulate(next);
    for (int from = 0; from < rows; from += BATCH_ROWS) {
      progress.check();
      scatter(from, batchEnd(from), next);
    }
    int[] sorted = spare;
    spare = order;
    order = sorted;
    return next;
  }

  private void count(int from, int until, int[] counts) {
    for (int row = from; row < until; row++) {
      counts[digits[row] + 1]++;
    }
  }

  private static void accumulate(int[] counts) {
    for (int i = 1; i < counts.length; i++) {
      counts[i] += counts[i - 1];
    }
  }

  private void scatter(int from, int until, int[] next) {
    for (int i = from; i < until; i++) {
      int row = order[i];
      spare[next[digits[row]]++] = row;
    }
  }
}
