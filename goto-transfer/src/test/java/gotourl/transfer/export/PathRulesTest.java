package gotourl.transfer.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.ShortUrls;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import gotourl.support.MemoryStore;
import gotourl.transfer.model.ListedLinks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what static exports write and report. {@code NginxPathsTest} runs the real nginx. */
class PathRulesTest {

  private static final BaseUrl BASE = BaseUrl.parse("https://goto.example");
  private static final String TARGET = "https://a.example/";
  private static final LinkSettings APPEND = LinkSettings.NONE.withExtraPath(ExtraPath.APPEND);
  private static final LinkSettings IGNORE = LinkSettings.NONE.withExtraPath(ExtraPath.IGNORE);
  private static final String OMITTED = "code \"a\": paths after its code are omitted, because ";

  private final MemoryStore store = new MemoryStore();
  private final List<String> report = new ArrayList<>();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final StaticLinkFilter filter =
      new StaticLinkFilter(
          new UrlPolicy(new UrlPolicy.Options(BASE, Set.of("mailto"))),
          Instant.EPOCH,
          302,
          report::add);
  private final ListedLinks links;
  private final NamedDomain other;

  PathRulesTest() {
    var _ = store.domains().create("go.example", true, Fallbacks.NONE).toCompletableFuture().join();
    links = new ListedLinks(store.domains().current());
    other = store.domains().current().named("go.example").orElseThrow();
  }

