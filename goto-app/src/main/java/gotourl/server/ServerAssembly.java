package gotourl.server;

import gotourl.access.AccessServices;
import gotourl.access.ApiKeyService;
import gotourl.access.CredentialStore;
import gotourl.accesslog.AccessLog;
import gotourl.api.Api;
import gotourl.config.Configuration;
import gotourl.config.OutboundSettings;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.http.HttpServer;
import gotourl.http.InheritedSockets;
import gotourl.http.Listener;
import gotourl.http.redirect.RedirectServices;
import gotourl.link.LinkStore;
import gotourl.link.UnreachableException;
import gotourl.link.redirect.Redirector;
import gotourl.link.service.Passwords;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.outbound.oidc.SingleSignOn;
import gotourl.store.clicks.ServerClicks;
import gotourl.transfer.Jobs;
import gotourl.webhook.Webhooks;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the server from the components of all packages, and closes them in reverse order. */
public final class ServerAssembly implements AutoCloseable {

  /**
   * How long shutdown waits for requests in progress. The whole shutdown takes at most ten seconds,
   * unless a replica needs time for its last upload.
   */
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(8);

  /** A takeover from a busy server takes two starts, or three if a response is lost. */
  private static final int MAX_STARTS = 3;

  private final StorageEngine engine;

  // tryAssemble sets these fields. If it fails, close skips those that are still null.
  private Webhooks webhooks;
  private ApiKeyService secrets;
  private UserScopesFile userScopes;
  private @Nullable SingleSignOn signOn;
  private Passwords passwords;
  private OutboundSetup outbound;
  private VisitorSetup visitorSetup;
  private HostLists hostLists;
  private Shortener shortener;
  private ServerClicks clicks;
  private @Nullable AccessLog accessLog;
  private Jobs jobs;
  private Certificates certificates;
  private ServerReporter reporter;
  private HttpServer http;
  private @Nullable InetSocketAddress adminAddress;
  private CleanupScheduler cleanupScheduler;

  private boolean isServing;

  @SuppressWarnings("NullAway") // start returns only an instance that tryAssemble has completed.
  private ServerAssembly(StorageEngine engine) {
    this.engine = engine;
  }

  /**
   * Starts the server and returns once it accepts connections. If startup fails, all components
   * that were already created are closed.
   */
  public static ServerAssembly start(Configuration configuration, Terminal terminal)
      throws CommandException {
    return start(configuration, InheritedSockets.NONE, terminal);
  }

  static ServerAssembly start(
      Configuration configuration, InheritedSockets sockets, Terminal terminal)
      throws CommandException {
    Thread.ofPlatform().daemon().name("goto-prepare").start(HttpServer::prepare);
    for (int attempt = 0; attempt < MAX_STARTS; attempt++) {
      ServerAssembly server = new ServerAssembly(StorageEngine.openForServer(configuration));
      try {
        server.isServing = server.tryAssemble(configuration, sockets, terminal);
      } catch (Throwable t) {
        try (server) { // A failure to close must not hide the reason.
          throw t;
        }
      }
      if (server.isServing) {
        return server;
      }
      server.close();
      System.getLogger("gotourl.cli")
          .log(System.Logger.Level.INFO, "the replica has changed during the start");
    }
    throw new CommandException("another server keeps writing to the replica; stop it first");
  }

