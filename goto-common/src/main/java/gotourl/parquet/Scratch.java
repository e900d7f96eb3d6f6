package gotourl.parquet;

/** Reusable buffers for unpacking numbers, which grow on demand. Not thread-safe. */
public final class Scratch {

  private static final byte[] NO_BYTES = {};
  private static final char[] NO_CHARS = {};

  private byte[] bytes = NO_BYTES;
  private char[] chars = NO_CHARS;

  byte[] bytes(int count) {
    if (bytes.length < count) {
      bytes = new byte[Math.max(count, 2 * bytes.length)];
    }
    return bytes;
  }

  char[] chars(int count) {
    if (chars.length < count) {
      chars = new char[Math.max(count, 2 * chars.length)];
    }
    return chars;
  }
}
