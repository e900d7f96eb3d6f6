package gotourl.webhook;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.AddOptions;
import gotourl.link.DeletedRow;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Added;
import gotourl.link.LinkStore.Moved;
import gotourl.link.LinkStore.Removed;
import gotourl.link.LinkStore.Replaced;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkWrites;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** Turns the changes of links into events. Without a webhook for them, it only passes them on. */
record RecordingWrites(
    LinkWrites store, Subscriptions subscriptions, Supplier<ChangeRecorder> recorder)
    implements LinkWrites {

  @Override
  public CompletionStage<Added> add(LinkKey key, LinkContent content, AddOptions options) {
    Supplier<CompletionStage<Added>> write = () -> store.add(key, content, options);
    return run(
        write,
        () -> subscriptions.anyWants(WebhookEventType.LINK_CREATED),
        recording -> recording.add(key, content, write),
        unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent content) {
    return changing(
        key, key, content, () -> store.replace(key, version, content), unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Moved> move(
      LinkKey key, int version, LinkKey to, LinkContent content, boolean keepsAlias) {
    return changing(
        key,
        to,
        content,
        () -> store.move(key, version, to, content, keepsAlias),
        unsaved -> unsaved);
  }

  private <O> CompletionStage<O> changing(
      LinkKey key,
      LinkKey to,
      LinkContent content,
      Supplier<CompletionStage<O>> write,
      Function<Unsaved, O> refused) {
    return run(
        write,
        () ->
            subscriptions.anyWants(WebhookEventType.LINK_UPDATED)
                || ((content.settings().trashed() || key.domain() != to.domain())
                    && subscriptions.anyWants(WebhookEventType.LINK_DELETED)),
        recording -> recording.change(key, to, content, write, refused),
        refused);
  }

  @Override
  public CompletionStage<Removed> remove(LinkKey key, int version, List<DeletedRow> rows) {
    return deleting(key, () -> store.remove(key, version, rows));
  }

  @Override
  public CompletionStage<Removed> purge(LinkKey key, int version) {
    return deleting(key, () -> store.purge(key, version));
  }

  private CompletionStage<Removed> deleting(LinkKey key, Supplier<CompletionStage<Removed>> write) {
    return run(
        write,
        () -> subscriptions.anyWants(WebhookEventType.LINK_DELETED),
        recording -> recording.delete(key, write),
        unsaved -> unsaved);
  }

  private <O> CompletionStage<O> run(
      Supplier<CompletionStage<O>> write,
      BooleanSupplier isWanted,
      Function<ChangeRecorder, CompletionStage<O>> recorded,
      Function<Unsaved, O> refused) {
    boolean isRecorded;
    try {
      isRecorded = isWanted.getAsBoolean();
    } catch (UnreachableException e) {
      return completedFuture(refused.apply(new Unsaved(Unsaved.Cause.UNREACHABLE, e.retryAfter())));
    }
    return isRecorded ? recorded.apply(recorder.get()) : write.get();
  }
}
