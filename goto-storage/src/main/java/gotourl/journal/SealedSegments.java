package gotourl.journal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Lists the sealed segments of an open journal, and replaces consecutive ones with a compacted
 * segment. The save loop may seal and create segments concurrently, but only one thread may
 * compact.
 *
 * <p>To compact, call {@link #begin} and add the frames that are still needed. Call {@link
 * #replace} to make the new file readable. Once no index refers to the old segments, call {@link
 * #drop} to delete them. Until then, even after a crash, the old and new files both exist and hold
 * the same links.
 */
public final class SealedSegments {

  private final Disk disk;
  private final UUID journal;
  private final int content;
  private final Segments segments;
  private final RandomGenerator random;

  /** The last compaction generation. A generation is never reused, even after a failure. */
  private long generation;

  /** The file from a failed compaction, which may still exist or reappear after a crash. */
  private @Nullable String leftover;

  SealedSegments(Disk disk, UUID journal, int content, Segments segments, RandomGenerator random) {
    this.disk = disk;
    this.journal = journal;
    this.content = content;
    this.segments = segments;
    this.random = random;
  }

  /** Returns the sealed segments in order, excluding replaced ones. Thread-safe. */
  public List<SealedSegment> list() {
    List<Segments.OpenSegment> live = live();
    List<SealedSegment> sealed = new ArrayList<>();
    for (int i = 0; i + 1 < live.size(); i++) {
      Segments.OpenSegment segment = live.get(i);
      SegmentHeader successor = live.get(i + 1).header();
      // A segment with a successor has been sealed, but this view of it may be older. Such a view
      // maps only part of the segment, and compacting it would lose the remaining frames.
      if (segment.isSealed() && successor.first() == segment.header().number() + 1) {
        sealed.add(
            SealedSegment.of(segment.header(), segment.ordinal(), segment.mappedEnd(), successor));
      }
    }
    return sealed;
  }

  private List<Segments.OpenSegment> live() {
    List<Segments.OpenSegment> all = segments.open();
    all.sort(
        Comparator.comparingLong((Segments.OpenSegment each) -> each.header().first())
            .thenComparingLong(each -> -each.header().number())
            .thenComparingLong(each -> -each.header().generation()));
    List<Segments.OpenSegment> live = new ArrayList<>();
    for (Segments.OpenSegment each : all) {
      // Segment ranges are either nested or disjoint, and the wider or newer segment sorts first.
      // Skip any segment that the previous one covers.
      if (live.isEmpty() || each.header().first() > live.getLast().header().number()) {
        live.add(each);
      }
    }
    return live;
  }

  /** Starts an empty replacement for these consecutive segments. */
  public CompactedSegment begin(List<SealedSegment> run) throws IOException {
    SegmentHeader first = run.getFirst().header();
    SealedSegment last = run.getLast();
    if (leftover != null) {
      for (String left : List.of(leftover, leftover + Journal.TEMPORARY_SUFFIX)) {
        if (disk.list().contains(left)) {
          disk.delete(left);
        }
      }
      disk.sync();
      leftover = null;
    }
    generation = 1 + Math.max(generation, maxGeneration());
    return new CompactedSegment(
        new SegmentHeader(
            content,
            journal,
            last.number(),
            random.nextLong(),
            // Use the first segment's timestamp and base value. They are the lowest of all replaced
            // segments, so the deltas in frames stay small and positive.
            first.epochMillis(),
            first.base(),
            first.previousEnd(),
            first.previousCheck(),
            new SegmentHeader.Compacted(
                generation, first.first(), 0, last.continuedEnd(), last.continuedCheck())));
  }

  private long maxGeneration() {
    return segments.open().stream().mapToLong(each -> each.header().generation()).max().orElse(0);
  }

  /** Writes a compacted segment durably and makes it readable. On failure, nothing changes. */
  public SealedSegment replace(CompactedSegment whole) throws IOException {
    int ordinal = segments.allocate(0);
    boolean isReplaced = false;
    try {
      leftover = whole.header().fileName();
      SegmentHeader header = whole.write(disk);
      long end = whole.end();
      try {
        segments.setSealed(disk, ordinal, header, header.fileName(), end);
      } catch (IOException | RuntimeException e) {
        disk.delete(header.fileName());
        throw e;
      }
      isReplaced = true;
      leftover = null;
      return SealedSegment.of(header, ordinal, end, header);
    } finally {
      if (!isReplaced) {
        segments.release(ordinal);
      }
    }
  }

  /**
   * Returns whether any of the files has bytes after its last valid frame. Such bytes come from a
   * failed write and may belong to any link.
   */
  public boolean hasTrailingBytes(List<SealedSegment> run) throws IOException {
    for (SealedSegment each : run) {
      try (Disk.Reader file = disk.open(each.header().fileName())) {
        if (file.size() > each.end()) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Deletes the replaced segments and makes them unavailable to readers. If this method fails, the
   * caller should call it again.
   */
  public void drop(List<SealedSegment> run) throws IOException {
    Manifest.of(live().stream().map(Segments.OpenSegment::header)).write(disk);
    Set<String> files = Set.copyOf(disk.list());
    for (SealedSegment each : run) {
      String name = each.header().fileName();
      if (files.contains(name)) {
        disk.delete(name);
      }
    }
    disk.sync();
    for (SealedSegment each : run) {
      segments.set(each.ordinal(), null);
    }
  }

  /**
   * A segment that is complete and will never be appended to again.
   *
   * @param ordinal the segment's ordinal in a {@link Position}
   * @param end the end offset of the segment's frames
   * @param continuedEnd the end offset according to the next segment's header
   * @param continuedCheck the checksum of the last frame according to the next segment's header
   */
  public record SealedSegment(
      SegmentHeader header, int ordinal, long end, long continuedEnd, int continuedCheck) {

    static SealedSegment of(SegmentHeader header, int ordinal, long end, SegmentHeader successor) {
      SegmentHeader.Compacted compacted = header.compacted();
      return compacted == null
          ? new SealedSegment(
              header, ordinal, end, successor.previousEnd(), successor.previousCheck())
          : new SealedSegment(
              header, ordinal, end, compacted.continuedEnd(), compacted.continuedCheck());
    }

    /** Returns the first segment number in the range that this segment covers. */
    public long first() {
      return header.first();
    }

    public long number() {
      return header.number();
    }

    /** Returns the total size of the frames, excluding the header. */
    public long bytes() {
      return end - SegmentHeader.BYTES;
    }

    public long begin() {
      return Position.of(ordinal, SegmentHeader.BYTES);
    }

    public long endPosition() {
      return Position.of(ordinal, end);
    }
  }
}
