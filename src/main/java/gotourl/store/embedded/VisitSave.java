package gotourl.store.embedded;

import gotourl.journal.Batch;
import gotourl.link.LinkStore.Charged;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.KeyHash.HashedKey;
import gotourl.store.embedded.LinkTable.Holder.Held;
import gotourl.store.embedded.LinkTable.Holder.Nobody;
import gotourl.store.embedded.LinkTable.Holder.Unreadable;

public final class VisitSave extends StoreSave<Charged> {

  private final LinkDecisions decisions;
  private final HashedKey key;
  private final long number;

  public VisitSave(LinkDecisions decisions, StoreTables tables, HashedKey key, long number) {
    super(tables, RecordCodec.FRAME_OVERHEAD_BYTES, key);
    this.decisions = decisions;
    this.key = key;
    this.number = number;
  }

  @Override
  protected void decide(Batch batch) {
    switch (decisions.holder(key)) {
      case Nobody _ -> decided(new Missing());
      case Unreadable unreadable -> decidedUnreadable(unreadable);
      case Held held
          when held.link().number() != number
              || held.link()
                  .successor()
                  .isPresent() // A previous code has no visit count of its own.
              || tables().links().isInDoubt(number) ->
          decided(new Missing());
      case Held held -> {
        VisitDecisions.Decided counted = decisions.visits().countVisit(batch, held.link());
        change(counted.change());
        decided(counted.outcome());
      }
    }
  }

  @Override
  public Charged unsaved(Unsaved unsaved) {
    return unsaved;
  }
}
