package gotourl.store.clicks;

import gotourl.click.ChannelGroup;
import gotourl.click.Dimension;
import gotourl.store.clicks.ClickBlock.Batch;
import java.util.AbstractList;
import java.util.List;

/** The {@link ChannelGroup}s of a block. Each channel value occurs twice: unpaid, and then paid. */
final class ChannelGroupColumn implements DimensionColumn {

  private final DimensionColumn channels;
  private final DimensionColumn media;

  /** Maps each medium to 1 if it is paid, and otherwise to 0. */
  private final Renumbering paid;

  private final Batch entries = new Batch();

  ChannelGroupColumn(ClickBlock block) {
    this.channels = DimensionColumn.of(block, Dimension.CHANNEL);
    this.media = DimensionColumn.of(block, Dimension.UTM_MEDIUM);
    List<String> names = media.values();
    this.paid =
        new Renumbering(names.size(), entry -> ChannelGroup.isPaid(names.get(entry)) ? 1 : 0);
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
    media.read(from, count, entries);
    paid.apply(entries.numbers, count);
    for (int i = 0; i < count; i++) {
      batch.numbers[i] = 2 * batch.numbers[i] + entries.numbers[i];
    }
  }
}
