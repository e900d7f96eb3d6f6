package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.LinkStore.Charged;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.record.LinkKeyHash.HashedKey;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.LinkTable.Holder.Held;
import gotourl.store.embedded.table.LinkTable.Holder.Nobody;
import gotourl.store.embedded.table.LinkTable.Holder.Unreadable;
import gotourl.store.embedded.table.StoreTables;

public final class VisitSave extends StoreSave<Charged> {

  private final LinkRecordWriter recordWriter;
  private final HashedKey key;
  private final long number;
  private final int count;

  public VisitSave(
      LinkRecordWriter recordWriter, StoreTables tables, HashedKey key, long number, int count) {
    super(tables, RecordCodec.FRAME_OVERHEAD_BYTES, key);
    this.recordWriter = recordWriter;
    this.key = key;
    this.number = number;
    this.count = count;
  }

  @Override
  protected void decide(Batch batch) {
    switch (recordWriter.holder(key)) {
      case Nobody _ -> decided(new Missing());
      case Unreadable _ -> decidedUnreadable();
      case Held held
          when held.link().number() != number
              || held.link()
                  .successor()
                  .isPresent() // A previous code has no visit count of its own.
              || tables().links().isInDoubt(number) ->
          decided(new Missing());
      case Held held -> {
        VisitRecordWriter.Decided counted =
            recordWriter.visits().countVisits(batch, held.link(), count);
        change(counted.change());
        decided(counted.outcome());
      }
    }
  }

  @Override
  public Charged unsaved(Unsaved unsaved) {
    return unsaved;
  }

  /** A link with a visit limit keeps redirecting while the server catches up with its replica. */
  @Override
  protected boolean isChange() {
    return false;
  }
}
