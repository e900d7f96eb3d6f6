package gotourl.acme;

import java.io.IOException;

/** Installs certificates for new TLS connections. May be called on any thread. */
public interface CertificateInstaller {

  /**
   * Installs a certificate, replacing any previous one for the domain.
   *
   * @param pem the private key, the certificate and the intermediate certificates
   * @throws IOException if the certificate is unusable; the message is shown to the operator
   */
  void install(String name, String pem) throws IOException;

  /** Removes the certificate of a domain that is no longer served. */
  void remove(String name);
}
