package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import de.siegmar.fastcsv.writer.CsvWriter;
import gotourl.click.Click;
import gotourl.click.ClickStore;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.PasswordHash;
import gotourl.link.ShortUrls;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkValues;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.BaseUrl;
import gotourl.support.JsonTree;
import gotourl.support.MemoryStore;
import gotourl.support.Seed;
import gotourl.transfer.click.ClickWriter;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.FormatWriter.ExportedLinks;
import gotourl.transfer.model.RowText;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.SourceLink;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CsvLinkWriterTest {

  private static final Instant NOW = Instant.parse("2024-06-01T00:00:00Z");
  private static final Instant CREATED = Instant.parse("2024-02-01T12:00:00.123Z");
  private static final MemoryStore STORE = new MemoryStore();
  private static final NamedDomain MAIN = STORE.domains().current().ofDefault();
  private static final NamedDomain OTHER = made("other.example");

  /**
   * Characters that are special in CSV or spreadsheets, or that are invisible or easily confused.
   */
  private static final String NASTY = "=+-@'\"`,;|\t\r\n\\ aZ0é=＝\u00A0\u2028\u0000#%/:?&<>";

  private final List<String> reported = new ArrayList<>();
  private final Map<LinkKey, Link> records = new HashMap<>();

  /** The visits counted toward the visit limit of the link under test. */
  private int counted;

  @Test
  void aLinkIsWrittenAsARowWithTheApiFields() throws IOException {
    LinkSettings settings =
        LinkSettings.NONE
            .withValidUntil(Optional.of(Instant.parse("2030-01-01T00:00:00Z")))
            .withRedirectStatus(301)
            .withMaxVisits(5);
    LinkMetadata metadata = new LinkMetadata("A, title", "", tags("news", "2024"), 7);

    assertThat(export(link(3, key(OTHER, "abc"), settings, metadata)))
        .isEqualTo(
            "\uFEFFshortCode,shortUrl,longUrl,domain,title,note,tags,enabled,validSince,validUntil,"
                + "forwardQuery,redirectStatus,cacheSeconds,crawlable,maxVisits,rules,hasPassword,version,"
                + "createdAt,changedAt,state,visitsCounted,importedVisits,formerCodes,"
                + "ogTitle,ogDescription,ogImage,extraPath,template,aliases,owner,private,clicks,archived,confirmVisit,expiredUrl,externalId,exportedAs\r\n"
                + "abc,http://other.example/abc,https://example.com/,other.example,\"A, title\",,"
                + "\"2024,news\",,,2030-01-01T00:00:00.000Z,false,301,0,false,5,,,2,"
                + "2024-02-01T12:00:00.123Z,2024-06-01T00:00:00.000Z,active,3,7,,,,,none,,,,,12,false,false,,,"
                + "g1bd-HAAAAAHJ7N4HgHUr53NVxGFxzukVAAAAAAI4m-rLA1cCicUFDF-W3QpAaCw_DJlqPacPV28O_QG2VH4L\r\n");
  }

  /** The dashboard's csv.test.js reads the same cases. */
  @Test
  void noTextBecomesAFormulaOrAnotherCellInAnyFile() throws IOException {
    String cases = Files.readString(Path.of("goto-transfer/src/test/resources/csv-cells.json"));
    for (Object each : (List<?>) Objects.requireNonNull(JsonTree.parse(cases))) {
      String text = String.valueOf(((Map<?, ?>) each).get("text"));
      String cell = "," + ((Map<?, ?>) each).get("cell") + ",";
      ByteArrayOutputStream clicks = new ByteArrayOutputStream();
      ClickWriter writer = ClickWriter.csv(clicks, ZoneOffset.UTC);
      writer.write(
          new ClickStore.LinkName("", "a"),
          Click.at(1, NOW).campaign(new Click.Campaign(text, "", "")).build());
      writer.flush();

      assertThat(clicks.toString(UTF_8)).contains(cell);
      assertThat(export(link(0, key(MAIN, "a"), LinkSettings.NONE, new LinkMetadata("", text))))
          .contains(cell);
    }
  }

  @Test
  void noCellBeginsLikeAFormula() throws Exception {
    Random random = new Random(Seed.next("CsvFormTest.noCell"));
    for (int round = 0; round < 200; round++) {
      CsvTable rows =
          new CsvTable(
              new TextReader(new ByteArrayInputStream(export(any(random)).getBytes(UTF_8))), ',');
      for (TableRow row = rows.next(); row != null; row = rows.next()) {
        assertThat(row.cells())
            .noneMatch(cell -> !cell.isEmpty() && "=+-@\t\r".indexOf(cell.charAt(0)) >= 0);
      }
    }
  }

  @Test
  @Tag("slow")
  void exportedLinksAreImportedUnchanged() throws IOException {
    Random random = new Random(Seed.next("CsvFormTest.roundTrip"));
    for (int round = Seed.rounds(250, 100_000); round > 0; round--) {
      Link link = any(random);

      assertThat(RowText.of(read(export(link)))).as(link.toString()).containsExactly(arrival(link));
    }
  }

  @Test
  @Tag("slow")
  void aGotoExportIsRecognizedAfterASpreadsheetHasSavedIt() throws Exception {
    Random random = new Random(Seed.next("CsvFormTest.spreadsheet"));
    for (int round = 0; round < Seed.rounds(150, 300); round++) {
      Link link = any(random);

      assertThat(RowText.of(read(resaved(export(link), random))))
          .as(link.toString())
          .containsExactly("line 1 warning: ignored columns: \"mine\"", arrival(link));
    }
  }

  /**
   * Rewrites the file as a spreadsheet might: with semicolons, reordered columns and an extra
   * column.
   */
  private static String resaved(String file, Random random) throws Exception {
    CsvTable rows =
        new CsvTable(new TextReader(new ByteArrayInputStream(file.getBytes(UTF_8))), ',');
    StringWriter out = new StringWriter();
    CsvWriter writer = CsvWriter.builder().fieldSeparator(';').build(out);
    int seed = random.nextInt();
    for (TableRow row = rows.next(); row != null; row = rows.next()) {
      List<String> cells = new ArrayList<>(row.cells());
      cells.add("mine");
      Collections.shuffle(cells, new Random(seed));
      writer.writeRecord(cells);
    }
    writer.close();
    return out.toString();
  }

  @Test
  void aPasswordProtectedLinkIsReportedAndNeverImportedUnprotected() throws IOException {
    LinkSettings settings =
        LinkSettings.NONE.withPassword(Optional.of(new PasswordHash("pbkdf2-sha256$1$x$y")));
    String file = export(link(0, key(MAIN, "secret"), settings, LinkMetadata.EMPTY));

    assertThat(reported).containsExactly("code \"secret\": its password was not exported");
    assertThat(file).doesNotContain("pbkdf2");
    assertThat(RowText.of(read(file)))
        .containsExactly(
            "line 2 refused: code \"secret\": hasPassword is true, but the file does not contain the link's password");
  }

  @Test
  void aLinkWithRulesIsReportedAndNeverImportedWithoutThem() throws IOException {
    List<RuleText> texts =
        List.of(
            new RuleText(
                "https://example.com/ios", List.of(new ConditionText("device", null, "ios"))));
    assertThat(RulesReader.read(texts)).isInstanceOf(Rules.Valid.class);
    LinkSettings settings =
        LinkSettings.NONE.withRules(((Rules.Valid) RulesReader.read(texts)).rules());
    String file = export(link(0, key(MAIN, "ruled"), settings, LinkMetadata.EMPTY));

    assertThat(reported).containsExactly("code \"ruled\": its rules were not exported");
    assertThat(RowText.of(read(file)))
        .containsExactly(
            "line 2 refused: code \"ruled\": rules \"1\": the link has rules, but the file does not contain them");
  }

  @Test
  void aTrashedLinkIsImportedAsTrashed() throws IOException {
    String file =
        export(link(0, key(MAIN, "a"), LinkSettings.NONE.withTrashed(true), LinkMetadata.EMPTY));

    assertThat(RowText.of(read(file)).getFirst()).contains("binned=true");
  }

  @Test
  void anUnknownVisitCountIsImportedAsTheVisitLimit() throws IOException {
    LinkSettings settings = LinkSettings.NONE.withMaxVisits(5);
    String file =
        export(link(LinkStore.VISITS_UNKNOWN, key(MAIN, "a"), settings, LinkMetadata.EMPTY));

    assertThat(file).contains(",used-up,,0,");
    assertThat(RowText.of(read(file)).getFirst()).contains("max=5", "charged=5");
  }

  @Test
  void aFullDiskFailsTheExport() {
    OutputStream full =
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            throw new IOException("no space left");
          }
        };
    Link link = link(0, key(MAIN, "a"), LinkSettings.NONE, new LinkMetadata("t".repeat(512), ""));

    assertThatThrownBy(() -> form(full, 0).write(exportedLinks(Collections.nCopies(1_000, link))))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("no space left");
  }

  private static NamedDomain made(String name) {
    STORE.domains().create(name, false, Fallbacks.NONE).toCompletableFuture().join();
    return STORE.domains().current().named(name).orElseThrow();
  }

  private Link link(int visits, LinkKey key, LinkSettings settings, LinkMetadata metadata) {
    counted = visits;
    LinkContent draft =
        new LinkContent("https://example.com/", settings, metadata, LinkContent.NO_AUTHOR);
    return new Link(12, 2, key, draft, CREATED, NOW);
  }

  /**
   * Returns the row expected from importing this link's export, without the fields that CSV omits.
   */
  private String arrival(Link link) {
    ImportOrigin origin =
        new ImportOrigin(
            ImportOrigin.NO_NUMBER,
            link.version(),
            Optional.of(link.created()),
            Optional.of(link.changed()),
            counted,
            link.metadata().previousCodes());
    SourceLink foreign =
        SourceLink.of(link.key().code(), link.target())
            .withDomain(link.key().domain() == OTHER.number() ? OTHER.name() : "")
            .withTitle(link.metadata().title())
            .withNote(link.metadata().note())
            .withTags(link.metadata().tags().names().stream().map(TagName::text).toList())
            .withSettings(_ -> link.settings())
            .withVisits(link.metadata().importedVisits())
            .withOrigin(_ -> origin);
    return "line 2 " + RowText.of(foreign);
  }

  private Link any(Random random) {
    NamedDomain domain = random.nextBoolean() ? MAIN : OTHER;
    LinkSettings settings =
        LinkSettings.NONE
            .withEnabled(random.nextBoolean())
            .withTrashed(random.nextInt(4) == 0)
            .withValidSince(time(random))
            .withValidUntil(time(random))
            .withForwardsQuery(random.nextBoolean())
            .withRedirectStatus(random.nextBoolean() ? LinkSettings.DEFAULT_STATUS : 308)
            .withCacheSeconds(random.nextInt(3) * 60)
            .withCrawlable(random.nextBoolean())
            .withMaxVisits(random.nextInt(3));
    LinkMetadata metadata =
        new LinkMetadata(
            text(random, 20),
            text(random, 40),
            anyTags(random),
            random.nextLong(1_000_000_000_000L),
            random.nextInt(4) == 0 ? List.of("=old", "ü/1") : List.of());
    counted = random.nextInt(10);
    LinkContent draft =
        new LinkContent(
            "https://example.com/?" + random.nextInt(), settings, metadata, LinkContent.NO_AUTHOR);
    return new Link(
        random.nextInt(1_000), 1 + random.nextInt(9), anyKey(domain, random), draft, CREATED, NOW);
  }

  private static Optional<Instant> time(Random random) {
    return random.nextBoolean()
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(random.nextLong(LinkSettings.MAX_TIME.toEpochMilli())));
  }

  private static String text(Random random, int maxLength) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(maxLength); i > 0; i--) {
      text.append(random.nextInt(20) == 0 ? "🏿" : NASTY.charAt(random.nextInt(NASTY.length())));
    }
    return text.toString();
  }

  private static LinkKey anyKey(NamedDomain domain, Random random) {
    while (true) {
      String code = text(random, 8);
      if (LinkKey.parse(domain.domain(), code) instanceof LinkKey.Valid(LinkKey key)) {
        return key;
      }
    }
  }

  private static Tags anyTags(Random random) {
    List<TagName> names = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      if (TagName.parse(text(random, 8)) instanceof TagName.Valid(TagName name)) {
        names.add(name);
      }
    }
    return Tags.of(names);
  }

  private static LinkKey key(NamedDomain domain, String code) {
    return ((LinkKey.Valid) LinkKey.parse(domain.domain(), code)).key();
  }

  private static Tags tags(String... names) {
    List<TagName> parsed = new ArrayList<>();
    for (String name : names) {
      parsed.add(((TagName.Valid) TagName.parse(name)).name());
    }
    return Tags.of(parsed);
  }

  private String export(Link link) throws IOException {
    LinkContent moved = link.content().movedTo(link.key().code(), true);
    link.otherKeys().forEach(key -> records.put(key, link.withKey(key).withContent(moved)));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    form(out, counted).write(exportedLinks(List.of(link)));
    return out.toString(UTF_8);
  }

  private CsvLinkWriter form(OutputStream out, int visits) {
    ShortUrls urls = new ShortUrls(BaseUrl.parse("goto.example"), STORE.domains());
    return new CsvLinkWriter(
        out,
        1,
        new LinkValues(urls, new LinkStates(NOW, _ -> visits)),
        key -> Optional.ofNullable(records.get(key)),
        _ -> 12,
        reported::add);
  }

  private static ExportedLinks exportedLinks(List<Link> links) {
    return new ExportedLinks() {
      @Override
      public DomainList domains() {
        return STORE.domains().current();
      }

      @Override
      public void forEach(Each each) throws IOException {
        for (Link link : links) {
          each.link(link, link.key().domain() == OTHER.number() ? OTHER : MAIN);
        }
      }
    };
  }

  private static Source read(String file) throws IOException {
    return new CsvSource(new ByteArrayInputStream(file.getBytes(UTF_8)), TextOptions.DEFAULT);
  }
}
