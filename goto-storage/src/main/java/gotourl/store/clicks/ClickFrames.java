package gotourl.store.clicks;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Click;
import gotourl.click.ClickBuilder;
import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickBlock.LinkCursor;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.ClickFlags;
import gotourl.store.clicks.column.ClickTotals;
import gotourl.store.clicks.column.GroupColumn;
import gotourl.store.clicks.column.RecentClicks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the frames of a click journal file. Numbers are little-endian or varints. Each string is
 * written once per file and is then referenced by its index.
 *
 * <pre>
 * frame     length u32 | CRC-32C u32 | durable varint | new strings of each column |
 *           clicks varint | click ...
 * durable   the number of file bytes that were durable when the frame was written, which
 *           distinguishes damage in an earlier frame from a write torn by a crash
 * strings   count varint | (length varint | UTF-8) ...
 * click     link, zigzag | seconds since the previous click, zigzag |
 *           target &lt;&lt; 4 | flags | string index for each column with several strings |
 *           visitor u32
 * </pre>
 *
 * <p>Version 0 has fewer string columns, an index for each of them, and only the bot flag. The
 * version for clusters has the {@link GroupColumn} as its last string column.
 */
final class ClickFrames {

  static final byte VERSION = 1;
  static final byte CLUSTER_VERSION = 2;

  private static final int HEAD_BYTES = 2 * Integer.BYTES;

  private static final int TEXT_COLUMNS = ClickColumn.TEXTS.size();

  /** The maximum size of a click. Its target and its string indexes take up to three bytes each. */
  private static final int MAX_CLICK_BYTES =
      2 * Varint.MAX_LONG_BYTES + 3 * (2 + TEXT_COLUMNS) + Integer.BYTES;

  /** The largest buffer that is kept for the next frame. It fits the clicks of a busy 5 ms. */
  private static final int MAX_KEPT_BYTES = 256 << 10;

  private final RecentClicks clicks;
  private final boolean hasGroups;
  private final Batch batch = new Batch();
  private ByteBuffer buffer = ByteBuffer.allocate(0);

  /** The number of clicks and strings written so far. */
  private int rows;

  private final int[] texts = new int[TEXT_COLUMNS];
  private int groupTexts;
  private long second;

  ClickFrames(RecentClicks clicks, int version) {
    this.clicks = clicks;
    this.hasGroups = version == CLUSTER_VERSION;
  }

  /**
   * Encodes the clicks added since the last frame. Returns an empty buffer if there are none. The
   * buffer is valid until the next call.
   *
   * @param durable the number of bytes of the file that are durable
   */
  ByteBuffer next(long durable) {
    RecentClicks.View view = clicks.view();
    if (view.rows() == rows) {
      return buffer.clear().flip();
    }
    int bytes = HEAD_BYTES + 10 * (TEXT_COLUMNS + 3) + MAX_CLICK_BYTES * (view.rows() - rows);
    ByteBuffer out = withSpace(buffer.clear(), bytes).position(HEAD_BYTES);
    Varint.write(out, durable);
    for (int column = 0; column < TEXT_COLUMNS; column++) {
      ClickColumn strings = ClickColumn.TEXTS.get(column);
      int count = view.textCount(strings);
      Varint.write(out, count - texts[column]);
      while (texts[column] < count) {
        out = withText(out, view.text(strings, texts[column]++), bytes);
      }
    }
    if (hasGroups) {
      GroupColumn groups = clicks.groups();
      Varint.write(out, groups.textCount() - groupTexts);
      while (groupTexts < groups.textCount()) {
        out = withText(out, groups.text(groupTexts++), bytes);
      }
    }
    Varint.write(out, view.rows() - rows);
    LinkCursor links = view.links();
    for (; rows < view.rows(); rows++) {
      click(out, view, links.at(rows));
    }
    buffer = out.capacity() <= MAX_KEPT_BYTES ? out : ByteBuffer.allocate(0);
    return withHeader(out);
  }

  /** Writes a string, and returns a buffer that still has space for {@code reserved} bytes. */
  private static ByteBuffer withText(ByteBuffer out, String text, int reserved) {
    byte[] bytes = text.getBytes(UTF_8);
    ByteBuffer enough = withSpace(out, Varint.MAX_INT_BYTES + bytes.length + reserved);
    Varint.writeText(enough, bytes);
    return enough;
  }

  /** Returns the buffer, or a larger copy if it has no space for this many more bytes. */
  private static ByteBuffer withSpace(ByteBuffer out, int bytes) {
    return bytes <= out.remaining()
        ? out
        : ByteBuffer.allocate(out.position() * 2 + bytes + MAX_KEPT_BYTES / 8)
            .order(ByteOrder.LITTLE_ENDIAN)
            .put(out.flip());
  }

