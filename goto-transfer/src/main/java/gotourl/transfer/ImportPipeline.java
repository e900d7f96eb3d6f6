package gotourl.transfer;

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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
final class ImportPipeline {

  /**
   * The limit on pending rows: enough to fill the store's write batches, but well below its queue
   * size of 16,384.
   */
  static final int MAX_ROWS = 4_096;

  /** The number of rows that are announced to the undo log in one write and then saved together. */
  static final int GROUP_ROWS = 256;

  /** Limits the heap use of pending rows to a quarter of the save queue's limit. */
  static final int MAX_BYTES = 4 << 20;

  /** The number of rows that a dry run looks up concurrently. Each can hold a link in memory. */
  static final int MAX_PREDICTIONS = 16;

  private record Prediction(Supplier<Done> outcome, LinkRow row) {}

  /** A row that has not been reported yet. */
  private sealed interface Waiting {}

  private record Decided(
      RowPosition place, String code, Done done, @Nullable RowLink link, int bytes)
      implements Waiting {}

  /** The report of a row that was saved earlier as a reservation. */
  private record Confirmed(Saving reservation) implements Waiting {}

  private static final class Saving implements Waiting {
    private final RowPosition place;
    private final String code;
    private final LinkValidator.Valid link;
    private final LinkKey conflictKey;
    private final boolean isReservation;
    private final int bytes;

    /** The result of saving the row, or null if saving has not started. */
    private @Nullable CompletableFuture<Settled> outcome;

    Saving(LinkRow row, LinkKey conflictKey, boolean isReservation) {
      this.conflictKey = conflictKey;
      this.place = row.place();
      this.code = row.code();
      this.link = row.link();
      this.isReservation = isReservation;
      this.bytes = link.content().footprint() + Footprint.of(link.details().tags());
    }

    boolean isBegun() {
      return outcome != null;
    }

    boolean isDone() {
      return outcome != null && outcome.getNow(null) instanceof Done;
    }

    void begin(ConflictResolver conflicts) {
      outcome = conflicts.save(link).toCompletableFuture();
    }

    /** Waits for the outcome, and starts {@code next} if saving has failed. */
    void ifFailed(Function<NotSaved, CompletionStage<Settled>> next) {
      if (isBegun() && outcome() instanceof NotSaved failed) {
        outcome = next.apply(failed).toCompletableFuture();
      }
    }

    Settled outcome() {
      return Objects.requireNonNull(outcome).join();
    }
  }

  private final ConflictResolver conflicts;
  private final Retry retry;
  private final boolean endsAtConflict;
  private final Consumer<RowReport> reports;
  private ChangeListener changes;
  private Consumer<LinkRow> returned = _ -> {};

  /** The rows at the end of {@link #rows} for which saving has not started yet. */
  private final List<Saving> next = new ArrayList<>();

  /** The pending rows in source order. Finished rows are removed from the head. */
  private final ArrayDeque<Waiting> rows = new ArrayDeque<>();

  /** The rows of a dry run that follow {@link #rows}, and whose lookups may still be running. */
  private final ArrayDeque<Prediction> predictions = new ArrayDeque<>();

  /**
   * The short codes in {@link #rows}. One code must never be saved twice concurrently: if the queue
   * rejected the first save and accepted the second, the second row would win.
   */
  private final Set<LinkKey> keys = new HashSet<>();

  private final Map<Outcome, AtomicLong> counts;
  private final AtomicLong clicksAdded = new AtomicLong();
  private final AtomicLong clicksSame = new AtomicLong();
  private final AtomicLong clicksRefused = new AtomicLong();
  private final AtomicLong aliasesAdded = new AtomicLong();
  private final AtomicLong aliasesSame = new AtomicLong();

  private final AtomicReference<RedirectCounts> redirects =
      new AtomicReference<>(RedirectCounts.NONE);
  private int bytes;
  private int unconfirmedRows;

