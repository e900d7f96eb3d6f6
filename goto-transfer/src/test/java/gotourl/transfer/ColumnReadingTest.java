package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.Xlsx;
import gotourl.text.OptionSpec;
import gotourl.transfer.model.ColumnReading;
import gotourl.transfer.model.TransferException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ColumnReadingTest {
  /** The reading of a file, and the lines of its report, including any failure. */
  record Result(Optional<ColumnReading> reading, List<String> report) {
    List<String> each(Function<ColumnReading.Column, String> part) {
      return reading.orElseThrow().columns().stream().map(part).toList();
    }

    List<String> fields() {
      return each(ColumnReading.Column::field);
    }

    String mapping() {
      return reading.orElseThrow().mapping();
    }
  }

  private static Result read(String file, String columns) {
    return read(file.getBytes(UTF_8), columns);
  }

  static Result read(byte[] file, String columns) {
    return read(file, ImportOption.COLUMNS, columns);
  }

  private static Result read(byte[] file, OptionSpec option, String value) {
    ImportOptionsParser parser = new ImportOptionsParser();
    parser.set(option, value);
    BaseUrl base = new BaseUrl("http", "localhost:3000");
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(base, Set.of()));
    List<String> report = new ArrayList<>();
    ImportTask task =
        new Transfer(
                new MemoryStore(false, InstantSource.system()),
                new MemoryCredentials(),
                policy,
                base,
                _ -> {})
            .importing(
                "file",
                ((ImportOptionsParser.Valid) parser.parse(false)).options(),
                row -> report.add(withoutAdvice(row.outcome() + " " + row + " " + row.link())));
    try {
      var _ = task.run(new ByteArrayInputStream(file));
    } catch (IOException | TransferException e) {
      report.add("FAILED " + e.getMessage());
    }
    return new Result(task.reading(), report);
  }

  /** Removes the value of an advised {@code -columns}, because it repeats the user's mapping. */
  private static String withoutAdvice(String line) {
    return line.replaceAll("-columns \"[^\"]*\"", "-columns");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,\"a,b=c\",2,,url,url,active,enabled\nx,1,2,3,https://a.test/,https://b.test/,yes,no\n",
        "code,url,Tagged\nx,https://a.test/,https://a.test/?utm_source=b\ny,https://b.test/,\n",
        "code,shortUrl,url\nx,https://go.test/y,https://a.test/\n",
        "/x,https://a.test/,301\n",
        "https://a.test/some/page,https://go.b.test/x\n",
        "- {code: x, url: 'https://a.test/', comment: b}\n- {slug: y, url: 'https://b.test/', note: c}\n",
        "INSERT INTO links (code,url) VALUES ('x','https://a.test/');\nINSERT INTO urls (url,code) VALUES ('https://b.test/','y');"
      })
  void theMappingReproducesTheReading(String file) {
    Result detected = read(file, "");
    assertThat(read(file, detected.mapping())).isEqualTo(detected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Linki\nSkrót;Cel\nx;https://a.test/\n",
        "Skrót\tCel\tUwagi\nx\thttps://a.test/\n",
        "{\"linki\": [{\"skrót\": \"x\", \"cel\": {\"adres\": \"https://a.test/\"}}]}",
        "[{\"skrót\": \"x\", \"cel\": \"https://a.test/\"}]",
        "- skrot: x\n  cel: https://a.test/\n",
        "[[linki]]\nskrot = 'x'\ncel = 'https://a.test/'\n",
        "INSERT INTO osoby (a,b) VALUES (1,2);\nINSERT INTO skroty (skrot,cel) VALUES ('x','https://a.test/');"
      })
  void unknownColumnsAreShownAndCanBeChosen(String file) {
    Result unknown = read(file, "");
    assertThat(unknown.report().getLast()).startsWith("FAILED");
    assertThat(unknown.fields()).containsOnly("unused");
    assertThat(read(file, "1=code").fields()).startsWith("shortCode", "unused");
    assertThat(read(file, "1=code,2=url").report())
        .filteredOn(line -> !line.startsWith("WARNING"))
        .singleElement()
        .asString()
        .contains("NEW", "https://a.test/");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 20})
  void aMapOfUnknownObjectsShowsItsKeysAndFields(int count) {
    StringBuilder map = new StringBuilder();
    for (int i = 0; i < count; i++) {
      map.append(
          "k" + i + ": {cel: 'https://a.test/', obraz: 'https://b.test/', a: 1, b: 2, c: 3}\n");
    }
    for (String file : List.of(map.toString(), "wersja: 1\nlinki:\n" + map.toString().indent(2))) {
      Result unknown = read(file, "");
      assertThat(unknown.each(ColumnReading.Column::name)).startsWith("key", "cel", "obraz");
      assertThat(read(file, unknown.mapping() + ",2=url").report())
          .isEqualTo(
              read(file, "url=cel").report().stream()
                  .filter(line -> !line.contains("wersja"))
                  .toList());
    }
  }

  @Test
  void chosenColumnsApplyToEveryListWithTheseFields() {
    String file =
        """
        praca: [{skrot: x, cel: 'https://a.test/', opis: X}]
        osoby: [{imie: A, opis: B}]
        dom: [{cel: 'https://b.test/', skrot: y}]
        """;
    assertThat(read(file, "1=code,2=url").report())
        .isEqualTo(read(file, "code=skrot,url=cel").report());
  }

  @ParameterizedTest
  @CsvSource({"sunshine,''", "Tr0ub4dor,later"})
  void aFirstRowWithoutATargetRevealsNoSecret(String secret, String target) {
    String file = "x," + secret + ",a," + target + "\ny,moonlight,b,https://a.test/\n";
    assertThat(read(file, "").toString()).doesNotContain(secret);
    assertThat(read(file, "1=code,4=url").toString()).doesNotContain(secret);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tbd", "TODO", "n/a", "none", "?"})
  void aFirstRowWithAPlaceholderAsItsTargetIsData(String target) {
    String file = "x,sunshine,a," + target + "\ny,moonlight,b,https://a.test/\n";
    for (String columns : List.of("", "1=code,4=url", "code=1,url=4")) {
      assertThat(read(file, columns).toString()).doesNotContain("sunshine", "like a header");
    }
  }

  @Test
  void aCorrectionChangesNoOtherColumnAndKeepsItsWarning() {
    String file = "code,url,title,name,ios\nx,https://a.test/,A,B,https://b.test/\n";
    assertThat(read(file, "3=ignore").fields())
        .containsExactly("shortCode", "longUrl", "ignore", "unused", "unused");
    Result twice = read(file, read(file, "4=title").mapping() + ",4=note");
    assertThat(twice.fields()).containsExactly("shortCode", "longUrl", "unused", "note", "unused");
    assertThat(twice.report()).anyMatch(line -> line.contains("the field \"ios\" is not imported"));
    for (String field : twice.reading().orElseThrow().fields()) {
      assertThat(read(file, "4=" + field).fields().get(3)).isEqualTo(field);
    }
  }

  @Test
  void aWorkbookShowsItsFirstSheetWithUrls() throws IOException {
    byte[] file =
        new Xlsx()
            .sheet("Opis", new Object[] {"Linki"})
            .sheet("Dane", new Object[] {"Skrót", "Cel"}, new Object[] {"x", "https://a.test/"})
            .bytes();
    assertThat(read(file, "").each(ColumnReading.Column::name)).containsExactly("Skrót", "Cel");
    assertThat(read(file, "1=code,2=url").report().getLast()).startsWith("NEW");
  }

  @Test
  void aDumpThatEndsInAnUnknownTableIsReportedAsCutOff() {
    assertThat(read("INSERT INTO osoby (a,b) VALUES (1,\n'x", "").report().getLast())
        .contains("ends in the middle");
  }

  @Test
  void knownRestrictionsApplyAmongUnknownColumns() {
    assertThat(read("Skrót,Cel,Password\nx,https://a.test/,b\n", "1=code,2=url").report())
        .anyMatch(line -> line.contains("password-protected"));
  }

  @ParameterizedTest
  @CsvSource({
    "password,sunshine,•••",
    "Contraseña,sunshine,•••",
    "API key,sunshine,•••",
    "Other,sunshine,su…",
    "Other,4711,…",
    "Other,2030-01-02,2030-01-02",
    "note,$2y$10$abc,•••",
    "note,see 5f4dcc3b5aa765d61d8327deb882cf99,see …",
    "title,Summer sale #2,Summer sale #2",
    "Other,https://me:pw@b.test/edit/x7Kp2?manage=abc#def,https://…@b.test/edit/…?manage=…#…"
  })
  void samplesOmitSecrets(String name, String cell, String sample) {
    assertThat(
            read("key,url," + name + "\ndocs,https://a.test/," + cell + "\n", "")
                .each(ColumnReading.Column::sample))
        .containsExactly("docs", "https://a.test/", sample);
  }

  @ParameterizedTest
  @CsvSource({
    "Quelle,newsletter,newsletter",
    "Kampagne,Frühjahr 2026 - Q1,Frühjahr 2026 - Q1",
    "Kampagne,spring_sale2026,spring_sale2026",
    "Other,hunter2,hu…",
    "password,sunshine,•••",
  })
  void aPreviewCanShowPlainWords(String name, String cell, String sample) {
    byte[] file = ("key,url," + name + "\ndocs,https://a.test/," + cell + "\n").getBytes(UTF_8);
    assertThat(read(file, ImportOption.SAMPLES, "words").each(ColumnReading.Column::sample))
        .endsWith(sample);
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://a.test/", "a.test/page"})
  void aRowOfDataIsNotShownAsNames(String target) {
    Result result = read(("sunshine,x,y," + target + "\n").repeat(2), "");
    assertThat(result.each(ColumnReading.Column::name)).containsOnly("");
    assertThat(result.toString()).doesNotContain("sunshine");
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://a.test/", "https://a.test/?utm_source=a", "b.test/a"})
  void severalUrlsInAnUnreadListAreReportedAndNeverBecomeTheTarget(String first) {
    Result result =
        read(
            "- {code: x, url: 'https://a.test/', alts: [{u: '" + first + "'}, {u: b.test/b}]}\n",
            "");

    assertThat(result.fields()).containsExactly("shortCode", "longUrl", "unused");
    assertThat(result.report())
        .anyMatch(line -> line.contains("the field \"alts\" is not imported"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://a.test/some/page\thttps://go.b.test/x\n",
        "Source,Address,Final Address\nhttps://a.test/,https://a.test/x,https://a.test/y\n"
      })
  void columnsThatTheUserMustChooseAreNotShownAsChosen(String file) {
    assertThat(read(file, "").fields()).containsOnly("unused");
  }

  @Test
  void aStopShowsNoRowOfDataAsNames() {
    String json =
        "[{'id': 1, 'kind': 'url', 'token': 'sunshine'}, {'id': 2, 'cel': 'https://a.test/'}]";

    assertThat(read(json.replace('\'', '"'), "").report().getLast())
        .contains("\"kind\"")
        .doesNotContain("sunshine");
    assertThat(read("ab,sunshine,x\ncd,moonlight,y\n", "1=code").toString())
        .doesNotContain("sunshine");
  }

  @Test
  void anEmptyPageWithNumberedColumnsHasNoLinks() throws IOException {
    String page = "{'results': [], '_links': [{'rel': 'self', 'href': 'https://a.test/'}]}";
    ImportOptions options = ImportServer.options(Map.of("from", "json", "columns", "code=1,url=2"));

    assertThat(new ImportServer().load(page.replace('\'', '"').getBytes(UTF_8), options).links())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"Ziel/URL, true", "htps//a.test/x, false", "https:a.test/x, false"})
  void aSkippedRowIsAHeadingUnlessItHasAMistypedUrl(String cell, boolean isHeading) {
    String file = "Promo," + cell + "\nx,https://a.test/\ny,https://b.test/\n";
    ImportServer server =
        new ImportServer().load(file.getBytes(UTF_8), ImportServer.columns("1=code,2=url"));

    assertThat(server.hasSkippedHeading()).isEqualTo(isHeading);
  }

  @Test
  void formatsWithFixedFieldsHaveNoReading() {
    assertThat(read("/x https://a.test/ 301\n", "").reading()).isEmpty();
  }
}
