package gotourl.outbound;

import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundException.Kind;
import gotourl.outbound.OutboundException.ProxyFailure;
import gotourl.outbound.OutboundException.Unreachable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;

/**
 * Opens connections. It resolves a name once, checks the resulting addresses and connects to one of
 * those, so a name that resolves differently a moment later cannot bypass the policy.
 */
final class Connector implements AutoCloseable {

  /**
   * The maximum number of concurrent lookups, including those that outlive their request. It
   * exceeds the concurrent requests of all webhooks, so that one hanging name server does not fail
   * the rest.
   */
  private static final int MAX_LOOKUPS = 128;

  /** The maximum number of addresses to try for each of IPv4 and IPv6. */
  private static final int MAX_ADDRESSES = 2;

  private static final int PROXY_TIMEOUT_MILLIS = 15_000;

  /** The JDK's default of 20,480 sessions, each with its certificates, could fill the heap. */
  private static final int MAX_TLS_SESSIONS = 32;

  private static final Pattern IPV4 = Pattern.compile("[0-9.]+");

  private final PeerKind peer;
  private final AddressPolicy policy;
  private final OutboundClient.Resolver resolver;
  private final Optional<SSLContext> tls;

  /** Runs the DNS lookups, because the system's resolver has no timeout of its own. */
  private final ExecutorService lookups =
      new ThreadPoolExecutor(
          0,
          MAX_LOOKUPS,
          1,
          TimeUnit.MINUTES,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("goto-outbound-dns").factory());

  /**
   * Creates a connector.
   *
   * @param tls the TLS context, or empty for the JVM's, which is loaded only if it is needed
   */
  Connector(
      PeerKind peer,
      AddressPolicy policy,
      OutboundClient.Resolver resolver,
      Optional<SSLContext> tls) {
    this.peer = peer;
    this.policy = policy;
    this.resolver = resolver;
    this.tls = tls;
    tls.ifPresent(
        context -> context.getClientSessionContext().setSessionCacheSize(MAX_TLS_SESSIONS));
  }

  PeerKind peer() {
    return peer;
  }

  /** Connects to the URL's host. The socket is closed when the call ends or connects again. */
  Socket connect(RequestUrl url, OutboundCall call) throws IOException {
    return connect(url, url.host(), url.port(), List.of(), call);
  }

  /**
   * Connects to another host and port. The certificate must still be valid for the URL's host.
   *
   * @param names the server names for TLS (SNI), or empty for the URL's host
   */
  Socket connect(
      RequestUrl url, String host, int port, List<SNIServerName> names, OutboundCall call)
      throws IOException {
    Socket socket = open(url, permitted(resolve(host, call)), port, peer.connectMillis, call);
    return secure(socket, url, names, call);
  }

  static Socket connectUnix(Path path, OutboundCall call) throws IOException {
    Socket socket = call.own(new UnixSocket());
    try {
      socket.connect(UnixDomainSocketAddress.of(path));
      return socket;
    } catch (IOException e) {
      throw unreachable(e, call);
    }
  }

  /**
   * Connects to the URL's host through a proxy, whose own IP address may be private.
   *
   * @param checksName whether to resolve the host's name here too, only to apply the policy
   * @throws ProxyFailure if the caller may try to {@link #bypass} the proxy
   */
  Socket tunnel(RequestUrl url, HttpProxy proxy, boolean checksName, OutboundCall call)
      throws IOException {
    // The proxy may choose any of the addresses.
    if ((checksName || isLiteral(url.host()))
        && !knownAddresses(url.host(), call).stream().allMatch(policy::permits)) {
      throw refusal(url);
    }
    try {
      RequestUrl via = proxy.url();
      Socket socket =
          open(via, resolve(via.host(), call), via.port(), PeerKind.SITE.connectMillis, call);
      socket = handshake(socket, via, List.of(), PROXY_TIMEOUT_MILLIS);
      requestTunnel(socket, url, proxy);
      return handshake(socket, url, List.of(), PROXY_TIMEOUT_MILLIS);
    } catch (IOException e) {
      OutboundException problem = call.explain(e);
      String message =
          "the proxy %s failed (%s); to skip it, add %s to NO_PROXY or http.nonProxyHosts"
              .formatted(proxy.url(), problem.getMessage(), url.host());
      // Some callers show only the innermost cause, which would not mention the proxy.
      throw problem.kind() == Kind.TLS
          ? new ProxyFailure(Kind.TLS, message, problem)
          : new ProxyFailure(Kind.CONNECTION, message, null);
    }
  }

  private static void requestTunnel(Socket socket, RequestUrl url, HttpProxy proxy)
      throws IOException {
    String target = url.host() + ":" + url.port();
    ClassicHttpRequest request = new BasicClassicHttpRequest("CONNECT", null, null, target);
    request.addHeader("Host", target);
    proxy.headers().forEach(request::addHeader);
    socket.setSoTimeout(PROXY_TIMEOUT_MILLIS);
    OutboundConnection connection = new OutboundConnection(PeerKind.SITE);
    connection.bind(socket);
    int status;
    try {
      connection.sendRequestHeader(request);
      connection.flush();
      status = connection.receiveResponseHeader().getCode();
    } catch (HttpException e) {
      throw new ClientProtocolException(e);
    }
    if (status / 100 != 2) {
      String hint = status == 407 ? ", and needs a valid user and password in HTTPS_PROXY" : "";
      throw new OutboundException(Kind.CONNECTION, "it responded with status " + status + hint);
    }
  }

