package gotourl.cli.data;

import gotourl.access.CredentialStore;
import gotourl.audit.AuditParty;
import gotourl.audit.AuditStore;
import gotourl.audit.AuditTrail;
import gotourl.click.ClickStore;
import gotourl.config.ClusterSettings;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.link.LinkStore;
import gotourl.server.AuditSetup;
import gotourl.server.DataDirectory;
import gotourl.store.audit.AuditFiles;
import gotourl.store.cassandra.webhook.CassandraWebhooks;
import gotourl.store.clicks.EmbeddedClicks;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.webhook.WebhookFiles;
import gotourl.webhook.WebhookStore;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The stores for an import or export that runs without a server. They belong either to a locked
 * data directory or to a cluster. Servers may be using the cluster at the same time.
 *
 * @param where a suffix for result messages that names the store
 */
record OfflineData(
    LinkStore store,
    CredentialStore credentials,
    ClickStore clicks,
    AuditTrail audit,
    Supplier<WebhookStore> webhookStore,
    String where,
    Closeable resources)
    implements AutoCloseable {

  interface Closeable extends AutoCloseable {
    @Override
    void close() throws CommandException;
  }

  /** Opens the data for an import. A missing data directory is created, except by a dry run. */
  static OfflineData open(Configuration configuration, boolean isDryRun) throws CommandException {
    if (configuration.cluster().isPresent()) {
      // A cluster has no sweeps, so the import itself must leave out expired events.
      return inCluster(
          configuration,
          events -> AuditSetup.log(configuration, events).by(AuditParty.COMMAND, ""));
    }
    if (!isDryRun) {
      Path directory = configuration.store().directory();
      return forImport(
          configuration, DataDirectory.open(configuration, false), directory, () -> {});
    }
    if (!DataDirectory.isUnused(configuration)) {
      return forReading(configuration, DataDirectory.open(configuration, true));
    }
    TemporaryDirectory empty = TemporaryDirectory.create("goto-dry-run");
    try {
      EmbeddedStore store = DataDirectory.openStandIn(configuration, empty.path());
      return forImport(configuration, store, empty.path(), empty::close);
    } catch (CommandException | RuntimeException e) {
      empty.close();
      throw e;
    }
  }

  private static OfflineData forImport(
      Configuration configuration, EmbeddedStore store, Path directory, Closeable cleanup)
      throws CommandException {
    try {
      EmbeddedClicks clicks = OfflineClicks.open(directory);
      store.skipNumbersBefore(clicks.linksEnd());
      return inDirectory(configuration, store, clicks, directory, cleanup);
    } catch (CommandException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /** Opens existing data for an export. */
  static OfflineData openExisting(Configuration configuration) throws CommandException {
    if (configuration.cluster().isPresent()) {
      return inCluster(configuration, AuditSetup::forCommand);
    }
    return forReading(configuration, DataDirectory.openExisting(configuration, true));
  }

  private static OfflineData forReading(Configuration configuration, EmbeddedStore store)
      throws CommandException {
    try {
      Path directory = configuration.store().directory();
      return inDirectory(
          configuration, store, OfflineClicks.openForReading(directory), directory, () -> {});
    } catch (CommandException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  private static OfflineData inDirectory(
      Configuration configuration,
      EmbeddedStore store,
      EmbeddedClicks clicks,
      Path directory,
      Closeable cleanup) {
    store.maintenance().stopFillingCaches();
    AuditFiles files = AuditFiles.in(directory);
    return new OfflineData(
        store,
        store.credentials(),
        clicks,
        AuditSetup.forCommand(files),
        () -> WebhookFiles.in(directory),
        DataDirectory.locationSuffix(configuration.store().directory()),
        () -> {
          try (cleanup;
              store;
              files) {
            clicks.close();
          }
        });
  }

  private static OfflineData inCluster(
      Configuration configuration, Function<AuditStore, AuditTrail> trail) throws CommandException {
    ClusterSettings cluster = configuration.cluster().orElseThrow();
    TemporaryDirectory temporary = TemporaryDirectory.create("goto-clicks");
    try {
      ClusterConnection connection =
          ClusterConnection.open(configuration, cluster, temporary.path());
      return new OfflineData(
          connection.store(),
          connection.store().access().credentials(),
          connection.clicks(),
          trail.apply(connection.store().access().auditEvents(configuration.audit().retention())),
          () -> new CassandraWebhooks(connection.store().session()),
          " (in " + cluster.address() + ")",
          () -> {
            try (temporary) {
              connection.close();
            }
          });
    } catch (CommandException | RuntimeException e) {
      temporary.close();
      throw e;
    }
  }

  @Override
  public void close() throws CommandException {
    resources.close();
  }
}
