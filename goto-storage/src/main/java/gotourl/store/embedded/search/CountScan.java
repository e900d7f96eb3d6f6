package gotourl.store.embedded.search;

import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Total;
import gotourl.store.embedded.search.ScanLoop.Search;
import gotourl.store.embedded.table.IndexBlock;
import gotourl.store.embedded.table.LinkSource;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Counts the links that pass a filter. */
final class CountScan implements Search {
  /** The time after which the count so far is returned as a lower bound. */
  static final Duration TIME_LIMIT = Duration.ofSeconds(1);

  /**
   * Regardless of the time, a count goes on until it has scanned this many blocks (two million
   * links) or read {@link #MIN_LINKS_READ} links one by one. The scanning thread has a low
   * priority, so on a busy machine a single step can exceed the limit.
   */
  private static final int MIN_BLOCKS = 2048;

  private static final int MIN_LINKS_READ = 16 * IndexBlock.ROWS;

  private final LinkSource source;
  private final BlockScan blocks;
  private final LongSupplier nanos;
  private final long end;
  private long first;
  private long count;
  private int steps;

  /** The time spent counting, which excludes the turns of other searches. */
  private long spentNanos;

  CountScan(LinkSource source, LinkFilter filter, LongSupplier nanos) {
    this.source = source;
    this.blocks = new BlockScan(source, filter);
    this.nanos = nanos;
    this.end = source.end();
    this.first = source.skipUnused(0);
  }

  @Override
  public boolean step() {
    if (isComplete() || isOverdue()) {
      return false;
    }
    long start = nanos.getAsLong();
    count += blocks.candidates(first, (_, _) -> {}).count();
    first = source.skipUnused(first + IndexBlock.ROWS);
    spentNanos += nanos.getAsLong() - start;
    steps++;
    return !isComplete();
  }

  private boolean isComplete() {
    return first >= end;
  }

  private boolean isOverdue() {
    return spentNanos > TIME_LIMIT.toNanos()
        && (steps >= MIN_BLOCKS || blocks.linksRead() >= MIN_LINKS_READ);
  }

  @Override
  public boolean hasShortSteps() {
    return blocks.isIndexed();
  }

  @Override
  public boolean hasCursor() {
    return false;
  }

  /** Takes short turns, because users wait for pages but not for counts. */
  @Override
  public long turnNanos() {
    return ScanLoop.SHORT_TURN_NANOS;
  }

  @Override
  public Page page() {
    return Page.of(new Total(count, isComplete()));
  }
}
