package gotourl.store.clicks.column;

import gotourl.click.ChannelGroup;
import gotourl.click.Dimension;
import gotourl.store.clicks.column.ClickBlock.Batch;
import java.util.AbstractList;
import java.util.List;

/** The {@link ChannelGroup}s of a block. Each channel value occurs twice: unpaid, and then paid. */
final class ChannelGroupColumn implements DimensionColumn {

  /** A column, and the mapping of each of its values to 1 if it is paid, and otherwise to 0. */
  private record Sign(DimensionColumn column, Renumbering paid) {}

  private final DimensionColumn channels;
  private final List<Sign> signs;
  private final Batch entries = new Batch();

  ChannelGroupColumn(ClickBlock block) {
    this.channels = DimensionColumn.of(block, Dimension.CHANNEL);
    this.signs = ChannelGroup.AD_SIGNS.stream().map(each -> sign(block, each)).toList();
  }

  private static Sign sign(ClickBlock block, Dimension dimension) {
    DimensionColumn column = DimensionColumn.of(block, dimension);
    List<String> names = column.values();
    return new Sign(
        column,
        new Renumbering(names.size(), i -> ChannelGroup.isPaid(dimension, names.get(i)) ? 1 : 0));
  }

  @Override
  public List<String> values() {
    List<String> names = channels.values();
    return new AbstractList<>() {
      @Override
      public String get(int index) {
        return ChannelGroup.of(names.get(index / 2), index % 2 == 1);
      }

      @Override
      public int size() {
        return 2 * names.size();
      }
    };
  }

  @Override
  public void read(int from, int count, Batch batch) {
    channels.read(from, count, batch);
    for (int i = 0; i < count; i++) {
      batch.numbers[i] *= 2;
    }
    for (Sign sign : signs) {
      sign.column.read(from, count, entries);
      sign.paid.apply(entries.numbers, count);
      for (int i = 0; i < count; i++) {
        batch.numbers[i] |= entries.numbers[i];
      }
    }
  }
}
