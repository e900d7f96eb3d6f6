package gotourl.transfer;

import static gotourl.link.field.Checksums.FIELDS;
import static java.time.temporal.ChronoUnit.MILLIS;

import gotourl.link.ImportBaseline;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.field.Checksums;
import gotourl.link.field.LinkField;
import gotourl.link.service.LinkMerge;
import gotourl.link.service.LinkMerge.Changed;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.model.FieldChecksums;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The {@link LinkMerge} of {@link ImportOptions.OnConflict#UPDATE}, whose base is the link's {@link
 * ImportBaseline}.
 *
 * @param conflicts the fields that differ on both sides from the baseline, and keep the link's
 *     value
 */
record SyncMerge(LinkContent content, Set<LinkField> conflicts) {

  private static final int RULES = FIELDS.indexOf(LinkField.RULES);

  /** Returns whether the link is the one that the row describes, rather than just has its code. */
  static boolean isRelated(Valid row, Link link) {
    return FieldChecksums.isSameRow(baseline(row), link.metadata().baseline())
        || link.target().equals(row.content().target())
        || (link.metadata().baseline().isNone() && hasSameCreationTime(row, link))
        || (row.stated().changed().isPresent() && RowAge.of(row.stated(), link) == RowAge.CURRENT);
  }

  /** Merges the row as it would replace the link, with {@code total} as its imported visits. */
  static SyncMerge of(Valid row, Link link, RowOverlay overlay, long total) {
    LinkContent source = overlay.content();
    int[] base = base(row, link);
    int[] ours = FieldChecksums.of(link.content());
    int[] theirs = source.equals(link.content()) ? ours.clone() : FieldChecksums.of(source);
    // Shlink's rules have not changed just because Goto reads them better. Goto's own rows have a
    // number.
    if (!source.settings().rules().isEmpty()
        && row.origin().number() == ImportOrigin.NO_NUMBER
        && theirs[RULES] != ours[RULES]
        && theirs[RULES] != base[RULES]) {
      theirs[RULES] =
          FieldChecksums.ofEarlierImports(source.settings().rules())
              .filter(earlier -> earlier == base[RULES] || earlier == ours[RULES])
              .findFirst()
              .orElse(theirs[RULES]);
    }
    Map<LinkField, Changed> differences = new EnumMap<>(LinkField.class);
    for (int i = 0; i < base.length; i++) {
      if (theirs[i] != ours[i]) {
        differences.put(FIELDS.get(i), Changed.of(base[i], ours[i], theirs[i]));
      }
    }
    // The overlay is in the trash if the link is, even if the row says nothing about that.
    LinkSettings stated = source.settings().withTrashed(row.content().settings().trashed());
    LinkMerge merge = LinkMerge.of(link, source.withSettings(stated), differences);
    LinkContent merged = merge.patch().applyTo(link.content());
    Predicate<LinkField> isUnsettled =
        field ->
            !RowOverlay.states(row, field, link)
                || overlay.guarded().contains(field)
                || merge.conflicts().contains(field);
    // A total only shrinks when some of its visits are imported as clicks.
    long known = row.visitsAsClicks() > 0 ? 0 : link.metadata().importedVisits();
    LinkMetadata metadata =
        merged
            .metadata()
            .withImportedVisits(Math.max(known, total))
            .withOtherCodes(source.metadata().otherCodes(), source.metadata().aliases())
            .withBaseline(nextBaseline(row, link, base, theirs[RULES], isUnsettled));
    int author = merged.settings().trashed() ? link.author() : source.author();
    return new SyncMerge(merged.withMetadata(metadata).withAuthor(author), merge.conflicts());
  }

  /** Returns the checksums of the source's earlier state. An unknown field can only conflict. */
  private static int[] base(Valid row, Link link) {
    ImportBaseline stored = link.metadata().baseline();
    if (FieldChecksums.isSameRow(baseline(row), stored)) {
      return FieldChecksums.of(stored);
    }
    // Releases up to 0.4.0 stored no baseline, but an unedited link is its own, except that
    // renaming a tag creates no version.
    boolean isUnedited =
        stored.isNone() && link.editedVersion() == 1 && hasSameCreationTime(row, link);
    int[] base = FieldChecksums.of(link.content());
    int[] stated = FieldChecksums.of(baseline(row));
    for (int i = 0; i < base.length; i++) {
      if (!isUnedited || FIELDS.get(i) == LinkField.TAGS) {
        boolean matters =
            stated[i] != Checksums.DEFAULT || FieldChecksums.STOPS.contains(FIELDS.get(i));
        base[i] = matters ? Checksums.UNKNOWN : Checksums.DEFAULT;
      }
    }
    return base;
  }

  /**
   * A field keeps its old checksum if the row does not state it, or if it conflicts, so that each
   * update reports it until it is fixed.
   */
  private static ImportBaseline nextBaseline(
      Valid row, Link link, int[] base, int rules, Predicate<LinkField> isUnsettled) {
    ImportBaseline stored = link.metadata().baseline();
    if (stored.isNone()
        ? !hasSameCreationTime(row, link)
        : !FieldChecksums.isSameRow(baseline(row), stored)) {
      return stored;
    }
    int[] next = FieldChecksums.of(baseline(row));
    next[RULES] = rules;
    for (int i = 0; i < next.length; i++) {
      if (isUnsettled.test(FIELDS.get(i))) {
        next[i] = base[i];
      }
    }
    return FieldChecksums.baseline(baseline(row), next);
  }

  private static ImportBaseline baseline(Valid row) {
    return row.content().metadata().baseline();
  }

  private static boolean hasSameCreationTime(Valid row, Link link) {
    return row.origin()
        .created()
        .filter(at -> at.truncatedTo(MILLIS).equals(link.created()))
        .isPresent();
  }
}
