package gotourl.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.crypto.Hmac;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The key that signs a webhook's requests, in the format of the Standard Webhooks specification.
 */
public final class SigningSecret {
  public static final int MIN_BYTES = 24;
  public static final int MAX_BYTES = 64;

  private static final String PREFIX = "whsec_";
  private static final int GENERATED_BYTES = 32;

  private final byte[] key;

  private SigningSecret(byte[] key) {
    this.key = key;
  }

  static SigningSecret random(RandomGenerator random) {
    byte[] key = new byte[GENERATED_BYTES];
    random.nextBytes(key);
    return new SigningSecret(key);
  }

  /** Parses {@code whsec_} followed by a key in base64. Returns empty for any other text. */
  public static Optional<SigningSecret> parse(String text) {
    if (!text.startsWith(PREFIX)) {
      return Optional.empty();
    }
    try {
      byte[] key = Base64.getDecoder().decode(text.substring(PREFIX.length()));
      return key.length < MIN_BYTES || key.length > MAX_BYTES
          ? Optional.empty()
          : Optional.of(new SigningSecret(key));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  public String reveal() {
    return PREFIX + Base64.getEncoder().encodeToString(key);
  }

  /** Returns one signature for the {@code webhook-signature} header. */
  String sign(String eventId, long timestamp, byte[] body) {
    byte[] head = (eventId + "." + timestamp + ".").getBytes(UTF_8);
    return "v1," + Base64.getEncoder().encodeToString(Hmac.sign(key, head, body));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SigningSecret secret && MessageDigest.isEqual(key, secret.key);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(key);
  }

  /** Hides the key, because this text may end up in a log. */
  @Override
  public String toString() {
    return PREFIX + "…";
  }
}
