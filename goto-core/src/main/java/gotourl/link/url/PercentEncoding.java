package gotourl.link.url;

import gotourl.visitor.QueryParameters;
import java.nio.charset.StandardCharsets;

/**
 * Percent-encodes text as the URL standard defines it: each part of a URL has its own set of
 * characters to encode. Non-ASCII characters are always encoded, as the bytes of their UTF-8. Only
 * the sets for decoded text encode percent signs. Source: url.spec.whatwg.org, "Percent-encoded
 * bytes".
 */
public enum PercentEncoding {
  /** Encodes control characters but no printable ASCII. All other sets include this set. */
  CONTROLS(""),
  FRAGMENT(" \"<>`"),
  QUERY(" \"#<>'"),
  PATH(" \"#<>?^`{}"),
  USERINFO(" \"#<>?^`{}/:;=@[\\]|"),

  /** Encodes decoded text as one path segment. Some servers cut a segment at a semicolon. */
  SEGMENT(" \"#<>?^`{}/;[\\]|%"),

  /** Encodes decoded text as one value in a query or fragment. */
  COMPONENT(" \"#<>?^`{}/:;=@[\\]|$%&+,'"),
  /** Encodes spaces and control characters, so that a URL such as mailto: is safe in a header. */
  OPAQUE(" ");

  private static final byte[] HEX = "0123456789ABCDEF".getBytes(StandardCharsets.US_ASCII);

  // The characters to encode, as a bit set: {@code low} covers ASCII 0-63 and {@code high} 64-127.
  private final long low;
  private final long high;

  PercentEncoding(String characters) {
    long lower = 0xFFFF_FFFFL;
    long upper = 1L << (0x7F - 64);
    for (int i = 0; i < characters.length(); i++) {
      char c = characters.charAt(i);
      lower |= c < 64 ? 1L << c : 0;
      upper |= c < 64 ? 0 : 1L << (c - 64);
    }
    low = lower;
    high = upper;
  }

  private boolean encodes(char ascii) {
    return ((ascii < 64 ? low : high) >>> ascii & 1) != 0;
  }

  public String encode(String text) {
    StringBuilder out = new StringBuilder(text.length());
    append(text, 0, text.length(), out);
    return out.toString();
  }

  void append(String text, int start, int end, StringBuilder out) {
    int i = start;
    while (i < end) {
      char c = text.charAt(i);
      if (c < 0x80) {
        if (encodes(c)) {
          appendByte(c, out);
        } else {
          out.append(c);
        }
        i++;
      } else {
        int point = text.codePointAt(i);
        appendUtf8(point, out);
        i += Character.charCount(point);
      }
    }
  }

  /**
   * Appends the percent-encoded UTF-8 bytes of a code point. An unpaired surrogate becomes the
   * replacement character, as in browsers.
   */
  private static void appendUtf8(int point, StringBuilder out) {
    if (point < 0x800) {
      appendByte(0xC0 | point >> 6, out);
    } else if (point < 0x10000) {
      int whole =
          point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE ? 0xFFFD : point;
      appendByte(0xE0 | whole >> 12, out);
      appendByte(0x80 | (whole >> 6 & 0x3F), out);
      appendByte(0x80 | (whole & 0x3F), out);
      return;
    } else {
      appendByte(0xF0 | point >> 18, out);
      appendByte(0x80 | (point >> 12 & 0x3F), out);
      appendByte(0x80 | (point >> 6 & 0x3F), out);
    }
    appendByte(0x80 | (point & 0x3F), out);
  }

  private static void appendByte(int value, StringBuilder out) {
    out.append('%').append((char) HEX[value >> 4 & 0xF]).append((char) HEX[value & 0xF]);
  }

  /** Decodes percent-encoded text. Invalid UTF-8 becomes the replacement character. */
  public static String decode(String text) {
    return QueryParameters.decode(text, false);
  }
}
