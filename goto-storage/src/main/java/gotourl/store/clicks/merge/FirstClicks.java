package gotourl.store.clicks.merge;

import static gotourl.store.clicks.column.ClickBlock.BATCH_ROWS;

import gotourl.click.ClickFilter.Audience;
import gotourl.store.clicks.column.AbortCheck;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickBlock.LinkCursor;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.EarliestClicks;
import gotourl.store.clicks.column.MonthFileId;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Marks each visitor's first click of a day, both overall and per link. Unique visitors can then be
 * counted from the marks, which remain after the visitor IDs are deleted.
 *
 * <p>Only days on which clicks were added or dropped are recomputed. Clicks without a visitor ID
 * keep their existing marks.
 */
final class FirstClicks {

  /** The number of low bits of a sort value that hold the click's index. The rest hold its time. */
  private static final int ROW_BITS = 40;

  private static final long ROW_MASK = (1L << ROW_BITS) - 1;

  /**
   * The marks per link are computed for a few links at a time, until these have this many rows.
   * Their visitors then fit into the CPU cache.
   */
  private static final int CHUNK_ROWS = 15_000;

  /** The number of runs that are skipped between two checks of the stop signal. */
  private static final int CHECKED_RUNS = 1 << 10;

  private static final int MINUTE_SECONDS = 60;
  private static final int DAY_MINUTES = 24 * 60;
  private static final long DAY_SECONDS = DAY_MINUTES * MINUTE_SECONDS;

  /**
   * The first clicks for one column, identified by their index across all inputs.
   *
   * @param ofAll the visitors' first clicks, counting both human and bot clicks
   * @param ofAudienceOnly the clicks that are a visitor's first human click or first bot click of
   *     the day, but not the visitor's first click overall
   */
  record Marks(RowMarks ofAll, RowMarks ofAudienceOnly) {}

  private final List<MergeInput> inputs;
  private final List<LinkCursor> links;
  private final long monthStart;
  private final AbortCheck stop;
  private final Marks ofDay;
  private final Marks onLink;

  /** One bit for each day of the month whose marks are recomputed. */
  private int changedDays;

  private final Batch minutes = new Batch();
  private final Batch seconds = new Batch();
  private final Batch visitors = new Batch();
  private final Batch bots = new Batch();
  private final Batch oldMarks = new Batch();
  private final Batch oldAudienceMarks = new Batch();

  /** The positions in the current batch of the clicks that need new marks. */
  private final int[] selected = new int[BATCH_ROWS];

  private final long[] keys = new long[BATCH_ROWS];
  private final long[] values = new long[BATCH_ROWS];

  private FirstClicks(List<MergeInput> inputs, MonthFileId fileId, Arena arena, AbortCheck stop) {
    this.inputs = inputs;
    this.links = inputs.stream().map(input -> input.block().links()).toList();
    this.monthStart = fileId.start();
    this.stop = stop;
    long rows = MergeInput.rows(inputs);
    this.ofDay = new Marks(new RowMarks(rows, arena), new RowMarks(rows, arena));
    this.onLink = new Marks(new RowMarks(rows, arena), new RowMarks(rows, arena));
  }

  /** Computes the first-click marks for one month. They are allocated in {@code arena}. */
  static FirstClicks find(List<MergeInput> inputs, MonthFileId fileId, Arena arena, AbortCheck stop)
      throws InterruptedIOException {
    FirstClicks first = new FirstClicks(inputs, fileId, arena, stop);
    for (MergeInput input : inputs) {
      first.findChangedDays(input);
    }
    long clicks = 0;
    for (MergeInput input : inputs) {
      clicks += first.keepMarks(input);
    }
    if (clicks > 0) {
      try (Arena table = Arena.ofConfined()) {
        EarliestClicks earliest = new EarliestClicks(clicks, table, stop::check);
        first.markDays(clicks, earliest);
        first.markLinks(earliest);
      }
    }
    return first;
  }

