package gotourl.store.cassandra.click;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Click;
import gotourl.click.ClickBuilder;
import gotourl.click.ClickStore.Count;
import gotourl.io.MalformedRecordException;
import gotourl.io.Varint;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.ClickFlags;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the clicks of one link in one 15-minute interval as columns. The details that expire are
 * stored separately from the rest. All numbers except visitor IDs are varints.
 *
 * <pre>
 * kept     version u8 | clicks | target &lt;&lt; 4 | flags, per click | string columns ...
 * details  second of the interval, per click | referrer pages | visitor u32, per click | paths
 * strings  count | (length | UTF-8) ... | string index per click, if there are several strings
 * </pre>
 *
 * <p>Version 0 has only the bot flag, fewer string columns and no paths. The details carry no
 * version and can be read with either kept part: if an upload is repeated after an upgrade, both
 * writes have the same timestamp, and Cassandra chooses between them for each part separately.
 */
final class LinkBlock {

  /** The maximum number of clicks per block. A full block takes about 100 KB. */
  static final int MAX_CLICKS = 8_192;

  /** Limits the text per block, because visitors can send a different long referrer each time. */
  static final int MAX_TEXT_BYTES = 64 << 10;

  private static final byte VERSION = 1;

  /** The string columns that never expire, in stored order. */
  private static final List<ClickColumn> KEPT =
      ClickColumn.TEXTS.stream().filter(ClickColumn::isKept).toList();

  private static final List<ClickColumn> KEPT_IN_VERSION_0 =
      KEPT.stream().filter(ClickColumn.VERSION_0::contains).toList();

  private LinkBlock() {}

  /** Returns the 15-minute interval of a Unix time, clamped to the range that a block supports. */
  static long quarter(long second) {
    return Math.clamp(Math.floorDiv(second, Click.QUARTER_HOUR), 0, Integer.MAX_VALUE - 1);
  }

  /** Returns how many clicks from the start of a non-empty list fit into one block. */
  static int fitting(List<Click> clicks) {
    Set<String> texts = new HashSet<>();
    int bytes = 0;
    int count = 0;
    while (count < Math.min(clicks.size(), MAX_CLICKS) && bytes < MAX_TEXT_BYTES) {
      Click click = clicks.get(count++);
      for (ClickColumn column : ClickColumn.TEXTS) {
        String text = column.text(click);
        bytes += texts.add(text) ? text.getBytes(UTF_8).length : 0;
      }
    }
    return count;
  }

  /** Encodes one or more clicks, all for the same link and interval and in arrival order. */
  static Block of(BlockKey place, Instant recorded, List<Click> clicks) {
    return new Block(
        place,
        recorded,
        new Count(clicks.size(), clicks.stream().filter(Click::isBot).count()),
        clicks.stream().map(Click::time).max(Instant::compareTo).orElseThrow(),
        kept(clicks),
        details(clicks));
  }

  private static byte[] kept(List<Click> clicks) {
    List<TextColumn> columns = KEPT.stream().map(each -> TextColumn.of(each, clicks)).toList();
    int bytes =
        Byte.BYTES
            + Varint.MAX_INT_BYTES * (1 + clicks.size())
            + columns.stream().mapToInt(TextColumn::maxBytes).sum();
    ByteBuffer out = ByteBuffer.allocate(bytes).put(VERSION);
    Varint.write(out, clicks.size());
    clicks.forEach(click ->
        Varint.write(out, (long) click.target() << ClickFlags.BITS | ClickFlags.of(click)));
    columns.forEach(column -> column.write(out));
    return written(out);
  }

  private static byte[] details(List<Click> clicks) {
    TextColumn pages = TextColumn.of(ClickColumn.REFERRER_PAGE, clicks);
    TextColumn paths = TextColumn.of(ClickColumn.PATH, clicks);
    ByteBuffer out =
        ByteBuffer.allocate(
            (Varint.MAX_INT_BYTES + Integer.BYTES) * clicks.size()
                + pages.maxBytes()
                + paths.maxBytes());
    clicks.forEach(click ->
        Varint.write(out, Math.floorMod(click.time().getEpochSecond(), Click.QUARTER_HOUR)));
    pages.write(out);
    clicks.forEach(click -> out.putInt(click.visitor()));
    paths.write(out);
    return written(out);
  }

