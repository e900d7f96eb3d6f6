package gotourl.store.embedded;

import gotourl.journal.Disk;
import gotourl.journal.Journal;
import gotourl.journal.SaveLoop;
import gotourl.journal.SealedSegments;
import gotourl.journal.SealedSegments.SealedSegment;
import gotourl.journal.Segments;
import gotourl.journal.SyncPolicy;
import gotourl.metrics.ThreadCounters;
import gotourl.store.embedded.SaveLoopTask.SyncTask;
import gotourl.store.embedded.table.StoreTables;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Frees disk space by rewriting sealed segments without their dead frames, a few segments at a time
 * and in short steps.
 *
 * <pre>
 * choose -> copy the live frames -> write durably -> relocate on the save loop -> drop
 *    \                \- not worthwhile, or damaged   \- on failure: undo and retry later
 *     \- nothing to do
 * </pre>
 *
 * After a crash, either the old files exist, or both the old and the new ones. In that case the new
 * file is used, which holds the same links. Not thread-safe, except where noted.
 */
final class Compactor {

  /** Throttles compaction by pausing between its steps. */
  interface Pace {
    /**
     * Pauses after a step. Returns false if compaction must stop until the next maintenance round.
     */
    boolean rest(long workedNanos);
  }

  private enum Reason {
    DEAD,
    SMALL,
    PURGE,
    ERASURE,
    SWEEP
  }

  private static final int WRITTEN = 0;
  private static final int DROPPED = 1;

  private static final Logger LOG = System.getLogger(Compactor.class.getName());

  /**
   * The number of bytes to read per compaction step. Reading this much takes a few milliseconds.
   */
  private static final long STEP_BYTES = 1 << 20;

  /**
   * The time limit per maintenance round, so that other background tasks are not delayed for long.
   */
  private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final StoreTables tables;
  private final Segments segments;
  private final SealedSegments sealed;
  private final Journal journal;
  private final SaveLoop saveLoop;
  private final Retention retention;
  private final InstantSource clock;
  private final SegmentUsage usage;
  private final CompactionPolicy policy;
  private final PurgeTracker purges;
  private final HistoryErasure erasure;
  private final RetentionSweep sweep;

  /** The compaction in progress, or null. Only the maintenance thread writes this field. */
  private volatile @Nullable Work work;

  private final ThreadCounters bytes = new ThreadCounters(2);

  private static final class Work {
    final Reason reason;
    final SegmentRewrite rewrite;
    final SegmentUsage.Start start;

    /** The pending index update. It is null until the new segment file is durable. */
    volatile @Nullable Relocation relocation;

    Work(Reason reason, SegmentRewrite rewrite, SegmentUsage.Start start) {
      this.reason = reason;
      this.rewrite = rewrite;
      this.start = start;
    }
  }

  Compactor(
      Disk disk,
      StoreTables tables,
      Segments segments,
      Journal journal,
      SaveLoop saveLoop,
      Retention retention,
      InstantSource clock) {
    this.tables = tables;
    this.segments = segments;
    this.sealed = journal.sealedSegments();
    this.journal = journal;
    this.saveLoop = saveLoop;
    this.retention = retention;
    this.clock = clock;
    this.usage = new SegmentUsage(tables.links().superseded(), retention, clock);
    this.policy = new CompactionPolicy(usage, journal.maxSegmentBytes());
    this.purges = new PurgeTracker(tables.links(), journal, saveLoop, usage);
    this.erasure = new HistoryErasure(disk, journal, saveLoop, tables.links().needsErasure());
    this.sweep = new RetentionSweep(disk, journal, saveLoop, retention, clock);
  }

  HistoryErasure erasure() {
    return erasure;
  }

  RetentionSweep sweep() {
    return sweep;
  }

  /**
   * Compacts until there is nothing left to do, the time limit is reached or {@code pace} says to
   * stop.
   *
   * @throws IOException if the disk fails; the current work is undone or continues later
   */
  void perform(Pace pace) throws IOException {
    if (!journal.losses().isEmpty()) {
      return; // The replacements for lost segments are only loaded at the next start.
    }
    if (!journal.isSettled()) {
      return; // The disk was unwritable at startup. Do not modify files before the first save.
    }
    long begin = System.nanoTime();
    try {
      long stepBegin = begin;
      while (step() && pace.rest(System.nanoTime() - stepBegin)) {
        stepBegin = System.nanoTime();
        if (stepBegin - begin > TURN_NANOS) {
          break;
        }
      }
    } catch (IOException | RuntimeException | Error e) {
      if (!isDropping()) {
        discardWork();
      }
      throw e;
    }
  }

  /** Runs one step. Returns false if there is nothing to do. */
  private boolean step() throws IOException {
    Work now = work;
    if (now == null) {
      return choose();
    }
    Relocation relocation = now.relocation;
    if (relocation == null) {
      if (!now.rewrite.readMore(STEP_BYTES)) {
        evaluate(now);
        if (now.reason == Reason.SWEEP) {
          sweep.continueAfter(now.rewrite.run().getLast());
        } else if (now.reason == Reason.ERASURE) {
          erasure.continueAfter(now.rewrite.run().getLast());
        }
      }
    } else if (!relocation.isDone()) {
      relocation.step(saveLoop);
    } else {
      drop(now);
    }
    return true;
  }

