package gotourl.transfer;

import gotourl.link.Link;
import gotourl.link.field.LinkField;
import gotourl.transfer.model.StatedFields;

/** How a row that Goto has exported relates to the current version of a link. */
enum RowAge {
  /** The row names no version, so a person or another product has written it. */
  UNKNOWN,
  CURRENT,
  /** The link has changed since the export. */
  OLDER,
  /** The row is from another server, or from another link with this code. */
  OTHER;

  static RowAge of(StatedFields row, Link link) {
    if (row.version().isEmpty() && row.changed().isEmpty()) {
      return UNKNOWN;
    }
    int version = row.version().orElse(link.version());
    if (version != link.version()) {
      // A fetched title or a new base of goto apply creates a version, but is no edit.
      return version > link.version() ? OTHER : version < link.editedVersion() ? OLDER : CURRENT;
    }
    return row.changed()
        .filter(at ->
            !at.equals(link.changed()) && !row.cells().shows(LinkField.CHANGED_AT, link.changed()))
        .map(at -> at.isBefore(link.changed()) ? OLDER : OTHER)
        .orElse(CURRENT);
  }
}
