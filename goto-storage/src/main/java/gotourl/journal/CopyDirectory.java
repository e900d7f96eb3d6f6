package gotourl.journal;

import gotourl.io.EmptyDirectory;
import gotourl.journal.SegmentScan.TornTail;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The target directory of a {@link JournalCopy}. It adds segments durably, one at a time, and
 * refuses to modify a directory that contains anything other than a copy of this journal.
 */
final class CopyDirectory implements Closeable {

  /** Goto's files that an otherwise empty target may contain. */
  private static final Set<String> OWN_FILES = Set.of(DirectoryLock.NAME, IncompleteMarker.FILE);

  /** Temporary files that an interrupted process leaves in a copy. */
  private static final Pattern TEMPORARY_FILE =
      Pattern.compile(
          "([0-9a-f]{16}(\\.[0-9a-f]{8})?\\.seg|backup|backup-time|manifest|unfinished)\\.tmp");

  private final Disk disk;
  private final FileMirror mirror;

  /** The segments in the copy. No other process is allowed to add segments to the directory. */
  private final NavigableSet<SegmentName> segments;

  /**
   * The segment that was last when the copy was opened. This segment may be incomplete if the
   * previous copying process crashed.
   */
  private final @Nullable SegmentName lastAtOpen;

  private @Nullable CopyRecord record;
  private boolean isIncomplete;
  private int segmentsAdded;

  /**
   * Opens the target directory of a copy.
   *
   * @throws CopyRefusedException if the directory is not a copy, or a server has written to it
   */
  CopyDirectory(Disk disk) throws IOException {
    this.disk = disk;
    this.mirror = new FileMirror(_ -> disk);
    this.record = CopyRecord.read(disk);
    List<String> files = disk.list();
    if (record == null) {
      requireEmpty(files);
    }
    for (String file : files) {
      if (TEMPORARY_FILE.matcher(file).matches()) {
        disk.delete(file);
      }
    }
    this.isIncomplete = record == null || files.contains(IncompleteMarker.FILE);
    this.segments = SegmentName.in(disk);
    if (record != null) {
      removeEmptySuccessors(record);
    }
    this.lastAtOpen = segments.isEmpty() ? null : segments.last();
  }

  private static void requireEmpty(List<String> files) throws CopyRefusedException {
    Optional<String> other =
        EmptyDirectory.firstOther(files, TEMPORARY_FILE.asMatchPredicate().or(OWN_FILES::contains));
    if (other.isPresent()) {
      throw new CopyRefusedException(
          "the directory is not a backup and contains other files, such as \""
              + other.get()
              + "\"; use a new or empty directory");
    }
  }

  /** Removes any empty segment left by a server that ran on the copy without writing anything. */
  private void removeEmptySuccessors(CopyRecord known) throws IOException {
    for (SegmentName name : List.copyOf(segments)) {
      if (isAppendedTo(disk, name, known)) {
        throw new CopyRefusedException(
            name.file()
                + " was written by a server running in this directory, so the directory is "
                + "no longer a backup; use a new or empty directory");
      }
      SegmentHeader header;
      try (Disk.Reader segment = disk.open(name.file())) {
        header = header(segment);
      }
      if (!known.covers(name.number(), header)) {
        remove(name);
      }
    }
  }

  /**
   * Returns whether a server running on the copy created this segment and appended frames to it.
   */
  static boolean isAppendedTo(Disk copy, SegmentName name, CopyRecord known) throws IOException {
    if (name.number() < known.number()) {
      return false;
    }
    try (Disk.Reader segment = copy.open(name.file())) {
      return !known.covers(name.number(), header(segment)) && segment.size() > SegmentHeader.BYTES;
    }
  }

  NavigableSet<SegmentName> segments() {
    return segments;
  }

  long bytesCopied() {
    return mirror.bytesCopied();
  }

  int segmentsAdded() {
    return segmentsAdded;
  }

  /** Throws if another process has added or removed segments. */
  void checkUnchanged() throws IOException {
    NavigableSet<SegmentName> now = SegmentName.in(disk);
    if (!now.equals(segments)) {
      if (segments.containsAll(now)) {
        throw new IOException(
            "files have disappeared from the backup; check that the right directory is mounted");
      }
      now.removeAll(segments);
      throw new CopyRefusedException(
          now.first().file() + " was added by another process; a server is using the backup");
    }
  }

