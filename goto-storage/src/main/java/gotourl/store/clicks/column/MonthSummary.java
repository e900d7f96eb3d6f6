package gotourl.store.clicks.column;

import static gotourl.io.MalformedRecordException.tryDecoding;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Attribution;
import gotourl.click.Click;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Dimension;
import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.zip.CRC32C;

/**
 * The summary of a monthly file, read in place. Times are Unix seconds. They are clamped to the
 * month, and must be multiples of 15 minutes within it. Thread-safe.
 *
 * <pre>
 * file        head | counters | last day | dimension ... | CRC-32C i32
 * head        version i32 | attribution version i32 | checksum of the monthly file i64
 * counters    for each Counter, Audience and interval: i32
 * last day    day of the month u8 | section of clicks ... | empty section
 * click       visitor i32 | interval of the day &lt;&lt; 1 | bot
 * dimension   sections: name | values | ValueLists by day | ValueLists by interval, or empty
 * section     bytes i32 | content
 * </pre>
 *
 * The clicks of the last day are listed because newer clicks can come from the same visitors.
 */
public final class MonthSummary {

  public static final int CLICK_BYTES = Integer.BYTES + Byte.BYTES;

  /** Increment this with any change to the format or its meaning. Summaries are then rebuilt. */
  private static final int VERSION = 1;

  /** The number of bytes that are verified between two progress checks. */
  private static final int CHECKED_BYTES = 256 << 10;

  private static final long DAY = Duration.ofDays(1).toSeconds();

  private record Lists(ByteBuffer values, ByteBuffer days, ByteBuffer quarters) {}

  /**
   * The intervals from {@code from} up to {@code until}, which are whole days if {@code isDays}.
   */
  private record Range(int from, int until, boolean isDays) {}

  private final long start;
  private final long end;
  private final int quarters;
  private final int bytes;
  private final IntBuffer counters;
  private final long lastDay;
  private final List<ByteBuffer> lastClicks = new ArrayList<>();
  private final Map<Dimension, Lists> dimensions = new EnumMap<>(Dimension.class);

  private MonthSummary(MonthFileId fileId, ByteBuffer in, int bytes) {
    this.start = fileId.start();
    this.end = fileId.end();
    this.quarters = Month.quarters(fileId);
    this.bytes = bytes;
    this.counters = take(in, Counter.SERIES * quarters * Integer.BYTES).asIntBuffer();
    this.lastDay = start + in.get() * DAY;
    for (ByteBuffer clicks = section(in); clicks.hasRemaining(); clicks = section(in)) {
      lastClicks.add(clicks);
    }
    while (in.hasRemaining()) {
      Dimension dimension =
          Dimension.fromApiName(UTF_8.decode(section(in)).toString())
              .orElseThrow(() -> new MalformedRecordException("a dimension is unknown"));
      dimensions.put(dimension, new Lists(section(in), section(in), section(in)));
    }
  }