  private boolean choose() throws IOException {
    List<SealedSegment> all = sealed.list();
    if (purges.isEmpty()) {
      purges.forgetCompleted();
    } else {
      SealedSegment next = purges.next(all);
      if (next != null) {
        return begin(Reason.PURGE, List.of(next));
      }
    }
    SealedSegment erased = erasure.next();
    if (erased != null) {
      return begin(Reason.ERASURE, List.of(erased));
    }
    List<SealedSegment> run = policy.small(all);
    if (run != null) {
      return begin(Reason.SMALL, run);
    }
    run = policy.dead(all);
    if (run != null) {
      return begin(Reason.DEAD, run);
    }
    SealedSegment swept = sweep.next();
    return swept != null && begin(Reason.SWEEP, List.of(swept));
  }

  private boolean begin(Reason reason, List<SealedSegment> run) throws IOException {
    SegmentUsage.Start start = usage.start(run, tables.links().purging());
    SegmentRewrite rewrite =
        new SegmentRewrite(
            tables, segments, retention, clock.millis(), List.copyOf(run), sealed.begin(run));
    work = new Work(reason, rewrite, start);
    return true;
  }

  /** Decides whether the segments that were read are worth rewriting. */
  private void evaluate(Work now) throws IOException {
    SegmentRewrite rewrite = now.rewrite;
    List<SealedSegment> run = rewrite.run();
    if (now.reason == Reason.SWEEP || now.reason == Reason.ERASURE || !purges.isEmpty()) {
      tables.links().searchTexts().eraseOutdated();
    }
    if (rewrite.isUnfit()) {
      for (int i = 0; i < run.size(); i++) {
        usage.exclude(now.start, i, run.get(i));
      }
      LOG.log(
          Level.WARNING,
          "cannot compact segments {0} to {1}: they are damaged",
          run.getFirst().first(),
          run.getLast().number());
      discardWork();
      return;
    }
    if (isWorthwhile(now)) {
      // A dropped frame may have been superseded by one that is not synced yet. A start prefers
      // the compacted segment as soon as it exists, so a power failure would then lose both.
      if (journal.syncPolicy() != SyncPolicy.ALWAYS && !new SyncTask().run(saveLoop)) {
        throw new IOException("cannot sync the journal, so its segments were not compacted");
      }
      SealedSegment compacted = sealed.replace(rewrite.target());
      usage.compacted(now.start, compacted, rewrite.historyBytes());
      bytes.add(WRITTEN, compacted.bytes());
      now.relocation = new Relocation(tables.links(), rewrite, compacted, segments);
    } else {
      for (int i = 0; i < run.size(); i++) {
        usage.read(now.start, i, run.get(i), rewrite.found(i));
      }
      discardWork();
    }
  }

  /** Returns whether rewriting frees enough space, or erases data that must go. */
  private boolean isWorthwhile(Work now) throws IOException {
    SegmentRewrite rewrite = now.rewrite;
    return now.reason == Reason.SMALL
        || rewrite.erasedFrames() > 0
        || (now.reason == Reason.SWEEP && rewrite.deadBytes() > 0)
        || (now.reason == Reason.PURGE && sealed.hasTrailingBytes(rewrite.run()))
        || (now.reason == Reason.DEAD
            && CompactionPolicy.isWorthwhile(rewrite.deadBytes(), rewrite.bytes()));
  }

  private void drop(Work now) throws IOException {
    sealed.drop(now.rewrite.run());
    now.rewrite.run().forEach(usage::forget);
    bytes.add(DROPPED, now.rewrite.bytes());
    segments.closeRetired();
    discardWork();
  }

  private void discardWork() {
    Work now = work;
    if (now != null) {
      work = null;
      now.rewrite.close();
    }
  }

  /** Returns whether a compacted segment and the segments it replaces all exist. Thread-safe. */
  boolean isDropping() {
    Work now = work;
    return now != null && now.relocation != null;
  }

  /** Returns the reason if all pending purges are waiting for a repair. Thread-safe. */
  Optional<String> purgeObstacle() {
    return purges.obstacle();
  }

  /** Returns the number of bytes written since the store was opened. Thread-safe. */
  long bytesWritten() {
    return bytes.get(WRITTEN);
  }

  /** Returns the size of the segments deleted since the store was opened. Thread-safe. */
  long bytesDropped() {
    return bytes.get(DROPPED);
  }

  /**
   * Ends the current compaction at shutdown, while the save loop is still running. If the new
   * segment is already written, it replaces the old ones; otherwise the compaction is cancelled. If
   * the disk fails, both old and new files remain, and {@link #isDropping} returns true.
   */
  void finish() {
    try {
      while (isDropping()) {
        step();
      }
    } catch (IOException | RuntimeException e) {
      LOG.log(
          Level.WARNING,
          "compaction was interrupted and will be completed at the next start: " + e);
    }
    Work left = work;
    if (left != null) {
      left.rewrite.close();
      work = left.relocation == null ? null : left;
    }
  }
}
