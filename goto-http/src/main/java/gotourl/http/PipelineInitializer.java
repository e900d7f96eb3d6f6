package gotourl.http;

import gotourl.http.handler.HttpsRedirectHandler;
import gotourl.http.handler.Router;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.Request;
import gotourl.http.message.RequestHandler;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.ProxyHeaderDecoder;
import gotourl.http.proxy.TrustedProxies;
import gotourl.http.tls.ServerCertificates;
import gotourl.http.tls.Tls.Protocol;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannelConfig;
import io.netty.handler.ssl.SslHandler;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds the Netty pipeline of each new public connection, by the kind of its listener.
 *
 * <pre>
 *   plain      ProtocolDetector, FastPathHandler, decoder, Http1Connection
 *              Http2Output, Http2ServerConnection, if the first bytes are those of HTTP/2
 *   to https   decoder, Http1Connection
 *   TLS        TlsProtocolSelector, and then, by the first byte and the handshake, one of
 *              TlsConnectionCloser, SslHandler, FastPathHandler, decoder, Http1Connection
 *              TlsConnectionCloser, SslHandler, Http2Output, Http2ServerConnection
 *              decoder, Http1Connection, for plain HTTP, which gets an error
 *
 *   before TlsConnectionCloser: TlsMemoryLimiter
 *   before all of these, if the peer is a trusted proxy: ProxyHeaderDecoder
 * </pre>
 */
final class PipelineInitializer {

  private final Router router;
  private final Http1Encoder encoder;
  private final Http1Encoder tlsEncoder;
  private final Http2 http2;
  private final Http2 http2InTls;
  private final NotTls notTls = new NotTls();
  private final @Nullable HttpsRedirectHandler toHttps;
  private final @Nullable ServerCertificates certificates;
  private final TrustedProxies proxies;
  private final ConnectionLimits limits;
  private final EventLoops loops;

  /**
   * Creates an initializer. {@code toHttps} and {@code certificates} are needed only for listeners
   * that redirect to HTTPS and for TLS listeners, respectively.
   */
  PipelineInitializer(
      Router router,
      Http1Encoder encoder,
      Http1Encoder tlsEncoder,
      Http2 http2,
      Http2 http2InTls,
      @Nullable HttpsRedirectHandler toHttps,
      @Nullable ServerCertificates certificates,
      TrustedProxies proxies,
      ConnectionLimits limits,
      EventLoops loops) {
    this.router = router;
    this.encoder = encoder;
    this.tlsEncoder = tlsEncoder;
    this.http2 = http2;
    this.http2InTls = http2InTls;
    this.toHttps = toHttps;
    this.certificates = certificates;
    this.proxies = proxies;
    this.limits = limits;
    this.loops = loops;
  }

  void admit(Listener.Kind kind, Channel channel) {
    EventLoopContext loop = loops.of(channel);
    loop.idle().makeRoom();
    prepare(channel, loop);
    // A proxy often passes requests to the redirect port without removing a client's user header.
    TrustedProxies trusted =
        kind == Listener.Kind.TO_HTTPS ? proxies.withUserHeaders("", "", "") : proxies;
    Peer peer = Peer.of(channel.remoteAddress(), kind == Listener.Kind.TLS, trusted);
    Consumer<Peer> setPeer =
        switch (kind) {
          case PLAIN -> servePlain(channel, loop, peer)::peer;
          case TO_HTTPS -> serveDecoded(channel, loop, Objects.requireNonNull(toHttps), peer)::peer;
          case TLS -> {
            TlsProtocolSelector selector = new TlsProtocolSelector(this, loop, limits, peer);
            channel.pipeline().addLast(selector);
            yield selector::peer;
          }
        };
    if (peer.trusted()) {
      channel.pipeline().addFirst(new ProxyHeaderDecoder(peer, setPeer));
    }
  }

