package gotourl.store.clicks.column;

import gotourl.click.Aggregates;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.parquet.ColumnChunk;
import gotourl.parquet.ColumnChunk.Runs;
import gotourl.parquet.RowGroup;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.PrimitiveIterator;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * A row group of a memory-mapped click file. Its rows are sorted by link. The link column is
 * run-length encoded with a sorted dictionary, so it doubles as the link index.
 */
public final class StoredClicks implements ClickBlock {

  /** The skip index stores the first row of every 16th link, which costs half a byte per link. */
  private static final int SKIP = 16;

  private static final long SECOND_MILLIS = TimeUnit.SECONDS.toMillis(1);
  private static final long MINUTE_MILLIS = TimeUnit.MINUTES.toMillis(1);

  private final RowGroup group;
  private final ColumnChunk links;

  /**
   * The columns whose checksums have been verified. Each is checked on first read, because checking
   * all files would slow down startup. Two threads may check the same column.
   */
  private final boolean[] isChecked = new boolean[ClickColumn.values().length];

  /** The first row and the byte offset of every 16th link, stored in pairs. */
  private final int[] skips;

  private final AudienceMarks firstToday;
  private final AudienceMarks firstOnLink;

  private StoredClicks(
      RowGroup group, int[] skips, AudienceMarks firstToday, AudienceMarks firstOnLink) {
    this.firstToday = firstToday;
    this.firstOnLink = firstOnLink;
    this.group = group;
    this.links = column(group, ClickColumn.LINK);
    this.skips = skips;
  }

  @SuppressWarnings("EnumOrdinal") // Files store the columns in enum order.
  private static ColumnChunk column(RowGroup group, ClickColumn column) {
    return group.column(column.ordinal());
  }

  @SuppressWarnings("EnumOrdinal") // The enum ordinal is never persisted.
  private ColumnChunk column(ClickColumn column) {
    ColumnChunk chunk = column(group, column);
    if (!isChecked[column.ordinal()]) {
      if (!chunk.isIntact()) {
        throw new DamagedClicksException(this, column);
      }
      isChecked[column.ordinal()] = true;
    }
    return chunk;
  }

  private ColumnChunk times() {
    return column(ClickColumn.TIME);
  }

  public interface TotalVisitor {
    void visit(long link, int clicks, int bots);
  }

  /**
   * Opens a row group and verifies the columns needed to compute the link totals.
   *
   * @throws RuntimeException if one of those columns is damaged
   */
  @SuppressWarnings("EnumOrdinal") // The enum ordinal is never persisted.
  static StoredClicks open(RowGroup group, AudienceMarks firstToday, AudienceMarks firstOnLink) {
    ColumnChunk links = column(group, ClickColumn.LINK);
    if (!links.isIntact() || !column(group, ClickColumn.BOT).isIntact()) {
      throw new IllegalArgumentException("a page has an invalid checksum or content");
    }
    int[] skips = new int[Math.ceilDiv(links.size(), SKIP) * 2];
    int row = fillSkips(links, skips);
    if (row != group.rows()) {
      throw new IllegalArgumentException(
          "the link column has " + row + " rows instead of " + group.rows());
    }
    StoredClicks clicks = new StoredClicks(group, skips, firstToday, firstOnLink);
    if (!MonthFileId.of(0, clicks.earliest()).equals(MonthFileId.of(0, clicks.latest()))) {
      throw new IllegalArgumentException("a row group has clicks of several months");
    }
    clicks.isChecked[ClickColumn.BOT.ordinal()] = true;
    return clicks;
  }

  /** Builds the skip index, and returns the number of rows. */
  private static int fillSkips(ColumnChunk links, int[] skips) {
    Runs runs = links.runs(0);
    int row = 0;
    for (int entry = 0; entry < links.size(); entry++) {
      if (entry % SKIP == 0) {
        skips[entry / SKIP * 2] = row;
        skips[entry / SKIP * 2 + 1] = runs.offset();
      }
      row += 1 + Objects.checkIndex(runs.next() - 1, Integer.MAX_VALUE - row); // No run is empty.
    }
    ClickTotals.checkLink(links.number(links.size() - 1));
    return row;
  }

  public void totals(TotalVisitor totals) {
    Runs runs = links.runs(0);
    BotCounter bots = new BotCounter();
    int row = 0;
    for (int entry = 0; entry < links.size(); entry++) {
      int clicks = runs.next();
      totals.visit(links.number(entry), clicks, bots.count(row, row + clicks));
      row += clicks;
    }
  }

  private final class BotCounter {