  @Test
  void exactCodesComeFirstAndThenTheLongestPrefixes() throws IOException {
    links.add("docs", "https://a.example/manual", APPEND);
    links.add("docs/old", "https://b.example/?v=1", IGNORE.withRedirectStatus(301));
    links.add("pr", TARGET, template(APPEND, "https://c.example/{2}/pull/{1}.diff"));
    links.add("src", TARGET, template(IGNORE, "https://d.example/{path}/raw"));
    links.add(other, "docs", "https://e.example/", APPEND);

    assertThat(redirects())
        .containsExactly(
            "/docs https://a.example/manual 302",
            "/docs/old https://b.example/?v=1 301",
            "/pr https://a.example/ 302",
            "/src https://a.example/ 302",
            "https://go.example/docs https://e.example/ 302",
            "https://go.example/docs/* https://e.example/:splat 302",
            "/docs/old/* https://b.example/?v=1 301",
            "/docs/* https://a.example/manual/:splat 302",
            "/pr/:a/:b https://c.example/:b/pull/:a.diff 302",
            "/pr/* https://a.example/:splat 302",
            "/src/* https://d.example/:splat/raw 302");
    assertThat(report).singleElement().asString().contains("rules for other domains");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://b.example/?q={1}        | a visitor could change the destination's query or fragment
          https://b.example/#{path}       | a visitor could change the destination's query or fragment
          https://b.example/{1}?safe=1    | a visitor could change the destination's query or fragment
          https://b.example/Help:All/{1}  | the format would read a colon in the destination as a placeholder
          https://b.example/{1}_x         | the format cannot put a letter, digit or _ after a placeholder
          https://b.example/{1}/x/{path}  | its template combines {path} with numbered placeholders
          """)
  void aTemplateThatRedirectsCannotExpressLeavesOnlyTheCode(String text, String reason)
      throws IOException {
    links.add("a", TARGET, template(APPEND, text));

    assertThat(redirects()).containsExactly("/a https://a.example/ 302");
    assertThat(report).containsExactly(OMITTED + reason);
  }

  @Test
  void anOmittedLinkBelowAWildcardIsReported() throws IOException {
    links.add("docs/off", TARGET, LinkSettings.NONE.withEnabled(false));
    links.add("blog/off", TARGET, LinkSettings.NONE.withEnabled(false));
    links.add("docs/find", TARGET, template(LinkSettings.NONE, "https://b.example/?q={1}"));
    links.add("docs", TARGET, APPEND);

    assertThat(redirects()).hasSize(3);
    assertThat(report)
        .filteredOn(line -> line.contains("shorter code"))
        .containsExactly(
            "code \"docs/off\": the rule of a shorter code may redirect it",
            "code \"docs/find\": the rule of a shorter code may redirect its paths");
  }

  @Test
  void theLimitsOfHostsIncludeRulesForPaths() throws IOException {
    links.add("long", TARGET, template(LinkSettings.NONE, TARGET + "x".repeat(1_000) + "/{1}"));
    links.add("slashes", TARGET + "a//b", APPEND);
    for (int i = 0; i < 499; i++) {
      links.add("c" + i, TARGET, APPEND);
    }

    assertThat(redirects()).hasSize(1_002);
    assertThat(report)
        .containsExactly(
            "code \"long\": its rule for paths is too long for Cloudflare Pages",
            "code \"slashes\": GitLab Pages merges repeated slashes in the destination for its paths",
            "the file has 501 rules for paths, but Cloudflare Pages uses only the first 100",
            "the file has 1002 rules, but GitLab Pages uses only the first 1000");
  }

  @Test
  void aCodeWithTooManySegmentsTakesNoPath() throws IOException {
    links.add("a/b/c/d/e/f", TARGET, APPEND);

    assertThat(redirects()).containsExactly("/a/b/c/d/e/f https://a.example/ 302");
  }

  @Test
  void nginxGetsOneExpressionPerRule() throws IOException {
    links.add("v1.0", TARGET + "$?x={1}", APPEND);
    links.add("find", TARGET, template(LinkSettings.NONE, "https://b.example/?q={path}"));
    links.add(other, "old", TARGET, IGNORE.withForwardsQuery(true));

    assertThat(nginxRules())
        .containsExactly(
            "\"~*^" + other.number() + "/old/.+$\" \"302+https://a.example/\";",
            "\"~*^/v1\\\\.0/(.+)$\" \"302https://a.example/${goto_dollar}/$1?x={1}\";",
            "\"~*^/find/([^&=+]+)$\" \"302https://b.example/?q=$1\";");
    assertThat(report).isEmpty();
  }

  @Test
  void forwardingThatNginxDoesNotSupportIsReported() throws IOException {
    links.add("a", TARGET + "x".repeat(NginxText.MAX_WORD_BYTES), APPEND);
    links.add("b;c", TARGET, APPEND);
    links.add("mail", "mailto:a@example.com", APPEND);
    links.add(
        "find", TARGET, template(LinkSettings.NONE.withForwardsQuery(true), TARGET + "?q={1}"));

    assertThat(nginxRules()).singleElement().asString().contains("/find/");
    assertThat(report)
        .containsExactly(
            OMITTED + "its destination is too long for a regular expression map",
            "code \"b;c\": paths after its code are omitted, because its code has a semicolon",
            "code \"mail\": paths after its code are omitted, because they can be appended only to"
                + " an http or https URL",
            "code \"find\": the query string is not forwarded to its template");
  }

  @Test
  void theNumberOfRulesAndGapsIsLimited() throws IOException {
    for (int i = 0; i < PathRules.MAX_RULES; i++) {
      links.add("c" + i, TARGET, APPEND);
    }
    links.add("a", TARGET, APPEND);
    for (int i = 0; i <= PathRules.MAX_GAPS; i++) {
      links.add("off/" + i, TARGET, LinkSettings.NONE.withEnabled(false));
    }

    assertThat(nginxRules()).hasSize(PathRules.MAX_RULES);
    assertThat(report)
        .filteredOn(line -> !line.endsWith("it is disabled"))
        .containsExactly(
            OMITTED + "the export already contains too many rules for paths",
            "too many links are omitted to check whether the rules for paths redirect their codes");
  }

  @Test
  void htmlPagesServeOnlyTheCode() throws IOException {
    links.add("a", TARGET, APPEND);

    try (ZipPages pages = new ZipPages(out, Instant.parse("2026-01-01T00:00:00Z"))) {
      assertThat(new HtmlPages(pages, filter, "goto.example").write(links)).isOne();
    }
    assertThat(report).containsExactly(OMITTED + "each page has a fixed path");
  }

  private static LinkSettings template(LinkSettings settings, String text) {
    return settings.withTemplate(Optional.of(UrlTemplate.of(text)));
  }

  private List<String> redirects() throws IOException {
    new NetlifyRedirects(out, filter, new ShortUrls(BASE, store.domains()), report::add)
        .write(links);
    return out.toString(UTF_8).lines().skip(1).toList();
  }

  private List<String> nginxRules() throws IOException {
    new NginxMap(out, filter, "goto.example", _ -> true).write(links);
    return out.toString(UTF_8)
        .lines()
        .dropWhile(line -> !line.equals("map $goto_path $goto_forward {"))
        .skip(2)
        .takeWhile(line -> !line.equals("}"))
        .map(String::strip)
        .toList();
  }
}
