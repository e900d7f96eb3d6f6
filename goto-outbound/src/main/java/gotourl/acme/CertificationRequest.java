package gotourl.acme;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.crypto.Der;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.util.HexFormat;

/**
 * Encodes a certificate signing request for one name and an EC key (PKCS #10, RFC 2986). The JDK
 * cannot do this, and a library that can is thirty times as large as the rest of the ACME code.
 *
 * <pre>
 * request     SEQUENCE { body, ecdsa-with-SHA256, signature over the body }
 * body        SEQUENCE { version 0, no subject, public key, [0] { extensionRequest } }
 * extension   subjectAltName: the name
 * </pre>
 */
final class CertificationRequest {

  // Object identifiers, DER-encoded with tag and length.
  private static final byte[] ECDSA_WITH_SHA256 = hex("06082a8648ce3d040302");
  private static final byte[] EXTENSION_REQUEST = hex("06092a864886f70d01090e");
  private static final byte[] SUBJECT_ALT_NAME = hex("0603551d11");

  private static final byte[] VERSION = Der.of(Der.INTEGER, new byte[] {0});
  private static final byte[] NO_SUBJECT = Der.of(Der.SEQUENCE);
  private static final byte[] NO_UNUSED_BITS = {0};

  /** The tag of a DNS name in a list of alternative names. */
  private static final int DNS_NAME = Der.TAGGED_PLAIN | 2;

  private CertificationRequest() {}

  /** Encodes a request for an ASCII host name and an EC key pair. */
  static byte[] of(String name, KeyPair key) throws GeneralSecurityException {
    byte[] names = Der.of(Der.SEQUENCE, Der.of(DNS_NAME, name.getBytes(US_ASCII)));
    byte[] extension = Der.of(Der.SEQUENCE, SUBJECT_ALT_NAME, Der.of(Der.OCTET_STRING, names));
    byte[] extensions = Der.of(Der.SEQUENCE, extension);
    byte[] attribute = Der.of(Der.SEQUENCE, EXTENSION_REQUEST, Der.of(Der.SET, extensions));
    byte[] body =
        Der.of(
            Der.SEQUENCE,
            VERSION,
            NO_SUBJECT,
            key.getPublic().getEncoded(),
            Der.of(Der.TAGGED, attribute));
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(key.getPrivate());
    signature.update(body);
    return Der.of(
        Der.SEQUENCE,
        body,
        Der.of(Der.SEQUENCE, ECDSA_WITH_SHA256),
        Der.of(Der.BIT_STRING, NO_UNUSED_BITS, signature.sign()));
  }

  private static byte[] hex(String text) {
    return HexFormat.of().parseHex(text);
  }
}
