package gotourl.transfer;

import gotourl.link.ImportBaseline;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import gotourl.transfer.LinkValidator.Valid;
import java.time.Duration;
import java.util.Optional;

/** Decides whether a link was imported from an earlier state of a row. */
final class RowIdentity {

  private static final long DAY = Duration.ofDays(1).toSeconds();
  private static final long QUARTER_HOUR = Duration.ofMinutes(15).toSeconds();

  private RowIdentity() {}

  /** Returns the code that the link's row had, unless the creation times rule out this row. */
  static Optional<LinkKey> importedCode(Valid row, Link link) {
    ImportBaseline stored = link.metadata().baseline();
    return link.allKeys()
        .filter(key ->
            FieldChecksums.isOfRow(stored, key, ImportOrigin.LOCAL)
                || (FieldChecksums.isOfRow(stored, key, ImportOrigin.at(link.created()))
                    && hasSimilarTime(row, link)))
        .findFirst();
  }

  static boolean hasSimilarTime(Valid row, Link link) {
    return row.origin()
        .created()
        .filter(at -> areSimilar(at.getEpochSecond(), link.created().getEpochSecond()))
        .isPresent();
  }

  /** Allows for a timestamp that has lost its seconds, its time of day or its time zone. */
  private static boolean areSimilar(long one, long other) {
    long difference = Math.abs(one - other);
    boolean isExplained = one % 60 == 0 || other % 60 == 0 || difference % QUARTER_HOUR == 0;
    return difference < (isExplained ? DAY : QUARTER_HOUR);
  }

  /** Returns whether the link was imported from a row with a clearly different creation time. */
  static boolean hasOtherTime(Valid row, Link link) {
    return row.origin().created().isPresent()
        && importedCode(row, link).isEmpty()
        && FieldChecksums.isOfRow(
            link.metadata().baseline(), row.key(), ImportOrigin.at(link.created()));
  }

  /** Gives the row the identity of the link's baseline, so that {@link LinkMerge} uses that. */
  static Valid adopt(Valid row, Link link) {
    int[] checksums = FieldChecksums.of(row.content().metadata().baseline());
    ImportBaseline baseline = FieldChecksums.baseline(link.metadata().baseline(), checksums);
    return row.withContent(
        row.content().withMetadata(row.content().metadata().withBaseline(baseline)));
  }
}
