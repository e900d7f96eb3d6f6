package gotourl.transfer.file;

import static gotourl.transfer.file.ImportFormat.CSV;
import static gotourl.transfer.file.ImportFormat.JSON;
import static gotourl.transfer.file.ImportFormat.YAML;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.file.table.TableOptions.Inactive;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Rows;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests importing JSON and YAML files that map codes to targets, and YAML files that list links.
 */
class LinkMapImportTest {

  private static List<String> codes(ImportFormat format, String text) throws IOException {
    return Rows.codes(RuleRows.read(format, text));
  }

  @Test
  void keysAreCodesEvenIfTheyAreNamedLikeFields() throws IOException {
    String json = "{\"source\": \"http://x/s\", \"url\": \"http://x/u\", \"/cv\": \"http://x/cv\"}";
    assertThat(RuleRows.of(JSON, json))
        .containsExactly("1 source -> http://x/s", "1 url -> http://x/u", "1 cv -> http://x/cv");
    assertThat(codes(JSON, "{\"links\": " + json + "}")).containsExactly("source", "url", "cv");
  }

  @Test
  void everyValueOfAMapBecomesARow() throws IOException {
    String yaml =
        """
        a: http://x/a
        b: {url: "http://x/b", title: B}
        c: [http://x/1, http://x/2]
        d:
        a: http://x/again
        e: http://x/e
        f: {url: "http://x/1", url: "http://x/2"}
        """;
    assertThat(RuleRows.of(YAML, yaml))
        .containsExactly(
            "1 a -> http://x/a",
            "2 b -> http://x/b",
            "3 refused: code \"c\": the value is a list, not a URL",
            "4 d -> ",
            "5 a -> http://x/again",
            "6 e -> http://x/e",
            "7 refused: code \"f\": the field \"url\" appears twice");
  }

  @Test
  void keysThatDifferFromTheCodeInsideAreReportedAndCanBeChosen() throws IOException {
    String json =
        """
        {"same": {"slug": "same", "url": "http://x/1"},
         "1018": {"slug": "other", "url": "http://x/2"},
         "bare": {"url": "http://x/3"}}
        """;
    assertThat(RuleRows.of(JSON, json))
        .containsExactly(
            "1 same -> http://x/1",
            "2 other -> http://x/2",
            "3 bare -> http://x/3",
            "2 warning: used the code inside each link instead of its key, which differs for 1"
                + " link: \"1018\"; to use the keys as codes, pass -columns \"shortCode=key\"");
    TextOptions byKey =
        RuleRows.options(TableOptions.ofMapping("code=key").columns(), Inactive.DISABLE);
    assertThat(Rows.codes(RuleRows.read(JSON, json.getBytes(UTF_8), byKey)))
        .containsExactly("same", "1018", "bare");
  }

  @Test
  void sectionsAreImportedOrReported() throws IOException {
    String yaml = "title: Links\nwork:\n  a: http://x/a\nhome:\n  b: http://x/b\n";
    assertThat(RuleRows.of(YAML, yaml))
        .satisfiesExactly(
            row -> assertThat(row).isEqualTo("3 a -> http://x/a"),
            row -> assertThat(row).isEqualTo("5 b -> http://x/b"),
            row -> assertThat(row).contains("sections' names: \"work\", \"home\""),
            row -> assertThat(row).contains("ignored fields: \"title\""));
  }

  @Test
  void objectsWithOneUrlUnderTheSameNameAreLinks() throws IOException {
    String yaml = "a: {goes: 'http://x/a', title: A, by: me}\nb: {goes: 'http://x/b'}\n";
    for (String file : List.of(yaml, "links:\n" + yaml.indent(2))) {
      assertThat(RuleRows.links(YAML, file))
          .extracting(link -> link.code() + " " + link.target() + " " + link.title())
          .containsExactly("a http://x/a A", "b http://x/b ");
    }
    String large =
        IntStream.range(0, 3_000)
            .mapToObj(i -> "\"c" + i + "\": {\"by\": \"me\", \"goes\": \"http://x/\"}")
            .collect(joining(",", "{", "}"));
    assertThat(codes(JSON, large)).hasSize(3_000).startsWith("c0", "c1");
    assertThat(AnyFile.rows("x: 1\ny: 2\nz: 3\n" + yaml)).containsExactly("not recognised: ");
  }

  @Test
  void sectionsThatShareACodeStaySections() throws IOException {
    assertThat(codes(YAML, "work: {a: 'http://x/1'}\nhome: {a: 'http://x/1', b: 'http://x/2'}\n"))
        .containsExactly("a", "a", "b");
    assertThat(codes(YAML, "work: {a: 'http://x/1'}\n")).containsExactly("a");
  }

  @Test
  void aSyntaxErrorBeforeTheFirstYamlLinkIsReportedWithItsLine() throws IOException {
    for (String yaml :
        List.of("- code: a\n\turl: http://x/\n", "links:\n\t- code: a\n\t  url: http://x/\n")) {
      for (int count : List.of(1, 3, 9_000)) {
        assertThat(AnyFile.rows(yaml.repeat(count)))
            .singleElement()
            .asString()
            .contains("invalid YAML at line 2");
      }
    }
    for (String other :
        List.of("Report: May\n\tx\ty\n\t1\t2\n", "a: 'b" + " c".repeat(90_000) + "'")) {
      assertThat(AnyFile.rows(other)).noneMatch(row -> row.contains("YAML"));
    }
  }

