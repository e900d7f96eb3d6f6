package gotourl.replica;

import gotourl.journal.BackupFile;
import gotourl.journal.FileDisk;
import gotourl.journal.Journal;
import gotourl.journal.JournalFiles;
import gotourl.store.embedded.DataFiles;
import gotourl.store.embedded.LastChange;
import gotourl.store.embedded.StoreBackup;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that bring a replica up to date. One thread runs {@link #connect}, {@link #uploadLinks}
 * and {@link #confirm}. A second one may run the other steps, which can take minutes, so that they
 * never delay a link. Their results become part of the replica with the next {@link #uploadLinks}.
 */
final class ReplicaWriter implements Closeable {

  /** The uploaded files of the clicks and the audit log, which have everything before this time. */
  private record Others(List<ReplicaFile> files, Instant time) {}

  private final Path data;
  private final Replica replica;
  private final ReplicaHead head;
  private final InstantSource clock;
  private final JournalFiles journal;
  private final ReplicaCleanup cleanup;
  private final FileUploader uploader;

  /** The journal's files at the last {@link #uploadLinks}, or null before {@link #connect}. */
  private volatile JournalFiles.@Nullable Snapshot last;

  private volatile boolean isConnected;
  private volatile Others others;
  private volatile Instant linksTime;
  private volatile Instant othersTime;

  ReplicaWriter(
      Path data, Replica replica, ReplicaHead head, StateRetention retention, InstantSource clock) {
    this.data = data;
    this.replica = replica;
    this.head = head;
    this.clock = clock;
    this.journal = new JournalFiles(FileDisk.openExisting(data));
    this.cleanup = new ReplicaCleanup(replica, retention);
    this.uploader = new FileUploader(replica, cleanup::protect);
    linksTime = head.copyTime().orElse(clock.instant());
    othersTime = linksTime;
    others = new Others(List.of(), clock.instant());
  }

  /** Returns whether {@link #connect} has succeeded. */
  boolean isConnected() {
    return isConnected;
  }

  /** Returns whether the second thread may run. It can then free space in a full storage. */
  boolean ownsReplica() {
    return last != null;
  }

  /** Returns the time before which the replica has all changes to links and users. */
  Instant linksTime() {
    return linksTime;
  }

  /** Returns the time before which the replica has all clicks and audit events. */
  Instant othersTime() {
    return othersTime;
  }

  /**
   * Returns whether the data directory has anything that has not been uploaded. It reads only local
   * files, and may be called while an upload hangs.
   */
  boolean isBehind(ReplicaMarker marker) throws IOException {
    try (JournalFiles files = new JournalFiles(FileDisk.openExisting(data))) {
      return files.snapshot().all().stream()
              .anyMatch(file -> Journal.isSegment(file.path()) && !marker.hasCopiedAll(file))
          || DataFiles.haveChangedSince(data, othersTime);
    }
  }

  /** Returns what this writer has uploaded so far. */
  StoreBackup totals() {
    return new StoreBackup(uploader.bytes(), uploader.segments(), linksTime);
  }

  /** Checks that this directory may write to the replica, and claims a new one. */
  void connect() throws IOException {
    JournalFiles.Snapshot now = BackupFile.retrying(journal::snapshot);
    Optional<ReplicaState> state = head.current();
    if (state.isPresent() && last == null) {
      List<ReplicaFile> files = state.get().files();
      uploader.continueFrom(files);
      others = new Others(files.stream().filter(file -> !file.isOfJournal()).toList(), others.time);
      last = now;
    }
    replica.checkWritable();
    if (state.isEmpty()) {
      // A new store fits into the state, so it is never mistaken for an unfinished upload.
      boolean isTiny =
          now.all().size() == 1 && now.all().getFirst().size() <= FileUploader.MAX_TAIL_BYTES;
      head.commit(now.journal(), now(), isTiny ? uploader.upload(now.all()) : List.of());
      boolean isBlank = LastChange.in(FileDisk.openExisting(data)).isEmpty();
      System.getLogger(Replicator.class.getName())
          .log(
              isBlank ? Level.WARNING : Level.INFO,
              "created a new replica at "
                  + replica.location()
                  + (isBlank
                      ? " for an empty data directory; if you meant to restore one, correct -replica before anyone creates a link"
                      : ""));
    }
    last = now;
    isConnected = true;
  }

  /**
   * Checks with one request that the replica is reachable, and that no other server has taken it.
   */
  void confirm() throws IOException {
    var _ = head.latest();
  }

  /**
   * Uploads the journal's new frames, and writes a state if anything has changed.
   *
   * @param withCompacted whether to upload new compacted segments too. Otherwise the replica keeps
   *     the segments that they replace, until {@link #uploadLargeFile} has uploaded them.
   * @return whether it has written a state
   */
  boolean uploadLinks(boolean withCompacted) throws IOException {
    return BackupFile.retrying(() -> tryUploadLinks(withCompacted));
  }

  private boolean tryUploadLinks(boolean withCompacted) throws IOException {
    // The clicks come first, so that the journal has every link that they refer to.
    Others rest = others;
    Instant time = now();
    JournalFiles.Snapshot now = journal.snapshot();
    List<ReplicaFile> copied = head.current().map(ReplicaState::files).orElse(List.of());
    Optional<String> lastCopied =
        JournalFiles.lastSegment(copied.stream().map(ReplicaFile::path).toList());

    last = now;
    uploader.forget(
        ReplicaFile::isOfJournal,
        Stream.concat(now.all().stream(), now.deleted().stream()).toList());
    List<ReplicaFile> files = new ArrayList<>(rest.files);
    List<BackupFile> continuing = lastCopied.map(now::continuing).orElse(List.of());
    if (withCompacted
        || continuing.isEmpty()
        || now.compacted().stream().allMatch(uploader::isComplete)) {
      files.addAll(uploader.upload(now.all()));
    } else {
      copied.stream()
          .filter(file -> file.isOfJournal() && !file.path().equals(lastCopied.orElseThrow()))
          .forEach(files::add);
      files.addAll(uploader.upload(continuing));
    }
    files.sort(Comparator.comparing(ReplicaFile::path));
    boolean isChanged = !files.equals(copied) || head.hasOtherWriter();
    if (isChanged) {
      Stream.concat(copied.stream(), files.stream())
          .flatMap(ReplicaFile::objects)
          .forEach(cleanup::protect);
      head.commit(now.journal(), time, files);
    }
    journal.release(now.originals().getLast().path());
    linksTime = time;
    othersTime = rest.time;
    return isChanged;
  }

  /** Uploads the new clicks and audit events. */
  void uploadOthers() throws IOException {
    others =
        BackupFile.retrying(() -> {
          Instant time = now();
          List<BackupFile> sources = DataFiles.list(data);
          uploader.forget(file -> !file.isOfJournal(), sources);
          return new Others(uploader.upload(sources), time);
        });
  }

  /** Uploads a new compacted segment, or a sealed one in larger extents. Returns false if idle. */
  boolean uploadLargeFile(BooleanSupplier isCancelled) throws IOException {
    JournalFiles.Snapshot now = snapshot();
    Optional<BackupFile> compacted =
        now.compacted().stream().filter(file -> !uploader.isComplete(file)).findFirst();
    Optional<BackupFile> fragmented =
        now.originals().stream().filter(uploader::isFragmented).findFirst();
    try {
      if (compacted.isPresent()) {
        var _ = uploader.upload(compacted.get(), isCancelled);
      } else if (fragmented.isPresent()) {
        uploader.defragment(fragmented.get(), isCancelled);
      }
      return compacted.isPresent() || fragmented.isPresent();
    } catch (NoSuchFileException compactedMeanwhile) {
      return false; // The next snapshot has its replacement.
    }
  }

  /** See {@link ReplicaCleanup#scan}. */
  List<String> scan() throws IOException {
    return cleanup.scan(head::latest, uploader, ReplicaHead.day(clock.instant()));
  }

  /** Deletes up to this many of the objects that {@link #scan} has found to be unused. */
  void deleteUnused(int count) throws IOException {
    cleanup.delete(count);
  }

  /** Must be called on the thread that uploads the links, or after it has ended. */
  @Override
  public void close() throws IOException {
    journal.close();
  }

  private JournalFiles.Snapshot snapshot() {
    return Objects.requireNonNull(last, "not connected");
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }
}
