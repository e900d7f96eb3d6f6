package gotourl.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Limits the number of open connections. At the limit, the server stops accepting connections until
 * one of the open ones closes. New connections wait in the operating system's backlog instead of
 * being refused.
 */
@Sharable
final class ConnectionLimiter extends ChannelInboundHandlerAdapter {

  private final int maxConnections;
  private int connections;
  private long accepted;
  private long heldBack;
  private List<Channel> listeners = List.of();

  ConnectionLimiter(int maxConnections) {
    this.maxConnections = maxConnections;
  }

  /** Starts accepting connections on these listeners, unless the limit is already reached. */
  synchronized void open(List<Channel> bound) {
    listeners = bound;
    accept(connections < maxConnections);
  }

  /** Called on a listener for each accepted connection. */
  @Override
  public void channelRead(ChannelHandlerContext ctx, Object accepted) {
    enter();
    ((Channel) accepted).closeFuture().addListener(_ -> leave());
    ctx.fireChannelRead(accepted);
  }

  private synchronized void enter() {
    accepted++;
    if (++connections >= maxConnections) {
      heldBack++;
      accept(false);
    }
  }

  private synchronized void leave() {
    if (connections-- == maxConnections) {
      accept(true);
    }
    if (connections == 0) {
      notifyAll();
    }
  }

  private void accept(boolean accepts) {
    listeners.forEach(listener -> listener.config().setAutoRead(accepts));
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
