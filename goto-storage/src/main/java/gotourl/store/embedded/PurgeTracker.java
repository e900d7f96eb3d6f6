package gotourl.store.embedded;

import gotourl.journal.Journal;
import gotourl.journal.Position;
import gotourl.journal.SaveLoop;
import gotourl.journal.SealedSegments.SealedSegment;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.table.LinkTable;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Completes purges by selecting segments for compaction. It first selects every segment that may
 * hold older frames of a purged link, and then the segment that holds the link's tombstone. Not
 * thread-safe.
 */
final class PurgeTracker {

  private final LinkTable table;
  private final Journal journal;
  private final SaveLoop saveLoop;
  private final SegmentUsage usage;

  /**
   * The purges that are being completed. Later ones wait for the next pass, because each would
   * restart the search at the newest segment, and the oldest segments might never be reached.
   */
  private Set<Long> pass = new HashSet<>();

  private boolean hasPassed;

  /** Purges that cannot be completed until the journal is repaired. */
  private record Blocked(Set<Long> purges, String reason) {}

  private volatile @Nullable Blocked blocked;

  PurgeTracker(LinkTable table, Journal journal, SaveLoop saveLoop, SegmentUsage usage) {
    this.table = table;
    this.journal = journal;
    this.saveLoop = saveLoop;
    this.usage = usage;
  }

  boolean isEmpty() {
    return table.purging().isEmpty();
  }

  /** Frees what is left of the last pass. Call it only while no purge is pending. */
  void forgetCompleted() {
    if (hasPassed) {
      hasPassed = false;
      pass = new HashSet<>();
      blocked = null;
      usage.forgetPurges();
    }
  }

  /** Returns the reason if all pending purges are waiting for a repair. Thread-safe. */
  Optional<String> obstacle() {
    return Optional.ofNullable(blocked)
        .filter(found -> found.purges.containsAll(table.purging()))
        .map(Blocked::reason);
  }

  /** Returns the next segment to compact, or null if no segment can or needs to be compacted. */
  @Nullable SealedSegment next(List<SealedSegment> all) throws IOException {
    hasPassed = true;
    pass.retainAll(table.purging());
    if (pass.isEmpty()) {
      pass.addAll(table.purging());
    }
    Set<Long> purging = Set.copyOf(pass);
    if (purging.isEmpty() || tryRoll(all, purging)) {
      return null;
    }
    SealedSegment next = select(all, purging);
    if (next == null) {
      pass.clear(); // The rest waits for a repair or for its clicks, and must not block others.
    }
    return next;
  }

  private @Nullable SealedSegment select(List<SealedSegment> all, Set<Long> purging)
      throws IOException {
    long lowest = purging.stream().mapToLong(Long::longValue).min().orElseThrow();
    String unreadable = table.isIntact() ? null : "the journal";
    for (int i = all.size() - 1; i >= 0; i--) {
      SealedSegment each = all.get(i);
      if (!usage.hasSeenPurges(each, purging)) {
        return each;
      }
      if (usage.isExcluded(each)) {
        unreadable = "the segment " + each.header().fileName();
      }
      if (each.header().base() <= lowest) {
        break; // All links in earlier segments have lower numbers.
      }
    }
    // In a damaged journal, older frames may still exist even though none were found.
    if (unreadable == null) {
      forgetOlder(purging);
      return lastOf(all, purging);
    }
    blocked = new Blocked(purging, unreadable + " is damaged; run goto verify for details");
    return null;
  }

  /** Returns the segment with the tombstone of a purged link that has no frames or clicks left. */
  private @Nullable SealedSegment lastOf(List<SealedSegment> all, Set<Long> purging) {
    for (long number : purging) {
      long entry = table.entry(number);
      for (SealedSegment each : all) {
        if (entry != NumberEntry.NONE
            && NumberEntry.olderFrames(entry) == 0
            && !table.purgedWithClicks().contains(number)
            && each.ordinal() == Position.ordinal(NumberEntry.position(entry))) {
          return each;
        }
      }
    }
    return null;
  }

  /** Corrects the counts of older frames, which may be too high after a start from a checkpoint. */
  private void forgetOlder(Set<Long> purging) throws IOException {
    if (purging.stream().allMatch(number -> NumberEntry.olderFrames(table.entry(number)) == 0)) {
      return;
    }
    SaveLoopTask forgetting =
        new SaveLoopTask() {
          @Override
          protected void publish() {
            purging.forEach(table::dropAllOlder);
          }
        };
    runOrThrow(forgetting);
  }

  /** Seals the active segment if it holds a purged link, so that it can be compacted. */
  private boolean tryRoll(List<SealedSegment> all, Set<Long> purging) throws IOException {
    Set<Integer> ordinals = new HashSet<>();
    all.forEach(each -> ordinals.add(each.ordinal()));
    for (long number : purging) {
      long entry = table.entry(number);
      if (entry != NumberEntry.NONE
          && !ordinals.contains(Position.ordinal(NumberEntry.position(entry)))) {
        journal.rollSoon();
        runOrThrow(new SaveLoopTask() {}); // Running an empty task starts the new segment.
        return true;
      }
    }
    return false;
  }

  private void runOrThrow(SaveLoopTask task) throws IOException {
    if (!task.run(saveLoop)) {
      throw new IOException("cannot continue the purge: the save loop rejected the task");
    }
  }
}
