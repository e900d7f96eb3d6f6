package gotourl.store.clicks.summary;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Dimension;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.Month;
import gotourl.store.clicks.column.MonthSummary;
import gotourl.store.clicks.column.StoredClicks;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Writes the file that {@link MonthSummary} describes and reads. */
public final class SummaryWriter {

  /** The size limit of one dimension's lists, which are built on the heap. */
  private static final long MAX_LISTS_BYTES = 4 << 20;

  /** The dimensions in the order in which they use up the budget. The largest ones come last. */
  private static final List<Dimension> DIMENSIONS =
      Stream.concat(
              Stream.of(Dimension.values()).filter(each -> !isLarge(each)),
              Stream.of(Dimension.values()).filter(SummaryWriter::isLarge))
          .toList();

  public interface Output {
    void write(ByteBuffer bytes) throws IOException;
  }

  private final Month month;
  private final Output out;
  private final CRC32C crc = new CRC32C();

  private SummaryWriter(Month month, Output out) {
    this.month = month;
    this.out = out;
  }

  private static boolean isLarge(Dimension dimension) {
    return switch (dimension) {
      case LINK, REFERRER, REFERRER_PAGE, CITY, PATH, FULL_REGION, FULL_CITY -> true;
      default -> false;
    };
  }

  /**
   * Writes the summary of a month that has clicks.
   *
   * @param checksum identifies the content of the monthly file
   * @param budget the number of bytes for the dimensions. What does not fit is left out, and
   *     queries scan the month for it.
   */
  public static void write(Month month, long checksum, long budget, Output out) throws IOException {
    SummaryWriter writer = new SummaryWriter(month, out);
    writer.write(MonthSummary.head(checksum));
    QuarterCounts counts = QuarterCounts.of(month);
    try (Arena arena = Arena.ofConfined()) {
      TimeSort clicks = new TimeSort(month, counts.clicksBySlot(), arena);
      counts.countLastClicks(clicks);
      writer.write(counts.encode());
      writer.writeLastDay(clicks);
      writer.writeDimensions(counts.clicksBySlot(), clicks, budget);
    }
    out.write(ByteBuffer.allocate(Integer.BYTES).putInt(0, (int) writer.crc.getValue()));
  }

  private void write(ByteBuffer bytes) throws IOException {
    crc.update(bytes.duplicate());
    out.write(bytes);
  }

  private void writeSection(ByteBuffer bytes) throws IOException {
    write(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.remaining()));
    write(bytes);
  }

  private void writeLastDay(TimeSort clicks) throws IOException {
    int day =
        IntStream.range(0, clicks.days())
            .filter(each -> clicks.clicks(each, each + 1) > 0)
            .max()
            .orElse(0);
    write(ByteBuffer.allocate(Byte.BYTES).put(0, (byte) day));
    for (StoredClicks block : month.blocks()) {
      writeClicks(block, day);
    }
    writeSection(ByteBuffer.allocate(0));
  }

  /** Writes a section with a block's clicks of the last day, unless there are none. */
  private void writeClicks(StoredClicks block, int day) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      byte[] batch = new byte[ClickBlock.BATCH_ROWS * MonthSummary.CLICK_BYTES];
      List<ByteBuffer> pieces = new ArrayList<>();
      var _ =
          month.tryScan(
              block,
              Month.visitors(block),
              (slots, visitors, count) -> {
                int bytes = encodeClicks(day, slots, visitors, count, batch);
                if (bytes > 0) {
                  pieces.add(arena.allocate(bytes).asByteBuffer().put(0, batch, 0, bytes));
                }
              });
      if (!pieces.isEmpty()) {
        int bytes = pieces.stream().mapToInt(ByteBuffer::remaining).sum();
        write(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes));
        for (ByteBuffer piece : pieces) {
          write(piece);
        }
      }
    }
  }

  /** Encodes the day's clicks that have a visitor ID, and returns the number of bytes. */
  private static int encodeClicks(int day, int[] slots, int[] visitors, int count, byte[] out) {
    int at = 0;
    for (int i = 0; i < count; i++) {
      int slot = slots[i] - day * Month.DAY_SLOTS; // No click is on a later day.
      if (slot >= 0 && visitors[i] != 0) {
        out[at] = (byte) (visitors[i] >> 24);
        out[at + 1] = (byte) (visitors[i] >> 16);
        out[at + 2] = (byte) (visitors[i] >> 8);
        out[at + 3] = (byte) visitors[i];
        out[at + 4] = (byte) slot;
        at += MonthSummary.CLICK_BYTES;
      }
    }
    return at;
  }

  private void writeDimensions(int[] clicksBySlot, TimeSort clicks, long budget)
      throws IOException {
    long left = budget;
    for (Dimension dimension : DIMENSIONS) {
      DimensionTally tally =
          new DimensionTally(month, clicksBySlot, dimension, Math.min(budget / 3, MAX_LISTS_BYTES));
      if (tally.tryCount(clicks)) {
        left -= write(dimension, tally, left);
      }
    }
  }

  /** Writes as much of a dimension as fits, and returns the number of bytes that this took. */
  private long write(Dimension dimension, DimensionTally tally, long maxBytes) throws IOException {
    ByteBuffer values = tally.values();
    ByteBuffer days = tally.days();
    ByteBuffer quarters = tally.quarters();
    long bytes = (long) values.remaining() + days.remaining();
    if (bytes > maxBytes) {
      return 0;
    }
    if (bytes + quarters.remaining() > maxBytes) {
      quarters.limit(0);
    }
    bytes += quarters.remaining();
    for (ByteBuffer section : List.of(UTF_8.encode(dimension.apiName()), values, days, quarters)) {
      writeSection(section);
    }
    return bytes;
  }
}
