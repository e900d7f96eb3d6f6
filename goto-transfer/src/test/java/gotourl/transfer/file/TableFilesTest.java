package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.DateOrder;
import gotourl.transfer.model.RowText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests importing tables of links, both exported by products and maintained by hand. */
class TableFilesTest {

  @Test
  void importsTheCustomBackHalvesOfABitlyExport() throws IOException {
    assertThat(
            rows(
                """
                Link,Custom Link,Date Created,Title,Destination URL,,Engagements Max History (1/1/2025 - 1/1/2026),Status
                https://go.test/3xYz,https://go.test/menu,4/5/2026,"Menu, new",https://example.com/menu,,"1,204",Active
                https://go.test/4xYz,,4/6/2026,,https://example.com/four,,7,Archived
                """))
        .containsExactly(
            "line 2 menu -> https://example.com/menu [domain=go.test, title=Menu, new, visits=1204,"
                + " also=go.test/3xYz, created=2026-04-05T00:00:00Z]",
            "line 3 4xYz -> https://example.com/four [domain=go.test, visits=7,"
                + " created=2026-04-06T00:00:00Z]");
    assertThat(
            rows(
                """
                Bitlink,Custom Bitlink,Date Created,Title,Long URL,Clicks for all time,Clicks for date range,Status
                bit.ly/3xYz,"go.test/one,go.test/uno",05/06/2022,,https://example.com/1,31,2,Active
                """))
        .containsExactly(
            "line 1 warning: ignored columns: \"Clicks for date range\"",
            "line 2 one -> https://example.com/1 [domain=go.test, visits=31,"
                + " also=bit.ly/3xYz, also=go.test/uno, created=2022-05-06T00:00:00Z]");
  }

  @Test
  void keepsASecondCodeOnlyIfItDiffers() throws IOException {
    assertThat(
            rows(
                """
                Code,Bitlink,Custom Link,Long URL
                ,go.test/menu,go.test/menu,https://example.com/1
                ,,go.test/only,https://example.com/2
                a/b,,go.test/a/b,https://example.com/3
                3xYz,,go.test/sale,https://example.com/4
                """))
        .filteredOn(row -> row.contains("also="))
        .containsExactly(
            "line 5 sale -> https://example.com/4 [domain=go.test, also=go.test/3xYz]");
  }

  @Test
  void readsTheStatusesAndPatternsOfWordPressRedirection() throws IOException {
    assertThat(
            rows(
                """
                source,target,regex,code,type,hits,title,status
                "/a/b/",https://example.com/b,0,301,url,3,"B",active
                "/news/(.*)",https://example.com/$1,1,301,url,3,,active
                "/c",https://example.com/c,0,302,url,0,,disabled
                """))
        .containsExactly(
            "line 1 warning: ignored columns: \"type\"",
            "line 2 a/b -> https://example.com/b [title=B, visits=3, status=301]",
            "line 3 warning: source \"/news/(.*)\": the pattern matched anywhere in a path, but the link matches only at the start",
            "line 3 news -> https://example.com/ [visits=3, status=301]",
            "line 4 c -> https://example.com/c [enabled=false, status=302]");
  }

  @Test
  void inactiveLinksInTablesOfOtherServersAreImportedAsDisabled() throws IOException {
    assertThat(
            links(
                """
                id,address,banned,password,target,visit_count,created_at
                1,one,f,,https://example.com/1,3,2024-02-01 12:00:00+00
                2,two,t,,https://example.com/2,0,2024-02-01 12:00:00+00
                """))
        .as("Kutt")
        .containsExactly(
            "one -> https://example.com/1 [visits=3, created=2024-02-01T12:00:00Z]",
            "two -> https://example.com/2 [enabled=false, created=2024-02-01T12:00:00Z]");
    assertThat(
            links(
                """
                id,short_url,long_url,clicks,is_disabled
                1,one,https://example.com/1,3,0
                2,two,https://example.com/2,0,1
                """))
        .as("Polr")
        .containsExactly(
            "one -> https://example.com/1 [visits=3]",
            "two -> https://example.com/2 [enabled=false]");
    assertThat(
            links(
                """
                alias,tiny_url,url,tags,created_at,expires_at,deleted,archived
                one,https://tinyurl.com/one,https://example.com/1,"[""a"",""b""]",2024-02-01T12:00:00+00:00,,false,true
                """))
        .as("TinyURL")
        .containsExactly(
            "one -> https://example.com/1 [domain=tinyurl.com, tags=a+b,"
                + " created=2024-02-01T12:00:00Z]");
    assertThat(
            links(
                """
                id,url,slug,name,redirect_type,track_me
                1,https://example.com/1,out/one,One,cloak,1
                """))
        .as("Pretty Links")
        .containsExactly("out/one -> https://example.com/1 [title=One]");
    assertThat(
            links(
                "short_code,original_url,crawlable,forward_query\none,https://example.com/,f,t\n"))
        .as("Shlink")
        .containsExactly("one -> https://example.com/ [forwardsQuery=true]");
  }

