package gotourl.store.clicks.query;

import gotourl.click.Dimension;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickBlock.LinkCursor;
import gotourl.store.clicks.column.DimensionColumn;
import gotourl.store.clicks.column.PlaceColumn;
import java.util.Arrays;
import java.util.List;

/** Counts the clicks of one block by the values of one dimension. */
sealed interface DimensionCounter {

  /** Counts the selected {@code rows} of a batch, given as offsets from the row {@code from}. */
  void count(int from, int[] rows, int count, Batch batch);

  void end();

  static DimensionCounter of(Dimension dimension, ClickBlock block, Breakdowns values) {
    return dimension == Dimension.LINK
        ? new OfLinks(block.links(), values)
        : new OfTexts(block, dimension, values);
  }

  /** Counts by link. Consecutive rows usually have the same link, so they are added together. */
  final class OfLinks implements DimensionCounter {

    private final LinkCursor links;
    private final Breakdowns values;
    private long link;
    private int clicks;

    OfLinks(LinkCursor links, Breakdowns values) {
      this.links = links;
      this.values = values;
    }

    @Override
    public void count(int from, int[] rows, int count, Batch batch) {
      for (int i = 0; i < count; i++) {
        long next = links.at(from + rows[i]);
        if (next != link) {
          end();
          link = next;
        }
        clicks++;
      }
    }

    @Override
    public void end() {
      if (clicks > 0) {
        values.addLink(link, clicks);
        clicks = 0;
      }
    }
  }

  /** Counts strings by dictionary index, and decodes only those that occur. */
  final class OfTexts implements DimensionCounter {

    private final Dimension dimension;
    private final DimensionColumn column;
    private final Breakdowns values;
    private final List<String> texts;
    private final boolean isConstant;
    private int[] counts;

    OfTexts(ClickBlock block, Dimension dimension, Breakdowns values) {
      this.dimension = dimension;
      this.column = DimensionColumn.of(block, dimension);
      this.values = values;
      this.texts = column.values();
      this.isConstant = texts.size() == 1;
      this.counts = new int[texts.size()];
    }

    @Override
    public void count(int from, int[] rows, int count, Batch batch) {
      if (isConstant) {
        counts[0] += count;
        return;
      }
      column.read(from, rows[count - 1] + 1, batch);
      if (counts.length < texts.size()) {
        counts = Arrays.copyOf(counts, 2 * texts.size());
      }
      for (int i = 0; i < count; i++) {
        counts[batch.numbers[rows[i]]]++;
      }
      if (column instanceof PlaceColumn places && places.isFull()) {
        end();
        Arrays.fill(counts, 0);
        places.clear();
      }
    }

    @Override
    public void end() {
      for (int number = 0; number < counts.length; number++) {
        if (counts[number] > 0) {
          values.add(dimension, texts.get(number), counts[number]);
        }
      }
    }
  }
}
