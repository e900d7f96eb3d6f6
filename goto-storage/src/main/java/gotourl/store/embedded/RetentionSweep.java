package gotourl.store.embedded;

import gotourl.concurrent.Intervals;
import gotourl.journal.Disk;
import gotourl.journal.DiskFiles;
import gotourl.journal.Journal;
import gotourl.journal.SaveLoop;
import gotourl.journal.SealedSegments.SealedSegment;
import gotourl.store.embedded.table.CheckpointFile;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * Regularly selects every segment for compaction, so that expired versions and deleted data are
 * erased even if that frees little space. The oldest segment comes first, because a tombstone can
 * only be dropped after its link's other frames. Not thread-safe, except for {@link #enable}.
 */
final class RetentionSweep {
  /** The file with the time of the last complete sweep. A restart repeats an incomplete one. */
  static final String FILE = "last-sweep";

  // A sweep may rewrite the whole journal, which a replica then uploads again.
  private static final int MIN_INTERVAL_DAYS = 7;
  private static final int MAX_INTERVAL_DAYS = 30;

  private static final long IDLE = -1;
  private static final Logger LOG = System.getLogger(RetentionSweep.class.getName());

  private final Disk disk;
  private final Journal journal;
  private final SaveLoop saveLoop;
  private final Retention retention;
  private final Duration interval;
  private final InstantSource trusted;
  private volatile boolean isEnabled;
  private @Nullable Instant last;
  private boolean needsCheckpoint;

  /** The number of the last segment that the running sweep has read. */
  private long readThrough = IDLE;

  RetentionSweep(
      Disk disk, Journal journal, SaveLoop saveLoop, Retention retention, InstantSource trusted) {
    this.disk = disk;
    this.journal = journal;
    this.saveLoop = saveLoop;
    this.retention = retention;
    this.interval =
        Duration.ofDays(Math.clamp(retention.age().toDays(), MIN_INTERVAL_DAYS, MAX_INTERVAL_DAYS));
    this.trusted = trusted;
  }

  void enable() {
    isEnabled = true;
  }

  /** Returns the next segment to compact, or null if no sweep is due. */
  @Nullable SealedSegment next() throws IOException {
    if (!isEnabled || (readThrough == IDLE && !tryBegin())) {
      return null;
    }
    for (SealedSegment each : journal.sealedSegments().list()) {
      if (each.number() > readThrough) {
        return each;
      }
    }
    deleteCheckpoint();
    last = save(trusted.instant(), "finished a sweep; the next one");
    readThrough = IDLE;
    return null;
  }

  /** A checkpoint may contain erased users and documents. Deleting it works on a full disk too. */
  private void deleteCheckpoint() throws IOException {
    for (String name : CheckpointFile.NAMES) {
      if (disk.list().contains(name)) {
        disk.delete(name);
        needsCheckpoint = true;
      }
    }
    disk.sync();
  }

  /** Returns true once after a sweep has deleted the checkpoint. */
  boolean takeCheckpointRequest() {
    boolean wasRequested = needsCheckpoint;
    needsCheckpoint = false;
    return wasRequested;
  }

  void continueAfter(SealedSegment segment) {
    readThrough = segment.number();
  }

  private boolean tryBegin() throws IOException {
    Instant now = trusted.instant();
    if (now.equals(Instant.EPOCH)) {
      return false; // A new directory does not trust its clock yet.
    }
    if (last == null) {
      last = loadOr(now);
    }
    if (!Intervals.hasPassed(interval, last, now)) {
      return false;
    }
    journal.rollSoon();
    if (!new SaveLoopTask() {}.run(saveLoop)) { // Running an empty task starts the new segment.
      throw new IOException("cannot erase expired history while changes are rejected");
    }
    readThrough = 0;
    return true;
  }

  /** Without a valid file, as after a restore, the first interval starts now. */
  private Instant loadOr(Instant now) throws IOException {
    String text = DiskFiles.read(disk, FILE);
    try {
      return text == null ? save(now, "the first sweep") : Instant.parse(text.strip());
    } catch (DateTimeParseException damaged) {
      return save(now, "the first sweep");
    }
  }

  /** Starts an interval, and announces the sweep at its end. */
  private Instant save(Instant time, String sweep) throws IOException {
    DiskFiles.write(disk, FILE, time + "\n");
    LocalDate due = LocalDate.ofInstant(time.plus(interval), ZoneOffset.UTC);
    LOG.log(
        Level.INFO,
        "%s is due on %s, and erases link history beyond -history-days %s or -history-versions %s"
            .formatted(sweep, due, retention.age().toDays(), retention.versions()));
    return time;
  }
}
