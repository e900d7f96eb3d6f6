package gotourl.store.embedded.search;

import gotourl.journal.SegmentFrames;
import gotourl.journal.SegmentFrames.Position;
import java.util.BitSet;
import java.util.LinkedHashMap;

/**
 * Remembers roughly which links have frames in the ranges that {@link EarlierVersions} has read, so
 * that later searches can skip those ranges. An undo searches once for each batch of links, and
 * would otherwise read the same segments hundreds of times. Only the scan thread uses this class.
 */
final class ScannedRanges {

  /** Covers 1 GB of segments, and takes about 1 MB of heap. */
  private static final int MAX_RANGES = 4_096;

  private static final int BITS = 1_024;

  /** Links with consecutive numbers are usually stored together, so 1,024 of them share a bit. */
  private static final int BLOCK_SHIFT = 10;

  private record Range(long end, BitSet links) {}

  /** The ranges by their start, with the least recently used one first. */
  private final LinkedHashMap<Position, Range> ranges = new LinkedHashMap<>(16, 0.75f, true);

  /** Returns the bit that represents this link number in a set of links. */
  static int bit(long number) {
    return (int) ((number >>> BLOCK_SHIFT) % BITS);
  }

  /** Moves the cursor past the ranges that are known to have none of the wanted links. */
  void skip(SegmentFrames frames, BitSet wanted) {
    Range range;
    while ((range = ranges.get(frames.position())) != null && !range.links.intersects(wanted)) {
      frames.skipTo(range.end);
    }
  }

  /** Records the links that the cursor has visited since {@code start}. */
  void add(Position start, SegmentFrames frames, BitSet links) {
    if (!frames.isNearEnd()) {
      ranges.put(start, new Range(frames.position().offset(), links));
    }
    if (ranges.size() > MAX_RANGES) {
      ranges.pollFirstEntry();
    }
  }
}
