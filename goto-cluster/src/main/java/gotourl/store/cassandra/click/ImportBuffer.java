package gotourl.store.cassandra.click;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.click.Click;
import gotourl.click.ClickBuilder;
import gotourl.io.Varint;
import gotourl.store.clicks.JournalContent.JournalClick;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.ClickFlags;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes the clicks of one batch of an import. All numbers are varints. A string's number is
 * followed by its length and UTF-8 bytes when it first appears.
 *
 * <pre>
 * batch   version | click ...
 * click   link (zigzag) | second | target | flags | visitor | string number per column
 * </pre>
 */
final class ImportBuffer {

  private static final int VERSION = 1;

  /**
   * The size of about 35,000 clicks. A batch must fit into one compare-and-set, but small ones
   * would rewrite the aggregates of their days too often.
   */
  private static final int MAX_BYTES = 1 << 20;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final Map<String, Integer> numbers = new HashMap<>();
  private int size;

  ImportBuffer() {
    Varint.write(out, VERSION);
  }

  void add(Click click) {
    Varint.write(out, Varint.toZigzag(click.link()));
    Varint.write(out, click.time().getEpochSecond());
    Varint.write(out, click.target());
    Varint.write(out, ClickFlags.of(click));
    Varint.write(out, Integer.toUnsignedLong(click.visitor()));
    for (ClickColumn column : ClickColumn.TEXTS) {
      int next = numbers.size();
      int number = numbers.computeIfAbsent(column.text(click), _ -> next);
      Varint.write(out, number);
      if (number == next) {
        byte[] text = column.text(click).getBytes(UTF_8);
        Varint.write(out, text.length);
        out.writeBytes(text);
      }
    }
    size++;
  }

  int size() {
    return size;
  }

  boolean isFull() {
    return out.size() >= MAX_BYTES;
  }

  byte[] encode() {
    return out.toByteArray();
  }

  static List<JournalClick> decode(ImportLog.Batch batch) {
    ByteBuffer in = ByteBuffer.wrap(batch.clicks());
    long version = Varint.read(in);
    if (version != VERSION) {
      throw new IllegalStateException(
          "imported clicks use unsupported version " + version + "; upgrade Goto on this server");
    }
    List<JournalClick> clicks = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    Map<ClickColumn, String> row = new EnumMap<>(ClickColumn.class);
    while (in.hasRemaining()) {
      ClickBuilder click =
          Click.at(Varint.readZigzag(in), Instant.ofEpochSecond(Varint.read(in)))
              .target((int) Varint.read(in));
      ClickFlags.apply((int) Varint.read(in), click).visitor((int) Varint.read(in));
      for (ClickColumn column : ClickColumn.TEXTS) {
        int number = (int) Varint.read(in);
        if (number == texts.size()) {
          texts.add(Varint.readText(in));
        }
        row.put(column, texts.get(number));
      }
      ClickColumn.withTexts(click, column -> row.getOrDefault(column, ""));
      clicks.add(new JournalClick(batch.position() + clicks.size(), click.build(), "", false));
    }
    return clicks;
  }
}
