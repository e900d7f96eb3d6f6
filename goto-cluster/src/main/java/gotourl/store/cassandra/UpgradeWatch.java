package gotourl.store.cassandra;

import gotourl.concurrent.StopSignal;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.Lease;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;

/** Lets a server complete the {@link DataUpgrade} once the last server of 0.8.0 has gone. */
public final class UpgradeWatch implements AutoCloseable {

  private static final Logger LOG = System.getLogger(CassandraStore.class.getName());

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /**
   * How many polls in a row must find no earlier server. After an outage, all leases have expired,
   * and their holders need time to renew them.
   */
  static final int QUIET_POLLS = 6;

  /** How long the other servers leave the work to the one that has begun it. */
  private static final Duration TURN = Duration.ofMinutes(10);

  private final CassandraStore store;
  private final Lease turn;
  private final StopSignal closing = new StopSignal();
  private int quietPolls;

  public UpgradeWatch(CassandraStore store) {
    this.store = store;
    turn = new Lease(store.session(), "upgrade", TURN);
  }

  public void start() {
    Thread.ofPlatform().daemon().name("goto-upgrade").start(this::run);
  }

  private void run() {
    while (closing.sleep(INTERVAL) && !store.isUpgraded()) {
      poll();
    }
  }

  void poll() {
    try {
      boolean isQuiet = store.hasJoined() && CounterTables.earlierServers(store.session()) == 0;
      quietPolls = isQuiet ? quietPolls + 1 : 0;
      if (quietPolls >= QUIET_POLLS
          && turn.tryAcquire()
          && store.upgrade().finish(0) instanceof DataUpgrade.Completed) {
        LOG.log(Level.INFO, "completed the upgrade to schema version " + Schema.VERSION);
      }
    } catch (RuntimeException e) {
      quietPolls = 0;
      // An outage has its own message.
      boolean isExpected = e instanceof UnreachableException || closing.isStopped();
      LOG.log(isExpected ? Level.DEBUG : Level.WARNING, "cannot complete the upgrade yet", e);
    }
  }

  /** Returns at once. Closing the store ends a running upgrade, and another server completes it. */
  @Override
  public void close() {
    closing.stop();
  }
}