  Marks marks(ClickColumn column) {
    return column == ClickColumn.FIRST_TODAY ? ofDay : onLink;
  }

  private void findChangedDays(MergeInput input) throws InterruptedIOException {
    if (input.isMarked() && input.dropped().isEmpty()) {
      return;
    }
    long day = Math.floorDiv(input.block().earliest() - monthStart, DAY_SECONDS);
    if (day == Math.floorDiv(input.block().latest() - monthStart, DAY_SECONDS)) {
      changedDays |= 1 << (int) day;
      return;
    }
    for (int from = 0; from < input.block().rows(); from += BATCH_ROWS) {
      stop.check();
      int count = Math.min(BATCH_ROWS, input.block().rows() - from);
      input.block().readMinutes(monthStart, from, count, minutes);
      changedDays |= input.isMarked() ? days(input.dropped().get(from, from + count)) : days(count);
    }
  }

  private int days(int count) {
    int days = 0;
    for (int i = 0; i < count; i++) {
      days |= 1 << (minutes.numbers[i] / DAY_MINUTES);
    }
    return days;
  }

  private int days(BitSet rows) {
    return rows.stream()
        .map(i -> 1 << (minutes.numbers[i] / DAY_MINUTES))
        .reduce(0, (a, b) -> a | b);
  }

  /** Reads the times and visitors of a batch, and returns how many clicks need new marks. */
  private int select(ClickBlock block, int from, int count) throws InterruptedIOException {
    stop.check();
    block.readMinutes(monthStart, from, count, minutes);
    block.read(ClickColumn.VISITOR, from, count, visitors);
    return select(minutes.numbers, visitors.numbers, count);
  }

  private int select(int[] minuteOf, int[] visitorOf, int count) {
    int size = 0;
    for (int i = 0; i < count; i++) {
      selected[size] = i;
      size += (changedDays >>> (minuteOf[i] / DAY_MINUTES)) & (visitorOf[i] == 0 ? 0 : 1);
    }
    return size;
  }

  /** Copies the valid first-click marks, and returns how many clicks need theirs recomputed. */
  private long keepMarks(MergeInput input) throws InterruptedIOException {
    long open = 0;
    for (int from = 0; from < input.block().rows(); from += BATCH_ROWS) {
      int count = Math.min(BATCH_ROWS, input.block().rows() - from);
      int size = select(input.block(), from, count);
      open += size;
      if (size < count) {
        keepMarks(input, from, count, size, ClickColumn.FIRST_TODAY);
        keepMarks(input, from, count, size, ClickColumn.FIRST_ON_LINK);
      }
    }
    return open;
  }

  private void keepMarks(MergeInput input, int from, int count, int size, ClickColumn column) {
    int[] ofAll = oldMarks.numbers;
    int[] ofAudience = oldAudienceMarks.numbers;
    input.block().read(column, from, count, oldMarks);
    // Human and bot clicks share one list of first-click marks, so reading the list for PEOPLE also
    // covers bots.
    input.block().readMarks(column, Audience.PEOPLE, from, count, oldAudienceMarks);
    if (!Arrays.equals(ofAll, 0, count, ofAudience, 0, count)) {
      Arrays.setAll(ofAudience, i -> ofAudience[i] & ~ofAll[i]);
      keep(ofAudience, input.number(from), count, size, marks(column).ofAudienceOnly);
    }
    keep(ofAll, input.number(from), count, size, marks(column).ofAll);
  }

  /** Copies the marks of a batch, skipping the {@code size} selected clicks. */
  private void keep(int[] old, long first, int count, int size, RowMarks marks) {
    for (int i = 0; i < size; i++) {
      old[selected[i]] = 0;
    }
    int marked = 0;
    for (int i = 0; i < count; i++) {
      values[marked] = first + i;
      marked += old[i];
    }
    marks.setAll(values, marked, ROW_MASK);
  }

