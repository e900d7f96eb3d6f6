package gotourl.http.tls;

import gotourl.crypto.Der;
import gotourl.crypto.PemBlock;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;

/**
 * Reads private keys in the three formats that tools write. Java reads only PKCS #8. The two older
 * formats are what PKCS #8 contains, so they are wrapped in it:
 *
 * <pre>
 * PKCS #8   SEQUENCE { INTEGER 0, SEQUENCE { algorithm, parameters }, OCTET STRING { key } }
 * PKCS #1   key for algorithm rsaEncryption, parameters NULL
 * SEC 1     key for algorithm ecPublicKey, parameters = its own [0]: the name of the curve
 *           SEQUENCE { INTEGER 1, OCTET STRING, [0] { curve }, [1] { public key } }
 * </pre>
 */
final class PrivateKeys {

  private static final List<String> ALGORITHMS = List.of("RSA", "EC");

  private static final byte[] VERSION = HexFormat.of().parseHex("020100");
  private static final byte[] RSA = HexFormat.of().parseHex("300d06092a864886f70d0101010500");
  private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

  private PrivateKeys() {}

  static boolean isPrivateKey(PemBlock block) {
    return block.label().endsWith(PemBlock.PRIVATE_KEY);
  }

  static boolean isEncrypted(PemBlock block) {
    return block.label().startsWith("ENCRYPTED") || block.text().contains("ENCRYPTED");
  }

  /** Parses an RSA or EC private key, and throws for any other data. */
  static PrivateKey parse(PemBlock block) throws GeneralSecurityException {
    byte[] key;
    try {
      key = block.bytes();
      key =
          switch (block.label()) {
            case "RSA PRIVATE KEY" -> wrap(RSA, key);
            case "EC PRIVATE KEY" -> wrap(Der.of(Der.SEQUENCE, EC, curve(key)), key);
            default -> key;
          };
    } catch (IllegalArgumentException e) {
      throw new InvalidKeySpecException("malformed key data", e);
    }
    return parse(key);
  }

  private static PrivateKey parse(byte[] pkcs8) throws GeneralSecurityException {
    InvalidKeySpecException last = new InvalidKeySpecException("unsupported key algorithm");
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (InvalidKeySpecException e) {
        last = e;
      }
    }
    throw last;
  }

  private static byte[] wrap(byte[] algorithm, byte[] key) {
    return Der.of(Der.SEQUENCE, VERSION, algorithm, Der.of(Der.OCTET_STRING, key));
  }

  private static byte[] curve(byte[] key) {
    return Der.content(Der.TAGGED, Der.content(Der.SEQUENCE, key));
  }
}
