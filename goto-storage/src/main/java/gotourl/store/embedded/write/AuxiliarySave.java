package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.record.AuxiliaryCodec;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.table.LinkChange;
import gotourl.store.embedded.table.LinkChange.PlacedRecord;
import gotourl.store.embedded.table.StoreTables;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A save that writes auxiliary records and changes no link. */
public final class AuxiliarySave<O> extends StoreSave<O> {

  private final AuxiliaryFrames frames;
  private final Function<Batch, O> decision;
  private final Function<Unsaved, O> onUnsaved;

  /**
   * Creates a save.
   *
   * @param decision appends the records to {@code frames} and returns the outcome
   * @param onUnsaved returns the outcome if the save fails
   */
  public AuxiliarySave(
      StoreTables tables,
      int maxBytes,
      AuxiliaryFrames frames,
      Function<Batch, O> decision,
      Function<Unsaved, O> onUnsaved) {
    super(tables, maxBytes);
    this.frames = frames;
    this.decision = decision;
    this.onUnsaved = onUnsaved;
  }

  @Override
  protected void decide(Batch batch) {
    frames.begin();
    decided(decision.apply(batch));
    change(frames.change());
  }

  @Override
  public O unsaved(Unsaved unsaved) {
    return onUnsaved.apply(unsaved);
  }

  /** Appends the current save's auxiliary records to its batch. Only the save loop may use it. */
  public static final class AuxiliaryFrames {

    private final ByteBuffer payload = ByteBuffer.allocate(AuxiliaryCodec.maxBytes());
    private final List<PlacedRecord> records = new ArrayList<>();

    /** Starts a new save and discards any records left by a failed one. */
    void begin() {
      records.clear();
    }

    public void append(Batch batch, JournalRecord.Auxiliary record) {
      payload.clear();
      int kind = AuxiliaryCodec.encode(payload, batch.segment().epochMillis(), record);
      long position = batch.append(kind, payload.array(), payload.position());
      records.add(new PlacedRecord(record, position));
    }

    boolean isEmpty() {
      return records.isEmpty();
    }

    LinkChange.Recorded change() {
      return new LinkChange.Recorded(List.copyOf(records));
    }
  }
}
