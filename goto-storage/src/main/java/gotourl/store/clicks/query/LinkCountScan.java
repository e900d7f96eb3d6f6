package gotourl.store.clicks.query;

import gotourl.click.ClickFilter;
import gotourl.click.ClickStore.LinkCounter;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.LinkCursor;
import gotourl.store.clicks.column.ClickSnapshot;
import java.util.List;

/**
 * Counts each link's matching clicks, for any number of links.
 *
 * <p>A link appears once in every month, and the receiver has to look up each link that it gets. So
 * the counts are first added up in a table, and then passed on in the order of their links. If the
 * table is too small for all links, it takes one range of links after another. Stored blocks are
 * sorted by link, so a range reads only its own rows of them. Only the recent clicks, whose number
 * is limited, are read again for each range.
 */
public final class LinkCountScan {

  private static final long NO_LINK = Long.MAX_VALUE;

  /** The count at which a slot is emptied, which leaves room for any batch without overflow. */
  private static final int MAX_COUNT = 1 << 30;

  private final ClickFilter filter;
  private final Periods periods;
  private final LinkCounter counter;

  /** The clicks of each link in the current range. */
  private final int[] counts;

  /** The first link of the current range. The range from 0 also includes the orphan visits. */
  private long first;

  /** The lowest link after the current range that has been seen, where the next range starts. */
  private long next;

  private LinkCountScan(ClickFilter filter, Periods periods, int slots, LinkCounter counter) {
    this.filter = filter;
    this.periods = periods;
    this.counter = counter;
    this.counts = new int[slots];
  }

  /**
   * Implements {@link gotourl.click.ClickStore#countByLink}.
   *
   * @param linksEnd the highest link number plus one, which only determines the size of the table
   */
  public static <T extends LinkCounter> T count(
      ClickFilter filter,
      Periods periods,
      ClickSnapshot snapshot,
      long linksEnd,
      T counter,
      QueryBudget budget) {
    int slots = Math.clamp(Math.min(linksEnd, budget.bytes() / 2 / Integer.BYTES), 1, MAX_COUNT);
    // With a single period, the times of a block that lies within it are not read.
    Periods whole = new Periods(new long[] {periods.from(), periods.until()});
    Periods within = StatisticsScan.within(filter, whole);
    List<ClickBlock> blocks =
        snapshot.blocks(filter.links()).stream()
            .filter(block -> ClickScan.overlaps(block, within))
            .toList();
    new LinkCountScan(filter, within, slots, counter).countRanges(blocks, budget);
    return counter;
  }

  private void countRanges(List<ClickBlock> blocks, QueryBudget budget) {
    for (first = 0; first != NO_LINK; first = next) {
      next = NO_LINK;
      for (ClickBlock block : blocks) {
        budget.checkCancelled();
        addBlock(block);
      }
      for (int slot = 0; slot < counts.length; slot++) {
        flush(slot);
      }
    }
  }

  /** Adds the clicks that a block has in the current range. */
  private void addBlock(ClickBlock block) {
    LinkCursor links = block.links();
    if (!block.isSorted()) {
      ClickScan.scan(
          block, filter, periods, (from, rows, count, _) -> addRows(links, from, rows, count));
      return;
    }
    int start = first == 0 ? 0 : firstRow(links, block.rows(), first);
    int end = firstRow(links, block.rows(), first + counts.length);
    if (end < block.rows()) {
      next = Math.min(next, links.at(end));
    }
    ClickScan.Visitor visitor = (from, rows, count, _) -> addRuns(links, from, rows, count);
    ClickScan.scan(block, start, end, filter, periods, visitor);
  }

  /** Returns the first row of a sorted block with this link or a higher one, or else its end. */
  private static int firstRow(LinkCursor links, int rows, long link) {
    int low = 0;
    int high = rows;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (links.at(middle) < link) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private void addRows(LinkCursor links, int from, int[] rows, int count) {
    for (int i = 0; i < count; i++) {
      add(links.at(from + rows[i]), 1);
    }
  }

  /** Adds a batch of a sorted block, in which the rows of each link can be counted together. */
  private void addRuns(LinkCursor links, int from, int[] rows, int count) {
    int end = 0;
    while (end < count) {
      int start = end++;
      long link = links.at(from + rows[start]);
      int runEnd = links.end(from + rows[start]) - from;
      while (end < count && rows[end] < runEnd) {
        end++;
      }
      add(link, end - start);
    }
  }

  private void add(long link, int clicks) {
    if (link >= first + counts.length) {
      next = Math.min(next, link);
    } else if (link >= first) {
      int slot = (int) (link - first);
      counts[slot] += clicks;
      if (counts[slot] >= MAX_COUNT) {
        flush(slot);
      }
    } else if (first == 0 && Orphan.isOrphan(link)) {
      counter.add(link, clicks);
    }
  }

  private void flush(int slot) {
    if (counts[slot] > 0) {
      counter.add(first + slot, counts[slot]);
      counts[slot] = 0;
    }
  }
}
