package gotourl.store.embedded.repair;

import gotourl.io.EmptyDirectory;
import gotourl.journal.CopyDetector;
import gotourl.journal.DirectoryLock;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.IncompleteMarker;
import gotourl.journal.Journal;
import gotourl.journal.Segments;
import gotourl.link.Link;
import gotourl.store.embedded.OpenException;
import gotourl.store.embedded.StoreBackup;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkKeyHash;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.table.Recovery;
import gotourl.store.embedded.table.StoreTables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Copies all readable data from a damaged data directory to a new one, without modifying the
 * original. The copy serves the same links as a server started on the damaged directory would. A
 * link that was lost to a single flipped bit is restored too, but disabled.
 *
 * @param links the number of links in the copy
 * @param skipped the number of links skipped because damage may hide a change or deletion
 * @param damages the number of unreadable ranges
 * @param unreadable the number of links known to have no readable frame
 * @param disabled the number of those links that were restored and disabled
 */
public record Repair(long links, int skipped, int damages, long unreadable, int disabled) {

  /**
   * Creates the repaired copy.
   *
   * @param findings receives one line for each damaged range and each skipped link
   * @throws OpenException with a one-line message if the copy cannot be created
   */
  public static Repair repair(Path damaged, Path clean, Consumer<String> findings)
      throws OpenException {
    try (FileDisk from = StoreBackup.source(damaged)) {
      StoreBackup.requireDistinct(damaged, clean);
      try (FileDisk to = FileDisk.open(clean);
          DirectoryLock lock = DirectoryLock.acquire(clean)) {
        assert lock != null;
        return repair(from, to, findings, new SecureRandom());
      }
    } catch (DirectoryLock.HeldException e) {
      throw new OpenException(clean + " is in use by process " + e.pid(), e);
    } catch (IOException e) {
      throw new OpenException("cannot repair " + damaged + ": " + StoreBackup.reason(e), e);
    }
  }

  public static Repair repair(
      Disk damaged, Disk clean, Consumer<String> findings, RandomGenerator random)
      throws IOException, OpenException {
    Optional<String> other = EmptyDirectory.firstOther(clean.list(), DirectoryLock.NAME::equals);
    if (other.isPresent()) {
      throw new OpenException(
          "the repaired copy must be written to a new or empty directory, but this one contains \""
              + other.get()
              + "\"");
    }
    try (Segments segments = new Segments()) {
      return repair(damaged, segments, clean, findings, random);
    }
  }

  private static Repair repair(
      Disk damaged,
      Segments segments,
      Disk clean,
      Consumer<String> findings,
      RandomGenerator random)
      throws IOException, OpenException {
    StoreTables tables = new StoreTables(segments, LinkKeyHash.random(random));
    Recovery recovery = new Recovery(tables, findings);
    Journal.replay(damaged, RecordCodec.CONTENT, segments, recovery);
    if (recovery.losses() > 0) {
      throw new OpenException(
          "entire segments are missing or invalid; restore them from a backup, or run "
              + "goto serve -accept-loss and then repair the rest");
    }
    JournalRecord.StoreIdentity identity = tables.identityIfAny();
    if (identity == null) {
      throw new OpenException(
          "the frames that identify the store are damaged or missing, so it cannot be "
              + "repaired; restore it from a backup");
    }
    List<Link> inDoubt = tables.links().inDoubt();
    for (Link link : inDoubt) {
      findings.accept(
          "skipped: link %s (number %d), which redirected to %s in version %d"
              .formatted(link.key().code(), link.number(), link.target(), link.version()));
    }
    IncompleteMarker.begin(clean);
    Set<Long> skipped = inDoubt.stream().map(Link::number).collect(Collectors.toSet());
    int disabled;
    try (RepairWriter writer =
        new RepairWriter(
            clean, identity, skipped, tables.links().lost()::isKnown, recovery.frames(), random)) {
      try (Segments again = new Segments()) {
        Journal.replay(damaged, RecordCodec.CONTENT, again, writer);
      }
      writer.finish(tables);
      disabled = writer.disabledLinks();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    long links = tables.links().size() + disabled;
    check(clean, links);
    CopyDetector.end(clean);
    IncompleteMarker.end(clean);
    return new Repair(
        links, inDoubt.size(), recovery.damages(), tables.links().lost().count(), disabled);
  }

  private static void check(Disk clean, long links) throws IOException {
    Verification found = Verification.read(clean, line -> {});
    if (found.damages() > 0 || found.links() != links) {
      throw new IOException(
          "the copy has %d links (expected %d) and %d damaged ranges;"
                  .formatted(found.links(), links, found.damages())
              + " check whether a server is using the original or the disk is failing");
    }
  }
}
