package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.transfer.ImportOption;
import gotourl.transfer.ImportOptionsParser;
import gotourl.transfer.ImportOptionsParser.Valid;
import gotourl.transfer.file.table.OwnUrls;
import gotourl.transfer.file.table.TextOptions;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which columns are read if their names could mean several things. */
public class ColumnChoiceTest {

  public static List<String> rows(String file, String columns) throws IOException {
    ImportOptionsParser parser = new ImportOptionsParser();
    parser.set(ImportOption.COLUMNS, columns);
    TextOptions options = ((Valid) parser.parse(false)).options().textOptions(OwnUrls.NONE);
    return AnyFile.rows(file.replace('\'', '"').getBytes(UTF_8), options).stream()
        .map(row -> row.replaceFirst("^line \\d+ ", ""))
        .filter(row -> !row.startsWith("warning: ignored columns"))
        .filter(row -> !row.contains("may redirect differently"))
        .toList();
  }

  private static List<String> rows(String file) throws IOException {
    return rows(file, "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          key,url,Short name | a,http://t/,Handbook
          path,url,shortcut | /a,http://t/,Ctrl+D
          code,url,actionData | a,http://t/,x
          address,target,origin | a,http://t/,api
          url,target,shortcut | a,http://t/,F1
          code,link,toUrl | a,http://t/,x
          code,dest,toPath | a,http://t/,x
          fromUrl,toUrl,url | /a,http://t/,http://other/
          shortcut,toUrl,key | a,http://t/,17
          key,value,shortcut | 17,http://t/,a
          key,value,toPath | a,http://t/,/x
          key,value,legacyUrl | a,http://t/,/x
          key,value,address | a,http://t/,http://other/
          url,toPath | /a,http://t/
          address,toUrl,legacy_url | a,http://t/,x
          url,action_data | /a,http://t/
          key,value,toUrl | a,12,http://t/
          source,medium,url,shortcut | mail,email,http://t/,a
          fromPath,toPath | /a,http://t/
          legacy_url,url | /a,http://t/
          """)
  void aLaterNameAppliesOnlyIfNoEarlierOneGivesTheField(String header, String row)
      throws IOException {
    assertThat(rows(header + "\n" + row + "\n")).containsExactly("a -> http://t/");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'a': {'url': 'http://t/', 'origin': 'api'}}",
        "links:\n  a: {url: 'http://t/', shortName: Handbook}\n",
        "{'7': {'fromUrl': '/a', 'toUrl': 'http://t/'}}",
        "{'origin': 'api', 'url': 'http://s/', 'links': [{'code': 'a', 'url': 'http://t/'}]}",
        "{'origin': 'api', 'url': 'http://s/', 'data': {'n': 1, 'links': [{'code': 'a', 'url': 'http://t/'}]}}",
        "{'origin': 'api', 'url': 'http://s/', 'links': {'7': {'code': 'a', 'url': 'http://t/'}}}",
        "[{'origin': 'api', 'url': 'http://s/', 'links': {'7': {'code': 'a', 'url': 'http://t/'}}}]",
        "[{'origin': 'api', 'url': 'http://s/', 'items': [{'code': 'a', 'url': 'http://t/'}]}]",
        "[{'origin': 'api', 'url': 'http://s/', 'teams': [{'short_urls': [{'code': 'a', 'url': 'http://t/'}]}]}]",
        "{'origin': 'api', 'url': 'http://s/', 'spring': [{'code': 'a', 'url': 'http://t/'}]}"
      })
  void aLaterNameDoesNotDisplaceAKeyOrAList(String file) throws IOException {
    assertThat(rows(file)).filteredOn(row -> row.contains("->")).containsExactly("a -> http://t/");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{'code': 'a', 'url': 'http://t/', 'creator': ADA}]",
        "[{'shortName': 'a', 'url': 'http://t/', 'creator': ADA}]",
        "[{'shortcut': 'a', 'url': 'http://t/', 'creator': ADA}]",
        "[{'fromUrl': '/a', 'toUrl': 'http://t/', 'creator': ADA}]",
        "[{'shortName': 'a', 'url': 'http://t/', 'related': {'creator': ADA, 'editor': ADA}}]",
        "[{'shortName': 'a', 'url': 'http://t/', 'tags': [ADA]}]",
        "[{'shortName': 'a', 'url': 'http://t/', 'editors': [ADA]}]",
        "{'links': [{'shortName': 'a', 'url': 'http://t/', 'creator': ADA}]}",
        "{'shortName': 'a', 'url': 'http://t/', 'creator': ADA}"
      })
  void anObjectInsideALinkDoesNotTakeItsPlace(String file) throws IOException {
    assertThat(rows(file.replace("ADA", "{'slug': 'ada', 'url': 'http://people/ada'}")))
        .filteredOn(row -> row.contains("->"))
        .singleElement()
        .asString()
        .startsWith("a -> http://t/");
  }

  @Test
  void aLaterNameDoesNotHideAProductsFormat() throws IOException {
    assertThat(rows("{'redirects': [{'source': '/a', 'destination': 'http://t/', 'toPath': 'x'}]}"))
        .contains("a -> http://t/ [forwardsQuery=true, status=308]");
  }

  @Test
  void onlyTheMatchTypesOfRedirectProductsRefuseARow() throws IOException {
    assertThat(
            rows(
                """
                Short URL,URL,Match type
                s.test/a,http://t/,Broad
                s.test/b,http://t/,Exact
                s.test/c,http://t/,contains
                """))
        .satisfiesExactly(
            row -> assertThat(row).startsWith("warning:").contains("\"Broad\""),
            row -> assertThat(row).isEqualTo("a -> http://t/ [domain=s.test]"),
            row -> assertThat(row).isEqualTo("b -> http://t/ [domain=s.test]"),
            row -> assertThat(row).startsWith("refused:"));
  }

  @ParameterizedTest
  @CsvSource({"Visibility,High", "Usage limit,1 each", "Valid through,Q3", "TTL,60", "Pwd,x"})
  void aColumnThatMayRestrictAccessCanBeIgnored(String name, String cell) throws IOException {
    String file = "code,url,%s,Secret\na,http://t/,%s,%%s\n".formatted(name, cell);

    assertThat(rows(file.formatted("")).getFirst()).contains("-columns \"ignore=" + name + '"');
    for (String columns :
        List.of("ignore=" + name + ",ignore=4", "code=1,url=2,ignore=3,ignore=secret")) {
      assertThat(rows(file.formatted("x"), columns)).containsExactly("a -> http://t/");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "source,target,link\n/a,http://t/,\n/b,http://t/,http://wiki.test/7\n",
        "source,target,link\n/a,http://t/,http://wiki.test/6\n/b,http://t/,http://wiki.test/7\n",
        "- {source: /a, to: 'http://t/'}\n- {source: /b, to: 'http://t/', link: 'http://wiki.test/7'}\n"
      })
  void aLinkToAnotherPageDoesNotReplaceASourcePath(String file) throws IOException {
    assertThat(rows(file))
        .satisfiesExactly(
            row -> assertThat(row).contains("warning:", "-columns \"shortUrl=link\""),
            row -> assertThat(row).isEqualTo("a -> http://t/"),
            row -> assertThat(row).isEqualTo("b -> http://t/"));
    assertThat(rows(file, "shortUrl=link")).contains("7 -> http://t/ [domain=wiki.test]");
  }

  @ParameterizedTest
  @CsvSource({"slug,/a,/b", "source,/a,/b", "key,a,b", "code,x7Kq,b", "slug,/x,/b", "from,/x,/b"})
  void anOccasionalLinkIsTheShortUrlOfItsRow(String name, String first, String second)
      throws IOException {
    String file =
        "%s,url,link\n%s,http://t/,http://s.test/a\n%s,http://t/,\n".formatted(name, first, second);

    assertThat(rows(file))
        .filteredOn(row -> !row.startsWith("warning:"))
        .containsExactly("a -> http://t/ [domain=s.test]", "b -> http://t/");
  }

  @Test
  void aValueBesideALinkIsTheTargetUnlessItHasNoUrls() throws IOException {
    assertThat(rows("key,value,link\na,http://t/,http://s.test/a\n"))
        .containsExactly("a -> http://t/ [domain=s.test]");
    assertThat(rows("key,value,link\na,http://t/,\n")).containsExactly("a -> http://t/");
    assertThat(rows("key,value,link\na,12,http://t/\n"))
        .satisfiesExactly(
            row -> assertThat(row).contains("warning:", "-columns \"longUrl=value\""),
            row -> assertThat(row).isEqualTo("a -> http://t/"));
  }

  @ParameterizedTest
  @CsvSource({"Newsletter,http://n/2", "Target audience,http://n/2", "Final URL,''"})
  void onlyWarnsOfAFileThatMayBeACrawlersReport(String name, String second) throws IOException {
    String file =
        """
        Source,Long URL,URL,%s
        http://s.test/a,http://t/,http://u/1,http://n/1
        http://s.test/b,http://t/,http://u/2,%s
        """
            .formatted(name, second);

    assertThat(rows(file))
        .satisfiesExactly(
            row -> assertThat(row).contains("warning:", "-columns"),
            row -> assertThat(row).isEqualTo("a -> http://t/ [domain=s.test]"),
            row -> assertThat(row).isEqualTo("b -> http://t/ [domain=s.test]"));
  }

  @Test
  void aRuleBesideALinkKeepsItsCondition() throws IOException {
    assertThat(
            rows(
                """
                - {from: /a, to: 'http://t/', link: 'http://wiki.test/7'}
                - {from: /b, to: 'http://t/', query: {id: 1}}
                """))
        .last()
        .asString()
        .contains("refused:", "condition");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "from,to,link\n/x,http://t/,http://s.test/a\n",
        "source,target,link\nmail,http://t/,http://s.test/a\n",
        "path,url,link\n/page,http://t/,http://s.test/a\n"
      })
  void aLinkIsOtherwiseTheShortUrl(String file) throws IOException {
    assertThat(rows(file))
        .satisfiesExactly(
            row -> assertThat(row).contains("warning:", "-columns \"shortCode="),
            row -> assertThat(row).isEqualTo("a -> http://t/ [domain=s.test]"));
  }

  @Test
  void aLinkThatMatchesItsSourceGivesTheDomain() throws IOException {
    assertThat(rows("source,target,link\n/a,http://t/,http://s.test/a\n"))
        .containsExactly("a -> http://t/ [domain=s.test]");
  }

  @ParameterizedTest
  @CsvSource({"Address,Final Address", "URL,Redirect URL"})
  void asksWhichColumnsOfACrawlersReportToRead(String from, String to) throws IOException {
    String file =
        "Source,%s,%s\nhttp://s.test/page,http://s.test/a,http://t/\n".formatted(from, to);
    String columns = "shortCode=%s,longUrl=%s".formatted(from, to);

    assertThat(rows(file)).singleElement().asString().contains("refused:", columns);
    assertThat(rows(file, columns)).containsExactly("a -> http://t/ [domain=s.test]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Source,File,URL | Spring sale,a,http://t/1 | Fall sale,b,http://t/2 | Source | 2=shortCode
          Source,File,URL | mail,a,http://t/1 | mail,b,http://t/2 | Source | 2=shortCode
          Short URL,Word,URL | ,a,http://t/1 | ,b,http://t/2 | Short URL | 1=unused,2=shortCode
          Code,Target,Page | a,Students,http://t/1 | b,Staff,http://t/2 | Target | 3=longUrl
          """)
  void namesAColumnWhoseValuesDoNotFit(
      String header, String first, String second, String column, String remedy) throws IOException {
    assertThat(rows(String.join("\n", header, first, second, "")).getFirst())
        .contains("warning:", '"' + column + '"', "-columns \"" + remedy);
  }

  @Test
  void escapesABarePercentSignOnlyForKutt() throws IOException {
    String row = "\na,http://t/5%-off%20now,0\n";

    assertThat(rows("address,target,visit_count" + row))
        .containsExactly("a -> http://t/5%25-off%20now");
    assertThat(rows("code,target,clicks" + row)).containsExactly("a -> http://t/5%-off%20now");
  }
}
