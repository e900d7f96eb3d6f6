package gotourl.journal;

import gotourl.journal.MappedPages.Mapping;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The readable segments, indexed by ordinal. Any thread may read without a lock. Only the thread
 * that allocated an ordinal may change its segment: the opening thread during recovery, the save
 * loop for new segments, and the maintenance thread for compacted ones.
 */
public final class Segments implements AutoCloseable {

  /**
   * The number of segment slots (ordinals) reserved for startup and compaction. Compaction needs a
   * free slot before it can release other slots. Without this reserve, a full store could not be
   * compacted or opened.
   */
  static final int KEPT_FREE = 64;

  private final AtomicReferenceArray<@Nullable SegmentView> views =
      new AtomicReferenceArray<>(Position.MAX_ORDINALS);

  /** An exclusive upper bound on the ordinals used so far. Writes are guarded by {@link #taken}. */
  private volatile int ordinalsUsed;

  /** The ordinals that are in use. Access is synchronized on this set. */
  private final BitSet taken = new BitSet(Position.MAX_ORDINALS);

  /** The ordinal at which the search for a free one starts. Guarded by {@link #taken}. */
  private int next;

  /** The number of segments dropped so far. It grows before a segment becomes unreadable. */
  private final AtomicLong drops = new AtomicLong();

  /** The mappings that new readers can no longer reach, waiting to be unmapped. */
  private final Queue<Mapping> retired = new ConcurrentLinkedQueue<>();

  /** Returns the header of the segment at this position, or null if it has been dropped. */
  public @Nullable SegmentHeader header(long position) {
    SegmentView view = view(Position.ordinal(position));
    return view == null ? null : view.header();
  }

  public String describe(long position) {
    SegmentHeader header = header(position);
    String file = header == null ? "a dropped segment" : header.fileName();
    int offset = Position.offset(position);
    return "%s: offset %d (0x%x)".formatted(file, offset, offset);
  }

  @Nullable SegmentView view(int ordinal) {
    return views.getAcquire(ordinal);
  }

  /**
   * A snapshot of a readable segment. A sealed segment is mapped completely.
   *
   * @param isSealed whether the segment was sealed when this snapshot was taken. Snapshots of
   *     neighboring segments may have been taken later
   */
  record OpenSegment(SegmentHeader header, int ordinal, long mappedEnd, boolean isSealed) {

    ReplayStart.KnownSegment remembered() {
      return new ReplayStart.KnownSegment(
          ordinal, header.number(), header.generation(), header.salt());
    }
  }

  List<OpenSegment> open() {
    List<OpenSegment> open = new ArrayList<>();
    for (int ordinal = 0; ordinal < ordinalsUsed; ordinal++) {
      SegmentView view = view(ordinal);
      if (view != null) {
        open.add(new OpenSegment(view.header(), ordinal, view.mapped().limit(), view.isSealed()));
      }
    }
    return open;
  }

  /**
   * Returns the segment with this number or its compacted replacement, or null if none exists.
   *
   * <p>While both exist, this is the replacement. Its frames refer to each other by the last number
   * of its range, so the old segment with that number may not have the frame that the caller needs.
   */
  @Nullable OpenSegment covering(long number) {
    while (true) {
      long dropsBefore = drops.get();
      OpenSegment found =
          open().stream()
              .filter(each -> each.header().first() <= number && number <= each.header().number())
              .max(Comparator.comparingLong(each -> each.header().generation()))
              .orElse(null);
      // A pass that overlaps a compaction can miss both the old segment and its replacement.
      if (found != null || drops.get() == dropsBefore) {
        return found;
      }
    }
  }

  /** Reserves an ordinal for a segment that will be set later. Only used during recovery. */
  void reserve(int ordinal) {
    synchronized (taken) {
      markTaken(ordinal);
    }
  }

  private void markTaken(int ordinal) {
    taken.set(ordinal);
    ordinalsUsed = Math.max(ordinalsUsed, ordinal + 1);
  }

  /**
   * Allocates a free ordinal. Released ordinals are reused as late as possible, because a reader
   * may still hold a position that refers to the old segment.
   *
   * @param keptFree the number of ordinals that must remain free afterwards
   */
  int allocate(int keptFree) throws IOException {
    synchronized (taken) {
      if (taken.cardinality() >= Position.MAX_ORDINALS - keptFree) {
        throw new IOException(
            "the limit of " + Position.MAX_ORDINALS + " open segments has been reached");
      }
      int ordinal = taken.nextClearBit(next);
      if (ordinal >= Position.MAX_ORDINALS) {
        ordinal = taken.nextClearBit(0);
      }
      markTaken(ordinal);
      next = ordinal + 1;
      return ordinal;
    }
  }

  void release(int ordinal) {
    synchronized (taken) {
      taken.clear(ordinal);
    }
  }

  /**
   * Publishes this view to readers, and queues the previous view's memory mapping to be unmapped.
   */
  void set(int ordinal, @Nullable SegmentView view) {
    if (view == null) {
      drops.incrementAndGet();
    }
    SegmentView before = views.getAndSet(ordinal, view);
    if (before != null && (view == null || view.mapping() != before.mapping())) {
      retired.add(before.mapping());
    }
    if (view == null) {
      release(ordinal);
    }
  }

  /** Lists all readable segments for a checkpoint (see {@link ReplayStart}). */
  public List<ReplayStart.KnownSegment> remember() {
    return open().stream().map(OpenSegment::remembered).toList();
  }

  int ordinalsUsed() {
    return ordinalsUsed;
  }

  int count() {
    return open().size();
  }

  /** Returns the total size of all segments, excluding the unmapped end of the active one. */
  public long bytes() {
    return open().stream().mapToLong(OpenSegment::mappedEnd).sum();
  }

  void setSealed(Disk disk, int ordinal, SegmentHeader header, String file, long end)
      throws IOException {
    Mapping mapping = new Mapping();
    int bytes = Math.toIntExact(end);
    try {
      set(ordinal, new SegmentView(header, mapping, mapping.map(disk, file, bytes), bytes, null));
    } catch (IOException | RuntimeException e) {
      mapping.close();
      throw e;
    }
  }

  /**
   * Unmaps the memory mappings that new readers can no longer reach. This method must not run on
   * the save loop or on a request thread.
   */
  public void closeRetired() {
    Mapping mapping;
    while ((mapping = retired.poll()) != null) {
      try {
        mapping.close();
      } catch (IllegalStateException e) {
        // A reader is still using this mapping to compute a checksum, so try to unmap it again
        // later.
        retired.add(mapping);
        return;
      }
    }
  }

  /** Unmaps all segments. The caller must ensure that all readers have finished. */
  @Override
  public void close() {
    for (int ordinal = 0; ordinal < ordinalsUsed; ordinal++) {
      set(ordinal, null);
    }
    closeRetired();
  }
}
