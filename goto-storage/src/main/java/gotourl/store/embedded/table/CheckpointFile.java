package gotourl.store.embedded.table;

import gotourl.io.MalformedRecordException;
import gotourl.journal.Disk;
import gotourl.journal.MappedPages;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * The file of a checkpoint (docs/internals/journal.md): blocks, then the {@link CheckpointMap},
 * then a footer that locates the map. It is only a cache of the journal: if it is damaged, it is
 * ignored.
 *
 * <pre>
 *   blocks | map | length of the map u32 | check of the map u32 | magic u64
 * </pre>
 */
public final class CheckpointFile implements AutoCloseable {

  public static final String NAME = "checkpoint";

  public static final String TEMPORARY_SUFFIX = ".tmp";

  /** The names of a complete and of an unfinished checkpoint. */
  public static final List<String> NAMES = List.of(NAME, NAME + TEMPORARY_SUFFIX);

  /**
   * The magic number. Its last byte is the format version, and unknown versions are ignored. It
   * differs from each earlier one in two bits or more.
   */
  public static final long MAGIC = 0x474F544F_43484B0DL;

  /**
   * The magic numbers of versions 0.3.0 to 0.8.0, which have the same layout. Their checkpoints are
   * complete, because they write none if the journal has a frame that they do not understand.
   */
  private static final Set<Long> RELEASED_MAGICS =
      Set.of(0x474F544F_43484B07L, 0x474F544F_43484B08L, 0x474F544F_43484B0BL);

  static final int TRAILER_BYTES = 16;

  /** Thrown if a checkpoint is damaged or was written by another version. */
  public static final class DamagedException extends IOException {
    public DamagedException(String reason) {
      super(reason);
    }
  }

  private final Arena arena;
  private final MemorySegment bytes;
  private final CheckpointMap map;

  private CheckpointFile(Arena arena, MemorySegment bytes, CheckpointMap map) {
    this.arena = arena;
    this.bytes = bytes;
    this.map = map;
  }

  /** Opens the checkpoint file, which must exist, and reads its block map. */
  @SuppressWarnings("MustBeClosedChecker") // The returned object closes the arena.
  public static CheckpointFile open(Disk disk) throws IOException {
    Arena arena = Arena.ofShared();
    try (Disk.Reader reader = disk.open(NAME)) {
      MemorySegment bytes = reader.map(reader.size(), arena);
      return new CheckpointFile(arena, bytes, readMap(bytes));
    } catch (IOException | RuntimeException e) {
      arena.close();
      throw e;
    }
  }

  private static CheckpointMap readMap(MemorySegment bytes) throws DamagedException {
    long size = bytes.byteSize();
    if (size < TRAILER_BYTES) {
      throw new DamagedException("it is too short");
    }
    ByteBuffer trailer = readable(bytes.asSlice(size - TRAILER_BYTES)).asByteBuffer();
    long length = Integer.toUnsignedLong(trailer.getInt());
    int check = trailer.getInt();
    long magic = trailer.getLong();
    boolean isKnown = magic == MAGIC || RELEASED_MAGICS.contains(magic);
    if (!isKnown && magic >>> Byte.SIZE == MAGIC >>> Byte.SIZE) {
      throw new DamagedException("it was written by another version of Goto");
    }
    if (!isKnown || length > size - TRAILER_BYTES) {
      throw new DamagedException("it has no valid footer");
    }
    MemorySegment map = readable(bytes.asSlice(size - TRAILER_BYTES - length, length));
    if (check(map) != check) {
      throw new DamagedException("its map has an invalid checksum");
    }
    try {
      return MalformedRecordException.decoding(
          "a field", () -> CheckpointMap.decode(map.asByteBuffer()));
    } catch (MalformedRecordException e) {
      throw new DamagedException("its map is invalid: " + e.getMessage());
    }
  }

  public CheckpointMap map() {
    return map;
  }

  /** Returns the verified bytes of a block. */
  MemorySegment block(CheckpointMap.Block block) throws DamagedException {
    if (block.offset() < 0
        || block.bytes() < 0
        || block.offset() > bytes.byteSize() - block.bytes()) {
      throw new DamagedException("a block extends beyond the file");
    }
    MemorySegment content = readable(bytes.asSlice(block.offset(), block.bytes()));
    if (check(content) != block.check()) {
      throw new DamagedException(
          "the block at offset %d (0x%x) has an invalid checksum"
              .formatted(block.offset(), block.offset()));
    }
    return content;
  }

  static int check(MemorySegment bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.asByteBuffer());
    return (int) crc.getValue();
  }

  private static MemorySegment readable(MemorySegment bytes) throws DamagedException {
    if (!MappedPages.canBeRead(bytes.asByteBuffer(), 0, Math.toIntExact(bytes.byteSize()))) {
      throw new DamagedException("part of it cannot be read");
    }
    return bytes;
  }

  @Override
  public void close() {
    arena.close();
  }
}
