package gotourl.store.clicks.details;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.SecureRandom;

/**
 * Computes 64-bit hashes that stand in for header values in caches. The keys are random and the
 * results never leave the process, so a client cannot aim for a collision. By chance, one lookup in
 * 10<sup>18</sup> finds the entry of another value, and attributes one click wrongly.
 */
final class Fingerprints {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final long[] KEYS = new SecureRandom().longs(3).toArray();
  private static final long FIRST_KEY = KEYS[0];
  private static final long SECOND_KEY = KEYS[1];
  private static final long LENGTH_KEY = KEYS[2];

  private Fingerprints() {}

  static long of(byte[] bytes, int start, int end) {
    return append(0, bytes, start, end);
  }

  /** Extends the fingerprint of a list of values with one more value. */
  static long append(long before, byte[] bytes, int start, int end) {
    long hash = mix((end - start) ^ LENGTH_KEY, before);
    int at = start;
    for (; end - at > 2 * Long.BYTES; at += 2 * Long.BYTES) {
      hash = mix(word(bytes, at), word(bytes, at + Long.BYTES) ^ hash);
    }
    if (end - start >= Long.BYTES) { // The last two words may overlap earlier ones.
      return mix(word(bytes, Math.min(at, end - Long.BYTES)), word(bytes, end - Long.BYTES) ^ hash);
    }
    long rest = 0;
    for (; at < end; at++) {
      rest = rest << Byte.SIZE | (bytes[at] & 0xff);
    }
    return mix(rest, hash);
  }

  private static long word(byte[] bytes, int at) {
    return (long) LONG.get(bytes, at);
  }

  /** Folds the 128-bit product of two keyed words. */
  private static long mix(long first, long second) {
    long a = first ^ FIRST_KEY;
    long b = second ^ SECOND_KEY;
    return (a * b) ^ Math.unsignedMultiplyHigh(a, b);
  }
}
