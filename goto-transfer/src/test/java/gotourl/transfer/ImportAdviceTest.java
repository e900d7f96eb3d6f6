package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gotourl.link.Link;
import gotourl.support.Xlsx;
import gotourl.transfer.model.TransferException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Passes the option that a stop or warning prints back to the import, and checks the links that the
 * message has promised. {@link TargetReadingTest} does so for the readings of an ambiguous file,
 * and {@code ImportAdviceCommandTest} for the options of other commands.
 */
class ImportAdviceTest {

  /** Matches a value that a shell passes on as it is printed. */
  private static final String VALUE = "(?:\"([^\"$`!\\\\]*)\"|'([^']*)'|([\\w:/.=-]+))";

  static Stream<Arguments> stops() {
    String link = "1 http://t/";
    return Stream.of(
        arguments("id,name,redirect\n1,Front desk,http://t/\n", "", link),
        arguments("Typ,Skrót,Cel\nweb,1,http://t/\nweb,2,http://u/\n", "", link + "|2 http://u/"),
        arguments("Hasło,Skrót,Cel\nsunshine,1,http://t/\n", "", link),
        arguments("name,url\n1,http://t/\n", "", link),
        arguments("code,Uwagi,Cel\n1,Front desk,http://t/\n", "", link),
        arguments("Stary,Nowy\nhttp://s.test/1,http://t/\n", "", link),
        arguments("Front desk,1,x,http://t/\n", "", link),
        arguments("[{\"id\": 1, \"name\": \"Desk\", \"redirect\": \"http://t/\"}]", "", link),
        arguments("- skrot: '1'\n  cel: {adres: 'http://t/'}\n", "", link),
        arguments("[[linki]]\nskrot = '1'\ncel = 'http://t/'\n", "", link),
        arguments("INSERT INTO skroty (skrot,cel) VALUES ('1','http://t/');", "", link),
        arguments(
            "Source,Address,Final Address\nhttp://s.test/,http://s.test/1,http://t/\n", "", link),
        arguments(
            "Source,Address,Final Address\nhttp://s.test/,http://s.test/1,http://t/\n",
            "4=note",
            link),
        arguments("Skrót,Uwagi,Cel\n1,x,http://t/\n", "1=code", link),
        arguments("Typ,Skrót,Cel\nx,1,http://t/\n", "code=Skrót", link),
        arguments("Typ,Skrót,Cel\nx,1,http://t/\n", "code=Skrót,url=Target", link),
        arguments("code,url\n1,http://t/\n", "code=Alias,url=Target", link),
        arguments(
            "[{\"id\": 1, \"a\": \"b c\", \"cel\": \"http://t/\"}]", "code=id,url=Target", link));
  }

  @ParameterizedTest
  @MethodSource("stops")
  void aStopOffersColumnsThatKeepTheCodes(String file, String columns, String links)
      throws IOException {
    assertThat(run(file, columns).server.links()).isEmpty();
    assertThat(run(file, columns).follow("columns").redirects())
        .containsExactly(links.split("\\|", -1));
  }

  @Test
  void aStopOffersBothReadingsOfTwoColumnsWithUrls() throws IOException {
    Run map = run("Stary,Nowy,code,note\nhttp://s.test/a,http://t/,301,x\n", "");
    Run images = run("Cel;Obraz;Skrót\nhttp://t/;http://u/a.png;1\n", "");

    assertThat(map.output.getLast()).contains("if column 3 (\"code\") has the codes");
    assertThat(map.offers("columns")).hasSize(2);
    Link link = only(map.with("columns", map.offers("columns").getFirst()));
    assertThat(link.key().code()).isEqualTo("a");
    assertThat(link.target()).isEqualTo("http://t/");
    assertThat(link.settings().redirectStatus()).isEqualTo(301);
    assertThat(images.offers("columns"))
        .containsExactly("1=longUrl,3=shortCode", "1=shortCode,2=longUrl");
  }

  @Test
  void aStopKeepsTheColumnOfCodesThatTheUserHasChosen() {
    assertThat(run("Cel,Obraz,Skrót\nhttp://t/,http://u/a.png,1\n", "code=Skrót").offers("columns"))
        .containsExactly("1=longUrl,3=shortCode");
  }

