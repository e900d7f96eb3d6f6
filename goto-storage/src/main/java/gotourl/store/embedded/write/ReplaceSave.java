package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.CodeChangeRules;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.ExternalIdTaken;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.embedded.record.LinkKeyHash.HashedKey;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.LinkTable.Holder.Held;
import gotourl.store.embedded.table.LinkTable.Holder.Nobody;
import gotourl.store.embedded.table.LinkTable.Holder.Unreadable;
import gotourl.store.embedded.table.StoreTables;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

public final class ReplaceSave extends StoreSave<Replaced> {

  private final LinkRecordWriter recordWriter;
  private final HashedKey key;
  private final int version;
  private final UnaryOperator<Link> next;
  private @Nullable Link from;
  private @Nullable Link to;

  public ReplaceSave(
      LinkRecordWriter recordWriter,
      StoreTables tables,
      HashedKey key,
      int version,
      LinkContent content) {
    this(
        recordWriter,
        tables,
        key,
        version,
        content,
        link -> CodeChangeRules.next(link, content, recordWriter::find, recordWriter.now()));
  }

  /** Creates a nested save, whose enclosing save has already decided on the next version. */
  ReplaceSave(LinkRecordWriter recordWriter, StoreTables tables, Link next) {
    this(
        recordWriter,
        tables,
        tables.links().hashed(next.key()),
        LinkStore.ANY_VERSION,
        next.content(),
        _ -> next);
  }

  private ReplaceSave(
      LinkRecordWriter recordWriter,
      StoreTables tables,
      HashedKey key,
      int version,
      LinkContent content,
      UnaryOperator<Link> next) {
    super(
        tables,
        maxBytes(key.key(), content)
            // The idempotency key and the imported visits are copied.
            + tables.links().fieldsBytes(key)
            + RecordCodec.FRAME_OVERHEAD_BYTES, // Leave room for a visit count record.
        key);
    this.recordWriter = recordWriter;
    this.key = key;
    this.version = version;
    this.next = next;
  }

  @Override
  protected void decide(Batch batch) {
    switch (recordWriter.holder(key)) {
      case Nobody _ -> decided(new Missing());
      case Unreadable _ -> decidedUnreadable();
      case Held held when LinkRecordWriter.isStale(held.link(), version) ->
          decided(new Stale(held.link()));
      case Held held -> replace(batch, held, next.apply(held.link()));
    }
  }

  private void replace(Batch batch, Held held, Link changed) {
    Optional<ExternalIdTaken> conflict =
        recordWriter.conflict(ExternalId.onlyOf(changed, held.link()), changed.id());
    if (conflict.isPresent()) {
      decided(conflict.get());
      return;
    }
    recordWriter
        .replace(batch, key, held, changed)
        .ifPresentOrElse(replaced -> replace(held.link(), replaced), this::decidedTooManyTags);
  }

  private void replace(Link before, LinkRecordWriter.Decided replaced) {
    change(replaced.change());
    decided(new Saved(replaced.link()));
    from = before;
    to = replaced.link();
  }

  @Override
  protected int readBytes() {
    return from == null ? super.readBytes() : from.footprint();
  }

  @Override
  protected void publish() {
    super.publish();
    tables().secondary().changed(from, to);
  }

  @Override
  public Replaced unsaved(Unsaved unsaved) {
    return unsaved;
  }
}
