package gotourl.store.clicks.merge;

import gotourl.store.clicks.column.ClickBlock.LinkCursor;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Merges sorted blocks into a sequence of runs. A run is a range of consecutive rows that belong to
 * one link in one block, without dropped rows. Runs are ordered by link and then by block, so each
 * link's clicks stay in arrival order.
 */
public final class MergeCursor {

  /** Takes the place of a link once an input has no more rows. */
  private static final long EXHAUSTED = Long.MAX_VALUE;

  /** The position in one input. */
  private static final class Source {

    /** Reading runs ahead keeps the code that decodes a block out of the merge's inner loop. */
    private static final int READ_AHEAD = 32;

    private final LinkCursor cursor;
    private final BitSet dropped;
    private final int rows;

    /** The runs that have been read ahead, and the index of the next one. */
    private final long[] links = new long[READ_AHEAD];

    private final int[] starts = new int[READ_AHEAD];
    private final int[] ends = new int[READ_AHEAD];
    private int next = READ_AHEAD;

    /** The next dropped row after those runs, or the number of rows if there is none. */
    private int gap;

    /** The rest of the current run. */
    private int row;

    private int end;

    Source(MergeInput input) {
      this.cursor = input.block().links();
      this.dropped = input.dropped();
      this.rows = input.block().rows();
    }

    /** Advances to the next run, and returns its link. */
    long next() {
      if (next == READ_AHEAD) {
        readAhead();
      }
      row = starts[next];
      end = ends[next];
      return links[next++];
    }

    private void readAhead() {
      int at = end;
      for (int i = 0; i < READ_AHEAD; i++) {
        if (at == gap) {
          at = dropped.nextClearBit(at);
          int found = dropped.nextSetBit(at);
          gap = found < 0 ? rows : found;
        }
        starts[i] = at;
        links[i] = at < rows ? cursor.at(at) : EXHAUSTED;
        at = at < rows ? Math.min(gap, cursor.end(at)) : rows;
        ends[i] = at;
      }
      next = 0;
    }
  }

  private final Source[] sources;

  /** The next link of each input, padded to a power of two. */
  private final long[] links;

  /**
   * A tournament tree whose leaves are the inputs. Node {@code n} holds the winner of the nodes
   * {@code 2n} and {@code 2n + 1}, so node 1 holds the input with the next run.
   */
  private final int[] winners;

  private long link;
  private int input;
  private int from;
  private int count;

  public MergeCursor(List<MergeInput> inputs) {
    this.sources = inputs.stream().map(Source::new).toArray(Source[]::new);
    this.links = new long[Integer.highestOneBit(Math.max(1, 2 * sources.length - 1))];
    this.winners = new int[2 * links.length];
    Arrays.setAll(links, each -> each < sources.length ? sources[each].next() : EXHAUSTED);
    for (int node = winners.length - 1; node > 0; node--) {
      winners[node] = node >= links.length ? node - links.length : winner(node);
    }
  }

  private int winner(int node) {
    int left = winners[2 * node];
    int right = winners[2 * node + 1];
    return links[right] < links[left] ? right : left;
  }

  public boolean hasNext() {
    return links[winners[1]] != EXHAUSTED;
  }

  /** Returns whether the next run belongs to the same link as the current one. */
  boolean hasMoreOfLink() {
    return links[winners[1]] == link;
  }

  /** Advances to the next run, which must exist. A run of more than {@code maxRows} is split. */
  public void next(int maxRows) {
    input = winners[1];
    link = links[input];
    Source source = sources[input];
    from = source.row;
    count = Math.min(maxRows, source.end - from);
    source.row += count;
    if (source.row == source.end) {
      links[input] = source.next();
      for (int node = (links.length + input) >> 1; node > 0; node >>= 1) {
        winners[node] = winner(node);
      }
    }
  }

  public long link() {
    return link;
  }

  /** Returns the index of the run's block. */
  public int input() {
    return input;
  }

  /** Returns the run's first row in its block. */
  public int from() {
    return from;
  }

  public int count() {
    return count;
  }

  /** Returns the row at which the next run of an input starts. */
  int position(int ofInput) {
    return sources[ofInput].row;
  }
}
