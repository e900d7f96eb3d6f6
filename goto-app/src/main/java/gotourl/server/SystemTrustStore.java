package gotourl.server;

import gotourl.console.CommandException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Loads the operating system's trusted certificates, as curl does, because the bundled JVM does not
 * know the certificate authorities that operators add to the system. Falls back to the JVM's trust
 * store if the system has no certificate bundle or if a custom trust store is configured.
 *
 * <p>The certificates in {@code SSL_CERT_FILE} are added to these. If they replaced them, as in
 * curl, a container with one private authority could no longer verify any public site.
 */
public final class SystemTrustStore {

  private static final String TRUST_STORE_PROPERTY = "javax.net.ssl.trustStore";

  private static final String VARIABLE = "SSL_CERT_FILE";

  /** The CA bundle locations on Debian, Fedora (two), SUSE, and Alpine or macOS, in that order. */
  private static final List<Path> BUNDLE_PATHS =
      List.of(
          Path.of("/etc/ssl/certs/ca-certificates.crt"),
          Path.of("/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem"),
          Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
          Path.of("/etc/ssl/ca-bundle.pem"),
          Path.of("/etc/ssl/cert.pem"));

  private SystemTrustStore() {}

  /** Returns the TLS context only for HTTPS, because loading it takes longer than most commands. */
  public static Optional<SSLContext> forScheme(@Nullable String scheme) throws CommandException {
    return "https".equalsIgnoreCase(scheme) ? Optional.of(ofSystem()) : Optional.empty();
  }

  public static SSLContext ofSystem() throws CommandException {
    return ofSystem(System.getenv());
  }

  static SSLContext ofSystem(Map<String, String> environment) throws CommandException {
    Optional<Path> bundle =
        System.getProperty(TRUST_STORE_PROPERTY) == null
            ? BUNDLE_PATHS.stream().filter(Files::isReadable).findFirst()
            : Optional.empty();
    String added = environment.getOrDefault(VARIABLE, "");
    try {
      if (added.isEmpty()) {
        return bundle.isPresent() ? of(bundle.get()) : SSLContext.getDefault();
      }
      return trusting(authorities(bundle, Path.of(added)));
    } catch (GeneralSecurityException e) {
      throw unavailable(e);
    }
  }

  /** Returns the certificates in the bundle (or the JVM's, if there is none) and the added file. */
  static List<Certificate> authorities(Optional<Path> bundle, Path added)
      throws CommandException, GeneralSecurityException {
    List<Certificate> all = new ArrayList<>(readAdded(added));
    if (bundle.isPresent()) {
      all.addAll(read(bundle.get()));
    } else if (managers(null)[0] instanceof X509TrustManager jvm) {
      all.addAll(List.of(jvm.getAcceptedIssuers()));
    }
    return all;
  }

  /** An unusable file is only logged, because the variable may be meant for other programs. */
  private static List<Certificate> readAdded(Path pem) {
    String problem;
    try {
      List<Certificate> authorities = read(pem);
      if (!authorities.isEmpty()) {
        return authorities;
      }
      problem = pem + " contains no certificate; it must be a PEM file";
    } catch (CommandException e) {
      problem = e.getMessage();
    }
    System.getLogger(SystemTrustStore.class.getName())
        .log(Level.WARNING, VARIABLE + " is ignored: " + problem);
    return List.of();
  }

  /** Returns a TLS context that trusts only the certificates in a PEM file. */
  public static SSLContext of(Path pem) throws CommandException {
    return trusting(read(pem));
  }

  private static List<Certificate> read(Path pem) throws CommandException {
    // The JDK's parser reads one byte at a time, which would be 200,000 system calls for a bundle.
    try (InputStream in = new BufferedInputStream(Files.newInputStream(pem))) {
      return List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(in));
    } catch (IOException | GeneralSecurityException e) {
      String reason =
          switch (e) {
            case NoSuchFileException _ -> "the file does not exist";
            case AccessDeniedException _ -> "permission denied";
            default -> e.getMessage();
          };
      throw new CommandException(
          "cannot read the trusted certificates from " + pem + ": " + reason, e);
    }
  }

  private static SSLContext trusting(List<Certificate> authorities) throws CommandException {
    try {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (int i = 0; i < authorities.size(); i++) {
        trusted.setCertificateEntry("authority-" + i, authorities.get(i));
      }
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, managers(trusted), null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw unavailable(e);
    }
  }

  /** Returns the trust managers for a key store, or for the JVM's if it is {@code null}. */
  private static TrustManager[] managers(@Nullable KeyStore trusted)
      throws GeneralSecurityException {
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trusted);
    return factory.getTrustManagers();
  }

  private static CommandException unavailable(Exception cause) {
    return new CommandException("TLS is not available in this JVM: " + cause.getMessage(), cause);
  }
}
