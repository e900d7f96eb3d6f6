package gotourl.store.embedded;

import gotourl.link.DeletedRow;
import gotourl.store.embedded.JournalRecord.RowDeleted;
import gotourl.store.embedded.JournalRecord.RowForgotten;
import gotourl.store.embedded.index.NumberIndex;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The deleted rows, in an off-heap hash table with 32 bytes for each. That is about what the link
 * took in the indexes. One thread writes it (first recovery, then the save loop), and any thread
 * may read it.
 *
 * <p>The first words point to the newest entry of each bucket, and the entries follow. An entry
 * never moves, and is complete before anything points to it, so readers need no lock.
 *
 * <pre>
 * entry   hash | created | number, or 0 once it is forgotten | the bucket's previous entry
 * </pre>
 */
final class DeletedRowTable {

  /** With a million rows, a lookup reads 15 entries. */
  private static final int BUCKETS = 1 << Character.SIZE;

  private static final int CREATED = 1;
  private static final int NUMBER = 2;
  private static final int PREVIOUS = 3;
  private static final int ENTRY_WORDS = 4;

  private static final int CHECKPOINT_ROW_BYTES = Integer.BYTES + 2 * Long.BYTES;
  private static final int CHECKPOINT_BLOCK_BYTES = 4_096 * CHECKPOINT_ROW_BYTES;

  private final NumberIndex words = new NumberIndex();
  private volatile long end = BUCKETS;

  /** Only the writing thread uses this field. */
  private int lastNumber;

  static char bucket(long hash) {
    return (char) (hash >>> (Long.SIZE - Character.SIZE));
  }

  /** Returns an unused number for a new row. Only the writer may call this. */
  int takeNumber() {
    return ++lastNumber;
  }

  List<RowDeleted> find(long hash) {
    List<RowDeleted> found = new ArrayList<>();
    for (long at = words.get(bucket(hash)); at != 0; at = words.get(at + PREVIOUS)) {
      if (words.get(at) == hash && words.get(at + NUMBER) != 0) {
        found.add(read(at));
      }
    }
    return found;
  }

  /** Streams the rows. One that is added or forgotten meanwhile may be missing. */
  Stream<RowDeleted> all() {
    long until = end;
    return LongStream.iterate(BUCKETS, at -> at < until, at -> at + ENTRY_WORDS)
        .mapToObj(this::read)
        .filter(record -> record.number() != 0);
  }

  private RowDeleted read(long at) {
    DeletedRow row = new DeletedRow(words.get(at), words.get(at + CREATED));
    return new RowDeleted((int) words.get(at + NUMBER), row, JournalRecord.NO_TIME);
  }

  /** Applies a record. A checkpoint may already include it. */
  void apply(JournalRecord.OfDeletedRow record) {
    switch (record) {
      case RowDeleted deleted -> {
        if (!isNeeded(deleted)) {
          add(deleted.number(), deleted.row());
        }
      }
      case RowForgotten(int number, char bucket, _) -> {
        for (long at = words.get(bucket); at != 0; at = words.get(at + PREVIOUS)) {
          if (words.get(at + NUMBER) == number) {
            words.put(at + NUMBER, 0);
          }
        }
      }
    }
  }

  private void add(int number, DeletedRow row) {
    long at = end;
    words.put(at, row.hash());
    words.put(at + CREATED, row.created());
    words.put(at + NUMBER, number);
    words.put(at + PREVIOUS, words.get(bucket(row.hash())));
    words.put(bucket(row.hash()), at);
    end = at + ENTRY_WORDS;
    lastNumber = Math.max(lastNumber, number);
  }

  /** Returns whether compaction must keep this record, which it must unless the row is gone. */
  boolean isNeeded(JournalRecord.OfDeletedRow record) {
    if (!(record instanceof RowDeleted(int number, DeletedRow row, _))) {
      return true;
    }
    for (RowDeleted each : find(row.hash())) {
      if (each.number() == number) {
        return true;
      }
    }
    return false;
  }

  /** Writes the rows to a checkpoint while they may still change. */
  void write(CheckpointWriter writer) throws IOException {
    ByteBuffer out = ByteBuffer.allocate(CHECKPOINT_BLOCK_BYTES);
    for (var records = all().iterator(); records.hasNext(); ) {
      RowDeleted record = records.next();
      out.putInt(record.number()).putLong(record.row().hash()).putLong(record.row().created());
      if (!out.hasRemaining() || !records.hasNext()) {
        writer.block(CheckpointMap.Block.DELETED_ROWS, 0, 0, MemorySegment.ofBuffer(out.flip()));
        out.clear();
      }
    }
  }

  /** Loads a checkpoint into the empty table. */
  void load(CheckpointFile file) throws IOException {
    for (CheckpointMap.Block block : file.map().blocks()) {
      if (block.shard() == CheckpointMap.Block.DELETED_ROWS) {
        ByteBuffer in = file.block(block).asByteBuffer();
        while (in.remaining() >= CHECKPOINT_ROW_BYTES) {
          add(in.getInt(), new DeletedRow(in.getLong(), in.getLong()));
        }
      }
    }
  }
}
