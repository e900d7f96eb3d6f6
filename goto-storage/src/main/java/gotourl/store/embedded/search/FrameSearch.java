package gotourl.store.embedded.search;

import static gotourl.store.embedded.table.IndexBlock.ROWS;

import gotourl.journal.Position;
import gotourl.journal.RawFrameReader;
import gotourl.link.ExternalId;
import gotourl.link.LinkFilter;
import gotourl.link.TargetHostFilter;
import gotourl.link.TextFilter;
import gotourl.store.embedded.table.IndexBlock;
import gotourl.store.embedded.table.LinkSource;
import gotourl.text.Ascii;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/**
 * Rules out the links that cannot contain a filter's texts, by searching the raw bytes of their
 * frames. Links that were added together are stored together, so nearby frames are searched in one
 * pass, including any superseded frames between them. The isolated frames, such as those of edited
 * links, are copied next to each other and then searched in the same way. Not thread-safe.
 *
 * <p>A match in a frame header or a superseded frame is a false positive, so the caller checks the
 * link. There are no false negatives, because a link's newest frame stores its code, target, title,
 * note and external ID as plain text, and the index knows its tags.
 */
final class FrameSearch {
  /**
   * The largest gap allowed between frames that are searched in one pass. Searching through a gap
   * of this size is faster than starting a new pass.
   */
  private static final int MAX_GAP_BYTES = 1024;

  /** The minimum number of frames that justifies a bulk read. */
  static final int MIN_FRAMES = 8;

  /** The number of consecutive frames that may be stored elsewhere without ending a run. */
  private static final int MAX_SKIPPED = 8;

  /** The size of the buffer for isolated frames, which is searched whenever it is half full. */
  private static final int COPY_BYTES = 32 << 10;

  private final LinkSource source;
  private final List<TextSieve> texts = new ArrayList<>();

  /** The numbers of the links that match a text whatever their frames contain. */
  private final List<Long> resolved = new ArrayList<>();

  /** The position of each frame that is not in a run yet, or else {@link LinkSource#NOWHERE}. */
  private final long[] positions;

  private final FrameRun run = new FrameRun();
  private final BitSet isolated = new BitSet(0);

  private ByteBuffer copies = ByteBuffer.allocate(0);
  private MemorySegment copiedBytes = MemorySegment.NULL;

  FrameSearch(LinkSource source, LinkFilter filter) {
    this.source = source;
    for (LinkFilter.Condition condition : filter.conditions()) {
      if (condition instanceof TextFilter text) {
        texts.add(TextSieve.of(text, source.tags()));
        resolved.addAll(text.resolved().keySet());
      } else if (condition instanceof TargetHostFilter host) {
        texts.add(TextSieve.ofLiteral(host.text()));
      } else if (condition instanceof ExternalId.Prefix(String parts) && Ascii.isAscii(parts)) {
        texts.add(TextSieve.ofLiteral(parts.toLowerCase(Locale.ROOT)));
      } else if (condition instanceof LinkFilter.WithPrefix(String prefix)
          && prefix.length() > 1
          && Ascii.isAscii(prefix)) {
        // A single letter is in nearly every frame.
        texts.add(TextSieve.ofPrefix(prefix));
      }
    }
    this.positions = new long[texts.isEmpty() ? 0 : ROWS];
  }

  /** Removes the rows whose links cannot match. */
  void narrow(IndexBlock block, BitSet rows) {
    if (texts.isEmpty() || rows.cardinality() < MIN_FRAMES) {
      return;
    }
    Arrays.fill(positions, LinkSource.NOWHERE);
    for (int from = rows.nextSetBit(0), to; from >= 0; from = rows.nextSetBit(to)) {
      to = rows.nextClearBit(from);
      for (int row = from; row < to; row++) {
        positions[row] = source.position(block.number(row));
      }
    }
    for (long number : resolved) {
      if (IndexBlock.firstOf(number) == block.number(0)) {
        positions[(int) (number - block.number(0))] = LinkSource.NOWHERE;
      }
    }
    texts.forEach(text -> text.startBlock(block, rows));
    isolated.clear();
    for (int row = 0; row < ROWS; row++) {
      if (positions[row] == LinkSource.NOWHERE) {
        continue;
      }
      if (readRun(block, row)) {
        searchRun(rows);
      } else {
        isolated.or(run.rows());
      }
    }
    for (int row = isolated.nextSetBit(0); row >= 0; ) {
      row = copyRun(block, row);
      searchRun(rows);
    }
  }

  /**
   * Makes a run of the frames that are stored after that of the row {@code first}. Returns false if
   * they are too few or cannot be read together.
   */
  private boolean readRun(IndexBlock block, int first) {
    long start = positions[first];
    long last = start;
    run.clear();
    run.add(first, 0);
    int skipped = 0;
    for (int row = first + 1; row < ROWS && skipped <= MAX_SKIPPED; row++) {
      long position = positions[row];
      if (isNear(last, position) && position - start <= RawFrameReader.MAX_BYTES) {
        run.add(row, (int) (position - start));
        positions[row] = LinkSource.NOWHERE;
        last = position;
        skipped = 0;
      } else if (position != LinkSource.NOWHERE) {
        skipped++;
      }
    }
    if (run.size() < MIN_FRAMES) {
      return false;
    }
    MemorySegment bytes = source.bytes(start, last);
    // Compaction reuses a segment's positions only after it has moved all of its links.
    if (bytes == null || source.position(block.number(first)) != start) {
      return false;
    }
    run.complete(bytes);
    return true;
  }

  /** Makes a run of isolated frames from a row on, and returns the next such row, or -1. */
  private int copyRun(IndexBlock block, int first) {
    if (!copies.isDirect()) {
      copiedBytes = Arena.ofAuto().allocate(COPY_BYTES);
      copies = copiedBytes.asByteBuffer();
    }
    run.clear();
    copies.clear();
    int row = first;
    for (; row >= 0 && copies.position() < COPY_BYTES / 2; row = isolated.nextSetBit(row + 1)) {
      int offset = copies.position();
      if (source.tryCopy(block.number(row), copies)) {
        run.add(row, offset);
      }
    }
    run.complete(copiedBytes.asSlice(0, copies.position()));
    return row;
  }

  private void searchRun(BitSet rows) {
    BitSet remaining = run.rows();
    texts.forEach(text -> text.retainMatching(run, remaining));
    rows.andNot(run.rows());
    rows.or(remaining);
  }

  private static boolean isNear(long position, long next) {
    return next > position
        && next - position <= MAX_GAP_BYTES
        && Position.ordinal(next) == Position.ordinal(position);
  }
}
