package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import gotourl.support.Xlsx;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which of the URLs in a row becomes its target, and when the user has to choose. */
class TargetReadingTest {
  private static final List<String> SEPARATORS = List.of(",", ";", "|", "\t");

  /** More rows than an import holds back in memory. */
  private static final String MANY_ROWS =
      IntStream.range(0, 3000)
          .mapToObj(i -> "n" + i + ",http://t/" + "x".repeat(1500) + "\n")
          .collect(joining());

  @ParameterizedTest
  @ValueSource(strings = {"?admin=SECRET", "?lang=fr&w=80", "?edit", "?next=utm_source"})
  void aColumnWithOtherParametersIsOnlyReported(String query) throws IOException {
    String file = "code,url,Other\na,http://t/,http://t/" + query + "\n";
    ImportServer server = ImportServer.with(file);

    assertThat(server.redirects()).containsExactly("a http://t/");
    assertThat(server.reported("ignored-setting")).containsExactly(List.of("Other", "1"));
    assertThat(redirects(file.getBytes(UTF_8), "prefer=other"))
        .containsExactly("a http://t/" + query);
  }

  @ParameterizedTest
  @ValueSource(strings = {"&utm_source=a", "&UTM_Source=a&", "&mtm_campaign=a&pk_kwd="})
  void aColumnWithCampaignParametersIsTheTarget(String tags) throws IOException {
    String file = "code,url,Admin,Tagged\na,PAGE,PAGE&key=SECRET,PAGE" + tags + "\n";

    assertThat(ImportServer.with(file.replace("PAGE", "http://t/?id=1")).redirects())
        .containsExactly("a http://t/?id=1" + tags);
  }

  @ParameterizedTest
  @CsvSource({
    "'', ?utm_source=b#pricing",
    "'', ?utm_source=b#/plans/team",
    "'', ?utm_source=b#:~:text=Pricing",
    "'', #pricing?utm_source=b",
    "#pricing, ?utm_source=b#pricing"
  })
  void aCampaignUrlCanHaveAnAnchor(String plain, String tagged) throws IOException {
    String file =
        "code,url,Tagged\na,http://t/,http://t/?utm_source=a\nb,http://t/%s,http://t/%s\n"
            .formatted(plain, tagged);

    assertThat(ImportServer.with(file).redirects())
        .containsExactly("a http://t/?utm_source=a", "b http://t/" + tagged);
  }

  @Test
  void anIgnoredColumnWithAnAnchorLeavesTheOtherCampaignUrl() throws IOException {
    String file = "code,url,A,B\na,http://t/,http://t/?utm_id=1,http://t/?utm_id=2#top\n";

    assertThat(redirects(file.getBytes(UTF_8), "4=ignore")).containsExactly("a http://t/?utm_id=1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Stary,target,code\n/a,http://t/,301\n/b,http://u/,302\n",
        "code,Stary,url\n301,http://s.test/a,http://t/\n302,http://s.test/b,http://u/\n",
        "- {stary: /a, to: 'http://t/', code: 301}\n- {stary: /b, to: 'http://u/', code: 302}\n"
      })
  void statusesAsCodesBesideUnusedPathsAreAmbiguous(String file) throws IOException {
    assertThat(readings(file.getBytes(UTF_8), ""))
        .containsExactly(
            List.of("a http://t/", "b http://u/"), List.of("301 http://t/", "302 http://u/"));
  }

