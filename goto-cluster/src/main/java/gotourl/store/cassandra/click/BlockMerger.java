package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Merges a busy link's click blocks after each 15-minute interval ends. Otherwise such a link would
 * accumulate a million blocks a month. If the server stops first, the blocks stay unmerged. Not
 * thread-safe.
 */
final class BlockMerger {

  /**
   * The minimum number of small blocks, for one link and interval, that is worth the reads and the
   * tombstone of a merge. A server that uploads once a minute stays below it.
   */
  static final int MIN_BLOCKS = 20;

  /** The number of clicks from which a block is too large to gain much from a merge. */
  private static final int LARGE_BLOCK = LinkBlock.MAX_CLICKS / 8;

  /**
   * The maximum number of links tracked per 15-minute interval. Busy links are rarely left out,
   * because they are clicked early in each interval.
   */
  private static final int MAX_LINKS = 50_000;

  /** The size limit of a merged block, which matters because queries read several at once. */
  private static final int MAX_BYTES = 3 * LinkBlock.MAX_TEXT_BYTES;

  /** How long to wait after a 15-minute interval ends, so that its last clicks are uploaded. */
  private static final Duration DELAY = Duration.ofMinutes(1);

  /** A timestamp offset that orders a merged block after its inputs but before later deletions. */
  private static final Duration AFTER = Duration.ofMillis(1);

  private record Run(long link, long quarter, UUID journal) {

    static Run of(Block block) {
      BlockKey place = block.key();
      return new Run(place.link(), place.quarter(), place.journal());
    }

    Instant end() {
      return Instant.ofEpochSecond((quarter + 1) * Click.QUARTER_HOUR);
    }
  }

  private final BlockStore store;
  private final InstantSource clock;

  private final Map<Run, RunProgress> runs = new HashMap<>();

  /** The number of small blocks written for one link and interval, and their latest time. */
  private record RunProgress(int blocks, Instant recorded) {

    static RunProgress of(Block block) {
      return new RunProgress(
          block.count().total() < LARGE_BLOCK ? 1 : 0,
          block.recorded().isAfter(block.last()) ? block.recorded() : block.last());
    }

    RunProgress plus(RunProgress other) {
      return new RunProgress(
          blocks + other.blocks, recorded.isAfter(other.recorded) ? recorded : other.recorded);
    }
  }

  BlockMerger(BlockStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  void written(List<Block> blocks) {
    for (Block block : blocks) {
      Run run = Run.of(block);
      if (runs.size() < MAX_LINKS || runs.containsKey(run)) {
        runs.merge(run, RunProgress.of(block), RunProgress::plus);
      }
    }
  }

  /** Merges the blocks of the 15-minute intervals that have ended. */
  void merge() {
    Instant ended = clock.instant().minus(DELAY);
    List<Run> due = runs.keySet().stream().filter(run -> run.end().isBefore(ended)).toList();
    for (Run run : due) {
      RunProgress written = runs.remove(run);
      if (written != null && written.blocks >= MIN_BLOCKS) {
        merge(run, written.recorded.plus(AFTER));
      }
    }
  }

  private void merge(Run run, Instant recorded) {
    List<Block> pending = new ArrayList<>();
    long clicks = 0;
    long bytes = 0;
    for (Block block : store.blocksOfJournal(run.link, run.quarter, run.journal)) {
      if (clicks + block.count().total() > LinkBlock.MAX_CLICKS
          || bytes + block.bytes() > MAX_BYTES) {
        replace(pending, recorded);
        pending.clear();
        clicks = 0;
        bytes = 0;
      }
      pending.add(block);
      clicks += block.count().total();
      bytes += block.bytes();
    }
    replace(pending, recorded);
  }

  private void replace(List<Block> blocks, Instant recorded) {
    if (blocks.size() > 1) {
      List<Click> clicks = new ArrayList<>();
      blocks.forEach(block -> LinkBlock.read(block, clicks::add));
      store.replace(
          LinkBlock.of(blocks.getFirst().key(), recorded, clicks),
          blocks.getLast().key().position());
    }
  }
}
