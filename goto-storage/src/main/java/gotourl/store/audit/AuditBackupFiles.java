package gotourl.store.audit;

import gotourl.journal.BackupFile;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.StoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Lists the files of the audit log. None is hard-linked, because any of them may still grow. */
public record AuditBackupFiles(Path data) implements StoreFiles {

  private static final String DIRECTORY = "audit/";

  @Override
  public List<BackupFile> list() throws IOException {
    Disk disk = FileDisk.openExisting(AuditFiles.directory(data));
    List<BackupFile> files = new ArrayList<>();
    Set<String> series = new HashSet<>();
    for (String name : AuditFiles.names(disk).stream().sorted(Comparator.reverseOrder()).toList()) {
      boolean isNewest = series.add(name.substring(name.lastIndexOf('.')));
      // A file only grows, and its name is never used again, so it needs no other identity.
      files.add(BackupFile.of(disk, DIRECTORY, name, _ -> "", isNewest));
    }
    return files;
  }

  @Override
  public List<String> directories() {
    return List.of(DIRECTORY);
  }

  @Override
  public boolean expires(String directory, String name) {
    return AuditFiles.hasEvents(name);
  }
}
