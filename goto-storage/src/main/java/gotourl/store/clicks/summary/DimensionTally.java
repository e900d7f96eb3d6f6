package gotourl.store.clicks.summary;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Dimension;
import gotourl.io.Varint;
import gotourl.store.clicks.column.DimensionColumn;
import gotourl.store.clicks.column.Month;
import gotourl.store.clicks.column.Renumbering;
import gotourl.store.clicks.column.StoredClicks;
import gotourl.store.clicks.column.ValueLists;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts a month's clicks by the values of one dimension, per day and per 15-minute interval. */
final class DimensionTally {

  /** The limit on the total length of the values, which are held on the heap. */
  private static final int MAX_CHARS = 2 << 20;

  private interface SlotCounter {
    /** Adds the clicks in a slot to the current list of {@link #quarters}. */
    void count(int slot) throws InterruptedIOException;
  }

  private final Month month;
  private final int[] clicksBySlot;
  private final Dimension dimension;
  private final Map<String, Integer> values = new LinkedHashMap<>();
  private final ValueLists days;
  private final ValueLists quarters;
  private int chars;

  /** Creates a tally in which the lists by day and by interval each have this size limit. */
  DimensionTally(Month month, int[] clicksBySlot, Dimension dimension, long maxBytes) {
    this.month = month;
    this.clicksBySlot = clicksBySlot;
    this.dimension = dimension;
    this.days = new ValueLists(maxBytes);
    this.quarters = new ValueLists(maxBytes);
  }

  /** Counts the clicks. Returns false if the dimension has too many values for a summary. */
  boolean tryCount(TimeSort sort) throws InterruptedIOException {
    return (tryCountInTable() || (areValuesWithinLimits() && tryCountSorted(sort)))
        && !days.isTooLarge();
  }

  private boolean tryCountInTable() throws InterruptedIOException {
    SlotTable table = new SlotTable(clicksBySlot);
    if (month.blocks().stream().map(block -> column(block).values()).allMatch(this::isOnlyValue)) {
      table.countAll(); // This is common, because several dimensions are rarely used.
    } else if (!month.tryScan(block -> reader(block, table), table::count)) {
      return false;
    }
    for (int day = 0; day < clicksBySlot.length / Month.DAY_SLOTS; day++) {
      addDay(day, slot -> table.addTo(quarters, slot));
    }
    return true;
  }

  /** Returns whether a block has a single value, which is the same as in the blocks before. */
  private boolean isOnlyValue(List<String> own) {
    return own.size() == 1 && index(own.getFirst()) == 0;
  }

  boolean tryCountSorted(TimeSort sort) throws InterruptedIOException {
    return sort.tryForEachDay(
        this::reader, day -> addDay(day, slot -> sort.forEach(slot, this::addClicks)));
  }

  private void addClicks(int[] slots, int[] indexes, int count) {
    for (int i = 0; i < count; i++) {
      quarters.add(indexes[i] << 1 | Month.bot(slots[i]), 1);
    }
  }

  private DimensionColumn column(StoredClicks block) {
    return dimension == Dimension.LINK
        ? new LinkColumn(block)
        : DimensionColumn.of(block, dimension);
  }

  /** Returns a reader that maps each row of a block to its index in {@link #values}. */
  private Month.Reader reader(StoredClicks block) {
    DimensionColumn column = column(block);
    List<String> own = column.values();
    Renumbering indexes = new Renumbering(own.size(), entry -> index(own.get(entry)));
    return (from, count, batch) -> {
      column.read(from, count, batch);
      indexes.grow(own.size());
      indexes.apply(batch.numbers, count);
      return areValuesWithinLimits();
    };
  }

  private Month.Reader reader(StoredClicks block, SlotTable table) {
    Month.Reader reader = reader(block);
    return (from, count, batch) ->
        reader.tryRead(from, count, batch) && table.tryReserve(values.size());
  }

  private boolean areValuesWithinLimits() {
    return values.size() <= ValueLists.MAX_VALUES && chars <= MAX_CHARS;
  }

  private int index(String value) {
    Integer known = values.putIfAbsent(value, values.size());
    if (known != null) {
      return known;
    }
    chars += value.length();

    return values.size() - 1;
  }

  private void addDay(int day, SlotCounter counter) throws InterruptedIOException {
    for (int slot = day * Month.DAY_SLOTS; slot < (day + 1) * Month.DAY_SLOTS; slot++) {
      if (clicksBySlot[slot] > 0) {
        month.progress().check();
        counter.count(slot);
      }
      if (Month.bot(slot) == 1) {
        quarters.addTo(days);
        quarters.endList();
      }
    }
    days.endList();
  }

  /** Returns the number of values, followed by each value. */
  ByteBuffer values() {
    List<byte[]> texts = values.keySet().stream().map(value -> value.getBytes(UTF_8)).toList();
    ByteBuffer out =
        ByteBuffer.allocate(
            Varint.MAX_INT_BYTES * (1 + texts.size())
                + texts.stream().mapToInt(text -> text.length).sum());
    Varint.write(out, texts.size());
    texts.forEach(text -> Varint.writeText(out, text));
    return out.flip();
  }

  ByteBuffer days() {
    return days.encode();
  }

  /** Returns the lists of the 15-minute intervals, or an empty buffer if they are too large. */
  ByteBuffer quarters() {
    return quarters.encode();
  }
}
