package gotourl.store.clicks;

import gotourl.click.Dimension;
import gotourl.click.PlaceName;
import gotourl.store.clicks.ClickBlock.Batch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@link PlaceName}s of a block. Few of the possible combinations of their parts occur, so the
 * list of values starts empty and grows as rows are read.
 */
final class PlaceColumn implements DimensionColumn {

  /** This many places take about 2 MB of heap. */
  private static final int MAX_PLACES = 1 << 14;

  private final List<DimensionColumn> parts;
  private final List<String> names = new ArrayList<>();

  /** Maps a place's key, which has one digit for the index of each part, to its name's index. */
  private final Map<Long, Integer> indexes = new HashMap<>();

  private final long[] keys = new long[ClickBlock.BATCH_ROWS];

  PlaceColumn(ClickBlock block, Dimension dimension) {
    parts = dimension.placeParts().stream().map(part -> DimensionColumn.of(block, part)).toList();
  }

  @Override
  public List<String> values() {
    return names;
  }

  @Override
  public void read(int from, int count, Batch batch) {
    Arrays.fill(keys, 0, count, 0);
    for (DimensionColumn part : parts.reversed()) {
      part.read(from, count, batch);
      int base = part.values().size();
      for (int i = 0; i < count; i++) {
        keys[i] = keys[i] * base + batch.numbers[i];
      }
    }
    for (int i = 0; i < count; i++) {
      batch.numbers[i] = indexes.computeIfAbsent(keys[i], this::add);
    }
  }

  private int add(long key) {
    List<String> texts = new ArrayList<>();
    long rest = key;
    for (DimensionColumn part : parts) {
      texts.add(part.values().get((int) (rest % part.values().size())));
      rest /= part.values().size();
    }
    names.add(PlaceName.of(texts));
    return names.size() - 1;
  }

  boolean isFull() {
    return names.size() >= MAX_PLACES;
  }

  /** Empties the list of values, which invalidates the indexes that have been read. */
  void clear() {
    names.clear();
    indexes.clear();
  }
}
