package gotourl.store.embedded.table;

import gotourl.journal.Disk;
import gotourl.link.LinkState;
import gotourl.store.embedded.table.IndexBlock.Column;
import gotourl.store.embedded.table.IndexBlock.ListColumn;
import gotourl.store.embedded.table.LinkIndex.Content;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.foreign.MemorySegment;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Keeps the blocks of the {@link LinkIndex} in the checkpoint, so that the first list after a start
 * need not read every link. They are loaded on first use, and so do not delay the start.
 *
 * <pre>
 * block   layout | oldest time | newest time | 1 if squeezed | words ...
 * </pre>
 */
final class StoredLinkIndex {
  private static final Logger LOG = System.getLogger(StoredLinkIndex.class.getName());

  /** Increase this number if a column gets another meaning or encoding, but keeps its name. */
  private static final int REVISION = 2;

  /** Blocks with another layout are ignored, and their links are indexed again. */
  private static final long LAYOUT =
      Arrays.deepToString(
              new Object[] {REVISION, Column.values(), ListColumn.values(), LinkState.values()})
          .hashCode();

  private static final int HEAD_WORDS = 4;

  private StoredLinkIndex() {}

  static void write(Content block, CheckpointWriter writer) throws IOException {
    MemorySegment bytes =
        MemorySegment.ofArray(new byte[(HEAD_WORDS + block.words().length) * Long.BYTES]);
    bytes
        .asByteBuffer()
        .asLongBuffer()
        .put(LAYOUT)
        .put(block.oldestMillis())
        .put(block.newestMillis())
        .put(block.isSqueezed() ? 1 : 0)
        .put(block.words());
    writer.block(CheckpointMap.Block.LINK_INDEX, block.first(), block.count(), bytes);
  }

  /**
   * Reads the blocks of the checkpoint that the store has started from. A sweep may have deleted it
   * since. A new one cannot have replaced it, because writing one loads these blocks first.
   */
  static void read(Disk disk, Consumer<Content> blocks) {
    try (CheckpointFile file = CheckpointFile.open(disk)) {
      for (CheckpointMap.Block block : file.map().blocks()) {
        if (block.shard() == CheckpointMap.Block.LINK_INDEX) {
          LongBuffer in = file.block(block).asByteBuffer().asLongBuffer();
          if (in.remaining() > HEAD_WORDS && in.get() == LAYOUT) {
            blocks.accept(decode(block, in));
          }
        }
      }
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "indexing the links again, because the checkpoint cannot be read", e);
    }
  }

  private static Content decode(CheckpointMap.Block block, LongBuffer in) {
    long oldestMillis = in.get();
    long newestMillis = in.get();
    boolean isSqueezed = in.get() != 0;
    long[] words = new long[in.remaining()];
    in.get(words);
    return new Content(block.first(), block.words(), oldestMillis, newestMillis, words, isSqueezed);
  }
}