  @Test
  void aStopNamesWhatIsMissingAndTheColumnsOfThisFile() {
    assertThat(run("id,name,redirect\n1,Front desk,http://t/\n", "").output)
        .containsExactly(
            "file cannot be imported: no column found for the code (or short URL); line 1 has"
                + " \"id\", \"name\", \"redirect\"; if column 1 (\"id\") has the codes, pass -columns"
                + " \"1=shortCode,3=longUrl\"; without 1=shortCode, each link gets a new code");
    assertThat(run("code,url\n1,http://t/\n", "url=Target").output.getLast())
        .contains("there is no column \"Target\"");
  }

  @Test
  void aNumberOrANestedFieldThatAStopListsCanBeChosenByName() throws IOException {
    String file = "[{\"id\": 1, \"a\": \"b c\", \"cel\": {\"adres\": \"http://t/\"}}]";

    assertThat(run(file, "").output.getLast()).contains("\"id\", \"a\", \"cel.adres\"");
    assertThat(run(file, "code=id,url=cel.adres").server.redirects())
        .containsExactly("1 http://t/");
  }

  @Test
  void aMisspelledColumnWithARestrictionIsNotLeftOutOfTheAdvice() {
    Run stop = run("code,url,Bis\na,http://t/,2030-01-02\n", "validUntil=Biss");

    assertThat(stop.offers("columns")).isEmpty();
    assertThat(stop.output.getLast()).contains("there is no column \"Biss\"", "\"Bis\"");
  }

  @Test
  void aStoppedWorkbookGetsTheSameAdvice() throws IOException {
    byte[] file =
        new Xlsx()
            .sheet("Dane", new Object[] {"Skrót", "Cel"}, new Object[] {"x", "http://t/"})
            .bytes();

    assertThat(new Run(file, Map.of()).follow("columns").redirects())
        .containsExactly("x http://t/");
  }

  @Test
  void newCodesAreOfferedOnlyAsSuch() throws IOException {
    Run stop = run("name,redirect\nFront desk,http://t/\n", "");

    assertThat(stop.output.getLast()).endsWith("to give each link a new code");
    assertThat(stop.follow("columns").links())
        .extracting(link -> link.metadata().title() + " " + link.target())
        .containsExactly("Front desk http://t/");
  }

  @Test
  void aCampaignSheetWithoutCodesIsLedToTaggedLinks() throws IOException {
    String file = "url,utm_source\nhttp://t/,a\nhttp://t/,b\n";

    assertThat(run(file, "").follow("columns").links())
        .extracting(Link::target)
        .containsExactlyInAnyOrder("http://t/?utm_source=a", "http://t/?utm_source=b");
  }

  static Stream<Arguments> warnings() {
    return Stream.of(
        // Another column has the target.
        arguments(
            "code,url,Partner\na,http://t/,http://t/?ref=1\nb,http://u/,\n",
            "a http://t/?ref=1|b http://u/"),
        arguments(
            "code,originalUrl,affiliateUrl\na,http://t/,http://t/?ref=1\nb,http://u/,http://v/\nc,http://w/,http://w/\n",
            "a http://t/?ref=1|b http://v/|c http://w/"),
        arguments(
            "url,dest,Partner\n/a,http://t/,http://t/?ref=1\n/b,http://u/,http://v/\n",
            "a http://t/?ref=1|b http://v/"),
        arguments("code,url,Tagged\na,http://t/,http://t/?utm_id=1\n", "a http://t/"),
        arguments(
            "code,url,Strona\na,see right,http://t/\nb,see right,http://u/\n",
            "a http://t/|b http://u/"),
        arguments(
            "https://old.test/x/y,https://www.new.test/a\nhttps://www.old.test/x/z,https://www.new.test/b\n",
            "a https://old.test/x/y|b https://www.old.test/x/z"),
        // Another column has the code.
        arguments("key,link,url\na,http://s.test/b,http://t/\n", "a http://t/"),
        arguments("source,link,url\n/a,http://s.test/b,http://t/\n", "b http://t/"),
        arguments("code,Skrót,url\nx y,a,http://t/\ny z,b,http://u/\n", "a http://t/|b http://u/"),
        arguments("{\"a\": {\"code\": \"x\", \"url\": \"http://t/\"}}", "a http://t/"),
        // A column is not what its name says.
        arguments("code,url,Max Clicks\na,http://t/,many\n", "a http://t/"),
        arguments("code,url,\"Expires, $\"\na,http://t/,soon\n", "a http://t/"));
  }

