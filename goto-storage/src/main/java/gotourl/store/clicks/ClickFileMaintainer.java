package gotourl.store.clicks;

import gotourl.click.ClickFilter;
import gotourl.click.Periods;
import gotourl.concurrent.Intervals;
import gotourl.store.clicks.column.DamagedClicksException;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.column.StoredClicks.TotalVisitor;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Flushes recent clicks to files, merges the files, and removes the details of old clicks. */
final class ClickFileMaintainer {

  private static final Logger LOG = System.getLogger(ClickFileMaintainer.class.getName());

  /**
   * The minimum interval between merges. This interval determines how far the monthly files lag
   * behind for external readers. A merge rewrites the whole month, so larger months are merged less
   * often (for example, hourly at 3.6 million clicks).
   */
  private static final Duration MIN_MERGE_INTERVAL = Duration.ofMinutes(1);

  private static final Duration MAX_MERGE_INTERVAL = Duration.ofDays(1);

  /**
   * The time added to the merge interval for each click in the month. A merge takes less than 1 µs
   * of CPU time per click, so this limits merging to less than 0.1% of a core.
   */
  private static final Duration MERGE_INTERVAL_PER_CLICK = Duration.ofMillis(1);

  /**
   * The delay before a failed merge is retried. On a nearly full disk, each attempt temporarily
   * uses up the free space that is needed for saving links.
   */
  private static final Duration RETRY_AFTER = Duration.ofMinutes(10);

  /** A month with fewer clicks is scanned in about a millisecond, and needs no summary. */
  private static final long MIN_SUMMARIZED_CLICKS = 1 << 17;

  private final ClickIntake intake;
  private final ClickFiles files;
  private final ClickMerger merger;
  private final ClickFlusher flusher;
  private final ClickJournal journal;
  private final int fullDays;
  private final InstantSource clock;
  private final InstantSource trusted;

  /** Removes a damaged file from service. */
  private final Consumer<DamagedClicksException> damaged;

  /** The number of clicks that finished imports have added since the last merge. */
  private final AtomicLong imported = new AtomicLong();

  private Instant merged;
  private @Nullable LocalDate aged;
  private @Nullable Instant failed;
  private boolean isFailing;

  ClickFileMaintainer(
      ClickIntake intake,
      ClickFiles files,
      ClickJournal journal,
      int fullDays,
      InstantSource clock,
      InstantSource trusted,
      Consumer<DamagedClicksException> damaged) {
    this.intake = intake;
    this.files = files;
    this.merger = new ClickMerger(files);
    this.flusher = new ClickFlusher(intake, files, merger, journal);
    this.journal = journal;
    this.fullDays = fullDays;
    this.clock = clock;
    this.trusted = trusted;
    this.damaged = damaged;
    this.merged = clock.instant();
  }

  /** Runs the maintenance that is due. Returns false if it failed. */
  synchronized boolean workOnce() {
    try {
      var _ = flusher.flush();
      if (!isBackingOff()) {
        mergeAndReduce();
      }
      if (isFailing) {
        isFailing = false;
        LOG.log(Level.INFO, "writing click files has resumed");
      }
      return true;
    } catch (InterruptedIOException e) {
      return true; // The server is shutting down.
    } catch (DamagedClicksException e) {
      damaged.accept(e);
      failed = null; // The remaining files can be merged immediately.
      return true;
    } catch (IOException | RuntimeException | InternalError | OutOfMemoryError e) {
      // An InternalError means that a memory-mapped read failed. An OutOfMemoryError can be caused
      // by concurrent queries.
      if (!isFailing) {
        isFailing = true;
        LOG.log(Level.ERROR, "cannot write click files", e);
      }
      return false;
    }
  }

  /**
   * Flushes full blocks, even while another thread is merging or purging. After a failure, {@link
   * #workOnce} retries and reports it.
   */
  void flushOnce() {
    if (files.backlog(YearMonth.from(today())).deltas() >= 2 * ClickFiles.MAX_DELTA_FILES) {
      return; // An import must wait for the merge, or the next one would have too many inputs.
    }
    try {
      var _ = flusher.flush();
    } catch (IOException | RuntimeException | InternalError | OutOfMemoryError e) {
      LOG.log(Level.DEBUG, "cannot flush recent clicks", e);
    }
  }

