package gotourl.webauthn;

/**
 * The site that passkeys belong to.
 *
 * @param id the host name, in lower-case ASCII
 * @param origin the scheme, host and port of the pages that may use the passkeys
 */
public record RelyingParty(String id, String origin) {

  /** Returns whether any port is allowed, since containers and SSH tunnels map it to another. */
  boolean isLocal() {
    return id.equals("localhost");
  }
}
