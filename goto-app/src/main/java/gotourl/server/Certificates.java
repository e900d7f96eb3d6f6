package gotourl.server;

import gotourl.acme.AcmeOptions;
import gotourl.acme.CertificateInstaller;
import gotourl.acme.CertificateManager;
import gotourl.acme.ChallengeResponder;
import gotourl.acme.FileStore;
import gotourl.acme.PublicName;
import gotourl.concurrent.CriticalThread;
import gotourl.config.CertificateSettings;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.http.HttpServer;
import gotourl.http.handler.AcmeChallengeHandler;
import gotourl.http.tls.IssuedCertificates;
import gotourl.link.Domains;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BaseUrl;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.store.cassandra.access.CassandraAccess;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sets up ACME certificates for the main host and every domain, including domains created later.
 */
final class Certificates implements AutoCloseable {

  /** The subdirectory of the data directory that holds the ACME account and certificates. */
  private static final String DIRECTORY = "acme";

  private static final Certificates NONE = new Certificates(HttpServer.Acme.NONE, List::of, null);

  private final HttpServer.Acme forServer;
  private final Supplier<List<String>> names;
  private final @Nullable CertificateManager manager;

  private Certificates(
      HttpServer.Acme forServer,
      Supplier<List<String>> names,
      @Nullable CertificateManager manager) {
    this.forServer = forServer;
    this.names = names;
    this.manager = manager;
  }

  /** Loads the stored certificates without ordering new ones. */
  static Certificates of(Configuration configuration, Domains domains) throws CommandException {
    return of(configuration, domains, null);
  }

  /**
   * Loads the stored certificates without ordering new ones.
   *
   * @param shared the state shared across the cluster, or {@code null} for a single server
   */
  static Certificates of(
      Configuration configuration, Domains domains, @Nullable CassandraAccess shared)
      throws CommandException {
    CertificateSettings certification = configuration.certificates();
    Path webroot = certification.webroot();
    if (webroot != null && !Files.isDirectory(webroot)) {
      throw new CommandException("-acme-webroot: " + webroot + " is not a directory");
    }
    if (certification.acme().isEmpty()) {
      return webroot == null
          ? NONE
          : new Certificates(
              new HttpServer.Acme(null, new AcmeChallengeHandler(webroot)), List::of, null);
    }
    Logger log = System.getLogger(Certificates.class.getName());
    certification.warnings().forEach(warning -> log.log(Level.WARNING, warning));
    BaseUrl base = configuration.base();
    Supplier<List<String>> names = () -> names(base, domains);
    AcmeChallengeHandler responses =
        new AcmeChallengeHandler(webroot, shared == null ? null : shared.challenges()::find);
    IssuedCertificates issued = new IssuedCertificates(base.host());
    CertificateManager manager =
        manager(
            certification.acme().get(),
            names,
            shared == null ? responder(responses) : shared.challenges(),
            issued,
            shared == null
                ? new PrivateFiles(configuration.store().directory().resolve(DIRECTORY))
                : shared.certificateFiles(!configuration.isRedirectOnly()));
    manager.restore();
    return new Certificates(
        new HttpServer.Acme(issued, responses, certification.listener()), names, manager);
  }

  private static ChallengeResponder responder(AcmeChallengeHandler responses) {
    return new ChallengeResponder() {
      @Override
      public void answer(String token, String text) {
        responses.put(token, text);
      }

      @Override
      public void forget(String token) {
        responses.remove(token);
      }
    };
  }

  private static CertificateManager manager(
      AcmeOptions options,
      Supplier<List<String>> names,
      ChallengeResponder responder,
      IssuedCertificates issued,
      FileStore files) {
    return new CertificateManager(
        options,
        names,
        responder,
        new CertificateInstaller() {
          @Override
          public void install(String name, String pem) throws IOException {
            issued.install(name, pem);
          }

          @Override
          public void remove(String name) {
            issued.remove(name);
          }
        },
        files,
        SystemTrustStore::ofSystem,
        InstantSource.system(),
        new SecureRandom());
  }

  private static List<String> names(BaseUrl base, Domains domains) {
    Stream<String> others =
        domains.current().all().stream()
            .filter(domain -> !domain.isDefault())
            .map(NamedDomain::name);
    return Stream.concat(Stream.of(base.host()), others)
        .filter(PublicName::isPublic)
        .distinct()
        .toList();
  }

  HttpServer.Acme forServer() {
    return forServer;
  }

  /** Returns the SIGHUP action, which retries failed orders immediately. */
  List<ReloadOnSignal.Part> reloadable() {
    return manager == null
        ? List.of()
        : List.of(new ReloadOnSignal.Part("the certificates", manager::retryNow));
  }

  CertificateReport report(BaseUrl base, HttpServer http) {
    return new CertificateReport(
        base.host(),
        names.get(),
        http.certificateValidities(),
        manager == null ? List.of() : manager.problems());
  }

  void measure(Metrics metrics) {
    if (manager != null) {
      metrics.read(Metric.CERTIFICATE_ORDERS, "issued", manager::issued);
      metrics.read(Metric.CERTIFICATE_ORDERS, "failed", manager::failed);
    }
  }

  /**
   * Starts ordering certificates. The server must already accept connections, so that it can
   * respond to ACME challenges.
   */
  void start() {
    if (manager != null) {
      manager.start(task ->
          CriticalThread.mark(Thread.ofPlatform().name("goto-acme").daemon().unstarted(task)));
    }
  }

  @Override
  public void close() {
    if (manager != null) {
      manager.close();
    }
  }
}
