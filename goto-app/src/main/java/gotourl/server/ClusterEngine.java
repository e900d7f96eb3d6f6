package gotourl.server;

import gotourl.access.AccessServices;
import gotourl.access.ApiKeyService;
import gotourl.access.CredentialStore;
import gotourl.api.server.ServerReport.Finding;
import gotourl.audit.AuditLog;
import gotourl.config.ClusterSettings;
import gotourl.config.Configuration;
import gotourl.config.LastSettings;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.http.handler.Health.Check;
import gotourl.journal.TrustedClock;
import gotourl.link.LinkCheckStore;
import gotourl.link.LinkStore;
import gotourl.link.UnreachableException;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.Ranking;
import gotourl.metrics.Metrics;
import gotourl.store.cassandra.CassandraLinkChecks;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.ClusterJoin.Step;
import gotourl.store.cassandra.MigrationStage;
import gotourl.store.cassandra.ServerSettings;
import gotourl.store.cassandra.click.CassandraClicks;
import gotourl.store.cassandra.click.ClusterClicks;
import gotourl.store.cassandra.job.CassandraJobs;
import gotourl.store.cassandra.job.ClusterJobs;
import gotourl.store.cassandra.ranking.ClusterRanking;
import gotourl.store.cassandra.ranking.ReportWarmup;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.Lease;
import gotourl.store.cassandra.webhook.CassandraWebhooks;
import gotourl.store.clicks.ServerClicks;
import gotourl.store.embedded.Retention;
import gotourl.transfer.JobFiles;
import gotourl.transfer.Jobs;
import gotourl.visitor.ShareSalt;
import gotourl.visitor.VisitorFactory;
import gotourl.webhook.WebhookStore;
import gotourl.webhook.Webhooks;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The engine that stores links in a Cassandra cluster. The data directory holds only this server's
 * own data.
 */
final class ClusterEngine implements StorageEngine {

  /** How long a server holds the lease for an hourly task. It ends before the next run. */
  private static final Duration HOURLY_LEASE = Duration.ofMinutes(50);

  /** The largest share of the heap that the cache may use. Requests need the rest. */
  private static final double MAX_HEAP_SHARE = 0.75;

  private static final int MEGABYTE = 1 << 20;

  /** For how many request timeouts the start waits for the cluster before it goes on without. */
  private static final int START_TIMEOUTS = 4;

  private final Configuration configuration;
  private final ClusterAddress address;
  private final ClusterDirectory directory;
  private final CassandraStore store;
  private final RestoreGuard guard;
  private final MigrationStage migration;
  private final CassandraClicks clicks;
  private final AuditLog audit;
  private final TrustedClock trustedClock;
  private final AggregateCleanup aggregateCleanup = new AggregateCleanup(this::cleanUpAggregates);

  /** The membership of a server that has been started. A command has none. */
  private volatile @Nullable ClusterMembership membership;

  /** The click store of a server that counts clicks. */
  private volatile @Nullable ClusterClicks reports;

  private ClusterEngine(
      Configuration configuration,
      ClusterAddress address,
      ClusterDirectory directory,
      CassandraStore store)
      throws CommandException {
    this.configuration = configuration;
    this.address = address;
    this.directory = directory;
    this.store = store;
    this.guard = new RestoreGuard(directory, address.keyspace(), store);
    this.migration = new MigrationStage(store);
    this.trustedClock = TrustedClock.of(configuration.store().directory());
    this.clicks = store.clicks(configuration.clicks().fullDays(), trustedClock::estimate);
    this.audit =
        AuditSetup.log(
            configuration, store.access().auditEvents(configuration.audit().retention()));
  }

  /** Opens the engine for a command, which fails if the cluster is unreachable. */
  static ClusterEngine open(Configuration configuration, ClusterSettings cluster)
      throws CommandException {
    ClusterEngine engine = create(configuration, cluster, false);
    try {
      engine.store.join().attempt(engine::checkKeyspace, Step.NONE);
      return engine;
    } catch (ClusterException e) {
      engine.close();
      throw new CommandException(String.valueOf(e.getMessage()), e);
    } catch (UnreachableException e) {
      engine.close();
      throw new CommandException(cluster.address() + ": " + e.getMessage(), e);
    } catch (RuntimeException e) {
      engine.close();
      throw e;
    }
  }

  /** Opens the engine for a server, without contacting the cluster before {@link #start}. */
  static ClusterEngine openForServer(Configuration configuration, ClusterSettings cluster)
      throws CommandException {
    return create(configuration, cluster, configuration.isRedirectOnly());
  }

