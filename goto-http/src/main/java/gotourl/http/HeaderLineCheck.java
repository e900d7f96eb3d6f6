package gotourl.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;

/**
 * Rejects header lines that Netty's decoder tolerates but a proxy may parse differently, which
 * would allow request smuggling (RFC 9112, section 11.2). It enforces these rules:
 *
 * <ul>
 *   <li>Each line ends with CR LF, and neither appears anywhere else.
 *   <li>The only other control character allowed is a tab, and not in the request line.
 *   <li>Single spaces separate the three parts of the request line.
 *   <li>No line continues the previous one (obs-fold).
 *   <li>Content-Length appears at most once, and never in a trailer.
 * </ul>
 */
final class HeaderLineCheck {

  private static final byte[] HOST = "host".getBytes(US_ASCII);
  private static final byte[] CONTENT_LENGTH = "content-length".getBytes(US_ASCII);
  private static final byte[] TRANSFER_ENCODING = "transfer-encoding".getBytes(US_ASCII);

  private enum Part {
    /** Empty lines before the request line. */
    BEFORE,
    REQUEST_LINE,
    LINE_START,
    NAME,
    /** The header value, including surrounding spaces and tabs, which all parsers strip. */
    VALUE
  }

  /** The start of the current header name, in lowercase. */
  private final byte[] name = new byte[TRANSFER_ENCODING.length + 1];

  private Part part = Part.BEFORE;
  private boolean broken;
  private boolean afterReturn;
  private boolean afterSpace;
  private int spaces;
  private int nameLength;
  private int lengths;
  private boolean inTrailer;

  void restart() {
    inTrailer = false;
    part = Part.BEFORE;
    afterReturn = false;
    spaces = 0;
    lengths = 0;
  }

  /**
   * Called before the trailer of a chunked body, where fields that affect routing or framing are
   * refused.
   */
  void beginTrailer() {
    inTrailer = true;
  }

  /** Returns whether a rule violation has been found. Once true, the result stays true. */
  boolean isBroken() {
    return broken;
  }

  /** Returns whether only complete empty lines have followed the last request. */
  boolean isBetweenRequests() {
    return part == Part.BEFORE && !afterReturn && !broken;
  }

  /**
   * Checks the next bytes. It takes an array because iterating over a Netty buffer is three times
   * slower.
   */
  void check(byte[] bytes) {
    for (int i = 0; i < bytes.length && !broken; i++) {
      check(bytes[i]);
    }
  }

  private void check(byte value) {
    boolean ends = value == '\n';
    if (ends != afterReturn) {
      broken = true;
    }
    afterReturn = value == '\r';
    if (ends) {
      end();
    } else if (!afterReturn) {
      take(value & 0xff);
    }
  }

  private void take(int c) {
    boolean tab = c == '\t';
    if ((c < ' ' && !tab) || c == 0x7f) {
      broken = true;
      return;
    }
    switch (part) {
      case BEFORE, REQUEST_LINE -> {
        boolean space = c == ' ';
        boolean second = space && (part == Part.BEFORE || afterSpace);
        spaces += space ? 1 : 0;
        broken |= tab || second || spaces > 2;
        afterSpace = space;
        part = Part.REQUEST_LINE;
      }
      case LINE_START -> {
        broken |= tab || c == ' ';
        part = Part.NAME;
        nameLength = 0;
        takeName(c);
      }
      case NAME -> takeName(c);
      case VALUE -> {}
    }
  }

  private void takeName(int c) {
    if (c != ':') {
      if (nameLength < name.length) {
        name[nameLength++] = (byte) (c >= 'A' && c <= 'Z' ? c + 0x20 : c);
      }
      return;
    }
    part = Part.VALUE;
    if (isNamed(CONTENT_LENGTH)) {
      lengths++;
    }
    broken |= lengths > 1 || (inTrailer && isForbiddenInTrailer());
  }

  private void end() {
    switch (part) {
      case BEFORE -> {}
      case REQUEST_LINE -> {
        broken |= spaces != 2 || afterSpace;
        part = Part.LINE_START;
      }
      case LINE_START, NAME, VALUE -> part = Part.LINE_START;
    }
  }

  private boolean isForbiddenInTrailer() {
    return isNamed(HOST) || isNamed(CONTENT_LENGTH) || isNamed(TRANSFER_ENCODING);
  }

  private boolean isNamed(byte[] expected) {
    return Arrays.equals(name, 0, nameLength, expected, 0, expected.length);
  }
}
