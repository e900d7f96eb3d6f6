package gotourl.link.url;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.url.UrlReplacement.HostAndPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests replacing URLs. In the tables of test cases, an expected result of "=" means that the URL
 * must stay unchanged.
 */
class UrlReplacementTest {

  private static void check(UrlReplacement replacement, String url, String expected) {
    assertThat(replacement.apply(url)).isEqualTo(expected.equals("=") ? url : expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A.Test.     | b.test     | false | https://a.test/a.test?u=a.test | https://b.test/a.test?u=a.test
          a.test      | b.test     | false | http://a.test./                | http://b.test/
          bücher.test | b.test     | false | https://xn--bcher-kva.test/    | https://b.test/
          a.test      | b.test     | true  | https://nota.test/             | =
          a.test      | b.test     | true  | https://a.test.evil.test/      | =
          a.test      | b.test     | true  | https://a.test@c.test/         | =
          a.test      | b.test     | true  | https://c.test/@a.test/        | =
          a.test      | b.test     | true  | https://c.test/?https://a.test | =
          a.test      | b.test     | true  | mailto:ada@a.test              | =
          a.test      | b.test     | false | https://u:p@a.test/            | https://u:p@b.test/
          a.test      | b.test     | false | https://www.a.test/            | =
          a.test      | b.test     | true  | https://www.a.test/            | https://www.b.test/
          a.test      | www.a.test | true  | https://www.a.test/            | =
          a.test      | b.test     | false | https://a.test:8443/           | https://b.test:8443/
          a.test      | b.test:81  | false | https://a.test:8443/           | https://b.test:81/
          a.test:8443 | b.test     | false | https://a.test:8443/           | https://b.test/
          a.test:8443 | b.test     | false | https://a.test/                | =
          a.test:443  | b.test     | false | https://a.test/                | https://b.test/
          [::2]:81    | ::3        | false | http://[::2]:81/               | http://[::3]/
          """)
  void replacesOnlyTheHost(String from, String to, boolean subdomains, String url, String result) {
    HostAndPort old = HostAndPort.parse(from).orElseThrow();
    check(
        new UrlReplacement.OfHost(old, HostAndPort.parse(to).orElseThrow(), subdomains),
        url,
        result);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "https://a.test", "a.test/x", "*.a.test", "a.test:65536", "u@a.test"})
  void rejectsTextThatIsNotAHost(String text) {
    assertThat(HostAndPort.parse(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          HTTPS://A.test:443   | https://b.test       | https://a.test./x          | https://b.test/x
          https://a.test       | https://b.test       | https://a.test.au/         | =
          https://a.test       | https://b.test       | https://a.testing/         | =
          https://a.test       | https://b.test       | https://a.test:8443/       | =
          https://a.test       | https://b.test       | https://a.test@c.test/     | =
          https://a.test       | https://b.test       | http://a.test/             | =
          https://a.test       | https://b.test/old   | https://a.test/x           | https://b.test/old/x
          https://a.test       | https://b.test/old   | https://a.test/?q          | https://b.test/old?q
          https://a.test/docs  | https://b.test       | https://a.test/docs-old    | =
          https://a.test/docs  | https://b.test       | https://a.test/docs        | https://b.test/
          https://a.test/docs  | https://b.test       | https://a.test/docs/x      | https://b.test/x
          https://a.test/docs  | https://b.test/d     | https://a.test/docs#top    | https://b.test/d#top
          https://a.test/docs/ | https://b.test       | https://a.test/docs/.c.org | https://b.test/.c.org
          https://a.test/café  | https://b.test/c     | https://a.test/caf%c3%a9/x | https://b.test/c/x
          https://a.test/?p=1  | https://b.test/?p=2  | https://a.test/?p=12       | =
          https://a.test/?p=1  | https://b.test/?p=2  | https://a.test/?p=1&q      | https://b.test/?p=2&q
          https://a.test/?p=1  | https://b.test/one   | https://a.test/?p=1&q      | https://b.test/one?q
          https://a.test/x?    | https://b.test/y     | https://a.test/x?q         | https://b.test/y?q
          https://a.test/x     | https://b.test/?p=2  | https://a.test/x?q         | https://b.test/?p=2&q
          """)
  void replacesAPrefixOfWholeSegments(String from, String to, String url, String result) {
    String old = WebUrl.normalize(from).orElseThrow();
    check(new UrlReplacement.OfPrefix(old, WebUrl.normalize(to).orElseThrow()), url, result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a      | aa  | /a/A/a          | /aa/A/aa
          é x    | ü y | /%C3%a9%20x     | /%C3%BC%20y
          %C3%A9 | e   | /%c3%a9         | /e
          😀     | $1  | /%F0%9F%98%80   | /$1
          20     | 21  | /a%20b/2020     | /a%20b/2121
          a/b    | c   | /a%2Fb/a/b      | /a%2Fb/c
          a%2fb  | c   | /a%2Fb/a/b      | /c/a/b
          5%     | 6   | /5%25/5%20      | /6/5%20
          .*     | ''  | /a.*b           | /ab
          """)
  void replacesTextInEitherSpelling(String from, String to, String url, String result) {
    check(new UrlReplacement.OfText(from, to), url, result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://a.test/docs | https://a.test/docs/v2 | https://a.test/docs/x     | https://a.test/docs/v2/x
          https://a.test/docs | https://a.test/docs/v2 | https://a.test/docs/v20   | https://a.test/docs/v2/v20
          https://a.test      | https://a.test/é/      | https://a.test/x?q        | https://a.test/%C3%A9/x?q
          https://a.test/x    | https://a.test/x?p=2   | https://a.test/x?q        | https://a.test/x?p=2&q
          https://a.test/v1/x | https://a.test/v1      | https://a.test/v1/x/y     | https://a.test/v1/y
          """)
  void aUrlThatAlreadyHasTheNewPrefixStays(String from, String to, String url, String result) {
    UrlReplacement replacement =
        new UrlReplacement.OfPrefix(
            WebUrl.normalize(from).orElseThrow(), WebUrl.normalize(to).orElseThrow());
    check(replacement, url, result);
    check(replacement, result, "=");
  }

  @Test
  void textWithinAPlaceholderIsKept() {
    assertThat(new UrlReplacement.OfText("path", "way").applyToTemplate("/path/{path}"))
        .isEqualTo("/way/{path}");
    assertThat(new UrlReplacement.OfText("1", "2").applyToTemplate("/v1/{1}")).isEqualTo("/v2/{1}");
  }

  @Test
  void aResultThatIsTooLongStopsGrowing() {
    assertThat(new UrlReplacement.OfText("a", "b".repeat(1_000)).apply("a".repeat(8_000)).length())
        .isBetween(UrlPolicy.MAX_TARGET_LENGTH + 1, 3 * UrlPolicy.MAX_TARGET_LENGTH);
  }

  @Test
  void aPrefixWithManyEscapesDoesNotOverflowTheStack() {
    String prefix = "https://a.test/" + "%EF%BF%BD".repeat(5_000);
    assertThat(new UrlReplacement.OfPrefix(prefix, "https://b.test/").apply(prefix + "/x"))
        .isEqualTo("https://b.test/x");
  }
}
