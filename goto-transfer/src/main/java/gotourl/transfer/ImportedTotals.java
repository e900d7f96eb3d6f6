package gotourl.transfer;

import gotourl.link.ImportBaseline;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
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
    boolean setsTotal =
        syncs
            ? stated.states(LinkField.IMPORTED_VISITS, row.content()) && !stated.cells().isOurs()
            : stated.namesTotal();
    return setsTotal || row.visitsAsClicks() > 0
        ? stated(row, link)
        : link.metadata().importedVisits();
  }

  /** Another product's total includes the visits that were imported as clicks. Goto's does not. */
  static long stated(Valid row, Link link) {
    int listed = row.visitsAsClicks();
    int earlier =
        listed == 0 && row.stated().namesTotal()
            ? 0
            : FieldChecksums.pastVisits(link.metadata().baseline());
    return Math.max(0, row.content().metadata().importedVisits() - Math.max(0, earlier - listed));
  }

  /**
   * Returns how many more visits count toward the limit that a link has from its source. Those are
   * the rise of the source's total, and whatever the link's count lacks of the source's, which also
   * covers a new limit and an interrupted update.
   */
  static int towardLimit(Valid row, Link link, LinkContent updated, LinkStore store) {
    if (!updated.settings().hasVisitLimit()
        || (row.origin().visits() == 0
            && !FieldChecksums.wasSet(updated.metadata().baseline(), LinkField.MAX_VISITS))) {
      return 0;
    }
    long rise = inSource(updated.metadata()) - inSource(link.metadata());
    long lacking = (long) row.origin().visits() - store.visits(link.number());
    return Math.clamp(Math.max(rise, lacking), 0, Integer.MAX_VALUE);
  }

  private static long inSource(LinkMetadata metadata) {
    return metadata.importedVisits() + FieldChecksums.pastVisits(metadata.baseline());
  }

  /** Notes the row's visits that are imported as clicks, so that a later total can exclude them. */
  static LinkContent noteVisits(Valid row, Link link, LinkContent content) {
    int count =
        Math.max(row.visitsAsClicks(), FieldChecksums.pastVisits(link.metadata().baseline()));
    ImportBaseline baseline = FieldChecksums.withPastVisits(content.metadata().baseline(), count);
    return content.withMetadata(content.metadata().withBaseline(baseline));
  }
}
