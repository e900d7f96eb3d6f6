package gotourl.link.service;

import gotourl.link.Link;
import gotourl.link.LinkWithCodes;
import gotourl.link.SearchRow;
import gotourl.link.TagName;
import gotourl.link.code.LinkKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The row of a link that a store has decoded.
 *
 * @param find looks up the link's other codes, whatever the caller's restrictions are
 */
record DecodedRow(Link link, Function<LinkKey, Optional<Link>> find) implements SearchRow {
  @Override
  public long number() {
    return link.number();
  }

  @Override
  public long[] otherNumbers() {
    return link.isCurrentCode() && link.hasOtherCodes()
        ? LinkWithCodes.of(link, find).otherNumbers().toArray()
        : new long[0];
  }

  @Override
  public long createdMillis() {
    return link.created().toEpochMilli();
  }

  @Override
  public long importedVisits() {
    return link.metadata().importedVisits();
  }

  @Override
  public List<TagName> tags() {
    return link.metadata().tags().names();
  }

  @Override
  public String text(Text field) {
    return switch (field) {
      case CODE -> link.key().code();
      case TARGET -> link.target();
      case TITLE -> link.metadata().title();
    };
  }
}
