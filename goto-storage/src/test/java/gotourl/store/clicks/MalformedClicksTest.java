package gotourl.store.clicks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Dimension;
import gotourl.journal.Disk;
import gotourl.parquet.Dictionary;
import gotourl.parquet.ParquetColumn;
import gotourl.parquet.ParquetWriter;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.Counter;
import gotourl.store.clicks.column.Month;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.column.MonthSummary;
import gotourl.store.clicks.column.RecentClicks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests click files that are malformed although their checksums are valid. */
class MalformedClicksTest {
  private static final MonthFileId MONTH = new MonthFileId(YearMonth.of(1970, 1), false);

  private final SimClickDisks disks = new SimClickDisks(1);

  private List<String> problems() throws IOException {
    List<String> problems = new ArrayList<>();
    var _ = ClickVerification.verify(disks.disks(), problems::add);
    return problems;
  }

  private static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  /** Writes a month with two clicks. Each string column has three strings. */
  private void writeMonth(long secondLink, long secondMillis, long latestMillis, int secondText)
      throws IOException {
    try (Disk.Appender file = disks.months().create("1970-01.parquet")) {
      ParquetWriter out = new ParquetWriter(file::append, ClickColumn.SCHEMA);
      out.beginGroup(2);
      for (ParquetColumn column : ClickColumn.SCHEMA) {
        switch (column.type()) {
          case LONG -> out.sorted(new long[] {1, secondLink}, new int[] {1, 1}, 2);
          case TIME ->
              out.numbers(
                  (_, _) -> new int[] {0, 1},
                  Dictionary.longs(new long[] {0, secondMillis}, 2),
                  0,
                  latestMillis);
          case TEXT ->
              out.numbers(new int[] {0, secondText}, Dictionary.texts(List.of("a", "bb", "ccc")));
          case INTEGER -> out.numbers(new int[2], Dictionary.integers(1));
          case BOOLEAN, UNSIGNED -> out.plain((_, _) -> new int[2]);
        }
      }
      out.endGroup(true);
      out.finish(Map.of(ClickFiles.THROUGH, "2"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0, 60000, 60000, 1",
    "2, 6000000000, 60000, 1",
    "2, -60000, 60000, 1",
    "9000000000000000, 60000, 60000, 1",
    "2, 60000, 6000000000, 1",
    "2, 60000, 60000, 3"
  })
  void aMonthWithAnImpossibleValueIsDamaged(long link, long millis, long latestMillis, int text)
      throws IOException {
    writeMonth(link, millis, latestMillis, text);

    assertThat(problems()).singleElement().asString().contains("damaged");
  }

  @Test
  void aWrongDictionarySizeInAPageHeaderIsDamage() throws IOException {
    writeMonth(2, 60_000, 60_000, 1);
    assertThat(problems()).isEmpty();
    String hex = HexFormat.of().formatHex(disks.months().bytes("1970-01.parquet"));
    disks
        .months()
        .plant("1970-01.parquet", HexFormat.of().parseHex(hex.replaceFirst("3c1506", "3c1508")));

    assertThat(problems()).singleElement().asString().contains("damaged");
  }

  @ParameterizedTest
  @CsvSource({"0, 0001ffffffff07", "1, ff"})
  void aMalformedJournalFrameIsDamage(int garbageBytes, String hex) throws IOException {
    byte[] frame = HexFormat.of().parseHex(hex);
    ByteBuffer file = ByteBuffer.allocate(100).order(ByteOrder.LITTLE_ENDIAN);
    file.put(ClickJournal.MAGIC).put(ClickFrames.VERSION).put(new byte[garbageBytes]);
    file.putInt(frame.length).putInt(checksum(ByteBuffer.wrap(frame))).put(frame);
    disks.journal().plant("0".repeat(19) + ".clicks", file.array());

    assertThat(problems()).singleElement().asString().contains("some clicks were lost");
  }

  @Test
  void aJournalWithAnImpossibleLinkIsDamaged() throws IOException {
    RecentClicks clicks = new RecentClicks(0);
    clicks.add(Click.withoutDetails(Long.MAX_VALUE, Instant.EPOCH));
    new ClickJournal(disks.journal()).restart(List.of(), clicks);

    assertThat(problems()).singleElement().asString().contains("malformed");
  }

  @Test
  void namesWithImpossiblePositionsAreIgnored() throws IOException {
    String position = "9".repeat(19);
    disks.journal().plant(position + ".clicks", new byte[0]);
    disks.pieces().plant(position + "-" + position + ".parquet", new byte[0]);

    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "00000005ffffffff070000000000000000", "0000000201090000000000000000"})
  void aMalformedSummaryIsNotUsed(String sections) throws IOException {
    ByteBuffer file = ByteBuffer.allocate(1 << 20).put(MonthSummary.head(0));
    file.put(new byte[Counter.SERIES * Month.quarters(MONTH) * Integer.BYTES + 1]).putInt(0);
    file.putInt(4).put("city".getBytes(UTF_8)).put(HexFormat.of().parseHex(sections));
    file.putInt(checksum(file.duplicate().flip())).flip();

    assertThat(
            MonthSummary.read(MONTH, 0, file, () -> {})
                .filter(summary ->
                    summary.tryCount(Dimension.CITY, Audience.ALL, 0, 900, (_, _) -> {})))
        .isEmpty();
  }
}
