package gotourl.http.proxy;

import gotourl.access.RemoteUser;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.IpAddressParser;
import io.netty.util.NetUtil;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The other end of a connection, which is either the client or a proxy.
 *
 * @param address the IP address, or {@code null} on a Unix domain socket
 * @param secure whether this connection is encrypted
 * @param trusted whether the peer is trusted to report the client's IP address
 */
public record Peer(
    @Nullable InetAddress address, boolean secure, boolean trusted, TrustedProxies proxies) {

  public static final String FORWARDED_FOR = "X-Forwarded-For";
  public static final String FORWARDED = "Forwarded";
  private static final String CLOUDFLARE_CLIENT = "CF-Connecting-IP";
  private static final String FORWARDED_PROTO = "X-Forwarded-Proto";

  /** The headers in which proxies commonly pass on the client's IP address. */
  public static final List<String> FORWARDING_HEADERS =
      List.of(FORWARDED_FOR, FORWARDED, "X-Real-IP", CLOUDFLARE_CLIENT);

  /**
   * Creates the peer for a remote address. Any address other than an IP address counts as local.
   */
  public static Peer of(@Nullable SocketAddress remote, boolean secure, TrustedProxies proxies) {
    InetAddress address =
        remote instanceof InetSocketAddress inet
            ? IpAddressParser.of(inet.getAddress().getAddress())
            : null;
    return new Peer(address, secure, proxies.trusts(address), proxies);
  }

  /**
   * Returns the peer that a PROXY protocol header reports. The {@code source} is {@code null} if
   * the reported address is not an IP address.
   */
  Peer withAddress(@Nullable InetAddress source) {
    return new Peer(source, secure, source != null && proxies.contains(source), proxies);
  }

  /**
   * Identifies the client of a request on this connection.
   *
   * @param header looks up a request header, and is only called if this peer is trusted
   */
  public ClientAddress client(Function<CharSequence, String> header) {
    if (!trusted) {
      return new ClientAddress(address, secure, isDistinct(address));
    }
    boolean safe = claimsHttps(header);
    InetAddress client = clientAddress(header);
    boolean isKnown = client != null && !proxies.contains(client) && !client.isLoopbackAddress();
    return new ClientAddress(client, safe, isKnown);
  }

  /**
   * Returns the client's IP address, or {@code null} if it has none, as on a Unix domain socket.
   */
  public @Nullable InetAddress clientAddress(Function<CharSequence, String> header) {
    return trusted ? forwardedAddress(header.apply(addressHeader())) : address;
  }

  /** Returns whether this peer is trusted, and reports the client in X-Forwarded-For. */
  public boolean usesForwardedFor() {
    return trusted && proxies.clientIpHeader().isEmpty();
  }

  private String addressHeader() {
    return proxies.clientIpHeader().isEmpty() ? FORWARDED_FOR : proxies.clientIpHeader();
  }

  /** Returns the client's IP address, given the header in which this trusted peer reports it. */
  public @Nullable InetAddress forwardedAddress(String hops) {
    // Behind a single proxy, the header is usually just one IPv4 address.
    InetAddress only = IpAddressParser.parseDotted(hops);
    return only != null ? only : lastUntrusted(hops);
  }

  private @Nullable InetAddress lastUntrusted(String hops) {
    InetAddress nearest = address;
    // Each proxy appends the address that it received the request from, so the client is the last
    // address that is not a trusted proxy. Earlier entries came from the client and cannot be
    // trusted.
    for (int end = hops.length(); end >= 0; ) {
      int comma = end == 0 ? -1 : hops.lastIndexOf(',', end - 1);
      InetAddress hop = IpAddressParser.parseWithPort(hops.substring(comma + 1, end).strip());
      if (hop == null) {
        break;
      }
      if (!proxies.contains(hop)) {
        return hop;
      }
      nearest = hop;
      end = comma;
    }
    return nearest;
  }

  /**
   * Returns whether the address that counts as the client has itself forwarded the request. That is
   * either this peer, or a proxy such as a CDN in front of the trusted ones.
   */
  boolean hasUntrustedProxy(Function<CharSequence, String> header) {
    if (!trusted) {
      return !header.apply(addressHeader()).isEmpty()
          || FORWARDING_HEADERS.stream().anyMatch(name -> !header.apply(name).isEmpty());
    }
    if (!usesForwardedFor() && Objects.equals(clientAddress(header), address)) {
      // The configured header is missing or invalid, so this peer counts as the client.
      return true;
    }
    // Some proxies replace X-Forwarded-For, but they pass on Cloudflare's own header.
    String original =
        header.apply(CLOUDFLARE_CLIENT).isEmpty()
            ? header.apply(FORWARDED_FOR).split(",", 2)[0]
            : header.apply(CLOUDFLARE_CLIENT);
    InetAddress first = IpAddressParser.parseWithPort(original.strip());
    return first != null && !first.equals(clientAddress(header));
  }

  /**
   * Returns whether any header contradicts the address that counts as the client, which is then a
   * proxy. Unlike {@link #hasUntrustedProxy}, a client cannot make this false by adding headers. A
   * public address may forward requests, because it is usually the outbound proxy of an office.
   */
  public boolean isClientDoubtful(Function<CharSequence, String> header) {
    InetAddress client = clientAddress(header);
    // Cloudflare's ranges are trusted, but its customers can send any X-Forwarded-For from there.
    String atCloudflare = header.apply(CLOUDFLARE_CLIENT).strip();
    if (!atCloudflare.isEmpty() && !Objects.equals(IpAddressParser.parse(atCloudflare), client)) {
      return true;
    }
    if (isDistinct(client)) {
      return false;
    }
    List<String> lists =
        Stream.of(addressHeader(), FORWARDED_FOR, "X-Original-Forwarded-For", "X-Real-IP")
            .map(header)
            .filter(list -> !list.isEmpty())
            .toList();
    if (lists.isEmpty()) {
      return !header.apply(FORWARDED).isEmpty();
    }
    return lists.stream()
        .flatMap(list -> Stream.of(list.split(",", -1)))
        .map(hop -> IpAddressParser.parseWithPort(hop.strip()))
        .anyMatch(hop -> hop == null || !(hop.equals(client) || proxies.contains(hop)));
  }

  /**
   * Returns the client's country code if this peer is a trusted proxy and reports one. Otherwise
   * returns an empty string. That includes values that are not countries, such as Cloudflare's
   * {@code XX} (unknown) and {@code T1} (Tor).
   */
  public String country(Function<CharSequence, String> header) {
    if (!trusted || proxies.countryHeader().isEmpty()) {
      return "";
    }
    String value = header.apply(proxies.countryHeader());
    String code = value.toUpperCase(Locale.ROOT);
    // The length is checked before the conversion, which turns a sharp s into "SS".
    return value.length() == 2 && CountryLookup.isCode(code) ? code : "";
  }

  /** Returns the signed-in user that this peer reports, if the peer is a trusted proxy. */
  public Optional<RemoteUser> user(Function<CharSequence, String> header) {
    return trusted ? proxies.user(header) : Optional.empty();
  }

  /**
   * Returns whether this peer says that the client uses HTTPS, which counts only if the peer is
   * trusted. Only the last value of X-Forwarded-Proto is used, because this peer added that one.
   */
  public boolean claimsHttps(Function<CharSequence, String> header) {
    String protocols = header.apply(FORWARDED_PROTO);
    String last = protocols.substring(protocols.lastIndexOf(',') + 1).strip();
    return last.isEmpty() ? secure : last.equalsIgnoreCase("https");
  }

  /**
   * Returns whether the IP address is public. A private address may belong to a proxy, container
   * bridge or load balancer that many clients share.
   */
  private static boolean isDistinct(@Nullable InetAddress address) {
    return address != null
        && !address.isLoopbackAddress()
        && !address.isLinkLocalAddress()
        && !address.isSiteLocalAddress()
        && !isPrivate(address.getAddress(), address instanceof Inet4Address);
  }

  /**
   * Returns whether the address is in a private range that the JDK does not recognize:
   * 100.64.0.0/10 (RFC 6598) or fc00::/7 (RFC 4193).
   */
  private static boolean isPrivate(byte[] address, boolean four) {
    return four ? address[0] == 100 && (address[1] & 0xc0) == 0x40 : (address[0] & 0xfe) == 0xfc;
  }

  /**
   * The client of a request, as far as the server can tell.
   *
   * @param address the IP address, or {@code null} on a Unix domain socket
   * @param secure whether the client's own connection is encrypted
   * @param distinct whether the address identifies a single client. It is false for localhost and
   *     possible proxies, where a rate limit would affect every client behind them.
   */
  public record ClientAddress(@Nullable InetAddress address, boolean secure, boolean distinct) {

    /** Returns the IP address as text, or an empty string if there is none. */
    public String text() {
      return address == null ? "" : NetUtil.toAddressString(address);
    }
  }
}
