package gotourl.store.embedded.table;

import gotourl.io.MalformedRecordException;
import gotourl.store.embedded.index.LinkKeyIndex;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.index.NumberIndex;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;

/** Loads a checkpoint into an empty table. Large checkpoints are loaded by two threads. */
final class CheckpointLoad {

  /** The checkpoint size at which loading with two threads becomes faster than with one. */
  private static final long BYTES_FOR_TWO = 4L << 20;

  private static final ValueLayout.OfLong WORD = ValueLayout.JAVA_LONG_UNALIGNED;

  private final CheckpointFile file;
  private final LinkKeyIndex index;
  private final NumberIndex numbers;
  private final LongPredicate segmentExists;
  private final boolean allSegmentsExist;
  private final List<CheckpointMap.Block> shards;
  private final AtomicInteger next = new AtomicInteger();
  private boolean hasUnresolved;

  /** Creates the loader. {@code segmentExists} tests whether a position's segment still exists. */
  CheckpointLoad(
      CheckpointFile file,
      LinkKeyIndex index,
      NumberIndex numbers,
      LongPredicate segmentExists,
      boolean allSegmentsExist) {
    this.file = file;
    this.index = index;
    this.numbers = numbers;
    this.segmentExists = segmentExists;
    this.allSegmentsExist = allSegmentsExist;
    this.shards =
        file.map().blocks().stream()
            .filter(block -> block.shard() >= 0 && block.shard() < CheckpointMap.Block.EXTERNAL_IDS)
            .toList();
  }

  /** Loads the checkpoint. Returns whether any entry is {@link NumberEntry#UNRESOLVED}. */
  boolean run() throws IOException {
    long bytes = file.map().blocks().stream().mapToLong(CheckpointMap.Block::bytes).sum();
    if (bytes < BYTES_FOR_TWO) {
      loadNumbers();
      loadShards();
      return hasUnresolved;
    }
    FutureTask<Boolean> other =
        new FutureTask<>(() -> {
          loadNumbers();
          loadShards();
          return true;
        });
    new Thread(other, "goto-load").start();
    try {
      loadShards();
    } finally {
      await(other);
    }
    return hasUnresolved;
  }

  private static void await(FutureTask<Boolean> other) throws IOException {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          other.get();
          return;
        } catch (InterruptedException e) {
          interrupted = true;
        } catch (ExecutionException e) {
          if (e.getCause() instanceof IOException cause) {
            throw cause;
          }
          throw new IllegalStateException(e.getCause());
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void loadNumbers() throws IOException {
    long end = file.map().numbersEnd();
    long[] entries = new long[(int) Math.min(end, NumberCodec.NUMBERS)];
    try {
      for (CheckpointMap.Block block : file.map().blocks()) {
        if (block.shard() == CheckpointMap.Block.NUMBERS) {
          Objects.checkIndex(block.first(), end);
          int count = (int) Math.min(end - block.first(), NumberCodec.NUMBERS);
          NumberCodec.decode(file.block(block).toArray(ValueLayout.JAVA_BYTE), count, entries);
          if (!allSegmentsExist) {
            for (int i = 0; i < count; i++) {
              entries[i] = adopt(entries[i]);
            }
          }
          numbers.load(block.first(), entries, count);
        }
      }
    } catch (IndexOutOfBoundsException | IllegalArgumentException | MalformedRecordException e) {
      throw new CheckpointFile.DamagedException("its link numbers are invalid: " + e);
    }
  }

  /**
   * Returns the entry, marked as unresolved if its segment no longer exists. Its count of earlier
   * versions may be too high, because compaction may have removed some since the checkpoint.
   */
  private long adopt(long entry) {
    if (entry == NumberEntry.NONE || segmentExists.test(NumberEntry.position(entry))) {
      return entry;
    }
    hasUnresolved = true;
    return NumberEntry.at(entry, NumberEntry.UNRESOLVED);
  }

  private void loadShards() throws IOException {
    long[] words = {};
    int at;
    while ((at = next.getAndIncrement()) < shards.size()) {
      CheckpointMap.Block block = shards.get(at);
      MemorySegment content = file.block(block);
      int count = block.bytes() / Long.BYTES;
      if (words.length < count) {
        words = new long[count + count / 8]; // Leave headroom to reuse the buffer for other shards.
      }
      MemorySegment.copy(content, WORD, 0, words, 0, count);
      try {
        index.load(block.shard(), words, allSegmentsExist ? count : retainExisting(words, count));
      } catch (IndexOutOfBoundsException | IllegalArgumentException | IllegalStateException e) {
        throw new CheckpointFile.DamagedException("its key index is invalid: " + e);
      }
    }
  }

  /** Moves the index entries whose segments still exist to the front, and returns their count. */
  private int retainExisting(long[] words, int count) {
    int kept = 0;
    for (int i = 0; i < count; i++) {
      if (segmentExists.test(NumberEntry.position(words[i]))) {
        words[kept++] = words[i];
      }
    }
    return kept;
  }
}
