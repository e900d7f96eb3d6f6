package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.url.UrlTemplate;
import gotourl.support.Xlsx;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UtmColumnsTest {
  private static ImportServer load(String file, String columns) {
    return new ImportServer()
        .load(
            file.getBytes(UTF_8),
            ImportServer.options(Map.of("columns", columns, "site", "http://site.test")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http://t/               | mail       | http://t/?utm_source=mail
          http://t/?              | mail       | http://t/?utm_source=mail
          http://t/?a=1#b?c       | mail       | http://t/?a=1&utm_source=mail#b?c
          http://t/#b?c           | mail       | http://t/?utm_source=mail#b?c
          http://t/               | 5% ä&b+#   | http://t/?utm_source=5%25%20%C3%A4%26b%2B%23
          http://t/               | none       | http://t/?utm_source=none
          http://t/               | ''         | http://t/
          http://t/               | n/a        | http://t/
          http://t/               | NULL       | http://t/
          http://t/               | null       | http://t/
          http://t/               | '#SALE'    | http://t/?utm_source=%23SALE
          http://t/               | Room:502   | http://t/?utm_source=Room%3A502
          http://t/?UTM_Source=a  | mail       | http://t/?utm_source=mail
          http://t/?utm_source&b  | mail       | http://t/?utm_source=mail&b
          http://t/?utm_source=#b | mail       | http://t/?utm_source=mail#b
          http://t/?utm_source=a  | ''         | http://t/?utm_source=a
          http://t/?utm_source=a+b| a b        | http://t/?utm_source=a+b
          http://t/?utm_source=a&b=1&utm_source=c | mail | http://t/?utm_source=mail&b=1
          http://t/?xutm_source=a | mail       | http://t/?xutm_source=a&utm_source=mail
          /sale                   | mail       | http://site.test/sale?utm_source=mail
          """)
  void aChosenColumnIsAddedToTheTarget(String url, String cell, String target) throws IOException {
    assertThat(load("code,url,Quelle\na," + url + "," + cell + "\n", "3=utm_source").redirects())
        .containsExactly("a " + target);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mailto:a@t.test", "tel:123"})
  void aTargetThatIsNotAPageGetsNoParameters(String url) {
    ImportServer server = load("code,url,Quelle\na," + url + ",mail\n", "3=utm_source");

    assertThat(server.reported("invalid-url")).containsExactly(List.of(url));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,url,Quelle\na,http://t/,mail\n",
        "[{\"code\": \"a\", \"url\": \"http://t/\", \"Quelle\": \"mail\"}]",
        "{\"a\": {\"url\": \"http://t/\", \"Quelle\": \"mail\"}}",
        "INSERT INTO links (code,url,Quelle) VALUES ('a','http://t/','mail');"
      })
  void everySpellingWorksInEveryTableAndIsReproduced(String file) throws IOException {
    for (String columns : List.of("utm_source=Quelle", "utmSource=Quelle", "3=utmSource")) {
      String printed = ColumnReadingTest.read(file.getBytes(UTF_8), columns).mapping();

      assertThat(load(file, columns).redirects()).containsExactly("a http://t/?utm_source=mail");
      assertThat(load(file, printed).redirects()).containsExactly("a http://t/?utm_source=mail");
    }
  }

  @Test
  void aWorkbooksNumberIsAddedAsItIsShown() throws IOException {
    byte[] file =
        new Xlsx()
            .sheet("A", new Object[] {"code", "url", "Jahr"}, new Object[] {"a", "http://t/", 2026})
            .bytes();

    assertThat(new ImportServer().load(file, ImportServer.columns("3=utm_campaign")).redirects())
        .containsExactly("a http://t/?utm_campaign=2026");
  }

  @Test
  void rowsWithOnePageGetTheirOwnCodesOnce() throws IOException {
    String file = "Page,Source,Medium\nhttp://t/,a,mail\nhttp://t/,b,mail\n";
    String columns = "url=Page,utm_medium=Medium,utm_source=Source";
    ImportServer server = load(file, columns);
    List<String> first = server.redirects();

    assertThat(first)
        .hasSize(2)
        .isEqualTo(
            load(
                    "url\nhttp://t/?utm_source=a&utm_medium=mail\nhttp://t/?utm_source=b&utm_medium=mail\n",
                    "")
                .redirects());
    assertThat(server.load(file.getBytes(UTF_8), ImportServer.columns(columns)).redirects())
        .isEqualTo(first);
  }

  @Test
  void aTrafficSourceDoesNotBecomeTheCode() throws IOException {
    assertThat(load("url,Source,Medium\nhttp://t/,a,mail\n", "utm_medium=Medium").contents())
        .hasSize(1)
        .doesNotContainKey("a");
    assertThat(load("url,Source,Kanal\nhttp://t/,a,mail\n", "utm_medium=Kanal").contents())
        .containsOnlyKeys("a");
  }

  @Test
  void aChosenColumnWinsOverACampaignUrl() throws IOException {
    String file = "code,url,Tagged,A,B\na,http://t/,http://t/?utm_source=x,y,mail\n";

    assertThat(load(file, "4=utm_source,5=utm_medium").redirects())
        .containsExactly("a http://t/?utm_source=y&utm_medium=mail");
    assertThat(load(file.replace(",y,", ",x,"), "url=url,utm_source=A").reported("ignored-setting"))
        .isEmpty();
  }

  @Test
  void aPatternKeepsItsPlaceholders() throws IOException {
    ImportServer links =
        load(
            "source,target,Q\n/a/*,http://t/a/*,mail\n/b/:id,http://t/b/:id/c,mail\n",
            "3=utm_term");

    assertThat(links.content("a").target()).isEqualTo("http://t/a/?utm_term=mail");
    assertThat(links.content("a").settings().extraPath()).isEqualTo(ExtraPath.APPEND);
    assertThat(links.content("b").target()).isEqualTo("http://t/b/?utm_term=mail");
    assertThat(links.content("b").settings().template())
        .contains(UrlTemplate.of("http://t/b/{1}/c?utm_term=mail"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#N/A",
        "#NV",
        "#REF!",
        "#WERT!",
        "#NAME?",
        "#DIV/0!",
        "#¡VALOR!",
        "#¿NOMBRE?",
        "#Н/Д",
        "#ЗНАЧ!",
        "#N/DISP",
        "#YOK",
        "#HIÁNYZIK",
        "#NENÍ_K_DISPOZICI",
        "Err:502",
        "#####"
      })
  void aSpreadsheetsErrorChangesNothing(String error) throws IOException {
    String file =
        "code,url,utm_source\na,http://t/,%s\nb,http://t/?utm_source=x,%1$s\n".formatted(error);

    for (String columns : List.of("", "3=utmSource")) {
      assertThat(load(file, columns).redirects())
          .containsExactly("a http://t/", "b http://t/?utm_source=x");
    }
  }

  @Test
  void aWorkbooksErrorChangesNothing() throws IOException {
    byte[] file =
        new Xlsx()
            .sheet(
                "A",
                new Object[] {"code", "url", "utm_source"},
                new Object[] {"a", "http://t/", new Xlsx.Raw("t=\"e\"", "<v>#N/A</v>")})
            .bytes();

    for (String columns : List.of("", "3=utmSource")) {
      assertThat(new ImportServer().load(file, ImportServer.columns(columns)).redirects())
          .containsExactly("a http://t/");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,url, UTM_Medium ,utm_source\na,http://t/,mail,news\n",
        "code,url,UTM Source,utmMedium\na,http://t/,news,mail\n",
        "- {code: a, url: 'http://t/', utm_source: news, utm_medium: mail}",
        "INSERT INTO links (code,url,utm_source,utm_medium) VALUES ('a','http://t/','news','mail');"
      })
  void aColumnWithAParametersNameIsUsedByDefault(String file) throws IOException {
    ImportServer server = load(file, "");

    assertThat(server.redirects()).containsExactly("a http://t/?utm_source=news&utm_medium=mail");
    assertThat(server.reported("ignored-columns")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "?utm_content=banner, ?utm_content=banner&utm_source=y%20z&utm_medium=m",
    "?UTM_Source=y+z, ?UTM_Source=y+z&utm_medium=m",
    "?utm_source=&a=1, ?utm_source=y%20z&a=1&utm_medium=m",
    "#/b?utm_source=y%20z, ?utm_medium=m#/b?utm_source=y%20z"
  })
  void aDefaultColumnFillsAParameterThatTheUrlLacks(String tags, String filled) throws IOException {
    ImportServer server =
        load("code,url,utm_source,utm_medium\na,http://t/" + tags + ",y z,m\n", "");

    assertThat(server.redirects()).containsExactly("a http://t/" + filled);
    assertThat(server.reported("utm-conflict")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"?utm_medium=x", "?a=1&UTM_Medium=Z", "#/b?utm_medium=x"})
  void aDefaultColumnThatContradictsTheUrlLeavesItWhole(String tags) throws IOException {
    ImportServer server = load("code,url,utm_source,utm_medium\na,http://t/" + tags + ",y,z\n", "");

    assertThat(server.redirects()).containsExactly("a http://t/" + tags);
    assertThat(server.reported("utm-conflict")).containsExactly(List.of("utm_medium", "z"));
  }

  @Test
  void anIdAloneIsUsedOnlyIfItIsChosen() throws IOException {
    String file = "code,url,utm_id,utm_source\na,http://t/,7,mail\nb,http://t/,8,\n";

    assertThat(load(file, "").redirects())
        .containsExactly("a http://t/?utm_source=mail&utm_id=7", "b http://t/");
    assertThat(load(file, "3=utmId").redirects()).contains("b http://t/?utm_id=8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                | utm_source=s&utm_medium=m | utm_source=x
          5=title           | utm_source=s&utm_medium=m | utm_source=x
          3=utmSource       | utm_source=s&utm_medium=m | utm_source=s&utm_medium=m
          utm_medium=4      | utm_source=s&utm_medium=m | utm_source=x&utm_medium=m
          5=utmSource       | utm_source=q&utm_medium=m | utm_source=q&utm_medium=m
          utm_source=Quelle | utm_source=q&utm_medium=m | utm_source=q&utm_medium=m
          3=unused          | utm_medium=m              | utm_source=x&utm_medium=m
          4=tags            | utm_source=s              | utm_source=x
          """)
  void thePrintedMappingRepeatsDefaultAndChosenColumns(String columns, String plain, String tagged)
      throws IOException {
    String table =
        "code,url,utm_source,utm_medium,Quelle\na,http://t/,s,m,q\nb,http://t/?utm_source=x,s,m,q\n";
    String objects =
        """
        - {code: a, url: 'http://t/', utm_source: s, utm_medium: m, Quelle: q}
        - {code: b, url: 'http://t/?utm_source=x', utm_source: s, utm_medium: m, Quelle: q}
        """;
    for (String file : List.of(table, objects)) {
      ColumnReadingTest.Result first = ColumnReadingTest.read(file.getBytes(UTF_8), columns);

      assertThat(first.fields()).containsAnyOf("utmSource", "utmMedium");
      assertThat(ColumnReadingTest.read(file.getBytes(UTF_8), first.mapping())).isEqualTo(first);
      assertThat(load(file, first.mapping()).redirects())
          .containsExactly("a http://t/?" + plain, "b http://t/?" + tagged);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1=longUrl,ignore=utm_medium", "url=url,ignore=3", "1=longUrl,3=ignore"})
  void anIgnoredColumnChangesNeitherTheTargetNorItsCode(String columns) throws IOException {
    ImportServer server = load("url,Source,utm_medium\nhttp://t/,news,mail\n", columns);

    assertThat(server.redirects()).isEqualTo(load("url\nhttp://t/\n", "").redirects()).hasSize(1);
    assertThat(server.reported("ignored-columns")).containsExactly(List.of("Source"));
  }

  @Test
  void aColumnOfCampaignUrlsCanHaveAParametersName() throws IOException {
    String file = "code,url,utm_campaign\na,http://t/,http://t/?utm_campaign=x\n";

    assertThat(load(file, "").redirects()).containsExactly("a http://t/?utm_campaign=x");
    assertThat(load(file, "").reported("utm-conflict")).isEmpty();
    assertThat(load(file, "ignore=utm_campaign").redirects()).containsExactly("a http://t/");
  }
}
