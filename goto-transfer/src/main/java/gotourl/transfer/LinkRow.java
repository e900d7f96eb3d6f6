package gotourl.transfer;

import gotourl.link.code.LinkKey;
import gotourl.transfer.model.Row.RowPosition;

/**
 * A valid row that has yet to be saved.
 *
 * @param code the short code as the source spells it
 */
record LinkRow(RowPosition place, String code, LinkValidator.Valid link) {

  LinkKey key() {
    return link.key();
  }

  LinkRow with(LinkValidator.Valid other) {
    return new LinkRow(place, code, other);
  }

  int footprint() {
    return link.content().footprint()
        + link.details().footprint()
        + link.stated().cells().footprint();
  }
}
