package gotourl.store.embedded.table;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import gotourl.io.AtomicFile;
import gotourl.store.embedded.table.BlockRevisions.Version;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link TextBlock}s in a file, which it deletes after any error. Not thread-safe.
 *
 * <pre>
 * blocks ... | slots ... | number of slots | checksum of the slots, plus the stamp
 * </pre>
 *
 * <p>Only a stopped server's file has the slots. So a start after a crash finds none, and deletes
 * the file with whatever outdated text it has.
 */
final class SearchTextFile {
  private static final Logger LOG = System.getLogger(SearchTextFile.class.getName());

  /** The free space below which the file is deleted, because the journal may need it. */
  private static final long MIN_FREE_BYTES = 128 << 20;

  private static final int SLOT_BYTES = 2 * Long.BYTES + 4 * Integer.BYTES;
  private static final int FOOTER_BYTES = Integer.BYTES + Long.BYTES;
  private static final ByteBuffer ZEROS = ByteBuffer.allocate(64 << 10);

  /** The place and state of a block. Its length is 0 once the block has been erased. */
  private record Slot(long offset, int capacity, int length, int checksum, Version version) {

    Slot with(int otherLength, Version other) {
      return new Slot(offset, capacity, otherLength, checksum, other);
    }
  }

  private final Path path;
  private final Map<Long, Slot> slots = new HashMap<>();
  private @Nullable FileChannel file;
  private volatile long end;
  private long usedBytes;
  private boolean hasFailed;

  /** Opens the file if it was closed with the same stamp, and otherwise deletes it. */
  SearchTextFile(Path path, long stamp) {
    this.path = path;
    try {
      if (Files.exists(path) && !tryLoad(stamp)) {
        delete();
      }
    } catch (IOException e) {
      fail(e);
    }
  }

  private boolean tryLoad(long stamp) throws IOException {
    file = FileChannel.open(path, READ, WRITE);
    long slotsEnd = file.size() - FOOTER_BYTES;
    if (slotsEnd < 0) {
      return false;
    }
    ByteBuffer footer = read(ByteBuffer.allocate(FOOTER_BYTES), slotsEnd);
    int count = footer.getInt();
    if (count <= 0 || count > slotsEnd / TextBlock.TABLE_BYTES) {
      return false;
    }
    end = slotsEnd - (long) count * SLOT_BYTES;
    ByteBuffer in = read(ByteBuffer.allocate(count * SLOT_BYTES), end);
    if (checksum(in) + stamp != footer.getLong()) {
      return false;
    }
    while (in.hasRemaining()) {
      put(
          in.getLong(),
          new Slot(
              in.getLong(), in.getInt(), in.getInt(), in.getInt(), new Version(0, in.getInt())));
    }
    file().truncate(end);
    return true;
  }

  /** Keeps the blocks for a start with the same stamp. None of them may be outdated. */
  void close(long stamp) {
    ByteBuffer out = ByteBuffer.allocate(slots.size() * SLOT_BYTES + FOOTER_BYTES);
    slots.forEach((first, slot) ->
        out.putLong(first)
            .putLong(slot.offset)
            .putInt(slot.capacity)
            .putInt(slot.length)
            .putInt(slot.checksum)
            .putInt(slot.version.count()));
    int checksum = checksum(out.slice(0, out.position()));
    try (FileChannel open = file) {
      if (open != null) {
        open.force(false); // A power failure must not bring erased text back into a valid file.
        write(out.putInt(slots.size()).putLong(checksum + stamp).flip(), end);
      }
    } catch (IOException e) {
      fail(e);
    }
  }

  /** Returns the size of the file. Thread-safe. */
  long bytes() {
    return end;
  }

  /** Returns whether a block is missing, and can be stored. */
  boolean wants(long first) {
    Slot slot = slots.get(first);
    return (slot == null || slot.length == 0) && !hasFailed && hasRoom();
  }

