package gotourl.store.clicks;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.parquet.ParquetColumn;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.RecentClicks;
import gotourl.support.FormatDoc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks docs/internals/clicks-and-webhooks.md against the files that the click store writes. */
class ClickFormatDocTest {

  private static final Pattern COLUMN =
      Pattern.compile("^\\| `(\\w+)` \\| ((?:INT|BOOL|BYTE)[^|]*) \\|", Pattern.MULTILINE);

  @Test
  void columnsMatchTheDocumentedFormat() throws IOException {
    List<String> documented = new ArrayList<>();
    Matcher rows =
        COLUMN.matcher(Files.readString(Path.of("docs/internals/clicks-and-webhooks.md")));
    while (rows.find()) {
      documented.add(rows.group(1) + ": " + rows.group(2));
    }
    assertThat(documented)
        .isEqualTo(ClickColumn.SCHEMA.stream().map(ClickFormatDocTest::describe).toList());
  }

  private static String describe(ParquetColumn column) {
    String type =
        switch (column.type()) {
          case BOOLEAN -> "BOOLEAN";
          case INTEGER -> "INT32";
          case UNSIGNED -> "INT32, UINT_32";
          case LONG -> "INT64";
          case TIME -> "INT64, TIMESTAMP(MILLIS, UTC)";
          case TEXT -> "BYTE_ARRAY, STRING";
        };
    return column.name() + ": " + type + (column.isOptional() ? ", optional" : "");
  }

  @Test
  void framesMatchTheDocumentedFormat() throws IOException {
    RecentClicks clicks = new RecentClicks(0);
    ClickFrames frames = new ClickFrames(clicks, ClickFrames.VERSION);
    Map<String, String> expected = new LinkedHashMap<>();
    Instant noon = Instant.parse("2026-12-23T12:00:00Z");
    clicks.add(click(5, noon, false));
    expected.put(
        "a click on the link 5 at 2026-12-23T12:00:00Z from `a.example`, DE, `de`, by Chrome on a"
            + " phone with Android, visitor 258",
        hex(frames.next(0)));
    clicks.add(click(3, noon.plusSeconds(60), true));
    expected.put(
        "the same a minute later, on the link 3, by a bot, with the first 86 bytes durable",
        hex(frames.next(86)));
    assertThat(FormatDoc.examples("click-journal.txt")).isEqualTo(expected);
  }

  @Test
  void framesOfVersion0AreStillRead() throws IOException {
    ByteBuffer file =
        ByteBuffer.wrap(
                HexFormat.of()
                    .parseHex(
                        "4200000067ce9f9a000109612e6578616d706c650100010244450102646501066368726f6d650107616e64"
                            + "726f696401066d6f62696c65010a80dfddb20d000000000000000002010000"
                            + "17000000c52186165600000000000000010678010000000000000002010000"))
            .order(ByteOrder.LITTLE_ENDIAN);
    List<Click> read = new ArrayList<>();

    new ClickFrames.Reader(0).read(file, (click, _) -> read.add(click));

    Instant noon = Instant.parse("2026-12-23T12:00:00Z");
    assertThat(read).containsExactly(click(5, noon, false), click(3, noon.plusSeconds(60), true));
  }

  private static Click click(long link, Instant time, boolean isBot) {
    return new Click(
        link, time, 0, isBot, "a.example", "", "DE", "de", "chrome", "android", "mobile", 258);
  }

  private static String hex(ByteBuffer frame) {
    byte[] bytes = new byte[frame.remaining()];
    frame.get(bytes);
    return FormatDoc.hex(bytes);
  }
}
