package gotourl.store.embedded;

import gotourl.concurrent.BackgroundLoop;
import gotourl.concurrent.LinuxThread;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs background tasks on one low-priority thread, so that they never delay a request or a save.
 * The thread repeatedly calls {@link #maintainOnce}, which runs one round of all tasks.
 */
final class Maintenance {

  interface Task {
    /**
     * Performs any pending work. It must return quickly, because closing the store waits for it.
     *
     * @throws IOException if the disk fails; a later round tries again
     */
    void perform() throws IOException;
  }

  private static final Logger LOG = System.getLogger(Maintenance.class.getName());

  /** The pause between rounds. None of the tasks is urgent. */
  private static final Duration PAUSE = Duration.ofMillis(250);

  /** Tasks pause twice as long as they work, so they use at most a third of one core. */
  private static final int REST_FACTOR = 2;

  /** The minimum pause, which gives the save loop time to run the work that a task has queued. */
  private static final long MIN_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** The limit of the backoff, which is about a minute. */
  private static final int MAX_SKIPPED_ROUNDS = 256;

  /**
   * The pause of a task that has failed, since each attempt may fill a disk that saves need. One
   * good round does not reset it, because a task can read for several rounds before it writes.
   */
  private record Backoff(int skippedRounds, long lastSkipped) {}

  private final Map<Task, Backoff> backoffs = new ConcurrentHashMap<>();
  private long round;
  private final List<Task> tasks;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final BackgroundLoop loop = new BackgroundLoop();

  /** The last failure of each task, so that it is logged once rather than in every round. */
  private final Map<Task, String> failing = new ConcurrentHashMap<>();

  Maintenance(List<Task> tasks) {
    this.tasks = List.copyOf(tasks);
  }

  void start(String name) {
    loop.start(new Thread(this::run, name));
  }

  private void run() {
    try {
      // Linking the system call takes CPU time, which the first pause leaves to the server's start.
      if (!closing.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
        LinuxThread.beNice();
        do {
          maintainOnce();
        } while (!closing.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("maintenance was interrupted", e);
    }
  }

  /**
   * Pauses a long-running task in proportion to the time it has worked. Returns false if the task
   * must return now, because the store is closing or there is no maintenance thread.
   */
  boolean rest(long workedNanos) {
    if (!loop.isStarted()) {
      return false;
    }
    try {
      return !closing.await(
          Math.max(MIN_REST_NANOS, REST_FACTOR * workedNanos), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  void maintainOnce() {
    round++;
    backoffs.values().removeIf(backoff -> round > backoff.lastSkipped + MAX_SKIPPED_ROUNDS);
    for (Task task : tasks) {
      Backoff backoff = backoffs.get(task);
      if (backoff != null && round <= backoff.lastSkipped) {
        continue;
      }
      try {
        task.perform();
        failing.remove(task);
      } catch (IOException | RuntimeException | InternalError | OutOfMemoryError e) {
        // InternalError (an unreadable mapped page) and OutOfMemoryError (off-heap) may be
        // temporary.
        if (!e.toString().equals(failing.put(task, e.toString()))) {
          LOG.log(Level.WARNING, "maintenance failed and will be retried: " + e, traceOf(e));
        }
        int skipped = backoff == null ? 1 : Math.min(MAX_SKIPPED_ROUNDS, 2 * backoff.skippedRounds);
        backoffs.put(task, new Backoff(skipped, round + skipped));
      }
    }
  }

  /** Returns the error if the task failed in its last attempt. Thread-safe. */
  Optional<String> failure(Task task) {
    return Optional.ofNullable(failing.get(task));
  }

  /** Returns the exception whose stack trace should be logged, or null for a disk failure. */
  private static @Nullable Throwable traceOf(Throwable e) {
    return e instanceof IOException ? null : e;
  }

  /** Stops the maintenance thread, if there is one, after the current round. */
  void close() {
    closing.countDown();
    loop.close();
  }
}
