package gotourl.store.clicks;

import gotourl.journal.FileMirror;
import java.io.Closeable;
import java.io.IOException;

/** Mirrors the clicks from one set of simulated disks to another. */
final class ClickCopy implements Closeable {

  private final ClickBackupFiles files;
  private final FileMirror mirror;

  ClickCopy(ClickDisks source, ClickDisks target) {
    files = new ClickBackupFiles(source);
    mirror =
        new FileMirror(directory ->
            switch (directory) {
              case ClickBackupFiles.JOURNAL -> target.journal();
              case ClickBackupFiles.DELTAS -> target.files().deltas();
              case ClickBackupFiles.ORPHANS -> target.files().orphans();
              case ClickBackupFiles.MONTHS -> target.files().months();
              default -> throw new AssertionError(directory);
            });
  }

  long update() throws IOException {
    return mirror.update(files);
  }

  @Override
  public void close() throws IOException {
    mirror.close();
  }
}
