package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkState;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.model.ExportedCells;
import gotourl.transfer.model.StatedFields;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * An existing link with the values that a row states.
 *
 * @param patch the row's values that differ from the link's
 * @param guarded the fields that an outdated row would clear, and that the link keeps
 */
record RowOverlay(LinkContent content, LinkPatch patch, RowAge age, List<LinkField> guarded) {

  /**
   * What an old table would remove only because it is old. A whole link is a backup, which is meant
   * to bring back the earlier values.
   */
  private static final Set<LinkField> GUARDED_IN_TABLES =
      EnumSet.of(
          LinkField.STATE,
          LinkField.ENABLED,
          LinkField.VALID_SINCE,
          LinkField.VALID_UNTIL,
          LinkField.MAX_VISITS,
          LinkField.CONFIRM_VISIT,
          LinkField.RULES);

  /**
   * Lays the row over the link. The link keeps its visit total, which {@link ImportedTotals} sets.
   *
   * @param state the link's state, without regard to its visits
   */
  static RowOverlay of(Valid row, Link link, LinkState state, boolean isInPrivateDomain) {
    StatedFields stated = row.stated();
    RowAge age = RowAge.of(stated, link);
    LinkContent own = link.content();
    List<LinkField> guarded = new ArrayList<>();
    LinkPatch differences =
        LinkPatch.between(own, row.content()).filter(FieldChecksums.FIELDS::contains);
    LinkPatch patch = differences.filter(field -> states(row, field, link));
    LinkContent content = row.content().keepingCodesOf(link);
    for (LinkField field : differences.fields()) {
      if (patch.fields().contains(field)
          && field.hasDefault(content)
          && isGuarded(field, stated, age)) {
        patch = patch.without(field);
        guarded.add(field);
      }
      if (!patch.fields().contains(field)
          || isUnedited(field, row, link, state, isInPrivateDomain)) {
        patch = patch.without(field);
        content = field.restore(content, field.get(own));
      }
    }
    // A replacement counts as an edit, because its file may be a correction rather than the source.
    LinkMetadata metadata =
        content
            .metadata()
            .withBaseline(own.metadata().baseline())
            .withImportedVisits(own.metadata().importedVisits());
    // A row that repeats the link's title does not make it a typed one.
    LinkMetadata marked = metadata.withFetchedTitle(own.metadata().fetchedTitle());
    content = content.withMetadata(marked.fetchedTitle().isPresent() ? marked : metadata);
    return new RowOverlay(content, patch, age, guarded);
  }

  /** Returns whether the row says anything about this field of the link. */
  static boolean states(Valid row, LinkField field, Link link) {
    return row.stated().states(field, row.content())
        || (field == LinkField.ENABLED
            && row.stated().isUnmarked()
            && FieldChecksums.wasSet(link.metadata().baseline(), field));
  }

  /** Returns whether the field's default may be in the row only because the link had it then. */
  private static boolean isGuarded(LinkField field, StatedFields row, RowAge age) {
    if (field == LinkField.PRIVATE) {
      return age == RowAge.OLDER || age == RowAge.OTHER;
    }
    // The read-only state shows that someone has enabled the link in the file.
    if (age != RowAge.OLDER
        || (field == LinkField.ENABLED
            && row.cells().shows(LinkField.STATE, LinkState.DISABLED.label()))) {
      return false;
    }
    return field == LinkField.PASSWORD || (!row.isWhole() && GUARDED_IN_TABLES.contains(field));
  }

  private static boolean isUnedited(
      LinkField field, Valid row, Link link, LinkState state, boolean isInPrivateDomain) {
    ExportedCells cells = row.stated().cells();
    boolean showsValue = cells.shows(field, field.get(link.content()));
    return switch (field) {
      case STATE, RULES, PASSWORD -> false; // These cells do not hold the field's value.
      case PRIVATE -> cells.shows(field, isInPrivateDomain || link.settings().isPrivate());
      // Without its neighbors, "state" is read as another product's status.
      case ENABLED ->
          (showsValue || !cells.has(field)) && cells.shows(LinkField.STATE, state.label());
      // This may be the row of an alias, which does not have these texts of its link.
      case TITLE, NOTE ->
          showsValue
              || (!row.sourceKey().equals(link.key())
                  && !cells.has(LinkField.MOVED_TO)
                  && cells.shows(field, ""));
      case EXTERNAL_ID -> showsValue || cells.rewrites(field, link.metadata().externalId());
      default -> showsValue;
    };
  }
}
