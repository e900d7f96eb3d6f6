package gotourl.server;

import gotourl.console.CommandException;
import gotourl.link.url.BaseUrl;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Loads the operating system's trusted certificates, as curl does, because the bundled JVM does not
 * know the certificate authorities that operators add to the system. Falls back to the JVM's trust
 * store if the system has no certificate bundle or if a custom trust store is configured.
 */
public final class SystemTrustStore {

  private static final String TRUST_STORE_PROPERTY = "javax.net.ssl.trustStore";

  /** The CA bundle locations on Debian, Fedora, SUSE, and Alpine or macOS, in that order. */
  private static final List<Path> BUNDLE_PATHS =
      List.of(
          Path.of("/etc/ssl/certs/ca-certificates.crt"),
          Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
          Path.of("/etc/ssl/ca-bundle.pem"),
          Path.of("/etc/ssl/cert.pem"));

  private SystemTrustStore() {}

  /** Returns the TLS context for connecting to a server, or a stub for plain HTTP. */
  public static SSLContext of(BaseUrl server) throws CommandException {
    return server.scheme().equals("https") ? ofSystem() : new PlainHttpContext();
  }

  public static SSLContext ofSystem() throws CommandException {
    if (System.getProperty(TRUST_STORE_PROPERTY) == null) {
      for (Path place : BUNDLE_PATHS) {
        if (Files.isReadable(place)) {
          return of(place);
        }
      }
    }
    return jvmDefault();
  }

  private static SSLContext jvmDefault() throws CommandException {
    try {
      return SSLContext.getDefault();
    } catch (GeneralSecurityException e) {
      throw new CommandException("TLS is not available in this JVM: " + e.getMessage(), e);
    }
  }

  /** Returns a TLS context that trusts only the certificates in a PEM file. */
  public static SSLContext of(Path pem) throws CommandException {
    try (InputStream in = Files.newInputStream(pem)) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      int count = 0;
      for (Certificate authority :
          CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        trusted.setCertificateEntry("authority-" + count++, authority);
      }
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, managers.getTrustManagers(), null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandException(
          "cannot read the trusted certificates from " + pem + ": " + e.getMessage(), e);
    }
  }
}
