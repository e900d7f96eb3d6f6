package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.link.AddOptions;
import gotourl.link.CodeChangeRules;
import gotourl.link.CodeChangeRules.Plan;
import gotourl.link.CodeChangeRules.Rejected;
import gotourl.link.ExternalId;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.Moved;
import gotourl.link.LinkStore.Reserved;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkKeyHash.HashedKey;
import gotourl.store.embedded.table.LinkTable.Holder;
import gotourl.store.embedded.table.LinkTable.Holder.Held;
import gotourl.store.embedded.table.LinkTable.Holder.Nobody;
import gotourl.store.embedded.table.LinkTable.Holder.Unreadable;
import gotourl.store.embedded.table.StoreTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Changes a link's short code or domain with several ordinary saves in one batch. It adds the link
 * under the new code, points each earlier code to the new code, and finally does the same for the
 * code being replaced.
 *
 * <p>If a crash interrupts the write, both the old code and the new code redirect, and the change
 * can be retried.
 */
public final class MoveSave extends StoreSave<Moved> {

  /**
   * The maximum size of the frames for a link (128 KiB) and its previous codes (9 KB each, since a
   * target can be 8 KiB long).
   */
  static final int MAX_OTHERS_BYTES = 1 << 18;

  private final LinkRecordWriter recordWriter;
  private final HashedKey from;
  private final int version;
  private final HashedKey to;
  private final LinkContent content;
  private final boolean redirectsOldCode;
  private final List<StoreSave<?>> parts = new ArrayList<>();

  public MoveSave(
      LinkRecordWriter recordWriter,
      StoreTables tables,
      HashedKey from,
      int version,
      LinkKey to,
      LinkContent content,
      boolean redirectsOldCode) {
    super(tables, MAX_OTHERS_BYTES + content.settings().rules().footprint(), from);
    this.recordWriter = recordWriter;
    this.from = from;
    this.version = version;
    this.to = tables.links().hashed(to);
    this.content = content;
    this.redirectsOldCode = redirectsOldCode;
  }

  /** Returns whether deleting this code writes records for other codes too. Thread-safe. */
  static boolean hasOtherCodes(StoreTables tables, HashedKey key) {
    if (!tables.links().mayHaveOtherCodes(key)) {
      return false;
    }
    Link link = tables.links().find(key.key());
    return link != null && link.hasOtherCodes();
  }

  @Override
  protected int queuedBytes() {
    return content.footprint();
  }

  @Override
  protected void decide(Batch batch) {
    switch (recordWriter.holder(from)) {
      case Nobody _ -> decided(new Missing());
      case Unreadable _ -> decidedUnreadable();
      case Held(Link link, long _) when LinkRecordWriter.isStale(link, version) ->
          decided(new Stale(link));
      case Held held -> decide(batch, held);
    }
  }

  private void decide(Batch batch, Held held) {
    Holder holder = recordWriter.holder(to);
    if (holder instanceof Unreadable) {
      decided(new Reserved(to.key()));
      return;
    }
    switch (CodeChangeRules.decide(held.link(), to.key(), recordWriter::find)) {
      case Rejected(Moved outcome) -> decided(outcome);
      case Plan plan ->
          recordWriter
              .conflict(ExternalId.of(to.key().domain(), content), held.link().id())
              .ifPresentOrElse(this::decided, () -> move(batch, held, plan, holder));
    }
  }

  private void move(Batch batch, Held held, Plan plan, Holder holder) {
    LinkContent moved = plan.atNewCode(content);
    Object outcome =
        holder instanceof Held(Link own, long _)
            ? takeBack(batch, held.link(), plan.moved(own.number(), moved, recordWriter.now()))
            : decide(
                batch, add(held, plan.moved(ImportOrigin.NO_NUMBER, moved, recordWriter.now())));
    switch (outcome) {
      case Saved saved -> {
        plan.previous().forEach(old -> replace(batch, old.key(), plan.repointed(old)));
        replace(batch, from.key(), plan.atOldCode(content, redirectsOldCode));
        decided(saved);
      }
      case Unsaved unsaved -> decided(unsaved);
      default ->
          throw new IllegalStateException(
              "unexpected outcome when saving to an available code: " + outcome);
    }
  }

  private DetailedAddSave add(Held held, Link moved) {
    ImportOrigin origin =
        new ImportOrigin(
            moved.number(),
            moved.version(),
            Optional.of(moved.created()),
            Optional.of(moved.changed()),
            recordWriter.visits().counted(held.link()));
    return new DetailedAddSave(
        recordWriter,
        tables(),
        to.key(),
        moved.content(),
        AddOptions.from(origin),
        moved.lineage());
  }

  /** Moves the link back to one of its previous codes, reusing that code's link number. */
  private Object takeBack(Batch batch, Link link, Link moved) {
    int visits = recordWriter.visits().counted(link);
    if (visits > 0) {
      change(
          recordWriter
              .visits()
              .write(batch, new JournalRecord.Visited(moved.number(), visits, recordWriter.now())));
    }
    return decide(batch, new ReplaceSave(recordWriter, tables(), moved));
  }

  private void replace(Batch batch, LinkKey key, LinkContent content) {
    HashedKey hashed = tables().links().hashed(key);
    decide(batch, new ReplaceSave(recordWriter, tables(), hashed, LinkStore.ANY_VERSION, content));
  }

  /** Runs a nested save, which is published together with this one. */
  private Object decide(Batch batch, StoreSave<?> part) {
    part.decide(batch);
    parts.add(part);
    Object outcome = part.outcome();
    if (outcome == null) {
      throw new IllegalStateException("a nested save produced no outcome");
    }
    return outcome;
  }

  @Override
  protected void publish() {
    super.publish();
    parts.forEach(StoreSave::publish);
  }

  @Override
  public Moved unsaved(Unsaved unsaved) {
    return unsaved;
  }
}
