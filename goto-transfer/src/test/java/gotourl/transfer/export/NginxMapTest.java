package gotourl.transfer.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkSettings;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.transfer.model.ListedLinks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the content of the exported file. {@code NginxParityTest} tests it with a real nginx. */
class NginxMapTest {

  private static final String TARGET = "https://example.com/";

  /**
   * A target of the maximum length, filled with the character that has the longest escape sequence.
   */
  private static final String LONG =
      TARGET + "$".repeat(UrlPolicy.MAX_TARGET_LENGTH - TARGET.length());

  private static final NamedDomain MAIN = NamedDomain.ofDefault(DomainKey.ofDefault(false));
  private static final NamedDomain OTHER =
      new NamedDomain(new DomainKey(3, true), "go.example", Fallbacks.NONE);

  private final ListedLinks listed = new ListedLinks(new DomainList(MAIN, List.of(OTHER)));
  private final List<String> reported = new ArrayList<>();

  private String written(int maxRows) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    UrlPolicy policy =
        new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of()));
    StaticLinkFilter staticLinks = new StaticLinkFilter(policy, Instant.EPOCH, 302, reported::add);
    new NginxMap(out, staticLinks, "goto.example", _ -> true, maxRows).write(listed);
    return out.toString(UTF_8);
  }

  /** Returns the rows of each link map in the file. */
  private static List<List<String>> maps(String file) {
    Matcher map =
        Pattern.compile("map \\$goto_key \\$goto_[0-9_]+ \\{\n((?:  .*\n)*)\\}\n").matcher(file);
    return map.results().map(found -> found.group(1).lines().map(String::strip).toList()).toList();
  }

  @Test
  void aMapValueHoldsTheKeyStatusAndTarget() throws IOException {
    listed.add("aB", TARGET);
    listed.add(
        OTHER, "a", TARGET, LinkSettings.NONE.withRedirectStatus(308).withForwardsQuery(true));

    String file = written(10);

    assertThat(maps(file))
        .containsExactly(
            List.of(
                "\"/aB\" \"* 302https://example.com/\";",
                "\"3/a\" \"* 308+https://example.com/\";"));
    assertThat(file)
        .contains("  \"@go.example\" \"3\";\n")
        .contains("  server_name \"goto.example\" \"go.example\";\n")
        .contains("\"^302(?<goto_to>[^+].*)\") { return 302 $goto_to; }")
        .contains("\"^308\\+(?<goto_to>.+)\") { return 308 $goto_to$is_args$args; }")
        .doesNotContain("return 301");
    assertThat(reported).isEmpty();
  }

  @Test
  void aMapThatIsFullIsFollowedByAnother() throws IOException {
    for (int i = 0; i < 10; i++) {
      listed.add("c" + i, TARGET);
    }
    String file = written(4);

    assertThat(maps(file).stream().map(List::size)).containsExactly(4, 4, 2);
    assertThat(maps(file).stream().flatMap(List::stream)).doesNotHaveDuplicates().hasSize(10);
    assertThat(file).contains("map \"$goto_key $goto_0 $goto_1 $goto_2\" $goto_link {");
  }

  @Test
  void caseVariantsAreInDifferentMaps() throws IOException {
    listed.add("ab", TARGET);
    listed.add("é", TARGET);
    listed.add("AB", TARGET);
    listed.add("É", TARGET);
    listed.add("Ab", TARGET);

    for (List<String> map : maps(written(100))) {
      // Nginx compares map keys regardless of case, so no map may have two keys that differ only in
      // case. Check all keys, because an accented code also gets a key in decomposed Unicode form.
      assertThat(map.stream().map(row -> row.substring(0, row.indexOf("\" "))))
          .extracting(key -> key.toLowerCase(Locale.ROOT))
          .doesNotHaveDuplicates();
    }
    assertThat(reported).isEmpty();
  }

  @Test
  void aLongValueContinuesInFurtherMapsInOrder() throws IOException {
    listed.add("long", LONG);

    String file = written(10);

    List<List<String>> maps = maps(file);
    assertThat(maps).hasSizeGreaterThan(10).allMatch(map -> map.size() == 1);
    assertThat(maps).allMatch(map -> map.getFirst().startsWith("\"/long\" \""));
    String variables =
        IntStream.range(1, maps.size()).mapToObj(i -> "$goto_0_" + i).collect(Collectors.joining());
    assertThat(file)
        .contains("map $goto_key $goto_0_all {\n  default \"$goto_0" + variables + "\";\n}\n")
        .contains("map \"$goto_key $goto_0_all\" $goto_link {");
  }

  @Test
  void veryLongTargetsOverTheLimitAreOmittedAndReported() throws IOException {
    for (int i = 0; i < 200; i++) {
      listed.add("long" + i, LONG);
    }
    String file = written(1_000);

    assertThat(reported)
        .isNotEmpty()
        .allMatch(line ->
            line.endsWith(
                " is omitted: the export already contains too many very long destinations"));
    assertThat(maps(file).getFirst()).hasSize(200 - reported.size());
  }

  @Test
  void caseVariantsOverTheLimitAreOmittedAndReported() throws IOException {
    for (int bits = 0; bits < 128; bits++) {
      StringBuilder code = new StringBuilder("abcdefg");
      for (int i = 0; i < 7; i++) {
        code.setCharAt(i, (char) (code.charAt(i) - ((bits >> i & 1) << 5)));
      }
      listed.add(code.toString(), TARGET);
    }
    assertThat(maps(written(1_000))).hasSize(64).allMatch(map -> map.size() == 1);
    assertThat(reported)
        .hasSize(64)
        .allMatch(line -> line.endsWith("too many other codes differ from it only in case"));
  }

  @Test
  void codesWithWhitespaceOrInvalidUnicodeAreOmittedAndReported() throws IOException {
    listed.add("a b", TARGET);
    listed.add("a\tb", TARGET);
    listed.add("a\ud800", TARGET);

    assertThat(maps(written(10))).containsExactly(List.of());
    assertThat(reported).hasSize(3);
  }

  @Test
  void nginxLimitationsOnQueriesAndLetterCaseAreReported() throws IOException {
    listed.add("q", TARGET + "?a=b", LinkSettings.NONE.withForwardsQuery(true));
    listed.add(OTHER, "ä", TARGET, LinkSettings.NONE);

    assertThat(maps(written(10)).getFirst()).hasSize(3);
    assertThat(reported)
        .containsExactly(
            "code \"q\": the query string is not forwarded",
            "code \"ä\" on go.example: its code matches only in lowercase");
  }
}
