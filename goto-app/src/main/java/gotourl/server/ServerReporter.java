package gotourl.server;

import gotourl.api.server.ServerReport;
import gotourl.api.server.ServerReport.Finding;
import gotourl.api.server.ServerReport.Flag;
import gotourl.config.Configuration;
import gotourl.config.EffectiveSetting;
import gotourl.console.Version;
import gotourl.http.handler.Health.Check;
import gotourl.http.handler.Health.Verdict;
import gotourl.io.ReloadStatus;
import gotourl.store.clicks.ServerClicks;
import gotourl.webhook.Webhooks;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Builds the server report for administrators. Calls may block on the file system. */
final class ServerReporter implements Supplier<ServerReport>, AutoCloseable {

  private final Configuration configuration;
  private final StorageEngine engine;
  private final ServerClicks clicks;
  private final String version = Version.packaged().orElse("unpackaged");
  private final Instant startedAt = Instant.now();
  private final ServerHealth health;
  private final MainHostCheck mainHost;
  private final CopyStatusFiles notes;

  /** Supplies the certificate report, which is empty until the server is listening. */
  private volatile Supplier<CertificateReport> certificates;

  private volatile Supplier<Optional<String>> proxyWarning = Optional::empty;
  private volatile List<ReloadStatus> reloads = List.of();
  private volatile List<ReloadStatus> downloads = List.of();

  ServerReporter(
      Configuration configuration, StorageEngine engine, ServerClicks clicks, Webhooks webhooks) {
    this.configuration = configuration;
    this.engine = engine;
    this.clicks = clicks;
    String host = configuration.base().host();
    this.certificates = () -> new CertificateReport(host, List.of(), List.of(), List.of());
    Path directory = configuration.store().directory();
    this.notes = new CopyStatusFiles(directory, line -> {});
    this.mainHost = new MainHostCheck(engine.links(), configuration.base());
    this.health =
        new ServerHealth(
            version,
            () -> {
              List<Check> checks = new ArrayList<>(WebhookSetup.checks(engine, webhooks));
              mainHost
                  .warning()
                  .ifPresent(text ->
                      checks.add(ServerHealth.check(MainHostCheck.CHECK, Verdict.WARN, text)));
              failure(Stream.concat(reloads.stream(), downloads.stream()))
                  .map(text -> ServerHealth.check(ServerHealth.RELOAD, Verdict.WARN, text))
                  .ifPresent(checks::add);
              return checks;
            },
            new DiskUsage(directory),
            () -> certificates.get(),
            () -> new CopyReport(notes.all()),
            () -> proxyWarning.get());
  }

  /** Adds the checks that need the HTTP server. */
  void include(
      Supplier<CertificateReport> report,
      Supplier<Optional<String>> warning,
      List<ReloadStatus> files,
      List<ReloadStatus> geoip) {
    certificates = report;
    proxyWarning = warning;
    reloads = files;
    downloads = geoip;
  }

  /** A failed reload is only a warning, because the file's previous content stays active. */
  private static Optional<String> failure(Stream<ReloadStatus> parts) {
    return parts
        .flatMap(each -> each.failure().stream())
        .reduce((first, second) -> first + "; " + second);
  }

  /** Starts the checks that run in the background. */
  void start() {
    mainHost.start();
  }

  ServerHealth health() {
    return health;
  }

  @Override
  public void close() {
    mainHost.close();
  }

  @Override
  public ServerReport get() {
    Path backup = configuration.backupDirectory();
    CopyReport copies = new CopyReport(notes.all());
    return new ServerReport(
        configuration.http().siteName(),
        version,
        configuration.base().url(),
        startedAt,
        findings(),
        certificates.get().hosts(Instant.now()),
        configuration.settings().stream().map(ServerReporter::flag).toList(),
        configuration.store().directory().toAbsolutePath().normalize().toString(),
        backup == null ? null : backup.toAbsolutePath().normalize().toString(),
        copies.lastBackup().orElse(null),
        Stream.concat(
                configuration.replica().location().stream().map(_ -> "replica"),
                copies.automatic().stream().map(CopyStatus.Kind::label))
            .toList());
  }

  private List<Finding> findings() {
    List<Check> checks = health.checks();
    List<Finding> findings =
        new ArrayList<>(
            checks.stream()
                .filter(check -> !check.name().equals(ServerHealth.RELOAD))
                .map(HealthMessages::of)
                .toList());
    failure(reloads.stream())
        .ifPresent(text -> findings.add(HealthMessages.warning("reload", text)));
    failure(downloads.stream())
        .ifPresent(text -> findings.add(HealthMessages.warning("geoip", text)));
    findings.addAll(engine.findings());
    findings.add(
        HealthMessages.clicks(
            configuration.clicks().isRecorded(),
            clicks.unsaved(),
            configuration.clicks().fullDays()));
    if (configuration.cluster().isEmpty()
        && configuration.replica().location().isEmpty()
        && checks.stream().noneMatch(check -> check.name().equals(CopyReport.BACKUP))) {
      findings.add(HealthMessages.noBackup());
    }
    return findings;
  }

  private static Flag flag(EffectiveSetting setting) {
    return new Flag(
        setting.setting().key(),
        setting.value(),
        setting.isDefault(),
        setting.origins(),
        HealthMessages.sentence(setting.setting().description()));
  }
}