    private final Batch batch = new Batch();
    private int from;
    private int until;

    int count(int start, int end) {
      int count = 0;
      for (int row = start; row < end; row++) {
        if (row >= until) {
          from = row;
          until = Math.min(rows(), row + BATCH_ROWS);
          read(ClickColumn.BOT, from, until - from, batch);
        }
        count += batch.numbers[row - from];
      }
      return count;
    }
  }

  public static long totalRows(List<StoredClicks> blocks) {
    return blocks.stream().mapToLong(StoredClicks::rows).sum();
  }

  @Override
  public int rows() {
    return group.rows();
  }

  @Override
  public long earliest() {
    return column(group, ClickColumn.TIME).least() / SECOND_MILLIS;
  }

  @Override
  public long latest() {
    return column(group, ClickColumn.TIME).greatest() / SECOND_MILLIS;
  }

  @Override
  public boolean isSorted() {
    return true;
  }

  @Override
  public void ranges(ClickFilter.Links selected, RangeVisitor visitor) {
    switch (selected) {
      case ClickFilter.Links.All _, ClickFilter.Links.Orphans _ -> visitor.visit(0, rows());
      case LinkNumbers numbers when numbers.size() > links.size() / SKIP -> walk(numbers, visitor);
      case LinkNumbers numbers -> search(numbers, visitor);
      case Aggregates group ->
          throw new IllegalArgumentException(
              "the embedded store cannot query the link group " + group);
    }
  }

  private void search(LinkNumbers numbers, RangeVisitor visitor) {
    for (PrimitiveIterator.OfLong left = numbers.iterator(); left.hasNext(); ) {
      int entry = find(left.nextLong());
      if (entry >= 0) {
        int row = skips[entry / SKIP * 2];
        Runs runs = links.runs(skips[entry / SKIP * 2 + 1]);
        for (int skipped = entry / SKIP * SKIP; skipped < entry; skipped++) {
          row += runs.next();
        }
        visitor.visit(row, row + runs.next());
      }
    }
  }

  private int find(long link) {
    int low = 0;
    int high = links.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      long value = links.number(middle);
      if (value == link) {
        return middle;
      }
      if (value < link) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -1;
  }

  /** Scans all links of the block, which is faster than many binary searches. */
  private void walk(LinkNumbers numbers, RangeVisitor visitor) {
    Runs runs = links.runs(0);
    int row = 0;
    LongPredicate isSelected = numbers.ascendingLookup();
    for (int entry = 0; entry < links.size(); entry++) {
      int end = row + runs.next();
      if (isSelected.test(links.number(entry))) {
        visitor.visit(row, end);
      }
      row = end;
    }
  }

  @Override
  public LinkCursor links() {
    return new RunCursor();
  }

  private final class RunCursor implements LinkCursor {

    private Runs runs = links.runs(0);
    private int entry = -1;
    private long link;
    private int from;
    private int end;

    @Override
    public long at(int row) {
      move(row);
      return link;
    }

    @Override
    public int end(int row) {
      move(row);
      return end;
    }

    private void move(int row) {
      if (row < from || row >= end) {
        jump(row);
      }
    }

    /**
     * Advances to the link of a row, first jumping ahead through {@link #skips} if it is far away.
     */
    private void jump(int row) {
      int skipped = skipEntry(row);
      if (row < from || skipped * SKIP > entry + 1) {
        entry = skipped * SKIP - 1;
        end = skips[skipped * 2];
        runs = links.runs(skips[skipped * 2 + 1]);
      }
      while (row >= end) {
        entry++;
        from = end;
        end += runs.next();
      }
      link = links.number(entry);
    }

    private int skipEntry(int row) {
      if (row >= end && row - end < SKIP) {
        return 0; // The row is too close for the skip index to help.
      }
      int low = 0;
      int high = skips.length / 2 - 1;
      while (low < high) {
        int middle = (low + high + 1) >>> 1;
        if (skips[middle * 2] <= row) {
          low = middle;
        } else {
          high = middle - 1;
        }
      }
      return low;
    }
  }

  @Override
  public PeriodReader periods(Periods periods) {
    ColumnChunk times = times();
    PeriodTable table = periodTable(periods);
    return (from, count, batch) -> {
      times.read(from, count, batch.numbers, batch.scratch);
      table.toPeriods(batch.numbers, count);
    };
  }

  public PeriodTable periodTable(Periods periods) {
    ColumnChunk times = times();
    return new PeriodTable(periods, times.size(), entry -> times.number(entry) / SECOND_MILLIS);
  }

