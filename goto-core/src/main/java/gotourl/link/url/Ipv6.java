package gotourl.link.url;

import java.net.Inet6Address;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;

/**
 * Parses and serializes IPv6 addresses, which consist of eight 16-bit groups. A run of zero groups
 * may be written as {@code ::}, and the last two groups may be written as an IPv4 address. Source:
 * url.spec.whatwg.org, "IPv6 parser" and "IPv6 serializer".
 */
final class Ipv6 {

  private static final int PIECES = 8;

  /**
   * Excludes what only the JDK accepts: zones, brackets, long groups, and leading zeros in a
   * trailing IPv4 address.
   */
  private static final Pattern SYNTAX =
      Pattern.compile(
          "(\\p{XDigit}{0,4}:){2,8}(\\p{XDigit}{0,4}|(0|[1-9]\\d{0,2})(\\.(0|[1-9]\\d{0,2})){3})");

  private Ipv6() {}

  /** Parses the text between the brackets into eight 16-bit groups. */
  static int[] parse(String text) throws InvalidUrlException {
    if (!SYNTAX.matcher(text).matches()) {
      throw fault();
    }
    ByteBuffer bytes;
    try {
      bytes = ByteBuffer.wrap(Inet6Address.ofLiteral(text).getAddress());
    } catch (IllegalArgumentException invalid) {
      throw fault();
    }
    // The JDK shortens an IPv4-mapped address, such as ::ffff:1.2.3.4, to its last two groups.
    int[] pieces = {0, 0, 0, 0, 0, 0xFFFF, 0, 0};
    for (int i = PIECES - bytes.remaining() / 2; i < PIECES; i++) {
      pieces[i] = bytes.getChar();
    }
    return pieces;
  }

  private static InvalidUrlException fault() {
    return new InvalidUrlException("The text in brackets is not a valid IPv6 address.");
  }

  /**
   * Formats the address in brackets. The longest run of two or more zero groups is shortened to
   * {@code ::}. If several runs are equally long, the first one is shortened.
   */
  static String serialise(int[] pieces) {
    int gap = -1;
    int gapLength = 1;
    for (int i = 0; i < PIECES; i++) {
      int end = i;
      while (end < PIECES && pieces[end] == 0) {
        end++;
      }
      if (end - i > gapLength) {
        gap = i;
        gapLength = end - i;
      }
      i = Math.max(i, end - 1);
    }
    StringBuilder out = new StringBuilder(41).append('[');
    for (int i = 0; i < PIECES; i++) {
      if (i == gap) {
        out.append(i == 0 ? "::" : ":");
        i += gapLength - 1;
      } else {
        out.append(Integer.toHexString(pieces[i]));
        if (i < PIECES - 1) {
          out.append(':');
        }
      }
    }
    return out.append(']').toString();
  }
}