  @ParameterizedTest
  @MethodSource("warnings")
  void aWarningOffersColumnsThatChangeTheLinks(String file, String links) throws IOException {
    String[] promised = links.split("\\|", -1);

    assertThat(run(file, "").server.redirects()).isNotEqualTo(List.of(promised));
    assertThat(run(file, "").follow("columns").redirects()).containsExactly(promised);
  }

  @ParameterizedTest
  @MethodSource("warnings")
  void aWarningsColumnsAlsoWorkAfterTheMappingOfADryRun(String file, String links)
      throws IOException {
    Run repeated = run(file, ColumnReadingTest.read(file.getBytes(UTF_8), "").mapping());

    // A column that the mapping states is no longer in doubt, and may get no warning.
    if (!repeated.offers("columns").isEmpty()) {
      assertThat(repeated.follow("columns").redirects()).containsExactly(links.split("\\|", -1));
    }
  }

  @Test
  void aColumnOfValuesCanBecomeTheTargetAgain() throws IOException {
    String file = "key,value,link\n" + "a,,http://s.test/a\n".repeat(20) + "b,http://t/,\n";

    assertThat(run(file, "").follow("columns").redirects()).containsExactly("b http://t/");
  }

  @ParameterizedTest
  @ValueSource(strings = {"code=Kod $,title=Opis", "1=shortCode,2=longUrl,3=title"})
  void adviceKeepsTheUsersOtherColumns(String columns) throws IOException {
    for (String more :
        List.of("Partner\nx,http://t/,Desk,http://t/?ref=1", "Max Clicks\nx,http://t/,Desk,many")) {
      assertThat(run("Kod $,url,Opis," + more, columns).follow("columns").links())
          .extracting(link -> link.key().code() + " " + link.metadata().title())
          .containsExactly("x Desk");
    }
  }

  @Test
  void adviceAboutKeysAndPairsKeepsTheUsersOtherColumns() throws IOException {
    String map = "{\"a\": {\"code\": \"x\", \"url\": \"http://t/\", \"opis\": \"Desk\"}}";
    String pairs =
        "https://old.test/x/y,https://www.new.test/a,Desk\nhttps://www.old.test/x/z,https://www.new.test/b\n";

    for (Run first : List.of(run(map, "3=note"), run(map, "note=opis"), run(pairs, "3=note"))) {
      assertThat(first.follow("columns").content("a").metadata().note()).isEqualTo("Desk");
    }
  }

  @Test
  void adviceForSomeRowsSaysHowManyItChanges() throws IOException {
    Run first =
        run(
            "code,url,Partner\na,http://t/,http://t/?ref=1\nb,http://u/,http://v/\nc,http://w/,\n",
            "");

    assertThat(first.output)
        .anyMatch(
            line -> line.contains("for the 1 link to whose destination it only adds parameters"));
    assertThat(first.follow("columns").redirects())
        .containsExactly("a http://t/?ref=1", "b http://u/", "c http://w/");
    assertThat(new Run(first.file, Map.of("columns", first.offer("columns"))).offers("columns"))
        .isEmpty();
  }

  @Test
  void ambiguousPairsWithTabsAreATableUnlessTheyAreARedirectsFile() throws IOException {
    Run stop = run("https://old.test/a.php\thttps://new.de/a\n", "");

    assertThat(stop.output.getLast())
        .contains("use -columns \"shortUrl=1,url=2\" or -columns \"shortUrl=2,url=1\"");
    assertThat(stop.follow("from").content("a.php").settings().forwardsQuery()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"0, 2024-02-01T00:00:00Z", "1, 2024-01-02T00:00:00Z"})
  void anAmbiguousDateOffersBothOrders(int choice, Instant created) throws IOException {
    Run stop = run("code,url,created\na,http://t/,1/2/2024\n", "");

    assertThat(only(stop.with("dates", stop.offers("dates").get(choice))).created())
        .isEqualTo(created);
  }

