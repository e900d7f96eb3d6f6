package gotourl.link;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The stored hash of a link's password (PBKDF2). Checking a password is slow by design. The number
 * of rounds is part of the text, so later versions of Goto can raise it and still check old hashes.
 *
 * <pre>
 *   pbkdf2-sha256$210000$Zm9vYmFyZm9vYmFy…$q83vEjRWeJCrze8SNFZ4kA…
 *                 rounds salt, 16 bytes    hash, 32 bytes; both in base64url without padding
 * </pre>
 *
 * @param text in the format above
 */
public record PasswordHash(String text) {

  public static final int MAX_PASSWORD_CHARS = 256;

  /**
   * The PBKDF2 iteration count for new hashes. A hash takes 45 to 60 ms on the benchmark machine.
   */
  public static final int ROUNDS = 210_000;

  /** The highest iteration count accepted from a stored hash. */
  static final int MAX_ROUNDS = 2_100_000;

  private static final int MAX_TEXT_CHARS = 128;

  private static final int SALT_BYTES = 16;
  private static final int HASH_BYTES = 32;

  private static final Pattern FORM =
      Pattern.compile(
          "pbkdf2-sha256\\$([1-9][0-9]{0,6})\\$([A-Za-z0-9_-]{22})\\$([A-Za-z0-9_-]{43})");

  private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();

  /**
   * Throws {@link IllegalArgumentException} if the text is not a password hash. The error message
   * omits the text, which may be sensitive. Only the length and the prefix are checked, because
   * this constructor runs on every redirect of a password-protected link.
   */
  public PasswordHash {
    if (!text.startsWith("pbkdf2-sha256$") || text.length() > MAX_TEXT_CHARS) {
      throw new IllegalArgumentException("unknown format of a password hash");
    }
  }

  /** Returns whether the password has an allowed length. */
  public static boolean isPassword(String password) {
    return !password.isEmpty() && LinkMetadata.length(password) <= MAX_PASSWORD_CHARS;
  }

  /** Hashes a password. This is slow, so it must not run on an event loop. */
  public static PasswordHash of(String password, SecureRandom random, int rounds) {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    byte[] hash = hash(password, salt, rounds);
    return new PasswordHash(
        "pbkdf2-sha256$"
            + rounds
            + '$'
            + ENCODER.encodeToString(salt)
            + '$'
            + ENCODER.encodeToString(hash));
  }

  /** Returns whether the password matches this hash. This is as slow as hashing. */
  public boolean matches(String password) {
    Matcher parts = FORM.matcher(text);
    if (!isPassword(password)
        || !parts.matches()
        || Integer.parseInt(parts.group(1)) > MAX_ROUNDS) {
      return false;
    }
    Base64.Decoder decoder = Base64.getUrlDecoder();
    byte[] salt = decoder.decode(parts.group(2));
    byte[] stored = decoder.decode(parts.group(3));
    return MessageDigest.isEqual(stored, hash(password, salt, Integer.parseInt(parts.group(1))));
  }

  /** Computes the PBKDF2 hash. PBEKeySpec encodes the password's characters as UTF-8. */
  private static byte[] hash(String password, byte[] salt, int rounds) {
    PBEKeySpec spec = new PBEKeySpec(password.toCharArray(), salt, rounds, HASH_BYTES * 8);
    try {
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(spec).getEncoded();
    } catch (GeneralSecurityException e) {
      throw new AssertionError("every Java platform has PBKDF2", e);
    } finally {
      spec.clearPassword();
    }
  }

  /** Hides the hash, so that an accidental log line cannot be used to guess the password. */
  @Override
  public String toString() {
    return "a password";
  }
}
