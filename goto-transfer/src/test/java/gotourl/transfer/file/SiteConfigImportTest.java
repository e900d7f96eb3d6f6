package gotourl.transfer.file;

import static gotourl.transfer.file.ImportFormat.NETLIFY_TOML;
import static gotourl.transfer.file.ImportFormat.REDIRECTION;
import static gotourl.transfer.file.ImportFormat.VERCEL;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import gotourl.transfer.file.table.TableOptions.Inactive;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Rows;
import gotourl.transfer.model.SourceLink;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests importing redirects from vercel.json, netlify.toml and exports of the WordPress plugin
 * Redirection.
 */
class SiteConfigImportTest {

  @Test
  void vercelRedirectsKeepTheirStatusAndWildcards() throws IOException {
    String json =
        """
        {"cleanUrls": true, "redirects": [
          {"source": "/a", "destination": "https://x.test/a"},
          {"source": "/b", "destination": "/new", "permanent": false},
          {"source": "/c", "destination": "https://x.test/c", "statusCode": 301, "has": []},
          {"source": "/d/:path*", "destination": "https://x.test/d/:path*", "permanent": true}],
         "routes": [
          {"src": "/e/(.*)", "status": 302, "headers": {"location": "https://x.test/e/$1"}}]}
        """;
    assertThat(RuleRows.of(VERCEL, json))
        .containsExactly(
            "2 a -> https://x.test/a 308 query",
            "3 b -> https://site.test/new 307 query",
            "4 c -> https://x.test/c 301 query",
            "5 d -> https://x.test/d 308 query append",
            "5 warning: links that forward paths ignore a trailing slash directly after the code; for example, \"/d/\" redirects to \"https://x.test/d\"",
            "7 e -> https://x.test/e/ 302 query append",
            "1 warning: ignored fields: \"cleanUrls\"");
  }

  @Test
  void eachVercelRuleThatIsNotALinkIsRefusedIndividually() throws IOException {
    String json =
        """
        {"rewrites": [{"source": "/a", "destination": "https://x.test/"}],
         "routes": [{"src": "/b", "dest": "https://x.test/"}],
         "redirects": [
          {"source": "/c", "destination": "https://x.test/", "has": [{"type": "cookie"}]},
          {"source": "/d", "destination": "https://x.test/", "missing": [{"type": "host"}]},
          {"source": "/e", "destination": "https://x.test/", "destination": "https://y.test/"},
          {"source": "/f", "destination": "https://x.test/%s"},
          ["/g"],
          {"source": "/h", "destination": "https://x.test/"},
          {"source": "/i", "destination": "https://x.te\
        """
            .formatted("f".repeat(200_000));
    assertThat(RuleRows.of(VERCEL, json))
        .satisfiesExactly(
            row -> assertThat(row).startsWith("1 refused").contains("/a", "not a redirect"),
            row -> assertThat(row).startsWith("2 refused").contains("/b", "not a redirect"),
            row -> assertThat(row).startsWith("4 refused").contains("condition \"has\""),
            row -> assertThat(row).startsWith("5 refused").contains("condition \"missing\""),
            row -> assertThat(row).startsWith("6 refused").contains("appears twice"),
            row -> assertThat(row).startsWith("7 refused").contains("/f", "longer than"),
            row -> assertThat(row).startsWith("8 refused: expected a redirect"),
            row -> assertThat(row).isEqualTo("9 h -> https://x.test/ 308 query"),
            row -> assertThat(row).startsWith("10 refused: the JSON ends unexpectedly"));
  }

  @Test
  void netlifyTomlIsReadInAnyEncodingAndWithAnyLineEnding() throws IOException {
    String toml =
        """
        [build]
        command = '''
        [[redirects]]
        from = "/only-text"
        '''

        [[redirects]] # The default is 301.
        from = "/bücher"
        to = "https://x.test/books"
        force = true
        [[ redirects ]]
        origin = '/b/*'
        destination = "/posts/:splat"
        status = 302
        """;
    List<String> expected =
        List.of(
            "7 bücher -> https://x.test/books 301 query",
            "11 b -> https://site.test/posts/ 302 query append");
    for (String ending : List.of("\n", "\r\n", "\r")) {
      String text = toml.replace("\n", ending);
      assertThat(RuleRows.of(NETLIFY_TOML, text)).isEqualTo(expected);
      assertThat(RuleRows.of(NETLIFY_TOML, text.getBytes(UTF_16))).isEqualTo(expected);
    }
  }

