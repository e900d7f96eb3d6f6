package gotourl.store.cassandra;

import gotourl.concurrent.BackgroundLoop;
import gotourl.concurrent.StopSignal;
import gotourl.link.UnreachableException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;

/**
 * Polls for changes made by other servers several times a second. Each kind of change has its own
 * thread, so that a slow or failing one cannot delay the others, such as a revoked API key.
 */
final class Refresher {

  private static final Logger LOG = System.getLogger(CassandraStore.class.getName());

  /**
   * One kind of change.
   *
   * @param name what is loaded, for use in messages
   * @param task loads the changes, and may block
   */
  record Part(String name, Runnable task) {}

  private final Duration interval;
  private final List<Poller> pollers;
  private final StopSignal closing = new StopSignal();

  Refresher(Duration interval, List<Part> parts) {
    this.interval = interval;
    this.pollers = parts.stream().map(Poller::new).toList();
  }

  /** Runs all parts in order on the calling thread, and throws the first failure. */
  void refreshAll() {
    pollers.forEach(Poller::refresh);
  }

  void start() {
    for (Poller poller : pollers) {
      String name = "goto-refresh-" + poller.part.name.replace(' ', '-');
      poller.loop.start(new Thread(poller::run, name));
    }
  }

  /** Returns the names of the parts that have not succeeded for longer than {@code limit}. */
  List<String> overdue(Duration limit) {
    long now = System.nanoTime();
    return pollers.stream()
        .filter(poller -> now - poller.refreshedAt > limit.toNanos())
        .map(poller -> poller.part.name)
        .toList();
  }

  /** Stops the threads after their current polls. */
  void close() {
    closing.stop();
    pollers.forEach(poller -> poller.loop.close());
  }

  private final class Poller {

    private final Part part;
    private final BackgroundLoop loop = new BackgroundLoop();

    /** The {@link System#nanoTime} at which the last successful poll ended. */
    private volatile long refreshedAt = System.nanoTime();

    /** Whether an unexpected failure was logged since the last successful poll. */
    private boolean isBroken;

    Poller(Part part) {
      this.part = part;
    }

    private void run() {
      while (closing.sleep(interval)) {
        poll();
      }
    }

    private void poll() {
      try {
        refresh();
        isBroken = false;
      } catch (UnreachableException e) {
        // QuorumProbe logs an outage once, and the health check lists the parts that are overdue.
        LOG.log(Level.DEBUG, () -> "cannot refresh the " + part.name + ": " + e.getMessage());
      } catch (RuntimeException e) {
        LOG.log(isBroken ? Level.DEBUG : Level.ERROR, "cannot refresh the " + part.name, e);
        isBroken = true;
      }
    }

    private void refresh() {
      part.task.run();
      refreshedAt = System.nanoTime();
    }
  }
}
