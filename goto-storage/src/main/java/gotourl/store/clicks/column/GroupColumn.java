package gotourl.store.clicks.column;

import gotourl.click.RecordedClick;
import java.util.Arrays;

/**
 * The {@linkplain RecordedClick#groups groups} of a block of recent clicks, which only a cluster
 * records. They go to the journal but never to a click file. Not thread-safe.
 */
public final class GroupColumn {

  /** The maximum heap size of the strings. A link can have any combination of tags. */
  private static final int MAX_TEXT_BYTES = 4 << 20;

  private final StringDictionary texts = new StringDictionary();

  /** The index of each row's string. Later rows have the empty string, whose index is 0. */
  private char[] numbers = {};

  GroupColumn() {
    var _ = texts.number("");
  }

  void set(int row, String groups) {
    if (row >= numbers.length) {
      numbers = Arrays.copyOf(numbers, Math.min(2 * (row + 1), RecentClicks.MAX_ROWS));
    }
    numbers[row] = (char) texts.number(groups);
  }

  /** Returns whether there is no space for another string. */
  boolean isFull() {
    return texts.size() == StringDictionary.MAX_SIZE || texts.bytes() >= MAX_TEXT_BYTES;
  }

  public int textCount() {
    return texts.size();
  }

  public String text(int number) {
    return texts.text(number);
  }

  /** Returns the index of a row's string. */
  public int textNumber(int row) {
    return row < numbers.length ? numbers[row] : 0;
  }
}
