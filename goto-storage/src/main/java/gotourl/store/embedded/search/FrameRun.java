package gotourl.store.embedded.search;

import static gotourl.store.embedded.table.IndexBlock.ROWS;

import gotourl.store.embedded.record.AccentSearch;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The raw bytes of some frames of a block, in the order of their rows. A frame extends to the start
 * of the next one. One instance is reused for all runs of a scan.
 */
final class FrameRun {

  /** Searching a frame on its own costs about as much as searching this many in one pass. */
  private static final int FRAMES_PER_SINGLE_SEARCH = 8;

  /**
   * A bit for each row. Setting it in a {@link BitSet} would take longer than searching a frame.
   */
  private final long[] rows = new long[ROWS / Long.SIZE];

  private final int[] starts = new int[ROWS];
  private final int[] ends = new int[ROWS];
  private MemorySegment bytes = MemorySegment.NULL;
  private int size;
  private int last;

  void clear() {
    Arrays.fill(rows, 0);
    size = 0;
    last = 0;
  }

  /** Appends a frame that starts at this offset of the bytes. */
  void add(int row, int offset) {
    rows[row >>> 6] |= 1L << row;
    ends[last] = offset;
    starts[row] = offset;
    last = row;
    size++;
  }

  /** Completes the run with its bytes, which end with the last frame. */
  void complete(MemorySegment all) {
    bytes = all;
    ends[last] = (int) all.byteSize();
  }

  BitSet rows() {
    return BitSet.valueOf(rows);
  }

  int size() {
    return size;
  }

  /** Returns whether these frames are better searched one by one than in a pass over all frames. */
  boolean areFew(BitSet frames) {
    return frames.cardinality() <= size / FRAMES_PER_SINGLE_SEARCH;
  }

  /** Removes the frames that contain the pattern from {@code frames}. */
  void removeContaining(TextSearch pattern, BitSet frames) {
    if (!areFew(frames)) {
      removeInOnePass(pattern, frames);
      return;
    }
    for (int i = frames.nextSetBit(0); i >= 0; i = frames.nextSetBit(i + 1)) {
      if (pattern.find(bytes, starts[i], ends[i]) != TextSearch.NOT_FOUND) {
        frames.clear(i);
      }
    }
  }

  private void removeInOnePass(TextSearch pattern, BitSet frames) {
    int frame = frames.nextSetBit(0);
    while (frame >= 0) {
      long at = pattern.find(bytes, starts[frame], bytes.byteSize());
      if (at == TextSearch.NOT_FOUND) {
        return;
      }
      // Further matches in the same frame do not matter.
      for (; frame >= 0 && starts[frame] <= at; frame = frames.nextSetBit(frame + 1)) {
        if (at < ends[frame]) {
          frames.clear(frame);
        }
      }
    }
  }

  /** Removes the frames that are among the {@code accented} ones and contain the text. */
  void removeContaining(AccentSearch text, BitSet accented, BitSet frames) {
    int first = Math.max(0, frames.nextSetBit(0));
    for (int i = accented.nextSetBit(first); i >= 0 && i <= last; i = accented.nextSetBit(i + 1)) {
      if (frames.get(i) && text.isIn(bytes, starts[i], ends[i])) {
        frames.clear(i);
      }
    }
  }
}
