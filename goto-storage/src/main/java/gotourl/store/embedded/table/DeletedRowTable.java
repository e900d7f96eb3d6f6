package gotourl.store.embedded.table;

import gotourl.link.DeletedRow;
import gotourl.store.embedded.index.LinkKeyIndex;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.JournalRecord.RowDeleted;
import gotourl.store.embedded.record.JournalRecord.RowForgotten;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The deleted rows by number and by hash, in about 35 bytes each off the heap. One thread writes it
 * (first recovery, then the save loop), and any thread may read it.
 *
 * <p>A row's number selects three words. The last one is set after the others and cleared before
 * them, so readers need no lock.
 *
 * <pre>
 * row   hash | created | 1 unless it is forgotten
 * </pre>
 */
public final class DeletedRowTable {

  private static final int HASH = 0;
  private static final int CREATED = 1;
  private static final int IS_PRESENT = 2;
  private static final long ROW_WORDS = 3;

  private static final int CHECKPOINT_ROW_BYTES = Integer.BYTES + 2 * Long.BYTES;
  private static final int CHECKPOINT_BLOCK_BYTES = 4_096 * CHECKPOINT_ROW_BYTES;

  private final NumberIndex words = new NumberIndex();
  private final LinkKeyIndex numbersByHash = new LinkKeyIndex();
  private volatile int lastNumber;

  /** Returns an unused number for a new row. Only the writer may call this. */
  public int takeNumber() {
    int number = lastNumber + 1;
    lastNumber = number;
    return number;
  }

  public List<RowDeleted> find(long hash) {
    List<RowDeleted> found = new ArrayList<>();
    long _ =
        numbersByHash.find(
            hash,
            number -> {
              read((int) number).filter(each -> each.row().hash() == hash).ifPresent(found::add);
              return false;
            });
    return found;
  }

  /** Streams the rows. One that is added or forgotten meanwhile may be missing. */
  public Stream<RowDeleted> all() {
    return IntStream.rangeClosed(1, lastNumber).mapToObj(this::read).flatMap(Optional::stream);
  }

  private Optional<RowDeleted> read(int number) {
    long at = number * ROW_WORDS;
    if (words.get(at + IS_PRESENT) == 0) {
      return Optional.empty();
    }
    DeletedRow row = new DeletedRow(words.get(at + HASH), words.get(at + CREATED));
    return words.get(at + IS_PRESENT) == 0
        ? Optional.empty()
        : Optional.of(new RowDeleted(number, row, JournalRecord.NO_TIME));
  }

  /** Applies a record. A checkpoint may already include it. */
  void apply(JournalRecord.OfDeletedRow record) {
    switch (record) {
      case RowDeleted(int number, DeletedRow row, _) -> put(number, row);
      case RowForgotten(int number, _) -> forget(number);
    }
  }

  private void put(int number, DeletedRow row) {
    forget(number);
    long at = number * ROW_WORDS;
    words.put(at + HASH, row.hash());
    words.put(at + CREATED, row.created());
    words.put(at + IS_PRESENT, 1);
    numbersByHash.add(row.hash(), number);
    if (number > lastNumber) {
      lastNumber = number;
    }
  }

  private void forget(int number) {
    long at = number * ROW_WORDS;
    if (words.get(at + IS_PRESENT) != 0) {
      boolean _ = numbersByHash.remove(words.get(at + HASH), number);
      words.put(at + IS_PRESENT, 0);
      words.put(at + CREATED, 0);
      words.put(at + HASH, 0);
    }
  }

  /** Returns whether compaction must keep this record, which it must unless the row is gone. */
  boolean isNeeded(JournalRecord.OfDeletedRow record) {
    return !(record instanceof RowDeleted(int number, DeletedRow row, _))
        || read(number).filter(present -> present.row().equals(row)).isPresent();
  }

  /** Writes the rows to a checkpoint while they may still change. */
  public void write(CheckpointWriter writer) throws IOException {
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
          put(in.getInt(), new DeletedRow(in.getLong(), in.getLong()));
        }
      }
    }
  }
}
