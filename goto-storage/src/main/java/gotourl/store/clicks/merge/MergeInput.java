package gotourl.store.clicks.merge;

import gotourl.store.clicks.column.ClickBlock;
import java.util.BitSet;
import java.util.List;

/**
 * A block of clicks to be written to a file.
 *
 * @param block the clicks, sorted by link
 * @param isMarked whether the block comes from the monthly file, so that its first-click marks
 *     already reflect the whole month
 * @param dropped the rows to omit
 * @param before the total number of rows in the preceding inputs
 */
public record MergeInput(ClickBlock block, boolean isMarked, BitSet dropped, long before) {

  public static long rows(List<MergeInput> inputs) {
    return inputs.stream().mapToLong(input -> input.block.rows()).sum();
  }

  long number(int row) {
    return before + row;
  }
}
