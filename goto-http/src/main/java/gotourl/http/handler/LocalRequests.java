package gotourl.http.handler;

import gotourl.http.message.Request;
import gotourl.http.proxy.Peer;
import gotourl.link.domain.DomainName;
import gotourl.link.url.UrlPolicy;
import gotourl.visitor.IpAddressParser;
import java.net.InetAddress;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes requests from this machine. A reverse proxy also connects from this machine, so a
 * request is local only if none of its headers names another host or client. The headers need not
 * be trusted for that, because they can only take the privilege away.
 */
final class LocalRequests {

  /** A client or host in the Forwarded header (RFC 7239), without its quotes. */
  private static final Pattern FORWARDED_NAME =
      Pattern.compile("\\b(?:for|host)=\"?([^\";,]*)", Pattern.CASE_INSENSITIVE);

  private LocalRequests() {}

  static boolean includes(Request request) {
    InetAddress client = request.client().address();
    return (client == null || client.isLoopbackAddress())
        && Stream.concat(Stream.of("Host", "X-Forwarded-Host"), Peer.FORWARDING_HEADERS.stream())
            .flatMap(header -> names(header, request.header(header)))
            .allMatch(name -> isLoopback(name.strip()));
  }

  private static Stream<String> names(String header, String value) {
    if (value.isEmpty()) {
      return Stream.empty();
    }
    return header.equals(Peer.FORWARDED)
        ? FORWARDED_NAME.matcher(value).results().map(name -> name.group(1))
        : Stream.of(value.split(",", -1));
  }

  /** Returns whether an IP address or a host name, with or without a port, is this machine. */
  private static boolean isLoopback(String name) {
    InetAddress address = IpAddressParser.parseWithPort(name);
    return address == null
        ? UrlPolicy.isLoopback(DomainName.ofAuthority(name))
        : address.isLoopbackAddress();
  }
}
