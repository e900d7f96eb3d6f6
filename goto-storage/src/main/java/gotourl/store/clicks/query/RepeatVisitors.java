package gotourl.store.clicks.query;

import gotourl.concurrent.TimeSlices;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickColumn;

/**
 * A Bloom filter of the visitors who have a click that is not marked as their first of the day. Any
 * other visitor has only marked clicks, which need no deduplication. Not thread-safe.
 */
final class RepeatVisitors {

  private final long[] words;

  /** Whether the filter contains everyone, because it has no memory or would not save time. */
  private boolean isFull;

  /** Falls below 0 if clearly more than a third of the clicks so far are repeats. */
  private long credit = 2L * ClickBlock.BATCH_ROWS;

  RepeatVisitors(long maxBytes) {
    words = new long[Integer.highestOneBit(Math.clamp(maxBytes / Long.BYTES, 0, 1 << 14))];
    isFull = words.length == 0;
  }

  /** Adds the repeat visitors of a block, or all its visitors if it has no valid marks. */
  void add(ClickBlock block, boolean isMarked, Batch visitors, Batch marks) {
    for (int from = 0; from < block.rows() && !isFull; from += ClickBlock.BATCH_ROWS) {
      TimeSlices.yieldIfDue();
      int count = Math.min(ClickBlock.BATCH_ROWS, block.rows() - from);
      block.read(ClickColumn.VISITOR, from, count, visitors);
      block.read(ClickColumn.FIRST_TODAY, from, count, marks);
      for (int i = 0; i < count; i++) {
        if (!isMarked || marks.numbers[i] == 0) {
          words[word(visitors.numbers[i])] |= 1L << visitors.numbers[i];
          credit -= 3;
        }
      }
      credit += count;
      isFull = credit < 0;
    }
  }

  boolean mayContain(int visitor) {
    return isFull || (words[word(visitor)] >>> visitor & 1) != 0;
  }

  private int word(int visitor) {
    return (visitor >>> 6) & (words.length - 1); // Visitor IDs are already hashes.
  }
}
