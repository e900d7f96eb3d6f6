package gotourl.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.FirstClick;
import gotourl.transfer.ClickRecord.Name;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClickRecordTest {

  private static final Name NAME = new Name(-3, "größe");

  @ParameterizedTest
  @ValueSource(ints = {0, 4_096, 1 << 20})
  void clicksKeepTheirPropertiesAndBytesWhileTheDictionariesFillUp(int bytes) {
    ClickRecord records = new ClickRecord(new ClickCodec(bytes));
    List<Click> clicks = IntStream.range(0, 500).mapToObj(ClickRecordTest::click).toList();

    List<byte[]> encoded = clicks.stream().map(it -> records.click(NAME, it, 300, true)).toList();

    for (int i = 0; i < clicks.size(); i++) {
      byte[] record = encoded.get(i);
      assertThat(records.read(record, 7)).isEqualTo(clicks.get(i));
      assertThat(records.click(NAME, clicks.get(i), 300, true)).isEqualTo(record);
      assertThat(ClickRecord.name(record)).isEqualTo(NAME);
      assertThat(ClickRecord.row(record)).isEqualTo(300);
      assertThat(ClickRecord.isPastVisit(record)).isTrue();
    }
  }

  @Test
  void recordsSortByOwnerCodeKindTimeAndRow() {
    ClickRecord records = new ClickRecord(new ClickCodec(0));
    Name name = new Name(0, "a");

    Stream<byte[]> inOrder =
        Stream.of(
            ClickRecord.holder(name, 0),
            ClickRecord.holder(name, ClickRecord.TAKEN),
            records.click(name, click(0), 9, false),
            records.click(name, click(255), 255, false),
            records.click(name, click(255), 256, false),
            records.click(name, click(256), 0, false),
            ClickRecord.holder(new Name(0, "aa"), 0),
            ClickRecord.holder(new Name(255, "a"), 0),
            ClickRecord.holder(new Name(256, "a"), 0),
            ClickRecord.holder(new Name(-1, ""), 0));

    assertThat(inOrder).isSortedAccordingTo(Arrays::compareUnsigned);
  }

  private static Click click(int i) {
    return Click.at(7, Instant.ofEpochSecond(i))
        .target(0xffff - i)
        .isBot(i % 2 == 0)
        .isQr(i % 5 == 0)
        .visitor(i % 3 == 0 ? -i : 0)
        .first(FirstClick.of(i % 3 == 1, i % 3 == 2))
        .referrer("t.co")
        .referrerPage("t.co/" + "a".repeat(i))
        .country("DE")
        .language("de")
        .browser("chrome")
        .system("linux")
        .device("desktop")
        .storedRule(Click.OWN_TARGET)
        .campaign(new Campaign("flyer", "", "launch " + i % 50))
        .region("Bayern")
        .city("München " + i)
        .path("/" + i % 7)
        .build();
  }
}
