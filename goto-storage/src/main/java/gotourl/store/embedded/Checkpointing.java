package gotourl.store.embedded;

import gotourl.journal.Batch;
import gotourl.journal.Disk;
import gotourl.journal.Journal;
import gotourl.journal.ReplayStart.Mark;
import gotourl.journal.SaveLoop;
import gotourl.journal.Segments;
import gotourl.store.embedded.SaveLoopTask.SyncTask;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.store.embedded.table.CheckpointMap;
import gotourl.store.embedded.table.CheckpointWriter;
import gotourl.store.embedded.table.StoreTables;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Writes a checkpoint when startup would otherwise replay too much of the journal. Runs on the
 * maintenance thread and at shutdown.
 *
 * <p>It marks the journal position on the save loop, writes the index blocks to a temporary file,
 * syncs the journal, appends the block map, renames the file and syncs the directory. The journal
 * is synced first because, under a relaxed sync policy, the blocks may refer to unsynced frames.
 */
final class Checkpointing implements Maintenance.Task {

  private static final Logger LOG = System.getLogger(Checkpointing.class.getName());

  /** The number of journal bytes that can be replayed in half a second. */
  static final long MIN_BYTES = 64L << 20;

  /** The checkpoint threshold is divided by this at shutdown, so that the next startup is fast. */
  private static final int AT_STOP_DIVISOR = 16;

  /**
   * A new checkpoint is written when the journal has grown by a twentieth. Replaying that much
   * takes about as long as writing a checkpoint: seconds, even with 100 million links.
   */
  private static final int GROWTH_DIVISOR = 20;

  private final Disk disk;
  private final Journal journal;
  private final SaveLoop saveLoop;
  private final Segments segments;
  private final StoreTables tables;
  private final Compactor compactor;
  private final long minBytes;

  /** The number of journal bytes from earlier runs that no checkpoint covers yet. */
  private volatile long uncoveredBytes;

  /** The total bytes appended and compacted at the time of the last checkpoint. */
  private volatile long writtenBefore;

  /** The bytes that compaction had dropped at the time of the last checkpoint. */
  private volatile long droppedBefore;

  private volatile @Nullable Instant writtenAt;

  /** Whether a sweep has deleted the checkpoint, and none has been written since. */
  private volatile boolean isDeleted;

  /**
   * Creates the task.
   *
   * @param uncoveredBytes the number of bytes replayed at startup
   * @param minBytes the minimum number of bytes to replay that justifies a checkpoint
   */
  Checkpointing(
      Disk disk,
      Journal journal,
      SaveLoop saveLoop,
      Segments segments,
      StoreTables tables,
      Compactor compactor,
      long uncoveredBytes,
      long minBytes) {
    this.disk = disk;
    this.journal = journal;
    this.saveLoop = saveLoop;
    this.segments = segments;
    this.tables = tables;
    this.compactor = compactor;
    this.uncoveredBytes = uncoveredBytes;
    this.minBytes = minBytes;
  }

  @Override
  public void perform() throws IOException {
    // A sweep's request gets only one attempt, because the disk may be full.
    boolean isRequested = compactor.sweep().takeCheckpointRequest();
    if (isRequested) {
      isDeleted = true;
    }
    if (isPossible() && (isRequested || isDue())) {
      MarkTask marking = new MarkTask();
      if (marking.run(saveLoop) && marking.mark != null && marking.state != null) {
        write(marking.mark, marking.state, true);
      }
    }
  }

  private boolean isDue() {
    return growth() >= Math.max(minBytes, segments.bytes() / GROWTH_DIVISOR);
  }

  /** Writes a checkpoint after the journal was closed, so that the next start replays nothing. */
  void atStop() throws IOException {
    if (isPossible()
        && (unsaved() >= Math.max(1, minBytes / AT_STOP_DIVISOR)
            || tables
                .links()
                .searchIndex()
                .needsCheckpoint(compactor.bytesDropped() > droppedBefore))) {
      write(journal.end(), tables.state(), false);
    }
  }

  /**
   * Returns whether a checkpoint can be written. A damaged journal prevents it, because every
   * startup must read and report the damage. So does a compaction whose original segments still
   * exist, because startup would skip the new segment and could not resolve positions in the old
   * ones.
   */
  private boolean isPossible() {
    return tables.links().isIntact() && !compactor.isDropping();
  }

  /** Returns the number of bytes that a restart would have to replay. Thread-safe. */
  long unsaved() {
    return isDeleted ? segments.bytes() : growth();
  }

  private long growth() {
    return uncoveredBytes + bytesWritten() - writtenBefore;
  }

  /** Returns the time of this process's last checkpoint, or null if there is none. Thread-safe. */
  @Nullable Instant writtenAt() {
    return writtenAt;
  }

  private long bytesWritten() {
    return journal.appendedBytes() + compactor.bytesWritten();
  }

  private void write(Mark mark, StoreTables.State state, boolean running) throws IOException {
    long written = bytesWritten();
    long dropped = compactor.bytesDropped();
    String unfinished = CheckpointFile.NAME + CheckpointFile.TEMPORARY_SUFFIX;
    if (disk.list().contains(unfinished)) {
      disk.delete(unfinished);
    }
    boolean isComplete = false;
    try (CheckpointWriter writer = new CheckpointWriter(disk.create(unfinished))) {
      long numbersEnd = tables.links().write(writer);
      tables.auxiliary().deletedRows().write(writer);
      tables.secondary().externalIds().write(writer);
      // Recovery skips the changes that the blocks above have, so the save loop must first finish
      // reporting them to the search index.
      if (running && !new SaveLoopTask() {}.run(saveLoop)) {
        return;
      }
      tables.links().searchIndex().write(writer);
      if (running && !new SyncTask().run(saveLoop)) {
        return;
      }
      writer.finish(
          new CheckpointMap(
              journal.id(),
              mark,
              tables.links().remember(segments.remember()),
              tables.links().keyHash().seed(),
              state.identity(),
              state.nextNumber(),
              state.claimed(),
              state.purging(),
              state.auxiliary().records(),
              state.retries(),
              state.crawlable(),
              numbersEnd,
              writer.blocks()));
      isComplete = true;
    } finally {
      if (!isComplete) {
        disk.delete(unfinished);
      }
    }
    compactor.erasure().beforeCheckpoint();
    disk.rename(unfinished, CheckpointFile.NAME);
    disk.sync();
    isDeleted = false;
    uncoveredBytes = 0;
    writtenBefore = written;
    droppedBefore = dropped;
    writtenAt = journal.now();
    LOG.log(Level.DEBUG, "wrote a checkpoint up to {0}", mark);
  }

  /** Captures the journal's end position and the state of the tables at that position. */
  private final class MarkTask extends SaveLoopTask {
    private @Nullable Mark mark;
    private StoreTables.@Nullable State state;

    @Override
    protected void decide(Batch batch) {
      mark = batch.end();
    }

    @Override
    protected void publish() {
      state = tables.state();
    }
  }
}
