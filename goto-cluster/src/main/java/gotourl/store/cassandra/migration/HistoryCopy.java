package gotourl.store.cassandra.migration;

import static gotourl.concurrent.Blocking.await;

import gotourl.click.LinkNumbers;
import gotourl.concurrent.BatchRunner;
import gotourl.link.Link;
import gotourl.store.cassandra.LinkReplica;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.store.embedded.Retention;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/**
 * Copies the earlier versions of links, after the links themselves. A version expires when it would
 * have in the source, which counts from the link's last change. An instance serves one pass.
 */
public final class HistoryCopy {

  private final EmbeddedStore source;
  private final LinkCopy links;
  private final LinkReplica replica;
  private final Retention retention;
  private final LinkNumbers.Builder numbers = new LinkNumbers.Builder();

  public HistoryCopy(
      EmbeddedStore source, LinkCopy links, LinkReplica replica, Retention retention) {
    this.source = source;
    this.links = links;
    this.replica = replica;
    this.retention = retention;
  }

  /** Selects the versions of a code's record, and those under its deleted previous codes. */
  public void add(Link record) {
    if (record.version() > 1 && retention.versions() > 0 && lifetime(record).isPositive()) {
      numbers.add(record.number());
      record.lineage().deletedCodes().forEach(numbers::add);
    }
  }

  /** Copies those of the selected versions that the cluster lacks. */
  public void run() throws IOException {
    LinkNumbers selected = numbers.build();
    if (selected.size() == 0) {
      return;
    }
    try (BatchRunner copies = new BatchRunner(LinkCopy.MAX_COPIES)) {
      source.scanVersions(
          selected::has,
          version ->
              await(source.findClicked(version.number()))
                  .filter(record -> isKept(version, record))
                  .ifPresent(record -> copies.run(() -> copy(version, record))));
      copies.finishAll();
    }
  }

  private boolean isKept(Link version, Link record) {
    int behind = record.version() - version.version();
    return behind > 0 && behind <= retention.versions() && !links.isLeftOut(record.number());
  }

  private void copy(Link version, Link record) {
    Link inCluster = links.toTarget(version);
    var _ = ClusterRetry.save(() -> replica.copyVersion(inCluster, record, lifetime(record)));
  }

  private Duration lifetime(Link record) {
    Duration passed = Duration.between(record.changed(), Instant.now());
    return passed.isNegative() ? retention.age() : retention.age().minus(passed);
  }
}
