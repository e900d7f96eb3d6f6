package gotourl.acme;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;

/** Reads and writes PEM blocks (RFC 7468) in the form that this package uses. */
final class PemText {

  static final String PRIVATE_KEY = "PRIVATE KEY";
  static final String PUBLIC_KEY = "PUBLIC KEY";
  static final String CERTIFICATE = "CERTIFICATE";

  private static final int LINE_CHARS = 64;

  private static final Base64.Encoder LINES =
      Base64.getMimeEncoder(LINE_CHARS, "\n".getBytes(US_ASCII));

  private PemText() {}

  static String block(String label, byte[] bytes) {
    return begin(label) + "\n" + LINES.encodeToString(bytes) + "\n" + end(label) + "\n";
  }

  /**
   * Returns the content of the first block with this label, or empty if it is missing or damaged.
   */
  static Optional<byte[]> bytes(String text, String label) {
    int start = text.indexOf(begin(label));
    int end = text.indexOf(end(label), Math.max(start, 0));
    if (start < 0 || end < 0) {
      return Optional.empty();
    }
    try {
      String base64 = text.substring(start + begin(label).length(), end);
      return Optional.of(Base64.getDecoder().decode(base64.replaceAll("\\s", "")));
    } catch (IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  static String of(KeyPair key) {
    return block(PRIVATE_KEY, key.getPrivate().getEncoded())
        + block(PUBLIC_KEY, key.getPublic().getEncoded());
  }

  /** Reads an EC key pair written by {@link #of}. Returns empty if there is no valid pair. */
  static Optional<KeyPair> keyPair(String text) {
    Optional<byte[]> privateKey = bytes(text, PRIVATE_KEY);
    Optional<byte[]> publicKey = bytes(text, PUBLIC_KEY);
    if (privateKey.isEmpty() || publicKey.isEmpty()) {
      return Optional.empty();
    }
    try {
      KeyFactory factory = KeyFactory.getInstance("EC");
      return Optional.of(
          new KeyPair(
              factory.generatePublic(new X509EncodedKeySpec(publicKey.get())),
              factory.generatePrivate(new PKCS8EncodedKeySpec(privateKey.get()))));
    } catch (GeneralSecurityException damaged) {
      return Optional.empty();
    }
  }

  private static String begin(String label) {
    return "-----BEGIN " + label + "-----";
  }

  private static String end(String label) {
    return "-----END " + label + "-----";
  }
}
