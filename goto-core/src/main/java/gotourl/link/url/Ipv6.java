package gotourl.link.url;

import java.util.Arrays;

/**
 * Parses and serializes IPv6 addresses, which consist of eight 16-bit groups. A run of zero groups
 * may be written as {@code ::}, and the last two groups may be written as an IPv4 address. Source:
 * url.spec.whatwg.org, "IPv6 parser" and "IPv6 serializer".
 */
final class Ipv6 {

  private static final int PIECES = 8;

  private final String text;
  private final int[] pieces = new int[PIECES];
  private int count;
  private int position;

  private Ipv6(String text) {
    this.text = text;
  }

  /** Parses the text between the brackets into eight 16-bit groups. */
  static int[] parse(String text) throws InvalidUrlException {
    return new Ipv6(text).read();
  }

  /** Reads all 16-bit groups. A {@code ::} expands to one or more groups of zeros. */
  private int[] read() throws InvalidUrlException {
    int gap = -1;
    if (text.startsWith("::")) {
      position = 2;
      gap = ++count;
    } else if (text.startsWith(":")) {
      throw fault();
    }
    while (position < text.length()) {
      if (count == PIECES) {
        throw fault();
      }
      if (text.charAt(position) == ':') {
        if (gap >= 0) {
          throw fault();
        }
        position++;
        gap = ++count;
      } else {
        readPiece();
      }
    }
    if (gap >= 0) {
      int afterGap = count - gap;
      System.arraycopy(pieces, gap, pieces, PIECES - afterGap, afterGap);
      Arrays.fill(pieces, gap, PIECES - afterGap, 0);
    } else if (count != PIECES) {
      throw fault();
    }
    return pieces;
  }

  /** Reads one 16-bit group and the colon after it, or a trailing IPv4 address. */
  private void readPiece() throws InvalidUrlException {
    int start = position;
    int value = 0;
    while (position < text.length() && position - start < 4 && hex(text.charAt(position)) >= 0) {
      value = value << 4 | hex(text.charAt(position));
      position++;
    }
    if (position == text.length()) {
      pieces[count++] = value;
      return;
    }
    char next = text.charAt(position);
    if (next == '.') {
      position = start;
      readIpv4();
      return;
    }
    // The address must not end with a single colon.
    if (next != ':' || ++position == text.length()) {
      throw fault();
    }
    pieces[count++] = value;
  }

  /** Reads a trailing IPv4 address, as in {@code ::ffff:1.2.3.4}. Leading zeros are rejected. */
  private void readIpv4() throws InvalidUrlException {
    if (count > PIECES - 2) {
      throw fault();
    }
    int address = 0;
    for (int part = 0; part < 4; part++) {
      if (part > 0 && (position == text.length() || text.charAt(position++) != '.')) {
        throw fault();
      }
      address = address << 8 | readByte();
    }
    if (position != text.length()) {
      throw fault();
    }
    pieces[count++] = address >>> 16;
    pieces[count++] = address & 0xFFFF;
  }

  private int readByte() throws InvalidUrlException {
    int start = position;
    int value = 0;
    while (position < text.length() && isDigit(text.charAt(position))) {
      value = value * 10 + (text.charAt(position) - '0');
      position++;
      boolean leadingZero = position - start > 1 && text.charAt(start) == '0';
      if (leadingZero || value > 0xFF) {
        throw fault();
      }
    }
    if (position == start) {
      throw fault();
    }
    return value;
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  /**
   * Returns the value of an ASCII hex digit. {@code Character.digit} alone would accept full-width
   * digits.
   */
  private static int hex(char c) {
    return c < 0x80 ? Character.digit(c, 16) : -1;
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
