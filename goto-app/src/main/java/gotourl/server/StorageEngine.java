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
import gotourl.journal.TrustedClock;
import gotourl.link.LinkCheckStore;
import gotourl.link.LinkStore;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.Ranking;
import gotourl.metrics.Metrics;
import gotourl.store.clicks.ServerClicks;
import gotourl.store.embedded.Retention;
import gotourl.transfer.JobFiles;
import gotourl.transfer.Jobs;
import gotourl.visitor.ShareSalt;
import gotourl.visitor.VisitorFactory;
import gotourl.webhook.WebhookStore;
import gotourl.webhook.Webhooks;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * A storage backend for links, credentials and clicks, with its health checks. The rest of the
 * server depends only on this interface and on the interfaces that its methods return.
 */
public interface StorageEngine extends AutoCloseable {

  /** Opens the configured engine for a command, and locks the data directory. */
  static StorageEngine open(Configuration configuration) throws CommandException {
    return configuration.cluster().isPresent()
        ? ClusterEngine.open(configuration, configuration.cluster().get())
        : EmbeddedEngine.open(configuration, Retention.FOREVER);
  }

  /** Like {@link #open}, but a cluster need not be reachable. Call {@link #start} next. */
  static StorageEngine openForServer(Configuration configuration) throws CommandException {
    return configuration.cluster().isPresent()
        ? ClusterEngine.openForServer(configuration, configuration.cluster().get())
        : EmbeddedEngine.openForServer(configuration);
  }

  LinkStore links();

  CredentialStore credentials();

  AuditLog audit();

  /** Returns the time that every deletion of old data must use. */
  TrustedClock trustedClock();

  /** Creates the services for API keys, users and browser sessions. Call it only once. */
  AccessServices accessServices();

  /**
   * Prepares the engine for serving requests, and creates an admin secret if none exists. If a
   * cluster is unreachable, this continues in the background.
   */
  void start(Configuration configuration, ApiKeyService secrets, Terminal terminal)
      throws CommandException;

  /**
   * Takes the steps of a start that cannot be undone. Call it after all steps that can fail.
   *
   * @return false if the data has changed elsewhere, so that the engine must be opened again
   */
  default boolean tryBeginServing(Configuration configuration, ApiKeyService secrets)
      throws CommandException {
    return true;
  }

  /** Completes if the engine must be closed and opened again to serve newer data. */
  default Future<Void> restartRequest() {
    return new CompletableFuture<>();
  }

  /** Returns whether closing the engine has left its replica without some of the data. */
  default boolean isReplicaIncomplete() {
    return false;
  }

  /** Loads the stored certificates without ordering new ones. */
  Certificates certificates(Configuration configuration) throws CommandException;

  /** Returns the salt that assigns visitors to the variants of a traffic split. */
  Supplier<ShareSalt> shareSalt();

  /** Opens the click store and starts recording. Call it only once. */
  ServerClicks clicks(Configuration configuration, VisitorFactory visitors) throws CommandException;

  default Ranking ranking(LinkClicks totals) {
    return Ranking.exact(totals);
  }

  /** Opens the store for the results of link checks. Call it only once, and close the store. */
  LinkCheckStore linkChecks();

  /** Opens the store for webhook events. Call it only once, and close the store. Never blocks. */
  WebhookStore webhookStore();

  /** Prepares the webhooks before the server accepts requests. May block. */
  void prepare(Webhooks webhooks);

  /** Opens the registry of jobs, whose local files are in {@code directory}. Call it only once. */
  default Jobs jobs(Path directory) {
    return new Jobs(new JobFiles(directory, links()), InstantSource.system());
  }

  /** Returns whether this server should run the coming hour's cleanup. May block. */
  boolean tryAcquireCleanup();

  /** Runs the engine's health checks. May block. */
  List<Check> checks();

  /** Returns additional findings for the server report that {@link #checks} does not cover. */
  List<Finding> findings();

  void measure(Metrics metrics);

  @Override
  void close();
}
