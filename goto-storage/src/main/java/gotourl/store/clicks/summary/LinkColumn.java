package gotourl.store.clicks.summary;

import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickBlock.LinkCursor;
import gotourl.store.clicks.column.DimensionColumn;
import gotourl.store.clicks.column.StoredClicks;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Presents the link numbers of a row group like the values of any other dimension. */
final class LinkColumn implements DimensionColumn {

  private final LinkCursor links;

  /** The first row of each link, followed by the number of rows. */
  private final int[] starts;

  LinkColumn(StoredClicks block) {
    this.links = block.links();
    IntStream.Builder rows = IntStream.builder();
    for (int row = 0; row < block.rows(); row = links.end(row)) {
      rows.add(row);
    }
    this.starts = rows.add(block.rows()).build().toArray();
  }

  @Override
  public List<String> values() {
    return new AbstractList<>() {
      @Override
      public String get(int index) {
        return Long.toString(links.at(starts[index]));
      }

      @Override
      public int size() {
        return starts.length - 1;
      }
    };
  }

  @Override
  public void read(int from, int count, Batch batch) {
    int found = Arrays.binarySearch(starts, from);
    int index = found >= 0 ? found : -found - 2;
    for (int i = 0; i < count; i++) {
      index += from + i == starts[index + 1] ? 1 : 0;
      batch.numbers[i] = index;
    }
  }
}
