package gotourl.transfer.file;

import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.AddOptions;
import gotourl.link.ImportBaseline;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.ShortUrls;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainList;
import gotourl.link.domain.Fallbacks;
import gotourl.link.field.LinkValues;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.SampleDomains;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.Transfer;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.FormatWriter.ExportedLinks;
import gotourl.transfer.model.RedirectCounts;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.RowReport;
import gotourl.transfer.model.Source;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests what a store contains after text files are imported. */
class TextFilesImportTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");

  private static final UrlPolicy POLICY =
      new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("goto.example"), Set.of()));

  private static final Instant NOW = Instant.parse("2024-06-01T00:00:00Z");

  private final MemoryStore store = new MemoryStore();
  private final List<String> left = new ArrayList<>();

  @Test
  void aGotoCsvExportRecreatesTheLinks() throws IOException {
    MemoryStore before = new MemoryStore();
    before.domains().create("other.example", false, Fallbacks.NONE).toCompletableFuture().join();
    LinkSettings settings =
        LinkSettings.NONE
            .withValidUntil(Optional.of(Instant.parse("2030-01-01T00:00:00.001Z")))
            .withRedirectStatus(308)
            .withMaxVisits(5);
    Tags tags = Tags.of(List.of(((TagName.Valid) TagName.parse("=a;b|c")).name()));
    LinkMetadata metadata = new LinkMetadata("=title", "'note\r\n-1", tags, 7);
    ImportOrigin origin =
        new ImportOrigin(
            ImportOrigin.NO_NUMBER, 3, Optional.of(NOW), Optional.of(NOW.plusSeconds(1)), 4);
    add(before, 0, "plain", LinkContent.to("https://example.com/"), ImportOrigin.at(NOW));
    add(before, 1, "=1+1", new LinkContent("https://example.com/f", settings, metadata, 0), origin);
    add(
        before,
        0,
        "=1+1",
        new LinkContent("https://b/", LinkSettings.NONE.withTrashed(true), metadata, 0),
        origin);
    byte[] file = export(before);

    assertThat(runImport(csv(file), new DomainChoice.Own()).added()).isEqualTo(3);
    assertThat(left).isEmpty();
    assertThat(links(store))
        .map(link ->
            link.withContent(
                link.content().withMetadata(link.metadata().withBaseline(ImportBaseline.NONE))))
        .isEqualTo(links(before));
    assertThat(export(store)).asString(UTF_8).isEqualTo(new String(file, UTF_8));
    assertThat(runImport(csv(file), new DomainChoice.Own()).same()).isEqualTo(3);
  }

  @Test
  void aYourlsDumpIsImportedOnceAndSkippedRowsAreReported() throws IOException {
    Report report = runImport(yourls("phpmyadmin.sql"), main());
    RedirectCounts otherStatus = new RedirectCounts(0, 0, 0, 0, 0, 2);

    assertThat(report).isEqualTo(new Report(2, 0, 0, 0, 1, 1).with(otherStatus));
    assertThat(left)
        .satisfiesExactly(
            row -> assertThat(row).endsWith("start the server with -redirect 301"),
            row -> assertThat(row).startsWith("line 20: code \"add\": this short code is reserved"),
            row ->
                assertThat(row)
                    .startsWith("line 21: code \"yourls\" appears earlier in the source"));
    assertThat(link("yourls").metadata().importedVisits()).isEqualTo(5);
    assertThat(link("yourls").created()).isEqualTo("2024-02-01T12:00:00Z");
    assertThat(runImport(yourls("phpmyadmin.sql"), main()))
        .isEqualTo(new Report(0, 2, 0, 0, 1, 1).with(otherStatus));
  }

  @Test
  void aShlinkCsvIsImportedIncludingItsLongestCode() throws IOException {
    Report report = runImport(csv(bytes("csv/shlink-web.csv")), main());

    assertThat(report).isEqualTo(new Report(3, 0, 0, 0, 0, 1));
    assertThat(left).singleElement().asString().startsWith("line 4: code \"add\" on \"s.test\"");
    assertThat(link("x".repeat(255)).target()).isEqualTo("https://example.com/long");
    assertThat(link("a/b/c").target()).isEqualTo("https://example.com/deep");
    assertThat(link("abc").metadata().tags().names()).hasToString("[one, two words]");
  }

  @Test
  void theHostOfTheServerIsTheDefaultDomain() throws IOException {
    byte[] file = "code,url,domain\ndocs,https://a.example/,Goto.Example\n".getBytes(UTF_8);

    assertThat(runImport(csv(file), new DomainChoice.Own()).added()).isEqualTo(1);
    assertThat(store.domains().current().hasOnlyDefault()).isTrue();
  }

  @Test
  void anotherSpellingOfACodeIsAConflictWhereSeparatorsAreIgnored() throws IOException {
    var _ = store.domains().update(0, domain -> domain.withOptions(SampleDomains.ALL_OPTIONS));
    runImport(csv("code,url\non-call,https://a.example/\n".getBytes(UTF_8)), main());

    Report report = runImport(csv("code,url\noncall,https://b.example/\n".getBytes(UTF_8)), main());

    assertThat(report.added()).isZero();
    assertThat(left).singleElement().asString().contains("already redirects to");
  }

  private Report runImport(Source source, DomainChoice choice) throws IOException {
    left.clear();
    return new Transfer(store, new MemoryCredentials(), POLICY, BASE, time -> {})
        .importing("a file", ImportOptions.DEFAULT, this::note)
        .run(source, choice);
  }

  private void note(RowReport row) {
    if (row.outcome().needsAttention()) {
      left.add(row.toString());
    }
  }

  private static DomainChoice main() {
    return new DomainChoice.Named(DomainKey.DEFAULT_NAME);
  }

  private static Source csv(byte[] file) {
    return new CsvSource(new ByteArrayInputStream(file), TextOptions.DEFAULT);
  }

  private static Source yourls(String name) throws IOException {
    return new SqlDump(new ByteArrayInputStream(bytes("yourls/" + name)), TextOptions.DEFAULT);
  }

  private static byte[] bytes(String name) throws IOException {
    try (InputStream in =
        Files.newInputStream(Path.of("goto-transfer/src/test/resources/import", name))) {
      return in.readAllBytes();
    }
  }

  private static byte[] export(MemoryStore store) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ShortUrls urls = new ShortUrls(BaseUrl.parse("goto.example"), store.domains());
    new CsvLinkWriter(
            out,
            1,
            new LinkValues(urls, new LinkStates(NOW, store::visits)),
            key -> store.find(key).toCompletableFuture().join(),
            _ -> 12,
            _ -> {})
        .write(
            new ExportedLinks() {
              @Override
              public DomainList domains() {
                return store.domains().current();
              }

              @Override
              public void forEach(Each each) throws IOException {
                for (Link link : links(store)) {
                  each.link(link, domains().of(link.key().domain()).orElseThrow());
                }
              }
            });
    return out.toByteArray();
  }

  private static List<Link> links(MemoryStore store) {
    ListRequest all = ListRequest.first(ListRequest.Order.OLDEST, ListRequest.MAX_LIMIT);
    return ((LinkStore.Page) store.list(all).join()).links();
  }

  private Link link(String code) {
    return store.find(key(code)).toCompletableFuture().join().orElseThrow();
  }

  private static void add(
      MemoryStore store, int domain, String code, LinkContent draft, ImportOrigin origin) {
    DomainKey of = store.domains().current().of(domain).orElseThrow().domain();
    assertThat(
            store.add(key(of, code), draft, AddOptions.from(origin)).toCompletableFuture().join())
        .isInstanceOf(LinkStore.Saved.class);
  }
}
