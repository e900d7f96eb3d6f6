package gotourl.api.click;

import gotourl.click.Click;
import gotourl.click.ClickStore.LinkName;
import gotourl.io.ExternalSort;
import gotourl.io.ExternalSort.RunFormat;
import gotourl.transfer.click.ClickWriter;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.ZoneId;

/**
 * Writes clicks as CSV in the order of time, although the stores pass them on link by link. A file
 * that is too long for a spreadsheet is sorted in parts, so that it starts to arrive within
 * seconds.
 */
final class CsvByTime implements AutoCloseable {
  private static final int ROW_BITS = 20;
  private static final int BUFFER_BYTES = 4 << 20;

  private final OutputStream out;
  private final ByteArrayOutputStream row = new ByteArrayOutputStream();
  private final ClickWriter writer;
  private ExternalSort sort = newSort();
  private int rows;

  CsvByTime(OutputStream out, ZoneId zone) throws IOException {
    this.out = new BufferedOutputStream(out);
    this.writer = ClickWriter.csv(row, zone);
    writer.flush();
    row.writeTo(this.out);
  }

  private static ExternalSort newSort() {
    return new ExternalSort(RunFormat.PLAIN, BUFFER_BYTES);
  }

  void add(LinkName name, Click click) throws IOException {
    row.reset();
    row.write(
        ByteBuffer.allocate(Long.BYTES)
            .putLong(click.time().toEpochMilli() << ROW_BITS | rows)
            .array());
    writer.write(name, click);
    writer.flush();
    sort.add(row.toByteArray());
    if (++rows == 1 << ROW_BITS) {
      flush();
    }
  }

  /** Writes the clicks that were added since the last call. */
  void flush() throws IOException {
    ExternalSort.Records sorted = sort.sorted();
    for (byte[] next = sorted.next(); next != null; next = sorted.next()) {
      out.write(next, Long.BYTES, next.length - Long.BYTES);
    }
    out.flush();
    close();
    sort = newSort();
    rows = 0;
  }

  @Override
  public void close() {
    sort.close();
  }
}
