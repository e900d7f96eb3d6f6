package gotourl.store.clicks.summary;

import gotourl.click.ClickFilter.Audience;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.Counter;
import gotourl.store.clicks.column.EarliestClicks;
import gotourl.store.clicks.column.Month;
import gotourl.store.clicks.column.StoredClicks;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;

/** Computes the {@link Counter}s of a month. */
final class QuarterCounts {

  /** The properties of a click that decide which counters it belongs to. */
  private static final int FIRST_OF_ALL = 1;

  private static final int FIRST_OF_AUDIENCE = 2;
  private static final int UNKNOWN_VISITOR = 4;
  private static final int KINDS = 8;

  /** Sorting a month by day costs about as much as this number of scans. */
  private static final long SORT_SCANS = 3;

  private final Month month;
  private final int quarters;
  private final int[] counts;
  private final int[] clicksBySlot;

  /** The number of different combinations of a day, a visitor ID and the bot flag. */
  private long visitors;

  private final Batch firstOfAll = new Batch();
  private final Batch firstOfAudience = new Batch();
  private final long[] keys = new long[ClickBlock.BATCH_ROWS];
  private final long[] values = new long[ClickBlock.BATCH_ROWS];

  private QuarterCounts(Month month) {
    this.month = month;
    this.quarters = Month.quarters(month.fileId());
    this.counts = new int[Counter.SERIES * quarters];
    this.clicksBySlot = new int[2 * quarters];
  }

  /** Computes all counters except {@link Counter#LAST_CLICKS}. */
  static QuarterCounts of(Month month) throws InterruptedIOException {
    QuarterCounts counts = new QuarterCounts(month);
    counts.countClicks(true);
    counts.countClicks(false);
    return counts;
  }

  /** Counts the clicks in the blocks that have visitor IDs, or in those whose IDs have expired. */
  private void countClicks(boolean hasVisitors) throws InterruptedIOException {
    int[] byKind = new int[clicksBySlot.length * KINDS];
    for (StoredClicks block : month.blocks()) {
      if (block.has(ClickColumn.VISITOR) == hasVisitors) {
        var _ =
            month.tryScan(
                block,
                kinds(block),
                (slots, kinds, count) -> {
                  for (int i = 0; i < count; i++) {
                    byKind[slots[i] * KINDS + kinds[i]]++;
                  }
                });
      }
    }
    for (int i = 0; i < byKind.length; i++) {
      if (byKind[i] > 0) {
        addKind(i / KINDS, i % KINDS, byKind[i], hasVisitors);
      }
    }
  }

  private Month.Reader kinds(StoredClicks block) {
    return (from, count, batch) -> {
      block.read(ClickColumn.VISITOR, from, count, batch);
      block.read(ClickColumn.FIRST_TODAY, from, count, firstOfAll);
      // People and bots share one list of additional marks, so this covers both.
      block.readMarks(ClickColumn.FIRST_TODAY, Audience.PEOPLE, from, count, firstOfAudience);
      toKinds(batch.numbers, count);
      return true;
    };
  }

  private void toKinds(int[] visitorOf, int count) {
    for (int i = 0; i < count; i++) {
      visitorOf[i] =
          (visitorOf[i] == 0 ? UNKNOWN_VISITOR : 0)
              | firstOfAudience.numbers[i] * FIRST_OF_AUDIENCE
              | firstOfAll.numbers[i] * FIRST_OF_ALL;
    }
  }

  private void addKind(int slot, int kind, int clicks, boolean hasVisitors) {
    boolean isUnknown = (kind & UNKNOWN_VISITOR) != 0;
    clicksBySlot[slot] += clicks;
    add(Counter.CLICKS, slot, clicks, true);
    if (isUnknown && hasVisitors) {
      add(Counter.WITHOUT_VISITOR, slot, clicks, true);
    }
    if ((kind & FIRST_OF_AUDIENCE) != 0) {
      Counter counter = isUnknown ? Counter.EXPIRED_FIRST_CLICKS : Counter.FIRST_CLICKS;
      add(counter, slot, clicks, (kind & FIRST_OF_ALL) != 0);
      visitors += isUnknown ? 0 : clicks;
    }
  }

