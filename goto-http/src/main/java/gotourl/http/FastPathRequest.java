package gotourl.http;

import static gotourl.http.FastPathHeader.BODY;
import static gotourl.http.FastPathHeader.BRANDS;
import static gotourl.http.FastPathHeader.CONNECTION;
import static gotourl.http.FastPathHeader.FORWARDED_FOR;
import static gotourl.http.FastPathHeader.HOST;
import static gotourl.http.FastPathHeader.LANGUAGES;
import static gotourl.http.FastPathHeader.MOBILE;
import static gotourl.http.FastPathHeader.PLATFORM;
import static gotourl.http.FastPathHeader.REFERRER;
import static gotourl.http.FastPathHeader.SIGNAL;
import static gotourl.http.FastPathHeader.USER_AGENT;
import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.accesslog.RequestRing;
import gotourl.click.ClickRing;
import gotourl.click.RecordedClick.OptionalField;
import gotourl.http.message.BrowserSignals;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.HeaderLookup;
import gotourl.http.proxy.Peer;
import gotourl.link.code.CodeBatch;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainList;
import gotourl.link.url.BasePath;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/**
 * Parses simple requests directly from the bytes just read, without the HTTP decoder: GET or HEAD
 * without a body or unusual headers.
 *
 * <pre>
 *   ("GET" | "HEAD") BASE/PATH [?QUERY] HTTP/1.1 CRLF  *( NAME ":" VALUE CRLF )  CRLF
 *
 *   BASE   the base path, which is usually empty
 *   PATH   letters, digits and the punctuation of codes; no escape, not absolute
 *   QUERY  printable ASCII without spaces
 *   NAME   a token; exactly one is Host, and none affects framing or the connection
 *   VALUE  printable ASCII; for Host, a plain name or IPv4 address with an optional port
 * </pre>
 *
 * Anything incomplete or unusual is not rejected but left to the decoder, which reads it from its
 * first byte. Invariant: this parser accepts nothing that the decoder and {@link RequestCheck}
 * together would refuse. Confined to one event loop.
 */
final class FastPathRequest implements HeaderLookup {

  /**
   * The maximum size of a fast path request. It equals the size of one socket read ({@link
   * SharedReceiveAllocator}) and is enough for a typical browser request.
   */
  static final int MAX_BYTES = SharedReceiveAllocator.BYTES;

  private static final byte[] VERSION = " HTTP/1.1\r\n".getBytes(US_ASCII);
  private static final byte[] KEEP_ALIVE = "keep-alive".getBytes(US_ASCII);

  private static final int IN_PATH = 1;
  private static final int IN_NAME = 2;
  private static final int IN_HOST = 4;
  private static final int IN_PORT = 8;
  private static final int IN_QUERY = 16;
  private static final byte[] CLASSES = classes();

  private static final int UNUSUAL = -1;

  /** The headers that only the decoder handles if they are repeated, as it joins their values. */
  private static final int SINGLE =
      bit(HOST)
          | bit(REFERRER)
          | bit(USER_AGENT)
          | bit(LANGUAGES)
          | bit(BRANDS)
          | bit(PLATFORM)
          | bit(MOBILE);

  /** The start of a request line up to the code. Matching it also removes the base path. */
  private final byte[] getPrefix;

  private final byte[] headPrefix;

  /** The request bytes, followed by the zero byte and the padding that {@link AsciiWords} needs. */
  private final byte[] bytes = new byte[MAX_BYTES + Long.BYTES];

  private int length;
  private int start;
  private int pathStart;
  private int pathEnd;
  private int targetEnd;
  private int end;
  private boolean head;

  /** The start offset of each header line, followed by the end of the headers. */
  private final int[] lines = new int[ConnectionLimits.MAX_HEADER_FIELDS + 1];

  /** The offset of the colon in each header line. */
  private final int[] colons = new int[ConnectionLimits.MAX_HEADER_FIELDS + 1];

  private int fields;

  /** The kinds of headers that the request has, with one bit for each index. */
  private int present;

  /** The kinds of headers that the request has more than once. */
  private int repeated;

  /** The last header line of each kind. */
  private final int[] lastFields = new int[FastPathHeader.values().length];

  FastPathRequest(BasePath basePath) {
    this.getPrefix = ("GET " + basePath + "/").getBytes(US_ASCII);
    this.headPrefix = ("HEAD " + basePath + "/").getBytes(US_ASCII);
  }

