package gotourl.link.url;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestUrlTest {

  private static final RequestUrl BASE =
      RequestUrl.parse("https://me:pw@a.example:8443/x/y?q=1#top").orElseThrow();

  @ParameterizedTest
  @CsvSource({
    "'', https://a.example:8443/x/y?q=1",
    "#f, https://a.example:8443/x/y?q=1",
    "?r, https://a.example:8443/x/y?r",
    "z, https://a.example:8443/x/z",
    "../../z ü, https://a.example:8443/z%20%C3%BC",
    "/@z, https://a.example:8443/@z",
    "//b.example, https://b.example/",
    "\\/b.example, https://b.example/",
    "HTTP://u:p@0x7f.1/, http://127.0.0.1/",
  })
  void resolvesReferencesAndDropsCredentials(String reference, String expected) {
    assertThat(BASE.resolve(reference).map(RequestUrl::text)).hasValue(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"file:///x", "ftp://a.example/", "data:image/png,x", "//", "http://a:b/"})
  void rejectsInvalidUrlsAndOtherSchemes(String reference) {
    assertThat(BASE.resolve(reference)).isEmpty();
  }

  @Test
  void printsOnlyTheOrigin() {
    assertThat(BASE).hasToString("https://a.example:8443");
  }

  @Test
  void theHostIsNeverEmpty() {
    assertThat(BASE.resolve("//./").map(RequestUrl::host)).hasValue(".");
  }

  @Test
  void rejectsAHostThatIsTooLongInPunycode() {
    assertThat(BASE.resolve("//" + "ü.".repeat(200) + "example")).isEmpty();
  }
}
