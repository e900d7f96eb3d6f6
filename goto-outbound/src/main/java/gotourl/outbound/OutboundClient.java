package gotourl.outbound;

import gotourl.link.url.RequestUrl;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.outbound.OutboundException.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;

/**
 * Sends HTTP requests. It is thread-safe, and its requests block until they end or their thread is
 * interrupted.
 *
 * <p>The constructor creates a client for sites, such as those that users have chosen. The factory
 * methods create one for the API of a service that the operator has chosen.
 */
public final class OutboundClient implements AutoCloseable {

  /** The limit of browsers, from the Fetch Standard. */
  static final int MAX_REDIRECTS = 20;

  private static final Set<Integer> REDIRECT_STATUSES = Set.of(301, 302, 303, 307, 308);

  /** Finds the IP addresses of a host name. */
  public interface Resolver {
    Resolver SYSTEM = host -> List.of(InetAddress.getAllByName(host));

    List<InetAddress> resolve(String host) throws UnknownHostException;
  }

  /** Accompanies one request through its redirects. */
  public interface Redirects {
    /** Returns the headers to add for one URL, right before it is requested. */
    Map<String, String> headersFor(RequestUrl url);

    /** Receives a {@code Set-Cookie} header of a redirect. */
    default void setCookie(RequestUrl from, String header) {}
  }

  private record Counters(LongAdder answered, LongAdder refused, LongAdder failed) {}

  private final Connector connector;
  private final ConnectionPool pool;
  private final OutboundRoute route;

  /** The headers that every request gets. */
  private final Map<String, String> headers;

  private final ScheduledThreadPoolExecutor timers;

  /** The calls in progress, of which each calling thread has at most one. */
  private final Set<OutboundCall> calls;

  private final Counters counters;

  /** Creates a client for sites. Every request has a new connection, and accepts gzip. */
  public OutboundClient(AddressPolicy policy, Resolver resolver, SSLContext tls, String userAgent) {
    this(
        new Connector(PeerKind.SITE, policy, resolver, Optional.of(tls)),
        connector -> connector::connect,
        Map.of("User-Agent", userAgent, "Accept-Encoding", "gzip", "Connection", "close"));
  }

