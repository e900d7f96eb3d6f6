package gotourl.http;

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

  private static final int HOST = hash("host");
  private static final int CONTENT_LENGTH = hash("content-length");
  private static final int TRANSFER_ENCODING = hash("transfer-encoding");

  private enum Part {
    /** Empty lines before the request line. */
    BEFORE,
    REQUEST_LINE,
    LINE_START,
    NAME,
    /** The header value, including surrounding spaces and tabs, which all parsers strip. */
    VALUE
  }

  private Part part = Part.BEFORE;
  private boolean broken;
  private boolean afterReturn;
  private boolean afterSpace;
  private int spaces;
  private int name;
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
        name = 0;
        takeName(c);
      }
      case NAME -> takeName(c);
      case VALUE -> {}
    }
  }

  private void takeName(int c) {
    if (c != ':') {
      name = 31 * name + (c >= 'A' && c <= 'Z' ? c + 0x20 : c);
      return;
    }
    part = Part.VALUE;
    if (name == CONTENT_LENGTH) {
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

  /**
   * Returns whether the field is forbidden in a trailer. Comparing hashes is enough, since a
   * collision only rejects an unusual trailer.
   */
  private boolean isForbiddenInTrailer() {
    return name == HOST || name == CONTENT_LENGTH || name == TRANSFER_ENCODING;
  }

  /** Hashes a lowercase header name in the same way as {@link #takeName}. */
  private static int hash(String lower) {
    return lower.hashCode();
  }
}
