package gotourl.store.clicks.column;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.Periods;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The clicks that are not in a click file yet, in arrival order, at 19 to 47 bytes each. One thread
 * adds clicks, and other threads read them through a {@linkplain #view snapshot}.
 */
public final class RecentClicks {

  /**
   * The maximum number of rows. It is large enough that flushes are rare, and small enough that the
   * journal is replayed quickly at startup.
   */
  public static final int MAX_ROWS = 1 << 17;

  /**
   * The maximum heap size of a block's strings. A limit is needed because visitors can send any
   * number of referrers, and several blocks stay in memory while the disk is unwritable.
   */
  private static final int MAX_TEXT_BYTES = 6 << 20;

  /** The size of a row without its strings. */
  private static final int ROW_BYTES = 19;

  private static final int INITIAL_ROWS = 1 << 10;

  /**
   * The column arrays. When they grow, the new arrays are published before any row uses them. A
   * string column is null as long as all its rows have the same value.
   */
  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  private record Columns(
      long[] links,
      int[] seconds,
      char[] targets,
      byte[] flags,
      char[] @Nullable [] texts,
      int[] visitors) {

    private static Columns of(int rows) {
      return new Columns(
          new long[rows],
          new int[rows],
          new char[rows],
          new byte[rows],
          new char[ClickColumn.TEXTS.size()][],
          new int[rows]);
    }

    private int text(int column, int row) {
      char[] numbers = texts[column];
      return numbers == null ? 0 : numbers[row];
    }

    private Columns grown() {
      int rows = links.length * 2;
      return new Columns(
          Arrays.copyOf(links, rows),
          Arrays.copyOf(seconds, rows),
          Arrays.copyOf(targets, rows),
          Arrays.copyOf(flags, rows),
          Arrays.stream(texts)
              .map(column -> column == null ? null : Arrays.copyOf(column, rows))
              .toArray(char[][]::new),
          Arrays.copyOf(visitors, rows));
    }
  }

  private final long position;
  private final StringDictionary[] tables =
      ClickColumn.TEXTS.stream()
          .map(column -> new StringDictionary())
          .toArray(StringDictionary[]::new);

  /** The string columns of an earlier block, which are used once this block needs them. */
  private final char[] @Nullable [] spareTexts;

  /** The number of open queries that may read this block. */
  private final AtomicInteger readers = new AtomicInteger();

  private final GroupColumn groups = new GroupColumn();
  private volatile Columns columns;
  private volatile int size;
  private boolean areTextsFull;

  public RecentClicks(long position) {
    this(position, Columns.of(INITIAL_ROWS), new char[ClickColumn.TEXTS.size()][]);
  }

  private RecentClicks(long position, Columns columns, char[] @Nullable [] spareTexts) {
    this.position = position;
    this.columns = columns;
    this.spareTexts = spareTexts;
  }

  /**
   * Returns an empty block that reuses this block's arrays, unless they are small or a query is
   * still reading them. New arrays would all reach the old generation, and cause a full garbage
   * collection every few blocks. The caller must ensure that no new reader can find this block.
   */
  public RecentClicks recycle(long newPosition) {
    Columns old = columns;
    if (old.links.length < MAX_ROWS || readers.get() > 0) {
      return new RecentClicks(newPosition);
    }
    char[][] texts = new char[old.texts.length][];
    return new RecentClicks(
        newPosition,
        new Columns(old.links, old.seconds, old.targets, old.flags, texts, old.visitors),
        old.texts);
  }

  /** Prevents the block from being {@linkplain #recycle recycled} until {@link #release}. */
  public void retain() {
    readers.incrementAndGet();
  }

  public void release() {
    readers.decrementAndGet();
  }

  /** Returns the number of clicks that were recorded before this block. */
  public long position() {
    return position;
  }

  public int size() {
    return size;
  }

  /** Returns the approximate heap size. Only the writing thread may call this. */
  public long bytes() {
    long textColumns = Arrays.stream(columns.texts).filter(Objects::nonNull).count();
    return (ROW_BYTES + Character.BYTES * textColumns) * columns.links.length
        + Arrays.stream(tables).mapToLong(StringDictionary::bytes).sum();
  }

  /** Returns whether the block is full. Only the writing thread may call this. */
  public boolean isFull() {
    return size >= MAX_ROWS || areTextsFull;
  }

  private boolean checkTextsFull() {
    int bytes = 0;
    boolean isFull = false;
    for (StringDictionary table : tables) {
      bytes += table.bytes();
      isFull |= table.size() == StringDictionary.MAX_SIZE;
    }
    return isFull || bytes >= MAX_TEXT_BYTES;
  }

  /** Adds a click. The block must not be {@linkplain #isFull full}. */
  public void add(Click click) {
    int row = size;
    Columns now = columns;
    if (row == now.links.length) {
      now = now.grown();
      columns = now;
    }
    now.links[row] = click.link();
    now.seconds[row] = (int) click.time().getEpochSecond();
    now.targets[row] = (char) click.target();
    now.flags[row] = (byte) ClickFlags.of(click);
    boolean hasNewText = false;
    for (int i = 0; i < tables.length; i++) {
      int known = tables[i].size();
      int number = tables[i].number(ClickColumn.TEXTS.get(i).text(click));
      setText(now, i, row, number);
      hasNewText |= number == known;
    }
    if (hasNewText) {
      areTextsFull = checkTextsFull();
    }
    now.visitors[row] = click.visitor();
    size = row + 1;
  }

  /** Adds a click together with the groups of its link, which are empty if they are unknown. */
  public void add(Click click, String linkGroups) {
    add(click);
    if (!linkGroups.isEmpty()) {
      groups.set(size - 1, linkGroups);
      areTextsFull |= groups.isFull();
    }
  }

  /** Returns the groups of the clicks. Only the writing thread may use them. */
  public GroupColumn groups() {
    return groups;
  }

  private void setText(Columns now, int column, int row, int number) {
    char[] numbers = now.texts[column];
    if (numbers == null && number != 0) {
      numbers = spareTexts[column] == null ? new char[now.links.length] : spareTexts[column];
      Arrays.fill(numbers, 0, row, (char) 0);
      VarHandle.releaseFence(); // A reader that sees the array must also see these zeros.
      now.texts[column] = numbers;
    }
    if (numbers != null) {
      numbers[row] = (char) number;
    }
  }

  public View view() {
    int rows = size; // Read the size first, so the columns cover at least that many rows.
    return new View(rows, columns, tables);
  }

  public static final class View implements ClickBlock {

    private final int rows;
    private final Columns columns;
    private final StringDictionary[] tables;

    private View(int rows, Columns columns, StringDictionary[] tables) {
      this.rows = rows;
      this.columns = columns;
      this.tables = tables;
    }

    private StringDictionary table(ClickColumn column) {
      return tables[column.textIndex()];
    }

    @Override
    public int rows() {
      return rows;
    }

    private static long second(int stored) {
      return Integer.toUnsignedLong(stored);
    }

    @Override
    public long earliest() {
      long least = Long.MAX_VALUE;
      for (int row = 0; row < rows; row++) {
        least = Math.min(least, second(columns.seconds[row]));
      }
      return least / MINUTE * MINUTE;
    }

    @Override
    public long latest() {
      long greatest = 0;
      for (int row = 0; row < rows; row++) {
        greatest = Math.max(greatest, second(columns.seconds[row]));
      }
      return greatest / MINUTE * MINUTE;
    }

    @Override
    public boolean isSorted() {
      return false;
    }

    @Override
    public void ranges(ClickFilter.Links links, RangeVisitor visitor) {
      if (rows > 0) {
        visitor.visit(0, rows);
      }
    }

    @Override
    public LinkCursor links() {
      return new LinkCursor() {
        @Override
        public long at(int row) {
          return columns.links[row];
        }

        @Override
        public int end(int row) {
          return row + 1;
        }
      };
    }

    @Override
    public PeriodReader periods(Periods periods) {
      PeriodFinder finder = new PeriodFinder(periods);
      return (from, count, batch) -> {
        for (int i = 0; i < count; i++) {
          batch.numbers[i] = finder.of(second(columns.seconds[from + i]) / MINUTE * MINUTE);
        }
      };
    }

    @Override
    public void readMinutes(long start, int from, int count, Batch batch) {
      for (int i = 0; i < count; i++) {
        batch.numbers[i] = minute(start, from + i);
      }
    }

    private int minute(long start, int row) {
      return (int) ((time(row) - start) / MINUTE);
    }

    /** Returns the time of a row in Unix seconds. */
    public long time(int row) {
      return second(columns.seconds[row]);
    }

    public long link(int row) {
      return columns.links[row];
    }

    /** Like {@link #readMinutes}, but for the rows listed in {@code order} from {@code from} on. */
    public void gatherMinutes(long start, int[] order, int from, int count, int[] into) {
      for (int i = 0; i < count; i++) {
        into[i] = minute(start, order[from + i]);
      }
    }

    /** Like {@link #read}, but for the rows listed in {@code order} from {@code from} on. */
    public void gather(ClickColumn column, int[] order, int from, int count, int[] into) {
      switch (column) {
        case TARGET -> gather(columns.targets, order, from, count, into);
        case BOT -> gatherFlag(ClickFlags.BOT, order, from, count, into);
        case QR -> gatherFlag(ClickFlags.QR, order, from, count, into);
        case FIRST_ON_LINK -> gatherFlag(ClickFlags.FIRST_ON_LINK, order, from, count, into);
        case FIRST_TODAY -> gatherFlag(ClickFlags.FIRST_TODAY, order, from, count, into);
        case SECOND -> gatherSeconds(order, from, count, into);
        case VISITOR -> gatherVisitors(order, from, count, into);
        case LINK, TIME ->
            throw new IllegalArgumentException(column + " cannot be read from recent clicks");
        default -> {
          char[] texts = columns.texts[column.textIndex()];
          if (texts == null) {
            Arrays.fill(into, 0, count, 0);
          } else {
            gather(texts, order, from, count, into);
          }
        }
      }
    }

    private static void gather(char[] values, int[] order, int from, int count, int[] into) {
      for (int i = 0; i < count; i++) {
        into[i] = values[order[from + i]];
      }
    }

    private void gatherFlag(int flag, int[] order, int from, int count, int[] into) {
      int shift = Integer.numberOfTrailingZeros(flag);
      for (int i = 0; i < count; i++) {
        into[i] = columns.flags[order[from + i]] >> shift & 1;
      }
    }

    private void gatherSeconds(int[] order, int from, int count, int[] into) {
      for (int i = 0; i < count; i++) {
        into[i] = (int) (time(order[from + i]) % MINUTE);
      }
    }

    private void gatherVisitors(int[] order, int from, int count, int[] into) {
      for (int i = 0; i < count; i++) {
        into[i] = columns.visitors[order[from + i]];
      }
    }

    @Override
    public long second(int row, Batch batch) {
      return second(columns.seconds[row]);
    }

    @Override
    public void read(ClickColumn column, int from, int count, Batch batch) {
      for (int i = 0; i < count; i++) {
        batch.numbers[i] = value(column, from + i, batch);
      }
    }

    @Override
    public int value(ClickColumn column, int row, Batch batch) {
      return switch (column) {
        case TARGET -> columns.targets[row];
        case BOT -> flag(row, ClickFlags.BOT);
        case QR -> flag(row, ClickFlags.QR);
        case FIRST_ON_LINK -> flag(row, ClickFlags.FIRST_ON_LINK);
        case FIRST_TODAY -> flag(row, ClickFlags.FIRST_TODAY);
        case SECOND -> (int) (second(columns.seconds[row]) % MINUTE);
        case VISITOR -> columns.visitors[row];
        case LINK, TIME ->
            throw new IllegalArgumentException(column + " cannot be read from recent clicks");
        default -> columns.text(column.textIndex(), row);
      };
    }

    private int flag(int row, int flag) {
      return (flags(row) & flag) == 0 ? 0 : 1;
    }

    /** Returns the {@link ClickFlags} of a row. */
    public int flags(int row) {
      return columns.flags[row];
    }

    @Override
    public int targets() {
      int greatest = 0;
      for (int row = 0; row < rows; row++) {
        greatest = Math.max(greatest, columns.targets[row]);
      }
      return greatest + 1;
    }

    /** Recent clicks have all columns, but only imported clicks have first-click flags. */
    @Override
    public boolean has(ClickColumn column) {
      return true;
    }

    @Override
    public List<String> texts(ClickColumn column) {
      return table(column).texts();
    }

    /**
     * Returns the dictionary size of a column, which may include strings added after the snapshot.
     */
    public int textCount(ClickColumn column) {
      return table(column).size();
    }

    /**
     * Returns a row's index into the dictionary of a column, given its index in {@link
     * ClickColumn#TEXTS}.
     */
    public int textNumber(int column, int row) {
      return columns.text(column, row);
    }

    public String text(ClickColumn column, int number) {
      return table(column).text(number);
    }
  }
}