  private OutboundClient(
      Connector connector, Function<Connector, OutboundRoute> route, Map<String, String> headers) {
    this.connector = connector;
    this.pool = new ConnectionPool(connector.peer());
    this.route = route.apply(connector);
    this.headers = headers;
    this.timers =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("goto-outbound-timer").factory());
    this.calls = ConcurrentHashMap.newKeySet();
    this.counters = new Counters(new LongAdder(), new LongAdder(), new LongAdder());
    timers.setRemoveOnCancelPolicy(true);
  }

  private OutboundClient(OutboundClient shared, OutboundRoute route) {
    this.connector = shared.connector;
    this.pool = shared.pool;
    this.route = route;
    this.headers = shared.headers;
    this.timers = shared.timers;
    this.calls = shared.calls;
    this.counters = shared.counters;
  }

  /**
   * Creates a client for a service. It reuses connections, and uses the proxy of this process. For
   * plain HTTP, that is the one in the JVM's settings, such as {@code -Dhttp.proxyHost}.
   *
   * @param tls the trusted certificates, or empty for a service that uses plain HTTP
   */
  public static OutboundClient forService(Optional<SSLContext> tls) {
    return forService(
        tls, Resolver.SYSTEM, tls.flatMap(_ -> HttpProxy.ofSystem()), ProxySelector.getDefault());
  }

  static OutboundClient forService(
      Optional<SSLContext> tls, Resolver resolver, Optional<HttpProxy> proxy, ProxySelector jvm) {
    return new OutboundClient(
        serviceConnector(tls, resolver),
        connector -> new ProxyRoute(connector, proxy, jvm, /* checksNames= */ false),
        Map.of());
  }

  /**
   * Creates a client for a service on this machine. It reuses connections, and uses no proxy.
   *
   * @param names the server names for TLS (SNI)
   */
  public static OutboundClient forLocalService(
      Optional<SSLContext> tls, List<SNIServerName> names) {
    return new OutboundClient(
        serviceConnector(tls, Resolver.SYSTEM),
        connector -> (url, call) -> connector.connect(url, url.host(), url.port(), names, call),
        Map.of());
  }

  /** Creates a client that sends each request over a new connection to a Unix domain socket. */
  public static OutboundClient forUnixSocket(Path path) {
    return new OutboundClient(
        serviceConnector(Optional.empty(), Resolver.SYSTEM),
        _ -> (_, call) -> Connector.connectUnix(path, call),
        Map.of("Connection", "close"));
  }

  private static Connector serviceConnector(Optional<SSLContext> tls, Resolver resolver) {
    return new Connector(PeerKind.SERVICE, AddressPolicy.ANYWHERE, resolver, tls);
  }

  /**
   * Returns a view of a client for sites that uses the proxy of this process, if it has one.
   * Closing either closes both. The proxy resolves names itself, so use the view only for URLs that
   * the operator has chosen.
   *
   * @param checksNames whether to apply the policy to the names that this server can resolve too.
   *     It always applies to an IP address in a URL.
   */
  public OutboundClient throughSystemProxy(boolean checksNames) {
    return HttpProxy.ofSystem().map(proxy -> through(proxy, checksNames)).orElse(this);
  }

  OutboundClient through(HttpProxy proxy, boolean checksNames) {
    return new OutboundClient(
        this, new ProxyRoute(connector, Optional.of(proxy), ProxySelector.of(null), checksNames));
  }

  /**
   * Returns a view of a client for sites that sends all requests to one server, like curl's {@code
   * --connect-to}. Closing either closes both.
   *
   * @param port 0 for the port of each URL
   */
  public OutboundClient connectingTo(String host, int port) {
    return new OutboundClient(
        this,
        (url, call) ->
            connector.connect(url, host, port == 0 ? url.port() : port, List.of(), call));
  }

  /** Sends a GET or HEAD request and follows its redirects. The caller must close the response. */
  public OutboundResponse get(OutboundRequest request) throws OutboundException {
    return get(request, _ -> Map.of());
  }

  public OutboundResponse get(OutboundRequest request, Redirects redirects)
      throws OutboundException {
    return run(request, call -> follow(request, redirects, call));
  }

  /**
   * Sends a request with any method. Redirects are returned rather than followed, so the headers
   * and the body may contain secrets. The caller must close the response.
   */
  public OutboundResponse send(OutboundRequest request) throws OutboundException {
    return run(request, call -> exchange(request, call));
  }

  private interface Sender {
    OutboundResponse send(OutboundCall call) throws IOException;
  }

  private OutboundResponse run(OutboundRequest request, Sender sender) throws OutboundException {
    OutboundCall call = OutboundCall.begin(request, timers);
    calls.add(call);
    call.onEnd(() -> calls.remove(call));
    try {
      OutboundResponse response = sender.send(call);
      counters.answered.increment();
      return response;
    } catch (IOException e) {
      OutboundException failure = call.explain(e);
      call.close();
      (failure.kind() == Kind.REFUSED ? counters.refused : counters.failed).increment();
      throw failure;
    } catch (RuntimeException e) {
      call.close();
      throw e;
    }
  }

  private OutboundResponse follow(OutboundRequest request, Redirects redirects, OutboundCall call)
      throws IOException {
    RequestUrl url = request.url();
    for (int count = 0; count <= MAX_REDIRECTS; count++) {
      OutboundResponse response = exchange(request.to(url, redirects.headersFor(url)), call);
      Optional<String> location = response.header("Location");
      if (location.isEmpty() || !REDIRECT_STATUSES.contains(response.status())) {
        return response;
      }
      for (String cookie : response.headers().getOrDefault("Set-Cookie", List.of())) {
        redirects.setCookie(url, cookie);
      }
      url = redirect(url, location.get());
    }
    throw new OutboundException(Kind.REDIRECTS, "there are too many redirects");
  }

  private OutboundResponse exchange(OutboundRequest request, OutboundCall call) throws IOException {
    RequestUrl url = request.url();
    if (!request.permits().test(url)) {
      throw new OutboundException(Kind.REFUSED, "requests to " + url + " are not allowed");
    }
    OutboundRequest complete = request.to(url, headers);
    return new OutboundResponse(complete, pool.send(complete, route, call), call);
  }

  private static RequestUrl redirect(RequestUrl from, String location) throws OutboundException {
    // Browsers percent-encode the bytes of this header, whether or not they are UTF-8.
    StringBuilder ascii = new StringBuilder();
    location.chars().forEach(c -> ascii.append(c < 0x80 ? (char) c : "%%%02X".formatted(c)));
    return from.resolve(ascii.toString())
        .orElseThrow(() ->
            new OutboundException(Kind.REFUSED, from + " redirects to an invalid or non-HTTP URL"));
  }

  public void measure(Metrics metrics) {
    metrics.read(Metric.OUTBOUND_REQUESTS, "answered", counters.answered::sum);
    metrics.read(Metric.OUTBOUND_REQUESTS, "refused", counters.refused::sum);
    metrics.read(Metric.OUTBOUND_REQUESTS, "failed", counters.failed::sum);
  }

  /** Cancels the requests in progress, and makes all later ones fail. */
  @Override
  public void close() {
    timers.shutdownNow();
    calls.forEach(OutboundCall::close);
    pool.close();
    connector.close();
  }
}
