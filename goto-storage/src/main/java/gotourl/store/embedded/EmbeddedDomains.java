package gotourl.store.embedded;

import gotourl.journal.Batch;
import gotourl.journal.SaveLoop;
import gotourl.link.Cursor;
import gotourl.link.DomainRules;
import gotourl.link.Domains;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.store.embedded.record.DomainCodec;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.StoreTables;
import gotourl.store.embedded.write.AuxiliarySave;
import gotourl.store.embedded.write.DomainRecordWriter;
import gotourl.store.embedded.write.StoreSave;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The embedded {@link Domains}, which saves to the link journal and reads from memory. */
record EmbeddedDomains(
    StoreTables tables,
    DomainRecordWriter recordWriter,
    SaveLoop saveLoop,
    Function<ListRequest, PendingPage> list)
    implements Domains {

  /** The maximum size of a domain change. Its four records are written twice for redundancy. */
  private static final int MAX_BYTES =
      8 * (DomainCodec.maxBytes() + RecordCodec.FRAME_OVERHEAD_BYTES);

  private static final int MAX_OPTIONS_BYTES =
      6 * (DomainCodec.maxOptionsBytes() + RecordCodec.FRAME_OVERHEAD_BYTES);

  private static final int MAX_REMOVAL_BYTES = 2 * RecordCodec.FRAME_OVERHEAD_BYTES;

  private static final Unsaved DOUBLE_REMOVAL =
      new Unsaved(Unsaved.Cause.DOUBLE_REMOVAL, StoreSave.RETRY_AFTER);

  @Override
  public DomainList current() {
    return tables.auxiliary().domains().current();
  }

  @Override
  public CompletionStage<CreateOutcome> create(
      String name, boolean foldsCase, Fallbacks fallbacks, DomainOptions options) {
    int maxBytes =
        2 * (DomainCodec.maxBytes(name, fallbacks) + RecordCodec.FRAME_OVERHEAD_BYTES)
            + (options.equals(DomainOptions.NONE) ? 0 : MAX_OPTIONS_BYTES);
    return save(
        maxBytes,
        batch -> recordWriter.create(batch, name, foldsCase, fallbacks, options),
        unsaved -> unsaved);
  }

  @Override
  public CompletionStage<Changed> update(int number, UnaryOperator<NamedDomain> change) {
    AtomicBoolean needsIndexing = new AtomicBoolean();
    UnaryOperator<NamedDomain> watched = DomainRules.watchIndexing(change, needsIndexing);
    return this.<Changed>save(
            MAX_BYTES, batch -> recordWriter.change(batch, number, watched), unsaved -> unsaved)
        .thenCompose(changed ->
            changed instanceof Saved saved && needsIndexing.get()
                ? indexCodes(saved, Cursor.start(ListRequest.Order.NEWEST))
                : CompletableFuture.completedFuture(changed));
  }

  /** Indexes the existing codes of a domain. The save loop indexes those that are added later. */
  private CompletionStage<Changed> indexCodes(Saved saved, Cursor from) {
    LinkFilter ofDomain = LinkFilter.of(new LinkFilter.OfDomain(saved.domain().number()));
    // Asynchronous, so that the stack does not grow with each page that is ready at once.
    return list.apply(new ListRequest(from, ListRequest.MAX_LIMIT, ofDomain))
        .thenComposeAsync(listed ->
            switch (listed) {
              case Page page -> {
                page.links()
                    .forEach(link -> tables.similar().addSpelling(link.key(), link.number()));
                yield page.next().isPresent()
                    ? indexCodes(saved, page.next().get())
                    : CompletableFuture.<Changed>completedFuture(saved);
              }
              case Unlisted unlisted -> CompletableFuture.<Changed>completedFuture(unlisted);
            });
  }

  /**
   * Blocks new links on the domain and then searches for existing links. All earlier writes are
   * visible by then, so the search cannot miss a link.
   */
  @Override
  public CompletionStage<Removed> remove(int number) {
    if (!DomainRules.isRemovable(current(), number)) {
      return CompletableFuture.completedFuture(new Missing());
    }
    AtomicBoolean closed = new AtomicBoolean();
    return this.<Optional<Removed>>save(
            MAX_REMOVAL_BYTES,
            _ -> {
              closed.set(recordWriter.close(number));
              return closed.get() ? Optional.empty() : Optional.of(DOUBLE_REMOVAL);
            },
            unsaved -> {
              if (closed.get()) {
                recordWriter.reopen(number);
              }
              return Optional.of(unsaved);
            })
        .thenCompose(refusal ->
            refusal.isEmpty()
                ? removeIfEmpty(number)
                : CompletableFuture.completedFuture(refusal.get()));
  }

  private CompletionStage<Removed> removeIfEmpty(int number) {
    return DomainRules.findObstacle(list, number)
        .thenCompose(obstacle ->
            obstacle.isEmpty() ? completeRemoval(number) : abortRemoval(number, obstacle.get()));
  }

  private CompletionStage<Removed> abortRemoval(int number, Removed why) {
    recordWriter.reopen(number);
    return CompletableFuture.completedFuture(why);
  }

  private CompletionStage<Removed> completeRemoval(int number) {
    return save(
        MAX_REMOVAL_BYTES,
        batch -> {
          Removed removed = recordWriter.remove(batch, number);
          recordWriter.reopen(number);
          return removed;
        },
        unsaved -> {
          recordWriter.reopen(number);
          return unsaved;
        });
  }

  private <O> CompletionStage<O> save(
      int maxBytes, Function<Batch, O> decision, Function<Unsaved, O> onUnsaved) {
    return new AuxiliarySave<>(tables, maxBytes, recordWriter.frames(), decision, onUnsaved)
        .submitTo(saveLoop);
  }
}
