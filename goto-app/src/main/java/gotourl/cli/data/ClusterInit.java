package gotourl.cli.data;

import gotourl.cli.output.ResultPrinter;
import gotourl.config.ClusterSettings;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.journal.SyncPolicy;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.CommitLogCheck;
import gotourl.store.cassandra.DataUpgrade.Completed;
import gotourl.store.cassandra.DataUpgrade.NotNeeded;
import gotourl.store.cassandra.DataUpgrade.Outcome;
import gotourl.store.cassandra.Durability;
import gotourl.store.cassandra.Schema;
import gotourl.store.cassandra.Schema.InitResult;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.text.Plural;
import java.util.LinkedHashMap;
import java.util.Map;

/** {@code goto cluster init}: creates or upgrades a keyspace, and reports its durability. */
final class ClusterInit {

  private ClusterInit() {}

  static void run(Configuration configuration, ClusterSettings cluster, ResultPrinter printer)
      throws ClusterException, CommandException {
    if (configuration.store().sync() != SyncPolicy.NEVER) {
      CommitLogCheck.requireSyncedForNew(cluster.address());
    }
    InitResult tables = Schema.init(cluster.address(), configuration.store().foldsCase());
    Outcome upgrade =
        tables.needsUpgrade()
            ? upgrade(configuration, cluster, printer.terminal())
            : new NotNeeded();
    Durability durability = tables.durability();
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("keyspace", cluster.address().keyspace());
    result.put("copies", tables.replicas());
    result.put("versionBefore", tables.before());
    result.put("version", tables.now());
    result.put("durable", durability.isSafe());
    result.put("durability", durability.message());
    printer.print(result, cluster.address() + ": " + describe(tables, upgrade));
    printer.note((durability.isSafe() ? "" : "warning: ") + durability.message());
  }

  private static Outcome upgrade(
      Configuration configuration, ClusterSettings cluster, Terminal terminal)
      throws ClusterException, CommandException {
    try (CassandraStore store =
        ClusterConnection.store(configuration, cluster, CassandraStore::openForUpgrade)) {
      return store.upgrade().run(new IndexingProgress(terminal));
    }
  }

  private static String describe(InitResult tables, Outcome upgrade) {
    String changed = tables.before() == tables.now() ? "" : describe(tables) + "; ";
    return switch (upgrade) {
      case NotNeeded _ -> describe(tables);
      case Completed(long links) ->
          changed
              + "completed the upgrade"
              + (links == 0 ? "" : " and indexed " + Plural.of(links, "link"));
    };
  }

  private static String describe(InitResult tables) {
    if (tables.replicas() > 0) {
      return "created the keyspace (replication factor %d) and the tables"
          .formatted(tables.replicas());
    }
    if (tables.before() == tables.now()) {
      return "the tables are already up to date";
    }
    return tables.before() == 0
        ? "created the tables"
        : "upgraded the tables from version " + tables.before() + " to " + tables.now();
  }
}
