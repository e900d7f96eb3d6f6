package gotourl.http.tls;

import gotourl.crypto.PemBlock;
import gotourl.http.tls.Certificate.CertificateFiles;
import gotourl.http.tls.Certificate.InvalidCertificateException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A private key and its non-empty certificate chain, leaf first. */
record TlsIdentity(PrivateKey privateKey, List<X509Certificate> chain) {

  private static final Logger LOG = System.getLogger(TlsIdentity.class.getName());

  /** The file size limit, in case the path points to the wrong file. */
  private static final int MAX_BYTES = 1024 * 1024;

  static TlsIdentity read(CertificateFiles files) throws InvalidCertificateException {
    String chainFile = files.chain().toString();
    String keyFile = files.privateKey().toString();
    List<X509Certificate> chain = chain(text(files.chain()), chainFile);
    return of(chain, chainFile, privateKey(text(files.privateKey()), keyFile), keyFile);
  }

  /**
   * Parses PEM text that contains both the private key and the certificates. The {@code source}
   * argument describes the text in error messages.
   */
  static TlsIdentity parse(String pem, String source) throws InvalidCertificateException {
    return of(chain(pem, source), source, privateKey(pem, source), source);
  }

  private static TlsIdentity of(
      List<X509Certificate> chain, String chainSource, PrivateKey privateKey, String keySource)
      throws InvalidCertificateException {
    if (!BoringSslKeys.accepts(privateKey, chain.getFirst())
        && !matches(privateKey, chain.getFirst().getPublicKey())) {
      boolean fitsAnother = chain.stream().anyMatch(c -> matches(privateKey, c.getPublicKey()));
      throw new InvalidCertificateException(
          "the private key in "
              + keySource
              + (fitsAnother
                  ? " matches a certificate that is not the first in "
                  : " does not match the certificate in ")
              + chainSource);
    }
    return new TlsIdentity(privateKey, chain);
  }

  X509Certificate certificate() {
    return chain.getFirst();
  }

  Instant validUntil() {
    return certificate().getNotAfter().toInstant();
  }

  boolean isValidAt(Instant time) {
    return !time.isAfter(validUntil()) && !time.isBefore(certificate().getNotBefore().toInstant());
  }

  private static List<X509Certificate> chain(String text, String file)
      throws InvalidCertificateException {
    List<X509Certificate> chain = new ArrayList<>();
    for (PemBlock block : PemBlock.all(text)) {
      if (block.label().equals(PemBlock.CERTIFICATE)) {
        try {
          CertificateFactory factory = CertificateFactory.getInstance("X.509");
          chain.add(
              (X509Certificate)
                  factory.generateCertificate(new ByteArrayInputStream(block.bytes())));
        } catch (CertificateException | IllegalArgumentException e) {
          throw new InvalidCertificateException(
              "certificate " + (chain.size() + 1) + " in " + file + " is damaged", e);
        }
      }
    }
    if (chain.isEmpty()) {
      throw new InvalidCertificateException(file + " does not contain a PEM certificate");
    }
    // This is not an error, because clients may not need that certificate.
    if (PemBlock.isLastTruncated(text, PemBlock.CERTIFICATE)) {
      LOG.log(
          Level.WARNING,
          "the last certificate in {0} is truncated and was ignored, so clients may reject the "
              + "chain; replace the file with a complete one",
          file);
    }
    return List.copyOf(chain);
  }

  private static PrivateKey privateKey(String text, String file)
      throws InvalidCertificateException {
    for (PemBlock block : PemBlock.all(text)) {
      if (PrivateKeys.isPrivateKey(block)) {
        if (PrivateKeys.isEncrypted(block)) {
          throw new InvalidCertificateException(
              "the private key in " + file + " is encrypted; store it without a password");
        }
        try {
          return PrivateKeys.parse(block);
        } catch (GeneralSecurityException e) {
          throw new InvalidCertificateException(
              "the private key in " + file + " is damaged, or is not an RSA or EC key", e);
        }
      }
    }
    throw new InvalidCertificateException(file + " does not contain a PEM private key");
  }

  private static String text(Path file) throws InvalidCertificateException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new InvalidCertificateException(
            file + " is too large to be a certificate or key file");
      }
      return new String(bytes, StandardCharsets.ISO_8859_1);
    } catch (InvalidCertificateException mistake) {
      throw mistake;
    } catch (NoSuchFileException e) {
      throw new InvalidCertificateException(file + " does not exist", e);
    } catch (AccessDeniedException e) {
      throw new InvalidCertificateException(file + " cannot be read: permission denied", e);
    } catch (IOException e) {
      throw new InvalidCertificateException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Returns whether the two keys form a pair, by creating and verifying a test signature. */
  private static boolean matches(PrivateKey privateKey, PublicKey publicKey) {
    String algorithm = privateKey.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA";
    byte[] message = "anything".getBytes(StandardCharsets.US_ASCII);
    try {
      Signature signing = Signature.getInstance(algorithm);
      signing.initSign(privateKey);
      signing.update(message);
      Signature checking = Signature.getInstance(algorithm);
      checking.initVerify(publicKey);
      checking.update(message);
      return checking.verify(signing.sign());
    } catch (GeneralSecurityException otherKind) {
      return false;
    }
  }
}
