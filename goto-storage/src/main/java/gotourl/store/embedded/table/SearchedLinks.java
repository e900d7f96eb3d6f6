package gotourl.store.embedded.table;

import gotourl.link.Link;
import gotourl.link.SearchRow;
import gotourl.owner.Owner;
import gotourl.store.embedded.index.NumberEntry;
import gotourl.store.embedded.index.NumberIndex;
import gotourl.store.embedded.record.FrameCondition;
import gotourl.store.embedded.record.FrameFields;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.Match;
import gotourl.store.embedded.record.TagTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

final class SearchedLinks implements LinkSource {
  private final LinkTable table;
  private final NumberIndex numbers;
  private final LinkIndex.Reader index;
  private final NumberedLinks links;
  private final FrameFields fields = new FrameFields();

  SearchedLinks(LinkTable table, NumberIndex numbers) {
    this.table = table;
    this.numbers = numbers;
    this.index = table.searchIndex().new Reader();
    this.links = table.byNumber();
  }

  @Override
  public TagTable tags() {
    return table.tags();
  }

  @Override
  public long ownerHash(Owner owner) {
    return FrameFields.ownerHash(table.keyHash(), owner);
  }

  @Override
  public long end() {
    return numbers.end();
  }

  @Override
  public long skipUnused(long number) {
    return numbers.skipUnallocated(number);
  }

  @Override
  public IndexBlock block(long first) {
    return index.read(first);
  }

  @Override
  public long position(long number) {
    long entry = numbers.get(number);
    return NumberEntry.isLink(entry) ? NumberEntry.position(entry) : NOWHERE;
  }

  @Override
  public TextBlock texts(long first) {
    return table.searchTexts().read(first, links);
  }

  @Override
  public @Nullable Link link(long number) {
    return links.link(number);
  }

  @Override
  public Match match(long number, List<FrameCondition> conditions) {
    LinkFrame frame = links.frame(number);
    return frame == null ? Match.NO : FrameCondition.all(conditions, frame);
  }

  @Override
  public String text(long number, SearchRow.Text field) {
    LinkFrame frame = links.frame(number);
    if (frame == null) {
      return "";
    }
    return switch (field) {
      case CODE -> frame.key().code();
      case TARGET -> frame.target();
      case TITLE -> fields.read(frame) ? fields.title() : "";
    };
  }
}
