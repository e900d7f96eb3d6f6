package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.click.ClickStore.Import;
import gotourl.click.LinkGroup;
import gotourl.concurrent.Retry;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.click.ImportLog.Batch;
import gotourl.store.cassandra.click.ImportLog.Turn;
import gotourl.store.clicks.JournalContent.JournalClick;
import gotourl.transfer.SaveRetry;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Imports clicks into a cluster. An import skips the clicks that are already stored, so no imported
 * click may wait on a server's disk, where others cannot see it.
 *
 * <p>Imports therefore take turns, and write each batch to the {@link ImportLog} before they upload
 * it. An upload is idempotent, even if two processes do it at once. Each import begins by uploading
 * the batch that an interrupted one has left.
 */
final class ClusterImports {

  private static final Logger LOG = System.getLogger(ClusterImports.class.getName());

  private static final Duration POLL = Duration.ofSeconds(1);

  /** The age from which the cleanup assumes that no import is uploading a batch. */
  private static final Duration ABANDONED = Duration.ofMinutes(10);

  /** The first half of the ID of a migration's journal. No random UUID has this version. */
  private static final long MIGRATION = 0x8000;

  /** Numbers the imported clicks, as a journal on disk does for live ones. */
  private static final class Journal {
    final UUID id;
    final CampaignGroups campaigns = new CampaignGroups();
    long end;

    Journal(boolean isMigration) {
      UUID random = UUID.randomUUID();
      id = isMigration ? new UUID(MIGRATION, random.getLeastSignificantBits()) : random;
    }
  }

  private final BlockStore blocks;
  private final SumStore sums;
  private final ImportLog log;
  private final ClickGrouper grouper;
  private final IntConsumer onSaved;
  private final InstantSource clock;

  /**
   * The journal of the last successful import. The next one continues it, because each journal has
   * its own aggregates, and a migration imports every few seconds.
   */
  private final AtomicReference<@Nullable Journal> idle = new AtomicReference<>();

  ClusterImports(
      BlockStore blocks,
      SumStore sums,
      ClickGrouper grouper,
      IntConsumer onSaved,
      InstantSource clock) {
    this.onSaved = onSaved;
    this.blocks = blocks;
    this.sums = sums;
    this.log = blocks.importLog();
    this.grouper = grouper;
    this.clock = clock;
  }

  static boolean isMigration(UUID journal) {
    return journal.getMostSignificantBits() == MIGRATION;
  }

  /** Waits until no other import is running, and all clicks of earlier ones are visible. */
  Import begin(boolean isMigration, Runnable checkCancelled) {
    Retry.Pause pause =
        time -> {
          checkCancelled.run();
          Thread.sleep(time);
        };
    Turn turn =
        new Retry(Integer.MAX_VALUE, pause)
            .run(
                () -> retry(pause, log::tryBeginTurn),
                (begun, attempts) -> {
                  if (begun.isEmpty() && attempts == 1) {
                    LOG.log(Level.INFO, "waiting for another import of clicks to end");
                  }
                  return begun.isEmpty() ? POLL : null;
                })
            .orElseThrow(
                () -> new UnreachableException("another import of clicks is running", POLL));
    try {
      return retry(
          pause,
          () -> {
            log.pending().ifPresent(this::complete);
            Journal last = idle.getAndSet(null);
            return new RunningImport(turn, pause, last == null ? new Journal(isMigration) : last);
          });
    } catch (RuntimeException | Error e) {
      turn.end();
      throw e;
    }
  }

  private static <T> T retry(Retry.Pause pause, Retry.Call<T, RuntimeException> call) {
    return SaveRetry.with(pause)
        .call(call, (e, _) -> e instanceof UnreachableException ? POLL : null);
  }

  void completeAbandoned() {
    log.pending()
        .filter(batch -> batch.recorded().plus(ABANDONED).isBefore(clock.instant()))
        .ifPresent(this::complete);
  }

  private void complete(Batch batch) {
    upload(batch, new GroupSums(sums), new CampaignGroups());
  }

  private void upload(Batch batch, GroupSums aggregates, CampaignGroups campaigns) {
    List<JournalClick> clicks = ImportBuffer.decode(batch);
    Map<LinkGroup, List<JournalClick>> groups = new HashMap<>(ClickGrouper.byKind(clicks));
    groups.putAll(grouper.byGroup(clicks, campaigns));
    aggregates.add(batch.journal(), batch.position() + clicks.size(), groups);
    // These blocks are never merged, because another process may still write them again.
    new BlockUploader(blocks, _ -> {}, batch::recorded, true)
        .write(batch.journal(), clicks, aggregates.deletions());
    log.remove(batch);
  }

  /** Lets the cluster fold the aggregates of the imports that have succeeded. */
  void finishJournal() {
    Journal journal = idle.getAndSet(null);
    if (journal != null && journal.end > 0) {
      sums.finish(journal.id);
    }
  }

  private final class RunningImport implements Import {
    private final Turn turn;
    private final Retry.Pause pause;
    private final Journal journal;
    private final GroupSums aggregates = new GroupSums(sums);
    private ImportBuffer buffer = new ImportBuffer();

    /** Whether a batch may be incomplete, so that another one must not replace it in the log. */
    private boolean hasFailed;

    private boolean isClosed;

    RunningImport(Turn turn, Retry.Pause pause, Journal journal) {
      this.journal = journal;
      this.turn = turn;
      this.pause = pause;
    }

    @Override
    public void add(Click click) {
      buffer.add(click);
      if (buffer.isFull()) {
        flush();
      }
    }

    private void flush() {
      if (hasFailed) {
        throw new UnreachableException("the cluster has not saved all imported clicks", POLL);
      }
      hasFailed = true;
      Batch batch =
          new Batch(
              journal.id,
              journal.end,
              clock.instant().truncatedTo(ChronoUnit.MILLIS),
              buffer.encode());
      if (!retry(pause, () -> turn.tryWrite(batch))) {
        throw new UnreachableException(
            "another import has taken over while this one was not responding", POLL);
      }
      var _ =
          retry(
              pause,
              () -> {
                upload(batch, aggregates, journal.campaigns);
                return true;
              });
      onSaved.accept(buffer.size());
      journal.end += buffer.size();
      buffer = new ImportBuffer();
      hasFailed = false;
    }

    @Override
    public void close() {
      if (isClosed) {
        return;
      }
      isClosed = true;
      try {
        if (buffer.size() > 0) {
          flush();
        }
        idle.set(journal);
      } finally {
        turn.end();
      }
    }
  }
}
