package gotourl.store.embedded;

import static gotourl.store.embedded.IndexBlock.ROWS;

import gotourl.journal.Position;
import gotourl.journal.RawFrameReader;
import gotourl.link.LinkFilter;
import gotourl.link.TargetHostFilter;
import gotourl.link.TextFilter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Rules out the links that cannot contain a filter's texts, by searching the raw bytes of their
 * frames. Links that were added together are stored together, so nearby frames are searched in one
 * pass, including any superseded frames between them. Isolated frames are not searched here,
 * because reading and verifying one is just as fast. Not thread-safe.
 *
 * <p>A match in a frame header or a superseded frame is a false positive, so the caller checks the
 * link. There are no false negatives, because a link's newest frame stores its code, target, title
 * and note as plain text, and the index knows its tags.
 */
final class FrameSearch {
  /**
   * The largest gap allowed between frames that are searched in one pass. Searching through a gap
   * of this size is faster than starting a new pass.
   */
  private static final int MAX_GAP_BYTES = 1024;

  /** The minimum number of frames that justifies a bulk read. */
  static final int MIN_FRAMES = 8;

  private final LinkSource source;
  private final List<TextSieve> texts = new ArrayList<>();

  /** The numbers of the links that match a text whatever their frames contain. */
  private final List<Long> resolved = new ArrayList<>();

  private final long[] positions;
  private final BitSet remaining = new BitSet(0);
  private final BitSet excluded = new BitSet(0);
  private final FrameRun run;

  FrameSearch(LinkSource source, LinkFilter filter) {
    this.source = source;
    for (LinkFilter.Condition condition : filter.conditions()) {
      if (condition instanceof TextFilter text) {
        texts.add(TextSieve.of(text, source.tags()));
        resolved.addAll(text.resolved().keySet());
      } else if (condition instanceof TargetHostFilter host) {
        texts.add(TextSieve.ofLiteral(host.text()));
      }
    }
    this.positions = new long[texts.isEmpty() ? 0 : ROWS];
    this.run = new FrameRun(source, positions);
  }

  /** Removes the rows whose links cannot match. */
  void narrow(IndexBlock block, BitSet rows) {
    if (texts.isEmpty() || rows.cardinality() < MIN_FRAMES) {
      return;
    }
    for (int row = 0; row < ROWS; row++) {
      positions[row] = rows.get(row) ? source.position(block.number(row)) : LinkSource.NOWHERE;
    }
    run.setAccented(block.rows(IndexBlock.Column.MAY_HAVE_ACCENTS));
    texts.forEach(text -> text.startBlock(block, rows));
    excluded.clear();
    int begin = 0;
    while (begin < ROWS) {
      begin = positions[begin] == LinkSource.NOWHERE ? begin + 1 : searchFrom(begin);
    }
    // If compaction has moved a link meanwhile, its old position may have held other bytes.
    BlockCondition.retain(excluded, row -> source.position(block.number(row)) == positions[row]);
    for (long number : resolved) {
      if (IndexBlock.firstOf(number) == block.number(0)) {
        excluded.clear((int) (number - block.number(0)));
      }
    }
    rows.andNot(excluded);
  }

  /** Searches the adjacent frames that start at the row {@code begin}, and returns the next row. */
  private int searchFrom(int begin) {
    remaining.clear();
    remaining.set(begin);
    int frames = 1;
    int last = begin;
    int end = begin + 1;
    for (; end < ROWS; end++) {
      long position = positions[end];
      if (position != LinkSource.NOWHERE) {
        if (!isNear(positions[last], position)
            || position - positions[begin] > RawFrameReader.MAX_BYTES) {
          break;
        }
        remaining.set(end);
        frames++;
        last = end;
      }
    }
    if (frames >= MIN_FRAMES && run.read(begin, last)) {
      excluded.or(remaining);
      texts.forEach(text -> text.retainMatching(run, remaining));
      excluded.andNot(remaining);
    }
    return end;
  }

  private static boolean isNear(long position, long next) {
    return next > position
        && next - position <= MAX_GAP_BYTES
        && Position.ordinal(next) == Position.ordinal(position);
  }
}
