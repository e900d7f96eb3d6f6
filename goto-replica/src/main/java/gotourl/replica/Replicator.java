package gotourl.replica;

import gotourl.concurrent.BackgroundLoop;
import gotourl.json.Timestamp;
import gotourl.replica.ReplicaMarker.Phase;
import gotourl.store.embedded.StoreBackup;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a replica up to date with a data directory. It only reads the directory's files, so neither
 * a redirect nor a save ever waits for it. Failures are logged once, and retried.
 */
public final class Replicator implements AutoCloseable {

  private static final Logger LOG = System.getLogger(Replicator.class.getName());

  /** The time between two writes of the state. Cloudflare R2 allows one per second and key. */
  private static final Duration WRITE_INTERVAL = Duration.ofSeconds(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /**
   * The time between two uploads of clicks, which leaves ten seconds of a minute for the upload.
   */
  private static final Duration OTHERS_INTERVAL = Duration.ofSeconds(50);

  /** How soon an idle server notices that it has been superseded, or cannot reach the storage. */
  private static final Duration CONFIRM_INTERVAL = Duration.ofSeconds(30);

  private static final Duration SCAN_INTERVAL = Duration.ofHours(1);
  private static final Duration MAX_RETRY_PAUSE = Duration.ofSeconds(8);

  /** How long a start waits for a replica that it has written before. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
  private static final int MAX_FINAL_ATTEMPTS = 3;

  /** A busy server leaves one unused object a second, and this many are deleted a second. */
  private static final int DELETIONS_PER_STEP = 50;

  /**
   * The state of the replication.
   *
   * @param lag the age of the oldest change that may be missing. Clicks count once they are
   *     overdue.
   * @param problems why uploads are failing, and what is damaged
   * @param isSuperseded whether another server has taken over, which ends the replication
   */
  public record Status(Duration lag, List<String> problems, boolean isSuperseded) {}

  private interface Step {
    /** Does some work, and returns the pause before the next call. */
    Duration run() throws IOException;
  }

  /** One of the two threads, with its ongoing failure. */
  private final class Lane {
    private final Thread thread;
    private volatile @Nullable String failure;
    private Duration retryPause = POLL_INTERVAL;

    Lane(String name, Runnable loop) {
      thread = Thread.ofPlatform().daemon().name(name).unstarted(loop);
    }

    void repeat(Step step) {
      while (closing.getCount() > 0 && !isSuperseded) {
        await(closing, attempt(step));
      }
    }

    Duration attempt(Step step) {
      try {
        Duration pause = step.run();
        if (failure != null) {
          LOG.log(Level.INFO, "uploads to " + replica.location() + " have resumed");
        }
        failure = null;
        retryPause = POLL_INTERVAL;
        return pause;
      } catch (ReplicaException e) {
        return e.isSuperseded() ? supersede() : failed(Replica.reason(e), null);
      } catch (IOException e) {
        return failed(Replica.reason(e), null);
      } catch (RuntimeException e) {
        return failed(e.toString(), e);
      }
    }

    private Duration failed(String reason, @Nullable Throwable defect) {
      if (!reason.equals(failure)) {
        LOG.log(
            Level.WARNING,
            "cannot update the replica " + replica.location() + ": " + reason,
            defect);
      }
      failure = reason;
      Duration pause = retryPause;
      retryPause = Collections.min(List.of(pause.multipliedBy(2), MAX_RETRY_PAUSE));
      return pause;
    }
  }

  /** Tells when periodic work is due. The first time is at once. */
  private static final class Schedule {
    private final Duration interval;
    private long dueNanos = System.nanoTime();

    Schedule(Duration interval) {
      this.interval = interval;
    }

    boolean isDue() {
      return System.nanoTime() - dueNanos >= 0;
    }

    void done(long beganNanos) {
      dueNanos = beganNanos + interval.toNanos();
    }
  }

  private final Replica replica;
  private final ReplicaMarker marker;
  private final ReplicaWriter writer;
  private final Lane links = new Lane("goto-replica", this::runLinks);
  private final Lane others = new Lane("goto-replica-files", this::runOthers);
  private final Schedule confirmation = new Schedule(CONFIRM_INTERVAL);
  private final Schedule clicks = new Schedule(OTHERS_INTERVAL);
  private final Schedule scan = new Schedule(SCAN_INTERVAL);
  private final CountDownLatch contacted = new CountDownLatch(1);
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile List<String> damage = List.of();
  private volatile boolean isSuperseded;
  private volatile boolean isFinished;
  private Runnable onSuperseded = () -> {};

  private Replicator(Path data, Replica replica, ReplicaMarker marker, int keptDays) {
    this.replica = replica;
    this.marker = marker;
    this.writer =
        new ReplicaWriter(
            data,
            replica,
            new ReplicaHead(replica, marker, keptDays > 0),
            keptDays,
            InstantSource.system());
  }

  /**
   * Prepares the replication of a directory that has a journal. The caller closes the replica.
   *
   * @param keptDays the number of days for which the state at their start is kept
   */
  public static Replicator open(Path data, Replica replica, int keptDays) throws IOException {
    return new Replicator(data, replica, ReplicaMarker.open(data, replica.location()), keptDays);
  }

  /**
   * Returns whether the directory has been restored, until {@link #acknowledgeRestore} is called.
   */
  public boolean wasRestored() {
    return marker.phase() == Phase.RESTORED;
  }

  public void acknowledgeRestore() throws IOException {
    if (wasRestored()) {
      marker.enter(Phase.WRITING);
    }
  }

  /** Brings the replica up to date on the calling thread. */
  public StoreBackup copyOnce() throws IOException {
    writer.connect();
    noteDamage(writer.scan());
    uploadEverything();
    writer.deleteUnused(Integer.MAX_VALUE);
    return writer.totals();
  }

  /**
   * Starts the threads. A replica that this directory has written before may be unreachable.
   *
   * @param superseded called once, on any thread, if another server has taken over the replica
   * @throws IOException if a replica that is new to this directory cannot be used
   */
  public void start(Runnable superseded) throws IOException {
    onSuperseded = superseded;
    if (marker.phase() == Phase.SUPERSEDED) {
      var _ = supersede();
      return;
    }
    if (marker.phase() == Phase.NEW) {
      writer.connect();
    }
    links.thread.start();
    others.thread.start();
    await(contacted, START_TIMEOUT);
  }

  public Status status() {
    Instant time =
        Collections.min(List.of(writer.linksTime(), writer.othersTime().plus(OTHERS_INTERVAL)));
    Duration lag = Duration.between(time, Instant.now());
    Stream<String> failures =
        Stream.of(links.failure, others.failure).filter(Objects::nonNull).distinct();
    return new Status(
        lag.isNegative() ? Duration.ZERO : lag,
        Stream.concat(failures, damage.stream()).toList(),
        isSuperseded);
  }

  private void runLinks() {
    if (!writer.isConnected()) {
      var _ = links.attempt(this::connect);
    }
    contacted.countDown();
    links.repeat(this::stepLinks);
    for (int i = 0; i < MAX_FINAL_ATTEMPTS && !isFinished && !isSuperseded; i++) {
      var _ = links.attempt(this::finish);
    }
  }

  private Duration connect() throws IOException {
    if (!writer.isConnected()) {
      writer.connect();
    }
    return Duration.ZERO;
  }

  private Duration stepLinks() throws IOException {
    var _ = connect();
    long began = System.nanoTime();
    if (writer.uploadLinks(false) == ReplicaWriter.Result.WRITTEN) {
      confirmation.done(began);
      return WRITE_INTERVAL.minusNanos(System.nanoTime() - began);
    }
    if (confirmation.isDue()) {
      writer.confirm();
      confirmation.done(began);
    }
    return POLL_INTERVAL;
  }

  private void runOthers() {
    others.repeat(this::stepOthers);
  }

  private Duration stepOthers() throws IOException {
    if (!writer.isConnected()) {
      return POLL_INTERVAL;
    }
    long began = System.nanoTime();
    if (clicks.isDue()) {
      writer.uploadOthers();
      clicks.done(began);
    }
    if (writer.uploadLargeFile()) {
      return Duration.ZERO;
    }
    if (scan.isDue()) {
      noteDamage(writer.scan());
      scan.done(began);
    }
    writer.deleteUnused(DELETIONS_PER_STEP);
    return WRITE_INTERVAL;
  }

  private void noteDamage(List<String> found) {
    found.stream()
        .filter(line -> !damage.contains(line))
        .forEach(line -> LOG.log(Level.WARNING, replica.location() + ": " + line));
    damage = found;
  }

  /** Uploads the links first, in case the time runs out. */
  private Duration finish() throws IOException {
    var _ = connect();
    var _ = writer.uploadLinks(false);
    BackgroundLoop.join(others.thread);
    uploadEverything();
    isFinished = true;
    return Duration.ZERO;
  }

  private void uploadEverything() throws IOException {
    writer.uploadOthers();
    var _ = writer.uploadLinks(true);
  }

  private synchronized Duration supersede() {
    if (!isSuperseded) {
      isSuperseded = true;
      onSuperseded.run();
      try {
        marker.enter(Phase.SUPERSEDED);
      } catch (IOException e) {
        LOG.log(
            Level.WARNING,
            "cannot record the takeover in the data directory: " + Replica.reason(e));
      }
    }
    return Duration.ZERO;
  }

  private static void await(CountDownLatch latch, Duration timeout) {
    try {
      var _ = latch.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Uploads the rest, for a limited time. Close the data directory's stores first. */
  @Override
  public void close() throws IOException {
    closing.countDown();
    try (marker) {
      if (links.thread.getState() != Thread.State.NEW) {
        links.thread.join(STOP_TIMEOUT);
        if (!isFinished && !isSuperseded) {
          LOG.log(
              Level.WARNING,
              "the last upload to %s did not finish, so changes since %s and clicks since %s are only in the data directory"
                  .formatted(
                      replica.location(),
                      Timestamp.of(writer.linksTime()),
                      Timestamp.of(writer.othersTime())));
        }
      }
      if (!links.thread.isAlive()) {
        writer.close();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