  private static byte[] classes() {
    byte[] classes = new byte[0x100];
    for (int c = 0x20; c < 0x7f; c++) {
      boolean digit = c >= '0' && c <= '9';
      boolean common = digit || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
      classes[c] =
          (byte)
              ((common || "-_.~!$&'()*,;=+/".indexOf(c) >= 0 ? IN_PATH : 0)
                  | (common || "!#$%&'*+-.^_`|~".indexOf(c) >= 0 ? IN_NAME : 0)
                  | (common || "-.".indexOf(c) >= 0 ? IN_HOST : 0)
                  | (digit ? IN_PORT : 0)
                  | (c != ' ' ? IN_QUERY : 0));
    }
    return classes;
  }

  /** Loads a copy of the readable bytes; does not change the buffer. */
  void load(ByteBuf read) {
    load(read, MAX_BYTES);
  }

  /**
   * Adds the path of a GET request to a batch, without parsing the rest. Replaces the loaded bytes.
   */
  void addCode(ByteBuf read, DomainKey domain, CodeBatch codes) {
    load(read, getPrefix.length + CodeBatch.MAX_CODE_BYTES + 1);
    if (isAt(0, getPrefix)) {
      codes.add(domain, bytes, getPrefix.length, skip(getPrefix.length, IN_PATH));
    }
  }

  private void load(ByteBuf read, int maxBytes) {
    length = Math.min(read.readableBytes(), maxBytes);
    if (read.nioBufferCount() == 1) { // Unlike getBytes, this does not allocate a view.
      read.internalNioBuffer(read.readerIndex(), length).get(bytes, 0, length);
    } else {
      read.getBytes(read.readerIndex(), bytes, 0, length);
    }
    bytes[length] = 0;
    end = 0;
  }

  /**
   * Parses the next request. Returns false if the next bytes are not a request that the fast path
   * can handle. On success, {@link #path} and {@link #end} describe the request.
   */
  boolean next() {
    head = isAt(end, headPrefix);
    if (!head && !isAt(end, getPrefix)) {
      return false;
    }
    int path = end + (head ? headPrefix.length : getPrefix.length);
    int query = skip(path, IN_PATH);
    int version = bytes[query] == '?' ? skip(query, IN_QUERY) : query;
    if (!isAt(version, VERSION)) {
      return false;
    }
    int headersEnd = parseHeaders(version + VERSION.length);
    if (headersEnd == UNUSUAL || !isPlain()) {
      return false;
    }
    start = end;
    pathStart = path;
    pathEnd = query;
    targetEnd = version;
    end = headersEnd + 2;
    return true;
  }

  /** Parses the header lines. Returns the start of the empty line, or {@link #UNUSUAL}. */
  private int parseHeaders(int first) {
    present = 0;
    repeated = 0;
    int at = first;
    for (fields = 0; fields <= ConnectionLimits.MAX_HEADER_FIELDS && at != UNUSUAL; fields++) {
      lines[fields] = at;
      if (isLineEnd(at)) {
        return at;
      }
      at = parseHeader(at);
    }
    return UNUSUAL;
  }

  /** Parses one header line. Returns the start of the next, or {@link #UNUSUAL}. */
  private int parseHeader(int line) {
    int colon = AsciiWords.skipLettersAndHyphens(bytes, line);
    if (bytes[colon] != ':') {
      colon = skip(colon, IN_NAME);
    }
    int lineEnd = AsciiWords.skipPrintable(bytes, colon);
    if (colon == line || bytes[colon] != ':' || !isLineEnd(lineEnd)) {
      return UNUSUAL;
    }
    colons[fields] = colon;
    FastPathHeader header = FastPathHeader.of(bytes, line, colon);
    repeated |= present & bit(header);
    present |= bit(header);
    lastFields[header.index()] = fields;
    return lineEnd + 2;
  }

  /** Returns whether the headers are complete and have no effect on framing or the connection. */
  private boolean isPlain() {
    return (repeated & (SINGLE | bit(CONNECTION))) == 0
        && !has(BODY)
        && has(HOST)
        && isHost(start(HOST), end(HOST))
        && (!has(CONNECTION) || isKeepAlive(start(CONNECTION), end(CONNECTION)));
  }

  private static int bit(FastPathHeader header) {
    return 1 << header.index();
  }

  private boolean has(FastPathHeader header) {
    return (present & bit(header)) != 0;
  }

  /** Returns the start of a header's value. The range is empty if the header is missing. */
  private int start(FastPathHeader header) {
    return has(header) ? valueStart(lastFields[header.index()]) : 0;
  }

  private int end(FastPathHeader header) {
    return has(header) ? valueEnd(lastFields[header.index()]) : 0;
  }

  boolean isHead() {
    return head;
  }

  /** Returns whether a path, including its leading slash, is eligible for the fast path. */
  static boolean isPath(CharSequence path) {
    for (int i = 1; i < path.length(); i++) {
      if ((CLASSES[path.charAt(i) & 0xff] & IN_PATH) == 0) {
        return false;
      }
    }
    return !path.isEmpty() && path.charAt(0) == '/';
  }