  @SuppressWarnings("ByteBufferBackingArray") // The buffer comes from allocate().
  private void click(ByteBuffer out, RecentClicks.View view, long link) {
    long time = view.second(rows, batch);
    long target = view.value(ClickColumn.TARGET, rows, batch);
    byte[] bytes = out.array();
    int at = Varint.write(bytes, out.position(), Varint.toZigzag(link));
    at = Varint.write(bytes, at, Varint.toZigzag(time - second));
    at = Varint.write(bytes, at, target << ClickFlags.BITS | view.flags(rows));
    for (int column = 0; column < TEXT_COLUMNS; column++) {
      if (texts[column] > 1) {
        at = Varint.write(bytes, at, view.textNumber(column, rows));
      }
    }
    if (groupTexts > 1) {
      at = Varint.write(bytes, at, clicks.groups().textNumber(rows));
    }
    out.position(at).putInt(view.value(ClickColumn.VISITOR, rows, batch));
    second = time;
  }

  private static ByteBuffer withHeader(ByteBuffer out) {
    out.flip();
    out.putInt(0, out.limit() - HEAD_BYTES);
    out.putInt(Integer.BYTES, checksum(out.slice(HEAD_BYTES, out.limit() - HEAD_BYTES)));
    return out;
  }

  private static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  static final class Reader {

    private final boolean isVersion0;
    private final boolean hasGroups;
    private final List<String> groups = new ArrayList<>();
    private final Map<ClickColumn, List<String>> texts = new EnumMap<>(ClickColumn.class);

    /** The strings of the click that is being read. */
    private final Map<ClickColumn, String> values = new EnumMap<>(ClickColumn.class);

    /** The time of the previous click, which the clicks of one second share. */
    private Instant time = Instant.EPOCH;

    Reader(int version) {
      isVersion0 = version == 0;
      hasGroups = version == CLUSTER_VERSION;
      for (ClickColumn column : ClickColumn.TEXTS) {
        if (!isVersion0 || ClickColumn.VERSION_0.contains(column)) {
          texts.put(column, new ArrayList<>());
        }
      }
    }

    /**
     * Reads frames up to the end of the file or the first torn frame, which is left in the buffer.
     *
     * @param clicks receives each click and its groups, which are empty if they are unknown
     * @throws IOException if the file is damaged
     */
    void read(ByteBuffer file, BiConsumer<Click, String> clicks) throws IOException {
      while (file.hasRemaining()) {
        int at = file.position();
        ByteBuffer frame = validFrame(file, at);
        if (frame == null) {
          if (wasDurable(file, at)) {
            throw new IOException("the file is damaged at byte " + at);
          }
          return;
        }
        int next = at + HEAD_BYTES + frame.remaining();
        try {
          frame(frame, clicks);
        } catch (RuntimeException e) {
          throw new IOException("the frame at byte " + at + " is malformed: " + e, e);
        }
        file.position(next);
      }
    }

    /** Returns the content of the frame at this offset, or null if it is incomplete or invalid. */
    private static @Nullable ByteBuffer validFrame(ByteBuffer file, int at) {
      if (file.limit() - at <= HEAD_BYTES) {
        return null;
      }
      int bytes = file.getInt(at);
      if (bytes <= 0 || bytes > file.limit() - at - HEAD_BYTES) {
        return null;
      }
      ByteBuffer frame = file.slice(at + HEAD_BYTES, bytes).order(ByteOrder.LITTLE_ENDIAN);
      return checksum(frame.duplicate()) == file.getInt(at + Integer.BYTES) ? frame : null;
    }

    /** Returns whether a later frame shows that the byte at this offset had been synced to disk. */
    static boolean wasDurable(ByteBuffer file, int at) {
      for (int later = at + 1; later < file.limit() - HEAD_BYTES; later++) {
        ByteBuffer frame = validFrame(file, later);
        if (frame != null) {
          try {
            return Varint.read(frame) > at;
          } catch (MalformedRecordException e) {
            return true; // A crash cannot produce a malformed frame with a valid checksum.
          }
        }
      }
      return false;
    }

    private void frame(ByteBuffer in, BiConsumer<Click, String> clicks) {
      Varint.read(in);
      texts.values().forEach(column -> readTexts(in, column));
      if (hasGroups) {
        readTexts(in, groups);
      }
      for (long count = Varint.read(in); count > 0; count--) {
        click(in, clicks);
      }
    }

    private static void readTexts(ByteBuffer in, List<String> column) {
      for (long count = Varint.read(in); count > 0; count--) {
        column.add(Varint.readText(in));
      }
    }

    private String text(ByteBuffer in, List<String> column) {
      return column.get(isVersion0 || column.size() > 1 ? (int) Varint.read(in) : 0);
    }

    private void click(ByteBuffer in, BiConsumer<Click, String> clicks) {
      long link = Varint.readZigzag(in);
      if (!hasGroups) { // A cluster has no limit on link numbers.
        ClickTotals.checkLink(link);
      }
      time = time.plusSeconds(Varint.readZigzag(in));
      int target = (int) Varint.read(in);
      int flagBits = isVersion0 ? 1 : ClickFlags.BITS;
      texts.forEach((column, strings) -> values.put(column, text(in, strings)));
      String linkGroups = hasGroups ? text(in, groups) : "";
      ClickBuilder click = Click.at(link, time).target(target >>> flagBits).visitor(in.getInt());
      ClickFlags.apply(target & ((1 << flagBits) - 1), click);
      ClickColumn.withTexts(click, column -> values.getOrDefault(column, ""));
      clicks.accept(click.build(), linkGroups);
    }
  }
}