  private static ClusterEngine create(
      Configuration configuration, ClusterSettings cluster, boolean isRedirectOnly)
      throws CommandException {
    requireHeap(cluster.cacheBytes());
    Retention retention = configuration.store().retention();
    CassandraStore.Options options =
        new CassandraStore.Options(
            cluster.address(),
            cluster.cacheTtl(),
            cluster.cacheBytes(),
            retention.age(),
            retention.versions(),
            cluster.visitLease());
    ClusterDirectory directory = ClusterDirectory.open(configuration.store().directory());
    try {
      directory.rejectOtherKeyspace(cluster.address().keyspace());
      return new ClusterEngine(
          configuration,
          cluster.address(),
          directory,
          CassandraStore.unconnected(options, isRedirectOnly));
    } catch (CommandException | RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  /** Checks that the keyspace suits this server and was not restored from a snapshot. */
  private void checkKeyspace() throws ClusterException {
    try {
      directory.bindTo(address.keyspace());
    } catch (CommandException e) {
      throw new ClusterException(String.valueOf(e.getMessage()), e);
    }
    if (configuration.store().foldsCase() && !store.domain().foldsCase()) {
      throw new ClusterException(
          address
              + " was created with case-sensitive short codes, which cannot be changed; remove "
              + "-case-insensitive");
    }
    guard.check();
  }

  private static void requireHeap(long cacheBytes) throws CommandException {
    long heap = Runtime.getRuntime().maxMemory();
    if (cacheBytes > heap * MAX_HEAP_SHARE) {
      throw new CommandException(
          ("-cache-size: %d MB is too large for a heap of %d MB; lower it, or set "
                  + "GOTO_JAVA_OPTS=-Xmx%dm")
              .formatted(cacheBytes / MEGABYTE, heap / MEGABYTE, 2 * cacheBytes / MEGABYTE));
    }
  }

  @Override
  public LinkStore links() {
    return store;
  }

  @Override
  public CredentialStore credentials() {
    return store.access().credentials();
  }

  @Override
  public AuditLog audit() {
    return audit;
  }

  @Override
  public AccessServices accessServices() {
    return store.access().services();
  }

  @Override
  public void start(Configuration settings, ApiKeyService secrets, Terminal terminal)
      throws CommandException {
    Step beforeApi =
        () -> {
          clicks.salts().refresh();
          if (!settings.isRedirectOnly()) {
            migration.noteServer();
            ServerSettings.save(store.session(), LastSettings.of(settings.audit()));
            store
                .access()
                .runAtStart(
                    () -> AdminApiKey.isOutdated(settings, secrets),
                    () -> AdminApiKey.atStartInCluster(settings, secrets, terminal));
          }
        };
    ClusterMembership started =
        new ClusterMembership(
            () -> store.join().attempt(this::checkKeyspace, beforeApi),
            store.fallback(settings.store().directory()));
    membership = started;
    started.start(address.timeout().multipliedBy(START_TIMEOUTS));
    aggregateCleanup.start();
  }

  @Override
  public Certificates certificates(Configuration configuration) throws CommandException {
    return Certificates.of(configuration, store.domains(), store.access());
  }

  @Override
  public Supplier<ShareSalt> shareSalt() {
    return store::shareSalt;
  }

  @Override
  public ServerClicks clicks(Configuration configuration, VisitorFactory visitors) {
    ClusterClicks started =
        ClusterClickSetup.start(configuration, visitors, clicks, store, this::recordUse);
    reports = started;
    return started;
  }

  private void recordUse() {
    guard.checkIfDue();
    if (!configuration.isRedirectOnly()) {
      migration.noteRunningServer();
    }
  }

  @Override
  public WebhookStore webhookStore() {
    return new CassandraWebhooks(store.session());
  }

  @Override
  public void prepare(Webhooks webhooks) {
    store.watchDocuments(webhooks::refresh);
  }

  @Override
  public LinkCheckStore linkChecks() {
    return new CassandraLinkChecks(store.session(), System::nanoTime);
  }

  @Override
  public Ranking ranking(LinkClicks totals) {
    return new ClusterRanking(totals, System::nanoTime);
  }

  @Override
  public Jobs jobs(Path files) {
    return ClusterJobs.start(
        new JobFiles(files, links()), new CassandraJobs(store.session()), InstantSource.system());
  }

  @Override
  public TrustedClock trustedClock() {
    return trustedClock;
  }

  @Override
  public boolean tryAcquireCleanup() {
    return tryAcquire("clean-up");
  }

  private boolean tryAcquire(String task) {
    return !configuration.isRedirectOnly()
        && store.hasJoined()
        && new Lease(store.session(), task, HOURLY_LEASE).tryAcquire();
  }

  private void cleanUpAggregates() {
    if (tryAcquire("clean-up-clicks")) {
      clicks.cleanUp();
      Optional.ofNullable(reports).ifPresent(ClusterClicks::completeAbandonedImport);
      Optional.ofNullable(reports).ifPresent(each -> ReportWarmup.run(each, Instant.now()));
    }
  }

  @Override
  public List<Check> checks() {
    Optional<String> problem = Optional.ofNullable(membership).flatMap(ClusterMembership::problem);
    List<Check> checks = new ArrayList<>(ClusterChecks.of(store.status(), problem));
    store.clockOffset().map(ClusterChecks::clock).ifPresent(checks::add);
    store.durability().map(ClusterChecks::durability).ifPresent(checks::add);
    AuditSetup.check(audit).ifPresent(checks::add);
    return checks;
  }

  @Override
  public List<Finding> findings() {
    return List.of();
  }

  @Override
  public void measure(Metrics metrics) {
    store.measure(metrics);
  }

  @Override
  public void close() {
    ClusterMembership started = membership;
    try (directory;
        store;
        aggregateCleanup;
        audit) {
      if (started != null) {
        started.close();
      }
    }
  }
}
