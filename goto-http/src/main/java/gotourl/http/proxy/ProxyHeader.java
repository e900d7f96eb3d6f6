package gotourl.http.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.visitor.IpAddressParser;
import io.netty.buffer.ByteBuf;
import java.net.InetAddress;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Parses the header of the PROXY protocol (haproxy.org, proxy-protocol.txt), versions 1 and 2, if a
 * connection begins with one. Accepts bytes as they arrive, and never consumes one after the
 * header.
 *
 * <pre>
 * 1  "PROXY" SP ("TCP4" | "TCP6") SP SOURCE SP DESTINATION SP PORT SP PORT CRLF
 *    "PROXY UNKNOWN" [SP …] CRLF                                     107 bytes at most
 * 2  0..11  0D 0A 0D 0A 00 0D 0A 51 55 49 54 0A
 *    12     20: the proxy's own connection (LOCAL)   21: on behalf of a client (PROXY)
 *    13     family and transport: 11 TCP over IPv4, 21 over IPv6, 31 Unix-domain stream, …
 *    14..15 how many bytes follow
 *    16..   source, destination, ports; then data that is skipped
 * </pre>
 *
 * Netty's own decoder is not used, because it accepts {@code +80} as a port, brackets, and blanks
 * at the end of a line, and creates objects for everything that is skipped here.
 */
final class ProxyHeader {

  enum Progress {
    UNDECIDED,
    /** There is no PROXY header. The bytes in {@link #taken} are regular connection data. */
    ABSENT,
    WHOLE,
    MALFORMED
  }

  /** The maximum length of a version 1 PROXY header, including the CRLF (section 2.1). */
  private static final int MAX_LINE_BYTES = 107;

  /**
   * The maximum length of a version 2 header, excluding its first 16 bytes. The limit leaves room
   * for a client certificate in the header.
   */
  private static final int MAX_REST_BYTES = 4_096;

  private static final byte[] WORD = "PROXY ".getBytes(US_ASCII);
  private static final byte[] SIGNATURE = "\r\n\r\n\0\r\nQUIT\n".getBytes(US_ASCII);
  private static final int FIXED_BYTES = 16;
  private static final int LOCAL = 0x20;
  private static final int PROXY = 0x21;

  private final byte[] bytes = new byte[MAX_LINE_BYTES];
  private int length;
  private int skip;
  private boolean isForClient;
  private @Nullable InetAddress source;

  /**
   * Consumes more bytes of the header. Call this method again only if it returned {@link
   * Progress#UNDECIDED}.
   */
  Progress take(ByteBuf in) {
    while (in.isReadable()) {
      if (skip > 0) {
        int skipped = Math.min(skip, in.readableBytes());
        in.skipBytes(skipped);
        skip -= skipped;
        if (skip == 0) {
          return Progress.WHOLE;
        }
      } else {
        bytes[length++] = in.readByte();
        Progress progress = parse();
        if (progress != Progress.UNDECIDED) {
          return progress;
        }
      }
    }
    return Progress.UNDECIDED;
  }

  /** Returns the bytes that were consumed from a connection without a PROXY header. */
  byte[] taken() {
    return Arrays.copyOf(bytes, length);
  }

  /** Returns whether the proxy is relaying a client's connection, rather than making its own. */
  boolean isForClient() {
    return isForClient;
  }

  /** The address of the client, or {@code null} if it is not an IP address. */
  @Nullable InetAddress source() {
    return source;
  }

  private Progress parse() {
    if (begins(WORD)) {
      return length <= WORD.length ? Progress.UNDECIDED : parseLine();
    }
    if (begins(SIGNATURE)) {
      return length < FIXED_BYTES ? Progress.UNDECIDED : parseBinary();
    }
    return Progress.ABSENT;
  }

  /** Returns whether the bytes received so far, even if incomplete, match this prefix. */
  private boolean begins(byte[] start) {
    int both = Math.min(length, start.length);
    return Arrays.equals(bytes, 0, both, start, 0, both);
  }

  private Progress parseLine() {
    if (bytes[length - 1] != '\n') {
      return length < MAX_LINE_BYTES ? Progress.UNDECIDED : Progress.MALFORMED;
    }
    String line = new String(bytes, 0, length, ISO_8859_1);
    if (line.indexOf('\r') != length - 2) {
      return Progress.MALFORMED;
    }
    String[] fields = line.substring(0, length - 2).split(" ", -1);
    return switch (fields[1]) {
      // The PROXY protocol requires the rest of the line after UNKNOWN to be ignored.
      case "UNKNOWN" -> Progress.WHOLE;
      case "TCP4" -> addresses(fields, false);
      case "TCP6" -> addresses(fields, true);
      case String other -> Progress.MALFORMED;
    };
  }

  private Progress addresses(String[] fields, boolean six) {
    if (fields.length != 6
        || !isOfFamily(fields[2], six)
        || !isOfFamily(fields[3], six)
        || !isPort(fields[4])
        || !isPort(fields[5])) {
      return Progress.MALFORMED;
    }
    isForClient = true;
    source = IpAddressParser.parse(fields[2]);
    return Progress.WHOLE;
  }

  private static boolean isOfFamily(String text, boolean six) {
    return text.indexOf(':') >= 0 == six && IpAddressParser.parse(text) != null;
  }

  private static boolean isPort(String text) {
    return text.matches("0|[1-9][0-9]{0,4}") && Integer.parseInt(text) <= 0xffff;
  }

  private Progress parseBinary() {
    int command = bytes[12] & 0xff;
    int rest = (bytes[14] & 0xff) << 8 | (bytes[15] & 0xff);
    if ((command != LOCAL && command != PROXY) || rest > MAX_REST_BYTES) {
      return Progress.MALFORMED;
    }
    return switch (command == LOCAL ? 0 : bytes[13] & 0xff) {
      // If the transport is unspecified or uses datagrams, the connection is treated as the proxy's
      // own (PROXY protocol specification, section 2.2).
      case 0x00, 0x12, 0x22, 0x32 -> skip(rest);
      case 0x11 -> addresses(4, 12, rest);
      case 0x21 -> addresses(16, 36, rest);
      case 0x31 -> addresses(0, 216, rest);
      default -> Progress.MALFORMED;
    };
  }

  /** Reads the address block. {@code sourceBytes} is 0 if the source is not an IP address. */
  private Progress addresses(int sourceBytes, int blockBytes, int rest) {
    if (rest < blockBytes) {
      return Progress.MALFORMED;
    }
    if (length < FIXED_BYTES + sourceBytes) {
      return Progress.UNDECIDED;
    }
    isForClient = true;
    source =
        sourceBytes == 0
            ? null
            : IpAddressParser.of(Arrays.copyOfRange(bytes, FIXED_BYTES, FIXED_BYTES + sourceBytes));
    return skip(rest - sourceBytes);
  }

  private Progress skip(int bytesLeft) {
    skip = bytesLeft;
    return bytesLeft == 0 ? Progress.WHOLE : Progress.UNDECIDED;
  }
}
