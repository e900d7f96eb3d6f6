package gotourl.journal;

import gotourl.journal.ActiveSegment.TailBuffers;
import gotourl.journal.JournalRecovery.Sealed;
import gotourl.journal.ReplayListener.LostSegment;
import gotourl.journal.ReplayStart.Mark;
import gotourl.metrics.Histogram;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An append-only, durable sequence of frames (a write-ahead log). A single thread, the save loop,
 * appends by calling {@link #begin}, filling the batch and calling {@link #commit}. Opening the
 * journal replays all earlier frames to the {@link Owner}.
 *
 * <p>If a write or sync fails, the next batch starts a new segment. The failed segment is never
 * written again, because a second sync may report success even though data was lost. The next
 * segment's header records where the valid part of the failed segment ends.
 */
public final class Journal implements Closeable {

  /** The suffix of a file that is not complete yet. */
  public static final String TEMPORARY_SUFFIX = ".tmp";

  private static final Logger LOG = System.getLogger(Journal.class.getName());

  /**
   * The settings of a journal.
   *
   * @param content the content type of the frames; a journal of another type is rejected
   * @param maxSegmentBytes the size at which a new segment starts; one batch may exceed it
   * @param maxBatchBytes the maximum number of bytes that are written and synced together
   * @param acceptLoss whether to open the journal even if files are missing or invalid
   * @param isForReading whether the segments stay as they are until a batch begins. A new segment
   *     would raise the journal's {@linkplain SegmentHeader#FORMAT format}
   */
  public record Options(
      int content,
      SyncPolicy sync,
      long maxSegmentBytes,
      int maxBatchBytes,
      boolean acceptLoss,
      boolean isForReading) {

    public Options(int content, SyncPolicy sync, long maxSegmentBytes, int maxBatchBytes) {
      this(content, sync, maxSegmentBytes, maxBatchBytes, false, false);
    }

    /**
     * The default segment size. It is large enough that new segments are rarely needed, and small
     * enough that a segment can be compacted quickly.
     */
    public static final long MAX_SEGMENT_BYTES = 64L << 20;

    /**
     * The default maximum batch size. Writing a batch of this size takes about as long as a sync.
     */
    public static final int MAX_BATCH_BYTES = 4 << 20;

    public Options {
      if (maxSegmentBytes + maxBatchBytes + Frame.MAX_BYTES > Position.MAX_OFFSET) {
        throw new IllegalArgumentException(
            "a segment size of " + maxSegmentBytes + " bytes is too large");
      }
    }

    public static Options of(int content, SyncPolicy sync) {
      return new Options(content, sync, MAX_SEGMENT_BYTES, MAX_BATCH_BYTES);
    }

    public Options acceptingLoss(boolean accept) {
      return new Options(content, sync, maxSegmentBytes, maxBatchBytes, accept, isForReading);
    }

    public Options forReading(boolean isReading) {
      return new Options(content, sync, maxSegmentBytes, maxBatchBytes, acceptLoss, isReading);
    }
  }

  /** The component whose frames the journal stores. */
  public interface Owner extends ReplayListener {
    /**
     * Returns the point in the journal up to which the owner has saved its state, or null if there
     * is no saved state. Frames before that point do not need to be replayed.
     */
    @Nullable ReplayStart resumption();

    /**
     * Tells the owner to restore its saved state. The journal calls this method if {@link
     * #resumption} matches the journal. The owner must skip positions in segments that no longer
     * exist, because those frames are replayed instead.
     */
    void resume(IntPredicate isGone) throws IOException;

    /**
     * Returns the base value to store in a new segment's header. The segment's frames encode
     * numbers relative to this value.
     */
    long base();

    /** Returns whether new frames can no longer be encoded relative to this segment's header. */
    boolean outgrows(SegmentHeader active);
  }

  private final Disk disk;
  private final Options options;
  private final Owner owner;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final UUID id;
  private final Segments segments;
  private final TailBuffers tails;

  /** The reusable batch, which is created on first use. */
  private @Nullable Batch batch;

  private final Histogram syncNanos = Histogram.ofNanos();

  /** Any thread can set this flag to request a new segment. The save loop clears the flag. */
  private volatile boolean isRollRequested;

  /** The segment whose write or sync failed, kept until its final length is published. */
  private @Nullable ActiveSegment failed;

  private long failedEnd;

  /**
   * The number of frame bytes appended since the journal was opened. Only the save loop updates it.
   */
  private volatile long appendedBytes;

  /** The segment being appended to. It is null after a failure, until the next one is created. */
  private @Nullable ActiveSegment active;

  private final List<LostSegment> losses;

  /** The pending repair of accepted losses, or null after {@link #acceptLosses}. */
  private @Nullable LossRepair repair;

  /** The end of the last sealed segment, which the next segment's header records. */
  private Sealed sealed = Sealed.NONE;

  /**
   * The pending recovery. It becomes null once the previous process's last segment is durable,
   * which must happen before the next segment is created.
   */
  private volatile @Nullable JournalRecovery recovery;

  private @Nullable IOException startupWriteError;

  private Journal(
      Disk disk,
      Options options,
      Owner owner,
      InstantSource clock,
      RandomGenerator random,
      Segments segments,
      JournalRecovery recovery) {
    this.disk = disk;
    this.options = options;
    this.owner = owner;
    this.clock = clock;
    this.random = random;
    this.segments = segments;
    this.tails = new TailBuffers(options);
    this.id = recovery.journal(random);
    this.losses = List.copyOf(recovery.losses());
    this.repair = recovery.hasLosses() ? recovery.repair() : null;
    this.recovery = recovery;
  }

  /**
   * Replays the journal, makes its last segment durable, and starts a new segment. If the disk is
   * full or read-only, the journal still opens for reading. The next batch then retries the writes,
   * and {@link #startupWriteError} returns the reason.
   *
   * @throws ReplayStart.RefusedException if the owner's saved state does not match this journal.
   *     Nothing was changed, and the journal can be opened without that state
   * @throws BrokenJournalException if segments are lost and the loss was not accepted, or if their
   *     format is too new. Nothing was changed
   */
  public static Journal open(
      Disk disk,
      Options options,
      Segments segments,
      Owner owner,
      InstantSource clock,
      RandomGenerator random)
      throws IOException {
    JournalRecovery recovery = JournalRecovery.replay(disk, options, segments, owner);
    Journal journal = new Journal(disk, options, owner, clock, random, segments, recovery);
    if (recovery.isEmpty() || recovery.hasLosses()) {
      journal.beginFirst();
    } else if (!options.isForReading) {
      journal.tryBeginFirst(recovery.maxBytes());
    }
    return journal;
  }

  private void beginFirst() throws IOException {
    settle();
    active = nextSegment(0);
  }

  private void tryBeginFirst(long maxBytes) throws IOException {
    try {
      beginFirst();
    } catch (AccessDeniedException e) {
      throw e; // Access was denied, which only the operator can fix.
    } catch (IOException e) {
      startupWriteError =
          new IOException(
              "%s; saving needs a writable disk with %,d bytes free"
                  .formatted(
                      e instanceof FileSystemException f ? reason(f) : e.getMessage(), maxBytes),
              e);
    }
  }

  private static String reason(FileSystemException e) {
    return e.getReason() == null ? e.toString() : e.getReason();
  }

  private void settle() throws IOException {
    JournalRecovery left = recovery;
    if (left != null) {
      sealed = left.settle();
      recovery = null;
    }
  }

  /**
   * Returns the write error that occurred when the journal was opened, or null if there was none.
   */
  @Nullable IOException startupWriteError() {
    return startupWriteError;
  }

  /** Returns whether recovery has made the previous process's last segment durable. Thread-safe. */
  public boolean isSettled() {
    return recovery == null;
  }

  public List<LostSegment> losses() {
    return losses;
  }

  /**
   * Repairs the journal so that the same lost segments are not reported again at the next startup.
   * Call this method after the owner has durably recorded the losses, and before the save loop
   * starts.
   */
  public void acceptLosses() throws IOException {
    if (repair != null) {
      repair.run(id, options.content, clock, random);
      repair = null;
    }
  }

  /**
   * Returns the segments that can be compacted. No segment can be compacted if data loss was
   * accepted at startup.
   */
  public SealedSegments sealedSegments() {
    return new SealedSegments(disk, id, options.content, segments, random);
  }

  /** Starts a new segment with the next batch, unless the active one is empty. Thread-safe. */
  public void rollSoon() {
    isRollRequested = true;
  }

  public static boolean isSegment(String name) {
    return SegmentHeader.FILE_NAME.matcher(name).matches();
  }

  /** Replays the journal without modifying any files. */
  public static void replay(Disk disk, int content, Segments segments, ReplayListener replay)
      throws IOException {
    new Replayer(disk, content, segments, replay, null).replay();
  }

  /** Starts a new, empty batch. The same object is reused every time. */
  Batch begin() throws IOException {
    // A request that arrives after this read is kept for the next batch.
    boolean wasRollRequested = isRollRequested;
    if (active != null && mustSeal(active, wasRollRequested)) {
      seal(active);
    }
    if (wasRollRequested) {
      isRollRequested = false;
    }
    settle();
    ActiveSegment segment = active;
    if (segment == null) {
      segment = nextSegment(Segments.KEPT_FREE);
      active = segment;
    }
    segment.mapAppended();
    Batch begun = batch;
    if (begun == null) {
      begun = new Batch(segment);
      batch = begun;
    }
    begun.begin(segment);
    return begun;
  }

  /** Writes the batch, and syncs it if the policy or the batch demands it. */
  void commit() throws IOException {
    ActiveSegment segment = active;
    Batch begun = batch;
    if (segment == null || begun == null) {
      throw new IllegalStateException("commit was called before begin");
    }
    // A failed batch must not be replayed at the next startup, even if all of its bytes were
    // written.
    long endBefore = segment.end();
    int checkBefore = segment.lastCheck();
    try {
      long others = appendedBytes - segment.end();
      begun.write();
      appendedBytes = others + segment.end();
      if (begun.needsSync(options.sync)) {
        sync(segment);
      }
    } catch (IOException | RuntimeException e) {
      abandon(segment, endBefore, checkBefore);
      throw e;
    }
  }

  /** Returns whether any acknowledged bytes have not been synced to disk yet. */
  boolean isUnsynced() {
    return active != null && active.durableEnd() != active.end();
  }

  void sync() throws IOException {
    ActiveSegment segment = active;
    if (segment != null) {
      try {
        sync(segment);
      } catch (IOException | RuntimeException e) {
        abandon(segment, segment.end(), segment.lastCheck());
        throw e;
      }
    }
  }

  private void sync(ActiveSegment segment) throws IOException {
    if (segment.durableEnd() != segment.end()) {
      long began = System.nanoTime();
      segment.sync();
      syncNanos.recordSingleThreaded(System.nanoTime() - began, 1);
    }
  }

  Histogram syncNanos() {
    return syncNanos;
  }

  void measure(Metrics metrics) {
    metrics.read(Metric.SYNC_SECONDS, List.of(syncNanos));
    metrics.read(Metric.APPENDED_BYTES, this::appendedBytes);
    metrics.read(Metric.SEGMENTS, segments::count);
    metrics.read(Metric.SEGMENT_BYTES, segments::bytes);
  }

  public Instant now() {
    return clock.instant();
  }

  public SyncPolicy syncPolicy() {
    return options.sync;
  }

  public long maxSegmentBytes() {
    return options.maxSegmentBytes;
  }

  int maxBatchBytes() {
    return options.maxBatchBytes;
  }

  /**
   * Syncs and closes the journal. It also appends an empty segment whose header confirms where the
   * data ends, so that the next startup has nothing to recover. The caller must ensure that the
   * save loop has stopped.
   */
  @Override
  public void close() throws IOException {
    if (options.isForReading && !isSettled()) {
      return;
    }
    settle();
    sync();
    ActiveSegment segment = active;
    if (segment != null && segment.end() > SegmentHeader.BYTES) {
      seal(segment);
      segment = null;
    }
    // If there is no active segment, the last segment had a failed write. Create a new segment,
    // whose header excludes the failed batch.
    ActiveSegment last = segment == null ? nextSegment(0) : segment;
    active = null;
    last.close();
  }

  /** Returns the number of frame bytes appended since the journal was opened. Thread-safe. */
  public long appendedBytes() {
    return appendedBytes;
  }

  /** Returns the position of the next frame. The result is valid only after {@link #close}. */
  public Mark end() {
    return new Mark(sealed.number() + 1, SegmentHeader.BYTES, 0);
  }

  public UUID id() {
    return id;
  }

  private boolean mustSeal(ActiveSegment segment, boolean wasRollRequested) {
    return segment.end() >= options.maxSegmentBytes
        || (segment.end() > SegmentHeader.BYTES
            && (wasRollRequested || owner.outgrows(segment.header())));
  }

  private void seal(ActiveSegment segment) throws IOException {
    // Sync regardless of the sync policy. Otherwise a power failure could truncate a sealed
    // segment, which would then be reported as lost.
    sync();
    segment.seal(segment.end());
    sealed = new Sealed(segment.header().number(), segment.end(), segment.lastCheck());
    active = null;
    segment.close();
  }

  /**
   * Closes a segment after a failed write or sync. If the segment is empty, the next segment
   * replaces it instead of following it. Otherwise a disk that accepts only headers would fill up
   * with one segment per failed batch.
   *
   * @param acknowledgedEnd the end of the last acknowledged frame
   */
  private void abandon(ActiveSegment segment, long acknowledgedEnd, int acknowledgedCheck) {
    boolean durable = options.sync == SyncPolicy.ALWAYS;
    long end = durable ? segment.durableEnd() : acknowledgedEnd;
    if (end > SegmentHeader.BYTES) {
      int check = durable ? segment.durableCheck() : acknowledgedCheck;
      sealed = new Sealed(segment.header().number(), end, check);
    }
    active = null;
    failed = segment;
    failedEnd = end;
    try {
      segment.close();
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot close a failed segment: " + e.getMessage());
    }
  }

  /** Creates the next segment, leaving at least {@code keptFree} segment ordinals unused. */
  private ActiveSegment nextSegment(int keptFree) throws IOException {
    if (failed != null) {
      failed.seal(failedEnd);
      failed = null;
    }
    return ActiveSegment.create(
        disk,
        new SegmentHeader(
            options.content,
            id,
            sealed.number() + 1,
            random.nextLong(),
            clock.millis(),
            owner.base(),
            sealed.end(),
            sealed.check()),
        segments,
        keptFree,
        tails);
  }

  /** Returns the name of the file that preserves the bytes truncated from a segment. */
  public static String tornName(String segmentName, long offset) {
    return segmentName.replace(".seg", ".torn-" + Long.toHexString(offset));
  }
}
