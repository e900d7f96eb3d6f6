package gotourl.server;

import gotourl.access.ApiKeyService;
import gotourl.api.server.ServerReport.Finding;
import gotourl.config.Configuration;
import gotourl.config.ReplicaSettings;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.http.handler.Health.Check;
import gotourl.http.handler.Health.Observed;
import gotourl.http.handler.Health.Verdict;
import gotourl.json.Timestamp;
import gotourl.link.DocumentStore;
import gotourl.link.LinkStore;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.replica.BucketAccess;
import gotourl.replica.DamagedObjectException;
import gotourl.replica.Replica;
import gotourl.replica.ReplicaLocation;
import gotourl.replica.ReplicaStart;
import gotourl.replica.Replicator;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.StoreBackup;
import gotourl.text.Plural;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects a data directory to its replica, and the replica to the server's monitoring. */
public final class ReplicaSetup implements AutoCloseable {

  static final String CHECK = "copies:replica";

  private static final Logger LOG = System.getLogger("gotourl.cli");

  /** The lag from which the health check warns, as it does for a standby. */
  private static final Duration MAX_LAG = Duration.ofMinutes(1);

  /** How long compaction waits for the replica, since compacted segments cannot be compared. */
  private static final Duration MAX_COMPACTION_DELAY = Duration.ofHours(1);

  private static final String SAME_DEVICE =
      "on the same device as the data directory, so one failure can destroy both; check that its disk is mounted";

  static final String BUT_SAME_DEVICE = ", but " + SAME_DEVICE;

  private final Path data;
  private final Replica replica;
  private final int days;
  private final ReplicaStart start;
  private @Nullable Replicator replicator;
  private volatile boolean sharesDevice;

  private ReplicaSetup(Path data, Replica replica, int days) throws IOException {
    this.start = ReplicaStart.prepare(data, replica);
    this.data = data;
    this.replica = replica;
    this.days = days;
  }

  /** Prepares access to a replica with the configured key and credentials. */
  public static Replica open(Configuration configuration, ReplicaLocation location)
      throws IOException {
    ReplicaSettings settings = configuration.replica();
    return Replica.open(location, settings.key(), () -> access(settings));
  }

