package gotourl.store.audit;

import gotourl.journal.BackupFile;
import gotourl.journal.Disk;
import gotourl.journal.DiskFiles;
import gotourl.journal.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Mirrors the audit log into a backup, a standby or a repaired copy, even while a server runs. */
public final class AuditCopy {

  private AuditCopy() {}

  /**
   * Copies every event that was durable when the call began, and deletes the files that have
   * expired in the source. A file that has grown is replaced, because older backups may link to it.
   *
   * @return the number of bytes copied
   */
  public static long update(Path source, Path target) throws IOException {
    Path from = AuditFiles.directory(source);
    Path to = AuditFiles.directory(target);
    Disk copy = FileDisk.openExisting(to);
    Set<String> others = new HashSet<>(AuditFiles.names(copy));
    List<String> names = AuditFiles.names(FileDisk.openExisting(from));
    long bytes = 0;
    for (String name : names) {
      Path file = from.resolve(name);
      try {
        if (!others.remove(name) || Files.size(file) != Files.size(to.resolve(name))) {
          byte[] content = Files.readAllBytes(file);
          AuditFiles.createDirectory(target);
          DiskFiles.write(copy, name, out -> out.append(ByteBuffer.wrap(content)));
          bytes += content.length;
        }
      } catch (NoSuchFileException e) {
        if (Files.exists(file)) {
          throw e; // Otherwise the file has just expired.
        }
      }
    }
    for (String expired : others) {
      copy.delete(expired);
    }
    return bytes;
  }

  /** Lists the files that {@link #update} would copy, for a copy that is not a directory. */
  public static List<BackupFile> files(Path source) throws IOException {
    Disk disk = FileDisk.openExisting(AuditFiles.directory(source));
    List<BackupFile> files = new ArrayList<>();
    Set<String> series = new HashSet<>();
    for (String name : AuditFiles.names(disk).stream().sorted(Comparator.reverseOrder()).toList()) {
      boolean isNewest = series.add(name.substring(name.lastIndexOf('.')));
      // A file only grows, and its name is never used again, so it needs no other identity.
      files.add(BackupFile.of(disk, "audit/", name, _ -> "", isNewest));
    }
    return files;
  }
}
