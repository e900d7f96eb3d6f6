package gotourl.transfer;

import gotourl.link.code.DomainKey;
import gotourl.transfer.file.ImportFormat;
import gotourl.transfer.file.table.OwnUrls;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.redirects.TargetSite;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * The options of an import.
 *
 * @param format the format of the source; empty to detect it
 * @param dryRun whether to report the outcome of each row without saving anything
 * @param charset the encoding of a text file; empty to detect it
 * @param zone the time zone for timestamps that have none
 * @param table how to read a table of links
 * @param site the site that relative targets belong to
 * @param visitsAsClicks whether to import past visits as individual clicks instead of only their
 *     total
 * @param isRestore whether the source is this server's own backup, whose rows change only the links
 *     that they were made from
 */
public record ImportOptions(
    Optional<ImportFormat> format,
    OnConflict onConflict,
    boolean dryRun,
    DomainChoice domains,
    HostOptions hosts,
    Optional<Charset> charset,
    Optional<ZoneId> zone,
    TableOptions table,
    TargetSite site,
    boolean visitsAsClicks,
    boolean isRestore) {

  public static final ImportOptions DEFAULT =
      new ImportOptions(
          Optional.empty(),
          OnConflict.KEEP,
          false,
          new DomainChoice.Default(DomainKey.DEFAULT_NAME),
          HostOptions.DEFAULT,
          Optional.empty(),
          Optional.empty(),
          TableOptions.DEFAULT,
          TargetSite.NONE,
          true,
          false);

  public ImportOptions onConflict(OnConflict other) {
    return new ImportOptions(
        format,
        other,
        dryRun,
        domains,
        hosts,
        charset,
        zone,
        table,
        site,
        visitsAsClicks,
        isRestore);
  }

  public ImportOptions dry() {
    return new ImportOptions(
        format,
        onConflict,
        true,
        domains,
        hosts,
        charset,
        zone,
        table,
        site,
        visitsAsClicks,
        isRestore);
  }

  ImportOptions withoutClicks() {
    return new ImportOptions(
        format, onConflict, dryRun, domains, hosts, charset, zone, table, site, false, isRestore);
  }

  public ImportOptions asRestore() {
    return new ImportOptions(
        format,
        onConflict,
        dryRun,
        domains,
        hosts,
        charset,
        zone,
        table,
        site,
        visitsAsClicks,
        true);
  }

  public TextOptions textOptions(OwnUrls ownUrls) {
    return new TextOptions(
        charset, zone.orElse(ZoneOffset.UTC), table, site, zone.isEmpty(), ownUrls);
  }

  /** The policy for a row whose code already exists with a different target. */
  public enum OnConflict {
    /** Keep the existing link and report the row. */
    KEEP,
    /** Change the fields that the row states. The previous version stays in the link's history. */
    REPLACE,
    /** Create the link with a suffix on its code: {@code -2}, {@code -3} and so on. */
    RENAME,
    /** Stop the import at this row. */
    FAIL,
    /** Take the fields that have changed only in the source. See {@link SyncMerge}. */
    UPDATE;

    /** Returns whether a row may change the existing link. */
    boolean changesLinks() {
      return this == REPLACE || this == UPDATE;
    }
  }
}
