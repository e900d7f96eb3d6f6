package gotourl.acme;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.util.Optional;

/**
 * The key pair that identifies the ACME account to the certificate authority. No other account data
 * is stored.
 */
final class AccountKey {

  /**
   * The name of the key file. It cannot collide with the certificate file of a domain, because
   * domain names contain a dot.
   */
  static final String FILE = "account.pem";

  private static final Logger LOG = System.getLogger(CertificateManager.class.getName());

  private AccountKey() {}

  /** Reads the key from its file, or generates and saves a new one. */
  static KeyPair of(FileStore files, SecureRandom random)
      throws IOException, GeneralSecurityException {
    Optional<String> text = files.read(FILE);
    if (text.isPresent()) {
      Optional<KeyPair> stored = PemKeyPair.decode(text.get());
      if (stored.isPresent()) {
        return stored.get();
      }
      LOG.log(
          Level.WARNING, "{0} does not contain a valid account key; generating a new one", FILE);
    }
    KeyPair generated = newEcKey(random);
    files.write(FILE, PemKeyPair.encode(generated));
    return generated;
  }

  /** Generates a key on the curve P-256, which every authority and browser supports. */
  static KeyPair newEcKey(SecureRandom random) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"), random);
    return generator.generateKeyPair();
  }
}
