package gotourl.store.embedded.search;

import gotourl.link.CreatedPage;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.store.embedded.index.PackedLongs;
import gotourl.store.embedded.search.BlockScan.Candidates;
import gotourl.store.embedded.search.ScanLoop.Search;
import gotourl.store.embedded.table.IndexBlock;
import gotourl.store.embedded.table.IndexBlock.Column;
import gotourl.store.embedded.table.LinkIndex;
import gotourl.store.embedded.table.LinkIndex.Entry;
import gotourl.store.embedded.table.LinkSource;
import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Finds one page of links in the order of their creation times.
 *
 * <p>The {@link LinkIndex} gives the newest time that each block can contribute. The scan visits
 * the blocks in that order, and stops at the first one that cannot improve the page. If the times
 * roughly follow the link numbers, in either direction, any page reads only a few blocks. If they
 * are shuffled, it compares the time of every link, but decodes few links.
 */
final class CreatedScan implements Search {
  /** The time after which the search fails. It is enough to search tens of millions of texts. */
  static final Duration TIME_LIMIT = Duration.ofSeconds(5);

  /**
   * The steps that a search takes regardless of the time, which index and scan two million links.
   * The scanning thread has a low priority, so on a busy machine a single step can exceed the
   * limit.
   */
  static final int MIN_STEPS = 4096;

  private final LinkIndex index;
  private final Cursor from;
  private final List<CreatedRange> ranges;
  private final BlockScan blocks;
  private final CreatedPage page;
  private final Deadline deadline;
  private final long end;
  private final Queue<Entry> unscanned =
      new PriorityQueue<>(
          Comparator.comparingLong(this::newestMillis).thenComparingLong(Entry::first).reversed());

  /** The first number whose block has not been considered yet. */
  private long unvisited;

  private int steps;

  CreatedScan(LinkSource source, LinkIndex index, ListRequest listing, LongSupplier nanos) {
    this.index = index;
    this.from = listing.from();
    this.ranges =
        listing.filter().conditions().stream()
            .filter(LinkFilter.CreatedBetween.class::isInstance)
            .map(between -> CreatedRange.of((LinkFilter.CreatedBetween) between))
            .toList();
    this.blocks = new BlockScan(source, listing.filter());
    this.page = new CreatedPage(listing);
    this.deadline = new Deadline(TIME_LIMIT, nanos);
    this.end = source.end();
  }

  @Override
  public boolean step() {
    if (isComplete() || (++steps > MIN_STEPS && deadline.hasPassed())) {
      return false;
    }
    if (unvisited < end) {
      unvisited = index.visit(unvisited, end, this::visit);
    } else {
      scan(unscanned.remove());
    }
    return !isComplete();
  }

  private boolean isComplete() {
    Entry best = unscanned.peek();
    return unvisited >= end
        && (best == null || page.end().precedes(newestMillis(best), best.last()));
  }

  private void visit(Entry block) {
    long newest = newestMillis(block);
    if (block.oldestMillis() <= newest
        && ranges.stream().allMatch(range -> range.overlaps(block.oldestMillis(), newest))) {
      unscanned.add(block);
    }
  }

  /**
   * Returns the latest creation time that a link of this block can have if it follows the cursor.
   */
  private long newestMillis(Entry block) {
    if (block.newestMillis() < from.createdMillis()) {
      return block.newestMillis();
    }
    // Math.max prevents an overflow with a forged cursor.
    return block.first() < from.number()
        ? from.createdMillis()
        : Math.max(from.createdMillis(), Long.MIN_VALUE + 1) - 1;
  }

  /** Offers the newest links first, so that they do not displace each other. */
  private void scan(Entry entry) {
    boolean isCovered =
        page.covers(entry.oldestMillis(), entry.first())
            && page.covers(entry.newestMillis(), entry.last());
    Candidates found =
        blocks.candidates(entry.first(), isCovered ? (_, _) -> {} : this::retainCovered);
    PackedLongs created = found.block.column(Column.CREATED_MILLIS);
    Comparator<Integer> oldestFirst = Comparator.comparingLong(created::get);
    for (int row : found.rows.stream().boxed().sorted(oldestFirst).toList().reversed()) {
      long number = found.block.number(row);
      Link link = page.covers(created.get(row), number) ? blocks.link(number) : null;
      if (link != null) {
        page.offer(link);
      }
    }
  }

  private void retainCovered(IndexBlock block, BitSet rows) {
    PackedLongs created = block.column(Column.CREATED_MILLIS);
    BlockCondition.retain(rows, row -> page.covers(created.get(row), block.number(row)));
  }

  @Override
  public boolean hasShortSteps() {
    return blocks.isIndexed();
  }

  @Override
  public boolean hasCursor() {
    return false;
  }

  @Override
  public Listed page() {
    return isComplete() ? page.page() : new Unlisted(Unlisted.Reason.TIMEOUT, TIME_LIMIT);
  }
}
