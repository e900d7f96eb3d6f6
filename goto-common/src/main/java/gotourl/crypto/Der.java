package gotourl.crypto;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads and writes the few ASN.1 types that keys and certificate signing requests need, in DER:
 * {@code tag, length, content}.
 */
public final class Der {

  public static final int INTEGER = 0x02;
  public static final int BIT_STRING = 0x03;
  public static final int OCTET_STRING = 0x04;
  public static final int SEQUENCE = 0x30;
  public static final int SET = 0x31;

  /** The DER tags for constructed and primitive context-specific fields, respectively. */
  public static final int TAGGED = 0xA0;

  public static final int TAGGED_PLAIN = 0x80;

  /** Content lengths below this value are encoded in a single byte. */
  private static final int LONG_LENGTH = 0x80;

  /** The most bytes of a length, which are enough for any key or certificate. */
  private static final int MAX_LENGTH_BYTES = 3;

  private Der() {}

  /** Encodes a value whose content is the concatenation of the parts. */
  public static byte[] of(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    int lengthBytes = length < LONG_LENGTH ? 0 : (39 - Integer.numberOfLeadingZeros(length)) / 8;
    byte[] out = new byte[2 + lengthBytes + length];
    out[0] = (byte) tag;
    out[1] = (byte) (lengthBytes == 0 ? length : LONG_LENGTH | lengthBytes);
    for (int i = 0; i < lengthBytes; i++) {
      out[2 + i] = (byte) (length >> (8 * (lengthBytes - 1 - i)));
    }
    int at = 2 + lengthBytes;
    for (byte[] part : parts) {
      System.arraycopy(part, 0, out, at, part.length);
      at += part.length;
    }
    return out;
  }

  /**
   * Returns the content of the first value with this tag in a series of values.
   *
   * @throws IllegalArgumentException if there is no such value, or a value is truncated
   */
  public static byte[] content(int tag, byte[] values) {
    ByteBuffer in = ByteBuffer.wrap(values);
    while (in.hasRemaining()) {
      int found = unsignedByte(in);
      int length = length(in);
      int start = in.position();
      requireRemaining(in, length);
      in.position(start + length);
      if (found == tag) {
        return Arrays.copyOfRange(values, start, start + length);
      }
    }
    throw new IllegalArgumentException("no DER value has the tag " + tag);
  }

  private static int length(ByteBuffer in) {
    int first = unsignedByte(in);
    if (first < LONG_LENGTH) {
      return first;
    }
    if (first - LONG_LENGTH > MAX_LENGTH_BYTES) {
      throw new IllegalArgumentException("the DER length is too large");
    }
    int length = 0;
    for (int i = LONG_LENGTH; i < first; i++) {
      length = length << 8 | unsignedByte(in);
    }
    return length;
  }

  private static int unsignedByte(ByteBuffer in) {
    requireRemaining(in, 1);
    return Byte.toUnsignedInt(in.get());
  }

  private static void requireRemaining(ByteBuffer in, int bytes) {
    if (in.remaining() < bytes) {
      throw new IllegalArgumentException("the DER value is truncated");
    }
  }
}
