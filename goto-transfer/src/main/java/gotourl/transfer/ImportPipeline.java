package gotourl.transfer;

import static gotourl.concurrent.Blocking.await;

import gotourl.concurrent.BatchRunner;
import gotourl.concurrent.Retry;
import gotourl.link.Link;
import gotourl.link.LinkState;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.memory.Footprint;
import gotourl.transfer.Settled.Done;
import gotourl.transfer.Settled.NotSaved;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.RedirectCounts;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.Report.AliasReport;
import gotourl.transfer.model.Report.ClickReport;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.RowReport;
import gotourl.transfer.model.RowReport.Outcome;
import gotourl.transfer.model.RowReport.RowLink;
import gotourl.transfer.model.TransferException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Saves many rows concurrently so that they share disk syncs, and reports them in source order.
 * Only {@link #report} is thread-safe.
 */
final class ImportPipeline implements AutoCloseable {

  /**
   * The limit on pending rows: enough to fill the store's write batches, but well below its queue
   * size of 16,384.
   */
  static final int MAX_ROWS = 4_096;

  /** The number of rows that are announced to the undo log in one write and then saved together. */
  static final int GROUP_ROWS = 256;

  /**
   * The limit on pending rows that may edit a link. Each edit has a virtual thread, whose stack
   * every garbage collection copies.
   */
  static final int MAX_EDITS = 2 * GROUP_ROWS;

  /** Limits the heap use of pending rows to a quarter of the save queue's limit. */
  static final int MAX_BYTES = 4 << 20;

  /** A row that is being saved. A reservation is reported later, if at all. */
  private final class Saving implements BatchRunner.Row<Settled> {
    private final LinkRow row;
    private final boolean isReservation;
    private @Nullable Done done;

    Saving(LinkRow row, boolean isReservation) {
      this.row = row;
      this.isReservation = isReservation;
    }

    @Override
    public void announce() {
      changes.announce(row.key(), row.link().content().target());
    }

    @Override
    public CompletionStage<Settled> start() {
      return writer.save(row.link());
    }

    @Override
    public @Nullable Duration retryDelay(Settled settled) {
      return settled instanceof NotSaved failed ? SaveRetry.delay(failed.unsaved()) : null;
    }

    @Override
    public CompletionStage<Settled> retry(Settled settled) {
      NotSaved failed = (NotSaved) settled;
      return isStopping ? writer.confirm(failed) : writer.retry(row.link(), failed);
    }

    @Override
    public void finish(Settled settled) {
      switch (settled) {
        case Done outcome -> {
          done = firstRows.record(row, outcome);
          changes.settled(outcome.outcome(), outcome.link());
          if (outcome.returnedTo().isPresent()) {
            returned.accept(row.with(row.link().at(outcome.returnedTo().get())));
          } else if (!isReservation) {
            reportOutcome();
          }
        }
        case NotSaved(Unsaved unsaved, Done _) when unsaved.cause().isRefusal() ->
            finish(
                new Done(Outcome.REFUSED, QuotedText.code(row.code()) + ": " + unsaved.message()));
        case NotSaved failed when !isStopping -> {
          isStopping = true;
          finish(await(writer.confirm(failed)));
          throw stopped(row.place(), failed.unsaved().cause().message());
        }
        case NotSaved(Unsaved unsaved, Done intended) ->
            unsaved
                .write()
                .ifPresentOrElse(
                    write -> reportUnconfirmed(row, intended, write.link()),
                    () -> changes.settled(Outcome.REFUSED, null));
      }
    }

    void reportOutcome() {
      if (done != null) {
        report(row.place(), row.code(), done, row.link().details());
      }
    }
  }

  private final ConflictResolver conflicts;
  private final ImportWriter writer;
  private final Retry retry;
  private final boolean endsAtConflict;
  private final Consumer<RowReport> reports;
  private ChangeListener changes;
  private Consumer<LinkRow> returned = _ -> {};

  private final BatchRunner rows;
  private final FirstRows firstRows;

  private final Map<Outcome, AtomicLong> counts;
  private final AtomicLong clicksAdded = new AtomicLong();
  private final AtomicLong clicksSame = new AtomicLong();
  private final AtomicLong clicksRefused = new AtomicLong();
  private final AtomicLong aliasesAdded = new AtomicLong();
  private final AtomicLong aliasesSame = new AtomicLong();
  private final AtomicLong conflictingCells = new AtomicLong();

  private final AtomicReference<RedirectCounts> redirects =
      new AtomicReference<>(RedirectCounts.NONE);
  private boolean isStopping;
  private int unconfirmedRows;

  ImportPipeline(
      ConflictResolver conflicts,
      ImportWriter writer,
      Retry retry,
      boolean endsAtConflict,
      Consumer<RowReport> reports,
      ChangeListener changes) {
    this.conflicts = conflicts;
    this.firstRows = new FirstRows(conflicts::conflictKey);
    this.writer = writer;
    this.retry = retry;
    this.endsAtConflict = endsAtConflict;
    this.reports = reports;
    this.changes = changes;
    this.rows =
        new BatchRunner(conflicts.replaces() ? MAX_EDITS : MAX_ROWS, MAX_BYTES)
            .retrying(retry)
            .inGroups(GROUP_ROWS, () -> this.changes.flush());
    this.counts =
        Arrays.stream(Outcome.values())
            .collect(Collectors.toMap(Function.identity(), _ -> new AtomicLong()));
  }

  /** Adds a change listener. Must be called before the first row. */
  void addListener(ChangeListener other) {
    changes = ChangeListener.both(changes, other);
  }

  /** Sets the receiver of rows to {@linkplain Done#returnedTo save again}. It must not add rows. */
  void returnRowsTo(Consumer<LinkRow> receiver) {
    returned = receiver;
  }

  /** Returns the row and click counts so far. Thread-safe. */
  Report report() {
    return Report.of(outcome -> counter(outcome).get())
        .with(new ClickReport(clicksAdded.get(), clicksSame.get(), clicksRefused.get()))
        .with(Objects.requireNonNull(redirects.get()))
        .with(new AliasReport(aliasesAdded.get(), aliasesSame.get()))
        .withConflicts(conflictingCells.get());
  }

  private AtomicLong counter(Outcome outcome) {
    return Objects.requireNonNull(counts.get(outcome));
  }

  /** Adds a row whose outcome is already known. */
  void add(RowPosition place, String code, Done done, @Nullable RowLink link) {
    // Build the message now, because the supplier would keep the larger link in memory.
    String message = done.message().get();
    int footprint =
        Footprint.of(code)
            + Footprint.of(message)
            + done.diagnostic().footprint()
            + done.warnings().stream().mapToInt(each -> 2 * Footprint.of(each.message())).sum()
            + (link == null ? 0 : link.footprint());
    Done brief =
        new Done(
            done.outcome(), () -> message, done.diagnostic(), null, done.state(), done.warnings());
    rows.addFinished(footprint, () -> report(place, code, brief, link));
  }

  /** Adds a row that is not saved, because an earlier row has its code. */
  void addRepeated(LinkRow row, Done done) {
    rows.addFinished(
        row.footprint(),
        () -> report(row.place(), row.code(), firstRows.record(row, done), row.link().details()));
  }

  void refuse(RowPosition place, String reason) {
    refuse(place, reason, Diagnostic.NONE);
  }

  void refuse(RowPosition place, String reason, Diagnostic diagnostic) {
    add(place, "", new Done(Outcome.REFUSED, reason, diagnostic), null);
  }

  /** Adds a warning, which does not count as a row. */
  void warn(RowPosition place, String message, Diagnostic diagnostic) {
    add(place, "", new Done(Outcome.WARNING, message, diagnostic), null);
  }

  void warn(RowPosition place, AccessWarning warning) {
    warn(place, warning.message(), warning.diagnostic());
  }

  void countClick(boolean isNew) {
    (isNew ? clicksAdded : clicksSame).incrementAndGet();
  }

  /** Counts skipped clicks and reports them as one row. */
  void refuseClicks(
      RowPosition place, String code, long count, String reason, Diagnostic diagnostic) {
    clicksRefused.addAndGet(count);
    reports.accept(new RowReport(place, code, Outcome.REFUSED, () -> reason, diagnostic, null));
  }

  void save(LinkRow row) {
    save(new Saving(row, false));
  }

  /** Saves a row without reporting it, and returns the action that reports it. */
  Runnable reserve(LinkRow row) {
    Saving saving = new Saving(row, true);
    save(saving);
    return () -> rows.addFinished(0, saving::reportOutcome);
  }

  /**
   * One code must never be saved twice concurrently: if the queue rejected the first save and
   * accepted the second, the second row would win.
   */
  private void save(Saving saving) {
    LinkValidator.Valid link = saving.row.link();
    conflicts.renamedFrom(link.key()).ifPresent(this::settle);
    int bytes =
        link.content().footprint()
            + Footprint.of(link.details().tags())
            + link.stated().cells().footprint();
    rows.add(writer.keys(link, rows), bytes, saving);
    // Otherwise each garbage collection would copy MAX_ROWS rows, even if the disk keeps up. But
    // the row at which a conflict stops the import must not depend on the speed of the disk.
    if (!endsAtConflict) {
      rows.finishCompleted();
    }
  }

  /** Waits until no row with this short code is pending. */
  void settle(LinkKey key) {
    rows.finishRowsWith(conflicts.conflictKey(key));
  }

  void settleAll() {
    rows.finishAll();
  }

  private void report(RowPosition place, String code, Done done, @Nullable RowLink link) {
    count(place, code, done, link);
    if (endsAtConflict && !isStopping && done.outcome() == Outcome.TAKEN) {
      throw stopped(place, done.message().get());
    }
  }

  private void count(RowPosition place, String code, Done done, @Nullable RowLink link) {
    counter(done.outcome()).incrementAndGet();
    if (done.diagnostic().code() == Diagnostic.Code.EDIT_CONFLICT) {
      conflictingCells.incrementAndGet();
    }
    if (link != null && !link.movedTo().isEmpty()) {
      if (done.outcome() == Outcome.NEW) {
        aliasesAdded.incrementAndGet();
      } else if (done.outcome() == Outcome.SAME) {
        aliasesSame.incrementAndGet();
      }
    }
    if (link != null && done.outcome() != Outcome.TAKEN && done.outcome() != Outcome.RENAMED) {
      // An existing link keeps the fields that the row does not state, such as being in the trash.
      LinkState kept =
          done.outcome() != Outcome.NEW && link.state() != LinkState.USED_UP ? done.state() : null;
      LinkState state = kept == null ? link.state() : kept;
      if (state != LinkState.ACTIVE || link.isChanged()) {
        redirects.updateAndGet(counts -> counts.plus(state, link.isChanged()));
      }
    }
    reports.accept(
        new RowReport(place, code, done.outcome(), done.message(), done.diagnostic(), link));
    for (AccessWarning warning : done.warnings()) {
      count(place, "", new Done(Outcome.WARNING, warning.message(), warning.diagnostic()), null);
    }
  }

  /**
   * Saves an item that is not a link, such as a tag, and retries while the store cannot save. If
   * the item is still unsaved, the caller must stop the import.
   */
  <O> O saveItem(Supplier<CompletionStage<O>> save) {
    return retrying(() -> await(save.get()));
  }

  /** Works like {@link #saveItem}, for a blocking write. */
  <O> O retrying(Supplier<O> save) {
    return retry.run(save::get, (outcome, _) -> SaveRetry.delay(outcome));
  }

  /** Saves another version of a link that this import has written, so that an undo covers it. */
  void amend(Supplier<LinkStore.Replaced> save) {
    settleAll();
    switch (retrying(save)) {
      case LinkStore.Saved(Link link) -> {
        changes.announce(link.key(), link.target());
        changes.settled(Outcome.REPLACED, link);
      }
      case Unsaved unsaved -> throw stopped(unsaved.message());
      case LinkStore.Stale _, LinkStore.Missing _, LinkStore.ExternalIdTaken _ ->
          throw stopped("a link was changed while it was being imported");
    }
  }

  /** Finishes all pending rows, and returns the exception that stops the import. */
  TransferException stopped(String why) {
    settleAll();
    return new TransferException("the import stopped: " + why + "; " + report().soFar());
  }

  /**
   * Returns the exception that stops the import. Saves that have already started are completed and
   * reported first, because they cannot be taken back.
   */
  TransferException stopped(RowPosition place, String why) {
    isStopping = true;
    rows.stop();
    return new TransferException(
        "the import stopped at " + place + ": " + why + "; " + report().soFar() + unconfirmed());
  }

  @Override
  public void close() {
    try (firstRows) {
      rows.close();
    }
  }

  private String unconfirmed() {
    return unconfirmedRows == 0 ? "" : "; " + unconfirmedRows + " more may have been saved";
  }

  private void reportUnconfirmed(LinkRow row, Done intended, Link link) {
    unconfirmedRows++;
    changes.unconfirmed(intended.outcome(), link);
    String code = link.key().code();
    String message = QuotedText.code(code) + " may have been saved; import it again to make sure";
    count(
        row.place(),
        row.code(),
        new Done(Outcome.WARNING, message, Diagnostic.Code.OUTCOME_UNKNOWN.of(code))
            .with(intended.warnings()),
        null);
  }
}
