package gotourl.outbound;

import gotourl.concurrent.Causes;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.TruncatedChunkException;
import org.jspecify.annotations.Nullable;

/** A failed outbound request. Its message never contains the path or query of a URL. */
public sealed class OutboundException extends IOException {

  public enum Kind {
    /** The URL or its IP address is not allowed, so no connection was attempted. */
    REFUSED,
    DNS,
    /** The connection failed, or the response was malformed. */
    CONNECTION,
    TLS,
    TIMEOUT,
    REDIRECTS,
    TOO_LARGE,
    /** The caller was interrupted, shut down or overloaded, which says nothing about the site. */
    CANCELLED
  }

  /** The server did not accept a connection, or did not finish the TLS handshake in time. */
  public static final class Unreachable extends OutboundException {
    Unreachable(OutboundException reason) {
      super(reason.kind, String.valueOf(reason.getMessage()), reason.getCause());
    }
  }

  /** The proxy provided no working tunnel. The message names the proxy, and says how to skip it. */
  public static final class ProxyFailure extends OutboundException {
    ProxyFailure(Kind kind, String message, @Nullable Throwable cause) {
      super(kind, message, cause);
    }
  }

  private final Kind kind;

  OutboundException(Kind kind, String message) {
    this(kind, message, null);
  }

  OutboundException(Kind kind, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }

  /** Returns whether the connection ended before the response was complete. */
  public boolean isTruncated() {
    return getCause() instanceof NoHttpResponseException
        || getCause() instanceof ConnectionClosedException
        || getCause() instanceof TruncatedChunkException;
  }

  /**
   * Returns whether a browser would have failed too. Sites drop or stall bots after connecting, and
   * browsers download missing intermediate certificates and may trust other authorities.
   */
  public boolean affectsBrowsers() {
    Throwable cause = Causes.of(this).getLast();
    return switch (kind) {
      case DNS, REDIRECTS -> true;
      case CONNECTION ->
          cause instanceof ConnectException || cause instanceof NoRouteToHostException;
      case TIMEOUT ->
          cause instanceof SocketTimeoutException; // Only connecting has such a timeout.
      // The JDK reports a certificate for another host with the base class.
      case TLS ->
          cause instanceof CertificateExpiredException
              || cause.getClass() == CertificateException.class;
      case REFUSED, TOO_LARGE, CANCELLED -> false;
    };
  }
}
