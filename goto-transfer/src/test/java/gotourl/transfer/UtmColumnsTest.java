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
          http://t/?UTM_Source=a  | mail       | http://t/?UTM_Source=a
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
  void aCampaignUrlKeepsItsOwnParameters() throws IOException {
    String file = "code,url,Tagged,A,B\na,http://t/,http://t/?utm_source=x,y,mail\n";

    assertThat(load(file, "4=utm_source,5=utm_medium").redirects())
        .containsExactly("a http://t/?utm_source=x&utm_medium=mail");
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

  @Test
  void anUnusedColumnIsOnlyReported() throws IOException {
    ImportServer server = load("code,url,UTM Source,utm_id,utm_term\na,http://t/,mail,7,\n", "");

    assertThat(server.redirects()).containsExactly("a http://t/");
    assertThat(server.reported("ignored-utm")).containsExactly(List.of("UTM Source", "utm_id"));
  }

  @ParameterizedTest
  @CsvSource({
    "http://t/?utm_source=mail, ''",
    "http://t/, 3=ignore",
    "http://t/, ignore=utm_source",
    "http://t/, 3=tags"
  })
  void aColumnThatLosesNothingGetsNoWarning(String url, String columns) {
    assertThat(load("code,url,utm_source\na," + url + ",mail\n", columns).reported("ignored-utm"))
        .isEmpty();
  }
}
