package gotourl.http.handler;

import gotourl.link.UnreachableException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Detects when the client of a running API call loses access. It uses polling, which covers every
 * cause in the same way: revocation, expiry, the end of a session, changed scopes, and changes on
 * other servers of a cluster. Each instance has its own virtual thread, so polling continues while
 * the call is blocked, and a slow session lookup does not delay other calls. Thread-safe.
 */
final class AccessWatch implements AutoCloseable {

  /**
   * The polling interval. A client must lose access within one second of a change, and a server can
   * take up to half a second to notice a modified scopes file or a change made on another server.
   */
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private static final Logger LOG = System.getLogger(AccessWatch.class.getName());

  private final CountDownLatch closed = new CountDownLatch(1);

  // Guarded by this.
  private final List<Runnable> actions = new ArrayList<>();
  private boolean isStarted;
  private boolean isLost;

  /**
   * Starts polling {@code hasAccess}, which may block. Does nothing if polling has already started.
   */
  synchronized void start(BooleanSupplier hasAccess) {
    if (!isStarted) {
      isStarted = true;
      Thread.ofVirtual().name("goto-access").start(() -> poll(hasAccess));
    }
  }

  /** Returns whether access was lost. If so, all actions passed to {@link #whenLost} have run. */
  synchronized boolean isLost() {
    return isLost;
  }

  /**
   * Registers an action to run when the client loses access. If access has already been lost, the
   * action runs immediately. The action must not block.
   */
  synchronized void whenLost(Runnable action) {
    if (isLost) {
      action.run();
    } else {
      actions.add(action);
    }
  }

  private void poll(BooleanSupplier hasAccess) {
    try {
      while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        if (isDenied(hasAccess)) {
          return;
        }
      }
    } catch (InterruptedException | RuntimeException e) {
      LOG.log(Level.ERROR, "ending a request because its access could not be checked", e);
    } finally {
      endCall();
    }
  }

  private static boolean isDenied(BooleanSupplier hasAccess) {
    try {
      return !hasAccess.getAsBoolean();
    } catch (UnreachableException e) {
      // As with API keys, a server that is cut off from its cluster relies on its last known state.
      LOG.log(Level.DEBUG, "cannot check the session of a running request", e);
      return false;
    }
  }

  private synchronized void endCall() {
    if (closed.getCount() > 0) {
      isLost = true;
      actions.forEach(Runnable::run);
    }
  }

  /** Stops polling. No action runs after this returns, and {@link #isLost} no longer changes. */
  @Override
  public synchronized void close() {
    closed.countDown();
  }
}
