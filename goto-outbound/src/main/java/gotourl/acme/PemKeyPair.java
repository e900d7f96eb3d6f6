package gotourl.acme;

import gotourl.crypto.PemBlock;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;

/** Stores a key pair as two PEM blocks. */
final class PemKeyPair {

  private PemKeyPair() {}

  static String encode(KeyPair key) {
    return PemBlock.encode(PemBlock.PRIVATE_KEY, key.getPrivate().getEncoded())
        + PemBlock.encode(PemBlock.PUBLIC_KEY, key.getPublic().getEncoded());
  }

  /** Reads an EC key pair written by {@link #encode}. Returns empty if there is no valid pair. */
  static Optional<KeyPair> decode(String text) {
    Optional<byte[]> privateKey = PemBlock.decode(text, PemBlock.PRIVATE_KEY);
    Optional<byte[]> publicKey = PemBlock.decode(text, PemBlock.PUBLIC_KEY);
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
}