  @Test
  void inactiveLinksCanBeSkipped() throws IOException {
    TableOptions skip = new TableOptions(Map.of(), Optional.empty(), TableOptions.Inactive.SKIP);

    assertThat(rows("code,url,status\na,http://a/,live\nb,http://b/,deleted\n", skip))
        .containsExactly(
            "line 2 a -> http://a/",
            "line 3 refused: code \"b\": the link was skipped because it is deleted");
  }

  @Test
  void tablesWithoutAHeaderAreRecognizedByTheirCells() throws IOException {
    assertThat(
            links(
                "https://example.com/1,one,First,2030-01-01,,me@example.com,301\nhttps://x.test,,\n"))
        .as("BL.INK")
        .satisfiesExactly(
            link ->
                assertThat(link)
                    .isEqualTo(
                        "one -> https://example.com/1 [note=First, until=2030-01-02T00:00:00Z,"
                            + " status=301]"),
            link -> assertThat(link).matches("[0-9A-Za-z]{9} -> https://x.test"));
    assertThat(links("https://example.com/1,one,12,0,\nhttps://example.com/2,two,0,1893456000,n\n"))
        .as("chhoto-url")
        .containsExactly(
            "one -> https://example.com/1 [visits=12]",
            "two -> https://example.com/2 [note=n, until=2030-01-01T00:00:00Z]");
    assertThat(links("one;https://example.com/1;First\ntwo;https://example.com/2\n"))
        .containsExactly(
            "one -> https://example.com/1 [title=First]", "two -> https://example.com/2");
  }

  @Test
  void aListOfUrlsGetsTheSameCodesEachTime() throws IOException {
    String list = "https://example.com/1\nhttps://example.com/2?a=1,2\n";
    List<String> links = links(list);

    assertThat(links)
        .satisfiesExactly(
            link -> assertThat(link).endsWith(" -> https://example.com/1"),
            link -> assertThat(link).endsWith(" -> https://example.com/2?a=1,2"));
    assertThat(links("URL\n" + list)).isEqualTo(links);
  }

  @Test
  void aHeaderlessTableWithLongRowsIsRecognizedByItsCompleteRows() throws IOException {
    String table = ("one;https://example.com/" + "x".repeat(6_000) + ";First\n").repeat(10);

    byte[] head = table.substring(0, CsvSource.LOOKAHEAD_BYTES).getBytes(UTF_8);
    assertThat(ImportFormat.of(head, head, TextOptions.DEFAULT)).contains(ImportFormat.CSV);
    assertThat(links(table)).hasSize(10);
  }

  @Test
  void handwrittenHeadersAreRecognizedEvenBelowATitle() throws IOException {
    for (String header :
        List.of(
            "Kurzlink;Ziel",
            "From;To",
            "Old URL;New URL",
            "Go Link;Destination URL",
            "Short;Long",
            "Code;Link",
            "Link;URL",
            "URL;Target",
            "Custom Alias;Landing page",
            "Name;Slug;Address")) {
      String row = header.startsWith("Name") ? "n;a;http://a/" : "a;http://a/";
      assertThat(links("My links;;\n;;\n" + header + "\n" + row + "\n"))
          .as(header)
          .singleElement()
          .asString()
          .startsWith("a -> http://a/");
    }
  }

  @Test
  void aCampaignSourceColumnIsNotMistakenForTheCode() throws IOException {
    assertThat(
            links(
                "Source,Medium,URL,Short URL\nmail,email,http://a/,bit.ly/x\nmail,email,http://b/,\n"))
        .containsExactly("x -> http://a/ [domain=bit.ly]", " -> http://b/");
    assertThat(rows("Source,Medium,URL\nmail,email,http://a/\n"))
        .singleElement()
        .asString()
        .contains("no column found for the code (or short URL);");
  }

  @Test
  void columnsCanBeNamedOrNumbered() throws IOException {
    String table = "Wort;Wohin;Titel\na;http://a/;T\n";

    assertThat(rows(table))
        .singleElement()
        .asString()
        .contains("line 1 has \"Wort\", \"Wohin\", \"Titel\"");
    for (String columns : List.of("code=Wort,url=wohin", "code=1,url=2")) {
      TableOptions named =
          new TableOptions(
              TableOptions.ofMapping(columns).columns(),
              Optional.empty(),
              TableOptions.Inactive.DISABLE);
      assertThat(rows(table, named)).as(columns).containsExactly("line 2 a -> http://a/ [title=T]");
      assertThat(rows("x;a;http://a/\n", named)).as(columns + " of others").hasSize(1);
    }
    TableOptions numbered =
        new TableOptions(
            TableOptions.ofMapping("code=3, url=1").columns(),
            Optional.empty(),
            TableOptions.Inactive.DISABLE);
    assertThat(rows("http://a/,T,a\n", numbered)).containsExactly("line 1 a -> http://a/");
  }

