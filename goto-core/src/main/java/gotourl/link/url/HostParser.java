package gotourl.link.url;

import gotourl.text.Ascii;

/**
 * Parses the host of an http or https URL into its normalized form. Source: url.spec.whatwg.org,
 * "Host parsing".
 */
public final class HostParser {

  /**
   * The maximum length of a host before and after normalization. It exceeds the DNS limit of 253
   * because normalization can shorten a name. It also caps the quadratic cost of converting
   * international names.
   */
  static final int MAX_CHARS = 1_024;

  private static final String FORBIDDEN = " #/:<>?@[\\]^|%";

  private HostParser() {}

  public static String parse(String text) throws InvalidUrlException {
    if (text.isEmpty()) {
      throw new InvalidUrlException("The URL has no host name.");
    }
    if (text.charAt(0) == '[') {
      if (text.charAt(text.length() - 1) != ']') {
        throw new InvalidUrlException("The IPv6 address is missing its closing bracket.");
      }
      return Ipv6.serialise(Ipv6.parse(text.substring(1, text.length() - 1)));
    }
    String decoded = PercentEncoding.decode(text);
    refuseTooLong(decoded);
    // Do not validate "xn--" (Punycode) labels in ASCII names. Some real sites have invalid labels
    // that still resolve in DNS.
    String name = Ascii.isAscii(decoded) ? lowerCase(decoded) : IdnHost.toAscii(decoded);
    refuseTooLong(name);
    refuseForbidden(name);
    return Ipv4.endsInNumber(name) ? Ipv4.serialise(Ipv4.parse(name)) : name;
  }

  private static String lowerCase(String ascii) {
    int i = 0;
    while (i < ascii.length() && (ascii.charAt(i) < 'A' || ascii.charAt(i) > 'Z')) {
      i++;
    }
    if (i == ascii.length()) {
      return ascii;
    }
    StringBuilder lower = new StringBuilder(ascii);
    for (; i < lower.length(); i++) {
      char c = lower.charAt(i);
      if (c >= 'A' && c <= 'Z') {
        lower.setCharAt(i, (char) (c + 0x20));
      }
    }
    return lower.toString();
  }

  private static void refuseTooLong(String name) throws InvalidUrlException {
    if (name.length() > MAX_CHARS) {
      throw new InvalidUrlException("The host name is too long.");
    }
  }

  private static void refuseForbidden(String name) throws InvalidUrlException {
    if (name.isEmpty()) {
      throw new InvalidUrlException("The URL has no host name.");
    }
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c <= ' ' || c >= 0x7F || FORBIDDEN.indexOf(c) >= 0) {
        throw new InvalidUrlException("The host name contains an invalid character.");
      }
    }
  }
}
