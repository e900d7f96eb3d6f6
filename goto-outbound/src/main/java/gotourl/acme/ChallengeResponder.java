package gotourl.acme;

/**
 * Answers HTTP-01 challenges, which prove control of a domain to the certificate authority. The
 * responses are served over plain HTTP at {@code /.well-known/acme-challenge/TOKEN} (RFC 8555,
 * section 8.3). Implementations are thread-safe.
 */
public interface ChallengeResponder {

  /** Starts serving {@code text} as the response for a challenge token. */
  void answer(String token, String text);

  void forget(String token);
}