  @Test
  void eachNetlifyRuleThatIsNotALinkIsRefusedIndividually() throws IOException {
    String toml =
        """
        [[redirects]]
        from = "/a"
        to = "https://x.test/"
        status = 200
        [[redirects]]
        from = "/b"
        to = "https://x.test/"
        [redirects.conditions]
        Country = ["de"]
        [[redirects]]
        from = "/c"
        to = "https://x.test/"
        query = {id = ":id"
        [[redirects]]
        from = "/d"
        to = "https://x.test/"
        [[context.staging.redirects]]
        from = "/e"
        to = "https://x.test/"
        """;
    assertThat(RuleRows.of(NETLIFY_TOML, toml))
        .satisfiesExactly(
            row -> assertThat(row).startsWith("1 refused").contains("not a redirect"),
            row -> assertThat(row).startsWith("5 refused").contains("condition"),
            row -> assertThat(row).contains("invalid TOML", "lines 10 to 13 were skipped"),
            row -> assertThat(row).isEqualTo("14 d -> https://x.test/ 301 query"),
            row -> assertThat(row).startsWith("17 refused").contains("context.staging"));
  }

  @Test
  void netlifyTomlHasALimitForEachTableButNotForTheFile() throws IOException {
    String rule = "[[redirects]]\nfrom = \"/c%d\"\nto = \"https://x.test/\"\n";
    String toml = IntStream.range(0, 1_000).mapToObj(rule::formatted).collect(joining());
    assertThat(RuleRows.of(NETLIFY_TOML, toml))
        .hasSize(1_000)
        .endsWith("2998 c999 -> https://x.test/ 301 query");
    assertThatIOException()
        .isThrownBy(() -> RuleRows.of(NETLIFY_TOML, "redirects = [" + "1,".repeat(20_000) + "]"))
        .withMessageContaining("more than 32768 characters");
  }

  @Test
  void netlifyTomlWithoutUsableRulesIsReported() throws IOException {
    assertThat(RuleRows.of(NETLIFY_TOML, "[build]\npublish = \"site\"\n"))
        .containsExactly("1 warning: the TOML file has no [[redirects]] tables");
    String detached =
        "[[redirects]]\nfrom='/a'\nto='/b'\n[[headers]]\n[redirects.conditions]\nRole=['admin']\n";
    assertThatIOException()
        .isThrownBy(() -> RuleRows.of(NETLIFY_TOML, detached))
        .withMessageContaining("lines 4 to 6");
  }

  private static final String PLUGIN_EXPORT =
      """
      {"plugin": {"version": "5.5"}, "groups": [{"id": 1, "module_id": 1}], "redirects": [
        {"url": "/a/", "action_code": 302, "action_data": {"url": "/new"}, "title": "A", "hits": 7,
         "match_data": {"source": {"flag_query": "pass"}}},
        {"url": "^/b/(.*)", "regex": true, "action_data": "https://x.test/$1"},
        {"url": "/c", "action_data": {"url": "https://x.test/"}, "enabled": false},
        {"url": "/d", "action_type": "error", "action_code": 410, "action_data": null},
        {"url": "/e", "match_type": "login", "action_data": {"logged_in": "/in"}},
        {"url": "/f", "action_data": {"url": "/users/[userid]"}},
        {"url": "^/g(\\\\d+)", "regex": true, "action_data": {"url": "/$1"}},
        {"url": "/h?id=1", "action_data": {"url": "/new"}}]}
      """;

  @Test
  void redirectionRulesAreImportedOrRefusedOneByOne() throws IOException {
    assertThat(RuleRows.of(REDIRECTION, PLUGIN_EXPORT))
        .satisfiesExactly(
            row -> assertThat(row).isEqualTo("2 a -> https://site.test/new 302 query"),
            row -> assertThat(row).isEqualTo("4 b -> https://x.test/ 301 query append"),
            row -> assertThat(row).startsWith("5 warning").contains("disabled"),
            row -> assertThat(row).isEqualTo("5 c -> https://x.test/ 301"),
            row -> assertThat(row).startsWith("6 refused").contains("not a redirect"),
            row -> assertThat(row).startsWith("7 refused").contains("condition \"login\""),
            row -> assertThat(row).startsWith("8 refused").contains("[userid]"),
            row -> assertThat(row).startsWith("9 refused").contains("pattern"),
            row -> assertThat(row).startsWith("10 refused").contains("query string"),
            row -> assertThat(row).isEqualTo("1 warning: ignored fields: \"plugin\", \"groups\""));
    List<SourceLink> links = RuleRows.links(REDIRECTION, PLUGIN_EXPORT);
    assertThat(links.getFirst().title()).isEqualTo("A");
    assertThat(links.getFirst().visits()).isEqualTo(7);
    assertThat(links).extracting(l -> l.settings().enabled()).containsExactly(true, true, false);
  }

  @Test
  void disabledRedirectionRulesCanBeSkipped() throws IOException {
    TextOptions skip = RuleRows.options(Map.of(), Inactive.SKIP);
    assertThat(Rows.unreadable(RuleRows.read(REDIRECTION, PLUGIN_EXPORT.getBytes(UTF_8), skip)))
        .contains("line 5: source \"/c\": the link was skipped because it is disabled");
  }
}
