package gotourl.store.embedded;

import gotourl.link.CreatedPage;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.store.embedded.BlockSummaries.Summary;
import gotourl.store.embedded.ScanLoop.Search;
import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Finds one page of links in the order of their creation times.
 *
 * <p>The {@link BlockSummaries} give the newest time that each block can contribute. The scan
 * visits the blocks in that order, and stops at the first one that cannot improve the page. If the
 * times roughly follow the link numbers, in either direction, any page reads only a few blocks. If
 * they are shuffled, it reads the time of every link once, but decodes few links.
 */
final class CreatedScan implements Search {

  /** The time after which the search fails. It is enough for tens of millions of shuffled links. */
  static final Duration TIME_LIMIT = Duration.ofSeconds(5);

  private final LinkSource source;
  private final BlockSummaries.Walk walk;
  private final ListRequest listing;
  private final FrameFilter frameFilter;
  private final BlockScan blocks;
  private final CreatedPage page;
  private final Deadline deadline;

  private final Queue<Summary> unscanned =
      new PriorityQueue<>(
          Comparator.comparingLong(this::newestMillis)
              .thenComparingLong(Summary::first)
              .reversed());

  CreatedScan(
      LinkSource source, BlockSummaries summaries, ListRequest listing, LongSupplier nanos) {
    this.source = source;
    this.walk = summaries.walk(source.preselection(listing.filter()));
    this.listing = listing;
    this.frameFilter = FrameFilter.of(listing.filter(), source.tags());
    this.blocks = new BlockScan(source, listing.filter());
    this.page = new CreatedPage(listing);
    this.deadline = new Deadline(TIME_LIMIT, nanos);
  }

  @Override
  public boolean step() {
    if (isComplete() || deadline.hasPassed()) {
      return false;
    }
    if (walk.hasNext()) {
      walk.step(this::visit);
    } else {
      scan(unscanned.remove());
    }
    return !isComplete();
  }

  private boolean isComplete() {
    Summary best = unscanned.peek();
    return frameFilter.isNever()
        || (!walk.hasNext()
            && (best == null || page.end().precedes(newestMillis(best), best.last())));
  }

  private void visit(Summary block) {
    long newest = newestMillis(block);
    if (block.oldestMillis() <= newest && frameFilter.overlaps(block.oldestMillis(), newest)) {
      unscanned.add(block);
    }
  }

  /**
   * Returns the latest creation time that a link of this block can have if it follows the cursor.
   */
  private long newestMillis(Summary block) {
    Cursor from = listing.from();
    if (block.newestMillis() < from.createdMillis()) {
      return block.newestMillis();
    }
    // Math.max prevents an overflow with a forged cursor.
    return block.first() < from.number()
        ? from.createdMillis()
        : Math.max(from.createdMillis(), Long.MIN_VALUE + 1) - 1;
  }

  private void scan(Summary block) {
    FrameFilter filter = filterFor(block, block.last());
    BitSet candidates = blocks.candidates(block.first(), block.count(), filter);
    for (int i = candidates.length() - 1; i >= 0; i = candidates.previousSetBit(i - 1)) {
      long number = block.first() + i;
      Link link = listing.filter().canPass(number) ? source.link(number, filter) : null;
      if (link != null) {
        page.offer(link);
        filter = filterFor(block, number);
      }
    }
  }

  /**
   * Limits the filter to the times at which a link of this block would be on the page, if its
   * number is at most {@code highest}.
   */
  private FrameFilter filterFor(Summary block, long highest) {
    Cursor end = page.end();
    long from = end.createdMillis() + (highest < end.number() ? 1 : 0);
    long newest = newestMillis(block);
    // A limit that excludes nothing would only make the scan read every frame's time.
    return frameFilter.createdBetween(
        from > block.oldestMillis() ? from : Long.MIN_VALUE,
        newest < block.newestMillis() ? newest + 1 : Long.MAX_VALUE);
  }

  @Override
  public boolean hasShortSteps() {
    return blocks.hasPreselection();
  }

  @Override
  public boolean hasCursor() {
    return false;
  }

  @Override
  public Listed page() {
    return isComplete() ? page.page() : new Unlisted(Unlisted.Reason.TIMEOUT, TIME_LIMIT);
  }

  @Override
  public void close() {
    source.close();
  }
}
