package gotourl.transfer;

import static gotourl.concurrent.Blocking.await;
import static gotourl.concurrent.Blocking.awaiting;
import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.concurrent.BatchRunner;
import gotourl.concurrent.Blocking;
import gotourl.link.AddOptions;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkWithCodes;
import gotourl.link.Restriction;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.link.service.CodeHolder;
import gotourl.link.service.LinkWriter;
import gotourl.link.service.RowKeys;
import gotourl.transfer.ConflictResolver.Add;
import gotourl.transfer.ConflictResolver.CountVisits;
import gotourl.transfer.ConflictResolver.Nothing;
import gotourl.transfer.ConflictResolver.Replace;
import gotourl.transfer.ConflictResolver.Reuse;
import gotourl.transfer.ConflictResolver.Write;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.Settled.Done;
import gotourl.transfer.Settled.NotSaved;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.RowReport.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Saves an imported link, and asks the {@link ConflictResolver} if its code is taken. A write is a
 * future, so that the rows of an import share syncs and new links are numbered in source order.
 */
final class ImportWriter {

  private final LinkStore store;
  private final ConflictResolver conflicts;
  private final LinkWriter writer;
  private final int author;
  private final LinkStates states;

  /** Completes when the last row that displaces a link has queued its own. */
  private volatile CompletionStage<?> lastDisplacement = completedFuture(true);

  /**
   * Whether a code is looked up before it is saved. That spares a conflicting row its thread, and
   * keeps renamed rows in order, but only slows down a first import without duplicates.
   */
  private volatile boolean expectsConflicts;

  /**
   * Creates a writer. Replaced links are attributed to {@code author}. If that is {@link
   * LinkContent#NO_AUTHOR}, the author from the source is used.
   */
  ImportWriter(
      LinkStore store, ConflictResolver conflicts, OnConflict onConflict, int author, Instant now) {
    this.store = store;
    this.conflicts = conflicts;
    this.writer = new LinkWriter(store, store);
    this.author = author;
    this.states = new LinkStates(now, _ -> 0);
    this.expectsConflicts = store.nextNumber() > 0 || onConflict == OnConflict.RENAME;
  }

  /**
   * Starts saving the link, without waiting for the disk or a database. With a local store, it must
   * run on the import's thread. So does a retry, because such a store has no unconfirmed writes.
   */
  CompletionStage<Settled> save(LinkValidator.Valid link) {
    if (expectsConflicts
        && store.isLocal()
        && store.peek(link.key()) instanceof Peek.Found(Link record)) {
      return write(link, conflicts.decide(link, record));
    }
    return link.stated().withheld().isEmpty() && link.stated().base().isEmpty()
        ? add(link, link.key(), conflicts.fresh(link))
        : Blocking.start(() -> conflicts.decideForExisting(link))
            .thenCompose(next -> write(link, next));
  }

  private CompletionStage<Settled> write(LinkValidator.Valid link, Write write) {
    return switch (write) {
      case Nothing(Settled outcome) -> completedFuture(outcome);
      case Add(LinkKey key, Optional<Link> displaced, Done intended) ->
          displaced.isEmpty()
              ? add(link, key, intended)
              : displace(displaced.get(), intended, () -> add(link, key, intended));
      case Replace replace -> Blocking.start(() -> replace(link, replace)).thenCompose(it -> it);
      case Reuse reuse -> Blocking.start(() -> reuse(link, reuse)).thenCompose(it -> it);
      case CountVisits count ->
          write(link, count.first()).thenCompose(it -> countVisits(count, it));
    };
  }

  /** Deletes the link's codes that the row lacks, and then replaces all its content. */
  private CompletionStage<Settled> reuse(LinkValidator.Valid row, Reuse write) {
    Link link = write.undone();
    List<LinkKey> listed = link.withContent(write.content()).otherKeys();
    try {
      for (Link code : LinkWithCodes.of(link, awaiting(store::findLatest)).otherCodes()) {
        if (!listed.contains(code.key())
            && writer.remove(code, code.version()) instanceof Unsaved failed) {
          return completedFuture(
              new NotSaved(new Unsaved(failed.cause(), failed.retryAfter()), write.intended()));
        }
      }
      link = link.hasOtherCodes() ? await(store.findLatest(link.key())).orElse(link) : link;
    } catch (UnreachableException e) {
      return completedFuture(new NotSaved(Unsaved.unreachable(e), write.intended()));
    }
    return link.settings().isUndone()
        ? replace(row, new Replace(new CodeHolder(link, link), write.content(), write.intended()))
        : completedFuture(conflict(write.intended()));
  }

  /** A failure is only reported, because a retry could count the visits twice. */
  private CompletionStage<Settled> countVisits(CountVisits count, Settled settled) {
    if (!(settled instanceof Done done) || done.outcome().needsAttention()) {
      return completedFuture(settled);
    }
    LinkKey key = count.link().key();
    return store
        .countVisits(key, count.link().number(), count.visits())
        .thenApply(counted ->
            counted instanceof Unsaved
                ? done.with(AccessWarning.staysPublic(key.code(), Set.of(Restriction.MAX_VISITS)))
                : done);
  }

