package gotourl.transfer.file;

import static gotourl.transfer.file.ImportFormat.CSV;
import static gotourl.transfer.file.ImportFormat.GOLINK;
import static gotourl.transfer.file.ImportFormat.TROTTO;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.json.JsonTree;
import gotourl.transfer.model.SourceLink;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests importing the export files of golink and Trotto, two services for internal go/ links. */
class GoLinkServicesImportTest {

  private static List<String> golink(String target) throws IOException {
    return RuleRows.of(GOLINK, JsonTree.write(Map.of("Short", "a", "Long", target)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          http://x/a%2f => http://x/a%2f => append
          other => https://site.test/other => append
          http://x/b/{{.Path}} => http://x/b/ => http://x/b/{path}
          http://x/{{if .Path}}s?q={{QueryEscape .Path}}{{end}} => http://x/ => http://x/s?q={path}
          http://x/?q={{ .Path | urlquery }} => http://x/?q= => http://x/?q={path}
          http://x/c{{with .Path}}/{{.}}{{end}}?a=1 => http://x/c?a=1 => http://x/c/{path}?a=1
          http://x/{{with .Path}}u/{{$.Path}}{{else}}me{{end}} => http://x/me => http://x/u/{path}
          {{if not .Path}}http://x/{{else}}http://y/{{.Path}}{{end}} => http://x/ => http://y/{path}
          http://x/ {{- if .Path -}} {1}/{{.Path}}{{end}} => http://x/ => http://x/%7B1%7D/{path}
          http://x/{{if .Path}}{{end}} => http://x/ => ignore
          """)
  void golinkTargetsAreTranslated(String text, String target, String withPath) throws IOException {
    assertThat(golink(text)).containsExactly("1 a -> " + target + " 302 query " + withPath);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          http://x/{{.User}} => "{{.User}}" is not supported
          http://x/{{.Now.Year}} => is not supported
          http://x/{{ToLower .Path}} => is not supported
          http://x/{{if Match "a" .Path}}a{{end}} => is not supported
          http://x/{{.}} => is not supported
          http://x/{{with .Path}}{{.Path}}{{end}} => is not supported
          http://x/{{end}} => is not supported
          http://x/{{if .Path}}a{{else}}b{{else}}c{{end}} => is not supported
          http://x/{{if .Path}}{{.Path}} => is incomplete
          http://x/{{.Path => is incomplete
          http://x/{{if .Path}}a{{else}}b{{end}} => does not insert it
          http://{{.Path}}.x/ => after the slash that follows the host
          """)
  void otherGolinkTemplatesAreRefused(String text, String reason) throws IOException {
    assertThat(golink(text)).singleElement().asString().startsWith("1 refused").contains(reason);
  }

  @Test
  void differencesFromGolinkAreReported() throws IOException {
    assertThat(golink("http://x/{{PathEscape .Path}}").getFirst()).contains("warning", "%2F");
    assertThat(golink("http://x/?q=").getFirst())
        .contains("warning", "before the destination's query");
  }

  @Test
  void aDamagedGolinkLineAffectsNoOther() throws IOException {
    String lines =
        """
        {"Short":"a","Lo
        {"Short":"b","Long":"http://x/","Created":"2022-05-31T13:04:44.741457796-07:00","Clicks":3}
        {"Short":"c","Long":"http://x/","Created":"soon","Owner":"me@x.test"}

        # a comment
        """;
    assertThat(RuleRows.of(GOLINK, lines))
        .containsExactly(
            "1 refused: the JSON ends unexpectedly",
            "2 b -> http://x/ 302 query append",
            "3 warning: source \"c\": Created \"soon\" is not valid; the value was ignored",
            "3 c -> http://x/ 302 query append");
    SourceLink first = RuleRows.links(GOLINK, lines).getFirst();
    assertThat(first.origin().created()).contains(Instant.parse("2022-05-31T20:04:44.741Z"));
    assertThat(first.visits()).isEqualTo(3);
  }

  @Test
  void trottoPlaceholdersBecomeTemplates() throws IOException {
    String json =
        """
        [{"shortpath": "jira/%s", "destination_url": "https://x.test/browse/%s", "namespace": "go"},
         {"shortpath": "pr/%s/%s", "destination_url": "https://x.test/%sx/a%20b?n=%s1"},
         {"shortpath": "jira", "destination_url": "https://x.test/home"},
         {"shortpath": "ci", "destination_url": "https://x.test/ci", "namespace": "eng"},
         {"shortpath": "bad/%s", "destination_url": "https://x.test/%s/%s"},
         {"shortpath": "host/%s", "destination_url": "https://%s.x.test/"}]
        """;
    List<String> rows = RuleRows.of(TROTTO, json);
    assertThat(rows)
        .filteredOn(row -> row.contains(" -> "))
        .containsExactly(
            "1 jira -> https://x.test/home 302 https://x.test/browse/{1}",
            "2 pr -> https://x.test/ 302 https://x.test/{1}x/a%20b?n={2}1",
            "3 jira -> https://x.test/home 302 https://x.test/browse/{1}",
            "4 eng/ci -> https://x.test/ci 302");
    assertThat(rows)
        .anyMatch(row -> row.matches("4 warning.*namespace.*"))
        .anyMatch(row -> row.matches("5 refused.*as many.*"))
        .anyMatch(row -> row.matches("6 refused.*follows the host.*"));
  }

  @Test
  void aListWithShortUrlsIsNotFromGolink() throws IOException {
    String json = "[{\"Short\": \"https://sho.rt/abc\", \"Long\": \"https://x.test/\"}]";
    assertThat(RuleRows.of(ImportFormat.JSON, json)).containsExactly("1 abc -> https://x.test/");
  }

  @Test
  void trottoPlaceholdersAlsoWorkInTables() throws IOException {
    assertThat(RuleRows.of(CSV, "shortpath,destination_url\njira/%s,https://x.test/browse/%s\n"))
        .contains("2 jira -> https://x.test/browse/ https://x.test/browse/{1}");
  }
}
