package gotourl.store.clicks.columns;

import static gotourl.store.clicks.columns.ClickBlock.BATCH_ROWS;

import java.io.InterruptedIOException;

/** A stable radix sort of row numbers. The caller supplies the digits, least significant first. */
final class RowSort {

  interface Digits {
    /** Stores the digit of each row from {@code from} up to {@code until} at the row's index. */
    void read(int from, int until, char[] digits);
  }

  private final Progress progress;
  private final char[] digits;
  private int[] order;
  private int[] spare;

  RowSort(int rows, Progress progress) {
    this.progress = progress;
    this.digits = new char[rows];
    this.order = new int[rows];
    this.spare = new int[rows];
    for (int row = 0; row < rows; row++) {
      order[row] = row;
    }
  }

  /** Returns the rows in sorted order. */
  int[] order() {
    return order;
  }

  /** Sorts by a digit below {@code radix}. Returns where the rows with each digit end. */
  int[] sortBy(int radix, Digits source) throws InterruptedIOException {
    int[] next = new int[radix + 1];
    for (int from = 0; from < digits.length; from += BATCH_ROWS) {
      progress.check();
      int until = Math.min(digits.length, from + BATCH_ROWS);
      source.read(from, until, digits);
      count(from, until, next);
    }
    accumulate(next);
    for (int from = 0; from < digits.length; from += BATCH_ROWS) {
      progress.check();
      scatter(from, Math.min(digits.length, from + BATCH_ROWS), next);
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
