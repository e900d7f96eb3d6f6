package gotourl.store.clicks;

import gotourl.concurrent.BackgroundLoop;
import gotourl.text.Plural;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The threads that read clicks from the event loops and sync the click journal. */
public final class ClickRecording {

  /** The shortest pause between polls. A killed process can lose the clicks of its last pause. */
  private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** A sudden 50,000 clicks a second fill half of a ring buffer in this time. */
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  /**
   * A batch of this size outweighs the cost of waking up and writing, and hardly delays a visit.
   */
  private static final int BATCH_CLICKS = 50;

  /**
   * The number of empty polls after which the thread sleeps until the next click. Waking it costs a
   * redirect a system call, which can thus happen only ten times a second.
   */
  private static final int IDLE_POLLS = 20;

  /**
   * The longest sleep. Each poll also retries a failed journal, and keeps the age of unsaved clicks
   * in the metrics below a second.
   */
  private static final long SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** How often the journal is synced. A power failure can lose the clicks of the last interval. */
  private static final long SYNC_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ClickIntake intake;
  private final ClickJournal journal;
  private final BackgroundLoop recording = new BackgroundLoop();
  private final BackgroundLoop syncing = new BackgroundLoop();
  private volatile boolean closing;

  /** This field and the following one are confined to the recording thread. */
  private long pause = MIN_PAUSE_NANOS;

  private long emptyPolls;

  public ClickRecording(ClickIntake intake, ClickJournal journal) {
    this.intake = intake;
    this.journal = journal;
  }

  void start() {
    start(this::syncOnce);
  }

  /** Starts the threads. {@code sync} runs every second and must call {@link #syncOnce}. */
  public void start(Runnable sync) {
    recording.start(thread("goto-clicks", this::record));
    syncing.start(thread("goto-clicks-sync", () -> repeat(sync)));
  }

  public static Thread thread(String name, Runnable task) {
    return Thread.ofPlatform().name(name).daemon().unstarted(task);
  }

  /**
   * Runs at normal priority. A lower one shortened the p99 latency on a single core, but the ring
   * buffers then overflowed while a new server was under full load.
   */
  private void record() {
    while (!closing) {
      LockSupport.parkNanos(poll());
    }
  }

  /** Records the new clicks, and returns the nanoseconds to wait unless a click ends the sleep. */
  long poll() {
    int clicks = intake.recordOnce();
    pause = nextPause(pause, clicks);
    emptyPolls = clicks > 0 || intake.unsaved() > 0 ? 0 : emptyPolls + 1;
    boolean maySleep = emptyPolls >= IDLE_POLLS && intake.rings().wakeOnClick(recording::wake);
    return maySleep ? SLEEP_NANOS : pause;
  }

  /**
   * Returns the nanoseconds until the next poll, after a pause has yielded this many clicks. A
   * single click soon appears in the statistics, and a crowd's clicks are collected into batches.
   */
  static long nextPause(long pauseNanos, int clicks) {
    return clicks <= 1
        ? MIN_PAUSE_NANOS
        : Math.clamp(pauseNanos * BATCH_CLICKS / clicks, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS);
  }

  private void repeat(Runnable sync) {
    while (!closing) {
      sync.run();
      LockSupport.parkNanos(SYNC_NANOS);
    }
  }

  /** Syncs the journal. Returns false if the disk is unwritable. */
  public boolean syncOnce() {
    if (!journal.isOpen()) {
      return false;
    }
    try {
      journal.sync();
      return true;
    } catch (IOException e) {
      intake.failed(e);
      return false;
    }
  }

  /** Records the remaining clicks and stops the threads. The event loops must have stopped. */
  public void close() {
    closing = true;
    recording.close();
    intake.recordRemaining();
    syncing.close();
  }

  /** Closes the journal after its last sync, and reports the clicks that it lacks. */
  public void closeJournal(System.Logger log) {
    if (intake.unsaved() > 0) {
      log.log(
          Level.ERROR,
          "{0} could not be written to disk",
          Plural.of(
              intake.unsaved(), "click was lost because it", "clicks were lost because they"));
    }
    journal.close();
  }
}