  /**
   * Connects directly after the proxy has failed, or throws that failure. Proxies are often
   * configured for a whole machine, and do not serve the intranet.
   *
   * @param forAnyHost whether to connect even if the host is outside the intranet
   */
  Socket bypass(RequestUrl url, ProxyFailure failure, boolean forAnyHost, OutboundCall call)
      throws IOException {
    try {
      List<InetAddress> addresses = knownAddresses(url.host(), call);
      if (forAnyHost || isIntranet(addresses)) {
        Socket socket = open(url, permitted(addresses), url.port(), peer.connectMillis, call);
        socket = secure(socket, url, List.of(), call);
        System.getLogger(Connector.class.getName())
            .log(Level.WARNING, "connecting directly, because " + failure.getMessage());
        return socket;
      }
    } catch (SSLException direct) {
      throw direct; // The host can be reached, and its certificate is the problem.
    } catch (IOException direct) {
      failure.addSuppressed(direct);
    }
    throw failure;
  }

  private List<InetAddress> permitted(List<InetAddress> addresses) {
    return addresses.stream().filter(policy::permits).toList();
  }

  static boolean isIntranet(List<InetAddress> addresses) {
    return !addresses.isEmpty() && addresses.stream().allMatch(AddressPolicy::isInternal);
  }

  /** Resolves a name. One that only the proxy knows has no addresses. */
  private List<InetAddress> knownAddresses(String host, OutboundCall call)
      throws OutboundException {
    try {
      return resolve(host, call);
    } catch (OutboundException e) {
      if (e.getCause() instanceof UnknownHostException) {
        return List.of();
      }
      throw e;
    }
  }

  private static OutboundException refusal(RequestUrl url) {
    return new OutboundException(
        Kind.REFUSED, url.host() + " has no public IP address; see -outbound-allow");
  }

  private static Socket open(
      RequestUrl url, List<InetAddress> permitted, int port, int timeoutMillis, OutboundCall call)
      throws IOException {
    IOException failure = refusal(url);
    for (InetAddress address : candidates(permitted)) {
      // The socket of a channel ignores the JVM's proxies, and an interrupt closes it.
      Socket socket = call.own(SocketChannel.open().socket());
      try {
        socket.setTcpNoDelay(true);
        socket.connect(new InetSocketAddress(address, port), timeoutMillis);
        return socket;
      } catch (IOException e) {
        failure = unreachable(e, call);
      }
    }
    throw failure;
  }

  private static Unreachable unreachable(IOException failure, OutboundCall call) {
    return new Unreachable(call.explain(failure));
  }

  /** Picks addresses of both families, in case this server can reach only one of them. */
  private static List<InetAddress> candidates(List<InetAddress> addresses) {
    return addresses.stream()
        .collect(
            Collectors.groupingBy(InetAddress::getClass, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(family -> family.stream().limit(MAX_ADDRESSES))
        .toList();
  }

  private List<InetAddress> resolve(String host, OutboundCall call) throws OutboundException {
    if (host.isEmpty()) {
      throw new OutboundException(Kind.DNS, "the host name is empty");
    }
    if (isLiteral(host)) {
      try {
        return List.of(InetAddress.ofLiteral(host));
      } catch (IllegalArgumentException e) {
        throw new OutboundException(Kind.DNS, host + " is not a valid IP address", e);
      }
    }
    try {
      return call.await(CompletableFuture.supplyAsync(() -> lookUp(host), lookups));
    } catch (RejectedExecutionException e) {
      throw new OutboundException(Kind.CANCELLED, "too many DNS lookups are in progress", e);
    }
  }

  private static boolean isLiteral(String host) {
    return host.startsWith("[") || IPV4.matcher(host).matches();
  }

  private List<InetAddress> lookUp(String host) {
    try {
      return resolver.resolve(host);
    } catch (UnknownHostException e) {
      throw new CompletionException(e);
    }
  }

  private Socket secure(Socket socket, RequestUrl url, List<SNIServerName> names, OutboundCall call)
      throws IOException {
    try {
      return handshake(socket, url, names, peer.handshakeMillis);
    } catch (SocketTimeoutException e) {
      throw unreachable(e, call);
    }
  }

  /** Starts TLS on a socket, unless the URL is for plain HTTP. */
  private Socket handshake(
      Socket socket, RequestUrl url, List<SNIServerName> names, int timeoutMillis)
      throws IOException {
    if (!url.isSecure()) {
      return socket;
    }
    SSLSocketFactory factory =
        tls.map(SSLContext::getSocketFactory)
            .orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
    SSLSocket secure = (SSLSocket) factory.createSocket(socket, url.host(), url.port(), true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    if (!names.isEmpty()) {
      parameters.setServerNames(names);
    }
    secure.setSSLParameters(parameters);
    secure.setSoTimeout(timeoutMillis);
    secure.startHandshake();
    secure.setSoTimeout(0);
    return secure;
  }

  @Override
  public void close() {
    lookups.shutdown();
  }
}
