package gotourl.http;

import gotourl.http.handler.AdminPages;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.Status;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.TrustedProxies;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Accepts connections for metrics and health checks. These connections have the same timeouts as
 * public ones, but a separate connection limit and separate counters, so they never crowd out
 * visitors.
 */
final class AdminListener {

  /**
   * The connection limit, which is enough for a few scrapers and operators, plus leaked
   * connections.
   */
  private static final int MAX_CONNECTIONS = 64;

  private final AdminPages pages;
  private final Http1Encoder encoder = new Http1Encoder(Status.FOUND);
  private final EventLoops loops;
  private final ConnectionLimits limits;

  private final Map<EventLoopContext, IdleConnections> idle = new HashMap<>();

  private AdminListener(
      AdminPages pages, EventLoops loops, ConnectionLimits limits, ConnectionLimiter limiter) {
    loops.all().forEach(loop -> idle.put(loop, loop.newIdleConnections(limiter)));
    this.pages = pages;
    this.loops = loops;
    this.limits = limits;
  }

  /**
   * Binds the listener and starts accepting connections.
   *
   * @throws IOException if the address cannot be bound; the message is for the operator
   */
  static ListenerBinder.Bound open(
      ListenerBinder binder,
      InetSocketAddress listen,
      AdminPages pages,
      EventLoops loops,
      ConnectionLimits limits)
      throws IOException {
    ConnectionLimiter limiter = new ConnectionLimiter(MAX_CONNECTIONS);
    AdminListener listener = new AdminListener(pages, loops, limits, limiter);
    ListenerBinder.Bound bound =
        binder.bind(new Listener(Listener.Kind.PLAIN, listen), limiter, listener::admit);
    limiter.open(bound.channels());
    return bound;
  }

  private void admit(Channel channel) {
    EventLoopContext loop = loops.of(channel);
    PipelineInitializer.prepare(channel, loop);
    // These counters are never read, so admin requests do not appear in the metrics.
    RequestStats stats = new RequestStats();
    Peer peer = Peer.of(channel.remoteAddress(), false, TrustedProxies.NONE);
    IdleConnections others = Objects.requireNonNull(idle.get(loop));
    others.makeRoom();
    Http1Connection connection =
        new Http1Connection(
            pages, encoder, loop, limits, ConnectionCloser.PLAIN, peer, stats, others);
    channel.pipeline().addLast(connection.decoder(), connection);
  }
}