  private static byte[] written(ByteBuffer out) {
    byte[] bytes = new byte[out.position()];
    out.get(0, bytes);
    return bytes;
  }

  @SuppressWarnings("ArrayRecordComponent") // equals() is never called.
  private record TextColumn(List<byte[]> texts, int[] ofClicks) {

    static TextColumn of(ClickColumn column, List<Click> clicks) {
      Map<String, Integer> numbers = new LinkedHashMap<>();
      int[] ofClicks = new int[clicks.size()];
      for (int i = 0; i < ofClicks.length; i++) {
        ofClicks[i] = numbers.computeIfAbsent(column.text(clicks.get(i)), _ -> numbers.size());
      }
      return new TextColumn(
          numbers.keySet().stream().map(text -> text.getBytes(UTF_8)).toList(), ofClicks);
    }

    int maxBytes() {
      return Varint.MAX_INT_BYTES * (1 + texts.size() + ofClicks.length)
          + texts.stream().mapToInt(text -> text.length).sum();
    }

    void write(ByteBuffer out) {
      Varint.write(out, texts.size());
      texts.forEach(text -> Varint.writeText(out, text));
      if (texts.size() > 1) {
        for (int number : ofClicks) {
          Varint.write(out, number);
        }
      }
    }
  }

  /** Decodes the clicks of a block in arrival order. */
  static void read(Block block, Consumer<Click> clicks) {
    clicks(block).forEach(clicks);
  }

  static List<Click> clicks(Block block) {
    return MalformedRecordException.decoding("a click block", () -> decode(block));
  }

  private static List<Click> decode(Block block) {
    ByteBuffer in = ByteBuffer.wrap(block.kept());
    byte version = in.get();
    if (version != 0 && version != VERSION) {
      throw new IllegalStateException(
          "a click block uses unsupported version " + version + "; upgrade Goto on this server");
    }
    int count = Varint.readLength(in);
    int[] targets = new int[count];
    for (int i = 0; i < count; i++) {
      targets[i] = (int) Varint.read(in);
    }
    Map<ClickColumn, String[]> texts = new EnumMap<>(ClickColumn.class);
    for (ClickColumn column : version == 0 ? KEPT_IN_VERSION_0 : KEPT) {
      texts.put(column, texts(in, count));
    }
    int[] seconds = new int[count];
    int[] visitors = new int[count];
    if (block.details().length > 0) {
      readDetails(ByteBuffer.wrap(block.details()), seconds, visitors, texts);
    }
    long start = block.key().quarter() * Click.QUARTER_HOUR;
    List<Click> clicks = new ArrayList<>(count);
    int flagBits = version == 0 ? 1 : ClickFlags.BITS;
    for (int i = 0; i < count; i++) {
      ClickBuilder click =
          Click.at(block.key().link(), Instant.ofEpochSecond(start + seconds[i]))
              .target(targets[i] >>> flagBits)
              .visitor(visitors[i]);
      ClickFlags.apply(targets[i] & ((1 << flagBits) - 1), click);
      int row = i;
      clicks.add(ClickColumn.withTexts(click, column -> text(texts.get(column), row)).build());
    }
    return clicks;
  }

  private static String text(String @Nullable [] column, int row) {
    return column == null ? "" : column[row];
  }

  private static void readDetails(
      ByteBuffer in, int[] seconds, int[] visitors, Map<ClickColumn, String[]> texts) {
    int count = seconds.length;
    for (int i = 0; i < count; i++) {
      seconds[i] = (int) Objects.checkIndex(Varint.read(in), Click.QUARTER_HOUR);
    }
    texts.put(ClickColumn.REFERRER_PAGE, texts(in, count));
    for (int i = 0; i < count; i++) {
      visitors[i] = in.getInt();
    }
    if (in.hasRemaining()) {
      texts.put(ClickColumn.PATH, texts(in, count));
    }
  }

  private static String[] texts(ByteBuffer in, int count) {
    List<String> texts = new ArrayList<>();
    for (long left = Varint.read(in); left > 0; left--) {
      texts.add(Varint.readText(in));
    }
    String[] ofClicks = new String[count];
    for (int i = 0; i < count; i++) {
      ofClicks[i] = texts.get(texts.size() > 1 ? (int) Varint.read(in) : 0);
    }
    return ofClicks;
  }
}
