package gotourl.store.clicks;

import gotourl.journal.Disk;
import gotourl.journal.DiskFiles;
import gotourl.store.clicks.column.AbortCheck;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;

/** Writes a large file in pieces of equal size, syncs it regularly, and stops when asked to. */
final class PacedOutput {

  /** The bytes written between syncs. A single sync at the end could take many seconds. */
  private static final long SYNC_BYTES = 16 << 20;

  /** The size of one write, which takes about 0.1 ms. */
  private static final int WRITE_BYTES = 128 << 10;

  interface Content {
    void writeTo(PacedOutput out) throws IOException;
  }

  private final Disk.Appender file;
  private final ByteBuffer buffer;
  private final AbortCheck stop;
  private long unsynced;

  private PacedOutput(Disk.Appender file, ByteBuffer buffer, AbortCheck stop) {
    this.file = file;
    this.buffer = buffer;
    this.stop = stop;
  }

  /** Writes a file atomically and durably, like {@link DiskFiles#write}. */
  static void writeFile(Disk disk, String name, AbortCheck stop, Content content)
      throws IOException {
    DiskFiles.write(
        disk,
        name,
        file -> {
          try (Arena arena = Arena.ofConfined()) {
            PacedOutput out =
                new PacedOutput(file, arena.allocate(WRITE_BYTES).asByteBuffer(), stop);
            content.writeTo(out);
            out.flush();
          }
        });
  }

  void write(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      int count = Math.min(bytes.remaining(), buffer.remaining());
      buffer.put(buffer.position(), bytes, bytes.position(), count);
      buffer.position(buffer.position() + count);
      bytes.position(bytes.position() + count);
      if (!buffer.hasRemaining()) {
        flush();
      }
    }
  }

  private void flush() throws IOException {
    stop.check();
    unsynced += buffer.flip().remaining();
    file.append(buffer);
    buffer.clear();
    if (unsynced >= SYNC_BYTES) {
      file.sync();
      unsynced = 0;
    }
  }
}
