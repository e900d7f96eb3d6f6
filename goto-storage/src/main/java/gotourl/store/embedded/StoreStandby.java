package gotourl.store.embedded;

import gotourl.journal.CopyRefusedException;
import gotourl.journal.DirectoryLock;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.FileMirror;
import gotourl.journal.JournalCopy;
import gotourl.journal.JournalCopy.Companion;
import gotourl.store.clicks.ClickDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a data directory that follows it continuously with a short delay. Once the standby is
 * stopped, a server can be started on the copy at any time.
 *
 * <p>If a disk fails or a directory is temporarily missing, the standby reports it once and tries
 * again. It ends on errors that a retry cannot fix.
 */
public final class StoreStandby implements Closeable {

  /**
   * The pause between copy passes. It is a fifth of the maximum replication lag, which leaves
   * enough time for copying.
   */
  private static final long PAUSE_MILLIS = 200;

  /** The pause after a failure, which is long because each retry may read a whole segment. */
  private static final long PAUSE_AFTER_FAILURE_MILLIS = 2_000;

  /** The maximum replication lag in normal operation. */
  private static final long MAX_BEHIND_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How often the copy's "up to date as of" time is recorded and reported to the watcher. */
  private static final long RECORD_TIME_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Receives the standby's events, on the thread that runs {@link #follow}. */
  public interface Watcher {

    /** Reports that the copy is complete, has caught up, or is working again. */
    void changed(String line);

    /** Reports that copying is failing or lagging. Each problem is reported once. */
    void failing(String line);

    /**
     * Reports that the copy contains everything acknowledged before this time. It is called every
     * few seconds and at the end.
     */
    void upToDate(Instant time);
  }

  private final Disk source;
  private final Disk target;
  private final Companion companion;
  private final List<Closeable> owned;
  private final LongSupplier nanos;
  private final Watcher watcher;
  private final CountDownLatch stop = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);

  private @Nullable JournalCopy copy;

  /** Whether the copy has been complete at some point since this object was created. */
  private boolean wasComplete;

  /** The start time of the last successful pass. All earlier writes have been copied. */
  private long upToDateNanos;

  private boolean behind;
  private @Nullable String failure;

  /** When {@link #reached} was last written to the copy. */
  private long timeRecordedNanos;

  private @Nullable Instant reached;

  /** Creates a standby that closes the {@code owned} resources, in order, when it is closed. */
  StoreStandby(
      Disk source,
      Disk target,
      Companion companion,
      List<Closeable> owned,
      LongSupplier nanos,
      Watcher watcher) {
    this.source = source;
    this.target = target;
    this.companion = companion;
    this.owned = owned;
    this.nanos = nanos;
    this.watcher = watcher;
  }

  /** Locks the target, creating it if necessary. Nothing is copied yet. */
  public static StoreStandby open(Path source, Path target, Watcher watcher) throws OpenException {
    try {
      FileDisk from = StoreBackup.source(source);
      StoreBackup.requireDistinct(source, target);
      FileDisk to = FileDisk.open(target);
      FileMirror mirror = ClickDisk.mirrorInto(target);
      Companion companion = DataFiles.companion(source, mirror);
      List<Closeable> owned = List.of(mirror, DirectoryLock.acquire(target));
      return new StoreStandby(from, to, companion, owned, System::nanoTime, watcher);
    } catch (IOException e) {
      throw StoreBackup.failed(source, target, e);
    }
  }

  /**
   * Keeps the copy up to date until another thread calls {@link #close}. It then makes a final
   * pass, so that the copy contains everything that a stopped server has saved.
   *
   * @throws OpenException if the copy cannot be continued
   */
  public void follow() throws OpenException {
    try {
      boolean stopping = false;
      while (!stopping) {
        stopping = stop.await(pauseMillis(), TimeUnit.MILLISECONDS);
        followOnce();
      }
    } catch (CopyRefusedException e) {
      throw new OpenException("cannot continue the standby copy: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new OpenException("interrupted", e);
    } finally {
      closeCopy();
      ended.countDown();
    }
  }

  private long pauseMillis() {
    if (failure != null) {
      return PAUSE_AFTER_FAILURE_MILLIS;
    }
    return wasComplete && !behind ? PAUSE_MILLIS : 0;
  }

  /**
   * Returns the time up to which the copy is complete, or empty if the copy has never been
   * complete. Call this method after closing the standby.
   */
  public Optional<Instant> reached() {
    return Optional.ofNullable(reached);
  }

  /** Runs one copy pass and notifies the watcher. Throws only if a retry cannot help. */
  void followOnce() throws CopyRefusedException {
    long start = nanos.getAsLong();
    try {
      JournalCopy following = copy();
      boolean isLast = stop.getCount() == 0;
      boolean recordsTime =
          isLast || reached == null || start - timeRecordedNanos >= RECORD_TIME_NANOS;
      Instant time = recordsTime ? StoreBackup.time(source, InstantSource.system()) : null;
      JournalCopy.Pass pass = following.pass();
      succeeded(start, pass);
      if (time != null) {
        following.recordTime(time);
        reached = time;
        timeRecordedNanos = start;
        watcher.upToDate(time);
      }
    } catch (CopyRefusedException e) {
      throw e;
    } catch (IOException e) {
      closeCopy();
      String reason = StoreBackup.reason(e);
      if (!reason.equals(failure)) {
        watcher.failing("copying failed and will be retried: " + reason);
      }
      failure = reason;
    }
  }

  private JournalCopy copy() throws IOException {
    if (copy == null) {
      // An unmounted volume looks like an empty directory, so do not start a new copy in it.
      if (wasComplete && !JournalCopy.isIn(target)) {
        throw new IOException(
            "the standby copy has disappeared; check that the right directory is mounted");
      }
      copy = StoreBackup.open(source, target);
      copy.setCompanion(companion);
    }
    return copy;
  }

  private void succeeded(long start, JournalCopy.Pass pass) {
    if (!wasComplete) {
      watcher.changed("the copy is complete; following new changes");
    } else if (failure != null) {
      watcher.changed("copying has resumed");
    }
    long behindNanos = nanos.getAsLong() - (wasComplete ? upToDateNanos : start);
    boolean isBehind = wasComplete && behindNanos > MAX_BEHIND_NANOS;
    if (isBehind && !behind) {
      watcher.failing(
          "behind by up to %.1f s: copied %d bytes in %.1f s"
              .formatted(behindNanos / 1e9, pass.bytes(), (nanos.getAsLong() - start) / 1e9));
    } else if (behind && !isBehind) {
      watcher.changed("caught up");
    }
    behind = isBehind;
    failure = null;
    wasComplete = true;
    upToDateNanos = start;
  }

  private void closeCopy() {
    JournalCopy open = copy;
    copy = null;
    if (open != null) {
      try {
        open.close();
      } catch (IOException e) {
        watcher.failing("cannot close a file: " + StoreBackup.reason(e));
      }
    }
  }

  /** Stops {@link #follow}, waits for it to return, and unlocks the target directory. */
  @Override
  public void close() throws IOException {
    stop.countDown();
    boolean interrupted = false;
    while (ended.getCount() > 0) {
      try {
        ended.await();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    for (Closeable each : owned) {
      each.close();
    }
  }
}
