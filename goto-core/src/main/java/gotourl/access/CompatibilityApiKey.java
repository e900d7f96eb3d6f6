package gotourl.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.ApiKey.SecretHash;
import gotourl.concurrent.Intervals;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The rules for an API key that works only with the Shlink and YOURLS APIs. Its value usually comes
 * from one of those servers. It may be weak and may have appeared in URLs, so it never has the
 * admin scope.
 */
public final class CompatibilityApiKey {
  /** The length of a signature up to YOURLS 1.10.4. */
  public static final int MIN_LENGTH = 10;

  public static final int MAX_LENGTH = 256;

  /** How far a token's timestamp may be from the current time, as in YOURLS. */
  private static final Duration TOKEN_LIFE = Duration.ofHours(12);

  private static final Pattern VALUE =
      Pattern.compile("[!-~]{%d,%d}".formatted(MIN_LENGTH, MAX_LENGTH));

  /** Accepting only digits also rules out length extension attacks. */
  private static final Pattern TIMESTAMP = Pattern.compile("[0-9]{1,12}");

  /** The hash algorithms of tokens, by their number of hexadecimal digits. */
  private static final Map<Integer, String> ALGORITHMS =
      Map.of(32, "MD5", 40, "SHA-1", 64, "SHA-256", 96, "SHA-384", 128, "SHA-512");

  private CompatibilityApiKey() {}

  /** Returns whether a value has a valid length, is printable ASCII, and is not a key of Goto. */
  public static boolean isValid(String value) {
    return VALUE.matcher(value).matches() && ApiKey.parse(value).isEmpty();
  }

  /** Returns whether a time-limited token of YOURLS was made from this key, and is still valid. */
  public static boolean acceptsToken(String value, String timestamp, String token, Instant now) {
    String algorithm = ALGORITHMS.get(token.length());
    if (algorithm == null || !TIMESTAMP.matcher(timestamp).matches()) {
      return false;
    }
    Instant issued = Instant.ofEpochSecond(Long.parseLong(timestamp));
    byte[] given = token.toLowerCase(Locale.ROOT).getBytes(UTF_8);
    return !Intervals.hasPassed(TOKEN_LIFE, issued, now)
        && (MessageDigest.isEqual(given, hexDigest(algorithm, timestamp + value))
            || MessageDigest.isEqual(given, hexDigest(algorithm, value + timestamp)));
  }

  /** Returns the first digits of a key's SHA-256 hash, which identify it without revealing it. */
  public static String fingerprint(SecretHash hash) {
    return HexFormat.of().formatHex(hash.bytes(), 0, Long.BYTES);
  }

  private static byte[] hexDigest(String algorithm, String text) {
    try {
      byte[] digest = MessageDigest.getInstance(algorithm).digest(text.getBytes(UTF_8));
      return HexFormat.of().formatHex(digest).getBytes(UTF_8);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JVM does not support " + algorithm, e);
    }
  }
}
