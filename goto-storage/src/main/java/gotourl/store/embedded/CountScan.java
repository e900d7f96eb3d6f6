package gotourl.store.embedded;

import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Total;
import gotourl.store.embedded.BlockSummaries.Summary;
import gotourl.store.embedded.ScanLoop.Search;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Optional;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** Counts the links that pass a filter. It decodes only the links whose frames leave doubt. */
final class CountScan implements Search {

  /** The time after which the count so far is returned as a lower bound. */
  static final Duration TIME_LIMIT = Duration.ofSeconds(1);

  /**
   * The steps that a count takes regardless of the time, which is enough for 16 blocks. The
   * scanning thread has a low priority, so on a busy machine a single step can exceed the limit.
   */
  private static final int MIN_STEPS = 32;

  private final LinkSource source;
  private final BlockSummaries.Walk walk;
  private final LinkFilter filter;
  private final FrameFilter frameFilter;
  private final Optional<ToLongFunction<Summary>> summarized;
  private final BlockScan blocks;
  private final LongSupplier nanos;

  /** The blocks from the last step of the walk whose links have yet to be tested. */
  private final Queue<Summary> unscanned = new ArrayDeque<>();

  private long count;
  private int steps;

  /** The time spent counting, which excludes the turns of other searches. */
  private long spentNanos;

  CountScan(LinkSource source, BlockSummaries summaries, LinkFilter filter, LongSupplier nanos) {
    this.source = source;
    this.walk = summaries.walk(source.preselection(filter));
    this.filter = filter;
    this.frameFilter = FrameFilter.of(filter, source.tags());
    this.summarized = summarized(filter, source.tags());
    this.blocks = new BlockScan(source, filter);
    this.nanos = nanos;
  }

  /** Returns how to get a block's count from its summary, or empty if its links must be read. */
  private static Optional<ToLongFunction<Summary>> summarized(LinkFilter filter, TagTable tags) {
    LinkFilter rest = filter.without(LinkFilter.OtherCode.class);
    if (!filter.has(LinkFilter.OtherCode.class)) {
      return filter.isCountedByTotals()
          ? Optional.of(block -> filter.countByTotals(block.untrashed(), block.archived()))
          : Optional.empty();
    }
    return rest.isCountedByTotals()
        ? Optional.of(
            block -> rest.countByTotals(block.otherCodes().untrashed, block.otherCodes().archived))
        : rest.countedTag()
            .flatMap(tags::number)
            .map(tag -> block -> block.otherCodes().withTag(tag));
  }

  @Override
  public boolean step() {
    if (isComplete() || (steps >= MIN_STEPS && spentNanos > TIME_LIMIT.toNanos())) {
      return false;
    }
    long start = nanos.getAsLong();
    if (unscanned.isEmpty()) {
      walk.step(this::visit);
    } else {
      scan(unscanned.remove());
    }
    spentNanos += nanos.getAsLong() - start;
    steps++;
    return !isComplete();
  }

  private boolean isComplete() {
    return frameFilter.isNever() || (unscanned.isEmpty() && !walk.hasNext());
  }

  private void visit(Summary block) {
    if (summarized.isPresent()) {
      count += summarized.get().applyAsLong(block);
    } else if (!block.isEmpty()
        && frameFilter.overlaps(block.oldestMillis(), block.newestMillis())) {
      unscanned.add(block);
    }
  }

  private void scan(Summary block) {
    BitSet candidates = blocks.candidates(block.first(), block.count(), frameFilter);
    for (int i = candidates.nextSetBit(0); i >= 0; i = candidates.nextSetBit(i + 1)) {
      if (passes(block.first() + i)) {
        count++;
      }
    }
  }

  private boolean passes(long number) {
    if (!filter.canPass(number)) {
      return false;
    }
    return switch (source.match(number, frameFilter)) {
      case YES -> true;
      case NO -> false;
      case MAYBE -> {
        Link link = source.link(number, frameFilter);
        yield link != null && filter.passes(link);
      }
    };
  }

  @Override
  public boolean hasShortSteps() {
    return blocks.hasPreselection();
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

  @Override
  public void close() {
    source.close();
  }
}