  String path() {
    return text(pathStart, pathEnd);
  }

  /** Returns the undecoded query without the {@code ?}, or an empty string. */
  String query() {
    return pathEnd == targetEnd ? "" : text(pathEnd + 1, targetEnd);
  }

  /** Returns the X-Forwarded-For header, without searching for it as {@link #header} does. */
  String forwardedFor() {
    return (repeated & bit(FORWARDED_FOR)) == 0
        ? text(start(FORWARDED_FOR), end(FORWARDED_FOR))
        : header(Peer.FORWARDED_FOR);
  }

  @SuppressWarnings(
      "deprecation") // This constructor decodes Latin-1, and is small enough to inline.
  private String text(int from, int to) {
    return new String(bytes, 0, from, to - from);
  }

  DomainKey domain(DomainList domains, LastHostCache cache) {
    return cache.of(domains, bytes, start(HOST), end(HOST));
  }

  boolean isPrefetch() {
    return has(SIGNAL) && BrowserSignals.isPrefetch(this);
  }

  boolean hasOptedOut() {
    return has(SIGNAL) && BrowserSignals.hasOptedOut(this);
  }

  /** Writes the request line, referrer and user agent to the access log. */
  void logFields(RequestRing ring) {
    ring.field(bytes, start, targetEnd + VERSION.length - 2);
    ring.field(bytes, start(REFERRER), end(REFERRER));
    ring.field(bytes, start(USER_AGENT), end(USER_AGENT));
  }

  /** Writes the referrer, user agent, languages and client hints to the click buffer. */
  void recordFields(ClickRing ring) {
    ring.field(bytes, start(REFERRER), end(REFERRER));
    ring.field(bytes, start(USER_AGENT), end(USER_AGENT));
    ring.field(bytes, start(LANGUAGES), end(LANGUAGES));
    ring.optional(OptionalField.BRANDS, bytes, start(BRANDS), end(BRANDS));
    ring.optional(OptionalField.PLATFORM, bytes, start(PLATFORM), end(PLATFORM));
    ring.optional(OptionalField.MOBILE, bytes, start(MOBILE), end(MOBILE));
  }

  /** Returns a header of the last parsed request. Multiple values are joined by commas. */
  @Override
  public String header(CharSequence name) {
    String values = "";
    boolean found = false;
    for (int field = 0; field < fields; field++) {
      if (isNamed(name, field)) {
        String value = text(valueStart(field), valueEnd(field));
        values = found ? values + "," + value : value;
        found = true;
      }
    }
    return values;
  }

  private boolean isNamed(CharSequence name, int field) {
    int start = lines[field];
    int count = name.length();
    if (colons[field] - start != count) {
      return false;
    }
    for (int i = 0; i < count; i++) {
      if (lower(bytes[start + i]) != lower(name.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  private int valueStart(int field) {
    int at = colons[field] + 1;
    int end = valueEnd(field);
    while (at < end && bytes[at] == ' ') {
      at++;
    }
    return at;
  }

  private int valueEnd(int field) {
    int at = lines[field + 1] - 2;
    while (bytes[at - 1] == ' ') {
      at--;
    }
    return at;
  }

  private static int lower(int c) {
    return c >= 'A' && c <= 'Z' ? c + 0x20 : c;
  }

  /** Returns how many of the loaded bytes have been parsed. */
  int end() {
    return end;
  }

  /** Checks for "keep-alive", which browsers send although it is the default in HTTP/1.1. */
  private boolean isKeepAlive(int value, int valueEnd) {
    boolean isSame = valueEnd - value == KEEP_ALIVE.length;
    for (int i = 0; isSame && i < KEEP_ALIVE.length; i++) {
      isSame = lower(bytes[value + i]) == KEEP_ALIVE[i];
    }
    return isSame;
  }

  private boolean isHost(int start, int valueEnd) {
    int at = skip(start, IN_HOST);
    if (at == start) {
      return false;
    }
    if (at < valueEnd && bytes[at] == ':') {
      at = skip(at + 1, IN_PORT);
    }
    return at == valueEnd;
  }

  private int skip(int start, int members) {
    int at = start;
    while ((CLASSES[bytes[at] & 0xff] & members) != 0) {
      at++;
    }
    return at;
  }

  private boolean isAt(int at, byte[] expected) {
    int after = at + expected.length;
    return after <= length && Arrays.equals(bytes, at, after, expected, 0, expected.length);
  }

  private boolean isLineEnd(int at) {
    return bytes[at] == '\r' && bytes[at + 1] == '\n';
  }
}