  /** Reads a block, and returns its version, or null if the block is missing or damaged. */
  @Nullable Version read(long first, TextBlock block) {
    Slot slot = slots.get(first);
    if (slot == null || slot.length == 0) {
      return null;
    }
    try {
      ByteBuffer bytes = read(block.resize(slot.length).asByteBuffer(), slot.offset);
      return checksum(bytes) == slot.checksum ? slot.version : null;
    } catch (IOException e) {
      fail(e);
      return null;
    }
  }

  /** Notes that a stored block also has the texts of this version. */
  void confirm(long first, Version version) {
    slots.computeIfPresent(first, (_, slot) -> slot.with(slot.length, version));
  }

  /** Replaces a block. If the disk is nearly full, the old block may only be erased. */
  void write(long first, Version version, TextBlock block) {
    ByteBuffer bytes = block.bytes().asByteBuffer();
    int length = bytes.remaining();
    try {
      erase(first);
      Slot old = slots.get(first);
      Slot slot =
          old != null && length <= old.capacity
              ? new Slot(old.offset, old.capacity, length, checksum(bytes), version)
              : new Slot(end, length + length / 16, length, checksum(bytes), version);
      if (slot.offset < end || hasRoom()) {
        put(first, slot);
        end = Math.max(end, slot.offset + slot.capacity);
        write(bytes, slot.offset);
      }
    } catch (IOException e) {
      fail(e);
    }
  }

  /** Overwrites the blocks that pass a test with zeros. */
  void eraseIf(BiPredicate<Long, Version> test) {
    try {
      for (Map.Entry<Long, Slot> each : slots.entrySet()) {
        if (test.test(each.getKey(), each.getValue().version)) {
          erase(each.getKey());
        }
      }
    } catch (IOException e) {
      fail(e);
    }
  }

  private void erase(long first) throws IOException {
    Slot slot = slots.get(first);
    if (slot != null) {
      put(first, slot.with(0, slot.version));
      for (int at = 0; at < slot.length; at += ZEROS.capacity()) {
        write(ZEROS.slice(0, Math.min(ZEROS.capacity(), slot.length - at)), slot.offset + at);
      }
    }
  }

  private void put(long first, Slot slot) {
    Slot old = slots.put(first, slot);
    usedBytes += slot.length - (old == null ? 0 : old.length);
  }

  /** Deletes a file that is mostly unused, or whose space is needed. */
  void shrink() {
    if (end > 0 && (end - usedBytes > usedBytes + (1 << 20) || freeBytes() < MIN_FREE_BYTES)) {
      delete();
    }
  }

  void delete() {
    slots.clear();
    end = usedBytes = 0;
    try (FileChannel _ = file) {
      file = null;
      Files.deleteIfExists(path);
    } catch (IOException e) {
      warn(e);
    }
  }

  private void fail(IOException e) {
    warn(e);
    delete();
  }

  private void warn(IOException e) {
    LOG.log(
        hasFailed ? Level.DEBUG : Level.WARNING,
        "cannot use {0}, so searches may be slow: {1}",
        path,
        e);
    hasFailed = true;
  }

  private ByteBuffer read(ByteBuffer into, long offset) throws IOException {
    while (into.hasRemaining()) {
      if (file().read(into, offset + into.position()) < 0) {
        throw new EOFException("the file is truncated");
      }
    }
    return into.flip();
  }

  private void write(ByteBuffer bytes, long offset) throws IOException {
    while (bytes.hasRemaining()) {
      file().write(bytes, offset + bytes.position());
    }
  }

  private FileChannel file() throws IOException {
    if (file == null) {
      file =
          FileChannel.open(
              path, Set.of(CREATE_NEW, READ, WRITE), AtomicFile.permissions(path, "rw-------"));
    }
    return file;
  }

  private boolean hasRoom() {
    return freeBytes() > 2 * MIN_FREE_BYTES;
  }

  private long freeBytes() {
    return path.resolveSibling(".").toFile().getUsableSpace();
  }

  private static int checksum(ByteBuffer bytes) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes.duplicate());
    return (int) checksum.getValue();
  }
}