  private static BucketAccess access(ReplicaSettings settings) throws IOException {
    Optional<URI> endpoint = settings.effectiveEndpoint();
    try {
      String scheme = endpoint.map(URI::getScheme).orElse("https");
      return new BucketAccess(endpoint, settings.variables(), SystemTrustStore.forScheme(scheme));
    } catch (CommandException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Returns how many days a command lets a replica keep its states. Without {@code -replica-days},
   * that is the number which the directory's server used last, or the maximum if it is masked.
   */
  public static int daysForCommand(Configuration configuration, Path data) throws IOException {
    boolean isGiven =
        configuration.settings().stream().anyMatch(each -> each.setting() == Setting.REPLICA_DAYS);
    return Optional.ofNullable(SettingsAudit.lastValues(data).get(Setting.REPLICA_DAYS.key()))
        .filter(_ -> !isGiven)
        .map(days -> days.matches("[0-9]{1,3}") ? Integer.parseInt(days) : ReplicaSettings.MAX_DAYS)
        .orElse(configuration.replica().days());
  }

  /** Downloads what the data directory lacks. Call it before the directory is opened. */
  static ReplicaSetup prepare(Configuration configuration, ReplicaLocation location)
      throws CommandException {
    Path data = DataDirectory.requireLinks(configuration);
    DataDirectory.requireNotFile(data);
    if (location instanceof ReplicaLocation.Directory(Path path)
        && path.startsWith(data.toAbsolutePath().normalize())) {
      throw CommandException.usageError(
          "-replica: " + path + " is inside the data directory; use another disk");
    }
    Replica replica = null;
    try {
      replica = open(configuration, location);
      return new ReplicaSetup(data, replica, configuration.replica().days());
    } catch (IOException e) {
      try (Replica _ = replica) {
        throw failure(location, e);
      }
    }
  }

  /** Returns the error for a replica that cannot be read or written. */
  public static CommandException failure(ReplicaLocation location, IOException e) {
    return new CommandException(
        "cannot use the replica "
            + location
            + ": "
            + Replica.reason(e)
            + (e instanceof DamagedObjectException damage ? "; " + damage.advice(location) : ""),
        e);
  }

  /** Prepares the monitoring. Call it once the data directory is open. */
  void attach(EmbeddedStore store, InstantSource trusted) throws CommandException {
    try {
      Replicator opened = Replicator.open(data, replica, days, trusted);
      replicator = opened;
      long deadline = System.nanoTime() + MAX_COMPACTION_DELAY.toNanos();
      store
          .maintenance()
          .postponeCompactionWhile(() -> opened.isUndecided() && System.nanoTime() - deadline < 0);
    } catch (IOException e) {
      throw failure(replica.location(), e);
    }
  }

  /** See {@link StorageEngine#tryBeginServing}. */
  boolean tryStart(Configuration configuration, ApiKeyService secrets, EmbeddedStore store)
      throws CommandException {
    Runnable superseded =
        () -> {
          store.refuseVisits();
          LOG.log(Level.ERROR, takeover());
        };
    try {
      if (!replicator().tryStart(start, store::refuseChanges, superseded)) {
        return false;
      }
    } catch (IOException e) {
      throw failure(replica.location(), e);
    }
    sharesDevice = replica.location().sharesDeviceWith(data);
    if (sharesDevice) {
      LOG.log(Level.WARNING, "the replica " + replica.location() + " is " + SAME_DEVICE);
    }
    finishRestore(configuration, secrets, store);
    return true;
  }

  Future<Void> restartRequest() {
    return replicator().restartRequest();
  }

  boolean isIncomplete() {
    return replicator().isIncomplete();
  }

  private String takeover() {
    return "another server has taken over the replica "
        + replica.location()
        + ", or this data directory is an older snapshot, so this server only redirects and accepts no changes; "
        + start.advice();
  }

  /** Gives local commands a key after a restore, and logs what else the operator must know. */
  private void finishRestore(Configuration configuration, ApiKeyService secrets, LinkStore links) {
    if (!replicator().wasRestored()) {
      return;
    }
    List<String> notes = new ArrayList<>();
    notes.add(
        "changes after "
            + StoreBackup.journalTimeOf(data).map(Timestamp::of).orElse("its last upload")
            + " are not in it, so repeat any that were made, above all revocations");
    long webhooks = links.documents().withPrefix(DocumentStore.WEBHOOK_PREFIX).size();
    if (webhooks > 0) {
      notes.add(
          Plural.of(webhooks, "webhook is", "webhooks are")
              + " paused until you run \"goto webhooks enable\"");
    }
    if (configuration.adminSecret().isEmpty()) {
      AdminApiKey.forLocalCommands(data, secrets).ifPresent(notes::add);
    }
    if (configuration.shortener().sequential()) {
      notes.add("sequential codes continue with seven characters");
    }
    notes.add("earlier jobs cannot be undone");
    LOG.log(
        Level.WARNING,
        "restored "
            + Plural.of(links.size(), "link")
            + " from "
            + replica.location()
            + ": "
            + String.join("; ", notes));
    try {
      replicator().acknowledgeRestore();
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot record the restore: " + Replica.reason(e));
    }
  }

  /** Fails only if changes are rejected, and that may not end without an operator. */
  Check check() {
    Replicator.Status status = replicator().status();
    String name = replica.location().toString();
    Verdict verdict = Verdict.WARN;
    String message;
    if (status.isSuperseded()) {
      verdict = Verdict.FAIL;
      message = takeover();
    } else if (status.isCatchingUp()) {
      verdict = status.problems().isEmpty() ? Verdict.WARN : Verdict.FAIL;
      message =
          "changes are rejected until this server has caught up with the replica "
              + name
              + (status.problems().isEmpty() ? "" : ": " + String.join("; ", status.problems()));
    } else if (!status.problems().isEmpty()) {
      message =
          "the replica "
              + name
              + " needs attention"
              + (status.lag().toSeconds() < 2 ? "" : " (" + behind(status) + ")")
              + ": "
              + String.join("; ", status.problems());
    } else if (status.isUnfinished()) {
      message = "the replica " + name + " cannot be restored until its first upload has finished";
    } else {
      verdict = status.lag().compareTo(MAX_LAG) > 0 ? Verdict.WARN : Verdict.PASS;
      message =
          "the replica "
              + name
              + " is "
              + (status.lag().toSeconds() < 2 ? "up to date" : behind(status))
              + (sharesDevice ? BUT_SAME_DEVICE : "");
    }
    return new Check(
        CHECK, verdict, message, new Observed(status.lag().toSeconds(), "seconds"), Instant.now());
  }

  /** Warns admins of a replica that cannot outlast the data's disk. Monitors get no alert. */
  Stream<Finding> findings() {
    return sharesDevice
        ? Stream.of(HealthMessages.warning("replica-disk", "the replica is " + SAME_DEVICE))
        : Stream.empty();
  }

  private static String behind(Replicator.Status status) {
    Duration lag = status.lag();
    return (lag.toMinutes() < 2
            ? Plural.of(lag.toSeconds(), "second")
            : Plural.of(lag.toMinutes(), "minute"))
        + " behind";
  }

  void measure(Metrics metrics) {
    Replicator running = replicator();
    metrics.read(Metric.REPLICA_LAG, () -> running.status().lag().toMillis() / 1e3);
    metrics.read(Metric.REPLICA_FAILING, () -> running.status().problems().isEmpty() ? 0 : 1);
    metrics.read(Metric.REPLICA_SUPERSEDED, () -> running.status().isSuperseded() ? 1 : 0);
  }

  private Replicator replicator() {
    return Objects.requireNonNull(replicator, "not started");
  }

  /** Uploads the rest, or catches up with the replica. Close the stores first. */
  @Override
  public void close() {
    try (replica) {
      if (replicator != null) {
        replicator.close();
      }
    } catch (IOException e) {
      if (restartRequest().isDone()) {
        throw new UncheckedIOException(
            "cannot restore " + data + " from " + replica.location() + ": " + Replica.reason(e), e);
      }
      LOG.log(Level.WARNING, "cannot close the replica: " + Replica.reason(e));
    }
  }
}
