package gotourl.journal;

import gotourl.concurrent.BackgroundLoop;
import gotourl.journal.Save.Refusal;
import gotourl.journal.SaveQueue.Saves;
import gotourl.metrics.Histogram;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The event loop that writes to the journal, using group commit. It takes all waiting saves, writes
 * once, syncs once, and then publishes and acknowledges the saves. The next batch accumulates
 * during the sync, so batches grow with the load and no timer is needed.
 *
 * <p>{@link #saveOnce} runs one iteration. In production a thread calls that method repeatedly, and
 * tests call it directly.
 */
public final class SaveLoop {

  private static final Logger LOG = System.getLogger(SaveLoop.class.getName());

  /**
   * The sync interval under {@link SyncPolicy#EACH_SECOND}. A power failure loses at most the
   * writes made within this interval.
   */
  private static final long SYNC_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The number of saves to prepare together, chosen so that their data fits in the L1 cache. */
  private static final int GROUP = 64;

  /**
   * A batch ends early once its saves have loaded this many bytes ({@link Save#readBytes}), because
   * small saves can load large links. The remaining saves start the next batch.
   */
  static final int MAX_READ_BYTES = 4 << 20;

  /**
   * The limits of the queue.
   *
   * @param maxRequests the maximum number of saves that are admitted but not yet completed
   * @param maxBytes the limit on the sum of their {@link Save#queuedBytes}
   */
  public record Options(int maxRequests, long maxBytes) {}

  /** An ongoing disk failure. Nothing has been saved since it began. */
  public record DiskFailure(Instant since, String reason) {}

  private final Journal journal;
  private final SaveQueue queue;
  private final Runnable batchEnd;
  private final Options options;
  private final SaveCounts counts = new SaveCounts();

  /** The reason for refusing new saves. It is set as soon as the loop starts to close. */
  private volatile @Nullable Refusal closing;

  /**
   * Whether the last call to {@link #saveOnce} has finished. A thread that enqueues a save after
   * that point must reject the save itself.
   */
  private volatile boolean ended;

  /** The loop's thread while it is sleeping or about to sleep, and null otherwise. */
  private volatile @Nullable Thread sleeper;

  private final BackgroundLoop loop = new BackgroundLoop();

  /** Whether the loop crashed during a batch, which may be on disk but only partly published. */
  private volatile boolean hasDied;

  private volatile boolean isReadOnly;

  private long readBytes;

  /** The current batch, and the number of its saves that have been completed. */
  private final Saves batch = new Saves();

  private int completed;

  private int failures;

  /** The ongoing disk failure, or null. A failure is logged once rather than for every batch. */
  private volatile @Nullable DiskFailure failing;

  /** The time at which the oldest unsynced batch was written, if there is such a batch. */
  private long unsyncedSinceNanos;

  /**
   * Creates the loop without starting a thread.
   *
   * @param batchEnd called after each batch has been published or refused, to discard per-batch
   *     state
   */
  public SaveLoop(Journal journal, Options options, Runnable batchEnd) {
    this.journal = journal;
    this.queue = new SaveQueue(options.maxRequests, options.maxBytes);
    this.batchEnd = batchEnd;
    this.options = options;
    IOException refusal = journal.startupWriteError();
    if (refusal != null) {
      recordFailure(refusal);
    }
  }

  /** Starts a thread with this name that runs the loop until {@link #close} is called. */
  public void start(String name) {
    loop.start(new Thread(this::run, name));
  }

  /** Returns whether the loop has its own thread. If not, the caller must run {@link #saveOnce}. */
  public boolean hasThread() {
    return loop.isStarted();
  }

  /**
   * Returns whether an unexpected exception ended the loop, in which case readers may not see
   * everything that is durable. Thread-safe.
   */
  public boolean hasDied() {
    return hasDied;
  }

  /** Returns the ongoing disk failure, or null if writes are succeeding. */
  public @Nullable DiskFailure failing() {
    return failing;
  }

  public Histogram syncNanos() {
    return journal.syncNanos();
  }

  public void measure(Metrics metrics) {
    counts.measure(metrics);
    journal.measure(metrics);
    metrics.read(Metric.SAVE_QUEUE, queue::requests);
    metrics.read(Metric.SAVE_QUEUE_MAX, options::maxRequests);
    metrics.read(Metric.SAVE_QUEUE_BYTES, queue::bytes);
    metrics.read(Metric.SAVE_QUEUE_BYTES_MAX, options::maxBytes);
    metrics.read(Metric.SAVING_REFUSED, () -> failing != null || hasDied || isReadOnly ? 1 : 0);
  }

  /**
   * Adds a save to the queue. Never blocks. If the queue is full, the save is refused through its
   * callback, not by an exception.
   */
  public void submit(Save save) {
    Refusal refusal = closing;
    if (refusal != null) {
      refuse(save, refusal);
    } else if (isReadOnly && save.isChange()) {
      refuse(save, Refusal.READ_ONLY);
    } else if (!queue.push(save)) {
      refuse(save, Refusal.QUEUE_FULL);
    } else {
      Thread sleeping = sleeper;
      if (sleeping != null) {
        sleeper = null;
        LockSupport.unpark(sleeping);
      }
      if (ended) {
        refuseWaiting(Refusal.CLOSED);
      }
    }
  }

  /** Refuses all further changes. Thread-safe. */
  public void refuseChanges() {
    isReadOnly = true;
  }

  /** Saves one batch. Returns false if nothing was waiting. */
  public boolean saveOnce() {
    batch.addDeferred();
    queue.take(batch, journal.maxBatchBytes());
    if (batch.isEmpty()) {
      syncIfDue();
      return false;
    }
    completed = 0;
    failures = 0;
    try {
      processBatch();
    } catch (RuntimeException | Error e) {
      hasDied = true;
      batch.addDeferred();
      for (int i = completed; i < batch.count(); i++) {
        batch.get(i).fail(new IllegalStateException("the save loop died", e));
      }
      throw e;
    } finally {
      batch.clear();
    }
    syncIfDue();
    return true;
  }

  private void processBatch() {
    Refusal refusal = save();
    batchEnd.run();
    queue.release();
    if (refusal == null) {
      counts.saved(batch.count() - failures);
    }
    while (completed < batch.count()) {
      Save save = batch.get(completed++);
      if (save.failure != null) {
        save.fail(save.failure);
      } else if (refusal != null && save.needsDisk()) {
        refuse(save, refusal);
      } else {
        save.acknowledge();
      }
    }
  }

  /** Saves the waiting requests, then stops the loop and its thread. */
  public void close() {
    if (closing == null) {
      closing = Refusal.CLOSED;
    }
    if (loop.isStarted()) {
      loop.close();
    } else {
      finish();
    }
  }

  private void run() {
    try {
      while (closing == null) {
        if (!saveOnce()) {
          sleep();
        }
      }
      finish();
    } catch (RuntimeException | Error e) {
      closing = Refusal.DISK;
      end(Refusal.DISK);
      throw e;
    }
  }

  private void finish() {
    while (saveOnce()) {
      // Drain the queue.
    }
    end(Refusal.CLOSED);
  }

  private void end(Refusal refusal) {
    ended = true;
    refuseWaiting(refusal);
  }

  /**
   * Refuses the saves that are still queued after the loop has ended. Every thread that sees that
   * the loop has ended calls this method, so no save is left in the queue.
   */
  private void refuseWaiting(Refusal refusal) {
    Save left;
    while ((left = takeOne()) != null) {
      refuse(left, refusal);
    }
  }

  private void refuse(Save save, Refusal refusal) {
    counts.refused(refusal);
    save.refuse(refusal);
  }

  private synchronized @Nullable Save takeOne() {
    return queue.takeOne();
  }

  @SuppressWarnings("ThreadPriorityCheck") // Yields only while another thread enqueues.
  private void sleep() {
    sleeper = Thread.currentThread();
    if (queue.isEmpty() && closing == null) {
      if (isSyncPending()) {
        LockSupport.parkNanos(this, syncDueNanos());
      } else {
        LockSupport.park(this);
      }
    } else {
      Thread.yield(); // Another thread is about to fill its slot, or the loop is closing.
    }
    sleeper = null;
  }

  /**
   * Encodes, writes and publishes the batch. Returns null on success, or the reason for failure.
   */
  private @Nullable Refusal save() {
    boolean wasPending = isSyncPending();
    try {
      Batch frames = journal.begin();
      decide(frames);
      if (frames.needsCommit()) {
        journal.commit();
      }
    } catch (IOException e) {
      recordFailure(e);
      publish(false);
      return Refusal.DISK;
    }
    if (!wasPending) {
      unsyncedSinceNanos = System.nanoTime();
    }
    if (failing != null) {
      failing = null;
      LOG.log(Level.INFO, "saving has resumed");
    }
    publish(true);
    return null;
  }

  private void decide(Batch frames) {
    int decided = 0;
    readBytes = 0;
    do {
      decideFrom(decided, frames);
      if (readBytes >= MAX_READ_BYTES) {
        return;
      }
      decided = batch.count();
      // Add the saves that arrived in the meantime to this batch, because an extra sync would cost
      // as much as processing many saves.
      queue.take(batch, journal.maxBatchBytes());
    } while (batch.count() > decided);
  }

  private void decideFrom(int first, Batch frames) {
    int count = batch.count();
    for (int from = first; from < count; from += GROUP) {
      int to = Math.min(count, from + GROUP);
      for (int i = from; i < to; i++) {
        batch.get(i).prepareToDecide();
      }
      for (int i = from; i < to; i++) {
        decide(batch.get(i), frames);
        readBytes += batch.get(i).readBytes();
        if (readBytes >= MAX_READ_BYTES) {
          batch.deferFrom(i + 1);
          return;
        }
      }
    }
  }

  private void publish(boolean saved) {
    int count = batch.count();
    for (int from = 0; from < count; from += GROUP) {
      int to = Math.min(count, from + GROUP);
      for (int i = from; i < to; i++) {
        batch.get(i).prepareToPublish();
      }
      for (int i = from; i < to; i++) {
        Save save = batch.get(i);
        if (save.failure == null && (saved || !save.needsDisk())) {
          save.publish();
        }
      }
    }
  }

  /** Calls {@link Save#decide}. An exception fails only that save, not the whole batch. */
  private void decide(Save save, Batch batch) {
    batch.mark();
    try {
      save.decide(batch);
    } catch (RuntimeException e) {
      batch.reset();
      save.failure = e;
      failures++;
    }
  }

  private void syncIfDue() {
    if (isSyncPending() && syncDueNanos() <= 0) {
      try {
        journal.sync();
      } catch (IOException e) {
        recordFailure(e);
      }
    }
  }

  private boolean isSyncPending() {
    return journal.syncPolicy() == SyncPolicy.EACH_SECOND && journal.isUnsynced();
  }

  private long syncDueNanos() {
    return unsyncedSinceNanos + SYNC_INTERVAL_NANOS - System.nanoTime();
  }

  private void recordFailure(IOException e) {
    if (failing == null) {
      String message = e.getMessage();
      String reason = message != null && e.getClass() == IOException.class ? message : e.toString();
      failing = new DiskFailure(journal.now(), reason);
      LOG.log(Level.ERROR, "cannot write to the disk, so changes are being rejected: " + reason);
    }
  }
}
