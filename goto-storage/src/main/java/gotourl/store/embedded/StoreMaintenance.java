package gotourl.store.embedded;

import gotourl.click.ClickStore;
import gotourl.journal.Segments;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.store.embedded.table.LinkTable;
import gotourl.store.embedded.table.StoreTables;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The background work of an embedded store, such as purges, compaction and checkpoints. */
public final class StoreMaintenance {

  private static final Logger LOG = System.getLogger(EmbeddedStore.class.getName());

  private static final Duration PURGE_POLL = Duration.ofMillis(20);

  private final LinkTable links;
  private final Compactor compactor;
  private final Checkpointing checkpointing;
  private final ClickPurgeTask clickPurge;
  private final SecondaryIndexBuilder indexing;
  private final Maintenance.Task compaction = this::compact;
  private final Maintenance maintenance;
  private volatile boolean fillsCaches = true;
  private volatile BooleanSupplier isCompactionPostponed = () -> false;

  StoreMaintenance(
      StoreTables tables,
      Segments segments,
      Compactor compactor,
      Checkpointing checkpointing,
      Maintenance.Task preloading,
      CopyDetectionTask timeline) {
    this.links = tables.links();
    this.compactor = compactor;
    this.checkpointing = checkpointing;
    this.clickPurge = new ClickPurgeTask(links);
    this.indexing = SecondaryIndexBuilder.of(tables);
    this.maintenance =
        new Maintenance(
            List.of(
                segments::closeRetired,
                preloading,
                clickPurge,
                compaction,
                checkpointing,
                links.searchIndex()::shrink,
                links.searchTexts()::shrink,
                this::fillCaches,
                timeline));
  }

  SecondaryIndexBuilder indexing() {
    return indexing;
  }

  void start() {
    maintenance.start("goto-maintenance");
  }

  /**
   * Makes the store erase expired history regularly. Only a server calls this, because a command
   * may have been started without the server's history settings.
   */
  public void enableSweeps() {
    compactor.sweep().enable();
  }

  /** Builds indexes only when they are read, which most commands never do. */
  public void stopFillingCaches() {
    fillsCaches = false;
    links.searchTexts().discard();
  }

  private void fillCaches() {
    if (fillsCaches) {
      links.searchIndex().warmUp();
      indexing.perform();
      links.searchTexts().warmUp(links::byNumber);
    }
  }

  /** Leaves the segments as they are while a condition holds, unless a purge is pending. */
  public void postponeCompactionWhile(BooleanSupplier condition) {
    isCompactionPostponed = condition;
  }

  /** Runs one round, for a store without a maintenance thread. */
  public void maintainOnce() {
    maintenance.maintainOnce();
  }

  /**
   * Declares that the data directory contains click data. Purges then do not complete until {@link
   * #purgeClicksIn} has provided the click store.
   */
  public void expectClicks() {
    clickPurge.expectClicks();
  }

  /** Sets the click store from which the clicks of purged links are deleted. */
  public void purgeClicksIn(ClickStore clicks) {
    clickPurge.deleteFrom(clicks);
  }

  /** Whether frames or clicks of a purged link may still be on disk. */
  public boolean isPurging() {
    return !links.purging().isEmpty() || clickPurge.isWaiting() || compactor.isDropping();
  }

  /**
   * Returns why the pending purges cannot continue: a disk error, or damage that remains after
   * everything else has been erased.
   */
  public Optional<String> purgeObstacle() {
    return maintenance
        .failure(clickPurge)
        .or(() -> maintenance.failure(compaction))
        .or(() -> compactor.purgeObstacle().filter(_ -> !clickPurge.isWaiting()));
  }

  /**
   * Waits until all purges are complete. Returns false if the timeout expires first, or if there is
   * an {@linkplain #purgeObstacle obstacle}.
   */
  public boolean awaitPurged(Duration timeout) throws InterruptedException {
    long begin = System.nanoTime();
    while (isPurging()) {
      if (purgeObstacle().isPresent() || System.nanoTime() - begin > timeout.toNanos()) {
        return false;
      }
      Thread.sleep(PURGE_POLL);
    }
    return true;
  }

  private void compact() throws IOException {
    if (!isCompactionPostponed.getAsBoolean() || isPurging()) {
      compactor.perform(maintenance::rest);
    }
  }

  void writeCheckpoint() {
    try {
      checkpointing.atStop();
    } catch (IOException e) {
      LOG.log(
          Level.WARNING,
          "cannot write the checkpoint: " + e + "; the next startup will take longer");
    }
  }

  void measure(Metrics metrics) {
    metrics.read(Metric.CHECKPOINT_TIME, this::checkpointSeconds);
    metrics.read(Metric.CHECKPOINT_LACKS_BYTES, checkpointing::unsaved);
    metrics.read(Metric.COMPACTION_WRITTEN_BYTES, compactor::bytesWritten);
    metrics.read(Metric.COMPACTION_DROPPED_BYTES, compactor::bytesDropped);
  }

  private double checkpointSeconds() {
    Instant at = checkpointing.writtenAt();
    return at == null ? 0 : at.toEpochMilli() / 1e3;
  }

  void stop() {
    indexing.close();
    maintenance.close();
    compactor.finish();
  }
}
