package gotourl.link.url;

/**
 * Parses IPv4 addresses in every spelling that browsers accept: one to four parts, each decimal,
 * octal or hexadecimal, of which the last fills the remaining bytes. Source: url.spec.whatwg.org,
 * "IPv4 parser".
 */
final class Ipv4 {

  private static final int MAX_PARTS = 4;

  /** Returned by {@link #number} if the text is not a number. */
  private static final long NOT_A_NUMBER = -1;

  /**
   * The cap on parsed numbers, which prevents overflow. It exceeds any valid part of an address.
   */
  private static final long TOO_LARGE = 1L << 32;

  private Ipv4() {}

  /**
   * Returns whether the host's last label is a number. The URL standard requires such a host to be
   * a valid IPv4 address.
   */
  static boolean endsInNumber(String host) {
    int end = host.endsWith(".") ? host.length() - 1 : host.length();
    int start = host.lastIndexOf('.', end - 1) + 1;
    if (start == end) {
      return false;
    }
    for (int i = start; i < end; i++) {
      if (host.charAt(i) < '0' || host.charAt(i) > '9') {
        return number(host, start, end) != NOT_A_NUMBER;
      }
    }
    return true;
  }

  static int parse(String host) throws InvalidUrlException {
    int end = host.endsWith(".") ? host.length() - 1 : host.length();
    long address = 0;
    int parts = 0;
    int start = 0;
    while (true) {
      int dot = host.indexOf('.', start);
      int partEnd = dot < 0 || dot > end ? end : dot;
      long number = number(host, start, partEnd);
      parts++;
      boolean last = partEnd == end;
      long max = last ? 0xFFFF_FFFFL >>> (8 * (parts - 1)) : 0xFF;
      if (parts > MAX_PARTS || number == NOT_A_NUMBER || number > max) {
        throw new InvalidUrlException(
            "The host looks like an IPv4 address but is not a valid one.");
      }
      if (last) {
        return (int) (address | number);
      }
      address |= number << (8 * (MAX_PARTS - parts));
      start = partEnd + 1;
    }
  }

  private static long number(String host, int start, int end) {
    int from = start;
    int radix = 10;
    if (end - start >= 2 && host.charAt(start) == '0') {
      boolean hex = (host.charAt(start + 1) | 0x20) == 'x';
      radix = hex ? 16 : 8;
      from += hex ? 2 : 1;
    } else if (start == end) {
      return NOT_A_NUMBER;
    }
    long number = 0;
    for (int i = from; i < end; i++) {
      int digit = Character.digit(host.charAt(i), radix);
      if (digit < 0) {
        return NOT_A_NUMBER;
      }
      number = Math.min(number * radix + digit, TOO_LARGE);
    }
    return number;
  }

  static String serialise(int address) {
    return (address >>> 24)
        + "."
        + (address >>> 16 & 0xFF)
        + "."
        + (address >>> 8 & 0xFF)
        + "."
        + (address & 0xFF);
  }
}
