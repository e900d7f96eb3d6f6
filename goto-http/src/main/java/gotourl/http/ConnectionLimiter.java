package gotourl.http;

import gotourl.metrics.ProcessMetrics;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Limits the number of open connections. Near the limit, {@link IdleConnections} closes idle ones.
 * If all are busy, the server stops accepting until one closes. New connections then wait in the
 * operating system's backlog instead of being refused.
 */
@Sharable
final class ConnectionLimiter extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = System.getLogger(ConnectionLimiter.class.getName());

  /** The most slots that are kept free, for new connections that arrive before idle ones close. */
  private static final int MAX_HEADROOM = 256;

  /** The range for the number of files that stay available to the store and outbound requests. */
  private static final int MIN_SPARE_FILES = 64;

  private static final int MAX_SPARE_FILES = 2_048;

  /** The files that an event loop opens: epoll, a timer and a wake-up event. */
  private static final long FILES_PER_LOOP = 3;

  /** The limit never falls below this, however few files may be open. */
  private static final int MIN_CONNECTIONS = 16;

  private static final int PAUSE_AFTER_FAILURE_MILLIS = 50;

  /** How long fewer idle connections are kept after accepting has failed. */
  private static final int SHORTAGE_SECONDS = 60;

  private final int maxConnections;
  private final List<Runnable> whenFull = new CopyOnWriteArrayList<>();

  /** The number of connections above which idle ones are closed. */
  private int crowdedAbove;

  private long failures;
  private volatile boolean accepts;
  private int connections;
  private long accepted;
  private long heldBack;
  private List<Channel> listeners = List.of();

  ConnectionLimiter(int maxConnections) {
    this.maxConnections = maxConnections;
    this.crowdedAbove = usualThreshold();
  }

  private int usualThreshold() {
    return maxConnections - Math.clamp(maxConnections / 8, 1, MAX_HEADROOM);
  }

  /** Returns how many of the wanted connections fit into this process's limit on open files. */
  static int affordable(int wanted, int eventLoops) {
    double limit = ProcessMetrics.maxOpenFiles();
    return Double.isNaN(limit)
        ? wanted
        : affordable(
            wanted, (long) limit, (long) ProcessMetrics.openFiles() + FILES_PER_LOOP * eventLoops);
  }

  static int affordable(int wanted, long maxFiles, long openFiles) {
    long spare = Math.clamp(maxFiles / 4, MIN_SPARE_FILES, MAX_SPARE_FILES);
    return (int) Math.min(wanted, Math.max(MIN_CONNECTIONS, maxFiles - openFiles - spare));
  }

  /** Adds an action that runs whenever accepting stops. It must not block. */
  void whenFull(Runnable action) {
    whenFull.add(action);
  }

  /** Returns whether idle connections should make room for new ones. */
  synchronized boolean isCrowded() {
    return connections > crowdedAbove;
  }

  /** Starts accepting connections on these listeners, unless the limit is already reached. */
  synchronized void open(List<Channel> bound) {
    listeners = bound;
    resume();
  }

  /** Called on a listener for each accepted connection. */
  @Override
  public void channelRead(ChannelHandlerContext ctx, Object accepted) {
    enter();
    Channel connection = (Channel) accepted;
    connection.closeFuture().addListener(_ -> leave());
    Transport.readOnceRegistered(connection);
    // The connection may have the file descriptor of one that was just closed to make room. If it
    // were registered now, it would get the events that this poll has already returned for that
    // one.
    ctx.executor().execute(() -> ctx.fireChannelRead(accepted));
  }

  private synchronized void enter() {
    accepted++;
    if (++connections >= maxConnections) {
      pause();
    }
  }

  private void pause() {
    heldBack++;
    accept(false);
    whenFull.forEach(Runnable::run);
  }

  /**
   * Called when accepting fails, which means that the process or the system has run out of files.
   * Their limit may be unknown, or other files may have grown, so fewer idle connections are kept.
   */
  @Override
  public synchronized void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (!(cause instanceof IOException)) {
      ctx.fireExceptionCaught(cause);
      return;
    }
    crowdedAbove = Math.min(crowdedAbove, connections / 4 * 3);
    pause();
    var _ =
        ctx.executor().schedule(this::resume, PAUSE_AFTER_FAILURE_MILLIS, TimeUnit.MILLISECONDS);
    long failure = ++failures;
    var _ = ctx.executor().schedule(() -> endShortage(failure), SHORTAGE_SECONDS, TimeUnit.SECONDS);
    if (failure == 1) {
      LOG.log(
          Level.WARNING,
          "cannot accept a connection: "
              + cause.getMessage()
              + "; closing idle connections. Raise the limit on open files (ulimit -n).");
    }
  }

  private synchronized void endShortage(long failure) {
    if (failure == failures) {
      crowdedAbove = usualThreshold();
    }
  }

  private synchronized void resume() {
    accept(connections < maxConnections);
  }

  private synchronized void leave() {
    if (connections-- == maxConnections) {
      accept(true);
    }
    if (connections == 0) {
      notifyAll();
    }
  }

  private void accept(boolean isWanted) {
    accepts = isWanted;
    for (Channel listener : listeners) {
      // From another thread, NIO defers pausing but not resuming, which could swap their order.
      Runnable apply = () -> listener.config().setAutoRead(accepts);
      if (listener.eventLoop().inEventLoop()) {
        apply.run();
      } else if (listener.isOpen()) {
        listener.eventLoop().execute(apply);
      }
    }
  }

  int maxConnections() {
    return maxConnections;
  }

  synchronized int connections() {
    return connections;
  }

  synchronized long accepted() {
    return accepted;
  }

  /** Returns how often the limit was reached. */
  synchronized long heldBack() {
    return heldBack;
  }

  /** Waits until all connections are closed. Returns false if the timeout expires first. */
  synchronized boolean awaitEmpty(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (connections > 0) {
      long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
      if (millis <= 0) {
        return false;
      }
      wait(millis);
    }
    return true;
  }
}
