package gotourl.store.embedded;

import gotourl.journal.BackupFile;
import gotourl.journal.CopyTime;
import gotourl.journal.FileMirror;
import gotourl.journal.JournalCopy.Companion;
import gotourl.journal.StoreFiles;
import gotourl.store.audit.AuditBackupFiles;
import gotourl.store.clicks.ClickBackupFiles;
import gotourl.store.clicks.ClickDisks;
import gotourl.store.embedded.table.CheckpointFile;
import gotourl.store.embedded.table.SearchTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Names the stores that a backup, a standby and a replica contain in addition to the journal.
 * Nothing else is copied, in particular not the visitor salt.
 */
public final class DataFiles {

  /** The files that describe a journal, and must be deleted when its segments are replaced. */
  public static final List<String> OUTDATED_BY_RESTORE =
      Stream.concat(
              CheckpointFile.NAMES.stream(),
              Stream.of(RetentionSweep.FILE, SearchTexts.FILE, CopyTime.IN_SERVICE))
          .toList();

  private DataFiles() {}

  private static List<StoreFiles> stores(Path data) {
    return List.of(new AuditBackupFiles(data), new ClickBackupFiles(ClickDisks.forReading(data)));
  }

  /** Returns the {@linkplain StoreFiles#list files} of all stores. */
  public static List<BackupFile> list(Path data) throws IOException {
    List<BackupFile> files = new ArrayList<>();
    for (StoreFiles store : stores(data)) {
      files.addAll(store.list());
    }
    return files;
  }

  /** Returns whether a store has written any data after this time. */
  public static boolean haveChangedSince(Path data, Instant time) throws IOException {
    for (BackupFile file : list(data)) {
      if (!ClickBackupFiles.isEmptyJournal(file)
          && Files.getLastModifiedTime(data.resolve(file.path())).toInstant().isAfter(time)) {
        return true;
      }
    }
    return false;
  }

  /** Returns a companion that updates all stores in a mirror. */
  static Companion companion(Path data, FileMirror mirror) {
    List<StoreFiles> stores = stores(data);
    return () -> {
      long bytes = 0;
      for (StoreFiles store : stores) {
        bytes += mirror.update(store);
      }
      return bytes;
    };
  }
}