  @Test
  void anInvalidColumnMappingIsRefused() {
    for (String list : List.of("code", "code=", "=Alias", "colour=Red", "code=A,shortCode=B")) {
      assertThatThrownBy(() -> TableOptions.ofMapping(list))
          .as(list)
          .isInstanceOf(IllegalArgumentException.class);
    }
    assertThat(TableOptions.ofMapping("code=Name, short,url=To").columns())
        .containsExactly(Map.entry("shortCode", "Name, short"), Map.entry("longUrl", "To"));
  }

  @Test
  void oneUnambiguousDateDeterminesTheDateOrder() throws IOException {
    assertThat(
            links("code,url,created,expires\na,u,1/2/2024,\nb,u,,3/4/2030\nc,u,5/31/2024 14:05,\n"))
        .containsExactly(
            "a -> u [created=2024-01-02T00:00:00Z]",
            "b -> u [until=2030-03-05T00:00:00Z]",
            "c -> u [created=2024-05-31T14:05:00Z]");
  }

  @Test
  void rowsBufferedUntilTheDateOrderIsKnownAreUnchanged() throws IOException {
    String table =
        "code,url,created\n"
            + "a,u,1/2/2024\n".repeat(30)
            + "ä😀,u,3/4/2024\n\"b\"x,u,\nc,u,1/31/2024\nd,u,\n";

    assertThat(rows(table))
        .hasSize(34)
        .endsWith(
            "line 32 ä😀 -> u [created=2024-03-04T00:00:00Z]",
            "line 33 refused: unexpected text after the closing quote of a cell",
            "line 34 c -> u [created=2024-01-31T00:00:00Z]",
            "line 35 d -> u");
  }

  @Test
  void ambiguousDatesRequireTheDatesFlag() throws IOException {
    String table = "code,url,created\na,u,2024-02-01\nb,u,1/2/2024\nc,u,3/3/2024\n";

    assertThatThrownBy(() -> rows(table))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("line 3: the date \"1/2/2024\" is ambiguous")
        .hasMessageContainingAll("-dates dmy", "-dates mdy");
    TableOptions german =
        new TableOptions(Map.of(), Optional.of(DateOrder.DMY), TableOptions.Inactive.DISABLE);
    assertThat(rows(table, german)).contains("line 3 b -> u [created=2024-02-01T00:00:00Z]");
  }

  @Test
  void invisibleCharactersAroundACellAreTrimmed() throws IOException {
    assertThat(
            links("\u200Bcode,url\u00A0\n\u00A0a,http://a/\u200B\nb\u2060,\uFEFFhttp://b/\u3000\n"))
        .containsExactly("a -> http://a/", "b -> http://b/");
  }

  @Test
  void aShortUrlInTheCodeColumnIsReducedToItsCode() throws IOException {
    assertThat(
            links(
                "code,url\nbit.ly/one,http://1/\nhttps://s.test/two,http://2/\nv1.2/x,http://3/\n"))
        .containsExactly(
            "one -> http://1/ [domain=bit.ly]",
            "two -> http://2/ [domain=s.test]",
            "v1.2/x -> http://3/");
  }

  @Test
  void tagsMayBeArrays() throws IOException {
    assertThat(
            links(
                """
                code,url,tags
                a,u,"[""one"",""tw\\u00f6""]"
                b,u,"['one', 'two']"
                c,u,[]
                d,u,"{one,""two words""}"
                """))
        .containsExactly(
            "a -> u [tags=one+twö]",
            "b -> u [tags=one+two]",
            "c -> u",
            "d -> u [tags=one+two words]");
  }

  /** Returns the rows without warnings and line numbers. */
  private static List<String> links(String table) throws IOException {
    return rows(table).stream()
        .filter(row -> !row.contains(" warning: "))
        .map(row -> row.replaceFirst("^line \\d+ ", ""))
        .toList();
  }

  private static List<String> rows(String table) throws IOException {
    return rows(table, TableOptions.DEFAULT);
  }

  private static List<String> rows(String table, TableOptions options) throws IOException {
    return RowText.of(
        new CsvSource(
            new ByteArrayInputStream(table.getBytes(UTF_8)),
            new TextOptions(Optional.empty(), ZoneOffset.UTC, options)));
  }
}
