package gotourl.transfer;

import static gotourl.transfer.FieldChecksums.FIELDS;
import static java.time.temporal.ChronoUnit.MILLIS;

import gotourl.link.ImportBaseline;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.field.LinkField;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.model.FieldValues;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The three-way merge of a row into a link, for {@link ImportOptions.OnConflict#UPDATE}. A field
 * takes the row's value if the link still has the value of its {@link ImportBaseline}.
 *
 * @param conflicts the fields that differ on both sides from the baseline, and keep the link's
 *     value
 */
record LinkMerge(LinkContent content, Set<LinkField> conflicts) {

  private static final int RULES = FIELDS.indexOf(LinkField.RULES);

  private static final List<LinkField> DATES =
      List.of(LinkField.VALID_SINCE, LinkField.VALID_UNTIL);

  /** Returns whether the link is the one that the row describes, rather than just has its code. */
  static boolean isRelated(Valid row, Link link) {
    return FieldChecksums.isSameRow(baseline(row), link.metadata().baseline())
        || link.target().equals(row.content().target())
        || (link.metadata().baseline().isNone() && hasSameCreationTime(row, link))
        || (row.stated().changed().isPresent() && RowAge.of(row.stated(), link) == RowAge.CURRENT);
  }

  /** Merges the row as it would replace the link, with {@code total} as its imported visits. */
  static LinkMerge of(Valid row, Link link, RowOverlay overlay, long total) {
    LinkContent source = overlay.content();
    int[] base = base(row, link, overlay.age());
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
    LinkContent merged = link.content();
    Set<LinkField> taken = EnumSet.noneOf(LinkField.class);
    Set<LinkField> conflicts = EnumSet.noneOf(LinkField.class);
    for (int i = 0; i < base.length; i++) {
      if (theirs[i] != ours[i] && theirs[i] != base[i]) {
        (ours[i] == base[i] ? taken : conflicts).add(FIELDS.get(i));
      }
    }
    if (copy(taken, source, merged).settings().endsBeforeItBegins()) {
      taken.removeAll(DATES);
      conflicts.addAll(DATES);
    }
    merged = copy(taken, source, merged);
    if (merged.settings().trashed() && !row.content().settings().trashed() && !taken.isEmpty()) {
      if (taken.contains(LinkField.VALID_UNTIL) && link.wasTrashedForExpiry()) {
        merged = FieldValues.copy(LinkField.STATE, row.content(), merged);
      } else {
        conflicts.add(LinkField.STATE);
      }
    }
    Set<LinkField> unsettled = EnumSet.allOf(LinkField.class);
    unsettled.removeAll(overlay.taken());
    unsettled.addAll(conflicts);
    // A total only shrinks when some of its visits are imported as clicks.
    long known = row.visitsAsClicks() > 0 ? 0 : link.metadata().importedVisits();
    LinkMetadata metadata =
        merged
            .metadata()
            .withImportedVisits(Math.max(known, total))
            .withOtherCodes(source.metadata().otherCodes(), source.metadata().aliases())
            .withBaseline(nextBaseline(row, link, base, theirs[RULES], unsettled));
    int author = merged.settings().trashed() ? link.author() : source.author();
    return new LinkMerge(merged.withMetadata(metadata).withAuthor(author), conflicts);
  }

  /** Returns the checksums of the source's earlier state. An unknown field can only conflict. */
  private static int[] base(Valid row, Link link, RowAge age) {
    ImportBaseline stored = link.metadata().baseline();
    // Whatever differs in a CSV export of the current version is an edit of that file.
    if (age == RowAge.CURRENT
        && row.stated().cells().isOurs()
        && !FieldChecksums.hasValues(stored)) {
      return FieldChecksums.of(link.content());
    }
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
            stated[i] != FieldChecksums.DEFAULT || FieldChecksums.STOPS.contains(FIELDS.get(i));
        base[i] = matters ? FieldChecksums.UNKNOWN : FieldChecksums.DEFAULT;
      }
    }
    return base;
  }

  /**
   * A field keeps its old checksum if the row does not state it, or if it conflicts, so that each
   * update reports it until it is fixed.
   */
  private static ImportBaseline nextBaseline(
      Valid row, Link link, int[] base, int rules, Set<LinkField> unsettled) {
    ImportBaseline stored = link.metadata().baseline();
    if (stored.isNone()
        ? !hasSameCreationTime(row, link)
        : !FieldChecksums.isSameRow(baseline(row), stored)) {
      return stored;
    }
    int[] next = FieldChecksums.of(baseline(row));
    next[RULES] = rules;
    for (int i = 0; i < next.length; i++) {
      if (unsettled.contains(FIELDS.get(i))) {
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

  private static LinkContent copy(Set<LinkField> fields, LinkContent from, LinkContent to) {
    LinkContent result = to;
    for (LinkField field : fields) {
      result = FieldValues.copy(field, from, result);
    }
    return result;
  }
}
