package gotourl.http;

import gotourl.accesslog.AccessLog;
import gotourl.api.Api;
import gotourl.click.ClickRings;
import gotourl.http.handler.AcmeChallengeHandler;
import gotourl.http.handler.AddMode;
import gotourl.http.handler.AdminPages;
import gotourl.http.handler.ApiOptions;
import gotourl.http.handler.Health;
import gotourl.http.handler.HealthProbes;
import gotourl.http.handler.HttpsRedirectHandler;
import gotourl.http.handler.PublicOptions;
import gotourl.http.handler.RedactedTarget;
import gotourl.http.handler.RequestHandlers;
import gotourl.http.handler.Router;
import gotourl.http.message.ConnectionLimits;
import gotourl.http.message.Status;
import gotourl.http.proxy.ManagementAccess;
import gotourl.http.proxy.TrustedProxies;
import gotourl.http.proxy.UntrustedProxyWarning;
import gotourl.http.redirect.RedirectServices;
import gotourl.http.redirect.UnknownCodeOptions;
import gotourl.http.tls.Certificate;
import gotourl.http.tls.Certificate.CertificateFiles;
import gotourl.http.tls.Certificate.InvalidCertificateException;
import gotourl.http.tls.Certificate.Renewal;
import gotourl.http.tls.CertificateValidity;
import gotourl.http.tls.IssuedCertificates;
import gotourl.http.tls.NettyDefaults;
import gotourl.http.tls.ServerCertificates;
import gotourl.http.tls.Tls;
import gotourl.io.ReloadStatus;
import gotourl.link.LinkStore;
import gotourl.link.redirect.RobotsTxt;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.metrics.Histogram;
import gotourl.metrics.Metrics;
import gotourl.visitor.AddressBlock;
import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The HTTP server: accepts connections until it is drained and closed. */
public final class HttpServer implements AutoCloseable {

  static {
    NettyDefaults.set();
  }

  /**
   * The server's settings.
   *
   * @param certificate the TLS certificate, or {@code null} without a TLS listener or with ACME
   * @param hstsSeconds the max-age of Strict-Transport-Security, or 0 to omit the header
   * @param base the base of short URLs, which must have an https form if a listener redirects to
   *     HTTPS
   * @param add who may create links at {@code /add}
   * @param siteName the name shown on the server's pages
   * @param logo the image file shown on the server's pages
   * @param proxies the proxies that are trusted to report the client's IP address
   * @param unknown the rate limit and fallback target for unknown codes
   * @param excludedClients the clients whose clicks are not recorded
   * @param isRedirectOnly whether the API, the dashboard and {@code /add} are turned off
   */
  public record Options(
      List<Listener> listeners,
      @Nullable CertificateFiles certificate,
      int hstsSeconds,
      BaseUrl base,
      int redirectStatus,
      AddMode add,
      String siteName,
      Optional<Path> logo,
      TrustedProxies proxies,
      UnknownCodeOptions unknown,
      RobotsTxt.Options robots,
      List<AddressBlock> excludedClients,
      boolean isRedirectOnly,
      ApiOptions apis,
      PublicOptions forPublic) {

    public Options {
      listeners = List.copyOf(listeners);
      excludedClients = List.copyOf(excludedClients);
      if (listeners.isEmpty()) {
        throw new IllegalArgumentException("no listener is configured");
      }
    }

    private RequestHandlers.Options forHandlers() {
      return new RequestHandlers.Options(
          base,
          redirectStatus,
          add,
          siteName,
          logo,
          unknown,
          robots,
          isRedirectOnly,
          apis,
          forPublic);
    }

    /** Returns whether anyone on the internet can create any number of links. */
    public boolean isOpenWithoutLimit() {
      return add == AddMode.OPEN
          && !isRedirectOnly
          && forPublic.addLimit().isEmpty()
          && forPublic.management().equals(ManagementAccess.EVERYONE);
    }

    private boolean hasKind(Listener.Kind kind) {
      return listeners.stream().anyMatch(listener -> listener.kind() == kind);
    }
  }

  /**
   * The components that the server needs for ACME. Each may be {@code null}.
   *
   * @param certificates the certificates issued at run time, which are closed with the server
   * @param challenges responds to the certificate authority's challenges
   * @param listener an extra listener that redirects to HTTPS. The server starts even if it cannot
   *     be bound.
   */
  public record Acme(
      @Nullable IssuedCertificates certificates,
      @Nullable AcmeChallengeHandler challenges,
      @Nullable Listener listener) {

    public static final Acme NONE = new Acme(null, null);

    public Acme(
        @Nullable IssuedCertificates certificates, @Nullable AcmeChallengeHandler challenges) {
      this(certificates, challenges, null);
    }
  }

