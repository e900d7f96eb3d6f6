package gotourl.link.code;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * SipHash-2-4, a pseudorandom function with a key of 128 bits that is fast for short input. Source:
 * Aumasson and Bernstein, "SipHash: a fast short-input PRF", 2012.
 */
public final class SipHash {

  public static final int KEY_BYTES = 16;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final long k0;
  private final long k1;

  public SipHash(byte[] key) {
    if (key.length != KEY_BYTES) {
      throw new IllegalArgumentException("a SipHash key must be " + KEY_BYTES + " bytes long");
    }
    k0 = (long) LONG.get(key, 0);
    k1 = (long) LONG.get(key, 8);
  }

  public long hash(byte[] message) {
    return hash(message, 0, message.length);
  }

  public long hash(byte[] bytes, int from, int count) {
    // The state is in local variables, because an object would be allocated for each redirect.
    long v0 = k0 ^ 0x736f6d6570736575L;
    long v1 = k1 ^ 0x646f72616e646f6dL;
    long v2 = k0 ^ 0x6c7967656e657261L;
    long v3 = k1 ^ 0x7465646279746573L;
    int words = count / Long.BYTES + 1;
    // Each word takes two rounds. Finalization takes four, like two further words of zeros.
    for (int i = 0; i < words + 2; i++) {
      long word = i < words ? word(bytes, from, count, i) : 0;
      v2 ^= i == words ? 0xFF : 0;
      v3 ^= word;
      for (int round = 0; round < 2; round++) {
        v0 += v1;
        v2 += v3;
        v1 = Long.rotateLeft(v1, 13) ^ v0;
        v3 = Long.rotateLeft(v3, 16) ^ v2;
        v0 = Long.rotateLeft(v0, 32);
        v2 += v1;
        v0 += v3;
        v1 = Long.rotateLeft(v1, 17) ^ v2;
        v3 = Long.rotateLeft(v3, 21) ^ v0;
        v2 = Long.rotateLeft(v2, 32);
      }
      v0 ^= word;
    }
    return v0 ^ v1 ^ v2 ^ v3;
  }

  /** Returns a word of the message. The last one has the remaining bytes and the length. */
  private static long word(byte[] bytes, int from, int count, int index) {
    int at = index * Long.BYTES;
    if (at + Long.BYTES <= count) {
      return (long) LONG.get(bytes, from + at);
    }
    long rest = (long) count << 56;
    for (int i = at; i < count; i++) {
      rest |= (bytes[from + i] & 0xFFL) << (Byte.SIZE * (i - at));
    }
    return rest;
  }

  /** Hashes the eight bytes of {@code word} in little-endian order. */
  long hash(long word) {
    byte[] message = new byte[Long.BYTES];
    LONG.set(message, 0, word);
    return hash(message);
  }
}
