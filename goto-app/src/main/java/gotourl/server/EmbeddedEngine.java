package gotourl.server;

import gotourl.access.AccessServices;
import gotourl.access.ApiKeyService;
import gotourl.access.CredentialStore;
import gotourl.api.server.ServerReport.Finding;
import gotourl.audit.AuditLog;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.http.handler.Health.Check;
import gotourl.http.handler.Health.Observed;
import gotourl.http.handler.Health.Verdict;
import gotourl.journal.CopyTime;
import gotourl.journal.FileDisk;
import gotourl.journal.SaveLoop;
import gotourl.journal.TrustedClock;
import gotourl.json.Timestamp;
import gotourl.link.LinkCheckStore;
import gotourl.metrics.Metrics;
import gotourl.outbound.check.LinkCheckFiles;
import gotourl.replica.ReplicaLocation;
import gotourl.store.audit.AuditFiles;
import gotourl.store.clicks.EmbeddedClicks;
import gotourl.store.clicks.ServerClicks;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.EmbeddedStore.StoreStatus;
import gotourl.store.embedded.Retention;
import gotourl.store.webhook.WebhookFiles;
import gotourl.visitor.ShareSalt;
import gotourl.visitor.VisitorFactory;
import gotourl.webhook.WebhookStore;
import gotourl.webhook.Webhooks;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The storage engine that keeps links in the server's data directory.
 *
 * <p>If links cannot be saved, the health check fails, because an operator must act. Corrupted data
 * only causes a warning, because the intact links are still served and saved.
 */
record EmbeddedEngine(
    EmbeddedStore links,
    Path directory,
    AuditFiles auditFiles,
    AuditLog audit,
    TrustedClock trustedClock,
    Optional<ReplicaSetup> replica)
    implements StorageEngine {

  static final String SAVING = "store:saving";
  static final String DAMAGE = "store:damage";

  static EmbeddedEngine open(Configuration configuration, Retention history)
      throws CommandException {
    Path directory = configuration.store().directory();
    AuditFiles files = AuditFiles.in(directory);
    TrustedClock trusted = TrustedClock.of(directory);
    return new EmbeddedEngine(
        DataDirectory.open(configuration, history, trusted, false),
        directory,
        files,
        AuditSetup.log(configuration, files),
        trusted,
        Optional.empty());
  }

  /** Works like {@link #open}, but also restores from the configured replica. */
  static EmbeddedEngine openForServer(Configuration configuration) throws CommandException {
    Optional<ReplicaLocation> location = configuration.replica().location();
    Retention history = configuration.store().retention();
    if (location.isEmpty()) {
      return open(configuration, history);
    }
    ReplicaSetup replica = ReplicaSetup.prepare(configuration, location.get());
    EmbeddedEngine plain = null;
    try {
      plain = open(configuration, history);
      replica.attach(plain.links, plain.trustedClock);
      return new EmbeddedEngine(
          plain.links,
          plain.directory,
          plain.auditFiles,
          plain.audit,
          plain.trustedClock,
          Optional.of(replica));
    } catch (CommandException | RuntimeException e) {
      try (replica;
          EmbeddedEngine _ = plain) {
        throw e;
      }
    }
  }

  @Override
  public CredentialStore credentials() {
    return links.credentials();
  }

  @Override
  public AccessServices accessServices() {
    return ServerAssembly.accessServices(links.credentials());
  }

  @Override
  public void start(Configuration configuration, ApiKeyService secrets, Terminal terminal) {
    AdminApiKey.atStart(configuration, secrets, terminal);
    links.maintenance().enableSweeps();
  }

  @Override
  public boolean tryBeginServing(Configuration configuration, ApiKeyService secrets)
      throws CommandException {
    if (replica.isPresent() && !replica.get().tryStart(configuration, secrets, links)) {
      return false;
    }
    try (FileDisk disk = FileDisk.openExisting(directory)) {
      CopyTime.markInService(disk);
    } catch (IOException e) {
      System.getLogger("gotourl.store")
          .log(Level.WARNING, "cannot mark the restored directory as in service: " + e);
    }
    return true;
  }

  @Override
  public Future<Void> restartRequest() {
    return replica.isEmpty()
        ? StorageEngine.super.restartRequest()
        : replica.get().restartRequest();
  }

  @Override
  public boolean isReplicaIncomplete() {
    return replica.isPresent() && replica.get().isIncomplete();
  }

  @Override
  public Certificates certificates(Configuration configuration) throws CommandException {
    return Certificates.of(configuration, links.domains());
  }

  @Override
  public Supplier<ShareSalt> shareSalt() {
    ShareSalt salt = VisitorSetup.salt(directory);
    return () -> salt;
  }

  @Override
  public ServerClicks clicks(Configuration configuration, VisitorFactory visitors)
      throws CommandException {
    EmbeddedClicks clicks =
        ClickSetup.start(configuration, visitors, trustedClock, links.releasedNumbers());
    links.skipNumbersBefore(clicks.linksEnd());
    links.maintenance().purgeClicksIn(clicks);
    return clicks;
  }

  @Override
  public WebhookStore webhookStore() {
    return WebhookFiles.in(directory);
  }

  @Override
  public void prepare(Webhooks webhooks) {
    webhooks.recover();
  }

  @Override
  public LinkCheckStore linkChecks() {
    return new LinkCheckFiles(directory.resolve(OutboundSetup.DIRECTORY));
  }

  @Override
  public boolean tryAcquireCleanup() {
    return true;
  }

  @Override
  public List<Check> checks() {
    List<Check> checks = new ArrayList<>(checks(links.status()));
    AuditSetup.check(audit).ifPresent(checks::add);
    if (replica.isPresent()) {
      checks.add(replica.get().check());
    }
    return checks;
  }

  static List<Check> checks(StoreStatus status) {
    return List.of(saving(status), damage(status));
  }

  private static Check saving(StoreStatus status) {
    SaveLoop.DiskFailure failing = status.failing();
    if (status.hasDied()) {
      return ServerHealth.check(
          SAVING,
          Verdict.FAIL,
          "the save loop stopped because of an internal error; restart the server");
    }
    if (failing == null) {
      return ServerHealth.check(SAVING, Verdict.PASS, "");
    }
    String message =
        "saves have been failing since "
            + Timestamp.of(failing.since())
            + " because of a disk error: "
            + failing.reason();
    return ServerHealth.check(SAVING, Verdict.FAIL, message);
  }

  private static Check damage(StoreStatus status) {
    int found = status.damagesAtStart() + status.damagedFrames();
    String message =
        found == 0 && status.linksInDoubt() == 0
            ? ""
            : ("damaged records found at startup: %d, found since: %d, links unavailable as "
                    + "a result: at least %d; run \"goto verify\" for details")
                .formatted(status.damagesAtStart(), status.damagedFrames(), status.linksInDoubt());
    return new Check(
        DAMAGE,
        message.isEmpty() ? Verdict.PASS : Verdict.WARN,
        message,
        new Observed(found, "frames"),
        Instant.now());
  }

  @Override
  public List<Finding> findings() {
    return Stream.concat(
            Stream.of(HealthMessages.sync(links.syncNanos().medianBound())),
            replica.stream().flatMap(ReplicaSetup::findings))
        .toList();
  }

  @Override
  public void measure(Metrics metrics) {
    links.measure(metrics);
    if (replica.isPresent()) {
      replica.get().measure(metrics);
    }
  }

  @Override
  public void close() {
    try (ReplicaSetup _ = replica.orElse(null);
        links;
        auditFiles) {
      audit.close();
    }
  }
}
