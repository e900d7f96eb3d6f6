package gotourl.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import gotourl.crypto.Der;
import gotourl.crypto.PemBlock;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.util.HexFormat;

/**
 * A certificate and a handshake for {@link AotTraining}. They avoid the JDK's TLS client and its
 * elliptic curve arithmetic, whose classes would take megabytes in the real server.
 */
final class TrainingTls {

  /** A TLS 1.2 ClientHello that offers ECDHE-ECDSA-AES128-GCM-SHA256 on the curve P-256. */
  static final String CLIENT_HELLO =
      new String(
          HexFormat.of()
              .parseHex(
                  "160301003f0100003b0303"
                      + "00".repeat(32)
                      + "000002c02b0100"
                      + "0010000a000400020017000d000400020403"),
          ISO_8859_1);

  static final String HOST = "localhost";

  // Object identifiers, DER-encoded with tag and length.
  private static final byte[] ECDSA_WITH_SHA256 = HexFormat.of().parseHex("06082a8648ce3d040302");
  private static final byte[] COMMON_NAME = HexFormat.of().parseHex("0603550403");

  private static final int UTF8_STRING = 0x0C;
  private static final int GENERALIZED_TIME = 0x18;

  private TrainingTls() {}

  /**
   * Returns PEM text with the private key 1 and its unsigned certificate, which no client trusts.
   */
  static String certificate() throws GeneralSecurityException {
    AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
    parameters.init(new ECGenParameterSpec("secp256r1"));
    ECParameterSpec curve = parameters.getParameterSpec(ECParameterSpec.class);
    KeyFactory keys = KeyFactory.getInstance("EC");
    Key privateKey = keys.generatePrivate(new ECPrivateKeySpec(BigInteger.ONE, curve));
    Key publicKey = keys.generatePublic(new ECPublicKeySpec(curve.getGenerator(), curve));
    byte[] algorithm = Der.of(Der.SEQUENCE, ECDSA_WITH_SHA256);
    byte[] attribute = Der.of(Der.SEQUENCE, COMMON_NAME, text(UTF8_STRING, HOST));
    byte[] name = Der.of(Der.SEQUENCE, Der.of(Der.SET, attribute));
    byte[] serial = Der.of(Der.INTEGER, new byte[] {1});
    byte[] validity =
        Der.of(
            Der.SEQUENCE,
            text(GENERALIZED_TIME, "19700101000000Z"),
            text(GENERALIZED_TIME, "22000101000000Z"));
    byte[] body =
        Der.of(Der.SEQUENCE, serial, algorithm, name, validity, name, publicKey.getEncoded());
    byte[] signature = Der.of(Der.BIT_STRING, new byte[2]);
    return PemBlock.encode(PemBlock.PRIVATE_KEY, privateKey.getEncoded())
        + PemBlock.encode(PemBlock.CERTIFICATE, Der.of(Der.SEQUENCE, body, algorithm, signature));
  }

  private static byte[] text(int tag, String text) {
    return Der.of(tag, text.getBytes(ISO_8859_1));
  }
}
