package gotourl.store.embedded.repair;

import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.link.Link;
import gotourl.link.SplitLinks;
import gotourl.store.embedded.table.StoreTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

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
 */
public record Verification(
    long links, long frames, long bytes, int damages, int losses, long unreadable) {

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

  /**
   * Also looks for {@link SplitLinks}, unless damaged or unknown records could be mistaken for
   * them.
   *
   * @param splits receives one line for each
   */
  public static Verification verify(
      Path directory, Consumer<String> findings, Consumer<String> splits) throws IOException {
    try (Disk disk = FileDisk.openExisting(directory);
        Snapshot read = Snapshot.read(disk, findings)) {
      Verification result = of(read);
      if (result.damages == 0) {
        StoreTables tables = read.tables();
        SplitLinks check =
            new SplitLinks(
                key -> Optional.ofNullable(tables.links().find(key)),
                key -> BackupComparison.name(tables, key));
        try (Stream<Link> links = tables.links().byNumber().all()) {
          links.filter(Link::hasOtherCodes).forEach(link -> check.check(link).forEach(splits));
        }
      }
      return result;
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
        read.tables().links().lost().count());
  }
}
