package gotourl.http;

import gotourl.accesslog.AccessLog;
import gotourl.api.Api;
import gotourl.click.ClickRings;
import gotourl.http.HttpServer.Platform;
import gotourl.http.Listener.Kind;
import gotourl.http.fixture.NativeLibraries;
import gotourl.http.fixture.SocketFiles;
import gotourl.http.fixture.TestCertificate;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.redirect.RedirectServices;
import gotourl.http.tls.Certificate.CertificateFiles;
import gotourl.http.tls.Tls;
import gotourl.link.LinkStore;
import gotourl.link.service.Shortener;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The kinds of connection between test servers and clients. A suite can run over each of them. */
public enum TestTransport {
  PLAIN(Transport.best(), null),
  NIO(Transport.NIO, null),
  BORINGSSL(Transport.best(), Tls.BORINGSSL),
  JDK_TLS(Transport.NIO, Tls.JDK),
  SOCKET_FILE(Transport.EPOLL, null),
  NIO_SOCKET_FILE(Transport.NIO, null);

  static {
    // Make the JDK's TLS clients throw if the server closes a connection without sending the
    // close_notify alert. By default they ignore the omission, so the tests would not notice it.
    System.setProperty("com.sun.net.ssl.requireCloseNotify", "true");
  }

  private static volatile TestTransport now = PLAIN;

  private final Transport transport;
  private final @Nullable Tls tls;

  TestTransport(Transport transport, @Nullable Tls tls) {
    this.transport = transport;
    this.tls = tls;
  }

  /**
   * Returns the TLS transport that matches the TLS implementation that a server uses by default on
   * this system.
   */
  public static TestTransport systemTls() {
    return NativeLibraries.expectedTls() == Tls.BORINGSSL ? BORINGSSL : JDK_TLS;
  }

  /**
   * Selects this transport for all servers that start after this call. Skips the test if this
   * system does not support the transport.
   */
  public void begin() {
    if (tls != null) {
      NativeLibraries.assumeSupported(tls);
    }
    if (transport == Transport.EPOLL) {
      NativeLibraries.assumeEpoll();
    }
    now = this;
  }

  /** Restores the default transport. */
  public static void end() {
    now = PLAIN;
  }

  public static TestTransport now() {
    return now;
  }

  /** Starts a server on this transport, with two event loops. */
  public HttpServer start(
      HttpServer.Options options,
      LinkStore store,
      Shortener shortener,
      RedirectServices services,
      @Nullable Api api,
      ConnectionLimits limits,
      @Nullable AccessLog log,
      @Nullable ClickRings clicks,
      HttpServer.Acme acme) {
    Platform platform = new Platform(transport, tls == null ? Tls.JDK : tls, InheritedSockets.NONE);
    HttpServer bound =
        HttpServer.bind(
            options, store, shortener, services, api, limits, 2, platform, log, clicks, acme);
    bound.accept();
    return bound;
  }

  public @Nullable CertificateFiles certificate() {
    return tls == null ? null : TestCertificate.LOCALHOST.files();
  }

  /** Returns the listeners for a test server. Clients connect to the first one. */
  public List<Listener> listeners() {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return switch (this) {
      case PLAIN, NIO -> List.of(new Listener(Kind.PLAIN, any));
      case BORINGSSL, JDK_TLS -> List.of(new Listener(Kind.TLS, any));
      // Besides the Unix socket, the server also listens on TCP, for tests that need a port.
      case SOCKET_FILE, NIO_SOCKET_FILE ->
          List.of(new Listener(Kind.PLAIN, SocketFiles.next()), new Listener(Kind.PLAIN, any));
    };
  }
}
