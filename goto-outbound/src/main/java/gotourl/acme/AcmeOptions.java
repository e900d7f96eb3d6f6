package gotourl.acme;

import java.net.URI;
import java.util.Optional;
import javax.crypto.SecretKey;

/**
 * The ACME certificate authority (CA) and account to order certificates with.
 *
 * @param email the operator's contact address
 * @param directory the CA's directory URL (RFC 8555, section 7.1.1)
 * @param binding links the ACME account to an existing account at the CA
 * @param profile the kind of certificate to order, or empty for the CA's default
 */
public record AcmeOptions(
    String email, URI directory, Optional<AccountBinding> binding, Optional<String> profile) {

  /** An external account binding (RFC 8555, section 7.3.4). */
  public record AccountBinding(String keyId, SecretKey key) {}
}
