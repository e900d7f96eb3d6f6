package gotourl.store.clicks.query;

import gotourl.click.ClickFilter;
import gotourl.click.ClickStore.LinkCounter;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.LinkCursor;
import gotourl.store.clicks.column.ClickSnapshot;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Counts each link's matching clicks in one pass, for any number of links.
 *
 * <p>A link appears once in every month, and the receiver has to look up each link that it gets. So
 * the counts are first added up in a table in which link {@code n} has the slot {@code n % size}.
 * If there are more links than slots, a count is passed on early when another link needs its slot.
 */
public final class LinkCountScan {

  private static final int SLOT_BYTES = 2 * Integer.BYTES;

  /** The count at which a slot is emptied, which leaves room for any batch without overflow. */
  private static final int MAX_COUNT = 1 << 30;

  private final LinkCounter counter;

  /** For each slot, its link's number divided by the size of the table. */
  private final int[] quotients;

  private final int[] counts;

  private LinkCountScan(int slots, LinkCounter counter) {
    this.counter = counter;
    this.quotients = new int[slots];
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
    long slots = Math.min(linksEnd, budget.bytes() / 2 / SLOT_BYTES);
    LinkCountScan scan = new LinkCountScan(Math.clamp(slots, 1, MAX_COUNT), counter);
    Periods within = StatisticsScan.within(filter, periods);
    for (ClickBlock block : snapshot.blocks(filter.links())) {
      budget.checkCancelled();
      LinkCursor links = block.links();
      ClickScan.scan(
          block, filter, within, (from, rows, count, _) -> scan.addRows(links, from, rows, count));
    }
    scan.flushAll();
    return counter;
  }

  /** Adds a batch. Consecutive rows usually have the same link, so they are added together. */
  private void addRows(LinkCursor links, int from, int[] rows, int count) {
    int end = 0;
    while (end < count) {
      int start = end++;
      long link = links.at(from + rows[start]);
      while (end < count && links.at(from + rows[end]) == link) {
        end++;
      }
      add(link, end - start);
    }
  }

  private void add(long link, int clicks) {
    if (Orphan.isOrphan(link)) {
      counter.add(link, clicks);
      return;
    }
    int slot = (int) (link % counts.length);
    int quotient = Math.toIntExact(link / counts.length);
    if (quotients[slot] != quotient || counts[slot] >= MAX_COUNT) {
      flush(slot);
      quotients[slot] = quotient;
    }
    counts[slot] += clicks;
  }

  /** Passes the counts on in the order of their links, in which they are looked up fastest. */
  private void flushAll() {
    BitSet used = new BitSet();
    Arrays.stream(quotients).forEach(used::set);
    for (int quotient = used.nextSetBit(0);
        quotient >= 0;
        quotient = used.nextSetBit(quotient + 1)) {
      for (int slot = 0; slot < counts.length; slot++) {
        if (quotients[slot] == quotient) {
          flush(slot);
        }
      }
    }
  }

  private void flush(int slot) {
    if (counts[slot] > 0) {
      counter.add((long) quotients[slot] * counts.length + slot, counts[slot]);
      counts[slot] = 0;
    }
  }
}