  /** Sets the options that all connections share and that cannot be set on the listener. */
  static void prepare(Channel channel, EventLoopContext loop) {
    channel.config().setRecvByteBufAllocator(new SharedReceiveAllocator(loop.readBuffer()));
    // Half-closure is enabled here rather than on the bootstrap, because Java's Unix domain sockets
    // support it but reject it as a channel option.
    if (channel.config() instanceof DuplexChannelConfig duplex) {
      var _ = duplex.setAllowHalfClosure(true);
    }
  }

  /** Whether {@link #tls} needs the server name that the client requests (SNI). */
  boolean selectsCertificateByName() {
    return Objects.requireNonNull(certificates).selectByName();
  }

  /**
   * Creates the TLS handler for the requested server name (SNI), or returns {@code null} if no
   * certificate matches.
   */
  @Nullable SslHandler tls(Channel channel, @Nullable String name) {
    SslHandler handler = Objects.requireNonNull(certificates).handler(channel.alloc(), name);
    if (handler != null) {
      // The event loop's timer enforces the handshake timeout instead.
      handler.setHandshakeTimeoutMillis(0);
    }
    return handler;
  }

  /** Takes over a connection whose TLS handshake is complete. */
  void serve(
      Channel channel,
      EventLoopContext loop,
      Protocol protocol,
      TlsConnectionCloser closer,
      TlsMemoryLimiter limiter,
      Peer peer) {
    switch (protocol) {
      case HTTP_2 -> {
        closer.forwardAll();
        Http2ServerConnection connection =
            http2InTls.install(channel.pipeline(), loop, closer, peer);
        limiter.endHandshake(connection::isAnswering);
      }
      case HTTP_1_1 -> {
        Http1Connection connection = serveInTls(channel, loop, closer, peer);
        limiter.endHandshake(connection::isAnswering);
      }
    }
  }

  /** Sends an error to a client that uses plain HTTP on a TLS listener. */
  void refusePlain(Channel channel, EventLoopContext loop, Peer peer) {
    var _ = serveDecoded(channel, loop, notTls, peer);
  }

  /**
   * Serves a connection without TLS. Its first bytes will show whether it uses HTTP/1 or HTTP/2.
   */
  private Http1Connection servePlain(Channel channel, EventLoopContext loop, Peer peer) {
    Http1Connection connection =
        new Http1Connection(
            router, encoder, loop, limits, ConnectionCloser.PLAIN, peer, loop.stats(), loop.idle());
    RequestDecoder decoder = connection.decoder();
    FastPathHandler fastPath = new FastPathHandler(connection, router, loop);
    ProtocolDetector detector =
        new ProtocolDetector(http2, loop, connection::peer, fastPath, decoder, connection);
    channel.pipeline().addLast(detector, fastPath, decoder, connection);
    return connection;
  }

  private Http1Connection serveInTls(
      Channel channel, EventLoopContext loop, TlsConnectionCloser closer, Peer peer) {
    Http1Connection connection =
        new Http1Connection(
            router, tlsEncoder, loop, limits, closer, peer, loop.stats(), loop.idle());
    FastPathHandler fastPath = new FastPathHandler(connection, router, loop);
    channel.pipeline().addLast(fastPath, connection.decoder(), connection);
    closer.holdAlertsWhile(connection::hasPendingRequests, fastPath::respondEarly);
    return connection;
  }

  private Http1Connection serveDecoded(
      Channel channel, EventLoopContext loop, RequestHandler handler, Peer peer) {
    Http1Connection connection =
        new Http1Connection(
            handler,
            encoder,
            loop,
            limits,
            ConnectionCloser.PLAIN,
            peer,
            loop.stats(),
            loop.idle());
    channel.pipeline().addLast(connection.decoder(), connection);
    return connection;
  }

  /** Responds to plain HTTP on a TLS port with a readable error, then closes the connection. */
  public static final class NotTls extends RequestHandler {

    @Override
    public Response route(Request request) {
      return StandardResponses.NOT_TLS;
    }
  }
}