  private boolean isBackingOff() {
    return failed != null && !Intervals.hasPassed(RETRY_AFTER, failed, clock.instant());
  }

  /** Merges files, removes the details of old clicks and builds a summary, if these are due. */
  private void mergeAndReduce() throws IOException {
    failed = clock.instant(); // Reset below if the work succeeds.
    if (isMergeDue()) {
      mergeAll();
    }
    LocalDate today = trustedDay();
    if (!today.equals(aged)) {
      merger.age(this::isReduced);
      aged = today;
    }
    var _ = summarize(ClickFileMaintainer::summaryBudget);
    failed = null;
  }

  /**
   * Returns the bytes that a month's summary may use for dimensions, or 0 if it needs no summary.
   */
  static long summaryBudget(long clicks) {
    return clicks < MIN_SUMMARIZED_CLICKS ? 0 : clicks * 3 / 2;
  }

  /** Builds one missing summary. Returns false if there was none. */
  synchronized boolean summarize(LongUnaryOperator budget) throws IOException {
    return merger.summarize(budget);
  }

  /** Notes that an import has finished. Thread-safe. */
  void addImported(long clicks) {
    imported.addAndGet(clicks);
  }

  private boolean isMergeDue() {
    ClickFiles.Backlog backlog = files.backlog(YearMonth.from(today()));
    long pause =
        Math.clamp(
            backlog.mergedRows() * MERGE_INTERVAL_PER_CLICK.toMillis(),
            MIN_MERGE_INTERVAL.toMillis(),
            MAX_MERGE_INTERVAL.toMillis());
    // Reports cannot use summaries for a large import until it is merged.
    return imported.get() >= Math.max(MIN_SUMMARIZED_CLICKS, backlog.mergedRows())
        || Intervals.hasPassed(Duration.ofMillis(pause), merged, clock.instant())
        || backlog.deltas() >= ClickFiles.MAX_DELTA_FILES;
  }

  private LocalDate today() {
    return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
  }

  /** Returns whether all clicks in a monthly file are past the retention period for details. */
  boolean isAged(MonthFileId fileId) {
    return fileId.lastDay().plusDays(fullDays).isBefore(today());
  }

  private boolean isReduced(MonthFileId fileId) {
    return fileId.lastDay().plusDays(fullDays).isBefore(trustedDay());
  }

  private LocalDate trustedDay() {
    return LocalDate.ofInstant(trusted.instant(), ZoneOffset.UTC);
  }

  /** Aborts the writes and merges running on other threads, and rejects later ones. */
  void stop() {
    merger.stop();
  }

  /** Waits for a running purge to finish, which happens soon after {@link #stop} is called. */
  synchronized void awaitIdle() {}

  /**
   * Reads the clicks that the event loops have just recorded, so that a purge includes them.
   *
   * @throws InterruptedIOException after {@link #stop}
   */
  void takeRecorded() throws InterruptedIOException {
    merger.checkRunning();
    intake.recordBuffered();
  }

  void mergeAll() throws IOException {
    var _ = mergeRecorded();
  }

  /** Merges the clicks recorded so far, and returns the position at which they end. */
  private synchronized long mergeRecorded() throws IOException {
    merger.checkRunning();
    imported.set(0);
    intake.sealAll();
    long through = flusher.flush();
    merger.merge(through, this::isReduced);
    merged = clock.instant();
    return through;
  }

  /** Deletes the clicks that match a filter and were recorded before this call from all files. */
  synchronized void purge(ClickFilter filter, TotalVisitor deleted) throws IOException {
    merger.purge(mergeRecorded(), filter, Periods.one(filter.from(), filter.until()), deleted);
    intake.writeNow();
    flusher.trimJournal();
    journal.sync();
  }
}
