package gotourl.server;

import gotourl.concurrent.StopSignal;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * Cleans up a cluster's click aggregates and prepares its reports once an hour. It is separate from
 * the {@link CleanupScheduler}, because deleted clicks must be erased even if the trash is never
 * emptied.
 */
final class AggregateCleanup implements AutoCloseable {

  private static final Logger LOG = System.getLogger("gotourl.cli");

  private final Runnable cleanup;
  private final StopSignal closing = new StopSignal();

  AggregateCleanup(Runnable cleanup) {
    this.cleanup = cleanup;
  }

  void start() {
    Thread.ofPlatform().daemon().name("goto-clean-up-clicks").start(this::run);
  }

  private void run() {
    Duration wait = CleanupScheduler.INITIAL_DELAY;
    while (closing.sleep(wait)) {
      runOnce();
      wait = CleanupScheduler.INTERVAL;
    }
  }

  private void runOnce() {
    try {
      cleanup.run();
    } catch (RuntimeException e) {
      LOG.log(
          closing.isStopped() ? Level.DEBUG : Level.WARNING,
          "the cleanup of click aggregates failed; it will run again in an hour",
          e);
    }
  }

  /** Returns at once. Closing the store ends a running cleanup, and the next one completes it. */
  @Override
  public void close() {
    closing.stop();
  }
}