  @Override
  public void readMinutes(long start, int from, int count, Batch batch) {
    times().read(from, count, batch.numbers, batch.scratch);
    toMinutes(start, count, batch);
  }

  /** Replaces indexes into the dictionary of times with whole minutes since {@code start}. */
  public void toMinutes(long start, int count, Batch batch) {
    ColumnChunk times = times();
    long origin = start * SECOND_MILLIS;
    int last = times.size() - 1;
    // The dictionary of a large row group lists every minute, so its indexes are the result.
    if (times.number(0) != origin || times.number(last) != origin + last * MINUTE_MILLIS) {
      toMinutes(times, origin, batch.numbers, count);
    }
  }

  private static void toMinutes(ColumnChunk times, long origin, int[] entries, int count) {
    for (int i = 0; i < count; i++) {
      entries[i] = (int) ((times.number(entries[i]) - origin) / MINUTE_MILLIS);
    }
  }

  @Override
  public long second(int row, Batch batch) {
    ColumnChunk times = times();
    times.read(row, 1, batch.numbers, batch.scratch);
    return times.number(batch.numbers[0]) / SECOND_MILLIS + value(ClickColumn.SECOND, row, batch);
  }

  /**
   * Returns the time of the latest click in a range of rows. The time dictionary is sorted, so the
   * greatest index identifies the latest minute.
   */
  @Override
  public long last(int from, int until, Batch batch) {
    ColumnChunk times = times();
    int greatest = -1;
    int first = from;
    for (int at = from; at < until; at += BATCH_ROWS) {
      int count = Math.min(BATCH_ROWS, until - at);
      times.read(at, count, batch.numbers, batch.scratch);
      for (int i = 0; i < count; i++) {
        if (batch.numbers[i] > greatest) {
          greatest = batch.numbers[i];
          first = at + i;
        }
      }
    }
    return lastOfMinute(greatest, first, until, batch);
  }

  private long lastOfMinute(int minute, int from, int until, Batch batch) {
    ColumnChunk times = times();
    Batch seconds = batch.spare();
    int last = 0;
    for (int at = from; at < until; at += BATCH_ROWS) {
      int count = Math.min(BATCH_ROWS, until - at);
      times.read(at, count, batch.numbers, batch.scratch);
      read(ClickColumn.SECOND, at, count, seconds);
      for (int i = 0; i < count; i++) {
        if (batch.numbers[i] == minute) {
          last = Math.max(last, seconds.numbers[i]);
        }
      }
    }
    return times.number(minute) / SECOND_MILLIS + last;
  }

  @Override
  public void read(ClickColumn column, int from, int count, Batch batch) {
    if (isInFile(column)) {
      column(column).read(from, count, batch.numbers, batch.scratch);
    } else {
      Arrays.fill(batch.numbers, 0, count, 0);
    }
  }

  /** Uses {@link #gather}, which is faster than {@link #read} for one row. */
  @Override
  public int value(ClickColumn column, int row, Batch batch) {
    batch.numbers[0] = row;
    gather(column, batch.numbers, 1, batch);
    return batch.numbers[0];
  }

  @Override
  public void readMarks(ClickColumn column, Audience audience, int from, int count, Batch batch) {
    read(column, from, count, batch);
    audienceMarks(column, audience).addTo(batch.numbers, from, count);
  }

  /** Returns the rows that a first-click column lacks for this audience. */
  public AudienceMarks audienceMarks(ClickColumn column, Audience audience) {
    if (audience == Audience.ALL) {
      return AudienceMarks.NONE;
    }
    return column == ClickColumn.FIRST_TODAY ? firstToday : firstOnLink;
  }

  /** Like {@link #read}, but for the first {@code count} of these rows. */
  public void gather(ClickColumn column, int[] rows, int count, Batch batch) {
    if (isInFile(column)) {
      column(column).gather(rows, count, batch.numbers);
    } else {
      Arrays.fill(batch.numbers, 0, count, 0);
    }
  }

  @Override
  public boolean has(ClickColumn column) {
    return isInFile(column) && !column(group, column).isNull();
  }

  /** Returns false for the columns that were added after the file was written. */
  @SuppressWarnings("EnumOrdinal") // Files store the columns in enum order.
  private boolean isInFile(ClickColumn column) {
    return column.ordinal() < group.columns();
  }

  @Override
  public boolean mayHaveQrScans() {
    return has(ClickColumn.QR) && column(ClickColumn.QR).hasTrue();
  }

  @Override
  public int targets() {
    return column(ClickColumn.TARGET).size();
  }

  @Override
  public List<String> texts(ClickColumn column) {
    return column(column).texts();
  }
}
