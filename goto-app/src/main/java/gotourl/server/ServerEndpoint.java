package gotourl.server;

import gotourl.http.Listener;
import gotourl.link.url.BaseUrl;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The address at which a command reaches a server. */
public sealed interface ServerEndpoint {

  /** A server identified by its URL. With HTTPS, its certificate must match the URL's host. */
  record Named(BaseUrl url) implements ServerEndpoint {}

  /**
   * A local server, identified by its {@link ServerFile}. The server's certificate is not verified,
   * because it is not issued for the local address and its issuer may not be trusted on this
   * machine.
   *
   * @param tlsName the server name for TLS (SNI), or empty without TLS
   */
  record Local(BaseUrl url, String tlsName) implements ServerEndpoint {}

  /** A server on this machine that only listens on Unix domain sockets. */
  record Socket(Path path) implements ServerEndpoint {}

  /**
   * Formats the endpoint. Except for a Unix socket, the result is a valid value for {@code
   * -server}.
   */
  default String text() {
    return switch (this) {
      case Named(BaseUrl url) -> url.scheme() + "://" + url.authority() + url.path();
      case Local(BaseUrl url, String _) -> url.scheme() + "://" + url.authority() + url.path();
      case Socket(Path path) -> "unix:" + path;
    };
  }

  /**
   * Chooses the best listener for local commands, or returns empty if none is usable. Prefers
   * loopback to other addresses and plain HTTP to TLS. A Unix domain socket is the last resort.
   *
   * @param host the server's {@code -host} setting
   */
  static Optional<ServerEndpoint> ofThisMachine(List<Listener> listeners, BaseUrl host) {
    return listeners.stream()
        .filter(ServerEndpoint::isUsable)
        .min(Comparator.comparingInt(ServerEndpoint::cost))
        .map(listener -> of(listener, host));
  }

  /**
   * Returns whether commands can connect to a listener. Commands support neither link-local
   * addresses, which need an interface name, nor TLS over Unix domain sockets.
   */
  private static boolean isUsable(Listener listener) {
    return switch (listener.address()) {
      case InetSocketAddress internet ->
          listener.kind() != Listener.Kind.TO_HTTPS && !internet.getAddress().isLinkLocalAddress();
      case SocketAddress _ -> listener.kind() == Listener.Kind.PLAIN;
    };
  }

  private static int cost(Listener listener) {
    int tls = listener.kind() == Listener.Kind.TLS ? 1 : 0;
    return switch (listener.address()) {
      case InetSocketAddress internet -> (isOnLoopback(internet.getAddress()) ? 0 : 2) + tls;
      case SocketAddress _ -> 4;
    };
  }

  private static boolean isOnLoopback(InetAddress address) {
    return address.isAnyLocalAddress() || address.isLoopbackAddress();
  }

  private static ServerEndpoint of(Listener listener, BaseUrl host) {
    boolean isTls = listener.kind() == Listener.Kind.TLS;
    return switch (listener.address()) {
      case InetSocketAddress internet ->
          new Local(
              new BaseUrl(isTls ? "https" : "http", authority(internet), host.path()),
              isTls ? host.host() : "");
      case UnixDomainSocketAddress socket -> new Socket(socket.getPath().toAbsolutePath());
      case SocketAddress other ->
          throw new IllegalArgumentException("unsupported listen address: " + other);
    };
  }

  private static String authority(InetSocketAddress address) {
    InetAddress to = address.getAddress();
    if (to.isAnyLocalAddress()) {
      to = InetAddress.getLoopbackAddress();
    }
    String text = to.getHostAddress();
    return (to instanceof Inet6Address ? "[" + text + "]" : text) + ":" + address.getPort();
  }
}
