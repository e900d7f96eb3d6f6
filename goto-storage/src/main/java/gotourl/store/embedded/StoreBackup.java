package gotourl.store.embedded;

import gotourl.io.FileOwner;
import gotourl.journal.CopyDetector;
import gotourl.journal.CopyRefusedException;
import gotourl.journal.CopyTime;
import gotourl.journal.DirectoryLock;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.FileMirror;
import gotourl.journal.Journal;
import gotourl.journal.JournalCopy;
import gotourl.journal.JournalCopy.Companion;
import gotourl.store.clicks.ClickDisk;
import gotourl.store.embedded.record.RecordCodec;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * A backup of a data directory, created with or without a running server. The source is read
 * without its lock, and the target is locked.
 *
 * @param bytes the number of bytes copied, not counting hard links
 * @param segments the number of segments added or started
 * @param time the backup contains everything that was acknowledged before this time
 */
public record StoreBackup(long bytes, int segments, Instant time) {

  /**
   * Creates a backup, or updates an earlier one in the same directory.
   *
   * @param shouldContinue receives the bytes copied so far, and returns whether to continue
   * @throws OpenException with a one-line message if the backup fails
   */
  public static StoreBackup create(Path source, Path target, LongPredicate shouldContinue)
      throws OpenException {
    try (FileDisk from = source(source)) {
      requireLinks(source);
      requireDistinct(source, target);
      try (FileDisk to = FileDisk.open(target);
          DirectoryLock lock = DirectoryLock.acquire(target);
          FileMirror mirror = ClickDisk.mirrorInto(target)) {
        assert lock != null;
        return create(from, to, DataFiles.companion(source, mirror), shouldContinue);
      }
    } catch (IOException e) {
      throw failed(source, target, e);
    }
  }

  public static StoreBackup create(
      Disk from, Disk to, Companion companion, LongPredicate shouldContinue) throws IOException {
    try (JournalCopy copy = open(from, to)) {
      copy.setCompanion(companion);
      copy.setProgressCallback(shouldContinue);
      Instant time = time(from, InstantSource.system());
      JournalCopy.Pass pass = copy.copy();
      copy.recordTime(time);
      return new StoreBackup(pass.bytes(), pass.segments(), time);
    }
  }

  /** Checks that a directory has a journal to back up. */
  public static void requireLinks(Path source) throws IOException, OpenException {
    if (!JournalCopy.hasSegments(source(source))) {
      throw new OpenException(source + " contains no links to back up");
    }
  }

  /** Describes a new backup that was written in another way. */
  public static StoreBackup of(Path backup) throws OpenException {
    try (Stream<Path> walk = Files.walk(backup)) {
      List<File> files = walk.map(Path::toFile).filter(File::isFile).toList();
      int segments = (int) files.stream().filter(file -> Journal.isSegment(file.getName())).count();
      return new StoreBackup(
          files.stream().mapToLong(File::length).sum(), segments, timeOf(backup).orElseThrow());
    } catch (IOException e) {
      throw OpenException.of(backup, e);
    }
  }

  /** Returns the time of a backup that starts now. A backup of a backup keeps the source's time. */
  static Instant time(Disk from, InstantSource clock) throws IOException {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    return CopyTime.read(from).orElse(now);
  }

  /** Returns the time of the backup in this directory, or empty if it has none. */
  public static Optional<Instant> timeOf(Path copy) {
    return readTime(copy, CopyTime::read);
  }

  /** Returns that time even if a server has run there, until it has saved a change. */
  public static Optional<Instant> journalTimeOf(Path data) {
    return readTime(data, CopyTime::ofJournal);
  }

  private interface TimeReader {
    Optional<Instant> read(Disk disk) throws IOException;
  }

  private static Optional<Instant> readTime(Path directory, TimeReader reader) {
    try (FileDisk disk = FileDisk.openExisting(directory)) {
      return reader.read(disk);
    } catch (IOException e) {
      return Optional.empty(); // The caller will see the same failure when it reads the backup.
    }
  }

  /** Returns whether a server is known to have run on the backup in this directory. */
  public static boolean isInService(Path copy) {
    try (FileDisk disk = FileDisk.openExisting(copy)) {
      return CopyTime.isInService(disk) || CopyDetector.hasStartedInBackup(disk);
    } catch (IOException e) {
      return false; // The backup directory may be unmounted or on another host.
    }
  }

  /**
   * Opens the backup. Any checkpoint left by a server that ran on it is deleted, because it would
   * not cover the new segments. So are the other traces of that server.
   */
  static JournalCopy open(Disk from, Disk to) throws IOException {
    JournalCopy copy = JournalCopy.open(from, RecordCodec.CONTENT, to);
    boolean deleted = false;
    for (String name : DataFiles.OUTDATED_BY_RESTORE) {
      if (to.list().contains(name)) {
        to.delete(name);
        deleted = true;
      }
    }
    if (deleted) {
      to.sync();
    }
    CopyDetector.forget(to);
    return copy;
  }

  public static FileDisk source(Path source) throws OpenException {
    if (!Files.isDirectory(source)) {
      throw new OpenException(source + " is not a directory");
    }
    return FileDisk.openExisting(source);
  }

  public static void requireDistinct(Path source, Path target) throws IOException, OpenException {
    if (Files.isRegularFile(target)) {
      throw new OpenException(target + " is a file, not a directory");
    }
    if (Files.exists(target) && Files.isSameFile(source, target)) {
      throw new OpenException("cannot copy a directory to itself: " + target);
    }
  }

  static OpenException failed(Path source, Path target, IOException e) {
    return switch (e) {
      case DirectoryLock.HeldException held ->
          new OpenException(target + " is in use by process " + held.pid(), held);
      case CopyRefusedException refused ->
          new OpenException(
              "cannot write a backup to " + target + ": " + refused.getMessage(), refused);
      case AccessDeniedException denied ->
          new OpenException(
              "cannot copy " + source + " to " + target + ": " + explain(denied), denied);
      default -> new OpenException("cannot copy " + source + " to " + target + ": " + reason(e), e);
    };
  }

  private static String explain(AccessDeniedException denied) {
    return FileOwner.explainDenial(Path.of(denied.getFile()).resolveSibling(""), denied);
  }

  /** Describes an I/O error, adding the reason that a file system exception's message may lack. */
  public static String reason(IOException e) {
    if (e instanceof AccessDeniedException denied) {
      return denied.getFile() + ": " + explain(denied);
    }
    if (e instanceof FileSystemException named) {
      String reason = named.getReason() == null ? e.getClass().getSimpleName() : named.getReason();
      return String.join(": ", List.of(String.valueOf(named.getFile()), reason));
    }
    return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
  }
}