  private void markDays(long clicks, EarliestClicks earliest) throws InterruptedIOException {
    int[] ends = inputs.stream().mapToInt(input -> input.block().rows()).toArray();
    mark(ClickColumn.FIRST_TODAY, new int[ends.length], ends, clicks, earliest);
  }

  private void markLinks(EarliestClicks earliest) throws InterruptedIOException {
    MergeCursor runs = new MergeCursor(inputs);
    int[] starts = new int[inputs.size()];
    while (runs.hasNext()) {
      long rows = skipChunk(runs);
      int[] ends = new int[starts.length];
      Arrays.setAll(ends, runs::position);
      mark(ClickColumn.FIRST_ON_LINK, starts, ends, rows, earliest);
      starts = ends;
    }
  }

  /** Skips whole links until they have {@link #CHUNK_ROWS} rows, and returns the number of rows. */
  private long skipChunk(MergeCursor runs) throws InterruptedIOException {
    long rows = 0;
    for (int run = 1; rows < CHUNK_ROWS ? runs.hasNext() : runs.hasMoreOfLink(); run++) {
      if (run % CHECKED_RUNS == 0) {
        stop.check();
      }
      runs.next(Integer.MAX_VALUE);
      rows += runs.count();
    }
    return rows;
  }

  /** Marks the first clicks among one range of rows from each input. */
  private void mark(
      ClickColumn column, int[] starts, int[] ends, long clicks, EarliestClicks earliest)
      throws InterruptedIOException {
    Marks marks = marks(column);
    earliest.find(
        clicks,
        () -> {
          for (int input = 0; input < starts.length; input++) {
            for (int from = starts[input]; from < ends[input]; from += BATCH_ROWS) {
              int count = Math.min(BATCH_ROWS, ends[input] - from);
              earliest.offer(keys, values, readClicks(column, input, from, count));
            }
          }
        },
        (first, count) -> marks.ofAll.setAll(first, count, ROW_MASK),
        (second, count) -> marks.ofAudienceOnly.setAll(second, count, ROW_MASK));
  }

  /** Reads the keys and values of the clicks that need new marks, and returns their number. */
  private int readClicks(ClickColumn column, int index, int from, int count)
      throws InterruptedIOException {
    MergeInput input = inputs.get(index);
    int size = select(input.block(), from, count);
    if (!input.dropped().isEmpty()) {
      size = deselect(input.dropped(), from, size);
    }
    if (size > 0) {
      input.block().read(ClickColumn.SECOND, from, count, seconds);
      input.block().read(ClickColumn.BOT, from, count, bots);
      encode(input.number(from), size);
      if (column == ClickColumn.FIRST_ON_LINK) {
        addLinks(links.get(index), from, size);
      }
    }
    return size;
  }

  private int deselect(BitSet dropped, int from, int size) {
    int kept = 0;
    for (int i = 0; i < size; i++) {
      selected[kept] = selected[i];
      kept += dropped.get(from + selected[i]) ? 0 : 1;
    }
    return kept;
  }

  private void encode(long first, int size) {
    for (int i = 0; i < size; i++) {
      int at = selected[i];
      int minute = minutes.numbers[at];
      long day = minute / DAY_MINUTES;
      long visitorOfDay = day << Integer.SIZE | Integer.toUnsignedLong(visitors.numbers[at]);
      long second = (long) minute * MINUTE_SECONDS + seconds.numbers[at];
      keys[i] = visitorOfDay << 1 | bots.numbers[at];
      values[i] = second << ROW_BITS | (first + at);
    }
  }

  /**
   * Hashes each click's link into its key. Only the keys of one chunk can collide, which happens in
   * about one of 80 billion typical chunks.
   */
  private void addLinks(LinkCursor cursor, int from, int size) {
    for (int i = 0; i < size; i++) {
      keys[i] ^= EarliestClicks.mix(cursor.at(from + selected[i])) << 1;
    }
  }
}
