package gotourl.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FastPathHeaderTest {
  @ParameterizedTest
  @CsvSource({
    "Host, HOST",
    "DNT, SIGNAL",
    "Sec-CH-UA, BRANDS",
    "Sec-CH-UA-Mobile, MOBILE",
    "Sec-CH-UA-Platform, PLATFORM",
    "X-Forwarded-For, FORWARDED_FOR",
    "Content-Length, BODY",
    "Transfer-Encoding, BODY"
  })
  void onlyTheExactNameMatchesInAnyCase(String name, FastPathHeader header) {
    assertThat(of(name)).isEqualTo(header);
    assertThat(of(name.toUpperCase(Locale.ROOT))).isEqualTo(header);
    assertThat(of(name.toLowerCase(Locale.ROOT))).isEqualTo(header);
    assertThat(of(name + "x")).isEqualTo(FastPathHeader.OTHER);
    assertThat(of(name.substring(0, name.length() - 1))).isEqualTo(FastPathHeader.OTHER);
    for (int i = 0; i < name.length(); i++) {
      assertThat(of(name.substring(0, i) + "_" + name.substring(i + 1)))
          .isEqualTo(FastPathHeader.OTHER);
    }
  }

  private static FastPathHeader of(String name) {
    return FastPathHeader.of(("\n" + name + ": a value").getBytes(US_ASCII), 1, 1 + name.length());
  }
}
