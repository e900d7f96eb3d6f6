package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import gotourl.cli.remote.LinkResolver;
import gotourl.console.CommandException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how commands parse a short code or short URL for the server https://go.example. */
class LinkReferenceTest {

  private static final String SERVER = "https://go.example";

  @ParameterizedTest
  @CsvSource({
    "docs, docs",
    "/docs, docs",
    "docs+, docs",
    "https://go.example/docs, docs",
    "https://GO.example:443/docs, docs",
    "http://go.example/docs, docs",
    "https://go.example/docs+, docs",
    "https://go.example/docs?utm_source=x#top, docs",
    "go.example/docs, docs",
    "go.example/team/docs, team/docs",
    "https://go.example/gr%C3%BC%C3%9Fe, grüße",
    "https://go.example/a+b, a+b",
    "' docs ', docs",
    "docs/, docs",
    "//docs, docs",
    "https://go.example//docs/, docs",
    "<https://go.example/docs>, docs",
    "\"“https://go.example/docs”\", docs",
    "docs\u200b, docs"
  })
  void acceptsACodeOrAShortUrlOfTheServer(String text, String code) throws CommandException {
    assertThat(LinkResolver.resolve(SERVER, text)).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource({
    "team/docs, team/docs",
    "v1.2/notes, v1.2/notes",
    "other.example/docs, other.example/docs",
    "/go.example/docs, go.example/docs"
  })
  void aCodeMayLookLikeAHostAndAPath(String text, String code) throws CommandException {
    assertThat(LinkResolver.resolve(SERVER, text)).isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"https://other.example/docs", "other.example:8080/docs", "http://go.example:81/a"})
  void aShortUrlOfAnotherServerIsRefused(String text) {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> LinkResolver.resolve(SERVER, text))
        .withMessage(
            text
                + " is not a short URL of https://go.example; use -server to select another server");
  }

  @Test
  void allLoopbackHostNamesAreEquivalent() throws CommandException {
    for (String host : new String[] {"localhost", "127.0.0.1", "[::1]"}) {
      assertThat(LinkResolver.resolve("http://127.0.0.1:3000", "http://" + host + ":3000/docs"))
          .isEqualTo("docs");
    }
  }

  @Test
  void aUrlWithoutACodeIsRefused() {
    for (String text : new String[] {"https://go.example", "https://go.example/"}) {
      assertThatExceptionOfType(CommandException.class)
          .isThrownBy(() -> LinkResolver.resolve(SERVER, text))
          .withMessageContaining("without a short code");
    }
  }
}
