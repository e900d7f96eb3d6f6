package gotourl.transfer;

import static gotourl.concurrent.Blocking.awaiting;

import gotourl.link.CodeKind;
import gotourl.link.ImportBaseline;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkWithCodes;
import gotourl.link.code.LinkKey;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.model.FieldChecksums;
import java.util.Optional;

/** Decides whether a link was imported from an earlier state of a row. */
final class RowIdentity {

  private RowIdentity() {}

  /** Returns the code that the link's row had, unless the creation times rule out this row. */
  static Optional<LinkKey> importedCode(Valid row, Link link) {
    ImportBaseline stored = link.metadata().baseline();
    return link.allKeys()
        .filter(key ->
            stored.isOfRow(key, ImportOrigin.LOCAL)
                || (stored.isOfRow(key, ImportOrigin.at(link.created()))
                    && hasSimilarTime(row, link)))
        .findFirst();
  }

  static boolean hasSimilarTime(Valid row, Link link) {
    return row.origin()
        .created()
        .filter(at -> ImportOrigin.areSimilar(at, link.created()))
        .isPresent();
  }

  /** Returns whether the link was imported from a row with a clearly different creation time. */
  static boolean hasOtherTime(Valid row, Link link) {
    return row.origin().created().isPresent()
        && importedCode(row, link).isEmpty()
        && link.metadata().baseline().isOfRow(row.key(), ImportOrigin.at(link.created()));
  }

  /**
   * Returns whether a row from this server's backup is an earlier state of the link. Many links can
   * have the same creation time, so the link must also have the row's number. A link that a restore
   * has recreated has new numbers, but it began with the row's code.
   */
  static boolean isBackupOf(Valid row, Link link, LinkStore store) {
    if (!row.origin().created().equals(Optional.of(link.created()))) {
      return false;
    }
    LinkWithCodes codes = LinkWithCodes.of(link, awaiting(store::find));
    if (codes.numbers().anyMatch(number -> number == row.origin().number())) {
      return true;
    }
    LinkKey code = row.sourceKey();
    return link.id() == link.number()
        ? !codes.kindOf(code).equals(Optional.of(CodeKind.ALIAS))
        : codes.records().anyMatch(each -> each.number() == link.id() && each.key().equals(code));
  }

  /** Gives the row the identity of the link's baseline, so that {@link SyncMerge} uses that. */
  static Valid adopt(Valid row, Link link) {
    int[] checksums = FieldChecksums.of(row.content().metadata().baseline());
    ImportBaseline baseline = FieldChecksums.baseline(link.metadata().baseline(), checksums);
    return row.withContent(
        row.content().withMetadata(row.content().metadata().withBaseline(baseline)));
  }
}