  /**
   * Starts a copy pass and records the last segment that the pass may copy. Throws if the directory
   * holds a copy of a different journal.
   *
   * @param last the source journal's last segment
   * @param isContinuous whether the copy remains a prefix of the journal during the whole pass
   */
  void begin(SegmentName last, SegmentHeader header, boolean isContinuous) throws IOException {
    CopyRecord known = record;
    if (known != null && !known.journal().equals(header.journal())) {
      throw new CopyRefusedException(
          "the two directories contain different journals; use a new or empty directory");
    }
    if (known != null && last.number() < known.number()) {
      throw new CopyRefusedException(
          "the journal ends at %s but its backup continues to %s, so the journal has lost data"
              .formatted(last.file(), SegmentHeader.fileName(known.number())));
    }
    isIncomplete |= !isContinuous;
    if (isIncomplete && !IncompleteMarker.exists(disk)) {
      IncompleteMarker.begin(disk);
    }
    if (known == null || !known.covers(last.number(), header)) {
      removeReplaced(last, JournalFiles.identity(header));
      record = CopyRecord.of(header);
      record.write(disk);
    }
  }

  /** Copies a segment, or the bytes appended to it since the last pass. */
  void add(SegmentName name, BackupFile file) throws IOException {
    if (mirror.hasStarted(file)) {
      mirror.copy(file);
      return;
    }
    removeReplaced(name, file.identity());
    if (segments.contains(name) && !name.equals(lastAtOpen)) {
      mirror.adopt(file); // The copy is intact even if the source header is now damaged.
    } else {
      mirror.copy(file);
      segments.add(name);
      segmentsAdded++;
    }
  }

  /**
   * Deletes a copied segment that the source journal has since replaced. A journal only ever
   * replaces its last segment, and only if that segment was never synced. Any other difference
   * means that the source journal has lost data, so the copied segment is kept.
   */
  private void removeReplaced(SegmentName name, String identity) throws IOException {
    if (!segments.contains(name) || identity.equals(JournalFiles.DAMAGED)) {
      return;
    }
    try (Disk.Reader copied = disk.open(name.file())) {
      SegmentHeader old = header(copied);
      if (old == null || JournalFiles.identity(old).equals(identity)) {
        return;
      }
      TornTail torn = new TornTail();
      new SegmentScan(copied, old.salt(), copied.size()).run(torn);
      if (torn.provesSync || name.generation() != 0) {
        throw new CopyRefusedException(
            ("%s differs from its earlier copy, so the journal has lost data that the "
                    + "backup still has")
                .formatted(name.file()));
      }
    }
    remove(name);
  }

  /**
   * Ends a copy pass by deleting the segments that the source journal no longer has. Deleting them
   * is safe only after the pass has copied everything else.
   */
  void end(JournalFiles.Listing source) throws IOException {
    if (source.manifest().isPresent()) {
      mirror.copy(source.manifest().get());
    } else if (DiskFiles.read(disk, Manifest.NAME) != null) {
      mirror.delete(Manifest.NAME);
      disk.sync();
    }
    for (SegmentName name : List.copyOf(segments)) {
      if (!source.segments().containsKey(name)) {
        remove(name);
      }
    }
    if (isIncomplete) {
      IncompleteMarker.end(disk);
      isIncomplete = false;
    }
  }

  private void remove(SegmentName name) throws IOException {
    mirror.delete(name.file());
    disk.sync();
    segments.remove(name);
  }

  /** Reads a segment's header, or returns null if both copies of the header are damaged. */
  static @Nullable SegmentHeader header(Disk.Reader segment) throws IOException {
    return switch (SegmentHeader.read(segment)) {
      case SegmentHeader.Decoded.Valid(SegmentHeader header, int damagedAt, _) -> header;
      case SegmentHeader.Decoded.Newer(int format) ->
          throw new CopyRefusedException(
              "the journal has format %d, but this version of Goto supports formats up to %d"
                  .formatted(format, SegmentHeader.FORMAT));
      case SegmentHeader.Decoded.Damaged() -> null;
    };
  }

  @Override
  public void close() throws IOException {
    mirror.close();
  }
}