  ImportPipeline(
      ConflictResolver conflicts,
      Retry retry,
      boolean endsAtConflict,
      Consumer<RowReport> reports,
      ChangeListener changes) {
    this.conflicts = conflicts;
    this.retry = retry;
    this.endsAtConflict = endsAtConflict;
    this.reports = reports;
    this.changes = changes;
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

  private boolean tryReturn(LinkRow row, Done done) {
    done.returnedTo().ifPresent(key -> returned.accept(row.with(row.link().at(key))));
    return done.returnedTo().isPresent();
  }

  /** Returns the row and click counts so far. Thread-safe. */
  Report report() {
    return Report.of(outcome -> counter(outcome).get())
        .with(new ClickReport(clicksAdded.get(), clicksSame.get(), clicksRefused.get()))
        .with(Objects.requireNonNull(redirects.get()))
        .with(new AliasReport(aliasesAdded.get(), aliasesSame.get()));
  }

  private AtomicLong counter(Outcome outcome) {
    return Objects.requireNonNull(counts.get(outcome));
  }

  /** Adds a row whose outcome is already known. */
  void add(RowPosition place, String code, Done done, @Nullable RowLink link) {
    awaitPredictions(0);
    append(place, code, done, link);
  }

  /** Adds a row of a dry run. {@code outcome} may block until the row's lookup is complete. */
  void predict(LinkRow row, Supplier<Done> outcome) {
    predictions.add(new Prediction(outcome, row));
    awaitPredictions(MAX_PREDICTIONS - 1);
  }

  private void awaitPredictions(int remaining) {
    while (predictions.size() > remaining) {
      Prediction first = predictions.remove();
      Done done = first.outcome.get();
      if (!tryReturn(first.row, done)) {
        append(first.row.place(), first.row.code(), done, first.row.link().details());
      }
    }
  }

  private void append(RowPosition place, String code, Done done, @Nullable RowLink link) {
    // Build the message now, because the supplier would keep the larger link in memory.
    String message = done.message().get();
    int footprint =
        Footprint.of(code)
            + Footprint.of(message)
            + done.diagnostic().footprint()
            + done.warnings().stream().mapToInt(each -> 2 * Footprint.of(each.message())).sum()
            + (link == null ? 0 : link.footprint());
    makeRoom(footprint);
    rows.add(
        new Decided(
            place,
            code,
            new Done(
                done.outcome(),
                () -> message,
                done.diagnostic(),
                null,
                done.state(),
                done.warnings()),
            link,
            footprint));
    bytes += footprint;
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
    save(new Saving(row, conflicts.conflictKey(row.key()), false));
  }

  /** Saves a row without reporting it, and returns the action that reports it. */
  Runnable reserve(LinkRow row) {
    Saving saving = new Saving(row, conflicts.conflictKey(row.key()), true);
    save(saving);
    return () -> {
      makeRoom(0);
      rows.add(new Confirmed(saving));
    };
  }

  private void save(Saving saving) {
    LinkKey key = saving.link.key();
    makeRoom(saving.bytes);
    settle(key);
    conflicts.renamedFrom(key).ifPresent(this::settle);
    rows.add(saving);
    next.add(saving);
    keys.add(saving.conflictKey);
    bytes += saving.bytes;
    if (next.size() == GROUP_ROWS) {
      begin();
      // The row at which a conflict stops the import must not depend on the speed of the disk.
      if (!endsAtConflict) {
        settleSaved();
      }
    }
  }

  /**
   * Reports the leading rows that are already saved. Otherwise, each garbage collection would copy
   * {@link #MAX_ROWS} rows, even if the disk keeps up.
   */
  private void settleSaved() {
    while (rows.peek() instanceof Decided
        || rows.peek() instanceof Confirmed
        || (rows.peek() instanceof Saving first && first.isDone())) {
      settleFirst();
    }
  }

  private void begin() {
    next.forEach(saving -> changes.announce(saving.link.key(), saving.link.content().target()));
    changes.flush();
    next.forEach(saving -> saving.begin(conflicts));
    next.clear();
  }

  private void makeRoom(int more) {
    while (rows.size() >= MAX_ROWS || (bytes + more > MAX_BYTES && !rows.isEmpty())) {
      settleFirst();
    }
  }

  /** Waits until no row with this short code is pending. */
  void settle(LinkKey key) {
    awaitPredictions(0);
    LinkKey pending = conflicts.conflictKey(key);
    while (keys.contains(pending)) {
      settleFirst();
    }
  }

  void settleAll() {
    awaitPredictions(0);
    while (!rows.isEmpty()) {
      settleFirst();
    }
  }

  private void settleFirst() {
    Waiting first = rows.element();
    switch (first) {
      case Decided(RowPosition place, String code, Done done, RowLink link, int footprint) -> {
        rows.remove();
        bytes -= footprint;
        report(place, code, done, link);
      }
      case Confirmed(Saving saved) -> {
        rows.remove();
        report(saved.place, saved.code, (Done) saved.outcome(), saved.link.details());
      }
      case Saving saving -> {
        if (!saving.isBegun()) {
          begin();
        }
        Done done = done(saving);
        rows.remove();
        keys.remove(saving.conflictKey);
        bytes -= saving.bytes;
        changes.settled(done.outcome(), done.link());
        if (!saving.isReservation
            && !tryReturn(new LinkRow(saving.place, saving.code, saving.link), done)) {
          report(saving.place, saving.code, done, saving.link.details());
        }
      }
    }
  }

  /**
   * Waits for the outcome of the first row. While the store cannot save, retries that row together
   * with all other failed rows.
   */
  private Done done(Saving first) {
    Settled settled =
        retry.repeat(
            first.outcome(),
            _ -> {
              tryAgain();
              return first.outcome();
            },
            (outcome, _) ->
                outcome instanceof NotSaved failed ? SaveRetry.delay(failed.unsaved()) : null);
    return switch (settled) {
      case Done done -> done;
      case NotSaved(Unsaved unsaved, Done _) ->
          throw stopped(first.place, unsaved.cause().message());
    };
  }

  private void tryAgain() {
    for (Waiting waiting : rows) {
      if (waiting instanceof Saving saving) {
        saving.ifFailed(failed -> conflicts.retry(saving.link, failed));
      }
    }
  }

  private void report(RowPosition place, String code, Done done, @Nullable RowLink link) {
    count(place, code, done, link);
    if (endsAtConflict && done.outcome() == Outcome.TAKEN) {
      throw stopped(place, done.message().get());
    }
  }

  private void count(RowPosition place, String code, Done done, @Nullable RowLink link) {
    counter(done.outcome()).incrementAndGet();
    if (link != null && !link.movedTo().isEmpty()) {
      if (done.outcome() == Outcome.NEW) {
        aliasesAdded.incrementAndGet();
      } else if (done.outcome() == Outcome.SAME) {
        aliasesSame.incrementAndGet();
      }
    }
    if (link != null && done.outcome() != Outcome.TAKEN && done.outcome() != Outcome.RENAMED) {
      // An existing link is kept as it is, even if it is in the trash and the row is not.
      LinkState kept =
          done.outcome() == Outcome.SAME && link.state() != LinkState.USED_UP ? done.state() : null;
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
    return retry.run(
        () -> save.get().toCompletableFuture().join(), (outcome, _) -> SaveRetry.delay(outcome));
  }

  /** Saves another version of a link that this import has written, so that an undo covers it. */
  void amend(Supplier<CompletionStage<LinkStore.Replaced>> save) {
    settleAll();
    switch (saveItem(save)) {
      case LinkStore.Saved(Link link) -> {
        changes.announce(link.key(), link.target());
        changes.settled(Outcome.REPLACED, link);
      }
      case Unsaved unsaved -> throw stopped(unsaved.message());
      case LinkStore.Stale _, LinkStore.Missing _ ->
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
    for (Waiting waiting : rows) {
      if (waiting instanceof Saving saving) {
        saving.ifFailed(conflicts::confirm);
      }
    }
    for (Waiting waiting : rows) {
      if (waiting instanceof Saving saving && !saving.isBegun()) {
        break;
      }
      finish(waiting);
    }
    rows.clear();
    predictions.clear();
    next.clear();
    keys.clear();
    bytes = 0;
    return new TransferException(
        "the import stopped at " + place + ": " + why + "; " + report().soFar() + unconfirmed());
  }

  private String unconfirmed() {
    return unconfirmedRows == 0 ? "" : "; " + unconfirmedRows + " more may have been saved";
  }

  private void finish(Waiting waiting) {
    switch (waiting) {
      case Decided(RowPosition at, String code, Done done, RowLink link, int _) ->
          count(at, code, done, link);
      case Confirmed(Saving saved) -> {
        if (saved.outcome() instanceof Done done) {
          count(saved.place, saved.code, done, saved.link.details());
        }
      }
      case Saving saving -> {
        switch (saving.outcome()) {
          case Done done -> {
            changes.settled(done.outcome(), done.link());
            if (!saving.isReservation && done.returnedTo().isEmpty()) {
              count(saving.place, saving.code, done, saving.link.details());
            }
          }
          case NotSaved(Unsaved unsaved, Done intended) ->
              unsaved
                  .write()
                  .ifPresentOrElse(
                      write -> reportUnconfirmed(saving, intended, write.link()),
                      () -> changes.settled(Outcome.REFUSED, null));
        }
      }
    }
  }

  private void reportUnconfirmed(Saving saving, Done intended, Link link) {
    unconfirmedRows++;
    changes.unconfirmed(intended.outcome(), link);
    String code = link.key().code();
    String message = QuotedText.code(code) + " may have been saved; import it again to make sure";
    count(
        saving.place,
        saving.code,
        new Done(Outcome.WARNING, message, Diagnostic.Code.OUTCOME_UNKNOWN.of(code))
            .with(intended.warnings()),
        null);
  }
}
