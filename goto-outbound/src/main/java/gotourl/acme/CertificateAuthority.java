package gotourl.acme;

import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Issues certificates. Not thread-safe, except for {@link #close}. */
interface CertificateAuthority extends AutoCloseable {

  /**
   * Creates an order. Nothing is issued until {@link #advance} is called.
   *
   * @param key the key pair for the certificate
   * @param replaced the certificate to renew, or {@code null}
   * @param pollAfter called with the earliest time at which the order may be polled
   */
  OpenOrder placeOrder(
      String name, KeyPair key, @Nullable X509Certificate replaced, Consumer<Instant> pollAfter)
      throws OrderException;

  /**
   * Polls an order once. Depending on the order's status, this method answers the challenge,
   * finalizes the order or downloads the certificate. The order remains usable after an exception.
   *
   * @param pollAfter called with the earliest time at which the order may be polled again
   */
  Progress advance(OpenOrder order, Consumer<Instant> pollAfter) throws OrderException;

  /** Returns the authority's suggested renewal window for this certificate, if it has one. */
  Optional<RenewalWindow> renewalWindow(X509Certificate certificate) throws OrderException;

  /** Closes idle connections, because no requests will follow for a while. */
  void closeIdle();

  /** Aborts the current request at once. */
  @Override
  void close();

  sealed interface Progress {

    /** The order is still in progress, with this ACME status. */
    record Pending(String status) implements Progress {}

    /** The certificate was issued. The chain starts with the leaf. */
    record Issued(List<X509Certificate> chain) implements Progress {}

    /** The order has failed or expired, and can never yield a certificate. */
    record Invalid(String reason) implements Progress {}

    /** The order no longer exists at the certificate authority. */
    record Gone() implements Progress {}
  }

  /**
   * The window in which a certificate should be renewed (RFC 9773). {@code askAgain} is when to
   * refresh the window, or {@code null} if the ACME server gave no time.
   */
  record RenewalWindow(Instant start, Instant end, @Nullable Instant askAgain) {}
}
