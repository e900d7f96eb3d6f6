package gotourl.store.clicks.columns;

import gotourl.click.ClickFilter;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import java.io.InterruptedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A view of recent clicks sorted by link and then by arrival, ready to be written to a file. Not
 * thread-safe.
 */
public final class SortedClicks implements ClickBlock {

  /** The width of a digit of the radix sort. Its counters take 64 KiB. */
  private static final int DIGIT_BITS = 14;

  private static final int RADIX = 1 << DIGIT_BITS;

  /** The times of recent clicks span 137 years, and each month has two files. */
  private static final int MAX_VOLUMES = 137 * 12 * 2;

  private final RecentClicks.View clicks;

  /** Maps each sorted row to its row in the underlying block. */
  private final int[] order;

  private final Batch one = new Batch();

  private SortedClicks(RecentClicks.View clicks, int[] order) {
    this.clicks = clicks;
    this.order = order;
  }

  /** Splits clicks by the monthly file that they belong to, and sorts each group. */
  public static Map<Volume, SortedClicks> of(RecentClicks.View clicks, Progress progress)
      throws InterruptedIOException {
    RowSort sort = new RowSort(clicks.rows(), progress);
    sortByLink(clicks, sort);
    VolumeDigits volumes = new VolumeDigits(clicks);
    int[] ends = sort.sortBy(MAX_VOLUMES, volumes);
    Map<Volume, SortedClicks> sorted = new TreeMap<>();
    volumes.numbers.forEach((volume, number) -> {
      int[] order =
          volumes.numbers.size() == 1
              ? sort.order()
              : Arrays.copyOfRange(sort.order(), number == 0 ? 0 : ends[number - 1], ends[number]);
      sorted.put(volume, new SortedClicks(clicks, order));
    });
    return sorted;
  }

  /**
   * Sorts by as many digits as the links have. The sign is ignored, because the negative numbers of
   * orphans end up in groups of their own.
   */
  private static void sortByLink(RecentClicks.View clicks, RowSort sort)
      throws InterruptedIOException {
    int bits = Long.SIZE - Long.numberOfLeadingZeros(magnitudes(clicks));
    for (int done = 0; done < bits; done += DIGIT_BITS) {
      int shift = done;
      var _ =
          sort.sortBy(
              RADIX, (from, until, digits) -> readDigits(clicks, shift, from, until, digits));
    }
  }

  /** Returns the bits that differ from the sign bit in any link. */
  private static long magnitudes(RecentClicks.View clicks) {
    long bits = 0;
    for (int row = 0; row < clicks.rows(); row++) {
      bits |= clicks.link(row) ^ clicks.link(row) >> (Long.SIZE - 1);
    }
    return bits;
  }

  private static void readDigits(
      RecentClicks.View clicks, int shift, int from, int until, char[] digits) {
    for (int row = from; row < until; row++) {
      digits[row] = (char) (clicks.link(row) >> shift & (RADIX - 1));
    }
  }

  /** Numbers the monthly files in the order in which they occur. */
  private static final class VolumeDigits implements RowSort.Digits {

    private final RecentClicks.View clicks;
    private final Map<Volume, Integer> numbers = new HashMap<>();
    private final Batch batch = new Batch();

    /** The month of the latest row. */
    private long start;

    private long end;

    /** The numbers of that month's files for links and for orphans, or -1 if still unknown. */
    private final int[] ofMonth = {-1, -1};

    VolumeDigits(RecentClicks.View clicks) {
      this.clicks = clicks;
    }

    @Override
    public void read(int from, int until, char[] digits) {
      for (int row = readKnown(from, until, digits);
          row < until;
          row = readKnown(row, until, digits)) {
        Volume volume = Volume.of(clicks.link(row), clicks.second(row, batch));
        if (volume.start() != start) {
          Arrays.fill(ofMonth, -1);
        }
        start = volume.start();
        end = volume.end();
        ofMonth[volume.isOrphans() ? 1 : 0] = numbers.computeIfAbsent(volume, _ -> numbers.size());
      }
    }

    /** Stops at the first row whose file has to be looked up, and returns that row. */
    private int readKnown(int from, int until, char[] digits) {
      for (int row = from; row < until; row++) {
        long second = clicks.second(row, batch);
        int number = ofMonth[Orphan.isOrphan(clicks.link(row)) ? 1 : 0];
        if (second < start || second >= end || number < 0) {
          return row;
        }
        digits[row] = (char) number;
      }
      return until;
    }
  }

  @Override
  public int rows() {
    return order.length;
  }

  @Override
  public long earliest() {
    return clicks.earliest();
  }

  @Override
  public long latest() {
    return clicks.latest();
  }

  @Override
  public boolean isSorted() {
    return true;
  }

  @Override
  public void ranges(ClickFilter.Links selected, RangeVisitor visitor) {
    LinkCursor cursor = links();
    for (int row = 0; row < order.length; ) {
      int end = cursor.end(row);
      if (selected.has(cursor.at(row))) {
        visitor.visit(row, end);
      }
      row = end;
    }
  }

  @Override
  public LinkCursor links() {
    return new LinkCursor() {
      @Override
      public long at(int row) {
        return clicks.link(order[row]);
      }

      @Override
      public int end(int row) {
        long link = at(row);
        int end = row + 1;
        while (end < order.length && at(end) == link) {
          end++;
        }
        return end;
      }
    };
  }

  @Override
  public PeriodReader periods(Periods periods) {
    PeriodReader reader = clicks.periods(periods);
    return (from, count, batch) -> {
      for (int i = 0; i < count; i++) {
        reader.read(order[from + i], 1, one);
        batch.numbers[i] = one.numbers[0];
      }
    };
  }

  @Override
  public void readMinutes(long start, int from, int count, Batch batch) {
    clicks.gatherMinutes(start, order, from, count, batch.numbers);
  }

  @Override
  public long second(int row, Batch batch) {
    return clicks.second(order[row], batch);
  }

  @Override
  public void read(ClickColumn column, int from, int count, Batch batch) {
    clicks.gather(column, order, from, count, batch.numbers);
  }

  @Override
  public boolean has(ClickColumn column) {
    return clicks.has(column);
  }

  @Override
  public int targets() {
    return clicks.targets();
  }

  @Override
  public List<String> texts(ClickColumn column) {
    return clicks.texts(column);
  }
}
