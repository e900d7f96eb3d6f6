package gotourl.store.clicks.column;

import gotourl.click.Dimension;
import gotourl.store.clicks.column.ClickBlock.Batch;
import java.util.List;
import java.util.stream.IntStream;

/** The values of one dimension in a block, as indexes into a list of strings. Not thread-safe. */
public interface DimensionColumn {

  /**
   * Returns the strings, which may be decoded lazily. A string can occur more than once. The list
   * of a {@link PlaceColumn} grows with each read.
   */
  List<String> values();

  /** Reads each row's index into {@link #values} into the batch. */
  void read(int from, int count, Batch batch);

  /** Returns the column for any dimension except {@link Dimension#LINK}. */
  static DimensionColumn of(ClickBlock block, Dimension dimension) {
    if (dimension.isPlace()) {
      DimensionColumn names = of(block, dimension.placeParts().getFirst());
      return names.values().equals(List.of("")) ? names : new PlaceColumn(block, dimension);
    }
    if (dimension.isDerived()) {
      return dimension == Dimension.CHANNEL_GROUP
          ? new ChannelGroupColumn(block)
          : new DerivedColumn(block, dimension.derivation());
    }
    ClickColumn column = ClickColumn.of(dimension);
    List<String> values =
        switch (column) {
          case TARGET -> IntStream.range(0, block.targets()).mapToObj(Integer::toString).toList();
          case QR -> block.mayHaveQrScans() ? List.of("false", "true") : List.of("false");
          default -> block.textsOrEmpty(column);
        };
    return new DimensionColumn() {
      @Override
      public List<String> values() {
        return values;
      }

      @Override
      public void read(int from, int count, Batch batch) {
        block.read(column, from, count, batch);
      }
    };
  }
}
