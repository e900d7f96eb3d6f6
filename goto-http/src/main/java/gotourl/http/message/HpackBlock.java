package gotourl.http.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Encodes header fields for HTTP/2 (HPACK, RFC 7541) without the dynamic table: each field is a
 * literal that is not indexed. So the bytes of a field are the same on every connection and are
 * created once.
 *
 * <pre>
 *   0000 NNNN  index of the name in the static table, continued in 7-bit groups from 15; or
 *   0000 0000  and the name as a string
 *   string     0LLL LLLL  length, continued in 7-bit groups from 127; then the raw bytes
 * </pre>
 */
public final class HpackBlock {

  /**
   * The byte that sets the size of the HPACK dynamic table to 0 (RFC 7541, section 6.3). It is sent
   * once, before the first header block of a connection. After that, the table size that the client
   * allows does not matter.
   */
  public static final byte NO_TABLE = 0x20;

  private static final String LOCATION = "location";
  public static final String DATE = "date";

  private static final String STATUS = ":status";
  private static final int INDEX_BITS = 4;
  private static final int LENGTH_BITS = 7;

  /**
   * Indexes in the static table (RFC 7541, appendix A) of the names that the server sends. Other
   * names are sent as strings.
   */
  private static final Map<String, Integer> STATIC_NAMES =
      Map.of(
          STATUS,
          8,
          "allow",
          22,
          "cache-control",
          24,
          "content-length",
          28,
          "content-type",
          31,
          DATE,
          33,
          "etag",
          34,
          LOCATION,
          46,
          "retry-after",
          53);

  private HpackBlock() {}

  static byte[] of(Status status, List<Header> fields) {
    ByteBuf out = Unpooled.buffer();
    writeName(out, STATUS);
    writeValue(out, Integer.toString(status.code()));
    for (Header field : fields) {
      writeName(out, field.name().toLowerCase(Locale.ROOT));
      writeValue(out, field.value());
    }
    return ByteBufUtil.getBytes(out);
  }

  public static byte[] of(String name, String value) {
    ByteBuf out = Unpooled.buffer();
    writeName(out, name);
    writeValue(out, value);
    return ByteBufUtil.getBytes(out);
  }

  /** Encodes the fields of a redirect, up to but excluding the value of {@code location}. */
  public static byte[] ofRedirect(Status status) {
    ByteBuf out = Unpooled.buffer();
    out.writeBytes(of(status, HandlerResult.Redirect.USUAL_HEADERS));
    out.writeBytes(of("content-length", "0"));
    writeName(out, LOCATION);
    return ByteBufUtil.getBytes(out);
  }

  private static void writeName(ByteBuf out, String name) {
    Integer index = STATIC_NAMES.get(name);
    if (index != null) {
      writeNumber(out, INDEX_BITS, index);
    } else {
      writeNumber(out, INDEX_BITS, 0);
      writeValue(out, name);
    }
  }

  public static void writeValue(ByteBuf out, String value) {
    writeNumber(out, LENGTH_BITS, value.length());
    out.writeBytes(value.getBytes(ISO_8859_1));
  }

  /** Writes an integer as in RFC 7541, section 5.1, with the bits before the prefix set to 0. */
  private static void writeNumber(ByteBuf out, int prefixBits, int value) {
    int most = (1 << prefixBits) - 1;
    if (value < most) {
      out.writeByte(value);
      return;
    }
    out.writeByte(most);
    int rest = value - most;
    while (rest >= 0x80) {
      out.writeByte(rest | 0x80);
      rest >>>= 7;
    }
    out.writeByte(rest);
  }
}
