package gotourl.server;

import gotourl.audit.AuditLog;
import gotourl.concurrent.BackgroundLoop;
import gotourl.concurrent.StopSignal;
import gotourl.link.LinkStore;
import gotourl.link.LinkWrites;
import gotourl.link.TrashCleanup;
import gotourl.text.Plural;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the store cleanup once an hour on a background thread. The cleanup is skipped while {@link
 * ClockMonitor} does not trust the system clock, because permanently deleted links cannot be
 * restored.
 */
final class CleanupScheduler implements AutoCloseable {

  private static final Logger LOG = System.getLogger("gotourl.cli");

  /** The cleanup interval. Retention is measured in days, so an hour's delay does not matter. */
  static final Duration INTERVAL = Duration.ofHours(1);

  /** The delay between startup and the first cleanup, which lets the disk cache warm up. */
  static final Duration INITIAL_DELAY = Duration.ofMinutes(5);

  private final TrashCleanup cleanUp;
  private final boolean cleansTrash;
  private final @Nullable AuditLog audit;
  private final ClockMonitor monitor;
  private final BooleanSupplier tryAcquireTurn;
  private final StopSignal closing = new StopSignal();
  private final BackgroundLoop loop = new BackgroundLoop();

  /**
   * Creates a scheduler. {@code tryAcquireTurn} returns whether this server should run the next
   * cleanup, and may block.
   */
  CleanupScheduler(
      LinkStore store,
      LinkWrites writes,
      TrashCleanup.Options options,
      @Nullable AuditLog audit,
      InstantSource clock,
      ClockMonitor monitor,
      BooleanSupplier tryAcquireTurn) {
    this.cleanUp = new TrashCleanup(store, writes, options, clock, closing::sleep);
    this.cleansTrash = options.isOn();
    this.audit = audit;
    this.monitor = monitor;
    this.tryAcquireTurn = tryAcquireTurn;
  }

  /** Starts the background thread, unless cleanup is turned off. */
  static CleanupScheduler start(
      LinkStore store,
      LinkWrites writes,
      TrashCleanup.Options options,
      @Nullable AuditLog audit,
      Path directory,
      BooleanSupplier tryAcquireTurn) {
    InstantSource clock = InstantSource.system();
    CleanupScheduler scheduler =
        new CleanupScheduler(
            store,
            writes,
            options,
            audit,
            clock,
            new ClockMonitor(directory, clock, System::nanoTime),
            tryAcquireTurn);
    if (options.isOn() || audit != null) {
      scheduler.loop.start(
          Thread.ofPlatform().daemon().name("goto-clean-up").unstarted(scheduler::run));
    }
    return scheduler;
  }

  private void run() {
    try {
      Duration wait = INITIAL_DELAY;
      while (closing.sleep(wait)) {
        runIfClockTrusted();
        wait = INTERVAL;
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("the cleanup was interrupted", e);
    }
  }

  void runIfClockTrusted() throws InterruptedException {
    if (monitor.checkClock()) {
      clean();
    }
  }

  private void clean() throws InterruptedException {
    try {
      if (!tryAcquireTurn.getAsBoolean()) {
        return;
      }
      cleanAuditLog();
      if (!cleansTrash) {
        return;
      }
      TrashCleanup.Round round = cleanUp.round();
      if (round.purged() + round.trashed() > 0) {
        LOG.log(
            Level.INFO,
            "cleanup: permanently deleted {0} from the trash, and moved {1} to the trash",
            Plural.of(round.purged(), "link"),
            Plural.of(round.trashed(), "expired link"));
      }
      if (!round.complete() && !closing.isStopped()) {
        LOG.log(Level.INFO, "the cleanup did not finish; it will run again in an hour");
      }
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "the cleanup failed; it will run again in an hour", e);
    }
  }

  private void cleanAuditLog() {
    try {
      if (audit != null) {
        audit.cleanUp();
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot delete expired events from the audit log: " + e);
    }
  }

  /** Stops the cleanup and waits for saves in progress. */
  @Override
  public void close() {
    cleanUp.stop();
    closing.stop();
    loop.close();
  }
}