  /** Returns false if {@link StorageEngine#tryBeginServing} does. */
  private boolean tryAssemble(
      Configuration configuration, InheritedSockets sockets, Terminal terminal)
      throws CommandException {
    webhooks =
        WebhookSetup.of(configuration, engine.links(), engine::webhookStore, engine.trustedClock());
    AccessServices services = engine.accessServices();
    secrets = services.keys();
    services.showMembersOnlyOwnLinks(configuration.showsMembersOnlyOwnLinks());
    services.setPasswordPolicy(configuration.passwordPolicy());
    engine.start(configuration, secrets, terminal);
    SettingsAudit settingsAudit =
        new SettingsAudit(engine.audit(), configuration.store().directory());
    userScopes = UserScopesFile.open(configuration, services.remoteUsers(), settingsAudit);
    signOn = OidcSetup.of(configuration, services);
    passwords = new Passwords(new SecureRandom());
    UrlPolicy policy = new UrlPolicy(configuration.policy());
    engine.prepare(webhooks);
    LinkStore links = engine.links();
    policy.serve(host -> links.domains().current().hasHost(host));
    outbound = OutboundSetup.of(configuration, engine, policy, webhooks);
    visitorSetup = VisitorSetup.of(configuration, engine.shareSalt(), outbound.countries());
    Redirector redirector = new Redirector(policy, InstantSource.system(), links::visits);
    RedirectServices redirectServices =
        new RedirectServices(redirector, visitorSetup.visitors(), passwords);
    hostLists = hostLists(configuration, policy);
    hostLists.addCheckExemptions(
        configuration.outbound().flatMap(OutboundSettings::exemptHosts),
        outbound::exemptFromChecks);
    shortener =
        new Shortener(
            links,
            webhooks.recordingWrites(),
            policy,
            configuration.shortener(),
            outbound.titles());
    clicks = engine.clicks(configuration, visitorSetup.visitors());
    accessLog = Monitoring.accessLog(configuration.monitoring());
    jobs = engine.jobs(configuration.store().directory().resolve("jobs"));
    jobs.reportTo(webhooks);
    webhooks.start(clicks::observe);
    certificates = engine.certificates(configuration);
    reporter = new ServerReporter(configuration, engine, clicks, webhooks);
    http =
        HttpSetup.bind(
            configuration,
            sockets,
            new HttpSetup.Links(
                engine, clicks, shortener, policy, redirectServices, outbound, webhooks),
            services,
            signOn,
            jobs,
            reporter,
            accessLog,
            configuration.clicks().isRecorded() ? clicks.rings() : null,
            certificates.forServer());
    reporter.include(
        () -> certificates.report(configuration.base(), http),
        http::proxyWarning,
        Stream.of(
                hostLists.reloads(),
                userScopes.reloads(),
                http.reloads(),
                Stream.of(visitorSetup.reloads()),
                Stream.ofNullable(accessLog).map(AccessLog::reloads))
            .flatMap(each -> each)
            .toList(),
        outbound.reloads().toList());
    adminAddress =
        Monitoring.serve(
            configuration,
            engine,
            clicks,
            http,
            certificates,
            outbound,
            webhooks,
            reporter.health(),
            accessLog);
    if (!engine.tryBeginServing(configuration, secrets)) {
      return false;
    }
    http.accept();
    Monitoring.start(accessLog);
    settingsAudit.compareSettings(configuration.audit().values());
    cleanupScheduler =
        CleanupScheduler.start(
            links,
            webhooks.recordingWrites(),
            configuration.cleanUp(),
            configuration.audit().retention().isZero() && configuration.cluster().isEmpty()
                ? null
                : engine.audit(),
            engine.trustedClock(),
            engine::tryAcquireCleanup);
    certificates.start();
    outbound.start();
    reporter.start();
    hostLists.watch();
    userScopes.watch();
    return true;
  }

  /** Applies the configured blocklist and allowlist to the policy. */
  public static HostLists hostLists(Configuration configuration, UrlPolicy policy)
      throws CommandException {
    return HostLists.open(configuration.blockList(), configuration.allowList(), policy);
  }

  public static AccessServices accessServices(CredentialStore credentials) {
    return new AccessServices(credentials, InstantSource.system(), new SecureRandom());
  }

  StorageEngine engine() {
    return engine;
  }

  InheritedSockets keepSockets() throws IOException {
    return http.keepSockets();
  }

  public List<Listener> listeners() {
    return http.listeners();
  }

  /** Returns a single-use sign-in link for the operator, if there is a valid admin secret. */
  public Optional<String> signInLink(BaseUrl base) {
    try {
      return secrets.issueAdminToken().map(token -> Api.signInLink(base, token));
    } catch (UnreachableException e) {
      // The log already says that the cluster is unreachable, and nobody can sign in meanwhile.
      return Optional.empty();
    }
  }

  public List<ReloadOnSignal.Part> reloadable() {
    List<ReloadOnSignal.Part> parts = new ArrayList<>();
    if (http.hasCertificate()) {
      parts.add(new ReloadOnSignal.Part("the certificate", http::reloadCertificate));
    }
    parts.addAll(certificates.reloadable());
    parts.addAll(hostLists.reloadable());
    if (accessLog != null) {
      parts.add(new ReloadOnSignal.Part("the access log", accessLog::reopen));
    }
    parts.addAll(userScopes.reloadable());
    parts.addAll(visitorSetup.reloadable());
    return parts;
  }

  /** Returns the metrics and health listener, or {@code null} if there is none. */
  public @Nullable Listener admin() {
    return adminAddress == null ? null : new Listener(Listener.Kind.PLAIN, adminAddress);
  }

  /** Completes open requests, saves pending changes, and releases all resources. */
  @Override
  public void close() {
    try (StorageEngine _ = engine;
        Webhooks _ = webhooks;
        ApiKeyService _ = secrets;
        Shortener _ = shortener;
        Passwords _ = passwords;
        ServerClicks _ = clicks;
        AccessLog _ = accessLog;
        HostLists _ = hostLists;
        UserScopesFile _ = userScopes;
        SingleSignOn _ = signOn;
        OutboundSetup _ = outbound;
        HttpServer _ = http;
        Certificates _ = certificates;
        ServerReporter _ = reporter;
        CleanupScheduler _ = cleanupScheduler) {
      if (isServing) {
        jobs.cancelAll();
        http.drain(DRAIN_TIMEOUT);
        jobs.endAll();
      }
    }
  }
}
