package gotourl.store.embedded;

/**
 * Counts the frames of deleted links that a compaction drops. Once all older frames of a link have
 * been dropped, its tombstone is no longer needed. The table has a size limit. If a link does not
 * fit into the table, its tombstone is kept until the next compaction.
 */
final class DroppedFrames {

  /** Limits the table to 2 MiB of heap. */
  private static final int MAX_SLOTS = 1 << 17;

  private static final int MIN_SLOTS = 1 << 6;

  /**
   * A hash table in two parallel arrays. {@code numbers} holds the link number plus 1 (0 marks a
   * free slot), and {@code counts} holds the number of dropped frames of that link.
   */
  private long[] numbers = new long[MIN_SLOTS];

  private int[] counts = new int[MIN_SLOTS];
  private int used;

  void add(long number) {
    if (used * 2 >= numbers.length) {
      if (numbers.length == MAX_SLOTS) {
        return;
      }
      grow();
    }
    int slot = slot(number);
    if (numbers[slot] == 0) {
      numbers[slot] = number + 1;
      used++;
    }
    counts[slot]++;
  }

  int of(long number) {
    int slot = slot(number);
    return numbers[slot] == 0 ? 0 : counts[slot];
  }

  private int slot(long number) {
    int mask = numbers.length - 1;
    int slot = (int) ((number * 0x9E3779B97F4A7C15L) >>> 40) & mask;
    while (numbers[slot] != 0 && numbers[slot] != number + 1) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    long[] oldNumbers = numbers;
    int[] oldCounts = counts;
    numbers = new long[2 * oldNumbers.length];
    counts = new int[numbers.length];
    for (int i = 0; i < oldNumbers.length; i++) {
      if (oldNumbers[i] != 0) {
        int slot = slot(oldNumbers[i] - 1);
        numbers[slot] = oldNumbers[i];
        counts[slot] = oldCounts[i];
      }
    }
  }
}