  private final EventLoops loops;
  private final ConnectionLimiter limiter;
  private final ConnectionLimits limits;
  private final ListenerBinder binder;
  private final @Nullable ServerCertificates certificates;
  private final List<ListenerBinder.Bound> bound = new ArrayList<>();
  private final @Nullable Renewal renewal;
  private final RefusalLog refusals;
  private final HealthProbes probes;
  private final Histogram addNanos;
  private final Status redirect;
  private final UntrustedProxyWarning untrustedProxies =
      new UntrustedProxyWarning(System::nanoTime);
  private ListenerBinder.@Nullable Bound admin;

  private HttpServer(
      Options options,
      RequestHandlers handlers,
      ConnectionLimits limits,
      int loopCount,
      Platform platform,
      @Nullable AccessLog log,
      @Nullable ClickRings clicks,
      Acme acme) {
    this.limits = limits;
    this.probes = handlers.probes();
    this.addNanos = handlers.addNanos();
    this.redirect = Status.ofRedirect(options.redirectStatus());
    this.limiter =
        new ConnectionLimiter(ConnectionLimiter.affordable(limits.maxConnections(), loopCount));
    this.certificates =
        acme.certificates() == null ? certificate(options, platform.tls()) : acme.certificates();
    this.loops =
        new EventLoops(
            loopCount,
            platform.transport().ioHandlers(),
            limits.tick(),
            limiter,
            () -> new RequestLog(log == null ? null : log.newRing(), redirect, RedactedTarget::of),
            stats ->
                new ClickRecorder(
                    clicks == null ? null : clicks.newRing(),
                    stats,
                    options.excludedClients(),
                    untrustedProxies),
            options.base().path(),
            handlers.router()::prefetch);
    this.binder = new ListenerBinder(platform.transport(), loops.group(), platform.sockets());
    this.refusals = RefusalLog.start(loops.stats());
    Router router = handlers.router();
    int hsts = options.hstsSeconds();
    PipelineInitializer pipelines =
        new PipelineInitializer(
            router,
            new Http1Encoder(redirect),
            Http1Encoder.inTls(redirect, hsts),
            new Http2(router, redirect, limits),
            Http2.inTls(router, redirect, limits, hsts),
            options.hasKind(Listener.Kind.TO_HTTPS) || acme.listener() != null
                ? new HttpsRedirectHandler(
                    options.base().secure(),
                    router,
                    host -> certificates == null || certificates.hasFor(host))
                : null,
            certificates,
            options.proxies(),
            limits,
            loops);
    try {
      for (Listener listener : options.listeners()) {
        bind(listener, pipelines);
      }
    } catch (IOException e) {
      close();
      throw new UncheckedIOException(e);
    }
    if (acme.listener() != null) {
      bindForChallenges(acme.listener(), pipelines);
    }
    this.renewal = certificates == null ? null : Renewal.of(certificates);
  }

  /** Starts accepting connections. */
  public void accept() {
    limiter.open(bound.stream().flatMap(each -> each.channels().stream()).toList());
  }

  private void bind(Listener listener, PipelineInitializer pipelines) throws IOException {
    bound.add(binder.bind(listener, limiter, channel -> pipelines.admit(listener.kind(), channel)));
  }

  private void bindForChallenges(Listener listener, PipelineInitializer pipelines) {
    try {
      bind(listener, pipelines);
    } catch (IOException e) {
      System.getLogger(HttpServer.class.getName())
          .log(
              Level.WARNING,
              e.getMessage()
                  + "; certificate orders will fail unless challenges on port 80 are forwarded to"
                  + " this server");
    }
  }

  private static @Nullable Certificate certificate(Options options, Tls tls) {
    CertificateFiles files = options.certificate();
    if (files == null && options.hasKind(Listener.Kind.TLS)) {
      throw new IllegalArgumentException("a TLS listener requires a certificate");
    }
    try {
      return files == null
          ? null
          : Certificate.open(files, options.base().host(), tls, Instant.now());
    } catch (InvalidCertificateException mistake) {
      throw new UncheckedIOException(mistake);
    }
  }

  /** The transport, the TLS implementation and the sockets that the platform offers. */
  record Platform(Transport transport, Tls tls, InheritedSockets sockets) {

    static Platform best(Options options, InheritedSockets sockets) {
      // The native TLS library is loaded only if it is needed.
      return new Platform(
          Transport.best(), options.certificate() == null ? Tls.JDK : Tls.best(), sockets);
    }
  }

  /**
   * Binds all listeners. Connections wait until {@link #accept} is called.
   *
   * @param api serves {@code /-/api}, or {@code null} if the API is turned off
   * @param loops the number of event loops
   * @param log the access log, which the caller closes, or {@code null}
   * @param clicks where clicks are recorded, or {@code null}. The rings can still be drained after
   *     the server is closed.
   * @throws UncheckedIOException if an address cannot be bound or the certificate is unusable. All
   *     listeners are then closed, and the cause has a message for the operator.
   * @throws IllegalArgumentException if there is a TLS listener but no certificate
   */
  public static HttpServer bind(
      Options options,
      InheritedSockets sockets,
      LinkStore store,
      Shortener shortener,
      RedirectServices services,
      @Nullable Api api,
      int loops,
      @Nullable AccessLog log,
      @Nullable ClickRings clicks,
      Acme acme) {
    return bind(
        options,
        store,
        shortener,
        services,
        api,
        ConnectionLimits.STANDARD,
        loops,
        Platform.best(options, sockets),
        log,
        clicks,
        acme);
  }

