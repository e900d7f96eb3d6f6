package gotourl.store.cassandra.click;

import static java.util.Comparator.comparingLong;

import gotourl.click.Click;
import gotourl.click.Orphan;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import gotourl.store.cassandra.click.SumStore.Deletions;
import gotourl.store.clicks.JournalContent.JournalClick;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes clicks as blocks, by link and 15-minute interval. A block's key has the position of its
 * first click, so writing the same clicks again changes nothing.
 *
 * @param isImport whether the clicks count as recorded at the time of {@code clock}
 */
record BlockUploader(
    BlockStore store, Consumer<List<Block>> onWritten, InstantSource clock, boolean isImport) {

  /** The size of the blocks that are encoded before they are written, which limits memory use. */
  private static final int MAX_PENDING_BYTES = 1 << 20;

  /** The age above which a click that may have been imported is assumed to be. */
  private static final Duration MAX_LIVE_AGE = Duration.ofHours(1);

  /** Creates the uploader of a server's journals. */
  BlockUploader(BlockStore store, Consumer<List<Block>> onWritten, InstantSource clock) {
    this(store, onWritten, clock, false);
  }

  /**
   * Writes clicks, which must be in journal order, and returns once they are durable.
   *
   * @param deletions the recent deletions, read after the last click. Their clicks are left out,
   *     because a deletion hides a whole block if it covers the earliest click
   */
  void write(UUID journal, List<JournalClick> clicks, Deletions deletions) {
    List<JournalClick> sorted = new ArrayList<>(clicks);
    sorted.sort(
        comparingLong((JournalClick each) -> each.click().link())
            .thenComparingLong(each -> each.click().quarterHour()));
    List<Block> pending = new ArrayList<>();
    int bytes = 0;
    for (int start = 0; start < sorted.size(); ) {
      int end = start + firstBlockSize(sorted.subList(start, sorted.size()));
      Block block = encode(journal, sorted.subList(start, end), deletions.byLink());
      start = end;
      if (block != null) {
        pending.add(block);
        bytes += block.bytes();
      }
      if (bytes >= MAX_PENDING_BYTES || start == sorted.size()) {
        store.write(pending);
        onWritten.accept(pending);
        if (!isImport) {
          uncover(pending, deletions);
        }
        pending = new ArrayList<>();
        bytes = 0;
      }
    }
  }

  /**
   * Saves the later clicks of blocks that a deletion has hidden which the log does not show. Its
   * time is unknown, so each such block loses one second after another until it is visible.
   */
  private void uncover(List<Block> written, Deletions deletions) {
    Instant loggedSince =
        deletions.isTruncated() ? Instant.MAX : ClickDeletion.loggedSince(clock.instant());
    List<Block> blocks =
        written.stream().filter(block -> block.recorded().isBefore(loggedSince)).toList();
    while (!blocks.isEmpty()) {
      List<Block> divisible =
          blocks.stream().filter(block -> block.last().isAfter(block.recorded())).toList();
      blocks = store.hidden(divisible).stream().map(BlockUploader::withoutFirstSecond).toList();
      if (!blocks.isEmpty()) {
        store.write(blocks);
      }
    }
  }

  private static Block withoutFirstSecond(Block block) {
    List<Click> later =
        LinkBlock.clicks(block).stream()
            .filter(click -> click.time().isAfter(block.recorded()))
            .toList();
    return LinkBlock.of(
        block.key(), Collections.min(later.stream().map(Click::time).toList()), later);
  }

  /** Returns how many of the first clicks form a block. Every attempt must get the same result. */
  private static int firstBlockSize(List<JournalClick> sorted) {
    JournalClick first = sorted.getFirst();
    long link = first.click().link();
    long quarter = first.click().quarterHour();
    List<Click> candidates =
        sorted.stream()
            .limit(LinkBlock.MAX_CLICKS)
            .map(JournalClick::click)
            .takeWhile(click -> click.link() == link && click.quarterHour() == quarter)
            .toList();
    // The writer of a version 0 file may have uploaded it already, without a limit on text.
    return first.isOfVersion0() ? candidates.size() : LinkBlock.fitting(candidates);
  }

  /** Encodes a block without its deleted clicks. Returns null if none is left. */
  private @Nullable Block encode(
      UUID journal, List<JournalClick> clicks, Map<Long, ClickDeletion> deletions) {
    JournalClick first = clicks.getFirst();
    BlockKey key =
        new BlockKey(first.click().link(), first.click().quarterHour(), journal, first.position());
    ClickDeletion deletion = deletions.get(key.link());
    List<JournalClick> left =
        deletion == null
            ? clicks
            : clicks.stream().filter(each -> recorded(each).isAfter(deletion.time())).toList();
    if (left.isEmpty()) {
      return null;
    }
    return LinkBlock.of(
        key,
        Collections.min(left.stream().map(this::recorded).toList()),
        left.stream().map(JournalClick::click).toList());
  }

  /**
   * Returns the time from which a deletion covers a click. An imported click gets the time of its
   * import, whatever its date. Releases up to 0.6.0 imported clicks through the journal.
   */
  private Instant recorded(JournalClick each) {
    Instant time = each.click().time();
    if (!isImport && isOfRedirect(each)) {
      return time;
    }
    Instant now = clock.instant();
    return isImport || time.isBefore(now.minus(MAX_LIVE_AGE)) ? now : time;
  }

  /** Orphan visits have no groups, and neither do the clicks that a busy server only counts. */
  private static boolean isOfRedirect(JournalClick each) {
    Click click = each.click();
    return each.hasGroups()
        || Orphan.isOrphan(click.link())
        || click.equals(Click.withoutDetails(click.link(), click.time()));
  }
}
