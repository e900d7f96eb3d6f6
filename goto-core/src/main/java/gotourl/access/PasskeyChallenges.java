package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.concurrent.Intervals;
import gotourl.crypto.Hmac;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Issues and checks WebAuthn challenges, in base64url. Any server can finish a ceremony.
 *
 * <p>A registration challenge is one of the {@link SignInTokens}. Anyone can ask for a sign-in
 * challenge, so those are not stored: they consist of the time, random bytes and an HMAC. A passkey
 * remembers the time of its last challenge and accepts only later ones, which prevents replays.
 */
record PasskeyChallenges(SignInTokens tokens, InstantSource clock, RandomGenerator random) {

  static final Duration LIFE = SignInTokens.LIFE;

  private static final String SIGN_IN = "passkey sign-in";
  private static final int SIGNED_BYTES = Long.BYTES + 16;
  private static final int BYTES = SIGNED_BYTES + 32;

  String forRegistration(User user) {
    return encode(HexFormat.of().parseHex(tokens.issue(subject(user))));
  }

  /** Consumes a registration challenge, and returns whether it was issued for this user. */
  boolean redeem(String challenge, User user) {
    String token = HexFormat.of().formatHex(Base64.getUrlDecoder().decode(challenge));
    return tokens.redeem(token).equals(Optional.of(subject(user)));
  }

  /** Returns a hash that authenticates nobody, and that changes with the user's password. */
  private static SecretHash subject(User user) {
    return SecretHash.ofText("passkey registration " + encode(user.sessionKey().bytes()));
  }

  String forSignIn() {
    byte[] signed = new byte[SIGNED_BYTES];
    random.nextBytes(signed);
    ByteBuffer.wrap(signed).putLong(clock.millis());
    return encode(withMac(signed));
  }

  /** Returns when a sign-in challenge was issued, or empty if this passkey must not accept it. */
  Optional<Instant> issued(String challenge, Passkey passkey) {
    byte[] bytes = Base64.getUrlDecoder().decode(challenge);
    if (!MessageDigest.isEqual(bytes, withMac(Arrays.copyOf(bytes, SIGNED_BYTES)))) {
      return Optional.empty();
    }
    Instant issued = Instant.ofEpochMilli(ByteBuffer.wrap(bytes).getLong());
    Instant now = clock.instant();
    // A last use in the far future comes from a wrong clock, and must not block the passkey.
    boolean isUsed =
        passkey
            .lastUsed()
            .filter(last -> !issued.isAfter(last) && last.isBefore(now.plus(LIFE)))
            .isPresent();
    boolean isCurrent = !Intervals.hasPassed(LIFE, issued, now);
    return isCurrent && !isUsed ? Optional.of(issued) : Optional.empty();
  }

  private byte[] withMac(byte[] signed) {
    byte[] mac =
        Hmac.sign(tokens.signingKey().bytes(), SIGN_IN.getBytes(StandardCharsets.US_ASCII), signed);
    return ByteBuffer.allocate(BYTES).put(signed).put(mac).array();
  }

  static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
