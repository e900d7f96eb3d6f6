package gotourl.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/**
 * Variable-length integers (unsigned LEB128): seven bits per byte, low bits first. Readers accept
 * only the shortest encoding, and throw {@link MalformedRecordException} for any other, and for a
 * truncated buffer.
 */
public final class Varint {

  /** The maximum encoded size of a 32-bit number. */
  public static final int MAX_INT_BYTES = 5;

  /** The maximum encoded size of a 64-bit number. */
  public static final int MAX_LONG_BYTES = 10;

  /** Supplies bytes from something other than a {@link ByteBuffer}. */
  public interface Source<E extends Exception> {
    byte nextByte() throws E;
  }

  private Varint() {}

  public static void write(ByteBuffer out, long value) {
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      out.put((byte) (rest | 0x80));
      rest >>>= 7;
    }
    out.put((byte) rest);
  }

  /** Writes a number at this offset, and returns its end. */
  public static int write(byte[] out, int at, long value) {
    int end = at;
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      out[end++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    out[end] = (byte) rest;
    return end + 1;
  }

  public static void write(ByteArrayOutputStream out, long value) {
    ByteBuffer bytes = ByteBuffer.allocate(MAX_LONG_BYTES);
    write(bytes, value);
    out.write(bytes.array(), 0, bytes.position());
  }

  public static int bytes(long value) {
    return Math.max(1, Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(value), 7));
  }

  /**
   * Reads a number from a buffer. This method has its own copy of the decoding loop, so that hot
   * paths do not allocate a {@link Source}.
   */
  public static long read(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      if (!in.hasRemaining()) {
        throw truncated();
      }
      byte next = in.get();
      value |= (long) (next & 0x7f) << shift;
      if (isLast(next, shift)) {
        return value;
      }
    }
  }

  public static <E extends Exception> long read(Source<E> in) throws E {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.nextByte();
      value |= (long) (next & 0x7f) << shift;
      if (isLast(next, shift)) {
        return value;
      }
    }
  }

  /** Reads a length in bytes, or a count of items that take at least one byte each. */
  public static int readLength(ByteBuffer in) {
    long length = read(in);
    if (length < 0 || length > in.remaining()) {
      throw truncated();
    }
    return (int) length;
  }

  private static MalformedRecordException truncated() {
    return new MalformedRecordException("the payload is truncated");
  }

  private static boolean isLast(byte next, int shift) {
    if ((shift > 0 && next == 0) || (shift == Long.SIZE - 1 && next != 1)) {
      throw new MalformedRecordException("a number is not encoded in its shortest form");
    }
    return next >= 0;
  }

  /**
   * Applies zigzag encoding, which moves the sign to the lowest bit so that small negative numbers
   * also have a short encoding.
   */
  public static long toZigzag(long value) {
    return (value << 1) ^ (value >> 63);
  }

  public static long fromZigzag(long value) {
    return (value >>> 1) ^ -(value & 1);
  }

  public static void writeZigzag(ByteBuffer out, long value) {
    write(out, toZigzag(value));
  }

  public static long readZigzag(ByteBuffer in) {
    return fromZigzag(read(in));
  }

  /** Writes UTF-8 text, preceded by its length. */
  public static void writeText(ByteBuffer out, byte[] text) {
    write(out, text.length);
    out.put(text);
  }

  public static String readText(ByteBuffer in) {
    byte[] text = new byte[readLength(in)];
    in.get(text);
    return new String(text, UTF_8);
  }
}
