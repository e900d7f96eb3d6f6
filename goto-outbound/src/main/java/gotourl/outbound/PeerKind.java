package gotourl.outbound;

import java.time.Duration;

/** The kinds of servers that a client talks to, and the limits of their connections. */
enum PeerKind {
  /**
   * Any site on the web. Only the request's timeout limits the TLS handshake. The longest real
   * headers are content security policies of about 10 kB.
   */
  SITE(Duration.ofSeconds(4), Duration.ZERO, 100, 16 << 10),

  /**
   * A service whose API the operator has chosen to use. A busy machine needs seconds to load the
   * code for the TLS handshake.
   */
  SERVICE(Duration.ofSeconds(30), Duration.ofSeconds(30), 1_000, 64 << 10);

  final int connectMillis;
  final int handshakeMillis;
  final int maxHeaders;
  final int maxHeaderBytes;

  PeerKind(Duration connect, Duration handshake, int maxHeaders, int maxHeaderBytes) {
    this.connectMillis = (int) connect.toMillis();
    this.handshakeMillis = (int) handshake.toMillis();
    this.maxHeaders = maxHeaders;
    this.maxHeaderBytes = maxHeaderBytes;
  }
}
