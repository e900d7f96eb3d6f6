package gotourl.link.url;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class BaseUrlTest {

  @Test
  void hostAndPortAreKeptAsWritten() {
    assertThat(BaseUrl.parse("localhost:3000")).isEqualTo(new BaseUrl("http", "localhost:3000"));
    assertThat(BaseUrl.parse("Go.Example").authority()).isEqualTo("Go.Example");
    assertThat(BaseUrl.parse("[::1]:3000").authority()).isEqualTo("[::1]:3000");
    assertThat(BaseUrl.parse("bücher.example:80").authority()).isEqualTo("bücher.example:80");
  }

  @Test
  void acceptsASchemeAndATrailingSlash() {
    assertThat(BaseUrl.parse("https://go.example/")).isEqualTo(new BaseUrl("https", "go.example"));
    assertThat(BaseUrl.parse("HTTP://go.example")).isEqualTo(new BaseUrl("http", "go.example"));
    assertThat(BaseUrl.parse("go.example/")).isEqualTo(new BaseUrl("http", "go.example"));
  }

  @Test
  void theOriginIsAsciiAndTheSameForAllSpellings() {
    assertThat(BaseUrl.parse("https://Bücher.Example").origin())
        .isEqualTo("https://xn--bcher-kva.example");
    assertThat(BaseUrl.parse("localhost:3000").origin()).isEqualTo("http://localhost:3000");
    assertThat(BaseUrl.parse("https://[::0001]:8443").origin()).isEqualTo("https://[::1]:8443");
  }

  @Test
  void theHttpsFormIsDerivedForAHostWithoutAPort() {
    assertThat(BaseUrl.parse("go.example").secure()).isEqualTo(BaseUrl.parse("https://go.example"));
    BaseUrl https = BaseUrl.parse("https://go.example:8443");
    assertThat(https.secure()).isSameAs(https);
    assertThatThrownBy(() -> BaseUrl.parse("go.example:3000").secure())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("https://go.example");
  }

  @Test
  void invalidValuesAreRefusedWithAMessage() {
    for (String text :
        new String[] {
          "",
          "/",
          "http://",
          "https:///",
          ":3000",
          "go.example/a b",
          "go.example/a//b",
          "go.example/..",
          "go.example/s/-/",
          "go.example/.well-known",
          "go.example/%73",
          "go.example/s?q",
          "go.example/ü",
          "go.example/" + "s".repeat(100),
          "unix:/run/goto.sock",
          "go.example//",
          "ftp://go.example",
          "user@go.example",
          "go.example?q",
          "go.example#f",
          "go example",
          " go.example",
          "go.example\r\nX: y",
          "go.ex%61mple",
          "go.example:0",
          "go.example:65536",
          "go.example:x",
          "go.example:80:80",
          "[::1",
          "::1",
          "1.2.3.4.5",
          "xn--a.é",
          "go\\example",
          "<go>"
        }) {
      assertThatThrownBy(() -> BaseUrl.parse(text))
          .as(text)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("host of short URLs");
    }
    assertThatThrownBy(() -> new BaseUrl("ftp", "go.example"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aShortUrlIsTheBaseAndTheCode() {
    BaseUrl base = BaseUrl.parse("localhost:3000");
    assertThat(base.shortUrl("aZ3")).isEqualTo("http://localhost:3000/aZ3");
    assertThat(base.shortUrl("docs/a.b-_~!$&'()*,;=+x"))
        .isEqualTo("http://localhost:3000/docs/a.b-_~!$&'()*,;=+x");
  }

  @Test
  void nonAsciiCharactersInAShortUrlArePercentEncoded() {
    BaseUrl base = BaseUrl.parse("https://go.example");
    assertThat(base.shortUrl("é/字/😀"))
        .isEqualTo("https://go.example/%C3%A9/%E5%AD%97/%F0%9F%98%80");
  }
}
