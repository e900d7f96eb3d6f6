package gotourl.link.code;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Generates short codes from sequence numbers. For each code length, a permutation maps the numbers
 * from 0 to {@link #capacity} (exclusive) to the codes of that length, so no two numbers share a
 * code. The permutation is keyed by a secret, without which the next code cannot be predicted from
 * earlier codes.
 */
public final class CodeGenerator {

  /** The number of sequences from which codes are generated. */
  public static final int SEQUENCES = 15;

  public static final int SECRET_BYTES = SipHash.KEY_BYTES;

  public static final int MIN_LENGTH = 1;

  /**
   * The maximum length of a generated code. 62^10 is the largest power of 62 that fits in a long.
   */
  public static final int MAX_LENGTH = 10;

  /** The original program's alphabet, in the same order. */
  static final String ALPHABET = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

  private static final byte[] DIGITS = ALPHABET.getBytes(StandardCharsets.US_ASCII);

  private static final int FOLDED_DIGITS = 36;

  /**
   * The value returned in place of a sequence number for a code that cannot have been generated.
   */
  public static final long NOT_GENERATED = -1;

  /** Maps an ASCII character to its digit value, or to -1 if it is not in the alphabet. */
  private static final byte[] VALUES = new byte[0x80];

  static {
    Arrays.fill(VALUES, (byte) -1);
    for (byte i = 0; i < DIGITS.length; i++) {
      VALUES[DIGITS[i]] = i;
    }
  }

  private final int radix;
  private final KeyedPermutation[] bijections = new KeyedPermutation[MAX_LENGTH + 1];

  /**
   * Creates a generator.
   *
   * @param secret {@link #SECRET_BYTES} random bytes. Anyone who knows them can predict the codes.
   * @param foldsCase whether to generate lowercase codes only
   */
  public CodeGenerator(byte[] secret, boolean foldsCase) {
    radix = radix(foldsCase);
    SipHash hash = new SipHash(secret);
    long capacity = 1;
    for (int length = MIN_LENGTH; length <= MAX_LENGTH; length++) {
      capacity *= radix;
      bijections[length] = new KeyedPermutation(hash, length, capacity);
    }
  }

  private static int radix(boolean foldsCase) {
    return foldsCase ? FOLDED_DIGITS : DIGITS.length;
  }

  boolean foldsCase() {
    return radix == FOLDED_DIGITS;
  }

  int radix() {
    return radix;
  }

  /** Returns how many different codes of this length exist. */
  static long capacity(int length, boolean foldsCase) {
    long capacity = 1;
    for (int i = 0; i < length; i++) {
      capacity *= radix(foldsCase);
    }
    return capacity;
  }

  /** Returns how many different codes of this length exist. */
  public long capacity(int length) {
    return bijections[length].size();
  }

  /** Returns the code of this length for a number from 0 to {@code capacity(length) - 1}. */
  public String code(int length, long sequence) {
    return digits(bijections[length].apply(sequence), length);
  }

  /** Returns a sequential code: the number in base 62, or base 36 if codes are case-insensitive. */
  public String sequential(long number) {
    if (number < 0) {
      throw new IllegalArgumentException("the number must not be negative: " + number);
    }
    int length = 1;
    for (long rest = number / radix; rest > 0; rest /= radix) {
      length++;
    }
    return digits(number, length);
  }

  /** Inverts {@link #code}. Returns {@link #NOT_GENERATED} if no number maps to this code. */
  public long sequence(String code) {
    long value = value(code);
    return value == NOT_GENERATED ? NOT_GENERATED : bijections[code.length()].invert(value);
  }

  /** Inverts {@link #sequential}. Returns {@link #NOT_GENERATED} if no number maps to this code. */
  public long sequentialNumber(String code) {
    return code.length() > 1 && code.charAt(0) == DIGITS[0] ? NOT_GENERATED : value(code);
  }

  private long value(String code) {
    int length = code.length();
    if (length < MIN_LENGTH || length > MAX_LENGTH) {
      return NOT_GENERATED;
    }
    long value = 0;
    for (int i = 0; i < length; i++) {
      char c = code.charAt(i);
      int digit = c < VALUES.length ? VALUES[c] : -1;
      if (digit < 0 || digit >= radix) {
        return NOT_GENERATED;
      }
      value = value * radix + digit;
    }
    return value;
  }

  private String digits(long value, int length) {
    byte[] code = new byte[length];
    long rest = value;
    for (int i = length - 1; i >= 0; i--) {
      code[i] = DIGITS[(int) (rest % radix)];
      rest /= radix;
    }
    return new String(code, StandardCharsets.ISO_8859_1);
  }

  /**
   * The state of a store's code generator. A store that resumes from it never repeats an earlier
   * code.
   *
   * @param secret the generator's secret, {@link CodeGenerator#SECRET_BYTES} bytes long
   * @param next the first unused number of each of the {@link #SEQUENCES} sequences
   */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  public record Generator(byte[] secret, List<Long> next) {

    public Generator {
      next = List.copyOf(next);
      if (secret.length != CodeGenerator.SECRET_BYTES) {
        throw new IllegalArgumentException("invalid secret length: " + secret.length + " bytes");
      }
      if (next.size() != SEQUENCES || next.stream().anyMatch(each -> each < 0)) {
        throw new IllegalArgumentException("invalid sequence counters: " + next);
      }
    }
  }
}
