package gotourl.transfer;

import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore.LinkName;
import gotourl.click.FirstClick;
import gotourl.click.Orphan;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.Seed;
import gotourl.transfer.click.ClickWriter;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.export.ExportTask;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.Report.ClickReport;
import gotourl.transfer.model.TransferException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests exporting clicks from one server and importing them into another. */
class ClickFilesTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");

  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  private static final Instant TIME = Instant.parse("2026-01-31T12:00:00Z");

  private static final String CSV_HEADER =
      "time,shortCode,domain,orphan,target,bot,referrer,referrerPage,country,language,browser,"
          + "system,device,visitor";

  /** A server with links and clicks. */
  private static final class Server {
    final MemoryStore links = new MemoryStore();
    final MemoryClicks clicks = new MemoryClicks();
    final List<String> reports = new ArrayList<>();
    final List<String> omissions = new ArrayList<>();

    Transfer transfer() {
      return new Transfer(links, new MemoryCredentials(), POLICY, BASE).withClicks(clicks);
    }

    void add(String... codes) {
      for (String code : codes) {
        links.add(key(code), "https://example.org/" + code).toCompletableFuture().join();
      }
    }

    long number(String code) {
      return links.find(key(code)).toCompletableFuture().join().orElseThrow().number();
    }

    Report runImport(byte[] file, ImportOptions options) throws IOException {
      reports.clear();
      return transfer()
          .importing(
              "a file",
              options,
              row -> {
                if (row.outcome().needsAttention()) {
                  reports.add(row.toString());
                }
              })
          .run(new ByteArrayInputStream(file));
    }

    ClickReport runImport(byte[] file) throws IOException {
      return runImport(file, ImportOptions.DEFAULT).clicks();
    }

    ClickReport runImport(String... lines) throws IOException {
      return runImport(String.join("\n", lines).getBytes(UTF_8));
    }

    byte[] export(ExportFormat form) throws IOException {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      transfer().exporting(LinkFilter.ALL).run(out, new ExportOptions(form, false), omissions::add);
      return out.toByteArray();
    }

    List<Click> all() throws IOException {
      List<Click> all = new ArrayList<>();
      clicks.forEach(ClickFilter.ALL, all::add);
      return all;
    }
  }

  private static Click click(long link, Random random) {
    return random.nextInt(10) == 0
        ? Click.withoutDetails(link, time(random))
        : new Click(
            link,
            time(random),
            random.nextInt(3),
            random.nextBoolean(),
            random.nextBoolean() ? "news.example" : "",
            random.nextBoolean() ? "news.example/a,\"b\";c" : "",
            random.nextBoolean() ? "DE" : "",
            random.nextBoolean() ? "de" : "",
            "chrome",
            "android",
            "mobile",
            random.nextInt());
  }

  private static Instant time(Random random) {
    return TIME.minusSeconds(random.nextInt(100_000));
  }

  @Test
  void anExportReportsTheClicksOfLinksAndDomainsThatNoLongerExist() throws IOException {
    Server server = new Server();
    server.add("kept", "released");
    for (long link :
        List.of(server.number("kept"), server.number("released"), Orphan.BASE.number(99))) {
      server.clicks.add(Click.withoutDetails(link, TIME), Click.withoutDetails(link, TIME));
    }
    server.links.remove(key("released"), LinkStore.ANY_VERSION).toCompletableFuture().join();
    for (ExportFormat form : List.of(ExportFormat.CLICKS, ExportFormat.CLICKS_CSV)) {
      List<String> omissions = new ArrayList<>();
      ExportTask export = server.transfer().exporting(LinkFilter.ALL);
      export.run(new ByteArrayOutputStream(), new ExportOptions(form, false), omissions::add);
      assertThat(export.links()).isEqualTo(2);
      assertThat(omissions)
          .containsExactly("4 clicks are not exported because the link or domain no longer exists");
    }
  }

  @Test
  void clicksAreMatchedToLinksByCodeAndReimportingChangesNothing() throws IOException {
    Random random = new Random(Seed.next("ClickFilesTest"));
    Server old = new Server();
    old.add("a", "=1+1", "never", "b/c", "ü");
    NamedDomain other = domain(old);
    LinkKey elsewhere = ((LinkKey.Valid) LinkKey.parse(other.domain(), "a")).key();
    old.links.add(elsewhere, "https://example.org/").toCompletableFuture().join();
    long last = old.links.nextNumber() - 1;
    for (int i = 0; i < 2_000; i++) {
      long link = random.nextInt((int) last + 1);
      old.clicks.add(link == 2 ? click(last, random) : click(link, random));
    }
    old.clicks.add(click(Orphan.UNKNOWN.number(0), random));
    old.clicks.add(click(Orphan.BASE.number(other.number()), random));
    old.clicks.add(click(Orphan.BASE.number(99), random)); // Domain 99 has been removed.
    for (ExportFormat form : List.of(ExportFormat.CLICKS, ExportFormat.CLICKS_CSV)) {
      byte[] file = old.export(form);
      Server next = new Server();
      next.add("before"); // Shifts the link numbers, so that they differ between the servers.
      next.runImport(old.export(ExportFormat.GOTO), ImportOptions.DEFAULT);

      assertThat(next.runImport(file)).isEqualTo(new ClickReport(2_002, 0, 0));
      assertThat(next.reports).isEmpty();
      assertThat(next.export(form)).asString(UTF_8).isEqualTo(new String(file, UTF_8));
      assertThat(next.clicks.count(next.number("a"))).isEqualTo(old.clicks.count(old.number("a")));
      assertThat(next.clicks.count(Orphan.BASE.number(domainNumber(next))).total()).isEqualTo(1);

      assertThat(next.runImport(file)).isEqualTo(new ClickReport(0, 2_002, 0));
      assertThat(next.all()).hasSize(2_000);
      assertThat(next.omissions).isEmpty();
    }
    assertThat(old.omissions).hasSize(2).allMatch(line -> line.startsWith("1 click is not"));
  }

  @ParameterizedTest
  @EnumSource(names = {"CLICKS", "CLICKS_CSV"})
  void everyPropertySurvivesExportAndImport(ExportFormat format) throws Exception {
    Click bare = Click.withoutDetails(Orphan.UNKNOWN.number(0), TIME);
    Click full =
        Click.at(bare.link(), TIME.plusSeconds(1))
            .target(2)
            .isBot(true)
            .referrer("news.example")
            .referrerPage("news.example/a")
            .country("BR")
            .language("pt")
            .browser("instagram")
            .system("ios")
            .device("mobile")
            .visitor(-7)
            .storedRule("00e12345")
            .campaign(new Campaign("=News, \"daily\"", " e\nmail ", "😀".repeat(64)))
            .isQr(true)
            .region("São Paulo")
            .city("'s-Hertogenbosch")
            .path("/ü;x")
            .build();
    List<Click> clicks =
        List.of(
            bare,
            bare.toBuilder().storedRule(Click.OWN_TARGET).first(FirstClick.ON_LINK).build(),
            bare.toBuilder().first(FirstClick.TODAY).build(),
            full);
    for (RecordComponent property : Click.class.getRecordComponents()) {
      Set<Object> values = new HashSet<>();
      for (Click click : clicks) {
        values.add(property.getAccessor().invoke(click));
      }
      assertThat(values.size() > 1 || property.getName().equals("link"))
          .as("this test varies %s", property.getName())
          .isTrue();
    }
    Server old = new Server();
    clicks.forEach(old.clicks::add);
    Server next = new Server();

    assertThat(next.runImport(old.export(format))).isEqualTo(new ClickReport(4, 0, 0));

    List<Click> imported = new ArrayList<>();
    next.clicks.forEach(ClickFilter.of(Links.Orphans.ORPHANS), imported::add);
    assertThat(imported).isEqualTo(clicks);
    assertThat(next.reports).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "rule":"1"|"1" is not a valid rule (expected "default" or an ID of 8 hexadecimal digits)
          "referrer":"ftp://files.example/"|the referrer "ftp://files.example/" has no valid host name
          "referrer":"https:/t.co"|the referrer "https:/t.co" has no valid host name
          "qr":"maybe"|"maybe" must be true or false
          "first":"yes"|"yes" is not a valid value for first (expected "link" or "day")
          "first":"day","visitor":7|the click has both visitor and first; remove one of them
          "path":"x"|the click has the path "x", which requires orphan "unknown"
          "utmSource":"LONG"|is longer than 128 characters
          "city":"LONG"|is longer than 128 characters
          "utmMedium":"\\ud800"|is not valid Unicode text
          """)
  void rejectsInvalidValues(String fields, String reason) throws IOException {
    Server server = new Server();
    server.add("a");
    String line = "{\"time\":\"" + TIME + "\",\"shortCode\":\"a\"," + fields + "}";

    assertThat(server.runImport(line.replace("LONG", "x".repeat(129))))
        .isEqualTo(new ClickReport(0, 0, 1));
    assertThat(server.reports).singleElement().asString().startsWith("line 1: ").endsWith(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "t.co, t.co, ''",
    "t.co:443/a, t.co, t.co/a",
    "https://t.co/, t.co, ''",
    "' HTTP://www.News.example/a?id=1 ', news.example, news.example/a",
    "android-app://com.google.android.gm/, com.google.android.gm, ''",
    "news.example/go/https://other.example, news.example, news.example/go/https://other.example"
  })
  void readsAReferrerAsAHostOrAUrl(String given, String host, String page) throws IOException {
    Server server = new Server();
    server.add("a");

    server.runImport("time,shortCode,referrer,referrerPage", TIME + ", a ," + given + "," + given);

    assertThat(server.all())
        .extracting(Click::referrer, Click::referrerPage)
        .containsExactly(tuple(host, page));
  }

  @Test
  void ignoresSourceAndChannelWithoutAWarning() throws IOException {
    Server server = new Server();
    server.add("a");

    assertThat(server.runImport("time,shortCode,source,channel", TIME + ",a,X,social"))
        .isEqualTo(new ClickReport(1, 0, 0));
    assertThat(server.reports).isEmpty();
    assertThat(
            server.runImport(
                "{\"time\":\""
                    + TIME
                    + "\",\"shortCode\":\"a\",\"source\":\"X\",\"channel\":\"ai\"}"))
        .isEqualTo(new ClickReport(0, 1, 0));
    assertThat(server.reports).isEmpty();
    assertThat(server.all()).containsExactly(Click.withoutDetails(server.number("a"), TIME));
  }

  @Test
  void readsAHeaderThatIsBelowATitleAndSpelledDifferently() throws IOException {
    Server server = new Server();
    server.add("a");

    server.runImport(
        "sep=;", "Clicks in January", "", "TIME;Short Code;utm_source", TIME + ";a;news");

    assertThat(server.reports).isEmpty();
    assertThat(server.all())
        .extracting(Click::campaign)
        .containsExactly(new Campaign("news", "", ""));
  }

  @Test
  void storesBrowserSystemDeviceAndLanguageInLowerCase() throws IOException {
    Server server = new Server();
    server.add("a");

    server.runImport(
        "time,shortCode,browser,system,device,language", TIME + ",a,Chrome,iOS,Mobile,FI");

    assertThat(server.all())
        .flatExtracting(Click::browser, Click::system, Click::device, Click::language)
        .containsExactly("chrome", "ios", "mobile", "fi");
  }

  @Test
  void aFullExportAddsExactlyTheBotsThatAnEarlierFileLacked() throws IOException {
    Server server = new Server();
    server.add("a");
    String header = "time,shortCode,bot,country";
    String person = "2026-01-01T10:09:00Z,a,false,DE";
    server.runImport(header, person);
    byte[] full =
        String.join("\n", header, "2026-01-01T10:01:00Z,a,true,US", person).getBytes(UTF_8);

    ClickReport predicted = server.runImport(full, ImportOptions.DEFAULT.dry()).clicks();

    assertThat(server.runImport(full)).isEqualTo(predicted).isEqualTo(new ClickReport(1, 1, 0));
    assertThat(server.all()).extracting(Click::country).containsExactlyInAnyOrder("DE", "US");
  }

  @Test
  void matchesTheClicksOfMoreLinksThanOneBatchHolds() throws IOException {
    Server server = new Server();
    List<String> rows = new ArrayList<>(List.of("time,shortCode"));
    for (int i = 0; i < 1_100; i++) {
      server.add("c" + i);
      server.clicks.add(Click.withoutDetails(server.number("c" + i), TIME));
      rows.addAll(Collections.nCopies(2, TIME + ",c" + i));
    }

    assertThat(server.runImport(rows.toArray(String[]::new)))
        .isEqualTo(new ClickReport(1_100, 1_100, 0));
  }

  private static int domainNumber(Server server) {
    return server.links.domains().current().named("other.example").orElseThrow().number();
  }

  private static NamedDomain domain(Server server) {
    server
        .links
        .domains()
        .create("other.example", false, Fallbacks.NONE)
        .toCompletableFuture()
        .join();
    return server.links.domains().current().named("other.example").orElseThrow();
  }

  @Test
  void theOrderOfTheRowsDoesNotMatter() throws IOException {
    Server server = new Server();
    server.add("a", "b");
    List<String> rows = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      rows.add("2026-01-%02dT00:00:00Z,%s".formatted(1 + i % 30, i % 2 == 0 ? "a" : "b"));
    }
    Collections.shuffle(rows, new Random(Seed.next("order")));
    rows.addFirst("time,shortCode");

    assertThat(server.runImport(rows.toArray(String[]::new))).isEqualTo(new ClickReport(100, 0, 0));
    assertThat(server.clicks.count(server.number("a")).total()).isEqualTo(50);
  }

  @Test
  void clicksOfUnknownLinksAreReportedOnceForEachLink() throws IOException {
    Server server = new Server();
    server.add("a");

    assertThat(
            server.runImport(
                "{\"time\":\"2026-01-02T00:00:00Z\",\"shortCode\":\"gone\",\"bot\":false}",
                "{\"time\":\"2026-01-01T00:00:00Z\",\"shortCode\":\"a\",\"bot\":false}",
                "{\"time\":\"2026-01-01T00:00:00Z\",\"shortCode\":\"gone\",\"bot\":true}",
                "{\"time\":\"2026-01-01T00:00:00Z\",\"shortCode\":\"a\",\"domain\":\"x.example\"}"))
        .isEqualTo(new ClickReport(1, 0, 3));
    assertThat(server.reports)
        .containsExactlyInAnyOrder(
            "line 3: code \"gone\" does not exist on this server, so its 2 clicks were skipped",
            "line 4: code \"a\" does not exist on this server, so its 1 click was skipped");
    assertThat(server.links.domains().current().named("x.example")).isEmpty();
  }

  @Test
  void theClicksOfAnInvalidCodeAreReportedInOneLine() throws IOException {
    Server server = new Server();
    server.add("a");

    assertThat(server.runImport("time,shortCode", TIME + ",add", TIME + ",a", TIME + ",add"))
        .isEqualTo(new ClickReport(1, 0, 2));
    assertThat(server.reports)
        .singleElement()
        .asString()
        .startsWith("line 2: code \"add\"")
        .endsWith("its 2 clicks were skipped");
  }

  @Test
  void invalidRowsAreReportedWithTheReasonAndTheOthersImported() throws IOException {
    Server server = new Server();
    server.add("a");

    assertThat(
            server.runImport(
                CSV_HEADER,
                "yesterday,a,,,,,,,,,,,,",
                ",a,,,,,,,,,,,,",
                "2026-01-01T00:00:00Z,,,,,,,,,,,,,",
                "2026-01-01T00:00:00Z,a,,,,,,,Germany,,,,,",
                "2026-01-01T00:00:00Z,a,,,,,two words,,,,,,,",
                "2026-01-01T00:00:00Z,a,,,,,,,,,,,,4294967296",
                "2026-01-01T00:00:00Z,a,,nowhere,,,,,,,,,,",
                "9000-01-01T00:00:00Z,a,,,,,,,,,,,,",
                "2026-01-01T00:00:00Z,a",
                "2026-01-01T00:00:00Z,a,,,,,,,de,,,,,4294967295"))
        .isEqualTo(new ClickReport(1, 0, 9));
    assertThat(server.reports)
        .satisfiesExactly(
            row -> assertThat(row).startsWith("line 2: \"yesterday\" is not a valid timestamp"),
            row -> assertThat(row).isEqualTo("line 3: the click has no timestamp"),
            row -> assertThat(row).isEqualTo("line 4: the click has no short code"),
            row -> assertThat(row).isEqualTo("line 5: \"GERMANY\" is not a valid country"),
            row -> assertThat(row).contains("line 6: ", "\"two words\""),
            row ->
                assertThat(row).contains("line 7: \"4294967296\" must be between 0 and 4294967295"),
            row ->
                assertThat(row).isEqualTo("line 8: \"nowhere\" is not a kind of unmatched visit"),
            row -> assertThat(row).startsWith("line 9: the click time "),
            row ->
                assertThat(row).startsWith("line 10: 2 cells in this row, but the header has 14"));
    assertThat(server.all())
        .singleElement()
        .satisfies(click -> assertThat(click.country()).isEqualTo("DE"))
        .satisfies(click -> assertThat(click.visitor()).isEqualTo(-1));
  }

  @Test
  void aDryRunReportsWhatWouldBeImportedAndSavesNothing() throws IOException {
    Server server = new Server();
    server.add("a");
    server.clicks.add(Click.withoutDetails(server.number("a"), TIME));
    String row = "{\"time\":\"" + TIME + "\",\"shortCode\":\"%s\",\"bot\":false}\n";
    byte[] file = (row.formatted("a").repeat(3) + row.formatted("b")).getBytes(UTF_8);

    Report predicted = server.runImport(file, ImportOptions.DEFAULT.dry());

    assertThat(predicted.clicks()).isEqualTo(new ClickReport(2, 1, 1));
    assertThat(server.all()).hasSize(1);
    assertThat(server.runImport(file)).isEqualTo(predicted.clicks());
    assertThat(server.all()).hasSize(3);
  }

  @Test
  void orphanVisitsInAFileAreImported() throws IOException {
    Server server = new Server();
    NamedDomain other = domain(server);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ClickWriter writer = ClickWriter.lines(file);
    writer.write(new LinkName("", ""), Click.withoutDetails(Orphan.BASE.number(0), TIME));
    writer.write(
        new LinkName("other.example", ""), Click.withoutDetails(Orphan.UNKNOWN.number(99), TIME));
    writer.write(new LinkName("no.example", ""), Click.withoutDetails(-1, TIME));
    writer.flush();

    assertThat(server.runImport(file.toByteArray())).isEqualTo(new ClickReport(2, 0, 1));

    assertThat(server.clicks.count(Orphan.BASE.number(0)).total()).isEqualTo(1);
    assertThat(server.clicks.count(Orphan.UNKNOWN.number(other.number())).total()).isEqualTo(1);
    assertThat(server.reports)
        .containsExactly(
            "line 3: the domain does not exist on this server, so its 1 click was skipped");
  }

  @Test
  void aJobKeepsItsClickCountsAfterARestart(@TempDir Path directory) throws Exception {
    Server server = new Server();
    server.add("a");
    String rows = "time,shortCode\n2026-01-01T00:00:00Z,a\n2026-01-01T00:00:00Z,b\n";
    JobSummary job =
        new Jobs(directory, InstantSource.system())
            .runImport(
                server.transfer(),
                "a file",
                ImportOptions.DEFAULT,
                false,
                1,
                new ByteArrayInputStream(rows.getBytes(UTF_8)),
                _ -> {})
            .job();

    Jobs restarted = new Jobs(directory, InstantSource.system());

    assertThat(job.report().clicks()).isEqualTo(new ClickReport(1, 0, 1));
    assertThat(restarted.find(job.id())).hasValue(job);
    assertThat(restarted.report(job.id()).readAllBytes())
        .asString(UTF_8)
        .contains("\"outcome\":\"refused\"", "its 1 click was skipped");
  }

  @Test
  void aLinkTableWithTimestampsIsNotAClickFile() throws IOException {
    Server server = new Server();

    Report report =
        server.runImport(
            "time,shortCode,target\n2026-01-01T00:00:00Z,a,https://example.org/".getBytes(UTF_8),
            ImportOptions.DEFAULT);

    assertThat(report.added()).isEqualTo(1);
    assertThat(report.clicks()).isEqualTo(ClickReport.NONE);
  }

  @Test
  void aServerThatKeepsNoClicksSaysSo() {
    Transfer transfer = new Transfer(new MemoryStore(), new MemoryCredentials(), POLICY, BASE);
    byte[] file = "time,shortCode\n2026-01-01T00:00:00Z,a".getBytes(UTF_8);

    assertThatThrownBy(() ->
            transfer
                .importing("a file", ImportOptions.DEFAULT, _ -> {})
                .run(new ByteArrayInputStream(file)))
        .isInstanceOf(TransferException.class)
        .hasMessageContaining("click tracking is disabled on this server");
    assertThat(
            transfer
                .exporting(LinkFilter.ALL)
                .obstacle(new ExportOptions(ExportFormat.CLICKS, false)))
        .hasValue("click tracking is disabled on this server");
  }

  @Test
  void clicksOfTrashedLinksAreExportedToo() throws IOException {
    Server server = new Server();
    server.add("a");
    server.clicks.add(Click.withoutDetails(server.number("a"), TIME));
    LinkContent binned =
        LinkContent.to("https://example.org/").withSettings(LinkSettings.NONE.withTrashed(true));
    server.links.replace(key("a"), 1, binned).toCompletableFuture().join();

    assertThat(server.export(ExportFormat.CLICKS))
        .asString(UTF_8)
        .isEqualTo("{\"time\":\"2026-01-31T12:00:00.000Z\",\"shortCode\":\"a\",\"bot\":false}\n");
  }
}
