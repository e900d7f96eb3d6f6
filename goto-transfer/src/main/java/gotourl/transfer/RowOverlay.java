package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkState;
import gotourl.link.field.Checksums;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import gotourl.transfer.LinkValidator.Valid;
import gotourl.transfer.model.ExportedCells;
import gotourl.transfer.model.FieldChecksums;
import gotourl.transfer.model.StatedFields;
import java.util.ArrayList;
import java.util.List;

/**
 * An existing link with the values that a row states.
 *
 * @param guarded the fields that an outdated row would clear, and that the link keeps
 * @param respelled the fields whose cells may be a spreadsheet's spelling of the link's value
 */
record RowOverlay(
    LinkContent content, RowAge age, List<LinkField> guarded, List<LinkField> respelled) {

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
    List<LinkField> respelled = new ArrayList<>();
    LinkContent content = row.content().keepingCodesOf(link);
    LinkPatch kept = LinkPatch.between(content, own).filter(Checksums.FIELDS::contains);
    for (LinkField field : kept.fields()) {
      if (!states(row, field, link) || isUnedited(field, row, link, state, isInPrivateDomain)) {
        continue;
      }
      if (field.hasDefault(content) && isGuarded(field, age)) {
        guarded.add(field);
      } else if (stated.cells().respells(field, own)) {
        respelled.add(field);
      } else {
        kept = kept.without(field);
      }
    }
    content = kept.applyTo(content);
    // A replacement counts as an edit, because its file may be a correction rather than the source.
    LinkMetadata metadata =
        content
            .metadata()
            .withBaseline(own.metadata().baseline())
            .withImportedVisits(own.metadata().importedVisits());
    // A row that repeats the link's title does not make it a typed one.
    LinkMetadata marked = metadata.withFetchedTitle(own.metadata().fetchedTitle());
    content = content.withMetadata(marked.fetchedTitle().isPresent() ? marked : metadata);
    return new RowOverlay(content, age, guarded, respelled);
  }

  /** Returns whether the row says anything about this field of the link. */
  static boolean states(Valid row, LinkField field, Link link) {
    return row.stated().states(field, row.content())
        || (field == LinkField.ENABLED
            && row.stated().isUnmarked()
            && FieldChecksums.wasSet(link.metadata().baseline(), field));
  }

  /** Returns whether the field's default may be in the row only because the link had it then. */
  private static boolean isGuarded(LinkField field, RowAge age) {
    return field == LinkField.PRIVATE
        ? age == RowAge.OLDER || age == RowAge.OTHER
        : field == LinkField.PASSWORD && age == RowAge.OLDER;
  }

  private static boolean isUnedited(
      LinkField field, Valid row, Link link, LinkState state, boolean isInPrivateDomain) {
    ExportedCells cells = row.stated().cells();
    boolean showsValue = cells.showsValueOf(field, link.content());
    return switch (field) {
      case PRIVATE -> cells.shows(field, isInPrivateDomain || link.settings().isPrivate());
      // Without its neighbors, "state" is read as another product's status.
      case ENABLED ->
          (showsValue || !cells.has(field)) && cells.shows(LinkField.STATE, state.label());
      default -> showsValue;
    };
  }
}
