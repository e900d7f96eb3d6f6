package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.AddOptions;
import gotourl.link.ExternalId;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.ExternalIdTaken;
import gotourl.link.LinkStore.Reserved;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.table.LinkTable.Holder.Held;
import gotourl.store.embedded.table.LinkTable.Holder.Nobody;
import gotourl.store.embedded.table.LinkTable.Holder.Unreadable;
import gotourl.store.embedded.table.SimilarCodes;
import gotourl.store.embedded.table.StoreTables;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

abstract class NewLinkSave extends StoreSave<Added> {

  /** A sentinel position at which no frame can start. */
  private static final long NOT_ADDED = 0;

  final LinkRecordWriter recordWriter;
  final LinkKey key;
  final LinkContent content;
  final AddOptions options;
  private final SimilarCodes.@Nullable Entry similar;
  private long number;
  private long createdMillis;
  private long position = NOT_ADDED;

  NewLinkSave(
      LinkRecordWriter recordWriter,
      StoreTables tables,
      int maxBytes,
      long hash,
      LinkKey key,
      LinkContent content,
      AddOptions options) {
    super(tables, maxBytes, hash);
    this.recordWriter = recordWriter;
    this.key = key;
    this.content = content;
    this.options = options;
    this.similar = options.isGenerated() ? null : tables.similar().entry(key);
  }

  @Override
  protected final void decide(Batch batch) {
    Added otherwise = recordWriter.earlyOutcome(key, content, options);
    if (otherwise != null) {
      decided(otherwise);
      return;
    }
    if (recordWriter.isFree(hash())) {
      addUnlessIdIsTaken(batch);
      return;
    }
    switch (recordWriter.holder(tables().links().hashed(key))) {
      case Held(Link holder, long _) -> decided(new Taken(holder));
      case Unreadable _ when tables().links().lost().hadTarget(hash(), content.target()) ->
          addUnlessIdIsTaken(batch);
      case Unreadable _ -> decided(new Reserved(key));
      case Nobody _ -> addUnlessIdIsTaken(batch);
    }
  }

  private void addUnlessIdIsTaken(Batch batch) {
    Optional<ExternalIdTaken> conflict =
        recordWriter.conflict(ExternalId.of(key.domain(), content), lineage().first());
    if (conflict.isPresent()) {
      decided(conflict.get());
    } else {
      add(batch);
    }
  }

  /** Returns the lineage of a link that gets a new code. */
  Lineage lineage() {
    return Lineage.NONE;
  }

  /** Writes the link and calls {@link #added}. The short code is known to be available. */
  abstract void add(Batch batch);

  final void added(Link link, long at) {
    number = link.number();
    createdMillis = link.created().toEpochMilli();
    position = at;
    recordWriter.offerForReuse(content, link, options);
    decided(new Saved(link));
  }

  @Override
  protected final void prepareToPublish() {
    super.prepareToPublish();
    tables().similar().touch(similar);
  }

  @Override
  protected void publish() {
    super.publish(); // Publish tag names before the links that use them.
    if (position != NOT_ADDED) {
      tables().links().add(hash(), number, position);
      tables().similar().add(similar, number);
      tables().similar().addSpelling(key, number);
      tables().secondary().added(key, content, number, createdMillis, options);
    }
  }

  @Override
  public final Added unsaved(Unsaved unsaved) {
    return unsaved;
  }
}
