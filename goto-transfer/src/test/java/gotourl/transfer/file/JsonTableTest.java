package gotourl.transfer.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTableTest {

  private static final String TWO =
      """
      [{"slug": "a", "url": "https://example.org/a", "comment": "first", "tags": ["x y", "z"]},
       {"url": "https://example.org/b", "slug": "b", "title": null, "expiration": 1893456000}]\
      """;

  private static List<String> links(String json) throws IOException {
    return AnyFile.rows(json).stream()
        .filter(row -> !row.contains(" warning: "))
        .map(row -> row.replaceFirst("^line \\d+ ", ""))
        .toList();
  }

  @Test
  void findsATopLevelOrNestedListOfLinks() throws IOException {
    List<String> expected =
        List.of(
            "a -> https://example.org/a [note=first, tags=x y+z]",
            "b -> https://example.org/b [until=2030-01-01T00:00:00Z]");

    assertThat(links(TWO)).isEqualTo(expected);
    assertThat(links("{\"version\":\"1.0\",\"count\":2,\"links\":" + TWO + ",\"complete\":true}"))
        .isEqualTo(expected);
    assertThat(links("{\"status\":{\"code\":200},\"result\":{\"data\":" + TWO + "}}"))
        .isEqualTo(expected);
  }

  @Test
  void membersOfNestedObjectsAreReadAsLinkFields() throws IOException {
    assertThat(
            links(
                """
                {"shortUrls": {"data": [{"shortCode": "a", "shortUrl": "https://s.test/a",
                  "longUrl": "https://example.org/a", "dateCreated": "2024-02-01T12:00:00+01:00",
                  "tags": [], "meta": {"validSince": null, "validUntil": "2030-01-01T00:00:00Z"},
                  "domain": null, "visitsSummary": {"total": 7, "nonBots": 5, "bots": 2}}],
                  "pagination": {"totalItems": 1}}}\
                """))
        .containsExactly(
            "a -> https://example.org/a [domain=s.test, visits=7, until=2030-01-01T00:00:00Z,"
                + " created=2024-02-01T11:00:00Z]");
    assertThat(
            links(
                """
                [{"id": "1", "slashtag": "a", "destination": "https://example.org/a",
                  "tags": [{"id": "t1", "name": "sale"}, {"id": "t2", "name": "a\\"b"}],
                  "creator": {"url": "https://example.org/somebody"}}]\
                """))
        .containsExactly("a -> https://example.org/a [tags=sale+a\"b]");
  }

  @Test
  void dubsDescriptionIsNoNote() throws IOException {
    String link =
        """
        {"key": "%s", "shortLink": "https://d.test/%1$s", "url": "http://t/", "proxy": false,
         "description": "Preview", "comments": %s}\
        """;

    assertThat(
            links("[" + link.formatted("a", "\"Printed\"") + "," + link.formatted("b", null) + "]"))
        .containsExactly(
            "a -> http://t/ [domain=d.test, note=Printed]", "b -> http://t/ [domain=d.test]");
    assertThat(links("[" + link.formatted("b", null) + "]"))
        .containsExactly("b -> http://t/ [domain=d.test]");
  }

  @Test
  void readsAllLinksOfALargeObjectWithArbitraryKeys() throws IOException {
    String json =
        IntStream.range(0, 5_000)
            .mapToObj(i ->
                "\"link_%d\":{\"slug\":\"c%1$d\",\"url\":\"https://z.test/%1$d\"}".formatted(i))
            .collect(Collectors.joining(",", "{\"links\":{", "}}"));

    assertThat(links(json)).hasSize(5_000).last().isEqualTo("c4999 -> https://z.test/4999");
  }

  @Test
  void pandasTablesAreReadOrRefusedWithAdvice() throws IOException {
    String row = "{\"slug\":\"a\",\"url\":\"https://example.org/a\"}";
    List<String> expected = List.of("a -> https://example.org/a");
    assertThat(links("[" + row + "]")).isEqualTo(expected);
    assertThat(links("{\"0\":" + row + "}")).isEqualTo(expected);
    assertThat(
            links(
                "{\"schema\":{\"fields\":[{\"name\":\"slug\",\"type\":\"string\"}]},\"data\":["
                    + row
                    + "]}"))
        .isEqualTo(expected);
    assertThat(AnyFile.rows("{\"slug\":{\"0\":\"a\"},\"url\":{\"0\":\"https://example.org/a\"}}"))
        .containsExactly(
            "not recognised: it is column-oriented JSON from pandas; write it with"
                + " orient=\"records\"");
  }

  @Test
  void readsAKuttApiResponse() throws IOException {
    assertThat(
            links(
                """
                {"total": 1, "limit": 10, "skip": 0, "data": [{"id": "6c1e", "address": "a",
                  "banned": true, "created_at": "2024-02-01T12:00:00.000Z", "password": false,
                  "description": "d", "expire_in": null, "target": "https://example.org/a",
                  "visit_count": 7, "link": "https://kutt.test/a", "domain": null}]}\
                """))
        .containsExactly(
            "a -> https://example.org/a [domain=kutt.test, note=d, visits=7, enabled=false,"
                + " created=2024-02-01T12:00:00Z]");
  }

  @Test
  void acceptsCommentsNanFloatsAndTrailingCommas() throws IOException {
    assertThat(
            links(
                """
                // our links
                [{"slug": "a", "url": "https://example.org/a", "clicks": NaN, "expiration": NaN},
                 {"slug": "b", "url": "https://example.org/b", "clicks": 7.0, "expiration": 1893456000.0},
                ]\
                """))
        .containsExactly(
            "a -> https://example.org/a",
            "b -> https://example.org/b [visits=7, until=2030-01-01T00:00:00Z]");
  }

  @Test
  void aDamagedLineAffectsNoOtherLine() throws IOException {
    assertThat(
            AnyFile.rows(
                """
                {"slug":"a","url":"https://example.org/a"}
                {"slug":"b","url":"https://example
                [1]

                {"slug":"c","url":"https://example.org/c"}
                """))
        .containsExactly(
            "line 1 a -> https://example.org/a",
            "line 2 refused: the JSON ends unexpectedly",
            "line 3 refused: expected a link",
            "line 5 c -> https://example.org/c");
  }

  @Test
  void aTruncatedDocumentYieldsTheLinksBeforeTheCut() throws IOException {
    assertThat(AnyFile.rows(TWO.substring(0, TWO.length() - 20)))
        .containsExactly(
            "line 1 a -> https://example.org/a [note=first, tags=x y+z]",
            "line 2 refused: the JSON ends unexpectedly; the rest of the file was skipped");
  }

  @Test
  void tooDeeplyNestedValuesGetAClearError() throws IOException {
    String deep = "[".repeat(100) + "]".repeat(100);
    assertThat(
            AnyFile.rows(
                "{\"slug\":\"a\",\"url\":\"https://example.org/a\"}\n{\"slug\":\"b\",\"x\":"
                    + deep
                    + "}\n{\"slug\":\"c\",\"url\":\"https://example.org/c\"}\n"))
        .containsExactly(
            "line 1 a -> https://example.org/a",
            "line 2 refused: the JSON is nested too deeply or contains a value that is too long",
            "line 3 c -> https://example.org/c");
  }

  @Test
  void readsGotoApiLinksFromADocumentOrJsonLines() throws IOException {
    String rules =
        "[{\"longUrl\":\"https://example.org/ios\",\"conditions\":[{\"type\":\"device\",\"value\":\"ios\"}]}]";
    String link =
        "{\"shortCode\":\"%s\",\"shortUrl\":\"http://go.example/%1$s\",\"longUrl\":\"https://example.org/\","
            + "\"domain\":null,\"title\":\"'=x\",\"note\":null,\"tags\":[],\"enabled\":true,"
            + "\"validSince\":null,\"redirectStatus\":null,\"rules\":"
            + rules
            + ",\"ruleIds\":[\"0a1b2c3d\"]"
            + ",\"hasPassword\":%s,\"version\":1,\"createdAt\":\"2026-11-18T02:25:58.106Z\","
            + "\"state\":\"%s\",\"visitsCounted\":0,\"importedVisits\":3}";
    List<String> links =
        List.of(
            link.formatted("a", false, "active"),
            link.formatted("b", false, "binned"),
            link.formatted("c", true, "active"),
            link.formatted("d", false, "active"));
    String row =
        " -> https://example.org/ [title='=x, visits=3%s, created=2026-11-18T02:25:58.106Z]";
    List<String> expected =
        List.of(
            "a" + row.formatted(""),
            "b" + row.formatted(", binned=true"),
            "refused: code \"c\" has a password that is not in the export; export again with -sensitive",
            "d" + row.formatted(""));

    assertThat(links(String.join("\n", links))).isEqualTo(expected);
    assertThat(links("{\"links\":[" + String.join(",", links) + "],\"next\":null}"))
        .isEqualTo(expected);
    assertThat(links("[\n" + String.join(",\n", links) + "\n]")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'clicks': {'total': 9, 'bots': 1, 'last': null, 'days': [4, 5]} | version=2
          'broken': {'reason': 'status', 'status': 404}                   | version=2
          'dismissedFailure': {'reason': 'timeout', 'status': null}       | version=2
          'blockedTargets': ['https://a.test/']                           | version=2
          'formerCodes': ['b'], 'allFormerCodes': ['b', 'go.test:c']      | version=2, formerCodes=b+go.test:c
          'maxVisits': null, 'visitsCounted': 3                           | version=2
          'maxVisits': 5, 'visitsCounted': null                           | max=5, version=2, charged=5
          """)
  void readsTheFieldsThatOnlyGotosApiHas(String fields, String details) throws IOException {
    String link =
        "{'shortCode': 'a', 'longUrl': 'https://a.test/', 'version': 2, 'state': 'active', %s}"
            .formatted(fields);

    assertThat(AnyFile.rows(link.replace('\'', '"')))
        .containsExactly("line 1 a -> https://a.test/ [" + details + "]");
  }

  @Test
  void anotherProductsNumberOfClicksIsImported() throws IOException {
    assertThat(links("{\"shortCode\":\"a\",\"longUrl\":\"https://a.test/\",\"clicks\":9}"))
        .containsExactly("a -> https://a.test/ [visits=9]");
  }

  @Test
  void gotoJsonLinesAreRecognizedEvenIfEveryLineIsInvalid() throws IOException {
    String line =
        "{\"shortCode\":\"a\",\"longUrl\":\"https://a.test\",\"validUntil\":\"2024-01-01 10:00\"}\n";
    assertThat(AnyFile.rows(line.repeat(2)))
        .hasSize(2)
        .allMatch(row ->
            row.contains("validUntil is not a valid timestamp (expected 2026-01-31T12:00:00Z)"));
  }

  @Test
  void readsManyLinksOnOneLine() throws IOException {
    String json =
        IntStream.range(0, 20_000)
            .mapToObj(i -> "{\"slug\":\"c" + i + "\",\"url\":\"https://example.org/" + i + "\"}")
            .collect(Collectors.joining(",", "{\"links\":[", "]}"));

    assertThat(links(json)).hasSize(20_000).last().isEqualTo("c19999 -> https://example.org/19999");
  }
}
