package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.transfer.file.table.OwnUrls;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.file.table.TableOptions.Inactive;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Row;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Everything in a file is either imported or reported. */
class UnreadDataTest {

  private static final String LINKS = "'data':[{'slug':'a','url':'https://z.test/a'}]";
  private static final String PARTIAL = "part of a longer list";

  private static List<String> rows(String json) throws IOException {
    return AnyFile.rows(json.replace('\'', '"'));
  }

  @Test
  void eachObjectUsesItsOwnNames() throws IOException {
    assertThat(
            rows(
                """
                [{'slug':'a','url':'https://z.test/a','comment':'c','expiration':1896048000},
                 {'code':'b','target':'https://z.test/b','description':'d','expiresAt':1893456000},
                 {'key':'c','link':'https://z.test/c','description':null,'comment':'e'}]
                """))
        .containsExactly(
            "line 1 a -> https://z.test/a [note=c, until=2030-01-31T00:00:00Z]",
            "line 2 b -> https://z.test/b [note=d, until=2030-01-01T00:00:00Z]",
            "line 3 c -> https://z.test/c [note=e]");
  }

  @Test
  void reportsANameThatLosesWithinOneObject() throws IOException {
    assertThat(
            rows(
                """
                - {slug: a, url: 'https://z.test/a', comment: c}
                - {slug: b, url: 'https://z.test/b', comment: c, description: d}
                """))
        .containsExactly(
            "line 1 a -> https://z.test/a [note=c]",
            "line 2 b -> https://z.test/b [note=d]",
            "line 1 warning: ignored columns: \"comment\"");
  }

  @Test
  void warnsOfFurtherPages() throws IOException {
    for (String sign :
        List.of(
            "'list_complete':false",
            "'cursor':'x'",
            "'total':291",
            "'totalPage':5",
            "'nextPageId':'x'",
            "'pagination':{'next_id':7}",
            "'has_more':true",
            "'count':1,'nextPageToken':'x'",
            "'pagination':{'pagesCount':2}",
            "'pagination':{'search_after':'x'}",
            "'paging':{'next':{'href':'/p/2'}}",
            "'stats':{'total_links':'2'}")) {
      for (String page : List.of(sign + "," + LINKS, LINKS + "," + sign)) {
        assertThat(rows("{" + page + "}")).as(page).hasSize(2).last().asString().contains(PARTIAL);
      }
    }
    assertThat(rows("{'links':[{'shortCode':'a','longUrl':'https://z.test'}],'next':'x'}"))
        .anyMatch(row -> row.contains(PARTIAL));
    assertThat(rows(("{" + LINKS + ",'cursor':'x'}\n").repeat(2)))
        .anyMatch(row -> row.contains(PARTIAL));
  }

  @Test
  void aCompleteListGetsNoWarning() throws IOException {
    for (String file :
        List.of(
            "{@,'total':1,'next':null,'cursor':'','total_clicks':9,'visits':{'total':9}}",
            "{@,'total':1,'cursor':'x','domains':[{'name':'x','count':40}]}",
            "{@,'endCursor':'x','hasNextPage':false}",
            "{@,'nextId':3,'meta':{'next_id':3,'nextNumber':3}}",
            "{@,'paging':{'cursor':'x'}}\n{@}\n",
            "{\n@,'list_complete':false}{\n@,'list_complete':true}",
            "[{'total':2,'pages':2,'next':'x',@},{'total':2,'pages':2,'next':'',@}]")) {
      assertThat(rows(file.replace("@", LINKS))).as(file).allMatch(row -> row.contains(" -> "));
    }
  }

  @Test
  void warnsOnceOfEachIgnoredFieldThatCouldChangeARedirect() throws IOException {
    assertThat(
            rows(
                """
                [{'slug':'a','url':'https://z.test/a','apple':'itms://x','cloaking':false,
                  'geo':{'DE':'https://z.test/de','FR':'https://z.test/fr'},
                  'copy':'https://z.test/a','references':{'group':'https://api.test/g'},
                  'shortURL':'http://s.test/a','secureShortURL':'https://s.test/a'},
                 {'slug':'b','url':'https://z.test/b','apple':'https://apps.test/b','cloaking':true,
                  'variants':[{'name':'x','to':{'url':'https://z.test/x'}}]}]
                """))
        .filteredOn(row -> row.contains("may redirect differently"))
        .map(row -> row.replaceAll(".*warning: | may .* field|\"| is not.*", ""))
        .containsExactly("2 links apple", "1 link geo", "1 link cloaking", "1 link variants");
    assertThat(rows("code,url,Phone\na,https://z.test/a,https://z.test/m\n"))
        .anyMatch(row -> row.contains("1 link may redirect differently"));
  }

  @Test
  void unknownCheckboxesShareOneWarningAndAreNotCounted() throws IOException {
    String sheet =
        "code,url,Approved,Sent,Members only\na,http://t/,TRUE,no,\nb,http://t/,TRUE,,yes\n";

    assertThat(RuleRows.read(ImportFormat.CSV, sheet))
        .noneMatch(Row.Changed.class::isInstance)
        .filteredOn(Row.Warning.class::isInstance)
        .map(row -> ((Row.Warning) row).diagnostic())
        .map(each -> each.code().word() + " " + each.values())
        .containsExactly(
            "ignored-columns [Approved, Sent, Members only]",
            "ignored-flags [Approved, Members only]");
  }

  @Test
  void aListWithUrlsIsNotACheckbox() throws IOException {
    for (String list :
        List.of(
            "{'on':true,'to':'http://t/b'}",
            "{'to':'http://t/a'},{'to':'http://t/b'}",
            "{'on':true,'name':'http://t/b'}")) {
      assertThat(rows("[{'slug':'a','url':'http://t/a','split':[" + list + "]}]"))
          .as(list)
          .anyMatch(row -> row.contains("1 link may redirect differently"));
    }
  }

  @Test
  void aSheetCanSayYesInOtherWays() throws IOException {
    assertThat(rows("code,url,cloaking,ios\na,https://z.test/a,yes,apps.test/a\n"))
        .filteredOn(row -> row.contains("may redirect differently"))
        .hasSize(2);
  }

  @Test
  void neitherAVariantNorTheShortUrlBecomesTheTarget() throws IOException {
    assertThat(
            rows(
                """
                [{'slug':'a','url':'https://z.test/a','testVariants':[{'url':'https://z.test/a?v=2'}]},
                 {'slug':'b','url':'','link':'https://s.test/b'}]
                """))
        .filteredOn(row -> row.contains(" -> "))
        .containsExactly("line 1 a -> https://z.test/a", "line 2 b ->  [domain=s.test]");
  }

  @Test
  void readsTheSettingsOfSink() throws IOException {
    assertThat(rows("[{'slug':'a','url':'https://z.test','unsafe':true,'redirectWithQuery':true}]"))
        .singleElement()
        .asString()
        .contains("enabled=false", "=true");
  }

  @Test
  void aListCanBeMapped() throws IOException {
    TextOptions options =
        new TextOptions(
            Optional.empty(),
            ZoneOffset.UTC,
            new TableOptions(
                TableOptions.ofMapping("aliases=also").columns(), Optional.empty(), Inactive.AUTO),
            TextOptions.DEFAULT.site(),
            false,
            OwnUrls.NONE);
    String json = "[{\"slug\":\"a\",\"url\":\"https://z.test\",\"also\":[\"b\",\"c\"]}]";

    assertThat(AnyFile.rows(json.getBytes(UTF_8), options))
        .containsExactly("line 1 a -> https://z.test [also=/b, also=/c]");
  }
}