  @Test
  void aListWithSomeOtherStatusesIsAmbiguousToo() throws IOException {
    String file = "Stary,target,code\n/a,http://t/,301\n/b,http://u/,\n/c,http://v/,410\n";

    assertThat(readings(file.getBytes(UTF_8), "").getFirst())
        .containsExactly("a http://t/", "b http://u/");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,url,Floor\n301,http://t/,third\n302,http://u/,third\n",
        "shortCode,url,Photo\n301,http://t/,/a.png\n302,http://u/,/b.png\n",
        "code,url,Photo\n301,http://t/,/a.png\n303a,http://u/,/b.png\n"
      })
  void roomNumbersStayCodes(String file) throws IOException {
    assertThat(ImportServer.with(file).redirects()).hasSize(2).contains("301 http://t/");
  }

  @Test
  void anAnchorAloneIsNoCampaign() throws IOException {
    String file = "code,url,Other\na,PAGE,PAGE&utm_id=1\nb,PAGE,PAGE#SECRET\n";

    assertThat(ImportServer.with(file.replace("PAGE", "http://t/?id=1")).redirects())
        .containsExactly("a http://t/?id=1&utm_id=1", "b http://t/?id=1");
  }

  @ParameterizedTest
  @CsvSource({
    "?utm_source=a, ?utm_source=b, ''",
    "?utm_source=a, ?utm_source=a&utm_id=1, ?utm_source=a&utm_id=1",
    "?utm_source=a b, ?utm_source=a%20b, ?utm_source=a%20b"
  })
  void ofTwoCampaignUrlsOnlyOneWithAllParametersWins(String one, String other, String saved)
      throws IOException {
    String file =
        "code,url,A,B\na,http://t/,http://t/%1$s,http://t/%2$s\nb,http://t/,http://t/%2$s,http://t/%1$s\n"
            .formatted(one, other);

    assertThat(ImportServer.with(file).redirects())
        .containsExactly("a http://t/" + saved, "b http://t/" + saved);
  }

  @ParameterizedTest
  @CsvSource({
    "?key=SECRET&utm_id=1, ''",
    "?utm_id=1;key=SECRET, ''",
    "?utm_id=1#key=SECRET, ''",
    "?utm_id=1#key%3DSECRET, ''",
    "?utm_id=1#SECRET&utm_x=1, ''",
    "?utm_id=1&edit#SECRET, ''",
    "?utm_id=1, ?edit#SECRET",
    "?key=SECRET, ?utm_id=1",
    "?utm_id=1, ?SECRET"
  })
  void aColumnWithBothKindsOfParametersHasTwoReadings(String one, String other) throws IOException {
    String file =
        "link,long_url,Other\ns.test/a,http://t/,http://t/%s\ns.test/b,http://t/,http://t/%s\ns.test/c,http://t/,\n"
            .formatted(one, other);

    assertThat(readings(file.getBytes(UTF_8), ""))
        .containsExactly(
            List.of("a http://t/", "b http://t/", "c http://t/"),
            List.of("a http://t/" + one, "b http://t/" + other, "c http://t/"));
  }

  @Test
  void theReadingsKeepTheUsersMappingInEveryFormat() throws IOException {
    String url = "http://t/?key=SECRET&utm_id=1";
    Object[] names = {"Word", "url", "Other"};
    Object[] cells = {"a", "http://t/", new Xlsx.Linked("Open", url)};
    for (byte[] file :
        List.of(
            new Xlsx().sheet("Links", names, cells).bytes(),
            ("Word;url;a,b=c\na;http://t/;" + url).getBytes(UTF_8),
            ("- Word: a\n  url: http://t/\n  other: " + url).getBytes(UTF_8))) {
      assertThat(readings(file, "code=Word"))
          .containsExactly(List.of("a http://t/"), List.of("a " + url));
    }
  }

  @Test
  void theReadingsKeepALongMapping() throws IOException {
    String mapping = IntStream.range(4, 40).mapToObj(i -> i + "=ignore").collect(joining(","));
    String url = "http://t/?key=SECRET&utm_id=1";

    assertThat(readings(("code,url,Other\na,http://t/," + url).getBytes(UTF_8), mapping))
        .containsExactly(List.of("a http://t/"), List.of("a " + url));
  }

  @Test
  void theLastRowOfALargeFileStopsItBeforeAnythingIsSaved() throws IOException {
    String file =
        "code,url,Tagged,created\na,http://t/,http://t/?utm_id=1,1/2/2024\n"
            + MANY_ROWS
            + "y,http://t/,,13/2/2024\nz,http://t/,http://t/?utm_id=2";
    ImportServer server = ImportServer.with(file);

    assertThat(server.redirects()).endsWith("y http://t/", "z http://t/?utm_id=2");
    assertThat(server.reported("")).hasSize(3003);
    assertThat(readings((file + "&key=SECRET").getBytes(UTF_8), "")).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "https://old.example/a.php, https://www.new.example/b",
    "https://old.example/a.php, https://en.new.example/b",
    "https://old.example/a.php, https://m.new.example/b",
    "https://old.example/a.php, https://www.brand.example/b"
  })
  void theFirstUrlIsTheSourceEvenIfTheSecondIsTidier(String first, String second)
      throws IOException {
    for (String separator : SEPARATORS) {
      ImportServer server = ImportServer.with(pairs(first, separator, second));

      assertThat(server.redirects()).containsExactly("a.php " + second);
      assertThat(server.reported("target-column")).containsExactly(List.of("2"));
      // Tabs make it a _redirects file.
      assertThat(server.links().getFirst().settings().forwardsQuery())
          .isEqualTo(separator.equals("\t"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://Brand.example/b", "https://tinyurl.com/b", "http://bit.ly/b"})
  void aKnownHostMakesATidierSecondUrlTheSource(String second) throws IOException {
    for (String separator : SEPARATORS) {
      assertThat(
              ImportServer.with(pairs("https://site.example/x/y", separator, second)).redirects())
          .containsExactly("b https://site.example/x/y");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://go.site.example/a", "https://brand.example/a"})
  void aShortUrlCanRedirectToAShorteningService(String first) throws IOException {
    for (String separator : SEPARATORS) {
      assertThat(ImportServer.with(first + separator + "https://bit.ly/b\n").redirects())
          .containsExactly("a https://bit.ly/b");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop.one.test", "two.test"})
  void pagesOfSeveralHostsBesideOneHostHaveTwoReadings(String other) throws IOException {
    String file = "https://www.one.test/d/1,HOST/a\nhttps://" + other + "/d/2,HOST/b\n";

    assertThat(readings(file.replace("HOST", "https://mybrand.test").getBytes(UTF_8), ""))
        .containsExactly(
            List.of("d/1 https://mybrand.test/a", "d/2 https://mybrand.test/b"),
            List.of("a https://www.one.test/d/1", "b https://" + other + "/d/2"));
    assertThat(ImportServer.with(file.replace("HOST", "https://www.new.test")).redirects())
        .startsWith("d/1 https://www.new.test/a");
  }

  @Test
  void aWildcardStatesWhichUrlIsTheSource() throws IOException {
    assertThat(
            ImportServer.with(pairs("https://old.test/blog/*", "\t", "https://new.de/:splat"))
                .contents())
        .containsOnlyKeys("blog");
  }

  @Test
  void aMappingByNumberPrefersCommas() throws IOException {
    assertThat(redirects("http://t/,a,w|x|y|z\n".getBytes(UTF_8), "url=1,code=2,tags=3,title=4"))
        .containsExactly("a http://t/");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'a':{'url':'http://t/p','admin':'http://t/p?key=SECRET'}}",
        "{'shortUrl':'http://s.test/a','longUrl':'http://t/p','admin':'http://t/p?SECRET'}"
      })
  void aLongerUrlDoesNotTurnASingleLinkIntoAMap(String json) throws IOException {
    assertThat(ImportServer.with(json.replace('\'', '"')).redirects())
        .containsExactly("a http://t/p");
  }

  @Test
  void theReadingsOfPairsKeepTheirSeparator() throws IOException {
    assertThat(
            readings("https://site.example/x/1,2\thttps://go.site.example/b\n".getBytes(UTF_8), ""))
        .containsExactly(
            List.of("x/1,2 https://go.site.example/b"), List.of("b https://site.example/x/1,2"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"go.site.example", "links.site.example", "s.site.example", "sit.ex", "go"})
  void aSecondUrlOnAnUnknownShortDomainHasTwoReadings(String host) throws IOException {
    for (String separator : SEPARATORS) {
      String file = pairs("https://site.example/x/y", separator, "https://" + host + "/b");

      assertThat(readings(file.getBytes(UTF_8), ""))
          .containsExactly(
              List.of("x/y https://" + host + "/b"), List.of("b https://site.example/x/y"));
    }
  }

  /**
   * Asserts that an import stops without saving, and returns the links of each option it offers.
   */
  private static List<List<String>> readings(byte[] file, String columns) throws IOException {
    ImportServer server = new ImportServer();
    TransferException stop =
        catchThrowableOfType(
            TransferException.class, () -> server.load(file, ImportServer.columns(columns)));
    assertThat(server.links()).isEmpty();
    assertThat(stop.code().word()).isEqualTo("ambiguous-columns");
    List<List<String>> readings = new ArrayList<>();
    for (List<String> values : server.reported("possible-reading")) {
      assertThat(stop).hasMessageContaining("-%s \"%s\"", values.get(0), values.get(1));
      assertThat(stop.getMessage() + values).doesNotContain("SECRET");
      readings.add(
          new ImportServer()
              .load(file, ImportServer.option(values.get(0), values.get(1)))
              .redirects());
    }
    return readings;
  }

  /** Repeats a pair with www in its first URL, so that the first column has two hosts. */
  private static String pairs(String first, String separator, String second) {
    String line = first + separator + second + "\n";
    return line + line.replaceFirst("//", "//www.");
  }

  private static List<String> redirects(byte[] file, String columns) throws IOException {
    return new ImportServer().load(file, ImportServer.columns(columns)).redirects();
  }
}
