package gotourl.http.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

public final class PercentDecoder {

  private static final int FIRST_NON_ASCII = 0x80;

  private PercentDecoder() {}

  /**
   * Decodes a path. Returns {@code null} for a broken escape or invalid UTF-8, which includes
   * over-long forms and surrogates. Each char of {@code raw} is one byte of the request.
   */
  public static @Nullable String decode(String raw, int start, int end) {
    for (int i = start; i < end; i++) {
      char c = raw.charAt(i);
      if (c == '%' || c >= FIRST_NON_ASCII) {
        return unescape(raw, start, end, false);
      }
    }
    return raw.substring(start, end);
  }

  /** Splits a path at its slashes and then decodes it, so that {@code %2F} stays in its segment. */
  public static @Nullable List<String> segments(String raw) {
    List<String> segments = new ArrayList<>();
    for (int start = 0, end; start <= raw.length(); start = end + 1) {
      int slash = raw.indexOf('/', start);
      end = slash < 0 ? raw.length() : slash;
      String segment = decode(raw, start, end);
      if (segment == null) {
        return null;
      }
      segments.add(segment);
    }
    return segments;
  }

  /** Decodes a form field. This is like {@link #decode}, but a plus sign means a space. */
  public static @Nullable String decodeField(String raw) {
    return raw.indexOf('+') < 0
        ? decode(raw, 0, raw.length())
        : unescape(raw, 0, raw.length(), true);
  }

  private static @Nullable String unescape(String raw, int start, int end, boolean plusIsSpace) {
    byte[] bytes = new byte[end - start];
    int length = 0;
    int any = 0;
    for (int i = start; i < end; i++) {
      char c = raw.charAt(i);
      if (c == '%') {
        int value = i + 2 < end ? hex(raw, i + 1) : -1;
        if (value < 0) {
          return null;
        }
        bytes[length++] = (byte) value;
        i += 2;
      } else {
        bytes[length++] = (byte) (c == '+' && plusIsSpace ? ' ' : c);
      }
      any |= bytes[length - 1];
    }
    // Non-ASCII bytes are negative, so UTF-8 decoding is needed only if the sign bit is set.
    return any >= 0
        ? new String(bytes, 0, length, ISO_8859_1)
        : utf8(ByteBuffer.wrap(bytes, 0, length));
  }

  /**
   * Decodes UTF-8 strictly: returns {@code null} where a lenient decoder would insert replacement
   * characters.
   */
  public static @Nullable String utf8(ByteBuffer bytes) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException notUtf8) {
      return null;
    }
  }

  /** Returns the value of the two hexadecimal digits at this index, or -1. */
  static int hex(String raw, int at) {
    int high = Character.digit(raw.charAt(at), 16);
    int low = Character.digit(raw.charAt(at + 1), 16);
    return high < 0 || low < 0 ? -1 : high << 4 | low;
  }
}