  @Test
  void aZoneAppliesToTheTimesThatLackOne() throws IOException {
    Run first = run("code,url,created\na,http://t/,2024-01-02 12:00:00\n", "");

    assertThat(only(first.follow("zone")).created()).isEqualTo("2024-01-02T11:00:00Z");
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1251, привет, 'code,url\nCODE,http://t/'",
    "windows-1251, привет, '/a http://t/ 301\n/CODE http://t/ 301'",
    "ISO-8859-2, żółty, 'code,url\nCODE,http://t/'"
  })
  void aCharsetRepairsTheCodes(Charset charset, String code, String file) throws IOException {
    Run first = new Run(file.replace("CODE", code).getBytes(charset), Map.of());

    assertThat(first.output).anyMatch(line -> line.contains("-charset"));
    assertThat(first.server.contents()).doesNotContainKey(code);
    assertThat(first.with("charset", charset.name()).contents()).containsKey(code);
  }

  @ParameterizedTest
  @ValueSource(strings = {"code,url\na,/b\n", "/a /b 301\n", "/a/* /b/:splat 301\n"})
  void aSiteCompletesRelativeTargets(String file) throws IOException {
    assertThat(only(run(file, "").follow("site")).target()).startsWith("https://example.com/b");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shortUrl,url\nhttps://b.test/a,http://t/\n",
        "<VirtualHost *:80>\nServerName brand.example\nServerAlias b.test\nRedirect /a http://t/\n</VirtualHost>\n"
      })
  void addingHostsKeepsTheirShortUrls(String file) throws IOException {
    Run first = new Run(file.getBytes(UTF_8), Map.of("hosts", "match", "domain", "c.test"));

    assertThat(first.follow("hosts").shortUrls()).contains("b.test/a");
  }

  @ParameterizedTest
  @CsvSource({"keep, 'a,http://t/,9,2024-01-01'", "update, 'a,http://u/,9,2025-01-01'"})
  void anotherConflictPolicyAppliesTheRow(String policy, String row) throws IOException {
    String header = "code,url,maxVisits,created\n";
    ImportServer server = ImportServer.with(header + "a,http://t/,5,2024-01-01");
    Run second = new Run((header + row).getBytes(UTF_8), Map.of("on-conflict", policy), server);
    assertThat(only(server).settings().maxVisits()).isEqualTo(5);

    server.load(second.file, ImportServer.option("on-conflict", second.offer("on-conflict")));

    assertThat(only(server).settings().maxVisits()).isEqualTo(9);
  }

  private static Link only(ImportServer server) throws IOException {
    assertThat(server.links()).hasSize(1);
    return server.links().getFirst();
  }

  private static Run run(String file, String columns) {
    return new Run(file.getBytes(UTF_8), Map.of("columns", columns));
  }

  /** An import, with the lines of its report and of its failure. */
  private static final class Run {
    final byte[] file;
    final Map<String, String> options;
    final ImportServer server;
    final List<String> output = new ArrayList<>();

    Run(byte[] file, Map<String, String> options) {
      this(file, options, new ImportServer());
    }

    Run(byte[] file, Map<String, String> options, ImportServer server) {
      this.file = file;
      this.options = options;
      this.server = server;
      try {
        server.load(file, ImportServer.options(options));
      } catch (TransferException stop) {
        output.add(stop.getMessage());
      }
      output.addAll(0, server.messages());
    }

    /** Returns the distinct values that the output prints for an option. */
    List<String> offers(String option) {
      List<String> values = new ArrayList<>();
      Matcher printed =
          Pattern.compile(" -" + option + " " + VALUE).matcher(String.join("\n", output));
      while (printed.find()) {
        values.add(printed.group(printed.start(1) >= 0 ? 1 : printed.start(2) >= 0 ? 2 : 3));
      }
      return values.stream().distinct().toList();
    }

    String offer(String option) {
      assertThat(offers(option)).as("%s", output).hasSize(1);
      return offers(option).getFirst();
    }

    ImportServer follow(String option) {
      return with(option, offer(option));
    }

    /** Imports the file into an empty server, with one option added or changed. */
    ImportServer with(String option, String value) {
      Map<String, String> changed = new HashMap<>(options);
      changed.put(option, value);
      return new ImportServer().load(file, ImportServer.options(changed));
    }
  }
}
