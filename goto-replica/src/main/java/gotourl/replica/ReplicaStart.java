package gotourl.replica;

import gotourl.io.EmptyDirectory;
import gotourl.journal.DirectoryLock;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.IncompleteMarker;
import gotourl.journal.Journal;
import gotourl.journal.JournalCopy;
import gotourl.journal.JournalFiles;
import gotourl.replica.ReplicaMarker.Phase;
import gotourl.store.clicks.ClickCarryOver;
import gotourl.store.embedded.LastChange;
import gotourl.store.embedded.StoreBackup;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a starting server does with its data directory and its replica. {@link #prepare}
 * leaves the replica unchanged, so a start that fails before {@link #finish} affects no other
 * server. A server that had to start without comparing decides later, in {@link #prepareCatchUp}.
 */
public final class ReplicaStart {

  private static final Logger LOG = System.getLogger(Replicator.class.getName());

  /** How long a start waits for a replica that it has written before. */
  private static final int TIMEOUT_SECONDS = 4;

  /** Goto's files that a data directory may have before it has a journal. */
  private static final Set<String> OWN_FILES =
      Set.of(DirectoryLock.NAME, ReplicaMarker.DIRECTORY, "unfinished.tmp");

  enum Action {
    WRITE,
    TAKE_OVER,
    /** Makes the directory equal to the replica, and takes over. */
    RESTORE,
    /** Changes nothing. A former writer still redirects, and any other server exits. */
    REFUSE
  }

  /**
   * What the two contain. The columns give the action if the current state was written by this
   * directory, by a server that has stopped, and by one that may still be running.
   */
  enum Contents {
    EMPTY_DIRECTORY(Action.RESTORE, Action.RESTORE, Action.RESTORE),
    SAME_OR_DIRECTORY_AHEAD(Action.WRITE, Action.TAKE_OVER, Action.REFUSE),
    REPLICA_AHEAD(Action.RESTORE, Action.RESTORE, Action.REFUSE),
    /** A restore would undo the rollback that the operator probably wants. */
    OLDER_BACKUP(Action.REFUSE, Action.REFUSE, Action.REFUSE),
    DIVERGED(Action.REFUSE, Action.REFUSE, Action.REFUSE);

    private final Action ifOwn;
    private final Action ifStopped;
    private final Action ifRunning;

    Contents(Action ifOwn, Action ifStopped, Action ifRunning) {
      this.ifOwn = ifOwn;
      this.ifStopped = ifStopped;
      this.ifRunning = ifRunning;
    }

    /** Returns the ways on after a refusal, starting with the one that keeps the most data. */
    String advice(Path data) {
      String restore =
          "move the files in %s aside into a new hidden directory, such as %s, and start again, which restores the replica"
              .formatted(data, data.resolve(".old"));
      String giveUp = "; to give up what only the replica has, use a new URL as -replica";
      return switch (this) {
        case SAME_OR_DIRECTORY_AHEAD ->
            "this data directory has all of its data; if no other server is running, use a new URL as -replica";
        case EMPTY_DIRECTORY, REPLICA_AHEAD, OLDER_BACKUP ->
            "it has every link of this data directory; if no other server is running, "
                + restore
                + giveUp;
        case DIVERGED ->
            "to keep the links of both, run \"goto export FILE -sensitive\" here and \"goto import FILE\" on the other server; if there is none, "
                + restore
                + ", and import the file then"
                + giveUp;
      };
    }
  }

  private final Path data;
  private final Disk disk;
  private final Replica replica;
  private final LocalFiles files;
  private Contents contents = Contents.DIVERGED;
  private Action action = Action.WRITE;
  private boolean onlyJournal;
  private @Nullable ClickCarryOver clicks;
  private Optional<LastChange> comparedChange = Optional.empty();
  private List<ReplicaFile> staged = List.of();

  /** The replica's state, or null if it is new, or was written before and is unreachable. */
  private @Nullable ReplicaState state;

  private ReplicaStart(Path data, Replica replica) {
    this.data = data;
    this.disk = FileDisk.openExisting(data);
    this.replica = replica;
    this.files = new LocalFiles(data, replica);
  }

  /**
   * Compares the two, and downloads what the directory lacks. Call it before the store is opened.
   *
   * @throws IOException if the server must not start
   */
  public static ReplicaStart prepare(Path data, Replica replica) throws IOException {
    if (!Files.isDirectory(data) || !JournalCopy.hasSegments(FileDisk.openExisting(data))) {
      if (replica.head().isEmpty()) {
        replica.checkWritable();
        return new ReplicaStart(data.toAbsolutePath(), replica);
      }
      FileDisk.open(data).close();
      requireEmpty(data.toRealPath());
    } else if (!isInterrupted(data)) {
      IncompleteMarker.requireAbsent(FileDisk.openExisting(data));
    }
    ReplicaStart start = new ReplicaStart(data.toRealPath(), replica);
    try (DirectoryLock _ = DirectoryLock.acquire(data);
        ReplicaMarker marker = ReplicaMarker.open(data, replica.location())) {
      start.decideAndRestore(marker);
    }
    return start;
  }

  private void decideAndRestore(ReplicaMarker marker) throws IOException {
    ReplicaState found =
        (isFirstUse(marker) ? replica.head() : headIfReachable())
            .map(Replica.Versioned::state)
            .orElse(null);
    if (found == null) {
      marker.requireLastSegment();
      action = marker.phase() == Phase.SUPERSEDED ? Action.REFUSE : Action.WRITE;
      clicks = isReadOnly() || isFirstUse(marker) ? null : new ClickCarryOver(data, Instant.now());
      return;
    }
    decide(found, marker);
    if (action == Action.RESTORE) {
      logRestore();
      files.restore(found, onlyJournal, List.of(), marker);
    }
  }

  private boolean isFirstUse(ReplicaMarker marker) throws IOException {
    return marker.phase() == Phase.NEW || !hasJournal();
  }

  private void logRestore() {
    LOG.log(Level.INFO, "restoring " + data + " from " + replica.location());
  }

  private void decide(ReplicaState found, ReplicaMarker marker) throws IOException {
    state = found;
    boolean isOwn = marker.hasWritten(found);
    // A server that has been superseded has gone on counting clicks, which a restore would lose.
    boolean hasStopped = marker.phase() != Phase.SUPERSEDED && !found.mayHaveOtherWriter(data);
    contents = compare(found, marker);
    action = isOwn ? contents.ifOwn : hasStopped ? contents.ifStopped : contents.ifRunning;
    if (action == Action.REFUSE && (isFirstUse(marker) || isOwn)) {
      throw ReplicaException.refused(
          (isOwn
                  ? "it has changes that this data directory has lost; "
                  : "it was written from another data directory; ")
              + advice());
    }
    // The writer's own clicks and audit events are newer than their copies.
    onlyJournal = isOwn && contents == Contents.REPLICA_AHEAD;
  }

  /**
   * Decides without a timeout, and downloads what the directory lacks. The server may be running,
   * but must reject changes. Unless it {@link #isReadOnly}, {@link #catchUp} comes next.
   */
  void prepareCatchUp(ReplicaMarker marker) throws IOException {
    ReplicaState found;
    do {
      found = currentState();
      comparedChange = LastChange.in(disk);
      decide(found, marker);
      if (action != Action.RESTORE) {
        files.discardStaged();
        staged = List.of();
        return;
      }
      logRestore();
      staged = files.stage(found, onlyJournal, List.of());
    } while (!found.equals(currentState()));
  }

  private ReplicaState currentState() throws IOException {
    return replica.head().orElseThrow(ReplicaHead::missing).state();
  }

  /**
   * Puts the download in place once the stores are closed, and keeps the clicks since the start.
   * The next start is then an ordinary restart, whose first commit is the takeover.
   */
  void catchUp(ReplicaMarker marker) throws IOException {
    ReplicaState found = Objects.requireNonNull(state, "not compared");
    try (DirectoryLock _ = DirectoryLock.acquire(data)) {
      if (!LastChange.in(disk).equals(comparedChange)) { // A save may have been in the queue.
        decide(found, marker);
      }
      if (action == Action.RESTORE && onlyJournal) {
        files.restore(found, true, staged, marker);
      } else if (action == Action.RESTORE) {
        Objects.requireNonNull(clicks, "compared at the start")
            .keepAcross(() -> files.restore(found, false, staged, marker));
      }
      files.discardStaged();
      if (!isReadOnly()) {
        marker.adopt(found);
        marker.enter(nextPhase());
      }
    }
  }

  private Contents compare(ReplicaState found, ReplicaMarker marker) throws IOException {
    boolean isNew = marker.phase() == Phase.NEW;
    if (!hasJournal()) {
      return isNew || marker.hasWritten(found) ? Contents.EMPTY_DIRECTORY : Contents.REPLICA_AHEAD;
    }
    boolean isWriter = marker.hasWritten(found) && hasLastFrame(found);
    if (isWriter && (!isNew || found.files().isEmpty())) {
      return Contents.SAME_OR_DIRECTORY_AHEAD; // The usual restart reads no segment.
    }
    LastChange change = LastChange.in(disk).orElse(null);
    boolean isBehind = change == null || has(found, change, marker);
    // A download that has never been served counts as empty too.
    if (isNew && isBehind && (change == null || marker.copyTime().isPresent())) {
      return Contents.EMPTY_DIRECTORY;
    }
    if (isWriter || files.hasAll(found)) {
      return Contents.SAME_OR_DIRECTORY_AHEAD;
    }
    if (!isBehind) {
      return Contents.DIVERGED;
    }
    return isNew && StoreBackup.journalTimeOf(data).isPresent()
        ? Contents.OLDER_BACKUP
        : Contents.REPLICA_AHEAD;
  }

  private boolean hasJournal() throws IOException {
    return JournalCopy.hasSegments(disk) && !isInterrupted(data);
  }

  private boolean hasLastFrame(ReplicaState own) throws IOException {
    ReplicaFile last = own.lastSegmentWithFrames().orElse(null);
    return last == null || JournalFiles.hasSegment(disk, last.path(), last.identity(), last.size());
  }

  /** Returns whether the replica has the directory's journal up to its last change. */
  private boolean has(ReplicaState found, LastChange change, ReplicaMarker marker)
      throws IOException {
    for (String name : disk.list()) {
      if (Journal.isSegment(name) && name.compareTo(change.segment()) <= 0) {
        ReplicaFile copy =
            found.files().stream().filter(file -> file.path().equals(name)).findAny().orElse(null);
        // If either side has compacted the segment, only the marker knows.
        boolean isCopied =
            copy != null
                ? files.isStartOf(copy)
                : marker.hasCopied(
                    name,
                    name.equals(change.segment())
                        ? change.offset()
                        : Files.size(data.resolve(name)) - 1,
                    found);
        if (!isCopied) {
          return false;
        }
      }
    }
    return true;
  }

  /** Works like {@link Replica#head}, but leaves it to the uploads to report a failure. */
  private Optional<Replica.Versioned> headIfReachable() {
    FutureTask<Optional<Replica.Versioned>> request = new FutureTask<>(replica::head);
    Thread.ofPlatform().daemon().name("goto-replica-start").start(request);
    try {
      return request.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException unreachable) {
      LOG.log(
          Level.INFO,
          "starting without comparing the data with "
              + replica.location()
              + ", which cannot be read yet");
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Only a restore leaves a directory that is unfinished and has a replica. */
  private static boolean isInterrupted(Path data) throws IOException {
    return Files.isDirectory(data.resolve(ReplicaMarker.DIRECTORY))
        && IncompleteMarker.exists(FileDisk.openExisting(data));
  }

  private static void requireEmpty(Path data) throws IOException {
    Optional<String> other =
        EmptyDirectory.firstOther(EmptyDirectory.names(data), OWN_FILES::contains);
    if (other.isPresent() && !isInterrupted(data)) {
      throw ReplicaException.refused(
          "%s has no links, but contains other files, such as \"%s\"; move them into a new hidden directory, such as %s, or restore into a new or empty directory"
              .formatted(data, other.get(), data.resolve(".old")));
    }
  }

  boolean hasCompared() {
    return state != null;
  }

  boolean isReadOnly() {
    return action == Action.REFUSE;
  }

  /** Returns what the operator can do if this server may not write, now or later. */
  public String advice() {
    return (isReadOnly() ? contents : Contents.DIVERGED).advice(data);
  }

  private Phase nextPhase() {
    return action == Action.RESTORE || StoreBackup.journalTimeOf(data).isPresent()
        ? Phase.RESTORED
        : Phase.WRITING;
  }

  /**
   * Takes the replica over if that was decided. Call it when nothing else can fail.
   *
   * @return false if another server has written since {@link #prepare}. The caller must close the
   *     store without serving, and start again.
   */
  boolean finish(ReplicaHead head) throws IOException {
    if (state == null || action == Action.WRITE) {
      return true;
    }
    if (head.tryTakeOver(state, nextPhase())) {
      return true;
    }
    if (contents == Contents.EMPTY_DIRECTORY) {
      // A busy server writes more often than another can start. This start has shown that it
      // works, so it takes over now, and the next one downloads the rest.
      IncompleteMarker.begin(disk);
      head.takeOverLatest(state);
    }
    return false;
  }
}
