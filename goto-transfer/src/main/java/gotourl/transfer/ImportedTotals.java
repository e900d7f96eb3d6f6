package gotourl.transfer;

import gotourl.link.ImportBaseline;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.field.LinkField;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.model.ExportedCells;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Decides what a row's visit total means for an existing link, so that no visit counts twice.
 *
 * @param visits returns a link's recorded clicks plus its imported visits, and may block
 * @param isOwnHost tests whether this server serves a host
 */
record ImportedTotals(ToLongFunction<Link> visits, Predicate<String> isOwnHost) {

  /**
   * Returns the {@code importedVisits} that the link has according to the row.
   *
   * @param syncs whether the import follows the changes of the link's source
   */
  long of(Valid row, RowAge age, Link link, boolean syncs) {
    long known = link.metadata().importedVisits();
    long total = row.content().metadata().importedVisits();
    int listed = row.visitsAsClicks();
    if (listed == 0
        && (!row.stated().states(LinkField.IMPORTED_VISITS, row.content())
            || isOwnCount(row, age, link, syncs))) {
      return known;
    }
    // Goto exports a total without the visits that it has as clicks, but other products do not.
    int earlier = age == RowAge.UNKNOWN ? FieldChecksums.pastVisits(link.metadata().baseline()) : 0;
    return Math.max(0, total - Math.max(0, earlier - listed));
  }

  /** Returns whether the row only repeats what this server has counted. */
  private boolean isOwnCount(Valid row, RowAge age, Link link, boolean syncs) {
    ExportedCells cells = row.stated().cells();
    long known = link.metadata().importedVisits();
    if ((cells.isOurs()
            && (age == RowAge.CURRENT || age == RowAge.OLDER || cells.has(LinkField.CLICKS)))
        || cells.shows(LinkField.IMPORTED_VISITS, known)) {
      return true;
    }
    String host = row.details().sourceDomain();
    boolean isOwnUrl = !host.isEmpty() && isOwnHost.test(host);
    if (row.stated().isWhole()
        || cells.has(LinkField.IMPORTED_VISITS)
        || (!host.isEmpty() && !isOwnUrl)
        || (row.origin().created().isPresent() && !RowIdentity.hasSimilarTime(row, link))) {
      return false;
    }
    long total = row.content().metadata().importedVisits();
    ImportBaseline baseline = link.metadata().baseline();
    // A source's total of 0 is not stored, so a sync assumes it.
    boolean hasTotal =
        known > 0 || FieldChecksums.pastVisits(baseline) > 0 || (syncs && !baseline.isNone());
    if (isOwnUrl && !hasTotal && baseline.isNone()) {
      return true;
    }
    // The link may have been clicked since the export. But the old service of an imported link can
    // have this server's host, and any total between the two.
    return (cells.has(LinkField.CLICKS) || !hasTotal)
        ? total >= known && total <= visits.applyAsLong(link)
        : isOwnUrl && total > known && total == visits.applyAsLong(link);
  }

  /** Notes the row's visits that are imported as clicks, so that a later total can exclude them. */
  static LinkContent noteVisits(Valid row, Link link, LinkContent content) {
    int count =
        Math.max(row.visitsAsClicks(), FieldChecksums.pastVisits(link.metadata().baseline()));
    ImportBaseline baseline = FieldChecksums.withPastVisits(content.metadata().baseline(), count);
    return content.withMetadata(content.metadata().withBaseline(baseline));
  }
}