  @Test
  void otherFilesWithUrlsAreNotMaps() throws IOException {
    String link = "{\"slug\": \"a\", \"url\": \"http://x/a\", \"image\": \"http://x/a.png\"}";
    assertThat(codes(JSON, link)).containsExactly("a");
    String page = "{\"next\": \"http://x/3\", \"prev\": \"http://x/1\", \"data\": [" + link + "]}";
    assertThat(codes(JSON, page)).containsExactly("a");
    assertThat(codes(CSV, "Source: https://x.test/\n\ncode,url\na,https://x.test/a\n"))
        .containsExactly("a");
  }

  @Test
  void yamlCodesStayText() throws IOException {
    List<String> codes = List.of("007", "no", "1e3", "0x1F", "1.50", "2024-01-01", "True");
    String map = codes.stream().map(code -> code + ": http://x/\n").collect(joining());
    String list =
        codes.stream().map(code -> "- code: " + code + "\n  url: http://x/\n").collect(joining());
    assertThat(codes(YAML, map)).isEqualTo(codes);
    assertThat(codes(YAML, list)).isEqualTo(codes);
    assertThat(codes(YAML, "null: http://x/\ntrue: http://x/")).containsExactly("null", "true");
  }

  @Test
  void yamlIsReadInAnyLayout() throws IOException {
    for (String yaml :
        List.of(
            "# code, url\n\nä: http://x/a # first\nb: 'http://x/b#c'\n",
            "ä: http://x/a\n---\nb: http://x/b\n",
            "- ä: http://x/a\n- b: http://x/b\n",
            "---\nlinks:\n- {from: /ä, to: 'http://x/a'}\n- from: /b\n  to: http://x/b\n")) {
      for (String ending : List.of("\n", "\r\n", "\r")) {
        byte[] bytes = yaml.replace("\n", ending).getBytes(UTF_16);
        assertThat(Rows.codes(RuleRows.read(YAML, bytes, TextOptions.DEFAULT)))
            .as(yaml)
            .containsExactly("ä", "b");
      }
    }
  }

  @Test
  void yamlRulesKeepTheirStatusAndPatternsButNotConditions() throws IOException {
    String yaml =
        """
        - {from: /a, to: "http://x/a", status: 308}
        - {from: "/b/:rest*", to: "http://x/b/:rest"}
        - {from: /c, to: "http://x/c", query: {action: search}}
        """;
    assertThat(RuleRows.of(YAML, yaml))
        .contains("1 a -> http://x/a 308", "2 b -> http://x/b append")
        .anyMatch(row -> row.matches("3 refused.*condition \"query\".*"));
  }

  @Test
  void aliasesAndMergeKeysAreExpanded() throws IOException {
    String yaml =
        """
        a: &base
          url: &home http://x/
          title: Home
        b: *home
        c:
          url: http://x/c
          <<: *base
        d: {<<: [{title: D}, *base]}
        """;
    assertThat(RuleRows.links(YAML, yaml))
        .extracting(link -> link.code() + " " + link.target() + " " + link.title())
        .containsExactly("a http://x/ Home", "b http://x/ ", "c http://x/c Home", "d http://x/ D");
  }

  @Test
  void invalidOrExcessiveYamlFailsWithItsLine() {
    String laughs =
        IntStream.range(0, 30)
            .mapToObj(i -> "  l%d: &l%d [*l%d, *l%d]\n".formatted(i + 1, i + 1, i, i))
            .collect(joining("", "z:\n  l0: &l0 x\n", ""));
    assertFails("z: \"open\n", "invalid YAML at line");
    assertFails("z: *unknown\n", "line 4: the alias \"*unknown\"");
    assertFails("z: &self [*self]\n", "line 4: the alias \"*self\"");
    assertFails("z: " + "[".repeat(10_000), "line 4: it is nested");
    assertFails("z: " + "x".repeat(600_000), "line 4: the next value is longer");
    assertFails(laughs, "the anchors (&name) hold more than");
  }

  private static void assertFails(String tail, String message) {
    assertThatIOException()
        .isThrownBy(() -> RuleRows.of(YAML, "a: http://x/\nb: http://x/\nc: http://x/\n" + tail))
        .withMessageContaining(message);
  }

  @Test
  void sectionsAfterTheStartOfALargeFileAreImported() throws IOException {
    StringBuilder yaml = new StringBuilder();
    for (int section = 0; section < 30; section++) {
      yaml.append("team%d:\n".formatted(section));
      for (int link = 0; link < (section < 2 ? 5_000 : 1); link++) {
        yaml.append("  c%d-%d: http://x/some/page\n".formatted(section, link));
      }
    }
    yaml.append("settings:\n  theme: dark\n");

    assertThat(codes(YAML, yaml.toString())).hasSize(10_028).endsWith("c29-0");
    assertThat(RuleRows.of(YAML, yaml.toString()).getLast()).endsWith("fields: \"settings\"");
  }

  @Test
  void largeMapsAreReadToTheEnd() throws IOException {
    String yaml =
        IntStream.range(0, 10_000).mapToObj("c%d: http://x/😀😀😀\n"::formatted).collect(joining());
    assertThat(RuleRows.of(YAML, yaml)).hasSize(10_000).endsWith("10000 c9999 -> http://x/😀😀😀");
  }
}
