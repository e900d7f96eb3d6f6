package gotourl.store.embedded.repair;

import gotourl.journal.FileDisk;
import gotourl.link.Link;
import gotourl.link.LinkWithCodes;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.table.StoreTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The differences between a data directory and its backup. Neither is modified by the comparison.
 *
 * @param lost the number of links in the backup that the directory lacks but did not delete
 * @param differing the number of links whose target, template or {@code extraPath} differs
 */
public record BackupComparison(long lost, long differing) {

  /**
   * Compares a data directory with its backup.
   *
   * @param findings receives one line for each differing link and each problem in the backup
   * @throws IOException if either directory cannot be read, or they are unrelated
   */
  public static BackupComparison compare(Path directory, Path copy, Consumer<String> findings)
      throws IOException {
    try (FileDisk current = FileDisk.openExisting(directory);
        FileDisk backupDisk = FileDisk.openExisting(copy);
        Snapshot now = Snapshot.read(current, line -> {});
        Snapshot then =
            Snapshot.read(backupDisk, line -> findings.accept("in the backup: " + line))) {
      return compare(now.tables(), then.tables(), findings);
    }
  }

  public static BackupComparison compare(
      StoreTables now, StoreTables then, Consumer<String> findings) throws IOException {
    JournalRecord.StoreIdentity identity = now.identityIfAny();
    JournalRecord.StoreIdentity other = then.identityIfAny();
    if (identity != null && other != null && !Arrays.equals(identity.secret(), other.secret())) {
      throw new IOException("the backup belongs to a different data directory");
    }
    long lost = 0;
    long differing = 0;
    try (Stream<Link> links = then.links().byNumber().all()) {
      for (Link record : (Iterable<Link>) links::iterator) {
        Link link = resolved(then, record);
        Link found = now.links().find(record.key());
        Link current = found == null ? null : resolved(now, found);
        if (current == null && isLost(now, link)) {
          lost++;
          findings.accept(
              "lost: %s (number %d), which redirects to %s in the backup"
                  .formatted(name(then, link.key()), link.number(), link.target()));
        } else if (current != null && !current.target().equals(link.target())) {
          differing++;
          findings.accept(
              "%s redirects to %s, but the backup has %s"
                  .formatted(name(then, link.key()), current.target(), link.target()));
        } else if (current != null && !current.settings().hasSamePathsAs(link.settings())) {
          differing++;
          findings.accept(
              name(then, link.key()) + " has a different template or extraPath in the backup");
        }
      }
    }
    return new BackupComparison(lost, differing);
  }

  /** Gives an alias or previous code the content of its link, since its own copy may be stale. */
  private static Link resolved(StoreTables tables, Link record) {
    Link link = LinkWithCodes.linkOf(record, key -> Optional.ofNullable(tables.links().find(key)));
    return record.withContent(link.content());
  }

  /**
   * Returns whether a missing link was lost rather than deleted. A deleted link may have no index
   * entry, so a link without an entry counts as lost only if the journal is damaged.
   */
  private static boolean isLost(StoreTables now, Link link) {
    long entry = now.links().entry(link.number());
    return NumberEntry.isLink(entry)
        || (entry == NumberEntry.NONE && now.links().damage().isDamaged());
  }

  static String name(StoreTables tables, LinkKey key) {
    return tables
        .auxiliary()
        .domains()
        .current()
        .of(key.domain())
        .filter(domain -> !domain.isDefault())
        .map(NamedDomain::name)
        .map(host -> host + "/" + key.code())
        .orElse(key.code());
  }
}
