package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import java.time.Duration;
import java.util.Optional;

/**
 * One-time tokens that sign in a browser without pasting an API key into a page. A token represents
 * the key that requested it and expires after ten minutes. Only its hash is stored.
 *
 * <p>Implementations are thread-safe. They may block, because servers can share tokens.
 */
public interface SignInTokens {

  /** The token lifetime, long enough to open the link in a browser on another computer. */
  Duration LIFE = Duration.ofMinutes(10);

  /** Issues a token (32 hexadecimal digits) for an API key. */
  String issue(SecretHash secret);

  /**
   * Consumes a token and returns the hash of its API key. Returns empty if the token is unknown,
   * already used or expired.
   */
  Optional<SecretHash> redeem(String token);

  /**
   * Returns a random key that all servers share. It signs short-lived values that anonymous clients
   * can request, and that therefore cannot be stored.
   */
  SecretHash signingKey();

  /** Returns a store for another purpose, whose tokens cannot displace these. */
  default SignInTokens separate() {
    return this;
  }
}
