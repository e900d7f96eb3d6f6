package gotourl.cli.data;

import gotourl.concurrent.Retry;
import gotourl.config.ClusterSettings;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.ServerSettings;
import gotourl.store.cassandra.click.CassandraClicks;
import gotourl.store.cassandra.click.ClusterClicks;
import gotourl.store.cassandra.migration.ClusterRetry;
import gotourl.store.cassandra.ranking.LinkGroups;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.embedded.Retention;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;

/** A direct connection to a cluster's links and clicks, for commands that run without a server. */
record ClusterConnection(CassandraStore store, ClusterClicks clicks) implements AutoCloseable {

  /** The cache is small because a command reads most links only once. */
  private static final long CACHE_BYTES = 1 << 22;

  /** Connects to the cluster. {@code temporary} is an empty directory for buffering clicks. */
  static ClusterConnection open(
      Configuration configuration, ClusterSettings cluster, Path temporary)
      throws CommandException {
    CassandraStore store = store(configuration, cluster, CassandraStore::open);
    CassandraClicks shared =
        store.clicks(configuration.clicks().fullDays(), InstantSource.system());
    ClusterClicks clicks =
        ClusterClicks.open(
            temporary,
            shared.blocks(),
            shared.sums(),
            new ClusterClicks.Options(
                OfflineClicks.FULL_DAYS,
                OfflineClicks::refuse,
                new LinkGroups(store, store::groupsOf, store::regroupings, System::nanoTime)::of,
                InstantSource.system()));
    clicks.start(() -> {});
    return new ClusterConnection(store, clicks);
  }

  interface Opener {
    CassandraStore open(CassandraStore.Options options) throws ClusterException;
  }

  /** Connects to the links only. */
  static CassandraStore store(Configuration configuration, ClusterSettings cluster, Opener opener)
      throws CommandException {
    CassandraStore.Options options =
        new CassandraStore.Options(
            cluster.address(),
            cluster.cacheTtl(),
            CACHE_BYTES,
            configuration.store().retention().age(),
            Retention.FOREVER.versions(), // The next edit on a server drops surplus versions.
            cluster.visitLease());
    return connect(cluster, () -> opener.open(options));
  }

  static Map<String, String> serverSettings(ClusterSettings cluster) throws CommandException {
    return connect(cluster, () -> ServerSettings.read(cluster.address()));
  }

  private static <T> T connect(ClusterSettings cluster, Retry.Call<T, ClusterException> attempt)
      throws CommandException {
    try {
      return ClusterRetry.call(() -> {
        try {
          return attempt.call();
        } catch (ClusterException e) {
          if (e.getCause() instanceof UnreachableException silent) {
            throw silent;
          }
          throw new IOException(e.getMessage(), e);
        }
      });
    } catch (UnreachableException e) {
      throw CommandException.temporary(cluster.address() + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public void close() {
    try (store) {
      clicks.close();
    }
  }
}
