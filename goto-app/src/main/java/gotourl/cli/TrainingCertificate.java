package gotourl.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.crypto.Der;
import gotourl.crypto.PemBlock;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.HexFormat;

/**
 * Creates a self-signed certificate (RFC 5280) for {@link AotTraining}, so that no key is shipped.
 */
final class TrainingCertificate {

  // Object identifiers, DER-encoded with tag and length.
  private static final byte[] ECDSA_WITH_SHA256 = HexFormat.of().parseHex("06082a8648ce3d040302");
  private static final byte[] COMMON_NAME = HexFormat.of().parseHex("0603550403");

  private static final int UTF8_STRING = 0x0C;
  private static final int GENERALIZED_TIME = 0x18;

  private TrainingCertificate() {}

  /** Returns a new private key and its certificate as PEM text. */
  static String create() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    KeyPair key = generator.generateKeyPair();
    byte[] algorithm = Der.of(Der.SEQUENCE, ECDSA_WITH_SHA256);
    byte[] attribute = Der.of(Der.SEQUENCE, COMMON_NAME, text(UTF8_STRING, "localhost"));
    byte[] name = Der.of(Der.SEQUENCE, Der.of(Der.SET, attribute));
    byte[] serial = Der.of(Der.INTEGER, new byte[] {1});
    byte[] validity =
        Der.of(
            Der.SEQUENCE,
            text(GENERALIZED_TIME, "19700101000000Z"),
            text(GENERALIZED_TIME, "22000101000000Z"));
    byte[] body =
        Der.of(Der.SEQUENCE, serial, algorithm, name, validity, name, key.getPublic().getEncoded());
    Signature signer = Signature.getInstance("SHA256withECDSA");
    signer.initSign(key.getPrivate());
    signer.update(body);
    byte[] signature = Der.of(Der.BIT_STRING, new byte[] {0}, signer.sign());
    return PemBlock.encode(PemBlock.PRIVATE_KEY, key.getPrivate().getEncoded())
        + PemBlock.encode(PemBlock.CERTIFICATE, Der.of(Der.SEQUENCE, body, algorithm, signature));
  }

  private static byte[] text(int tag, String text) {
    return Der.of(tag, text.getBytes(US_ASCII));
  }
}
