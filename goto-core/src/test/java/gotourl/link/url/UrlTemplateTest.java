package gotourl.link.url;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlTemplateTest {

  private static final List<String> HOSTILE =
      List.of(
          ".",
          "..",
          "/",
          "\\",
          "?",
          "#",
          "&",
          "=",
          "@",
          ":",
          ";",
          "%",
          "%2e",
          "2e",
          "e",
          "%2F",
          " ",
          "+",
          "\t",
          "\r\n",
          "\0",
          "\u0085",
          "'",
          "\"",
          "{1}",
          "a",
          "ä",
          "😀",
          "\u3002",
          "\uFF0F",
          "evil.example",
          "");

  private static final List<String> LITERALS =
      List.of("", "", "/", "/", ".", "..", "a", "%2e", "%", "%2", "-");

  private static PathSuffix suffix(String path) {
    return Objects.requireNonNull(PathSuffix.of(List.of(path.split("/", -1))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://j.example/browse/{1}     | ABC-1     | https://j.example/browse/ABC-1
          https://j.example/browse/{1}     | ABC-1/    | https://j.example/browse/ABC-1
          https://j.example/{2}/of/{1}/{2} | a/b       | https://j.example/b/of/a/b
          https://j.example/{path}         | a b/c+d/  | https://j.example/a%20b/c+d/
          https://j.example/{path}         | a?b#c;d%  | https://j.example/a%3Fb%23c%3Bd%25
          https://j.example/?q={path}&x=1  | a/b+c&d=ä | https://j.example/?q=a%2Fb%2Bc%26d%3D%C3%A4&x=1
          https://j.example/#search/{path} | a/b&c     | https://j.example/#search/a/b%26c
          https://j.example/#a?{path}      | a/b       | https://j.example/#a?a/b
          HTTPS://J.example?q={1}          | a         | https://j.example/?q=a
          https://j.example/q0z/ä {1}      | a         | https://j.example/q0z/%C3%A4%20a
          https://j.example/{1}/{2}        | a         |
          https://j.example/{1}            | a/b       |
          https://j.example/{2}/{path}     | a//b      |
          """)
  void valuesAreEncodedForTheirPosition(String template, String path, String expected) {
    assertThat(UrlTemplate.of(template).expand(suffix(path))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://j.example/           | must contain {1}
          https://j.example/{id}       | unknown placeholder "{id}"
          https://j.example/{0}        | unknown placeholder "{0}"
          https://j.example/{{.Path}}  | unknown placeholder
          https://{1}.example/         | after the slash
          https://j.example{path}      | after the slash
          https://j.example:{1}/       | after the slash
          https://{1}@j.example/       | after the slash
          {1}://j.example/             | after the slash
          https://%7D/{1}              | must be a valid URL
          mailto:{1}                   | starts with http
          https://j.example/{1}/../a   | must not have ".."
          https://j.example/.%2{1}     | incomplete percent escape
          """)
  void aTemplateThatIsUnsafeOrMistypedIsRejected(String template, String reason) {
    assertThat(UrlTemplate.parse(template))
        .isInstanceOfSatisfying(
            UrlTemplate.Invalid.class, invalid -> assertThat(invalid.reason()).contains(reason));
  }

  @Test
  void aVisitorCannotChangeTheHostLeaveTheDirectoryOrAddParameters() throws InvalidUrlException {
    Random random = new Random(Seed.next("UrlTemplateTest"));
    int checked = 0;
    for (int round = Seed.rounds(20_000, 2_000_000); round > 0; round--) {
      PathSuffix suffix = PathSuffix.of(segments(random));
      if (suffix == null) {
        continue;
      }
      assertConfined(Objects.requireNonNull(suffix.appendTo("https://j.example/dir?a=1&b=2#f")));
      String text =
          "https://j.example/dir/%s?a=%s&b=2#f%s"
              .formatted(part(random), part(random), part(random));
      if (UrlTemplate.parse(text) instanceof UrlTemplate.Valid(UrlTemplate template)
          && template.text().startsWith("https://j.example/dir/")
          && template.fits(suffix)) {
        assertThat(UrlTemplate.of(template.text())).isEqualTo(template);
        assertConfined(Objects.requireNonNull(template.expand(suffix)));
        checked++;
      }
    }
    assertThat(checked).isGreaterThan(1_000);
  }

  @Test
  void aResultThatIsTooLongStopsGrowing() {
    UrlTemplate template = UrlTemplate.of("https://j.example/" + "{1}".repeat(600));
    assertThat(Objects.requireNonNull(template.expand(suffix("a".repeat(1_000)))).length())
        .isBetween(UrlPolicy.MAX_TARGET_LENGTH + 1, 2 * UrlPolicy.MAX_TARGET_LENGTH);
  }

  @Test
  void aTextThatIsLongerThanAnyUrlIsNotParsed() {
    assertThat(UrlTemplate.parse("https://j.example/" + "./".repeat(5_000) + "{1}"))
        .isInstanceOf(UrlTemplate.Invalid.class);
  }

  private static void assertConfined(String target) throws InvalidUrlException {
    ParsedUrl url = UrlParser.parse("https", target);
    assertThat(target).matches("[!-~]+");
    assertThat(url.serialise()).as(target).startsWith("https://j.example/dir/");
    assertThat(url.query()).as(target).matches("a=[^&=]*&b=2");
    assertThat(url.fragment()).as(target).matches("f[^#]*");
  }

  private static List<String> segments(Random random) {
    List<String> segments = new ArrayList<>();
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      segments.add(
          any(HOSTILE, random)
              + any(HOSTILE, random)
              + (random.nextBoolean() ? "" : any(HOSTILE, random)));
    }
    return segments;
  }

  private static String part(Random random) {
    return any(LITERALS, random)
        + any(List.of("{1}", "{2}", "{path}", "{path}"), random)
        + any(LITERALS, random);
  }

  private static String any(List<String> texts, Random random) {
    return texts.get(random.nextInt(texts.size()));
  }
}
