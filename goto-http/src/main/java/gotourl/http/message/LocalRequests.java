package gotourl.http.message;

import gotourl.http.proxy.Peer;
import gotourl.link.domain.DomainName;
import gotourl.link.url.UrlPolicy;
import gotourl.visitor.IpAddressParser;
import io.netty.util.AsciiString;
import java.net.InetAddress;
import java.util.List;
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

  /** The headers that list hosts or clients, apart from Forwarded. */
  private static final List<AsciiString> LISTS =
      Stream.concat(Stream.of("Host", "X-Forwarded-Host"), Peer.FORWARDING_HEADERS.stream())
          .filter(name -> !name.equals(Peer.FORWARDED))
          .map(AsciiString::cached)
          .toList();

  private LocalRequests() {}

  static boolean includes(Request request) {
    InetAddress client = request.client().address();
    if (client != null && !client.isLoopbackAddress()) {
      return false;
    }
    for (AsciiString header : LISTS) {
      String list = request.header(header);
      if (!list.isEmpty() && !areLoopback(list)) {
        return false;
      }
    }
    String forwarded = request.header(Peer.FORWARDED);
    return forwarded.isEmpty()
        || FORWARDED_NAME.matcher(forwarded).results().allMatch(name -> isLoopback(name.group(1)));
  }

  private static boolean areLoopback(String list) {
    return list.indexOf(',') < 0
        ? isLoopback(list)
        : Stream.of(list.split(",", -1)).allMatch(name -> isLoopback(name.strip()));
  }

  /** Returns whether an IP address or a host name, with or without a port, is this machine. */
  private static boolean isLoopback(String name) {
    String host = DomainName.ofAuthority(name);
    InetAddress dotted = IpAddressParser.parseDotted(host);
    InetAddress address = dotted == null ? IpAddressParser.parseWithPort(name) : dotted;
    return address == null ? UrlPolicy.isLoopback(host) : address.isLoopbackAddress();
  }
}
