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
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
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

  /** Each attempt to catch up may download the whole replica again. */
  private static final Duration MAX_CATCH_UP_PAUSE = Duration.ofMinutes(5);

  /** How long a start waits for its first upload, so that the status does not begin with a lag. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(1);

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
   * @param isCatchingUp whether changes are rejected while the start's decision is repeated
   * @param isUnfinished whether the first upload is still running
   */
  public record Status(
      Duration lag,
      List<String> problems,
      boolean isSuperseded,
      boolean isCatchingUp,
      boolean isUnfinished) {}

  private enum Role {
    WRITER,
    /** The server has started without comparing, and has then found a state that is not its own. */
    CATCHING_UP,
    SUPERSEDED
  }

  private interface Step {
    /** Does some work, and returns the time from its start to the next call. */
    Duration run() throws IOException;
  }

  /**
   * A step that is repeated, with its ongoing failure. One task that fails does not stop another.
   */
  private final class Task {
    private final Step step;
    private final Duration maxRetryPause;
    private volatile @Nullable String failure;
    private Duration retryPause = POLL_INTERVAL;
    private long dueNanos = System.nanoTime();

    Task(Step step) {
      this(step, MAX_RETRY_PAUSE);
    }

    Task(Step step, Duration maxRetryPause) {
      this.step = step;
      this.maxRetryPause = maxRetryPause;
    }

    void run() {
      long began = System.nanoTime();
      try {
        dueNanos = began + step.run().toNanos();
        if (failure != null && role == Role.WRITER) {
          LOG.log(Level.INFO, "the replica " + replica.location() + " is updated again");
        }
        failure = null;
        retryPause = POLL_INTERVAL;
      } catch (IOException e) {
        if (e instanceof ReplicaException refusal && refusal.isSuperseded()) {
          failure = null;
          foundOtherState();
        } else {
          failed(Replica.reason(e), null);
        }
      } catch (RuntimeException | LinkageError e) {
        failed(e.toString(), e);
      }
    }

    private void failed(String reason, @Nullable Throwable defect) {
      if (failures().noneMatch(reason::equals)) {
        LOG.log(
            Level.WARNING,
            "cannot update the replica " + replica.location() + ": " + reason,
            defect);
      }
      failure = reason;
      dueNanos = System.nanoTime() + retryPause.toNanos();
      retryPause = Collections.min(List.of(retryPause.multipliedBy(2), maxRetryPause));
    }

    long waitNanos() {
      return dueNanos - System.nanoTime();
    }
  }

  private final ReplicaHead head;
  private final Replica replica;
  private final ReplicaMarker marker;
  private final ReplicaWriter writer;
  private final Task links = new Task(this::uploadLinks);
  private final List<Task> others =
      List.of(
          new Task(this::uploadOthers),
          new Task(this::uploadLargeFile),
          new Task(this::scan),
          new Task(this::deleteUnused));
  private final Task catchUp = new Task(this::prepareCatchUp, MAX_CATCH_UP_PAUSE);
  private final CompletableFuture<Void> restartRequest = new CompletableFuture<>();
  private final Thread linksThread =
      Thread.ofPlatform().daemon().name("goto-replica").unstarted(this::runLinks);
  private final Thread othersThread =
      Thread.ofPlatform().daemon().name("goto-replica-files").unstarted(this::runOthers);
  private long confirmedNanos = System.nanoTime();
  private final CountDownLatch contacted = new CountDownLatch(1);
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile List<String> damage = List.of();
  private volatile Role role = Role.WRITER;
  private volatile boolean isFinished;
  private volatile boolean isIncomplete;
  private @Nullable ReplicaStart start;
  private Runnable refuseChanges = () -> {};
  private Runnable onSuperseded = () -> {};

  private Replicator(
      Path data, Replica replica, ReplicaMarker marker, int keptDays, InstantSource trusted)
      throws IOException {
    this.head = new ReplicaHead(data, replica, marker, keptDays > 0);
    this.replica = replica;
    this.marker = marker;
    this.writer =
        new ReplicaWriter(
            data,
            replica,
            head,
            new StateRetention(data, keptDays, trusted),
            InstantSource.system());
  }

  /**
   * Prepares the replication of a directory that has a journal. The caller closes the replica.
   *
   * @param keptDays the number of days for which the state at their start is kept
   * @param trusted the time by which those states expire
   */
  public static Replicator open(Path data, Replica replica, int keptDays, InstantSource trusted)
      throws IOException {
    return new Replicator(
        data, replica, ReplicaMarker.open(data, replica.location()), keptDays, trusted);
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
    marker.requireLastSegment();
    writer.connect();
    noteDamage(writer.scan());
    writer.uploadOthers();
    var _ = writer.uploadLinks(true);
    writer.deleteUnused(Integer.MAX_VALUE);
    return writer.totals();
  }

  /**
   * Finishes the start, and starts the threads. A replica that this directory has written before
   * may be unreachable.
   *
   * @param refuseChanges called on any thread when the server must stop accepting changes
   * @param superseded called once, on any thread, if another server has taken over the replica
   * @return false if the start must be repeated, see {@link ReplicaStart#finish}
   * @throws IOException if a replica that is new to this directory cannot be used
   */
  public boolean tryStart(ReplicaStart start, Runnable refuseChanges, Runnable superseded)
      throws IOException {
    onSuperseded = superseded;
    this.refuseChanges = refuseChanges;
    this.start = start;
    if (start.isReadOnly()) {
      refuseChanges.run();
      supersede();
      return true;
    }
    if (!start.finish(head)) {
      return false;
    }
    if (marker.phase() == Phase.NEW) {
      writer.connect();
    }
    linksThread.start();
    othersThread.start();
    await(contacted, START_TIMEOUT);
    return true;
  }

  private ReplicaStart start() {
    return Objects.requireNonNull(start, "not started");
  }

  /** Completes when the server must close its stores and this object, and start again. */
  public Future<Void> restartRequest() {
    return restartRequest;
  }

  /** Returns whether the directory may still have to be compared with the replica. Thread-safe. */
  public boolean isUndecided() {
    return !writer.ownsReplica() && role != Role.SUPERSEDED;
  }

  /** Returns whether {@link #close} has left data that is only in the data directory. */
  public boolean isIncomplete() {
    return isIncomplete;
  }

  public Status status() {
    Instant time =
        Collections.min(List.of(writer.linksTime(), writer.othersTime().plus(OTHERS_INTERVAL)));
    Duration lag = Duration.between(time, Instant.now());

    return new Status(
        lag.isNegative() ? Duration.ZERO : lag,
        Stream.concat(failures(), damage.stream()).toList(),
        role == Role.SUPERSEDED,
        role == Role.CATCHING_UP,
        marker.isUnfinished());
  }

  private Stream<String> failures() {
    return Stream.concat(Stream.of(links, catchUp), others.stream())
        .map(task -> task.failure)
        .filter(Objects::nonNull)
        .distinct();
  }

  private boolean isRunning() {
    return closing.getCount() > 0 && role == Role.WRITER;
  }

  private void repeat(List<Task> tasks) {
    while (isRunning()) {
      Task next = Collections.min(tasks, Comparator.comparingLong(Task::waitNanos));
      await(closing, Duration.ofNanos(next.waitNanos()));
      if (isRunning()) {
        next.run();
      }
    }
  }

  private void runLinks() {
    links.run();
    contacted.countDown();
    repeat(List.of(links));
    Task last = new Task(this::finish);
    for (int i = 0; i < MAX_FINAL_ATTEMPTS && !isFinished && role == Role.WRITER; i++) {
      LockSupport.parkNanos(last.waitNanos());
      last.run();
    }
  }

  private void runOthers() {
    while (isRunning() && !writer.ownsReplica()) {
      await(closing, POLL_INTERVAL);
    }
    repeat(others);
    while (role == Role.CATCHING_UP && closing.getCount() > 0 && !restartRequest.isDone()) {
      catchUp.run();
      await(closing, Duration.ofNanos(catchUp.waitNanos()));
    }
  }

  private Duration prepareCatchUp() throws IOException {
    try {
      start().prepareCatchUp(marker);
    } catch (IOException e) {
      throw new IOException(
          "the data directory must catch up with it first, which failed: "
              + Replica.reason(e)
              + (e instanceof DamagedObjectException damage
                  ? "; " + damage.advice(replica.location())
                  : ""),
          e);
    }
    synchronized (this) {
      if (closing.getCount() == 0) {
        return Duration.ZERO; // The marker is no longer locked, and the next start decides.
      }
      if (start().isReadOnly()) {
        supersede();
      } else {
        restartRequest.complete(null);
      }
    }
    return Duration.ZERO;
  }

  private void connect() throws IOException {
    if (!writer.isConnected()) {
      writer.connect();
      if (head.replacesWriter()) {
        LOG.log(
            Level.WARNING,
            "the replica %s has a new writer: this server takes over from another machine, container or directory; if that server is still running, it will reject changes"
                .formatted(replica.location()));
      }
    }
  }

  private Duration uploadLinks() throws IOException {
    connect();
    if (writer.uploadLinks(false)) {
      confirmedNanos = System.nanoTime();
      return WRITE_INTERVAL;
    }
    if (System.nanoTime() - confirmedNanos > CONFIRM_INTERVAL.toNanos()) {
      writer.confirm();
      confirmedNanos = System.nanoTime();
    }
    return POLL_INTERVAL;
  }

  private Duration uploadOthers() throws IOException {
    writer.uploadOthers();
    return OTHERS_INTERVAL;
  }

  private Duration uploadLargeFile() throws IOException {
    return writer.uploadLargeFile(() -> !isRunning()) ? Duration.ZERO : WRITE_INTERVAL;
  }

  private Duration scan() throws IOException {
    noteDamage(writer.scan());
    return SCAN_INTERVAL;
  }

  private Duration deleteUnused() throws IOException {
    writer.deleteUnused(DELETIONS_PER_STEP);
    return WRITE_INTERVAL;
  }

  private void noteDamage(List<String> found) {
    found.stream()
        .filter(line -> !damage.contains(line))
        .forEach(line -> LOG.log(Level.WARNING, replica.location() + ": " + line));
    damage = found;
  }

  /** Uploads the links first and compacted segments last, in case the time runs out. */
  private Duration finish() throws IOException {
    connect();
    var _ = writer.uploadLinks(false);
    BackgroundLoop.join(othersThread);
    writer.uploadOthers();
    var _ = writer.uploadLinks(false);
    head.release();
    var _ = writer.uploadLinks(true);
    isFinished = true;
    return Duration.ZERO;
  }

  private synchronized void foundOtherState() {
    if (role != Role.WRITER) {
      return;
    }
    refuseChanges.run();
    if (start().hasCompared() || writer.ownsReplica()) {
      supersede();
    } else {
      LOG.log(
          Level.WARNING,
          "the replica %s has a state that this data directory did not write, so changes are rejected while the two are compared"
              .formatted(replica.location()));
      role = Role.CATCHING_UP;
    }
  }

  private void supersede() {
    role = Role.SUPERSEDED;
    onSuperseded.run();
    try {
      marker.enter(Phase.SUPERSEDED);
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot record the takeover: " + Replica.reason(e));
    }
  }

  private boolean isBehind() {
    try {
      return writer.isBehind(marker);
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot check what the replica lacks: " + Replica.reason(e));
      return true;
    }
  }

  private static void await(CountDownLatch latch, Duration timeout) {
    try {
      var _ = latch.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Uploads the rest for a limited time, or catches up after a {@link #restartRequest}. Close the
   * data directory's stores first.
   */
  @Override
  public void close() throws IOException {
    synchronized (this) {
      closing.countDown();
    }
    try (marker) {
      if (linksThread.getState() != Thread.State.NEW) {
        linksThread.join(STOP_TIMEOUT);
        isIncomplete = !isFinished && role == Role.WRITER && isBehind();
        if (isIncomplete) {
          LOG.log(
              Level.WARNING,
              "the last upload to %s did not finish, so changes since %s and clicks since %s are only in the data directory"
                  .formatted(
                      replica.location(),
                      Timestamp.of(writer.linksTime()),
                      Timestamp.of(writer.othersTime())));
        }
      }
      if (!linksThread.isAlive()) {
        writer.close();
      }
      if (restartRequest.isDone()) {
        start().catchUp(marker);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
