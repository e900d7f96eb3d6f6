package gotourl.access;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.crypto.Hmac;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Time-based one-time passwords (RFC 6238), with the parameters that all apps support. */
final class Totp {

  /** The length of a secret that RFC 4226 recommends. */
  static final int SECRET_BYTES = 20;

  private static final int STEP_SECONDS = 30;

  private Totp() {}

  static long stepAt(Instant time) {
    return Math.floorDiv(time.getEpochSecond(), STEP_SECONDS);
  }

  /** Returns the six digits of a time step. */
  static String code(byte[] secret, long step) {
    byte[] mac = Hmac.signWithSha1(secret, ByteBuffer.allocate(Long.BYTES).putLong(step).array());
    int truncated = ByteBuffer.wrap(mac).getInt(mac[mac.length - 1] & 0xf) & Integer.MAX_VALUE;
    return String.format(Locale.ROOT, "%06d", truncated % 1_000_000);
  }

  /** Returns the latest step that has this code, allowing for one step of drift either way. */
  static OptionalLong stepOf(byte[] secret, String code, Instant now) {
    byte[] given = code.getBytes(US_ASCII);
    return LongStream.rangeClosed(stepAt(now) - 1, stepAt(now) + 1)
        .filter(step -> MessageDigest.isEqual(code(secret, step).getBytes(US_ASCII), given))
        .max();
  }
}
