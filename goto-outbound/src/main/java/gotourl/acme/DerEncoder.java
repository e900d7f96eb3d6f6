package gotourl.acme;

import java.util.Arrays;

/**
 * Encodes the few ASN.1 types that certificate signing requests need, in DER: {@code tag, length,
 * content}.
 */
final class DerEncoder {

  static final int INTEGER = 0x02;
  static final int BIT_STRING = 0x03;
  static final int OCTET_STRING = 0x04;
  static final int SEQUENCE = 0x30;
  static final int SET = 0x31;

  /** The DER tags for constructed and primitive context-specific fields, respectively. */
  static final int TAGGED = 0xA0;

  static final int TAGGED_PLAIN = 0x80;

  /** Content lengths below this value are encoded in a single byte. */
  private static final int LONG_LENGTH = 0x80;

  private DerEncoder() {}

  static byte[] of(int tag, byte[]... parts) {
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
   * Returns the content of the DER value at the start of the bytes.
   *
   * @throws IllegalArgumentException if the value has a different tag or is truncated
   */
  static byte[] content(int tag, byte[] bytes) {
    if (bytes.length < 2 || (bytes[0] & 0xFF) != tag) {
      throw new IllegalArgumentException("unexpected DER tag");
    }
    int start = 2;
    int length = bytes[1] & 0xFF;
    if (length >= LONG_LENGTH) {
      int lengthBytes = length - LONG_LENGTH;
      length = 0;
      for (int i = 0; i < lengthBytes && start < bytes.length && length < 1 << 16; i++) {
        length = (length << 8) | (bytes[start++] & 0xFF);
      }
    }
    if (start + length > bytes.length) {
      throw new IllegalArgumentException("truncated DER value");
    }
    return Arrays.copyOfRange(bytes, start, start + length);
  }
}
