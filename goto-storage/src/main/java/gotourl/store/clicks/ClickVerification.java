package gotourl.store.clicks;

import gotourl.journal.FileMirror;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The result of verifying the clicks of a data directory. Verification reads all files and checks
 * their checksums. It changes nothing and may run while a server is running.
 *
 * @param clicks the number of readable clicks on links
 * @param damagedFiles the number of damaged files
 */
public record ClickVerification(long clicks, int damagedFiles) {

  /**
   * Verifies a data directory. A directory without clicks is valid.
   *
   * @param findings receives one line for each damaged file
   */
  public static ClickVerification verify(Path data, Consumer<String> findings) throws IOException {
    return verify(ClickDisks.forReading(data), findings);
  }

  static ClickVerification verify(ClickDisks disks, Consumer<String> findings) throws IOException {
    AtomicInteger damagedFiles = new AtomicInteger();
    try (EmbeddedClicks clicks =
        EmbeddedClicks.openForReading(
            disks,
            line -> {
              damagedFiles.incrementAndGet();
              findings.accept(line);
            })) {
      clicks.checkFiles();
      return new ClickVerification(clicks.count().total(), damagedFiles.get());
    }
  }

  /**
   * Copies the clicks of a damaged data directory to a new one, skipping damaged files.
   *
   * @param clean the new directory, which must not be locked
   * @param findings receives one line for each skipped file
   * @return the number of skipped files
   */
  public static int repair(Path damaged, Path clean, Consumer<String> findings) throws IOException {
    try (FileMirror mirror = ClickDisk.mirrorInto(clean)) {
      var _ = mirror.update(new ClickBackupFiles(ClickDisks.forReading(damaged)));
    }
    return ClickDisks.in(clean).files().deleteDamaged(findings);
  }
}
