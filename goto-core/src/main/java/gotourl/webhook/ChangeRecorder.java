package gotourl.webhook;

import static gotourl.concurrent.Blocking.await;
import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Surrounds each write of a link with its two records in the {@link EventLog}. If the intent cannot
 * be recorded, the link is not changed. Aliases and previous codes have no events, because the
 * event of their link lists them. No method blocks.
 */
final class ChangeRecorder {
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final LinkStore links;
  private final EventLog log;
  private final LinkEvents events;
  private final InstantSource clock;

  ChangeRecorder(LinkStore links, EventLog log, LinkEvents events, InstantSource clock) {
    this.links = links;
    this.log = log;
    this.events = events;
    this.clock = clock;
  }

  CompletionStage<LinkStore.Added> add(
      LinkKey key, LinkContent content, Supplier<CompletionStage<LinkStore.Added>> write) {
    if (!content.settings().isCurrentCode()) {
      return write.get();
    }
    return record(
        () -> new Intent.Creation(key, clock.instant()),
        content.footprint(),
        write,
        (_, outcome) ->
            outcome instanceof LinkStore.Saved(Link link) ? events.created(link) : List.of(),
        unsaved -> unsaved);
  }

  /** Records an edit, after which the link has the key {@code to}. */
  <O> CompletionStage<O> change(
      LinkKey key,
      LinkKey to,
      LinkContent content,
      Supplier<CompletionStage<O>> write,
      Function<Unsaved, O> refused) {
    return withCurrent(
        key,
        write,
        refused,
        before ->
            key.equals(to) && content.hasSameContentAs(before.content())
                ? write.get()
                : record(
                    () -> new Intent.Change(to, events.snapshot(before)),
                    content.footprint(),
                    write,
                    (intent, outcome) ->
                        outcome instanceof LinkStore.Saved(Link link)
                            ? events.changed(((Intent.Change) intent).before(), link)
                            : List.of(),
                    refused));
  }

  CompletionStage<LinkStore.Removed> delete(
      LinkKey key, Supplier<CompletionStage<LinkStore.Removed>> write) {
    return withCurrent(
        key,
        write,
        unsaved -> unsaved,
        before ->
            record(
                () -> new Intent.Deletion(key, events.snapshot(before), clock.instant()),
                0,
                write,
                (intent, outcome) ->
                    outcome instanceof LinkStore.Deleted(Link last, _)
                        ? events.deleted(events.snapshot(last), ((Intent.Deletion) intent).time())
                        : List.of(),
                unsaved -> unsaved));
  }

  /** Continues with the link that has this key, or runs the write unrecorded if there is none. */
  private <O> CompletionStage<O> withCurrent(
      LinkKey key,
      Supplier<CompletionStage<O>> write,
      Function<Unsaved, O> refused,
      Function<Link, CompletionStage<O>> next) {
    return links
        .findLatest(key)
        .<CompletionStage<O>>handle((found, failure) ->
            failure == null
                ? found.filter(Link::isCurrentCode).map(next).orElseGet(write)
                : completedFuture(refused.apply(unsaved(failure))))
        .thenCompose(outcome -> outcome);
  }

  private <O> CompletionStage<O> record(
      Supplier<Intent> intent,
      int heldBytes,
      Supplier<CompletionStage<O>> write,
      BiFunction<Intent, O, List<WebhookEvent>> event,
      Function<Unsaved, O> refused) {
    return log.begin(intent, heldBytes)
        .<CompletionStage<O>>handle((ticket, failure) ->
            failure == null
                ? save(ticket, write, event)
                : completedFuture(refused.apply(unsaved(failure))))
        .thenCompose(outcome -> outcome);
  }

  private <O> CompletionStage<O> save(
      EventLog.Ticket ticket,
      Supplier<CompletionStage<O>> write,
      BiFunction<Intent, O, List<WebhookEvent>> event) {
    return completedFuture(ticket)
        .thenCompose(_ -> write.get())
        .whenComplete((_, failure) -> {
          if (failure != null) {
            log.finishLater(ticket, () -> events.resolve(ticket.intent()));
          }
        })
        .thenCompose(outcome -> {
          if (outcome instanceof Unsaved unsaved && unsaved.mayBeSaved()) {
            log.finishLater(ticket, () -> settle(ticket, unsaved));
            return completedFuture(outcome);
          }
          return log.finish(ticket, () -> event.apply(ticket.intent(), outcome))
              .thenApply(_ -> outcome);
        });
  }

  /**
   * Finds the events of an unconfirmed write. Settling keeps the write from applying afterwards.
   */
  private List<WebhookEvent> settle(EventLog.Ticket ticket, Unsaved unsaved) {
    boolean mayBeApplied = unsaved.write().map(write -> await(write.settle())).orElse(true);
    return mayBeApplied ? events.resolve(ticket.intent()) : List.of();
  }

  private static Unsaved unsaved(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return switch (cause) {
      case EventLog.FullException _ -> new Unsaved(Unsaved.Cause.QUEUE_FULL, RETRY_AFTER);
      case IOException _ -> new Unsaved(Unsaved.Cause.DISK, RETRY_AFTER);
      case UnreachableException e -> new Unsaved(Unsaved.Cause.UNREACHABLE, e.retryAfter());
      case null, default -> throw new CompletionException(cause);
    };
  }
}
