package gotourl.journal;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Builds a compacted segment in memory and then writes it in one go. The header comes first and
 * contains the end offset, and files are append-only, so all frames must be known before the first
 * write. The segment is built off the heap and is no larger than the segments that it replaces.
 * Only {@link #close} is thread-safe.
 */
public final class CompactedSegment implements AutoCloseable {

  /** The number of bytes per write, which balances the number of writes against memory use. */
  private static final int CHUNK_BYTES = 1 << 20;

  /** Syncing after this many chunks limits how long a concurrent journal sync has to wait. */
  private static final int CHUNKS_PER_SYNC = 4;

  private final SegmentHeader header;
  private final Arena arena = Arena.ofShared();

  /** The frames in order. No frame spans two chunks. */
  private final List<ByteBuffer> chunks = new ArrayList<>();

  private final byte[] frame = new byte[Frame.MAX_BYTES];
  private final CRC32C crc = new CRC32C();
  private long end = SegmentHeader.BYTES;

  /**
   * Creates an empty compacted segment.
   *
   * @param header the segment's header, whose {@link SegmentHeader.Compacted#end} is ignored
   */
  CompactedSegment(SegmentHeader header) {
    if (header.compacted() == null) {
      throw new IllegalArgumentException("segment " + header.number() + " has no generation");
    }
    this.header = header;
  }

  /**
   * Adds a frame whose payload is the first {@code bytes} bytes of an array.
   *
   * @param kind 0 to 127
   * @return the frame's offset
   */
  public long append(int kind, byte[] payload, int bytes) {
    long offset = end;
    int count = Frame.encode(frame, kind, payload, bytes, Frame.mask(header.salt(), offset), crc);
    chunk(count).put(frame, 0, count);
    end += count;
    return offset;
  }

  /** Returns the header. Times and numbers in frames are encoded relative to it. */
  public SegmentHeader header() {
    return header;
  }

  /** Returns the offset of the next frame. */
  public long end() {
    return end;
  }

  /**
   * Creates the file durably. A failure leaves no file behind.
   *
   * @return the header with its end offset filled in
   */
  SegmentHeader write(Disk disk) throws IOException {
    SegmentHeader whole = header.withEnd(end);
    try {
      DiskFiles.write(disk, whole.fileName(), this::appendTo);
      return whole;
    } catch (IOException | RuntimeException e) {
      // The file may have been renamed without a directory sync. Delete it, so that it cannot
      // reappear next to a later compaction of a different range of segments.
      try {
        if (disk.list().contains(whole.fileName())) {
          disk.delete(whole.fileName());
        }
      } catch (IOException deleting) {
        e.addSuppressed(deleting);
      }
      throw e;
    }
  }

  private void appendTo(Disk.Appender file) throws IOException {
    file.append(header.withEnd(end).encode());
    for (int i = 0; i < chunks.size(); i++) {
      file.append(chunks.get(i).duplicate().flip());
      if (i % CHUNKS_PER_SYNC == CHUNKS_PER_SYNC - 1) {
        file.sync();
      }
    }
  }

  @Override
  public void close() {
    arena.close();
  }

  private ByteBuffer chunk(int bytes) {
    if (chunks.isEmpty() || chunks.getLast().remaining() < bytes) {
      chunks.add(arena.allocate(CHUNK_BYTES).asByteBuffer());
    }
    return chunks.getLast();
  }
}