  private CompletionStage<Settled> add(LinkValidator.Valid link, LinkKey key, Done intended) {
    return writer
        .add(key, link.newContent(), AddOptions.from(link.origin()))
        .thenCompose(added ->
            switch (added) {
              case LinkStore.Saved(Link saved) -> completedFuture(intended.saved(saved, states));
              case Unsaved unsaved -> completedFuture(new NotSaved(unsaved, intended));
              case LinkStore.Existing _ ->
                  throw new IllegalStateException("an import never reuses an existing link");
              case LinkStore.Reserved _ -> completedFuture(new Done(Outcome.TAKEN, reserved(key)));
              case LinkStore.ExternalIdTaken(Link holder) ->
                  withWarning(add(link.withoutExternalId(), key, intended), link, holder);
              case LinkStore.Taken _ when !key.equals(link.key()) ->
                  completedFuture(conflict(intended));
              case LinkStore.Taken(Link record) -> {
                expectsConflicts = true;
                yield Blocking.start(() -> conflicts.decide(link, record))
                    .thenCompose(next -> write(link, next));
              }
            });
  }

  /** Deletes the record and then adds a link. Deletions overlap, but the links keep their order. */
  private CompletionStage<Settled> displace(
      Link record, Done intended, Supplier<CompletionStage<Settled>> add) {
    CompletionStage<CompletionStage<Settled>> queued =
        Blocking.start(() -> writer.remove(record, record.version()))
            .thenCombine(
                lastDisplacement,
                (removed, _) ->
                    switch (removed) {
                      case LinkStore.Deleted _, LinkStore.Missing _ -> add.get();
                      case LinkStore.Stale _ -> completedFuture(conflict(intended));
                      // Even if the deletion is confirmed later, the row has not been saved.
                      case Unsaved failed ->
                          completedFuture(
                              new NotSaved(
                                  new Unsaved(failed.cause(), failed.retryAfter()), intended));
                    });
    lastDisplacement = queued;
    return queued.thenCompose(saving -> saving);
  }

  private CompletionStage<Settled> replace(LinkValidator.Valid link, Replace write) {
    LinkContent content =
        author == LinkContent.NO_AUTHOR ? write.content() : write.content().withAuthor(author);
    return switch (writer.replace(write.holder(), content)) {
      case LinkStore.Saved(Link saved) -> completedFuture(write.intended().saved(saved, states));
      case Unsaved unsaved -> completedFuture(new NotSaved(unsaved, write.intended()));
      case LinkStore.Stale _, LinkStore.Missing _ -> completedFuture(conflict(write.intended()));
      case LinkStore.ExternalIdTaken(Link holder) -> {
        LinkValidator.Valid rest = link.withoutExternalId();
        yield withWarning(
            write(rest, conflicts.decide(rest, write.holder().record())), link, holder);
      }
    };
  }

  /** Reports that a row is saved without its external ID, because its short URL matters more. */
  private static CompletionStage<Settled> withWarning(
      CompletionStage<Settled> saving, LinkValidator.Valid link, Link holder) {
    List<AccessWarning> warning = List.of(AccessWarning.externalIdTaken(link.key().code(), holder));
    return saving.thenApply(settled ->
        switch (settled) {
          case Done done -> done.with(warning);
          case NotSaved(Unsaved unsaved, Done intended) ->
              new NotSaved(unsaved, intended.with(warning));
        });
  }

  /** Returns the keys that keep the link's row in order with the other {@code rows}. */
  BatchRunner.Keys keys(LinkValidator.Valid link, BatchRunner rows) {
    Optional<ExternalId> id = ExternalId.of(link.key().domain(), link.content());
    return RowKeys.of(store, rows, List.of(link.key()), id, conflicts::conflictKey);
  }

  /** Tries to find out whether a failed write was applied. */
  CompletionStage<Settled> confirm(NotSaved failed) {
    Done intended = failed.intended();
    return failed
        .unsaved()
        .settle(saved -> intended.saved(saved, states), still -> new NotSaved(still, intended));
  }

  /** Saves the link again, unless the failed attempt succeeded after all or still might have. */
  CompletionStage<Settled> retry(LinkValidator.Valid link, NotSaved failed) {
    return confirm(failed)
        .thenCompose(settled ->
            settled instanceof NotSaved(Unsaved unsaved, Done _) && unsaved.write().isEmpty()
                ? save(link)
                : completedFuture(settled));
  }

  private static String reserved(LinkKey key) {
    return QuotedText.code(key.code()) + " belongs to a link that is currently unreadable";
  }

  /** Makes the import start over with a link that was changed or deleted concurrently. */
  private static Settled conflict(Done intended) {
    return new NotSaved(new Unsaved(Unsaved.Cause.CONFLICTS, Duration.ZERO), intended);
  }
}
