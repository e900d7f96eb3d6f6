package gotourl.store.embedded;

import gotourl.journal.Position;
import gotourl.journal.SealedSegments.SealedSegment;
import gotourl.store.embedded.table.SupersededBytes;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Records the result of the last read of each sealed segment, and estimates how many of the
 * segment's bytes are now obsolete. Not thread-safe.
 */
final class SegmentUsage {

  /**
   * The retention period is divided by this value to get the interval at which a segment is
   * rechecked for expired link versions.
   */
  private static final int RECHECK_DIVISOR = 16;

  private static final long MIN_AGEING_MILLIS = TimeUnit.HOURS.toMillis(1);

  /**
   * A snapshot taken when compaction starts reading a group of segments. Changes made after the
   * snapshot are added to the results of the read.
   *
   * @param superseded the superseded bytes of each segment being read
   * @param supersededTotal the superseded bytes of all segments
   * @param purging the links that were being purged
   */
  record Start(List<Long> superseded, long supersededTotal, Set<Long> purging) {}

  private record Measurement(
      long salt,
      boolean isExcluded,
      SegmentRewrite.Usage found,
      long supersededThen,
      long supersededTotalThen,
      long atMillis,
      Set<Long> purgesSeen) {}

  private final SupersededBytes superseded;
  private final Retention retention;
  private final InstantSource clock;

  /** The last measurement of each segment, indexed by ordinal. */
  private final @Nullable Measurement[] measures = new Measurement[Position.MAX_ORDINALS];

  SegmentUsage(SupersededBytes superseded, Retention retention, InstantSource clock) {
    this.superseded = superseded;
    this.retention = retention;
    this.clock = clock;
  }

  Start start(List<SealedSegment> run, Set<Long> purging) {
    return new Start(
        run.stream().map(each -> superseded.of(each.ordinal())).toList(),
        superseded.total(),
        Set.copyOf(purging));
  }

  /** Records the dead and retained bytes found in a segment that was read but not rewritten. */
  void read(Start start, int index, SealedSegment segment, SegmentRewrite.Usage found) {
    put(segment, false, found, start.superseded.get(index), start);
  }

  /**
   * Excludes a segment from compaction until the next restart. If it was read together with others,
   * it may be intact, so purges still try it alone.
   */
  void exclude(Start start, int index, SealedSegment segment) {
    Set<Long> tried = start.superseded.size() == 1 ? start.purging : Set.of();
    Start seen = new Start(start.superseded, start.supersededTotal, tried);
    put(segment, true, SegmentRewrite.Usage.NOTHING, start.superseded.get(index), seen);
  }

  void compacted(Start start, SealedSegment segment, long history) {
    superseded.clear(segment.ordinal());
    put(segment, false, new SegmentRewrite.Usage(0, history), 0, start);
  }

  private void put(
      SealedSegment segment,
      boolean isExcluded,
      SegmentRewrite.Usage found,
      long supersededThen,
      Start start) {
    measures[segment.ordinal()] =
        new Measurement(
            segment.header().salt(),
            isExcluded,
            found,
            supersededThen,
            start.supersededTotal,
            clock.millis(),
            start.purging);
  }

  /** Discards the statistics of a deleted segment, because its ordinal may be reused. */
  void forget(SealedSegment segment) {
    superseded.clear(segment.ordinal());
    measures[segment.ordinal()] = null;
  }

  boolean isExcluded(SealedSegment segment) {
    Measurement known = of(segment);
    return known != null && known.isExcluded;
  }

  /** Returns whether the last read of the segment took all these purges into account. */
  boolean hasSeenPurges(SealedSegment segment, Set<Long> purging) {
    Measurement known = of(segment);
    return known != null && known.purgesSeen.containsAll(purging);
  }

  /** Frees the numbers of the purges that the segments have seen, once all are complete. */
  void forgetPurges() {
    for (int i = 0; i < measures.length; i++) {
      Measurement known = measures[i];
      if (known != null && !known.purgesSeen.isEmpty()) {
        measures[i] =
            new Measurement(
                known.salt,
                known.isExcluded,
                known.found,
                known.supersededThen,
                known.supersededTotalThen,
                known.atMillis,
                Set.of());
      }
    }
  }

  /** Returns the number of segments that hold retained earlier versions. */
  int withHistory(List<SealedSegment> all) {
    int count = 0;
    for (SealedSegment each : all) {
      Measurement known = of(each);
      count += known != null && known.found.history() > 0 ? 1 : 0;
    }
    return count;
  }

  /**
   * Returns an upper bound for the dead bytes in a segment. It includes the dead bytes found by the
   * last read, the bytes superseded since then, and earlier link versions that may have expired.
   *
   * @param withHistory the number of segments across which expired versions may be spread
   */
  long maxDead(SealedSegment segment, int withHistory) {
    Measurement known = of(segment);
    if (known == null) {
      return Math.min(superseded.of(segment.ordinal()), segment.bytes());
    }
    if (known.isExcluded) {
      return 0;
    }
    long since = superseded.of(segment.ordinal()) - known.supersededThen;
    long history = known.found.history();
    // Each superseded frame may cause an older version in another segment to expire.
    long outnumbered = (superseded.total() - known.supersededTotalThen) / (1 + withHistory);
    long ageingMillis = Math.max(MIN_AGEING_MILLIS, retention.age().toMillis() / RECHECK_DIVISOR);
    boolean hasAged = clock.millis() - known.atMillis >= ageingMillis;
    long over = hasAged ? history : Math.min(history, outnumbered);
    return Math.min(known.found.dead() + since + over, segment.bytes());
  }

  private @Nullable Measurement of(SealedSegment segment) {
    Measurement known = measures[segment.ordinal()];
    return known != null && known.salt == segment.header().salt() ? known : null;
  }
}
