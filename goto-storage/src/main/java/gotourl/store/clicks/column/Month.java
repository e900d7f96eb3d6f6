package gotourl.store.clicks.column;

import gotourl.click.Click;
import gotourl.store.clicks.column.ClickBlock.Batch;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.function.Function;

/**
 * The input for a summary. Its clicks are grouped into slots. A slot holds the clicks of people, or
 * of bots, in one 15-minute interval, and its number is {@code interval << 1 | bot}.
 *
 * @param blocks the row groups of the monthly file
 */
public record Month(MonthFileId fileId, List<StoredClicks> blocks, ProgressCheck progress) {

  static final int DAY_QUARTERS = 96;
  public static final int DAY_SLOTS = 2 * DAY_QUARTERS;

  /**
   * Multiplying and shifting by these divides a minute of the month by 15. Unlike a division, the
   * JIT can vectorize that.
   */
  private static final int QUARTER_FACTOR = 34_953;

  private static final int QUARTER_SHIFT = 19;

  /** Reads one number per row of a block. */
  public interface Reader {
    /** Reads the numbers into the batch. Returns false to abort the scan. */
    boolean tryRead(int from, int count, Batch batch);
  }

  /** Receives a batch of clicks, with the slot and the number of each. */
  public interface BatchVisitor {
    void visit(int[] slots, int[] numbers, int count) throws InterruptedIOException;
  }

  public static int quarters(MonthFileId fileId) {
    return (int) ((fileId.end() - fileId.start()) / Click.QUARTER_HOUR);
  }

  /** Returns the 15-minute interval of a minute of the month. */
  public static int quarter(int minute) {
    return (minute * QUARTER_FACTOR) >>> QUARTER_SHIFT;
  }

  public static int bot(int slot) {
    return slot & 1;
  }

  public static Reader visitors(StoredClicks block) {
    return (from, count, batch) -> {
      block.read(ClickColumn.VISITOR, from, count, batch);
      return true;
    };
  }

  /** Visits all clicks in stored order. Returns false if a reader has aborted the scan. */
  public boolean tryScan(Function<StoredClicks, Reader> readers, BatchVisitor visitor)
      throws InterruptedIOException {
    for (StoredClicks block : blocks) {
      if (!tryScan(block, readers.apply(block), visitor)) {
        return false;
      }
    }
    return true;
  }

  public boolean tryScan(StoredClicks block, Reader reader, BatchVisitor visitor)
      throws InterruptedIOException {
    long start = fileId.start();
    Batch slots = new Batch();
    Batch batch = new Batch();
    for (int from = 0; from < block.rows(); from += ClickBlock.BATCH_ROWS) {
      progress.check();
      int count = Math.min(ClickBlock.BATCH_ROWS, block.rows() - from);
      block.readMinutes(start, from, count, slots);
      block.read(ClickColumn.BOT, from, count, batch);
      toSlots(slots.numbers, batch.numbers, count);
      if (!reader.tryRead(from, count, batch)) {
        return false;
      }
      visitor.visit(slots.numbers, batch.numbers, count);
    }
    return true;
  }

  private static void toSlots(int[] minutes, int[] bots, int count) {
    for (int i = 0; i < count; i++) {
      minutes[i] = quarter(minutes[i]) << 1 | bots[i];
    }
  }
}
