package gotourl.acme;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Instant;
import java.util.List;

/** The part of the target "Key" that needs the package-private ACME classes. */
public final class AcmeFileChecks {
  private static final String NAME = "s.example";

  private AcmeFileChecks() {}

  /** Returns the file of a certificate for this key. */
  public static String certificateFile(KeyPair key) throws GeneralSecurityException {
    var certificate =
        TestCertificates.of(NAME, key, Instant.EPOCH, Instant.ofEpochSecond(1L << 32));
    return StoredCertificate.of(URI.create("https://ca.example/"), key, List.of(certificate))
        .text();
  }

  public static String accountFile(KeyPair key) {
    return PemKeyPair.encode(key);
  }

  /** Reads the text as an account key and as a stored certificate. */
  public static void check(String text) {
    PemKeyPair.decode(text)
        .map(PemKeyPair::encode)
        .ifPresent(written ->
            assertThat(PemKeyPair.decode(written).map(PemKeyPair::encode)).contains(written));
    StoredCertificate.parse(NAME, "authority: a\n" + text)
        .ifPresent(stored -> {
          assertThat(stored.authority()).isEqualTo("a");
          RenewalId.of(stored.certificate())
              .ifPresent(id -> assertThat(id).matches("[\\w-]*\\.[\\w-]+"));
        });
  }
}
