package gotourl.store.embedded;

import gotourl.journal.Position;
import gotourl.journal.RawFrameReader;
import gotourl.link.LinkFilter;
import gotourl.link.TargetHostFilter;
import gotourl.link.TextFilter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the links in a block of link numbers that may match a filter, by searching the raw bytes of
 * their frames. Links that were added together are stored together, so nearby frames are searched
 * in one pass, including any superseded frames between them. Isolated frames are not searched here,
 * because reading and verifying one is just as fast.
 *
 * <p>A match in a frame header or a superseded frame is a false positive, so the caller checks the
 * decoded link. There are no false negatives, because a link's newest frame stores its code,
 * target, title and note as plain text, and its tags as numbers.
 */
final class BlockScan {

  /**
   * The number of link numbers per block. A block covers about 100 KB of frames, which takes 30
   * microseconds to search at 3 GB/s. A scan can be stopped between blocks.
   */
  static final int NUMBERS = BlockSummaries.NUMBERS;

  /**
   * The largest gap allowed between frames that are searched in one pass. Searching through a gap
   * of this size is faster than starting a new pass.
   */
  private static final int MAX_GAP_BYTES = 1024;

  /** The minimum number of frames that justifies a bulk read. */
  static final int MIN_FRAMES = 8;

  private final LinkSource source;
  private final @Nullable Preselection preselection;
  private final TextSieve[] texts;
  private final boolean ignoresAccents;

  /** The numbers of the links that match a text whatever their frames contain. */
  private final long[] resolved;

  private final long[] positions = new long[NUMBERS];
  private final long[] positionsNow = new long[NUMBERS];
  private final BitSet candidates = new BitSet(NUMBERS);
  private final BitSet remaining = new BitSet(NUMBERS);
  private final FrameRun run;

  BlockScan(LinkSource source, LinkFilter filter) {
    this.source = source;
    this.preselection = source.preselection(filter);
    this.texts = texts(filter, source.tags());
    this.run = new FrameRun(source, positions);
    this.ignoresAccents = filter.has(TextFilter.class);
    this.resolved =
        filter.conditions().stream()
            .flatMap(each ->
                each instanceof TextFilter text
                    ? text.resolved().keySet().stream()
                    : Stream.<Long>empty())
            .mapToLong(Long::longValue)
            .toArray();
  }

  private static TextSieve[] texts(LinkFilter filter, TagTable tags) {
    List<TextSieve> texts = new ArrayList<>();
    for (LinkFilter.Condition condition : filter.conditions()) {
      if (condition instanceof TextFilter text) {
        texts.add(TextSieve.of(text, tags));
      } else if (condition instanceof TargetHostFilter host) {
        texts.add(TextSieve.ofLiteral(host.text()));
      }
    }
    return texts.toArray(TextSieve[]::new);
  }

  /**
   * Returns the link numbers that must be decoded, relative to {@code first}. The result is valid
   * until the next call.
   *
   * @param count at most {@link #NUMBERS}
   * @param filter the conditions other than texts
   */
  BitSet candidates(long first, int count, FrameFilter filter) {
    if (preselection == null) {
      source.positions(first, count, positions);
      return search(first, count, filter);
    }
    BitSet selected = preselection.numbers(first, count);
    if (selected.cardinality() < MIN_FRAMES) {
      return selected;
    }
    source.positions(first, count, positions);
    for (int i = selected.nextClearBit(0); i < count; i = selected.nextClearBit(i + 1)) {
      positions[i] = LinkSource.NOWHERE;
    }
    selected.and(search(first, count, filter));
    return selected;
  }

  boolean hasPreselection() {
    return preselection != null;
  }

  /** Searches the frames at {@link #positions}. */
  private BitSet search(long first, int count, FrameFilter filter) {
    candidates.clear();
    if (ignoresAccents) {
      run.setAccented(source.accented(first, count));
    }
    for (long number : resolved) {
      if (number >= first && number < first + count) {
        candidates.set((int) (number - first));
      }
    }
    int begin = 0;
    while (begin < count) {
      if (positions[begin] == LinkSource.NOWHERE) {
        begin++;
      } else {
        begin = searchFrom(begin, count, filter);
      }
    }
    if (canExclude(filter)) {
      addMoved(first, count);
    }
    return candidates;
  }

  /** Returns whether a byte search can exclude any link. */
  private boolean canExclude(FrameFilter filter) {
    return texts.length > 0 || !filter.isBroad();
  }

  /**
   * Adds the links that were moved during the search to the candidates, because their old positions
   * may have held another segment's bytes. If a link's position is unchanged, the link was not
   * moved at any point during the search.
   */
  private void addMoved(long first, int count) {
    source.positions(first, count, positionsNow);
    for (int i = 0; i < count; i++) {
      if (positionsNow[i] != positions[i] && positionsNow[i] != LinkSource.NOWHERE) {
        candidates.set(i);
      }
    }
  }

  /** Searches the adjacent frames that start at index {@code begin}, and returns the next index. */
  private int searchFrom(int begin, int count, FrameFilter filter) {
    remaining.clear();
    remaining.set(begin);
    int frames = 1;
    int last = begin;
    int end = begin + 1;
    for (; end < count; end++) {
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
    if (frames >= MIN_FRAMES && canExclude(filter)) {
      ruleOut(begin, last, filter);
    }
    candidates.or(remaining);
    return end;
  }

  private static boolean isNear(long position, long next) {
    return next > position
        && next - position <= MAX_GAP_BYTES
        && Position.ordinal(next) == Position.ordinal(position);
  }

  /** Removes from {@link #remaining} the links in this range whose raw bytes cannot match. */
  private void ruleOut(int begin, int last, FrameFilter filter) {
    if (!run.read(begin, last)) {
      return; // The caller then reads these links one by one.
    }
    for (TextSieve text : texts) {
      text.retainMatching(run, remaining);
    }
    if (!filter.isBroad()) {
      run.retainPassing(filter, remaining);
    }
  }
}
