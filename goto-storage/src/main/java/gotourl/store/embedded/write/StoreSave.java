package gotourl.store.embedded.write;

import gotourl.journal.Batch;
import gotourl.journal.Save;
import gotourl.journal.Save.Refusal;
import gotourl.journal.SaveLoop;
import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.record.LinkFrameCodec;
import gotourl.store.embedded.record.LinkKeyHash.HashedKey;
import gotourl.store.embedded.record.NumberedTags;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.LinkChange;
import gotourl.store.embedded.table.StoreTables;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A save that updates the tables once it is durable, and then returns an outcome to its caller.
 *
 * @param <O> the outcome type, which includes a case for failed saves
 */
public abstract class StoreSave<O> extends Save {

  private static final long NO_KEY = 0;

  private static final int MAX_UTF_8_BYTES = 3;

  /**
   * The retry delay after a full queue or disk failure. Retry-After only supports whole seconds.
   */
  public static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /** The retry delay when the operator has to fix something first. */
  private static final Duration RETRY_AFTER_REPAIR = Duration.ofHours(1);

  /** The failure of a change to an unreadable link. */
  public static final Unsaved DAMAGED = new Unsaved(Unsaved.Cause.DAMAGE, RETRY_AFTER_REPAIR);

  private final StoreTables tables;

  /** The hash of the affected key, or {@link #NO_KEY}. */
  private final long hash;

  private final CompletableFuture<O> stage = new CompletableFuture<>();

  /** The table change to publish, or {@code null} if nothing changes. */
  private @Nullable LinkChange change;

  /** The outcome that the caller receives once the save is durable. */
  private @Nullable O outcome;

  public StoreSave(StoreTables tables, int maxBytes) {
    this(tables, maxBytes, NO_KEY);
  }

  StoreSave(StoreTables tables, int maxBytes, HashedKey key) {
    this(tables, maxBytes, key.hash());
  }

  StoreSave(StoreTables tables, int maxBytes, long hash) {
    super(maxBytes);
    this.tables = tables;
    this.hash = hash;
  }

  /** Returns the maximum size of a link's frame, excluding optional fields. */
  static int maxBytes(LinkKey key, String target) {
    return key.code().length() * MAX_UTF_8_BYTES
        + target.length()
        + RecordCodec.FRAME_OVERHEAD_BYTES;
  }

  /**
   * Returns the maximum size of the frames for a link and its new tags. This includes the heap size
   * of its rules, which can far exceed their encoded size.
   */
  static int maxBytes(LinkKey key, LinkContent content) {
    return maxBytes(key, content.target())
        + fieldsWithoutTags(content, LinkFrameCodec.NO_BYTES).maxBytes()
        + TagRecordWriter.maxBytes(content.metadata().tags())
        + content.settings().rules().footprint();
  }

  static LinkFrameCodec fieldsWithoutTags(LinkContent content, byte[] further) {
    return new LinkFrameCodec(
        content.settings(),
        content.metadata(),
        content.author(),
        NumberedTags.NO_NUMBERS,
        Lineage.NONE,
        further);
  }

  /** Redeclared here so that a save in this package can run nested saves. */
  @Override
  protected abstract void decide(Batch batch);

  @Override
  protected int readBytes() {
    return switch (outcome) {
      case LinkStore.Taken(Link link) -> link.footprint();
      case LinkStore.ExternalIdTaken(Link link) -> link.footprint();
      case LinkStore.Existing(Link link) -> link.footprint();
      case LinkStore.Stale(Link link) -> link.footprint();
      case LinkStore.Deleted(Link link, _) -> link.footprint();
      case null, default -> 0;
    };
  }

  public final CompletionStage<O> submitTo(SaveLoop saveLoop) {
    saveLoop.submit(this);
    return stage;
  }

  public final void decided(O outcome) {
    this.outcome = outcome;
  }

  /** Rejects the save because the link cannot be read. */
  final void decidedUnreadable() {
    decided(unsaved(DAMAGED));
  }

  final void decidedTooManyTags() {
    decided(unsaved(new Unsaved(Unsaved.Cause.TOO_MANY_TAGS, RETRY_AFTER_REPAIR)));
  }

  /** Returns the outcome, or {@code null} if it has not been decided yet. */
  final @Nullable O outcome() {
    return outcome;
  }

  public final void change(LinkChange decided) {
    change = decided;
  }

  public abstract O unsaved(Unsaved unsaved);

  final StoreTables tables() {
    return tables;
  }

  final long hash() {
    return hash;
  }

  @Override
  protected void prepareToDecide() {
    touchKey();
  }

  @Override
  protected void prepareToPublish() {
    touchKey();
  }

  private void touchKey() {
    if (hash != NO_KEY) {
      tables.links().touch(hash);
    }
  }

  @Override
  protected void publish() {
    if (change != null) {
      tables.apply(change);
    }
  }

  @Override
  protected final void acknowledge() {
    stage.complete(outcome);
  }

  @Override
  protected final void refuse(Refusal refusal) {
    Unsaved.Cause cause =
        switch (refusal) {
          case QUEUE_FULL -> Unsaved.Cause.QUEUE_FULL;
          case DISK -> Unsaved.Cause.DISK;
          case READ_ONLY -> Unsaved.Cause.SUPERSEDED;
          case CLOSED -> Unsaved.Cause.CLOSED;
        };
    stage.complete(unsaved(new Unsaved(cause, RETRY_AFTER)));
  }

  @Override
  protected final void fail(RuntimeException defect) {
    stage.completeExceptionally(defect);
  }
}