  public static ByteBuffer head(long checksum) {
    return ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES)
        .putInt(VERSION)
        .putInt(Attribution.version())
        .putLong(checksum)
        .flip();
  }

  /**
   * Reads a summary. Returns empty if it is damaged, or does not match this version and the monthly
   * file's checksum.
   */
  public static Optional<MonthSummary> read(
      MonthFileId fileId, long checksum, ByteBuffer file, ProgressCheck progress)
      throws InterruptedIOException {
    ByteBuffer head = head(checksum);
    int end = file.limit() - Integer.BYTES;
    if (end < head.limit() || !file.slice(0, head.limit()).equals(head)) {
      return Optional.empty();
    }
    CRC32C crc = new CRC32C();
    for (ByteBuffer rest = file.slice(0, end); rest.hasRemaining(); ) {
      progress.check();
      crc.update(take(rest, Math.min(CHECKED_BYTES, rest.remaining())));
    }
    ByteBuffer content = file.slice(head.limit(), end - head.limit());
    return (int) crc.getValue() == file.getInt(end)
        ? tryDecoding(() -> new MonthSummary(fileId, content, file.limit()))
        : Optional.empty();
  }

  private static ByteBuffer section(ByteBuffer in) {
    return take(in, in.getInt());
  }

  private static ByteBuffer take(ByteBuffer in, int bytes) {
    ByteBuffer part = in.slice(in.position(), bytes);
    in.position(in.position() + bytes);
    return part;
  }

  public long start() {
    return start;
  }

  public long end() {
    return end;
  }

  /** Returns the start of the last UTC day that has clicks. */
  public long lastDay() {
    return lastDay;
  }

  /** Returns the size of the file. */
  int bytes() {
    return bytes;
  }

  private int quarter(long second) {
    return (int) ((Math.clamp(second, start, end) - start) / Click.QUARTER_HOUR);
  }

  /** Returns the sum of a counter, or 0 if the range is empty. */
  public long sum(Counter counter, Audience audience, long from, long until) {
    return sumQuarters(counter.series(audience), quarter(from), quarter(until));
  }

  private long sumQuarters(int series, int from, int until) {
    long sum = 0;
    for (int quarter = from; quarter < until; quarter++) {
      sum += counters.get(series * quarters + quarter);
    }
    return sum;
  }

  public interface ClickVisitor {
    /** Receives a click's visitor ID and the start of its 15-minute interval. */
    void visit(int visitor, long second);
  }

  /** Visits the clicks of the {@linkplain #lastDay last day} that have a visitor ID. */
  public void forEachOnLastDay(Audience audience, ClickVisitor visitor) {
    for (ByteBuffer clicks : lastClicks) {
      for (int at = 0; at + CLICK_BYTES <= clicks.limit(); at += CLICK_BYTES) {
        int time = Byte.toUnsignedInt(clicks.get(at + Integer.BYTES));
        if (audience.has((time & 1) == 1)) {
          visitor.visit(clicks.getInt(at), lastDay + (time >> 1) * Click.QUARTER_HOUR);
        }
      }
    }
  }

  /**
   * Passes on the number of clicks for each value of a dimension. Returns false, and does nothing,
   * if the summary lacks these counts or they are malformed.
   */
  public boolean tryCount(
      Dimension dimension, Audience audience, long from, long until, ObjLongConsumer<String> each) {
    Lists lists = dimensions.get(dimension);
    List<Range> ranges = ranges(quarter(from), quarter(until));
    if (lists == null
        || (!lists.quarters.hasRemaining() && !ranges.stream().allMatch(Range::isDays))) {
      return false;
    }
    ByteBuffer values = lists.values.duplicate();
    Optional<long[]> totals = tryDecoding(() -> sumValues(lists, values, ranges, audience));
    if (totals.isEmpty()) {
      return false;
    }
    for (long clicks : totals.get()) {
      String value = Varint.readText(values);
      if (clicks > 0) {
        each.accept(value, clicks);
      }
    }
    return true;
  }

  /** Returns the clicks of each value, and advances {@code values} to the first value. */
  private static long[] sumValues(
      Lists lists, ByteBuffer values, List<Range> ranges, Audience audience) {
    long[] totals = new long[Varint.readLength(values)];
    for (Range range : ranges) {
      int unit = range.isDays ? Month.DAY_QUARTERS : 1;
      ValueLists.sum(
          range.isDays ? lists.days : lists.quarters,
          range.from / unit,
          range.until / unit,
          audience,
          totals);
    }
    ByteBuffer rest = values.duplicate(); // Check all lengths before passing on any value.
    for (int i = 0; i < totals.length; i++) {
      var _ = take(rest, Varint.readLength(rest));
    }
    return totals;
  }

  /**
   * Splits a range by day. A day counts as whole if all its clicks are in the range, and is left
   * out if none is.
   */
  private List<Range> ranges(int from, int until) {
    int clicks = Counter.CLICKS.series(Audience.ALL);
    List<Range> ranges = new ArrayList<>();
    for (int day = from - from % Month.DAY_QUARTERS; day < until; day += Month.DAY_QUARTERS) {
      Range whole = new Range(day, day + Month.DAY_QUARTERS, true);
      Range part = new Range(Math.max(from, whole.from), Math.min(until, whole.until), false);
      long inside = sumQuarters(clicks, part.from, part.until);
      if (inside > 0) {
        ranges.add(inside == sumQuarters(clicks, whole.from, whole.until) ? whole : part);
      }
    }
    return ranges;
  }
}
