package gotourl.http.tls;

import gotourl.concurrent.Intervals;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.OpenSslSessionTicketKey;
import io.netty.handler.ssl.SslContext;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The keys that encrypt TLS session tickets, which clients use to resume sessions. They exist only
 * in memory and are rotated to limit the damage from a stolen key. A new certificate does not
 * change them. Only BoringSSL needs this class, because the JDK manages its own keys.
 */
final class SessionTicketKeys {

  /**
   * How long one key is used to encrypt session tickets. Tickets encrypted with that key are
   * accepted for twice as long.
   */
  static final Duration ROTATION = Duration.ofHours(8);

  private static final int SECRET_BYTES =
      OpenSslSessionTicketKey.NAME_SIZE
          + OpenSslSessionTicketKey.HMAC_KEY_SIZE
          + OpenSslSessionTicketKey.AES_KEY_SIZE;

  private final SecureRandom random = new SecureRandom();
  private byte[] current = fresh();
  private byte[] previous = fresh();
  private @Nullable Instant rotated;

  /**
   * Rotates the keys if it is time, and returns whether it did. The first call starts the timer.
   */
  boolean rotateIfDue(Instant now) {
    if (rotated == null) {
      rotated = now;
    }
    if (!Intervals.hasPassed(ROTATION, rotated, now)) {
      return false;
    }
    rotated = now;
    previous = current;
    current = fresh();
    return true;
  }

  void applyTo(SslContext context) {
    if (context.sessionContext() instanceof OpenSslSessionContext sessions) {
      sessions.setTicketKeys(ticketKey(current), ticketKey(previous));
    }
  }

  private byte[] fresh() {
    byte[] secret = new byte[SECRET_BYTES];
    random.nextBytes(secret);
    return secret;
  }

  private static OpenSslSessionTicketKey ticketKey(byte[] secret) {
    int hmac = OpenSslSessionTicketKey.NAME_SIZE;
    int aes = hmac + OpenSslSessionTicketKey.HMAC_KEY_SIZE;
    return new OpenSslSessionTicketKey(
        Arrays.copyOf(secret, hmac),
        Arrays.copyOfRange(secret, hmac, aes),
        Arrays.copyOfRange(secret, aes, SECRET_BYTES));
  }
}
