package gotourl.store.embedded;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The numbers of aliases and previous codes outside the trash in one block of link numbers. Totals
 * subtract them to count each link once, without reading any link. Immutable.
 */
final class OtherCodeCounts {

  private static final OtherCodeCounts NONE = new OtherCodeCounts(new Builder());

  final int untrashed;
  final int archived;

  /** The sorted tag numbers, and the count of each at the same index. */
  private final int[] tags;

  private final int[] counts;

  private OtherCodeCounts(Builder builder) {
    untrashed = builder.untrashed;
    archived = builder.archived;
    tags = builder.byTag.keySet().stream().mapToInt(Integer::intValue).toArray();
    counts = builder.byTag.values().stream().mapToInt(Integer::intValue).toArray();
  }

  int withTag(int number) {
    int index = Arrays.binarySearch(tags, number);
    return index < 0 ? 0 : counts[index];
  }

  /** Passes each tag number and its count to the action. */
  void forEachTag(BiConsumer<Integer, Integer> action) {
    for (int i = 0; i < tags.length; i++) {
      action.accept(tags[i], counts[i]);
    }
  }

  static final class Builder {
    private final Map<Integer, Integer> byTag = new TreeMap<>();
    private int untrashed;
    private int archived;

    /** Counts a record that is outside the trash, if it is an alias or a previous code. */
    void add(FrameFields record) {
      if (record.isOtherCode()) {
        untrashed++;
        archived += record.isArchived() ? 1 : 0;
        record.forEachTag(tag -> byTag.merge(tag, 1, Integer::sum));
      }
    }

    OtherCodeCounts build() {
      return untrashed == 0 ? NONE : new OtherCodeCounts(this);
    }
  }
}
