package gotourl.visitor;

import java.net.InetAddress;
import java.util.Arrays;

/**
 * A range of IP addresses in CIDR notation, such as {@code 10.0.0.0/8} or {@code 2001:db8::/32}, or
 * a single address. An IPv4-mapped IPv6 address ({@code ::ffff:1.2.3.4}) counts as IPv4.
 */
public final class AddressBlock {

  private final String text;
  private final InetAddress network;
  private final byte[] bytes;
  private final int bits;

  private AddressBlock(String text, InetAddress network, int bits) {
    this.text = text;
    this.network = network;
    this.bytes = network.getAddress();
    this.bits = bits;
  }

  /**
   * Parses an address with an optional prefix length. Never resolves host names.
   *
   * @throws IllegalArgumentException with a message for users
   */
  public static AddressBlock parse(String text) {
    int slash = text.indexOf('/');
    InetAddress network = IpAddressParser.parse(slash < 0 ? text : text.substring(0, slash));
    if (network == null) {
      throw new IllegalArgumentException(
          "\"" + text + "\" is not an IP address or a CIDR range (for example, 10.0.0.0/8)");
    }
    byte[] bytes = network.getAddress();
    int maxBits = bytes.length * 8;
    int bits = slash < 0 ? maxBits : IpAddressParser.number(text.substring(slash + 1), maxBits);
    if (bits < 0) {
      throw new IllegalArgumentException(
          "\"" + text + "\" must have a prefix length from 0 to " + maxBits + " after the slash");
    }
    for (int bit = bits; bit < maxBits; bit++) {
      if ((bytes[bit >> 3] & (0x80 >> (bit & 7))) != 0) {
        throw new IllegalArgumentException(
            "\""
                + text
                + "\" has host bits set; use the network address, or remove the prefix length");
      }
    }
    return new AddressBlock(text, network, bits);
  }

  public boolean contains(InetAddress address) {
    byte[] theirs = address.getAddress();
    if (theirs.length != bytes.length) {
      return false;
    }
    int whole = bits >> 3;
    int rest = 0xFF00 >> (bits & 7) & 0xFF;
    return Arrays.equals(bytes, 0, whole, theirs, 0, whole)
        && (rest == 0 || ((bytes[whole] ^ theirs[whole]) & rest) == 0);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AddressBlock block
        && block.bits == bits
        && block.network.equals(network);
  }

  @Override
  public int hashCode() {
    return network.hashCode() * 31 + bits;
  }

  /** Returns the original text, so that API clients get back exactly what they sent. */
  @Override
  public String toString() {
    return text;
  }
}
