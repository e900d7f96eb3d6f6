package gotourl.http.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.RemoteUser;
import gotourl.visitor.AddressBlock;
import gotourl.visitor.IpAddressParser;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The proxies that are trusted to identify the client of a request.
 *
 * @param unix whether peers on a Unix domain socket are trusted as well
 * @param userHeader the header with the signed-in user's name, or an empty string
 * @param groupsHeader the header with that user's groups, or an empty string
 * @param groupSeparator the character between groups, or an empty string without that header
 * @param countryHeader the header with the client's country code, or an empty string
 * @param clientIpHeader the header that is read instead of X-Forwarded-For, or an empty string
 */
public record TrustedProxies(
    List<AddressBlock> blocks,
    boolean unix,
    String userHeader,
    String groupsHeader,
    String groupSeparator,
    String countryHeader,
    String clientIpHeader) {

  public static final TrustedProxies NONE =
      new TrustedProxies(List.of(), false, "", "", "", "", "");

  /** The maximum number of CIDR ranges. Each new connection is checked against all of them. */
  private static final int MAX_BLOCKS = 1_000;

  private static final String UNIX = "unix";

  public TrustedProxies {
    blocks = List.copyOf(blocks);
  }

  /**
   * Parses a comma-separated list of IP addresses, CIDR ranges ({@code 10.0.0.0/8}, {@code
   * 2001:db8::/32}) and the word {@code unix}. An empty string means that no peer is trusted.
   *
   * @throws IllegalArgumentException if the list is invalid; the message is for the operator
   */
  public static TrustedProxies parse(String text) {
    List<AddressBlock> blocks = new ArrayList<>();
    boolean unix = false;
    for (String part : text.isBlank() ? new String[0] : text.split(",", -1)) {
      String name = part.strip();
      if (name.equals(UNIX)) {
        unix = true;
      } else {
        blocks.add(block(name));
      }
    }
    if (blocks.size() > MAX_BLOCKS) {
      throw new IllegalArgumentException("too many entries; the limit is " + MAX_BLOCKS);
    }
    return new TrustedProxies(blocks, unix, "", "", "", "", "");
  }

  /** Returns a copy that also reads the signed-in user and groups from these headers. */
  public TrustedProxies withUserHeaders(String user, String groups, String separator) {
    return new TrustedProxies(blocks, unix, user, groups, separator, countryHeader, clientIpHeader);
  }

  public TrustedProxies withCountryHeader(String name) {
    return new TrustedProxies(
        blocks, unix, userHeader, groupsHeader, groupSeparator, name, clientIpHeader);
  }

  public TrustedProxies withClientIpHeader(String name) {
    return new TrustedProxies(
        blocks, unix, userHeader, groupsHeader, groupSeparator, countryHeader, name);
  }

  /** Returns the user named in the proxy's authentication headers, if any. */
  Optional<RemoteUser> user(Function<CharSequence, String> header) {
    return userHeader.isEmpty()
        ? Optional.empty()
        : RemoteUser.parse(
            text(header.apply(userHeader)),
            groupsHeader.isEmpty() ? "" : text(header.apply(groupsHeader)),
            groupSeparator);
  }

  /** Decodes a header value as UTF-8, falling back to Latin-1 if it is not valid UTF-8. */
  private static String text(String value) {
    String text = new String(value.getBytes(ISO_8859_1), UTF_8);
    return text.indexOf('\ufffd') < 0 ? text : value;
  }

  private static AddressBlock block(String text) {
    int slash = text.indexOf('/');
    if (IpAddressParser.parse(slash < 0 ? text : text.substring(0, slash)) == null) {
      throw new IllegalArgumentException(
          "\"" + text + "\" is not an IP address, a CIDR range such as 10.0.0.0/8, or \"unix\"");
    }
    return AddressBlock.parse(text);
  }

  /** Returns whether a peer is trusted. A {@code null} address means a Unix domain socket. */
  boolean trusts(@Nullable InetAddress address) {
    return address == null ? unix : contains(address);
  }

  boolean contains(InetAddress address) {
    for (AddressBlock block : blocks) {
      if (block.contains(address)) {
        return true;
      }
    }
    return false;
  }
}