  /** Computes {@link Counter#LAST_CLICKS}. */
  void countLastClicks(TimeSort sort) throws InterruptedIOException {
    if (visitors <= SORT_SCANS * EarliestClicks.MAX_KEYS) {
      countLastClicksOfMonth();
    } else {
      countLastClicksByDay(sort);
    }
  }

  void countLastClicksOfMonth() throws InterruptedIOException {
    try (Arena arena = Arena.ofConfined()) {
      EarliestClicks last = new EarliestClicks(visitors, arena, month.progress());
      findLast(
          last,
          StoredClicks.totalRows(month.blocks()),
          () -> {
            var _ = month.tryScan(Month::visitors, offering(last));
          });
    }
  }

  void countLastClicksByDay(TimeSort sort) throws InterruptedIOException {
    try (Arena arena = Arena.ofConfined()) {
      EarliestClicks last = new EarliestClicks(visitors, arena, month.progress());
      var _ = sort.tryForEachDay(Month::visitors, day -> countLastClicks(day, sort, last));
    }
  }

  private void countLastClicks(int day, TimeSort sort, EarliestClicks last)
      throws InterruptedIOException {
    findLast(
        last,
        sort.clicks(day, day + 1),
        () -> {
          for (int slot = day * Month.DAY_SLOTS; slot < (day + 1) * Month.DAY_SLOTS; slot++) {
            sort.forEach(slot, offering(last));
          }
        });
  }

  /** Finds each visitor's last click of a day, as the earliest one on a reversed time axis. */
  private void findLast(EarliestClicks last, long count, EarliestClicks.Clicks clicks)
      throws InterruptedIOException {
    last.find(
        count,
        clicks,
        (first, size) -> addLast(first, size, true),
        (second, size) -> addLast(second, size, false));
  }

  private Month.BatchVisitor offering(EarliestClicks last) {
    return (slots, visitorOf, count) ->
        last.offer(keys, values, encodeKnown(slots, visitorOf, count));
  }

  /**
   * Computes the keys and values of the clicks that have a visitor ID, and returns their number.
   */
  private int encodeKnown(int[] slots, int[] visitorOf, int count) {
    int size = 0;
    for (int i = 0; i < count; i++) {
      long day = slots[i] / Month.DAY_SLOTS;
      long visitorOfDay = day << Integer.SIZE | Integer.toUnsignedLong(visitorOf[i]);
      keys[size] = visitorOfDay << 1 | Month.bot(slots[i]);
      values[size] = reversed(slots[i]);
      size += visitorOf[i] == 0 ? 0 : 1;
    }
    return size;
  }

  /** Reverses the order of the intervals, but keeps the bot flag. */
  private int reversed(int slot) {
    return (quarters - (slot >> 1)) << 1 | Month.bot(slot);
  }

  private void addLast(long[] reversedSlots, int count, boolean isForAll) {
    for (int i = 0; i < count; i++) {
      add(Counter.LAST_CLICKS, reversed((int) reversedSlots[i]), 1, isForAll);
    }
  }

  /** Counts clicks for people or for bots, and for {@link Audience#ALL} if {@code isForAll}. */
  private void add(Counter counter, int slot, int clicks, boolean isForAll) {
    Audience audience = Month.bot(slot) == 1 ? Audience.BOTS : Audience.PEOPLE;
    counts[counter.series(audience) * quarters + (slot >> 1)] += clicks;
    counts[counter.series(Audience.ALL) * quarters + (slot >> 1)] += isForAll ? clicks : 0;
  }

  int[] clicksBySlot() {
    return clicksBySlot;
  }

  ByteBuffer encode() {
    ByteBuffer out = ByteBuffer.allocate(counts.length * Integer.BYTES);
    out.asIntBuffer().put(counts);
    return out;
  }
}
