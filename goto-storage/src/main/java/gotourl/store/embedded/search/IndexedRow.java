package gotourl.store.embedded.search;

import gotourl.link.SearchRow;
import gotourl.link.TagName;
import gotourl.link.TagSums;
import gotourl.store.embedded.table.IndexBlock;
import gotourl.store.embedded.table.IndexBlock.Column;
import gotourl.store.embedded.table.IndexBlock.ListColumn;
import gotourl.store.embedded.table.LinkSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A row of an {@link IndexBlock}. One instance moves through all rows of a block. */
final class IndexedRow implements SearchRow {
  private static final long[] NO_NUMBERS = {};

  private final IndexBlock block;
  private final LinkSource source;
  private final IntFunction<@Nullable TagName> tagNames;
  private int row;

  IndexedRow(IndexBlock block, LinkSource source) {
    this.block = block;
    this.source = source;
    this.tagNames = source.tags()::name;
  }

  IndexedRow at(int other) {
    row = other;
    return this;
  }

  @Override
  public long number() {
    return block.number(row);
  }

  @Override
  public long[] otherNumbers() {
    int count = (int) block.lengths(ListColumn.OTHER_NUMBERS).get(row);
    long[] numbers = count == 0 ? NO_NUMBERS : new long[count];
    for (int i = 0; i < count; i++) {
      numbers[i] = block.get(ListColumn.OTHER_NUMBERS, row, i);
    }
    return numbers;
  }

  @Override
  public long createdMillis() {
    return block.column(Column.CREATED_MILLIS).get(row);
  }

  @Override
  public long importedVisits() {
    return block.column(Column.IMPORTED_VISITS).get(row);
  }

  @Override
  public List<TagName> tags() {
    int count = (int) block.lengths(ListColumn.TAGS).get(row);
    List<TagName> names = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      TagName name = tagNames.apply((int) block.get(ListColumn.TAGS, row, i));
      if (name != null) {
        names.add(name);
      }
    }
    return names;
  }

  @Override
  public boolean tryAddTo(TagSums sums, long amount) {
    int count = (int) block.lengths(ListColumn.TAGS).get(row);
    boolean hasTags = false;
    for (int i = 0; i < count; i++) {
      hasTags |= sums.tryAdd((int) block.get(ListColumn.TAGS, row, i), tagNames, amount);
    }
    return hasTags;
  }

  @Override
  public String text(Text field) {
    return source.text(number(), field);
  }
}
