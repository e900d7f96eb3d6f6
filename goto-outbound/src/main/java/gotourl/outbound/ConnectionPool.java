package gotourl.outbound;

import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundRequest.Content;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import javax.net.ssl.SSLSocket;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.io.HttpClientConnectionOperator;
import org.apache.hc.client5.http.io.ManagedHttpClientConnection;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.io.SocketConfig;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.pool.PoolConcurrencyPolicy;
import org.apache.hc.core5.pool.PoolReusePolicy;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * Sends single requests with Apache HttpClient, and reuses connections unless a request has {@code
 * Connection: close}. It uses the library's minimal client, which has no retries, redirects,
 * cookies, authentication, decompression or protocol upgrades.
 */
final class ConnectionPool implements AutoCloseable {

  /** Exceeds the concurrent requests of every feature, so no request waits for a connection. */
  private static final int MAX_CONNECTIONS = 1_024;

  /** A firewall may have silently dropped a connection that has been idle for longer. */
  private static final Timeout MAX_IDLE = Timeout.ofSeconds(30);

  private static final int BUFFER_BYTES = 16 << 10;

  private final PoolingHttpClientConnectionManager pool;
  private final CloseableHttpClient http;

  ConnectionPool(PeerKind peer) {

    this.pool =
        new PoolingHttpClientConnectionManager(
            new RouteOperator(),
            PoolConcurrencyPolicy.STRICT,
            PoolReusePolicy.LIFO,
            TimeValue.NEG_ONE_MILLISECOND,
            /* connPoolListener= */ null,
            _ -> new OutboundConnection(peer));
    pool.setMaxTotal(MAX_CONNECTIONS);
    pool.setDefaultMaxPerRoute(MAX_CONNECTIONS);
    pool.setDefaultConnectionConfig(
        ConnectionConfig.custom()
            .setIdleTimeout(MAX_IDLE)
            .setValidateAfterInactivity(TimeValue.ZERO_MILLISECONDS)
            .build());
    this.http = HttpClients.createMinimal(pool);
  }

  /**
   * Sends a request and waits for the response headers. The connection returns to the pool at the
   * end of the body. It is closed if the call ends or sends another request before that.
   */
  ClassicHttpResponse send(OutboundRequest request, OutboundRoute route, OutboundCall call)
      throws IOException {
    try {
      return sendOnce(request, route, call);
    } catch (NoHttpResponseException | SocketException lost) {
      // A service may close an idle connection just as it is reused.
      if (request.isRead() && !"close".equals(request.headers().get("Connection"))) {
        return sendOnce(request, route, call);
      }
      throw lost;
    }
  }

  private ClassicHttpResponse sendOnce(
      OutboundRequest request, OutboundRoute route, OutboundCall call) throws IOException {
    RequestUrl url = request.url();
    HttpUriRequestBase message = new HttpUriRequestBase(request.method(), URI.create("/"));
    message.setPath(route.requestTarget(url)); // Browsers accept paths that no URI can have.
    message.setHeader("Host", url.authority());
    request.headers().forEach(message::setHeader);
    if (!request.isRead()) {
      Content content = request.content();
      message.setEntity(
          new EntityTemplate(content.length(), null, null, out -> copy(content, out, call)));
    }
    // This is only the key in the pool. The library rejects an empty name, which a URL can have.
    HttpHost host = new HttpHost(url.isSecure() ? "https" : "http", url.host() + ".", url.port());
    call.hold(message);
    call.startResponseTimer();
    try {
      pool.closeExpired(); // The pool would otherwise keep an entry for every host it has seen.
      return http.executeOpen(host, message, new RouteContext(url, route, call));
    } catch (IllegalStateException e) {
      call.requireRunning(); // The library throws this if it is cancelled between two steps.
      throw e;
    } finally {
      call.stopResponseTimer();
    }
  }

  private static void copy(Content content, OutputStream out, OutboundCall call)
      throws IOException {
    InputStream in = content.source().get();
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int count = read(in, buffer, call); count >= 0; count = read(in, buffer, call)) {
      out.write(buffer, 0, count);
      out.flush();
    }
  }

  /**
   * Aborts the call after a failure. It would otherwise wait for the response to a partial body.
   */
  private static int read(InputStream in, byte[] buffer, OutboundCall call) throws IOException {
    try {
      return in.read(buffer);
    } catch (IOException e) {
      call.abort(call.explain(e));
      throw e;
    } catch (RuntimeException e) {
      call.close();
      throw e;
    }
  }

  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
  }

  /** Tells the {@link RouteOperator} how to connect, if the pool has no idle connection. */
  private static final class RouteContext extends HttpClientContext {

    private final RequestUrl url;
    private final OutboundRoute route;
    private final OutboundCall call;

    RouteContext(RequestUrl url, OutboundRoute route, OutboundCall call) {
      this.url = url;
      this.route = route;
      this.call = call;
    }

    void connect(ManagedHttpClientConnection connection) throws IOException {
      call.stopResponseTimer(); // Connecting has its own timeouts.
      Socket socket = route.connect(url, call);
      call.handOver(plain -> {
        if (socket instanceof SSLSocket secure) {
          connection.bind(secure, plain);
        } else {
          connection.bind(plain);
        }
      });
      call.startResponseTimer();
    }
  }

  /** Leaves connecting to the request's route, so the library never resolves a name itself. */
  private static final class RouteOperator implements HttpClientConnectionOperator {

    @Override
    public void connect(
        ManagedHttpClientConnection connection,
        HttpHost host,
        InetSocketAddress localAddress,
        TimeValue timeout,
        SocketConfig config,
        HttpContext context)
        throws IOException {
      ((RouteContext) context).connect(connection);
    }

    @Override
    public void upgrade(
        ManagedHttpClientConnection connection, HttpHost host, HttpContext context) {
      throw new UnsupportedOperationException("the minimal client never upgrades a connection");
    }
  }
}
