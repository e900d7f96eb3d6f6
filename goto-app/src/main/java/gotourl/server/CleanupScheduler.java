package gotourl.server;

import gotourl.audit.AuditLog;
import gotourl.concurrent.BackgroundLoop;
import gotourl.concurrent.StopSignal;
import gotourl.journal.TrustedClock;
import gotourl.link.LinkStore;
import gotourl.link.LinkWrites;
import gotourl.link.service.TrashCleanup;
import gotourl.text.Plural;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the store cleanup once an hour on a background thread. Its clock must be a {@link
 * TrustedClock}, because permanently deleted links cannot be restored.
 */
final class CleanupScheduler implements AutoCloseable {

  private static final Logger LOG = System.getLogger("gotourl.cli");

  /** The cleanup interval. Retention is measured in days, so an hour's delay does not matter. */
  static final Duration INTERVAL = Duration.ofHours(1);

  /** The delay between startup and the first cleanup, which lets the disk cache warm up. */
  static final Duration INITIAL_DELAY = Duration.ofMinutes(5);

  private final TrashCleanup cleanUp;
  private final @Nullable AuditLog audit;
  private final InstantSource clock;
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
      BooleanSupplier tryAcquireTurn) {
    this.cleanUp = new TrashCleanup(store, writes, options, clock, closing::sleep);
    this.audit = audit;
    this.clock = clock;
    this.tryAcquireTurn = tryAcquireTurn;
  }

  /** Starts the background thread. */
  static CleanupScheduler start(
      LinkStore store,
      LinkWrites writes,
      TrashCleanup.Options options,
      @Nullable AuditLog audit,
      InstantSource clock,
      BooleanSupplier tryAcquireTurn) {
    CleanupScheduler scheduler =
        new CleanupScheduler(store, writes, options, audit, clock, tryAcquireTurn);
    scheduler.loop.start(
        Thread.ofPlatform().daemon().name("goto-clean-up").unstarted(scheduler::run));
    return scheduler;
  }

  private void run() {
    try {
      for (Duration wait = INITIAL_DELAY; closing.sleep(wait); wait = INTERVAL) {
        clean();
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("the cleanup was interrupted", e);
    }
  }

  void clean() throws InterruptedException {
    try {
      // A new server can delete nothing yet, so it leaves the turn to the others.
      if (clock.instant().equals(Instant.EPOCH) || !tryAcquireTurn.getAsBoolean()) {
        return;
      }
      cleanAuditLog();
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
        audit.cleanUp(clock.instant());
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
