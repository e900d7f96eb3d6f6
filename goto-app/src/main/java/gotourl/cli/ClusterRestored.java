package gotourl.cli;

import gotourl.config.ClusterSettings;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.DataUpgrade;
import gotourl.store.cassandra.IndexRebuild;
import gotourl.store.cassandra.IndexRebuild.Rebuilt;
import gotourl.store.cassandra.Schema;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.text.Plural;
import java.util.LinkedHashMap;
import java.util.Map;

/** {@code goto cluster restored}: prepares a keyspace that was restored from a snapshot. */
final class ClusterRestored {

  private ClusterRestored() {}

  static void run(Configuration configuration, ClusterSettings cluster, ResultPrinter printer)
      throws ClusterException, CommandException {
    Schema.markRestored(cluster.address());
    Terminal terminal = printer.terminal();
    long links = 0;
    boolean isComplete = false;
    if (rebuild(configuration, cluster, terminal) instanceof Rebuilt rebuilt) {
      links = rebuilt.links();
      boolean isUpgraded = !rebuilt.needsUpgrade() || tryUpgrade(configuration, cluster, terminal);
      isComplete = rebuilt.isCounted() && isUpgraded;
      for (String name : rebuilt.lostDomains()) {
        terminal.printError(
            "warning: the snapshot lacks the domain of some links, which are now on "
                + name
                + "; add their domain again, and move them there");
      }
    }
    if (!isComplete) {
      terminal.printError(
          "warning: lists and totals may be wrong, because servers are running; stop them, and"
              + " run \"goto cluster restored\" again");
    }
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("keyspace", cluster.address().keyspace());
    result.put("links", links);
    result.put("rebuildComplete", isComplete);
    printer.print(
        result,
        cluster.address()
            + ": new short codes will be generated from an unused range, and any webhooks are paused");
    printer.note("rebuilt the indexes of " + Plural.of(links, "link"));
  }

  private static IndexRebuild.Outcome rebuild(
      Configuration configuration, ClusterSettings cluster, Terminal terminal)
      throws CommandException {
    try (CassandraStore store =
        ClusterConnection.store(configuration, cluster, CassandraStore::openWithoutCounters)) {
      return store.rebuild().run(new IndexingProgress(terminal));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommandException.temporary(
          "the rebuild was interrupted; run \"goto cluster restored\" again", e);
    }
  }

  private static boolean tryUpgrade(
      Configuration configuration, ClusterSettings cluster, Terminal terminal)
      throws CommandException {
    try (CassandraStore store = ClusterConnection.store(configuration, cluster)) {
      return store.upgrade().repeat(new IndexingProgress(terminal))
          instanceof DataUpgrade.Completed;
    }
  }
}
