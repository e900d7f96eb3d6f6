package gotourl.journal;

import gotourl.journal.ReplayListener.LostSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks during a replay that each segment continues the previous one, and collects the ranges that
 * a {@link LossRepair} has to fill.
 */
final class ContinuityCheck {

  /** Receives each lost or invalid segment, in replay order. */
  interface Losses {
    void lost(LostSegment loss) throws IOException;
  }

  /**
   * The state at the end of a replayed segment.
   *
   * @param readEnd the offset at which reading stopped
   * @param end the end offset that the next header should contain
   * @param check the last frame's checksum, which the next header should contain
   * @param hasExtraFrames whether frames follow the expected end, so that the next segment does not
   *     continue this one
   * @param isInvalid whether the file is truncated or misnamed, and must be replaced
   */
  record SegmentEnd(
      SegmentFile file,
      long readEnd,
      long end,
      int check,
      boolean hasExtraFrames,
      boolean isInvalid) {

    LossRepair.RepairRange range(long continuedEnd, int continuedCheck) {
      return LossRepair.RepairRange.of(file, readEnd, continuedEnd, continuedCheck);
    }

    /**
     * Returns whether the given header belongs to the segment that directly continues this one. If
     * this segment's last frame is damaged, the checksum is not compared, because the damage has
     * already been reported.
     */
    boolean isContinuedBy(SegmentHeader header) {
      boolean sameEnd = end == header.previousEnd();
      return file.header().generation() == 0
          ? !hasExtraFrames
              && end <= header.previousEnd()
              && (!sameEnd || check == header.previousCheck())
          : sameEnd && check == header.previousCheck();
    }
  }

  private final Losses losses;
  private final List<LossRepair.RepairRange> ranges = new ArrayList<>();

  /** The gap before the next segment, if segments are missing there. */
  private SegmentChain.Part.@Nullable Gap gap;

  /** The last segment before the gap. */
  private @Nullable SegmentEnd lastEnded;

  ContinuityCheck(Losses losses) {
    this.losses = losses;
  }

  /** Returns the ranges of segments that are missing or must be replaced. */
  List<LossRepair.RepairRange> ranges() {
    return ranges;
  }

  void gap(SegmentChain.Part.Gap found) {
    gap = found;
  }

  void begin(SegmentFile file) throws IOException {
    SegmentHeader header = file.header();
    SegmentEnd previous = lastEnded;
    if (gap != null) {
      close(gap, header.previousEnd(), header.previousCheck(), header.base());
    } else if (previous != null) {
      boolean isContinued = previous.isContinuedBy(header);
      if (!isContinued) {
        losses.lost(
            new LostSegment(
                file.name(),
                "does not continue "
                    + previous.file.name()
                    + "; one of them was swapped or is an older copy",
                SegmentChain.SEGMENT_BYTES));
      }
      if (!isContinued || previous.isInvalid) {
        ranges.add(previous.range(header.previousEnd(), header.previousCheck()));
      }
    }
  }

  void ended(SegmentEnd segment) {
    lastEnded = segment;
  }

  /** Completes the check after the last segment. */
  void end() throws IOException {
    if (gap != null) {
      // The next segment does not exist yet. Its header will describe the previous segment as
      // empty.
      close(gap, SegmentHeader.BYTES, 0, lastEnded == null ? 0 : lastEnded.file.header().base());
    } else {
      replaceLastIfInvalid();
    }
  }

  private void close(SegmentChain.Part.Gap found, long continuedEnd, int continuedCheck, long base)
      throws IOException {
    losses.lost(found.loss());
    replaceLastIfInvalid();
    ranges.add(
        new LossRepair.RepairRange(
            found.first(),
            found.number(),
            base,
            lastEnded == null ? 0 : lastEnded.end,
            lastEnded == null ? 0 : lastEnded.check,
            continuedEnd,
            continuedCheck,
            null,
            0));
    gap = null;
  }

  /** Schedules the previous segment for repair if its file must be replaced. */
  private void replaceLastIfInvalid() {
    if (lastEnded != null && lastEnded.isInvalid) {
      ranges.add(lastEnded.range(lastEnded.end, lastEnded.check));
    }
  }
}
