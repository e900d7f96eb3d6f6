package gotourl.store.embedded.table;

import gotourl.journal.Disk;
import gotourl.store.embedded.index.LinkKeyIndex;
import gotourl.store.embedded.index.NumberIndex;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Writes the blocks of a checkpoint while the save loop continues. The index entries are therefore
 * not a consistent snapshot, and some may be newer than the checkpoint's journal position.
 * Replaying the journal from that position makes them consistent.
 */
public final class CheckpointWriter implements AutoCloseable {

  /** The buffer is large enough that the cost of write calls is negligible. */
  private static final int BUFFER_BYTES = 1 << 17;

  /** The buffer has an extra eighth of headroom, so that most other shards can reuse it. */
  private static final int HEADROOM_DIVISOR = 8;

  private final Disk.Appender file;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final List<CheckpointMap.Block> blocks = new ArrayList<>();
  private long offset;

  public CheckpointWriter(Disk.Appender file) {
    this.file = file;
  }

  /** Writes the slots that pass a test, in blocks that are numbered from {@code firstShard}. */
  void shards(LinkKeyIndex index, int firstShard, LongPredicate isKept) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment words = MemorySegment.NULL;
      for (int shard = 0; shard < LinkKeyIndex.SHARDS; shard++) {
        int count = index.maxWords(shard) == 0 ? 0 : -1;
        while (count < 0) {
          long bytes = (long) index.maxWords(shard) * Long.BYTES;
          if (words.byteSize() < bytes) {
            words = arena.allocate(bytes + bytes / HEADROOM_DIVISOR, Long.BYTES);
          }
          count = index.dump(shard, words);
        }
        int kept = 0;
        for (int i = 0; i < count; i++) {
          long word = words.getAtIndex(ValueLayout.JAVA_LONG, i);
          if (isKept.test(word)) {
            words.setAtIndex(ValueLayout.JAVA_LONG, kept++, word);
          }
        }
        if (kept > 0) {
          block(firstShard + shard, 0, kept, words.asSlice(0, (long) kept * Long.BYTES));
        }
      }
    }
  }

  void numbers(NumberIndex numbers, long end) throws IOException {
    int capacity = (int) Math.min(NumberCodec.MAX_BLOCK_BYTES, NumberCodec.maxBytes(end));
    ByteBuffer out = ByteBuffer.allocateDirect(capacity);
    for (long first = 0; first < end; first += NumberCodec.NUMBERS) {
      NumberCodec.encode(numbers, first, end, out.clear());
      block(CheckpointMap.Block.NUMBERS, first, 0, MemorySegment.ofBuffer(out.flip()));
    }
  }

  void block(int shard, long first, int words, MemorySegment bytes) throws IOException {
    int count = Math.toIntExact(bytes.byteSize());
    blocks.add(
        new CheckpointMap.Block(shard, first, words, offset, count, CheckpointFile.check(bytes)));
    append(bytes.asByteBuffer());
  }

  public List<CheckpointMap.Block> blocks() {
    return blocks;
  }

  public void finish(CheckpointMap map) throws IOException {
    ByteBuffer bytes = map.encode();
    append(bytes.duplicate());
    ByteBuffer trailer = ByteBuffer.allocate(CheckpointFile.TRAILER_BYTES);
    trailer
        .putInt(bytes.remaining())
        .putInt(CheckpointFile.check(MemorySegment.ofBuffer(bytes)))
        .putLong(CheckpointFile.MAGIC);
    append(trailer.flip());
    flush();
    file.sync();
  }

  private void append(ByteBuffer bytes) throws IOException {
    offset += bytes.remaining();
    if (bytes.remaining() > buffer.remaining()) {
      flush();
    }
    if (bytes.remaining() > buffer.remaining()) {
      file.append(bytes);
    } else {
      buffer.put(bytes);
    }
  }

  private void flush() throws IOException {
    if (buffer.position() > 0) {
      file.append(buffer.flip());
      buffer.clear();
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
