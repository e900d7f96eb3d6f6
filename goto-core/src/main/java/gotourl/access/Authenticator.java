package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import java.util.Optional;

/** Authenticates clients by API key. Implementations are thread-safe and never block. */
public interface Authenticator {

  /**
   * Returns the credential for an API key, or empty if the key is unknown, expired or revoked. The
   * key comes from a request header and may be any text.
   */
  Optional<Credential> authenticate(String secret);

  Optional<Credential> authenticate(SecretHash secret);

  /** Like {@link #authenticate(SecretHash)}, but does not record a use of the API key. */
  Optional<Credential> find(SecretHash secret);
}
