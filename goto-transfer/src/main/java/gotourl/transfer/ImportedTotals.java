package gotourl.transfer;

import gotourl.link.ImportBaseline;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.field.LinkField;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.model.FieldChecksums;
import gotourl.transfer.model.StatedFields;

/** Decides what a row's visit total means for an existing link, so that no visit counts twice. */
final class ImportedTotals {

  private ImportedTotals() {}

  /**
   * Returns the {@code importedVisits} that the link has according to the row.
   *
   * @param syncs whether the import follows the changes of the link's source
   */
  static long of(Valid row, Link link, boolean syncs) {
    StatedFields stated = row.stated();
    long total = row.content().metadata().importedVisits();
    int listed = row.visitsAsClicks();
    boolean setsTotal =
        syncs
            ? stated.states(LinkField.IMPORTED_VISITS, row.content()) && !stated.cells().isOurs()
            : stated.namesTotal();
    if (listed == 0 && (!setsTotal || stated.namesTotal())) {
      return setsTotal ? total : link.metadata().importedVisits();
    }
    // Another product's total includes the visits that were imported as clicks.
    int earlier = FieldChecksums.pastVisits(link.metadata().baseline());
    return Math.max(0, total - Math.max(0, earlier - listed));
  }

  /** Notes the row's visits that are imported as clicks, so that a later total can exclude them. */
  static LinkContent noteVisits(Valid row, Link link, LinkContent content) {
    int count =
        Math.max(row.visitsAsClicks(), FieldChecksums.pastVisits(link.metadata().baseline()));
    ImportBaseline baseline = FieldChecksums.withPastVisits(content.metadata().baseline(), count);
    return content.withMetadata(content.metadata().withBaseline(baseline));
  }
}
