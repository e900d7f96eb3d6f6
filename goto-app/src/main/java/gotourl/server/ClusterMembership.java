package gotourl.server;

import gotourl.concurrent.CriticalThread;
import gotourl.concurrent.StopSignal;
import gotourl.console.CommandException;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.ClusterJoin.Step;
import gotourl.store.cassandra.RedirectFallback;
import gotourl.store.cassandra.session.ClusterException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Joins the cluster in the background, and then keeps the {@link RedirectFallback} up to date.
 * Until it has joined, the server runs in degraded mode.
 *
 * <p>A mistake such as a wrong password fails the start. If it comes to light only later, the
 * server keeps redirecting and trying, so that the operator can fix it without a restart.
 */
final class ClusterMembership implements AutoCloseable {

  private static final Logger LOG = System.getLogger("gotourl.cli");

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
  private static final Duration SAVE_INTERVAL = Duration.ofSeconds(30);

  private final Step join;
  private final RedirectFallback fallback;
  private final StopSignal closing = new StopSignal();

  /** Completes with whether the first attempt succeeded, or with false if it takes too long. */
  private final CompletableFuture<Boolean> firstAttempt = new CompletableFuture<>();

  private volatile Optional<String> obstacle = Optional.of("the cluster has not responded yet");

  /** Creates a membership. {@code join} makes one attempt to join the cluster. */
  ClusterMembership(Step join, RedirectFallback fallback) {
    this.join = join;
    this.fallback = fallback;
  }

  /** Starts joining, and waits for the first attempt, but no longer than {@code timeout}. */
  void start(Duration timeout) throws CommandException {
    fallback.restore();
    CriticalThread.mark(Thread.ofPlatform().daemon().name("goto-join").unstarted(this::run))
        .start();
    try {
      if (!firstAttempt
          .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
          .join()) {
        obstacle.ifPresent(
            reason -> LOG.log(Level.WARNING, "starting in degraded mode: " + describe(reason)));
      }
    } catch (CompletionException e) {
      if (e.getCause() instanceof ClusterException mistake) {
        throw new CommandException(String.valueOf(mistake.getMessage()), mistake);
      }
      throw e;
    }
  }

  /** Returns why the server is in degraded mode, or empty if it has joined the cluster. */
  Optional<String> problem() {
    return obstacle.map(ClusterMembership::describe);
  }

  private static String describe(String reason) {
    return reason
        + "; until this server has joined the cluster, it redirects only the links that it has"
        + " saved or that a node can provide, and responds to other requests with 503";
  }

  private void run() {
    while (!tryJoin()) {
      if (firstAttempt.isCompletedExceptionally() || !closing.sleep(RETRY_INTERVAL)) {
        return;
      }
    }
    do {
      save();
    } while (closing.sleep(SAVE_INTERVAL));
  }

  private boolean tryJoin() {
    try {
      join.run();
      obstacle = Optional.empty();
      if (!firstAttempt.complete(true)) {
        LOG.log(Level.INFO, "joined the cluster; degraded mode has ended");
      }
      return true;
    } catch (UnreachableException e) {
      obstacle = Optional.of(String.valueOf(e.getMessage()));
      firstAttempt.complete(false);
    } catch (ClusterException | RuntimeException e) {
      if (!firstAttempt.completeExceptionally(e)) {
        reportMistake(e);
      }
    }
    return false;
  }

  private void reportMistake(Exception failure) {
    boolean isExpected = failure instanceof ClusterException;
    Optional<String> reason =
        Optional.of(isExpected ? String.valueOf(failure.getMessage()) : failure.toString());
    if (!reason.equals(obstacle) && !closing.isStopped()) {
      LOG.log(Level.ERROR, "cannot join the cluster: " + reason.get(), isExpected ? null : failure);
    }
    obstacle = reason;
  }

  private synchronized void save() {
    if (!closing.isStopped() && !firstAttempt.isCompletedExceptionally()) {
      try {
        fallback.save();
      } catch (RuntimeException e) {
        LOG.log(Level.ERROR, "cannot save the links for redirects during an outage", e);
      }
    }
  }

  /**
   * Saves the fallback a last time. This does not wait for an attempt to join, which can take
   * longer than a shutdown may. Closing the store makes that attempt fail.
   */
  @Override
  public synchronized void close() {
    save();
    closing.stop();
  }
}
