package gotourl.transfer.file;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Reads the primitive values of Go's gob encoding from a range of bytes, and never beyond it.
 *
 * <p>Source: "Encoding Details" of the Go package {@code encoding/gob}.
 *
 * <pre>
 *   unsigned   0..127 one byte, as it is; else one byte holding minus the count of bytes (FF = 1,
 *              F8 = 8), then those bytes, most significant first, without leading zeros
 *   signed     an unsigned u: bit 0 clear, u &gt;&gt; 1; bit 0 set, the complement of u &gt;&gt; 1
 *   string     its length in bytes, unsigned, then the bytes
 * </pre>
 */
final class GobCursor {

  private static final int LONG_BYTES = 8;

  /** Bytes from this value to 0xFF never occur in UTF-8 (RFC 3629). */
  private static final int MIN_UTF8_IMPOSSIBLE = 0xF5;

  private static final String NOT_UTF8 = "text is not valid UTF-8";

  private final byte[] bytes;
  private final int end;
  private int at;

  GobCursor(byte[] bytes, int from, int end) {
    this.bytes = bytes;
    this.at = from;
    this.end = end;
  }

  GobCursor fork() {
    return new GobCursor(bytes, at, end);
  }

  int remaining() {
    return end - at;
  }

  /** Reads an unsigned 64-bit number. Compare it with {@link Long#compareUnsigned}. */
  long unsigned() throws GobFormatException {
    int first = octet();
    if (first < 0x80) {
      return first;
    }
    int count = 0x100 - first;
    if (count > LONG_BYTES) {
      throw new GobFormatException("a number is longer than 8 bytes");
    }
    long value = 0;
    for (int i = 0; i < count; i++) {
      value = value << 8 | octet();
    }
    return value;
  }

  long signed() throws GobFormatException {
    long value = unsigned();
    long half = value >>> 1;
    return (value & 1) == 0 ? half : ~half;
  }

  /**
   * Reads an element count. The count cannot exceed the number of remaining bytes, because every
   * element takes at least one byte.
   */
  int count() throws GobFormatException {
    long count = unsigned();
    if (Long.compareUnsigned(count, remaining()) > 0) {
      throw new GobFormatException("a length exceeds the size of its gob message");
    }
    return (int) count;
  }

  /**
   * Reads the zero-based number of a struct's next field, or returns -1 after the last field. Gob
   * omits empty fields and encodes the difference from the previous number, with 0 for the end.
   *
   * @param previous the previous result of this method, or -1 at the start
   * @param fields the number of fields in the struct
   */
  int field(int previous, int fields) throws GobFormatException {
    long step = unsigned();
    if (step == 0) {
      return -1;
    }
    if (Long.compareUnsigned(step, fields - 1 - previous) > 0) {
      throw new GobFormatException("a value has a field that its type does not define");
    }
    return previous + (int) step;
  }

  void skip(int count) throws GobFormatException {
    if (count > remaining()) {
      throw new GobFormatException("a value extends past the end of its gob message");
    }
    at += count;
  }

  String string() throws GobFormatException {
    int length = count();
    expectNoImpossibleByte(length);
    try {
      String text =
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, at, length)).toString();
      at += length;
      return text;
    } catch (CharacterCodingException e) {
      throw new GobFormatException(NOT_UTF8);
    }
  }

  /**
   * Rejects bytes that never occur in UTF-8 before any memory is allocated. A truncated string that
   * runs into the next message soon reaches such a byte.
   */
  private void expectNoImpossibleByte(int length) throws GobFormatException {
    for (int i = at; i < at + length; i++) {
      if ((bytes[i] & 0xFF) >= MIN_UTF8_IMPOSSIBLE) {
        throw new GobFormatException(NOT_UTF8);
      }
    }
  }

  private int octet() throws GobFormatException {
    if (at >= end) {
      throw new GobFormatException("a value extends past the end of its gob message");
    }
    return bytes[at++] & 0xFF;
  }

  /**
   * Thrown when bytes violate the gob format. Always caught within this package, so it has no stack
   * trace.
   */
  static final class GobFormatException extends Exception {

    GobFormatException(String reason) {
      super(reason, null, false, false);
    }

    String reason() {
      return String.valueOf(getMessage());
    }
  }
}
