package gotourl.acme;

import gotourl.crypto.Der;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Optional;

/**
 * Builds the identifier of a certificate in renewal requests (RFC 9773, section 4.1). It consists
 * of the identifier of the signing key, a dot, and the certificate's serial number.
 */
final class RenewalId {

  private static final String AUTHORITY_KEY_IDENTIFIER = "2.5.29.35";

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private RenewalId() {}

  /** Returns the identifier, or empty if the certificate lacks an authority key identifier. */
  static Optional<String> of(X509Certificate certificate) {
    byte[] extension = certificate.getExtensionValue(AUTHORITY_KEY_IDENTIFIER);
    if (extension == null) {
      return Optional.empty();
    }
    try {
      byte[] identifier =
          Der.content(
              Der.TAGGED_PLAIN,
              Der.content(Der.SEQUENCE, Der.content(Der.OCTET_STRING, extension)));
      byte[] serial = certificate.getSerialNumber().toByteArray();
      return Optional.of(BASE64.encodeToString(identifier) + "." + BASE64.encodeToString(serial));
    } catch (IllegalArgumentException otherwiseIdentified) {
      return Optional.empty();
    }
  }
}
