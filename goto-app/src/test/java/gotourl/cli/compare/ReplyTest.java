package gotourl.cli.compare;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.url.RequestUrl;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyTest {
  private static final RequestUrl URL = RequestUrl.parse("https://old.example/a/b").orElseThrow();

  @ParameterizedTest
  @CsvSource({
    "HTTPS://Example.ORG:443, https://example.org/, true",
    "/new#top, https://old.example/new#top, true",
    "../c?x=1, https://old.example/c?x=1, true",
    "//example.org/x, https://example.org/x, true",
    "https://example.org/%7euser/%c3%a4, https://example.org/~user/%C3%A4, true",
    "https://example.org/Ã¤ b, https://example.org/%C3%A4%20b, true",
    "https://bÃ¼cher.example/, https://xn--bcher-kva.example/, true",
    "mailto:ada@example.org, mailto:ada@example.org, true",
    "https://x.test/?q=red%20shoes, https://x.test/?q=red+shoes, true",
    "https://x.test/?a%5B%5D=%2F%3A%40%3D%3F%25, https://x.test/?a[]=/:@=?%, true",
    "https://x.test/a#b, https://x.test/a?#b, true",
    "https://x.test/?a=1%26b, https://x.test/?a=1&b, false",
    "https://x.test/?a%3D1, https://x.test/?a=1, false",
    "https://x.test/?a=, https://x.test/?a, false",
    "https://x.test/?a=%E4, https://x.test/?a=%F6, false",
    "https://x.test/?a=%252F, https://x.test/?a=%2F, false",
    "https://x.test/?a=%23b, https://x.test/?a=#b, false",
    "https://x.test/#?a+b, https://x.test/#?a%20b, false",
    "https://x.test/a+b, https://x.test/a%20b, false",
    "mailto:a@x.test?subject=a+b, mailto:a@x.test?subject=a%20b, false",
    "http://example.org/, https://example.org/, false",
    "https://example.org:8443/, https://example.org/, false",
    "https://example.org/A, https://example.org/a, false",
    "https://example.org/a/, https://example.org/a, false",
    "https://example.org/a%2Fb, https://example.org/a/b, false",
    "https://example.org/?q=a+b, https://example.org/?q=a%2Bb, false",
    "https://example.org/?a=1&b=2, https://example.org/?b=2&a=1, false",
    "https://example.org/%2541, https://example.org/%41, false",
    "https://example.org/#a, https://example.org/#b, false",
    "https://ada@example.org/, https://example.org/, false"
  })
  void locationsMatchOnlyIfTheyMeanTheSameUrl(String old, String here, boolean matches) {
    assertThat(Reply.of(URL, 302, old).matches(Reply.of(URL, 302, here))).isEqualTo(matches);
  }
}
