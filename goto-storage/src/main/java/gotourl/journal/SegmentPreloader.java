package gotourl.journal;

import gotourl.journal.ReplayListener.DamagedRange;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Makes one pass, in small steps, over all segments that existed at startup. This loads their pages
 * into memory before requests need them, and detects damage early. The preloader must run on the
 * thread that deletes compacted segments.
 */
public final class SegmentPreloader {

  private final Segments segments;
  private final Consumer<DamagedRange> found;
  private final CRC32C crc = new CRC32C();
  private final int ordinalsEnd;
  private int ordinal;

  /** The segment that {@link #offset} refers to. Compaction can give its ordinal to another. */
  private @Nullable SegmentHeader segment;

  private int offset;

  /**
   * Creates a preloader for the segments that currently exist. It reports damage to {@code found}.
   */
  public SegmentPreloader(Segments segments, Consumer<DamagedRange> found) {
    this.segments = segments;
    this.found = found;
    this.ordinalsEnd = segments.ordinalsUsed();
  }

  /** Reads roughly the next {@code bytes} bytes. Returns false once all segments are read. */
  public boolean read(int bytes) {
    int left = bytes;
    while (ordinal < ordinalsEnd) {
      SegmentView view = segments.view(ordinal);
      if (view != null && !view.header().equals(segment)) {
        segment = view.header();
        offset = SegmentHeader.BYTES;
      }
      if (view == null || !view.isSealed() || offset >= view.mapped().limit()) {
        ordinal++;
        segment = null;
      } else if (left <= 0) {
        return true;
      } else {
        left -= read(view, left);
      }
    }
    return false;
  }

  private int read(SegmentView view, int bytes) {
    ByteBuffer mapped = view.mapped();
    long salt = view.header().salt();
    int start = offset;
    int end = Math.min(mapped.limit(), offset + bytes);
    // The last frame may extend past the end of this step's range.
    int readEnd = Math.min(mapped.limit(), end + Frame.MAX_BYTES);
    if (!MappedPages.canBeRead(mapped, start, readEnd)) {
      found.accept(
          new DamagedRange(
              view.header().fileName(),
              start,
              end - start,
              "part of this range cannot be read from the disk"));
      offset = end;
      return end - start;
    }
    ByteBuffer readable = mapped.duplicate().order(mapped.order()).limit(readEnd);
    while (offset < end) {
      int frame = Frame.validBytes(readable, offset, Frame.mask(salt, offset), crc);
      offset = frame == 0 ? skipDamage(view, readable) : offset + frame;
    }
    return offset - start;
  }

  /** Returns the offset of the next valid frame, or the end of the readable bytes. */
  private int skipDamage(SegmentView view, ByteBuffer readable) {
    long salt = view.header().salt();
    int next = offset;
    do {
      next++;
    } while (next < readable.limit()
        && Frame.validBytes(readable, next, Frame.mask(salt, next), crc) == 0);
    found.accept(
        new DamagedRange(view.header().fileName(), offset, next - offset, "checksum mismatch"));
    return next;
  }
}
