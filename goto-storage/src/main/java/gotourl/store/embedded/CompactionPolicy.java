package gotourl.store.embedded;

import gotourl.journal.SealedSegments.SealedSegment;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the sealed segments to compact next. The goal is to use at most 1.5 times the size of the
 * live data on disk, with few small files. Not thread-safe.
 */
record CompactionPolicy(SegmentUsage usage, long segmentBytes) {

  /**
   * The target ratio of live bytes to dead (obsolete) bytes. A ratio of 2 would leave no headroom
   * for data that becomes obsolete during a compaction.
   */
  private static final int LIVE_PER_DEAD = 3;

  /** Even a small store may contain up to a quarter of a segment of obsolete data. */
  private static final int DEAD_DIVISOR = 4;

  /** A compaction must free at least an eighth of the bytes that it reads. */
  private static final int GAIN_DIVISOR = 8;

  /** A segment counts as small if it is less than an eighth of the usual size. */
  private static final int SMALL_DIVISOR = 8;

  /** The number of consecutive small segments (one is left per restart) that triggers a merge. */
  private static final int SMALL_RUN = 8;

  /** The maximum number of segments per compaction, which limits the number of open files. */
  private static final int MAX_RUN = 64;

  /** Returns whether enough of the bytes are obsolete to make a compaction worthwhile. */
  static boolean isWorthwhile(long dead, long bytes) {
    return dead * GAIN_DIVISOR >= bytes;
  }

  /** Returns consecutive small segments to merge, or null if there are too few. */
  @Nullable List<SealedSegment> small(List<SealedSegment> all) {
    int begin = 0;
    long bytes = 0;
    for (int i = 0; i < all.size(); i++) {
      if (!isSmall(all.get(i))) {
        begin = i + 1;
        bytes = 0;
        continue;
      }
      bytes += all.get(i).bytes();
      int count = i + 1 - begin;
      boolean isFull = count == MAX_RUN || bytes * 2 > segmentBytes;
      boolean isEnd = i + 1 == all.size() || !isSmall(all.get(i + 1));
      if (count >= SMALL_RUN && (isFull || isEnd)) {
        return all.subList(begin, i + 1);
      }
    }
    return null;
  }

  private boolean isSmall(SealedSegment each) {
    return each.bytes() * SMALL_DIVISOR < segmentBytes && !usage.isExcluded(each);
  }

  /**
   * Returns the segment with the most dead (obsolete) bytes, together with any adjacent segments
   * that fit into the same compaction. Returns null if there are too few dead bytes overall to need
   * a compaction.
   */
  @Nullable List<SealedSegment> dead(List<SealedSegment> all) {
    int withHistory = usage.withHistory(all);
    long dead = 0;
    long bytes = 0;
    long most = 0;
    int victim = -1;
    for (int i = 0; i < all.size(); i++) {
      long estimate = usage.maxDead(all.get(i), withHistory);
      bytes += all.get(i).bytes();
      dead += estimate;
      if (estimate > most) {
        most = estimate;
        victim = i;
      }
    }
    long deadTolerated = (bytes - dead) / LIVE_PER_DEAD + segmentBytes / DEAD_DIVISOR;
    return dead <= deadTolerated || victim < 0 || !isWorthwhile(most, all.get(victim).bytes())
        ? null
        : around(all, victim, withHistory);
  }

  private List<SealedSegment> around(List<SealedSegment> all, int victim, int withHistory) {
    int from = victim;
    int to = victim + 1;
    long bytes = all.get(victim).bytes();
    while (to < all.size()
        && to - from < MAX_RUN
        && shouldInclude(all.get(to), bytes, withHistory)) {
      bytes += all.get(to++).bytes();
    }
    while (from > 0
        && to - from < MAX_RUN
        && shouldInclude(all.get(from - 1), bytes, withHistory)) {
      bytes += all.get(--from).bytes();
    }
    return all.subList(from, to);
  }

  /**
   * Returns whether to add an adjacent segment to a compaction. The segment must fit into the
   * output, and must be small or contain enough obsolete data.
   */
  private boolean shouldInclude(SealedSegment each, long bytes, int withHistory) {
    return !usage.isExcluded(each)
        && bytes + each.bytes() <= segmentBytes
        && (each.bytes() * 2 <= segmentBytes
            || usage.maxDead(each, withHistory) * DEAD_DIVISOR >= each.bytes());
  }
}
