package gotourl.acme;

import gotourl.crypto.PemBlock;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * An issued certificate in its file format. Key and certificate are in one file, so that they
 * always match.
 *
 * <pre>
 * authority: https://…            the ACME directory of the issuer
 * -----BEGIN PRIVATE KEY-----     …
 * -----BEGIN CERTIFICATE-----     the certificate, then the intermediate ones
 * </pre>
 *
 * @param authority the ACME directory of the issuer, which may differ from the configured one
 */
record StoredCertificate(String text, String authority, X509Certificate certificate) {

  private static final String AUTHORITY = "authority: ";

  /** The type of a DNS name among a certificate's alternative names. */
  private static final int DNS_NAME = 2;

  static StoredCertificate of(URI authority, KeyPair key, List<X509Certificate> chain)
      throws CertificateException {
    StringBuilder text = new StringBuilder(AUTHORITY).append(authority).append('\n');
    text.append(PemBlock.encode(PemBlock.PRIVATE_KEY, key.getPrivate().getEncoded()));
    for (X509Certificate each : chain) {
      text.append(PemBlock.encode(PemBlock.CERTIFICATE, each.getEncoded()));
    }
    return new StoredCertificate(text.toString(), authority.toString(), chain.getFirst());
  }

  /** Parses a certificate file. Returns empty if it is invalid or is for another domain. */
  static Optional<StoredCertificate> parse(String name, String text) {
    Optional<byte[]> bytes = PemBlock.decode(text, PemBlock.CERTIFICATE);
    if (!text.startsWith(AUTHORITY) || bytes.isEmpty()) {
      return Optional.empty();
    }
    String authority = text.lines().findFirst().orElseThrow().substring(AUTHORITY.length());
    try {
      X509Certificate certificate =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(bytes.get()));
      return names(certificate, name)
          ? Optional.of(new StoredCertificate(text, authority, certificate))
          : Optional.empty();
    } catch (CertificateException damaged) {
      return Optional.empty();
    }
  }

  private static boolean names(X509Certificate certificate, String name)
      throws CertificateException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names != null && names.contains(List.of(DNS_NAME, name));
  }

  /**
   * Returns whether the given certificate authority issued this certificate. A certificate from a
   * different authority stays in use until it is replaced.
   */
  boolean isFrom(URI directory) {
    return authority.equals(directory.toString());
  }

  Instant end() {
    return certificate.getNotAfter().toInstant();
  }

  /** Returns the time at which a third of the certificate's lifetime remains. */
  Instant renewal() {
    Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), end());
    return end().minus(lifetime.dividedBy(3));
  }
}
