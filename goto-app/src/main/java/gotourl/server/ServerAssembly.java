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
import gotourl.link.Passwords;
import gotourl.link.Shortener;
import gotourl.link.UnreachableException;
import gotourl.link.redirect.Redirector;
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
  private final ApiKeyService secrets;
  private final Shortener shortener;
  private final VisitorSetup visitorSetup;
  private final Passwords passwords;
  private final ServerClicks clicks;
  private final HttpServer http;
  private final Certificates certificates;
  private final HostLists hostLists;
  private final UserScopesFile userScopes;
  private final @Nullable SingleSignOn signOn;
  private final @Nullable AccessLog accessLog;
  private final @Nullable InetSocketAddress adminAddress;
  private final CleanupScheduler cleanupScheduler;
  private final ServerReporter reporter;
  private final Jobs jobs;
  private final OutboundSetup outbound;
  private final Webhooks webhooks;

  private ServerAssembly(
      StorageEngine engine,
      ApiKeyService secrets,
      Shortener shortener,
      VisitorSetup visitorSetup,
      Passwords passwords,
      ServerClicks clicks,
      HttpServer http,
      Certificates certificates,
      HostLists hostLists,
      UserScopesFile userScopes,
      @Nullable SingleSignOn signOn,
      @Nullable AccessLog accessLog,
      @Nullable InetSocketAddress adminAddress,
      CleanupScheduler cleanupScheduler,
      ServerReporter reporter,
      Jobs jobs,
      OutboundSetup outbound,
      Webhooks webhooks) {
    this.engine = engine;
    this.secrets = secrets;
    this.shortener = shortener;
    this.visitorSetup = visitorSetup;
    this.passwords = passwords;
    this.clicks = clicks;
    this.http = http;
    this.certificates = certificates;
    this.hostLists = hostLists;
    this.userScopes = userScopes;
    this.signOn = signOn;
    this.accessLog = accessLog;
    this.adminAddress = adminAddress;
    this.cleanupScheduler = cleanupScheduler;
    this.reporter = reporter;
    this.jobs = jobs;
    this.outbound = outbound;
    this.webhooks = webhooks;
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
      try {
        return assemble(configuration, sockets, terminal);
      } catch (OutdatedException e) {
        System.getLogger("gotourl.cli")
            .log(System.Logger.Level.INFO, "the replica has changed during the start");
      }
    }
    throw new CommandException("another server keeps writing to the replica; stop it first");
  }

  /** Unwinds a start for which {@link StorageEngine#tryBeginServing} has returned false. */
  private static final class OutdatedException extends Exception {}

  private static ServerAssembly assemble(
      Configuration configuration, InheritedSockets sockets, Terminal terminal)
      throws CommandException, OutdatedException {
    StorageEngine engine = StorageEngine.openForServer(configuration);
    Webhooks webhooks =
        WebhookSetup.of(configuration, engine.links(), engine::webhookStore, engine.trustedClock());
    OutboundSetup outbound = null;
    try {
      AccessServices services = engine.accessServices();
      services.showMembersOnlyOwnLinks(configuration.showsMembersOnlyOwnLinks());
      services.setPasswordPolicy(configuration.passwordPolicy());
      engine.start(configuration, services.keys(), terminal);
      SettingsAudit settingsAudit =
          new SettingsAudit(engine.audit(), configuration.store().directory());
      UserScopesFile userScopes =
          UserScopesFile.open(configuration, services.remoteUsers(), settingsAudit);
      SingleSignOn signOn = OidcSetup.of(configuration, services);
      Passwords passwords = new Passwords(new SecureRandom());
      UrlPolicy policy = new UrlPolicy(configuration.policy());
      engine.prepare(webhooks);
      LinkStore links = engine.links();
      policy.serve(host -> links.domains().current().hasHost(host));
      outbound = OutboundSetup.of(configuration, engine, policy, webhooks);
      VisitorSetup visitorSetup =
          VisitorSetup.of(configuration, engine.shareSalt(), outbound.countries());
      Redirector redirector = new Redirector(policy, InstantSource.system(), links::visits);
      RedirectServices redirectServices =
          new RedirectServices(redirector, visitorSetup.visitors(), passwords);
      HostLists hostLists = hostLists(configuration, policy);
      hostLists.addCheckExemptions(
          configuration.outbound().flatMap(OutboundSettings::exemptHosts),
          outbound::exemptFromChecks);
      Shortener shortener =
          new Shortener(
              links,
              webhooks.recordingWrites(),
              policy,
              configuration.shortener(),
              outbound.titles());
      ServerClicks clicks = null;
      try {
        clicks = engine.clicks(configuration, visitorSetup.visitors());
        AccessLog accessLog = Monitoring.accessLog(configuration.monitoring());
        Jobs jobs = engine.jobs(configuration.store().directory().resolve("jobs"));
        jobs.reportTo(webhooks);
        webhooks.start(clicks::observe);
        Certificates certificates = engine.certificates(configuration);
        ServerReporter reporter = new ServerReporter(configuration, engine, clicks, webhooks);
        HttpServer http =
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
                    outbound.reloads(),
                    Stream.of(visitorSetup.reloads()),
                    Stream.ofNullable(accessLog).map(AccessLog::reloads))
                .flatMap(each -> each)
                .toList());
        try {
          InetSocketAddress admin =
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
          if (!engine.tryBeginServing(configuration, services.keys())) {
            throw new OutdatedException();
          }
          http.accept();
          Monitoring.start(accessLog);
          settingsAudit.compareSettings(configuration.audit().values());
          CleanupScheduler cleanupScheduler =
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
          return new ServerAssembly(
              engine,
              services.keys(),
              shortener,
              visitorSetup,
              passwords,
              clicks,
              http,
              certificates,
              hostLists.watch(),
              userScopes.watch(),
              signOn,
              accessLog,
              admin,
              cleanupScheduler,
              reporter,
              jobs,
              outbound,
              webhooks);
        } catch (Throwable t) {
          http.close();
          throw t;
        }
      } catch (Throwable t) {
        if (clicks != null) {
          clicks.close();
        }
        shortener.close();
        throw t;
      }
    } catch (Throwable t) {
      if (outbound != null) {
        outbound.close();
      }
      webhooks.close();
      engine.close();
      throw t;
    }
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
    try (engine;
        webhooks;
        secrets;
        shortener;
        passwords;
        clicks;
        accessLog;
        hostLists;
        userScopes;
        signOn;
        outbound;
        http;
        certificates;
        reporter;
        cleanupScheduler) {
      jobs.cancelAll();
      http.drain(DRAIN_TIMEOUT);
      jobs.endAll();
    }
  }
}
