package gotourl.outbound;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A failed outbound request. Its message never contains the path or query of a URL. */
public final class OutboundException extends IOException {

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
    /** This server is shutting down or is overloaded, which says nothing about the other site. */
    CANCELLED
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
}
