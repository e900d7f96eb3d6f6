package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.CodeChangeRules;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Removed;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.record.DeletedRowCodec;
import gotourl.store.embedded.record.LinkKeyHash.HashedKey;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.LinkTable.Holder.Held;
import gotourl.store.embedded.table.LinkTable.Holder.Nobody;
import gotourl.store.embedded.table.LinkTable.Holder.Unreadable;
import gotourl.store.embedded.table.SimilarCodes;
import gotourl.store.embedded.table.StoreTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Deletes a link and its previous codes. A purge also erases their frames from disk. If the code is
 * itself a previous code, only that code is deleted, and its link keeps its clicks and versions.
 */
public final class RemoveSave extends StoreSave<Removed> {

  private final LinkRecordWriter recordWriter;
  private final HashedKey key;
  private final int version;
  private final boolean purges;
  private final List<? extends StoreSave<?>> rows;
  private final SimilarCodes.@Nullable Entry similar;
  private final OtherCodes otherCodes;
  private @Nullable Link gone;

  /** An application can no longer name a deleted link, so it could never have its data erased. */
  private boolean erasesHistory;

  /** How this save handles the other codes of the same link. */
  private enum OtherCodes {
    /** The link had no other codes when the save was queued, so no space is reserved for them. */
    NONE,
    CHANGED,
    /** This is a nested save, and the enclosing save handles the other codes. */
    LEFT
  }

  private final List<StoreSave<?>> others = new ArrayList<>();

  /** Creates a save. {@code rows} add the link's deleted rows, if the link is indeed deleted. */
  public RemoveSave(
      LinkRecordWriter recordWriter,
      StoreTables tables,
      HashedKey key,
      int version,
      boolean purges,
      List<? extends StoreSave<?>> rows) {
    this(
        recordWriter,
        tables,
        key,
        version,
        purges,
        rows,
        MoveSave.hasOtherCodes(tables, key) ? OtherCodes.CHANGED : OtherCodes.NONE);
  }

  private RemoveSave(
      LinkRecordWriter recordWriter,
      StoreTables tables,
      HashedKey key,
      int version,
      boolean purges,
      List<? extends StoreSave<?>> rows,
      OtherCodes otherCodes) {
    super(
        tables,
        maxBytes(key.key(), "")
            + rows.size() * DeletedRowCodec.MAX_FRAME_BYTES
            + (purges ? RecordCodec.FRAME_OVERHEAD_BYTES : 0)
            + (otherCodes == OtherCodes.CHANGED ? MoveSave.MAX_OTHERS_BYTES : 0),
        key);
    this.recordWriter = recordWriter;
    this.key = key;
    this.version = version;
    this.purges = purges;
    this.rows = rows;
    this.similar = tables.similar().entry(key.key());
    this.otherCodes = otherCodes;
  }

  @Override
  protected int queuedBytes() {
    return maxBytes(key.key(), "");
  }

  @Override
  protected void decide(Batch batch) {
    switch (recordWriter.holder(key)) {
      case Nobody _ -> decided(new Missing());
      case Unreadable _ -> decidedUnreadable();
      case Held held when LinkRecordWriter.isStale(held.link(), version) ->
          decided(new Stale(held.link()));
      case Held held when otherCodes == OtherCodes.NONE && held.link().hasOtherCodes() ->
          decided(new Stale(held.link()));
      case Held held -> remove(batch, held);
    }
  }

  private void remove(Batch batch, Held held) {
    erasesHistory |= !held.link().metadata().externalId().isEmpty();
    others.addAll(rows);
    Optional<Link> successor = Optional.empty();
    if (otherCodes == OtherCodes.CHANGED) {
      successor = held.link().successor().flatMap(recordWriter::find);
      addOtherCodes(held.link(), successor);
    }
    others.forEach(other -> other.decide(batch));
    OptionalLong heir =
        successor.filter(link -> CodeChangeRules.inherits(link, held.link())).stream()
            .mapToLong(Link::number)
            .findAny();
    LinkRecordWriter.Decided removed =
        purges && heir.isEmpty()
            ? recordWriter.purge(batch, key, held)
            : recordWriter.remove(batch, key, held, heir, erasesHistory);
    change(removed.change());
    decided(new Deleted(removed.link()));
    gone = held.link();
  }

  /** Updates the link's other codes first, so that the deletion can be retried after a crash. */
  private void addOtherCodes(Link link, Optional<Link> successor) {
    for (Link previous : CodeChangeRules.previousCodes(link, recordWriter::find)) {
      HashedKey other = tables().links().hashed(previous.key());
      RemoveSave removal =
          new RemoveSave(
              recordWriter,
              tables(),
              other,
              LinkStore.ANY_VERSION,
              purges,
              List.of(),
              OtherCodes.LEFT);
      removal.erasesHistory = erasesHistory;
      others.add(removal);
    }
    successor
        .flatMap(current -> CodeChangeRules.withoutCode(current, link, recordWriter.now()))
        .ifPresent(next -> others.add(new ReplaceSave(recordWriter, tables(), next)));
  }

  @Override
  protected void publish() {
    others.forEach(StoreSave::publish);
    super.publish();
    tables().secondary().changed(gone, null);
    if (gone != null) {
      tables().similar().remove(similar, gone.number());
      tables().similar().removeSpelling(gone.key(), gone.number());
    }
  }

  @Override
  public Removed unsaved(Unsaved unsaved) {
    return unsaved;
  }
}
