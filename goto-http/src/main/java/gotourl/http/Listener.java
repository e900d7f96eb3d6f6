package gotourl.http;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;

/**
 * An address on which the server accepts connections, and its protocol.
 *
 * @param address an IP socket address (port 0 picks a free port) or the path of a Unix domain
 *     socket
 */
public record Listener(Kind kind, SocketAddress address) {

  public enum Kind {
    PLAIN,
    TLS,
    /** Plain HTTP that redirects to https. */
    TO_HTTPS
  }

  public Listener {
    if (!(address instanceof InetSocketAddress) && !(address instanceof UnixDomainSocketAddress)) {
      throw new IllegalArgumentException("unsupported type of address: " + address);
    }
  }

  /**
   * Formats the address in Go's style: {@code :3000}, {@code 127.0.0.1:3000}, {@code
   * unix:/a/b.sock}.
   */
  public String text() {
    return switch (address) {
      case InetSocketAddress internet -> text(internet);
      case SocketAddress path -> "unix:" + path;
    };
  }

  private static String text(InetSocketAddress address) {
    if (address.getAddress() == null || address.getAddress().isAnyLocalAddress()) {
      return ":" + address.getPort();
    }
    String host = address.getAddress().getHostAddress();
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
  }
}
