package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.store.embedded.record.AuxiliaryTable;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.write.AuxiliarySave.AuxiliaryFrames;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the changes of a small table to the journal. Until the batch is durable, they apply only
 * to a copy, which later saves in the batch see. Only the save loop may use this class.
 */
public abstract class TableRecordWriter<
    T extends AuxiliaryTable<T, R>, R extends JournalRecord.Auxiliary> {

  final Supplier<Instant> now;
  private final T saved;
  private final AuxiliaryFrames frames = new AuxiliaryFrames();

  /** A copy of the table with the current batch's changes, or {@code null} if there are none. */
  private @Nullable T unsaved;

  TableRecordWriter(T saved, Supplier<Instant> now) {
    this.saved = saved;
    this.now = now;
  }

  public final AuxiliaryFrames frames() {
    return frames;
  }

  final void forget() {
    unsaved = null;
  }

  final T table() {
    return unsaved == null ? saved : unsaved;
  }

  final void append(Batch batch, R record) {
    if (unsaved == null) {
      unsaved = saved.copy();
    }
    frames.append(batch, record);
    unsaved.apply(record);
  }
}