  static HttpServer bind(
      Options options,
      LinkStore store,
      Shortener shortener,
      RedirectServices services,
      @Nullable Api api,
      ConnectionLimits limits,
      int loops,
      Platform platform,
      @Nullable AccessLog log,
      @Nullable ClickRings clicks,
      Acme acme) {
    RequestHandlers handlers =
        RequestHandlers.of(
            options.forHandlers(), store, shortener, services, api, acme.challenges());
    return new HttpServer(options, handlers, limits, loops, platform, log, clicks, acme);
  }

  public void measure(Metrics metrics) {
    HttpMetrics.measure(metrics, loops.stats(), limiter, redirect, addNanos);
  }

  /**
   * Opens the admin listener, which serves metrics and health on the same event loops. It stays
   * open while the server is drained, until the server is closed.
   *
   * @return the actual address, with its port
   * @throws UncheckedIOException if the address cannot be bound; its cause says why
   */
  public InetSocketAddress serveAdmin(InetSocketAddress listen, Metrics metrics, Health health) {
    AdminPages pages = new AdminPages(metrics, health, probes);
    try {
      ListenerBinder.Bound opened = AdminListener.open(binder, listen, pages, loops, limits);
      admin = opened;
      return (InetSocketAddress) opened.listener().address();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Preloads Netty's native library. Calling this on another thread speeds up startup; otherwise
   * {@link #bind} loads the library.
   */
  public static void prepare() {
    var _ = Transport.best().ioHandlers();
    // Netty links native functions for its first direct buffer, which takes a while.
    PlatformDependent.allocateDirect(1).clean();
  }

  /** Returns the listeners with their actual ports, in the configured order. */
  public List<Listener> listeners() {
    return bound.stream().map(ListenerBinder.Bound::listener).toList();
  }

  /**
   * Returns sockets that stay open after this server is closed, for a successor in this process.
   * Without epoll, there are none.
   */
  public InheritedSockets keepSockets() throws IOException {
    List<ListeningSocket> kept = new ArrayList<>();
    for (ListenerBinder.Bound each : bound) {
      kept.addAll(each.copySockets());
    }
    if (admin != null) {
      kept.addAll(admin.copySockets());
    }
    return new InheritedSockets(kept);
  }

  /** Returns a warning for the operator if most visits come through a proxy that is not trusted. */
  public Optional<String> proxyWarning() {
    return untrustedProxies.message();
  }

  public boolean hasTls() {
    return certificates != null;
  }

  /** Whether there are certificate files that {@link #reloadCertificate} can reload. */
  public boolean hasCertificate() {
    return certificates instanceof Certificate;
  }

  /**
   * Reloads the certificate files for new connections. Keeps the current certificate if they are
   * unusable.
   */
  public void reloadCertificate() {
    if (certificates instanceof Certificate certificate) {
      certificate.reload(Instant.now());
    }
  }

  public Stream<ReloadStatus> reloads() {
    return certificates instanceof Certificate each ? Stream.of(each.reloads()) : Stream.empty();
  }

  /** Returns the validity period of each certificate, or an empty list without TLS. */
  public List<CertificateValidity> certificateValidities() {
    return certificates == null ? List.of() : certificates.validities();
  }

  /**
   * Shuts down gracefully. Stops accepting connections, finishes requests that are in progress or
   * in transit, and waits for all connections to close. Any that remain after the timeout are
   * aborted.
   *
   * <p>First, it waits for the first request of each connection. It keeps accepting meanwhile, so
   * that a connection that stays silent does not keep other visitors out.
   */
  public void drain(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    probes.stop();
    try {
      // The last connection that is accepted needs time for its request, and for closing.
      loops.awaitFirstRequests(timeout.minus(limits.firstRequest(true)).minus(limits.linger()));
      // The event loops are drained first, so that no response offers keep-alive after the
      // listeners have closed.
      loops.drain(limits.drainGrace());
      stopAccepting();
      if (!limiter.awaitEmpty(Duration.ofNanos(deadline - System.nanoTime()))) {
        loops.closeConnections();
      }
    } catch (InterruptedException e) {
      stopAccepting();
      loops.closeConnections();
      Thread.currentThread().interrupt();
    }
  }

  /** Closes all remaining connections immediately and stops the event loops. */
  @Override
  public void close() {
    refusals.close();
    if (renewal != null) {
      renewal.close();
    }
    stopAccepting();
    if (admin != null) {
      admin.close();
    }
    loops.close();
    if (certificates != null) {
      certificates.close();
    }
  }

  private void stopAccepting() {
    bound.forEach(ListenerBinder.Bound::close);
  }
}
