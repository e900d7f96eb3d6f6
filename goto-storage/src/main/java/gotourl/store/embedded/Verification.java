package gotourl.store.embedded;

import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The result of verifying a data directory. Verification reads everything and checks all checksums.
 * It changes nothing, needs no lock, and may run while a server is running.
 *
 * @param links the number of links that would be served
 * @param frames the number of valid frames
 * @param bytes the total size of their payloads
 * @param damages the number of damaged ranges, including losses
 * @param losses the number of missing or invalid files
 * @param unreadable the number of links known to have no readable frame
 * @param newerFrames the number of valid frames that require a newer version of Goto
 */
public record Verification(
    long links,
    long frames,
    long bytes,
    int damages,
    int losses,
    long unreadable,
    long newerFrames) {

  /**
   * Verifies a data directory.
   *
   * @param findings receives one line for each damaged range or other notable finding
   * @throws IOException if the directory cannot be read or does not contain a link journal
   */
  public static Verification verify(Path directory, Consumer<String> findings) throws IOException {
    try (Disk disk = FileDisk.openExisting(directory)) {
      return verify(disk, findings);
    }
  }

  public static Verification verify(Disk disk, Consumer<String> findings) throws IOException {
    try (Snapshot read = Snapshot.read(disk, findings)) {
      return of(read);
    }
  }

  /** Reads the directory even if it is marked as incomplete. */
  static Verification read(Disk disk, Consumer<String> findings) throws IOException {
    try (Snapshot read = Snapshot.readOnce(disk, findings)) {
      return of(read);
    }
  }

  private static Verification of(Snapshot read) {
    return new Verification(
        read.tables().links().size(),
        read.recovery().frames(),
        read.recovery().bytes(),
        read.recovery().damages(),
        read.recovery().losses(),
        read.tables().links().lost().count(),
        read.tables().links().newer().frames());
  }
}
