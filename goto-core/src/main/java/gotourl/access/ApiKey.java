package gotourl.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.crypto.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * An API key. Its value is shown once, at creation, and is never stored.
 *
 * <pre>
 * goto_ | 32 random base-62 characters (190 bits) | 6 characters: CRC-32 of the preceding text
 * </pre>
 *
 * <p>The prefix lets people and secret scanners recognise a key. The checksum detects typos without
 * a lookup.
 */
public final class ApiKey {

  private static final String PREFIX = "goto_";

  private static final Pattern PREFIXED_WORD = Pattern.compile("\\b" + PREFIX);

  private static final String DIGITS =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

  /** 32 base-62 characters give 190.5 bits, which is too many to guess. */
  private static final int RANDOM_CHARS = 32;

  /** Six base-62 digits are enough for a 32-bit checksum. */
  private static final int CHECK_CHARS = 6;

  private static final int LENGTH = PREFIX.length() + RANDOM_CHARS + CHECK_CHARS;

  private final String value;

  private ApiKey(String value) {
    this.value = value;
  }

  /** Generates an API key from a cryptographically secure random source. */
  public static ApiKey random(RandomGenerator random) {
    StringBuilder value = new StringBuilder(LENGTH).append(PREFIX);
    for (int i = 0; i < RANDOM_CHARS; i++) {
      value.append(DIGITS.charAt(random.nextInt(DIGITS.length())));
    }
    return new ApiKey(value + check(value.toString()));
  }

  /** Parses an API key. Returns empty if the format or checksum is wrong. */
  public static Optional<ApiKey> parse(String text) {
    if (text.length() != LENGTH || !text.startsWith(PREFIX)) {
      return Optional.empty();
    }
    int checkAt = LENGTH - CHECK_CHARS;
    boolean isWhole =
        text.chars().skip(PREFIX.length()).allMatch(c -> DIGITS.indexOf(c) >= 0)
            && text.substring(checkAt).equals(check(text.substring(0, checkAt)));
    return isWhole ? Optional.of(new ApiKey(text)) : Optional.empty();
  }

  /** Returns whether the text contains a word that starts like an API key. */
  public static boolean appearsIn(String text) {
    return PREFIXED_WORD.matcher(text).find();
  }

  private static String check(String text) {
    CRC32 crc = new CRC32();
    crc.update(text.getBytes(StandardCharsets.US_ASCII));
    StringBuilder digits = new StringBuilder(CHECK_CHARS);
    long rest = crc.getValue();
    for (int i = 0; i < CHECK_CHARS; i++) {
      digits.append(DIGITS.charAt((int) (rest % DIGITS.length())));
      rest /= DIGITS.length();
    }
    return digits.reverse().toString();
  }

  public SecretHash hash() {
    return SecretHash.ofText(value);
  }

  /** Returns the plain-text key, which should be shown only once. */
  public String reveal() {
    return value;
  }

  /** Hides the value, because this text may end up in a log. */
  @Override
  public String toString() {
    return PREFIX + "…";
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ApiKey secret && hash().equals(secret.hash());
  }

  @Override
  public int hashCode() {
    return hash().hashCode();
  }

  /** The SHA-256 hash of an API key or session token. */
  public static final class SecretHash {

    public static final int BYTES = 32;

    /** Replaces the end of the hash of a {@link CompatibilityApiKey}. */
    private static final byte[] COMPATIBILITY_MARK = "compat.1".getBytes(UTF_8);

    private final byte[] bytes;

    private SecretHash(byte[] bytes) {
      this.bytes = bytes;
    }

    /**
     * Wraps stored hash bytes.
     *
     * @throws IllegalArgumentException if the length is not {@link #BYTES}
     */
    public static SecretHash of(byte[] bytes) {
      if (bytes.length != BYTES) {
        throw new IllegalArgumentException(
            bytes.length + " bytes is not a valid length for a SHA-256 hash");
      }
      return new SecretHash(bytes.clone());
    }

    /**
     * Hashes a value sent by a client. A fast hash is sufficient, because keys and tokens have at
     * least 128 random bits and cannot be guessed.
     */
    public static SecretHash ofText(String text) {
      return ofBytes(text.getBytes(UTF_8));
    }

    private static SecretHash ofBytes(byte[] value) {
      return new SecretHash(Sha256.of(value));
    }

    /**
     * Returns the hash that identifies a proxy user. The input starts with a byte that is invalid
     * in UTF-8, so no text sent by a client can produce the same hash.
     */
    static SecretHash ofUser(String name) {
      byte[] text = name.getBytes(UTF_8);
      byte[] marked = new byte[text.length + 1];
      marked[0] = (byte) 0xff;
      System.arraycopy(text, 0, marked, 1, text.length);
      return ofBytes(marked);
    }

    /**
     * Returns the form in which the hash of a {@link CompatibilityApiKey} is stored. No text has
     * this hash, so neither the native API nor an older version of Goto can accept such a key.
     */
    SecretHash forCompatibility() {
      byte[] marked = bytes.clone();
      int length = COMPATIBILITY_MARK.length;
      System.arraycopy(COMPATIBILITY_MARK, 0, marked, BYTES - length, length);
      return new SecretHash(marked);
    }

    public byte[] bytes() {
      return bytes.clone();
    }

    /** Compares in constant time, so that the time does not reveal where two hashes differ. */
    @Override
    public boolean equals(Object other) {
      return other instanceof SecretHash hash && MessageDigest.isEqual(bytes, hash.bytes);
    }

    /** Returns the first four bytes, which are already uniformly distributed. */
    @Override
    public int hashCode() {
      return (bytes[0] & 0xff) << 24
          | (bytes[1] & 0xff) << 16
          | (bytes[2] & 0xff) << 8
          | (bytes[3] & 0xff);
    }

    @Override
    public String toString() {
      return "SecretHash[redacted]";
    }
  }
}
