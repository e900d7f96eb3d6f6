package gotourl.store.embedded.table;

import gotourl.io.TemporaryFile;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link TextBlock}s in an unlinked file. No backup can copy it, and neither a stop nor a
 * crash leaves it behind. After an error, it forgets all blocks. Not thread-safe.
 */
final class TextFile {
  private static final Logger LOG = System.getLogger(TextFile.class.getName());

  /** The free space below which the file is dropped, because the journal may need it. */
  private static final long MIN_FREE_BYTES = 128 << 20;

  private static final ByteBuffer ZEROS = ByteBuffer.allocate(64 << 10);

  /** The place of a block. Its length is 0 once the block has been erased. */
  private record Slot(long offset, int capacity, int length, long checksum) {}

  private final Map<Long, Slot> slots = new HashMap<>();
  private @Nullable Path directory;
  private @Nullable FileChannel file;
  private volatile long end;
  private long usedBytes;
  private boolean hasFailed;

  /** Drops all blocks, and keeps later ones in this directory if there is one. */
  void moveTo(@Nullable Path other) {
    clear();
    directory = other;
  }

  /** Returns the size of the file. Thread-safe. */
  long bytes() {
    return end;
  }

  /** Returns false if the block is missing or damaged. */
  boolean tryRead(long first, TextBlock block) {
    Slot slot = slots.get(first);
    if (file == null || slot == null || slot.length == 0) {
      return false;
    }
    MemorySegment bytes = block.resize(slot.length);
    ByteBuffer buffer = bytes.asByteBuffer();
    try {
      while (buffer.hasRemaining() && file.read(buffer, slot.offset + buffer.position()) > 0) {
        // A read may be incomplete.
      }
      return checksum(bytes) == slot.checksum;
    } catch (IOException e) {
      fail(e);
      return false;
    }
  }

  /** Replaces a block. If the disk is nearly full, the old block is only erased. */
  void write(long first, TextBlock block) {
    erase(first);
    MemorySegment bytes = block.bytes();
    int length = (int) bytes.byteSize();
    Slot old = slots.get(first);
    Slot slot;
    if (old != null && length <= old.capacity) {
      slot = new Slot(old.offset, old.capacity, length, checksum(bytes));
    } else if (freeBytes() > 2 * MIN_FREE_BYTES) {
      slot = new Slot(end, length + length / 16, length, checksum(bytes));
      end += slot.capacity;
    } else {
      return;
    }
    slots.put(first, slot);
    usedBytes += length;
    write(bytes.asByteBuffer(), slot.offset);
  }

  private void write(ByteBuffer bytes, long offset) {
    try {
      if (file == null) {
        file = TemporaryFile.open(Objects.requireNonNull(directory), "search-text");
      }
      while (bytes.hasRemaining()) {
        file.write(bytes, offset + bytes.position());
      }
    } catch (IOException e) {
      fail(e);
    }
  }

  /** Overwrites a block with zeros. */
  void erase(long first) {
    Slot slot = slots.get(first);
    if (slot != null) {
      slots.put(first, new Slot(slot.offset, slot.capacity, 0, 0));
      usedBytes -= slot.length;
      for (int at = 0; at < slot.length && file != null; at += ZEROS.capacity()) {
        write(ZEROS.slice(0, Math.min(ZEROS.capacity(), slot.length - at)), slot.offset + at);
      }
    }
  }

  /** Drops a file that is mostly unused, or whose space is needed. */
  void shrink() {
    if (file != null && (end - usedBytes > usedBytes + (1 << 20) || freeBytes() < MIN_FREE_BYTES)) {
      clear();
    }
  }

  private void clear() {
    FileChannel open = file;
    file = null;
    slots.clear();
    end = usedBytes = 0;
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      fail(e);
    }
  }

  private void fail(IOException e) {
    if (!hasFailed) {
      LOG.log(Level.WARNING, "cannot cache the search text, so searches may be slow: " + e);
    }
    hasFailed = true;
    clear();
  }

  private long freeBytes() {
    return directory == null ? 0 : directory.toFile().getUsableSpace();
  }

  private static long checksum(MemorySegment bytes) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes.asByteBuffer());
    return checksum.getValue();
  }
}
