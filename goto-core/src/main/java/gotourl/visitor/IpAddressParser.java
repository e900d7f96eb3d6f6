package gotourl.visitor;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/** Parses IP addresses. Never resolves host names. */
public final class IpAddressParser {

  /**
   * The length of the longest IP address, which is an IPv6 address with an embedded IPv4 address.
   */
  private static final int MAX_CHARS = 45;

  private IpAddressParser() {}

  /**
   * Parses dotted IPv4 without leading zeros, or IPv6 without brackets or a zone. Returns {@code
   * null} if the text is invalid. An IPv4-mapped address ({@code ::ffff:1.2.3.4}) becomes IPv4.
   */
  public static @Nullable InetAddress parse(String text) {
    if (text.indexOf(':') < 0) {
      return parseDotted(text);
    }
    if (text.length() > MAX_CHARS || !text.chars().allMatch(IpAddressParser::isPart)) {
      return null;
    }
    try {
      return Inet6Address.ofLiteral(text);
    } catch (IllegalArgumentException noAddress) {
      return null;
    }
  }

  /** Like {@link #parse}, but allows the port that some proxies append, as in {@code [::1]:80}. */
  public static @Nullable InetAddress parseWithPort(String text) {
    if (text.startsWith("[")) {
      int end = text.indexOf(']');
      boolean ends = end > 0 && (end + 1 == text.length() || isPort(text, end + 1));
      int colon = text.indexOf(':');
      return ends && colon > 0 && colon < end ? parse(text.substring(1, end)) : null;
    }
    int colon = text.indexOf(':');
    return colon >= 0 && text.indexOf('.') >= 0 && isPort(text, colon)
        ? parse(text.substring(0, colon))
        : parse(text);
  }

  private static boolean isPort(String text, int colon) {
    return text.substring(colon).matches(":[0-9]{1,5}");
  }

  /** Creates an address from 4 or 16 bytes. An IPv4-mapped IPv6 address becomes IPv4. */
  public static InetAddress of(byte[] bytes) {
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(
          bytes.length + " bytes is not a valid length for an IP address", e);
    }
  }

  private static boolean isPart(int c) {
    return c < 0x80 && (Character.digit(c, 16) >= 0 || c == ':' || c == '.');
  }

  /**
   * Parses a dotted IPv4 address, or returns {@code null} if it is invalid. The JDK's parser is not
   * used because it accepts legacy forms and is slower, which matters because this method runs on
   * every redirect behind a proxy.
   */
  public static @Nullable InetAddress parseDotted(String text) {
    byte[] bytes = new byte[4];
    int part = 0;
    int number = 0;
    int digits = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '.' && digits > 0 && part < bytes.length - 1) {
        bytes[part++] = (byte) number;
        number = 0;
        digits = 0;
      } else if (c >= '0' && c <= '9' && (digits == 0 || number > 0)) {
        number = number * 10 + c - '0';
        digits++;
        if (number > 0xFF) {
          return null;
        }
      } else {
        return null;
      }
    }
    bytes[part] = (byte) number;
    return digits > 0 && part == bytes.length - 1 ? of(bytes) : null;
  }

  /** Parses a decimal number without leading zeros. Returns -1 if it is invalid or too large. */
  static int number(String text, int max) {
    boolean plain =
        !text.isEmpty()
            && text.length() <= 3
            && text.chars().allMatch(c -> c >= '0' && c <= '9')
            && (text.length() == 1 || text.charAt(0) != '0');
    int number = plain ? Integer.parseInt(text) : -1;
    return number <= max ? number : -1;
  }
}
