package gotourl.store.clicks.column;

import gotourl.click.Dimension;
import gotourl.click.PlaceName;
import gotourl.store.clicks.column.ClickBlock.Batch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The {@link PlaceName}s of a block. Few of the possible combinations of their parts occur, so the
 * list of values starts empty and grows as rows are read.
 */
public final class PlaceColumn implements DimensionColumn {

  /** This many places take about 2 MB of heap. */
  private static final int MAX_PLACES = 1 << 14;

  /** The table has this many slots per place, so that most lookups end at the first slot. */
  private static final int SLOTS_PER_PLACE = 4;

  private final List<DimensionColumn> parts;
  private final List<String> names = new ArrayList<>();

  /** The key of each name, which has one digit for the index of each part. */
  private long[] places = new long[64];

  /** A hash table with linear probing of each name's index plus 1, in which 0 is a free slot. */
  private int[] slots = new int[SLOTS_PER_PLACE * places.length];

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
      int index = slots[slot(keys[i])] - 1;
      batch.numbers[i] = index >= 0 ? index : add(keys[i]);
    }
  }

  private int slot(long key) {
    int mask = slots.length - 1;
    int slot = (int) EarliestClicks.mix(key) & mask;
    while (slots[slot] != 0 && places[slots[slot] - 1] != key) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private int add(long key) {
    int index = names.size();
    if (index == places.length) {
      grow();
    }
    places[index] = key;
    slots[slot(key)] = index + 1;
    names.add(name(key));
    return index;
  }

  private void grow() {
    places = Arrays.copyOf(places, 2 * places.length);
    slots = new int[SLOTS_PER_PLACE * places.length];
    for (int index = 0; index < names.size(); index++) {
      slots[slot(places[index])] = index + 1;
    }
  }

  private String name(long key) {
    List<String> texts = new ArrayList<>();
    long rest = key;
    for (DimensionColumn part : parts) {
      texts.add(part.values().get((int) (rest % part.values().size())));
      rest /= part.values().size();
    }
    return PlaceName.of(texts);
  }

  public boolean isFull() {
    return names.size() >= MAX_PLACES;
  }

  /** Empties the list of values, which invalidates the indexes that have been read. */
  public void clear() {
    names.clear();
    Arrays.fill(slots, 0);
  }
}
