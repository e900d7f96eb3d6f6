package gotourl.journal;

import gotourl.journal.MappedPages.Mapping;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * The segment that frames are appended to. Only the journal's writer thread (the save loop) uses
 * this class. Other threads read the published frames through a {@link SegmentView}.
 *
 * <p>{@code durableEnd <= end} always holds, and the two offsets are equal right after a successful
 * sync. After a failed write or sync, the file is closed and never written again.
 */
final class ActiveSegment {

  private final Disk disk;
  private final SegmentHeader header;
  private final Disk.Appender file;
  private final Segments segments;
  private final int ordinal;
  private final Mapping mapping = new Mapping();
  private final TailBuffers tails;

  /**
   * Buffers the segment's bytes from {@link #tailStart} onward. It is allocated for the first
   * batch, because it takes several megabytes and many servers run for a long time without a write.
   */
  private @Nullable ByteBuffer tail;

  private int tailStart = SegmentHeader.BYTES;

  /** The offset of the next frame. */
  private long end = SegmentHeader.BYTES;

  /** The offset up to which the file has been synced. */
  private long durableEnd = SegmentHeader.BYTES;

  /** The checksums of the last frames before {@link #end} and {@link #durableEnd}. */
  private int lastCheck;

  private int durableCheck;

  private ActiveSegment(
      Disk disk,
      SegmentHeader header,
      Disk.Appender file,
      Segments segments,
      int ordinal,
      TailBuffers tails) {
    this.disk = disk;
    this.header = header;
    this.file = file;
    this.segments = segments;
    this.ordinal = ordinal;
    this.tails = tails;
    publish(SegmentView.EMPTY, SegmentView.EMPTY);
  }

  /** Creates the file durably: writes and syncs it, renames it, and syncs the directory. */
  static ActiveSegment create(
      Disk disk, SegmentHeader header, Segments segments, int keptFree, TailBuffers tails)
      throws IOException {
    String name = header.fileName();
    String temporary = name + Journal.TEMPORARY_SUFFIX;
    if (disk.list().contains(temporary)) {
      disk.delete(temporary);
    }
    int ordinal = segments.allocate(keptFree);
    Disk.Appender file = null;
    try {
      file = disk.create(temporary);
      file.append(header.encode());
      file.sync();
      disk.rename(temporary, name);
      disk.sync();
      return new ActiveSegment(disk, header, file, segments, ordinal, tails);
    } catch (IOException | RuntimeException e) {
      segments.release(ordinal);
      try {
        if (file != null) {
          file.close();
        }
      } catch (IOException closing) {
        e.addSuppressed(closing);
      }
      throw e;
    }
  }

  /** Returns the buffer that batches are appended to. */
  ByteBuffer tail() {
    if (tail == null) {
      tail = tails.next();
      publish(SegmentView.EMPTY, tail);
    }
    return tail;
  }

  private void publish(ByteBuffer mapped, ByteBuffer buffered) {
    segments.set(ordinal, new SegmentView(header, mapping, mapped, tailStart, buffered));
  }

  /**
   * Once enough bytes are buffered, memory-maps the file up to its current end and switches to an
   * empty buffer. Readers then get those bytes from the mapping.
   */
  void mapAppended() throws IOException {
    int mappedEnd = Math.toIntExact(end);
    if (!tails.mustMap(mappedEnd - tailStart)) {
      return;
    }
    ByteBuffer mapped = mapping.map(disk, header.fileName(), mappedEnd);
    tail = tails.next();
    tailStart = mappedEnd;
    publish(mapped, tail);
  }

  /** Appends the buffer's unwritten bytes to the file. */
  void write(int newLastCheck) throws IOException {
    int written = Math.toIntExact(end - tailStart);
    int count = tail().position() - written;
    file.append(tail().slice(written, count));
    end += count;
    lastCheck = newLastCheck;
  }

  void sync() throws IOException {
    if (durableEnd != end) {
      file.sync();
      durableEnd = end;
      durableCheck = lastCheck;
    }
  }

  void close() throws IOException {
    file.close();
  }

  /** Limits readers to the first {@code sealedEnd} bytes. A segment without frames is dropped. */
  void seal(long sealedEnd) throws IOException {
    if (sealedEnd == SegmentHeader.BYTES) {
      segments.set(ordinal, null);
    } else {
      segments.setSealed(disk, ordinal, header, header.fileName(), sealedEnd);
    }
  }

  SegmentHeader header() {
    return header;
  }

  int ordinal() {
    return ordinal;
  }

  long end() {
    return end;
  }

  int lastCheck() {
    return lastCheck;
  }

  long durableEnd() {
    return durableEnd;
  }

  int durableCheck() {
    return durableCheck;
  }

  /**
   * Two alternating buffers for the part of the active segment that is not memory-mapped yet.
   * Batches are encoded into the current buffer, and readers read them from that buffer until their
   * range of the file is mapped. The buffers are then swapped. Only the save loop uses this class.
   */
  static final class TailBuffers {

    /**
     * The number of bytes after which the file is remapped. It is large enough to justify the
     * system calls, and small enough to afford two buffers of this size.
     */
    private static final int MAX_MAP_BYTES = 1 << 20;

    /**
     * The minimum number of times that a segment is remapped while it fills up, so that remapping
     * also happens with a small configured segment size.
     */
    private static final int MAPS_PER_SEGMENT = 64;

    private final int mapBytes;
    private final int bufferBytes;
    private final @Nullable ByteBuffer[] buffers = new ByteBuffer[2];
    private int inUse;

    TailBuffers(Journal.Options options) {
      mapBytes = (int) Math.min(MAX_MAP_BYTES, options.maxSegmentBytes() / MAPS_PER_SEGMENT);
      bufferBytes = mapBytes + options.maxBatchBytes() + Frame.MAX_BYTES;
    }

    /** Returns whether this many bytes must be mapped now to make space for another batch. */
    boolean mustMap(int bytes) {
      return bytes > 0 && bytes >= mapBytes;
    }

    /** Switches to the other buffer and returns it empty. */
    ByteBuffer next() {
      inUse ^= 1;
      ByteBuffer next = buffers[inUse];
      if (next == null) {
        next = ByteBuffer.allocateDirect(bufferBytes).order(ByteOrder.LITTLE_ENDIAN);
        buffers[inUse] = next;
      }
      return next.clear();
    }
  }
}
