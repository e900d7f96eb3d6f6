package gotourl.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses listen addresses: Go-style {@code :3000}, {@code host:3000} and {@code [::1]:3000}, as
 * well as {@code unix:/path/to.sock}.
 */
final class ListenAddress {

  static final int MAX_PORT = 65_535;

  private static final String UNIX = "unix:";

  /**
   * The maximum socket path length on Linux (sun_path minus the NUL). Other systems allow slightly
   * less.
   */
  private static final int MAX_UNIX_PATH_BYTES = 107;

  /** An address whose port is the variable. In the path of a socket, it is literal text. */
  private static final Pattern PORT_VARIABLE =
      Pattern.compile("(?!\\s*unix:)(?<host>.*:)(\\$PORT|\\$\\{PORT})\\s*");

  /** Commands share the server's settings, but hosting services may set PORT only for servers. */
  private static final String PORT_IF_UNSET = "3000";

  private ListenAddress() {}

  /**
   * Replaces the port {@code $PORT} in a list of addresses with that environment variable. Hosting
   * services choose the port at startup, and most of them start the server without a shell.
   */
  static String withPort(String addresses, Map<String, String> environment) {
    String variable = environment.getOrDefault("PORT", "");
    String port = variable.isEmpty() ? PORT_IF_UNSET : variable;
    return Stream.of(addresses.split(",", -1))
        .map(address -> {
          Matcher match = PORT_VARIABLE.matcher(address);
          return match.matches() ? match.group("host") + port : address;
        })
        .collect(Collectors.joining(","));
  }

  /** Parses an address. Resolves the host if it is a name. */
  static SocketAddress parse(String text) throws InvalidSettingException {
    return text.startsWith(UNIX) ? unix(text.substring(UNIX.length())) : internet(text);
  }

  private static UnixDomainSocketAddress unix(String path) throws InvalidSettingException {
    if (path.getBytes(UTF_8).length > MAX_UNIX_PATH_BYTES) {
      throw new InvalidSettingException("is too long; a socket path can have at most 107 bytes");
    }
    return UnixDomainSocketAddress.of(SettingParsers.path(path));
  }

  static InetSocketAddress internet(String text) throws InvalidSettingException {
    int colon = text.lastIndexOf(':');
    if (colon < 0) {
      throw new InvalidSettingException(
          "is not a valid address (for example, :3000, host:3000, [::1]:3000 or "
              + "unix:/path/to.sock)");
    }
    int port = port(text.substring(colon + 1));
    String host = text.substring(0, colon);
    if (host.isEmpty()) {
      return new InetSocketAddress(port);
    }
    InetSocketAddress address = new InetSocketAddress(bare(host), port);
    if (address.isUnresolved()) {
      throw new InvalidSettingException("has a host name that cannot be resolved");
    }
    return address;
  }

  private static String bare(String host) throws InvalidSettingException {
    boolean opens = host.startsWith("[");
    boolean closes = host.endsWith("]");
    if (opens && closes && host.indexOf(':') > 0) {
      return host;
    }
    if (opens || closes || host.indexOf(':') >= 0) {
      throw new InvalidSettingException("must have its IPv6 address in brackets, as in [::1]:3000");
    }
    return host;
  }

  private static int port(String text) throws InvalidSettingException {
    return SettingParsers.parse(text, 0, MAX_PORT, "must end with a port from 0 to 65535");
  }
}
