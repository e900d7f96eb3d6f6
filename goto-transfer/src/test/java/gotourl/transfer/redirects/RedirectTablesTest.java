package gotourl.transfer.redirects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.transfer.file.table.ColumnCorrections;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.file.table.TextOptions;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests importing tables whose rows are redirect rules. Also tests how expiry dates are read from
 * any kind of table.
 */
class RedirectTablesTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "source_url,target_url\nold.test/,https://t/\nold.test/b,https://t/b",
        "code,url\nold.test:8080/,https://t/\nold.test/b,https://t/b",
        "old.test/,https://t/\nold.test/b,https://t/b",
        "{\"old.test/\": \"https://t/\", \"old.test/b\": \"https://t/b\"}"
      })
  void aHostWithASlashIsTheHomePage(String file) throws IOException {
    assertThat(Imported.file(file))
        .contains("refused root-rule")
        .filteredOn(row -> row.contains("https://t/"))
        .singleElement()
        .asString()
        .startsWith("old.test b https://t/b");
  }

  @Test
  void aPrefixOnAHostHasNoHostInItsCode() throws IOException {
    assertThat(
            Imported.file(
                "source,url,matchType\nold.test/,https://t/,prefix\nold.test/b/,https://t/b,prefix"))
        .containsExactly("refused root-rule", "old.test b https://t/b ignore");
  }

  @Test
  void aFileNameOrAPathIsNotAHost() throws IOException {
    assertThat(Imported.file("source,url\nreport.pdf,https://t/a\n/old.test/,https://t/b"))
        .containsExactly("report.pdf https://t/a", "old.test https://t/b");
  }

  @Test
  void readsCloudflareBulkRedirects() throws IOException {
    assertThat(
            Imported.file(
                """
                old.test/a,https://t/a
                https://old.test/b/,https://t/b,302,TRUE,TRUE,TRUE,TRUE
                old.test/c,https://t/c,,,TRUE,TRUE,FALSE
                old.test,https://t/,301,FALSE,FALSE,FALSE,FALSE
                """))
        .containsExactly(
            "old.test a https://t/a 301",
            "warning ignored-columns",
            "old.test b https://t/b 302 query append",
            "old.test c https://t/c 301 ignore",
            "refused root-rule");
    assertThat(
            Imported.file(
                """
                source_url,target_url,status_code,subpath_matching,preserve_path_suffix
                old.test/a,https://t/a,308,true,true
                """))
        .containsExactly("old.test a https://t/a 308 append");
  }

  @Test
  void tellsAStatusFromATitle() throws IOException {
    assertThat(Imported.file("a,https://t/a,307\nb,https://t/b,\nc,https://t/c,410\n"))
        .containsExactly("a https://t/a 307", "b https://t/b", "refused not-a-redirect");
    assertThat(Imported.file("a,https://t/a,300 recipes\nb,https://t/b,404\n"))
        .containsExactly("a https://t/a title 300 recipes", "b https://t/b title 404");
    assertThat(Imported.file("from,to,status\n/a,https://t/a,301\n/b,https://t/b,200\n"))
        .containsExactly("a https://t/a 301", "refused not-a-redirect");
    assertThat(Imported.file("code,url,status code\na,https://t/a,200\n"))
        .containsExactly("a https://t/a");
  }

  @Test
  void reportsTheBadRowsOfAListWithoutAHeader() throws IOException {
    assertThat(Imported.file("/a,https://t/a,301\n/b,https://t/b,moved\n"))
        .containsExactly("a https://t/a 301", "warning ignored-value", "b https://t/b");
  }

  @Test
  void convertsOrRefusesPatternsAndQueries() throws IOException {
    assertThat(
            Imported.file(
                """
                Old URL,New URL
                /a,https://t/a
                https://old.test/view.asp?id=1,https://t/1
                /a/(.*),https://t/a/$1
                b,https://t/{{QueryEscape .Path}}
                c*(1)$,https://t/c
                """))
        .containsExactly(
            "a https://t/a append",
            "refused source-query",
            "warning combined-rules",
            "a https://t/a append",
            "warning slashes-kept",
            "b https://t/ https://t/{path}",
            "c*(1)$ https://t/c");
    assertThat(
            Imported.file("[{\"link\": \"https://old.test/a.php?id=1\", \"to\": \"https://t/\"}]"))
        .containsExactly("refused source-query");
  }

  @ParameterizedTest
  @ValueSource(strings = {"source,dest", "link,redirect", "url,redirect"})
  void recognizesDestAndRedirect(String header) throws IOException {
    assertThat(Imported.file(header + "\na,https://t/a\n")).containsExactly("a https://t/a");
  }

  @Test
  void ignoresARedirectColumnBesideTheTarget() throws IOException {
    assertThat(Imported.file("code,link,redirect\na,https://t/a,yes\n"))
        .containsSubsequence("warning ignored-columns", "a https://t/a", "warning ignored-flags");
  }

  @Test
  void aMappedCodeColumnLeavesTheTargetInTheUrlColumn() throws IOException {
    TableOptions columns =
        new TableOptions(
            TableOptions.ofMapping("code=Name").columns(),
            Optional.empty(),
            TableOptions.Inactive.DISABLE);
    TextOptions options = new TextOptions(Optional.empty(), ZoneId.of("UTC"), columns);

    assertThat(Imported.file("Name,URL,Redirect\na,https://t/a,301\n".getBytes(UTF_8), options))
        .containsExactly("warning ignored-columns", "a https://t/a");
    assertThat(Imported.file("Name,Redirect\na,https://t/a\n".getBytes(UTF_8), options))
        .containsExactly("a https://t/a");
  }

  @Test
  void refusesOrReportsAStatusThatDoesNotRedirect() throws IOException {
    assertThat(
            Imported.file(
                """
                source,target,statusCode
                https://old.test/api/*,https://t/:splat,200
                old-page,https://t/gone,410
                """))
        .containsExactly(
            "refused not-a-redirect", "warning ignored-value", "old-page https://t/gone");
  }

  @Test
  void readsTabSeparatedPathsAndUrlsAsPlainLinks() throws IOException {
    assertThat(Imported.file("/a\thttps://t/a\n/b\thttps://t/My File.pdf\n"))
        .containsExactly("a https://t/a", "b https://t/My File.pdf");
    assertThat(Imported.file("/a\thttps://t/a 301\n")).containsExactly("a https://t/a 301 query");
    assertThat(Imported.file("/a/*\thttps://t/:splat\n")).contains("a https://t/ query append");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'redirects': [{'source': '/a', 'destination': 'https://t/a', 'expiresAt': '%s'}]}",
        "[{'source': '/a', 'destination': 'https://t/a', 'statusCode': 301, 'expiresAt': '%s'}]",
        "[{'Short': 'a', 'Long': 'https://t/a', 'Expires': '%s'}]"
      })
  void keepsTheExpiryOfLinksThatResembleAnotherProducts(String json) throws IOException {
    assertThat(Imported.file(json.replace('\'', '"').formatted("2024-01-01T00:00:00Z")))
        .singleElement()
        .asString()
        .startsWith("a https://t/a")
        .endsWith(" until 2024-01-01T00:00:00Z");
  }

  @Test
  void anExpiryDateWithoutATimeIncludesItsDay() throws IOException {
    String file =
        """
        code,url,expires
        a,https://t/,2030-03-30 00:00
        b,https://t/,2030-03-31
        c,https://t/,1893456000
        d,https://t/,31 Dec 9999
        """;
    TextOptions azores =
        new TextOptions(Optional.empty(), ZoneId.of("Atlantic/Azores"), TableOptions.DEFAULT);

    // In the Azores, 2030-03-31 has only 23 hours, because daylight saving time starts.
    assertThat(Imported.file(file.getBytes(UTF_8), azores))
        .containsExactly(
            "a https://t/ until 2030-03-30T01:00:00Z",
            "b https://t/ until 2030-04-01T00:00:00Z",
            "c https://t/ until 2030-01-01T00:00:00Z",
            "d https://t/ until 9999-12-31T23:59:59.999Z");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,url,ttl\na,https://t/,2030-06-30",
        "code,url,archiveOn\na,https://t/,2030-06-30",
        "code,url,validSince,validUntil\na,https://t/,2030-06-30,30.06.2030",
        "[{\"code\": \"a\", \"url\": \"https://t/\", \"expires\": \"2030-06-30\"}]",
        "- code: a\n  url: https://t/\n  expires: 2030-06-30\n",
        "[[links]]\ncode = 'a'\nurl = 'https://t/'\nexpires = 2030-06-30\n",
        "INSERT INTO links (code,url,expires) VALUES ('a','https://t/','2030-06-30');"
      })
  void everyKindOfTableIncludesTheDay(String file) throws IOException {
    assertThat(Imported.file(file)).contains("a https://t/ until 2030-07-01T00:00:00Z");
  }

  @Test
  void anExpiryDateCanMeanTheStartOfItsDay() throws IOException {
    TableOptions start =
        new TableOptions(
            Map.of(),
            Optional.empty(),
            TableOptions.Inactive.AUTO,
            false,
            false,
            false,
            List.of(),
            List.of(),
            ColumnCorrections.NONE);
    byte[] file = "code,url,expires\na,https://t/,2030-06-30".getBytes(UTF_8);

    assertThat(Imported.file(file, new TextOptions(Optional.empty(), ZoneId.of("UTC"), start)))
        .containsExactly("a https://t/ until 2030-06-30T00:00:00Z");
  }
}
