package gotourl.cli.data;

import gotourl.cli.output.ResultPrinter;
import gotourl.config.ClusterSettings;
import gotourl.config.Configuration;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.DataUpgrade;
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
    Rebuilt rebuilt = rebuild(configuration, cluster, terminal);
    upgrade(configuration, cluster, rebuilt, terminal);
    for (String name : rebuilt.lostDomains()) {
      terminal.printError(
          "warning: the snapshot lacks the domain of some links, which are now on "
              + name
              + "; add their domain again, and move them there");
    }
    if (!rebuilt.isCounted()) {
      terminal.printError(
          "warning: lists and totals may be wrong, because servers are running; stop them, and"
              + " run \"goto cluster restored\" again");
    }
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("keyspace", cluster.address().keyspace());
    result.put("links", rebuilt.links());
    result.put("rebuildComplete", rebuilt.isCounted());
    printer.print(
        result,
        cluster.address()
            + ": new short codes will be generated from an unused range, and any webhooks are paused");
    printer.note("rebuilt the indexes of " + Plural.of(rebuilt.links(), "link"));
  }

  private static Rebuilt rebuild(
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

  /** Upgrades an older snapshot. */
  private static void upgrade(
      Configuration configuration, ClusterSettings cluster, Rebuilt rebuilt, Terminal terminal)
      throws ClusterException, CommandException {
    try (CassandraStore store =
        ClusterConnection.store(configuration, cluster, CassandraStore::openForUpgrade)) {
      DataUpgrade upgrade = store.upgrade();
      IndexingProgress progress = new IndexingProgress(terminal);
      var _ = rebuilt.needsUpgrade() ? upgrade.repeat(progress) : upgrade.run(progress);
    }
  }
}
