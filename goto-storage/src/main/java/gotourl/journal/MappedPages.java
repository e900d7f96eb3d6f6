package gotourl.journal;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;

/**
 * Checks that the pages of a memory-mapped file can be read. A disk error in a mapped page throws a
 * catchable error in Java code, but crashes the process if it happens inside the native checksum
 * routine. Callers therefore use this class to read the pages before computing a checksum.
 */
public final class MappedPages {

  private static final int PAGE_BYTES = 4096;

  /** This write-only field keeps the JIT compiler from optimizing away the page reads. */
  @SuppressWarnings("UnusedVariable")
  private static byte touched;

  private MappedPages() {}

  /** Loads these bytes into memory and returns whether all of them could be read. */
  public static boolean canBeRead(ByteBuffer mapped, int from, int to) {
    try {
      byte sum = 0;
      for (int at = from; at < to; at += PAGE_BYTES) {
        sum += mapped.get(at);
      }
      if (from < to) {
        sum += mapped.get(to - 1);
      }
      touched = sum;
      return true;
    } catch (InternalError e) {
      return false;
    }
  }

  /**
   * The memory mappings of one file, which are unmapped together. Unmapping briefly pauses all
   * threads, so it never runs on the save loop. A reader that still uses a mapping gets an {@link
   * IllegalStateException} and looks up the frame again.
   */
  static final class Mapping {

    private final Arena arena = Arena.ofShared();

    /** Maps the first {@code bytes} bytes of the file. Those bytes must not change afterwards. */
    ByteBuffer map(Disk disk, String file, int bytes) throws IOException {
      try (Disk.Reader reader = disk.open(file)) {
        return reader.map(bytes, arena).asByteBuffer();
      }
    }

    void close() {
      arena.close();
    }
  }
}
