package gotourl.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.code.DomainKey;
import gotourl.support.LogLines;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventRecordTest {
  @ParameterizedTest
  @ValueSource(strings = {"E", "E[]\n", "N{\"intent\":1.5}\n", "I{\"action\":\"create\"}\n"})
  void aMalformedRecordIsSkipped(String text) {
    try (LogLines log = LogLines.of(EventRecord.class)) {
      assertThat(EventRecord.eventIn(text.getBytes(UTF_8))).isEmpty();
      assertThat(EventRecord.decode(text.getBytes(UTF_8), _ -> DomainKey.ofDefault(false)))
          .isEmpty();
      assertThat(log.lines()).isNotEmpty();
    }
  }
}
