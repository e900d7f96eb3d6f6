package gotourl.transfer.file;

import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Domains;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.SampleDomains;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.ImportServer;
import gotourl.transfer.JobSummary;
import gotourl.transfer.Jobs;
import gotourl.transfer.TestImports;
import gotourl.transfer.Transfer;
import gotourl.transfer.UndoOptions;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.DomainChoice;
import gotourl.transfer.model.Report;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AliasImportTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");
  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));
  private static final ImportOptions REPLACE = ImportOptions.DEFAULT.onConflict(OnConflict.REPLACE);

  private static final String BITLY =
      """
      Bitlink,Custom Link,Long URL,Engagements
      bit.ly/3xYz,"go.test/menu,go.test/lunch",http://a/,7
      """;

  private MemoryStore store = new MemoryStore();

  @Test
  void theOtherCodesOfARowBecomeAliases() throws IOException {
    Report predicted = load(BITLY, ImportOptions.DEFAULT.dry());

    assertThat(load(BITLY)).isEqualTo(predicted).extracting(Report::added).isEqualTo(3L);
    assertThat(link("3xYz")).isEqualTo(link("lunch")).isEqualTo(link("menu"));
    assertThat(link("menu").metadata().aliases()).containsExactly("3xYz", "lunch");
    assertThat(load(BITLY).same()).isEqualTo(3);
    assertThat(load(BITLY, REPLACE).same()).isEqualTo(3);
  }

  @Test
  void aCodeOnAnotherDomainBecomesASeparateLink() throws IOException {
    List<String> messages = new ArrayList<>();
    Report report =
        transfer()
            .importing("file", ImportOptions.DEFAULT, row -> messages.add(row.message()))
            .run(new CsvSource(bytes(BITLY), TextOptions.DEFAULT), new DomainChoice.Own());

    assertThat(report.added()).isEqualTo(3);
    int bitly = store.domains().current().named("bit.ly").orElseThrow().number();
    LinkFilter filter = LinkFilter.of(new LinkFilter.OfDomain(bitly));
    assertThat(export(ExportFormat.CSV, filter))
        .contains("/3xYz,http://a/,bit.ly,", ",active,0,0,");
    assertThat(messages).anyMatch(message -> message.endsWith("because it is on another domain"));
  }

  @Test
  void aTakenCodeIsReportedAndKeepsItsTarget() throws IOException {
    Report report = load(BITLY.replace("Engagements\n", "Engagements\nbit.ly/3xYz,,http://b/,\n"));

    assertThat(report.taken()).isEqualTo(1);
    assertThat(link("3xYz").target()).isEqualTo("http://b/");
    assertThat(link("menu").metadata().aliases()).containsExactly("lunch");
  }

  @Test
  void theOtherCodesKeepTheirTargetIfTheMainCodeIsTaken() throws IOException {
    load("code,url\nmenu,http://b/\n");

    assertThat(load(BITLY).added()).isEqualTo(2);

    assertThat(link("3xYz").target()).isEqualTo("http://a/");
    assertThat(link("menu").version()).isEqualTo(1);
  }

  @Test
  void replacingALinkKeepsItsAliases() throws IOException {
    load("code,url,aliases\nmenu,http://b/,\"food, eat\"\n");
    load(BITLY, REPLACE);
    load("code,url\nmenu,http://c/\n", REPLACE);

    assertThat(link("menu").metadata().aliases()).containsExactly("food", "eat", "3xYz", "lunch");
    assertThat(link("food")).isEqualTo(link("lunch"));
    assertThat(link("food").target()).isEqualTo("http://c/");
  }

  @ParameterizedTest
  @EnumSource(names = {"GOTO", "CSV"})
  void anExportRestoresAliasesWithOrWithoutTheirRows(ExportFormat format) throws IOException {
    load(BITLY);
    String complete = export(format, LinkFilter.ALL);
    String partial = export(format, LinkFilter.of(new LinkFilter.WithPrefix("menu")));

    for (String file : List.of(complete, partial)) {
      store = new MemoryStore();
      assertThat(load(file).added()).isEqualTo(3);
      assertThat(link("lunch").metadata().aliases()).containsExactly("3xYz", "lunch");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"GOTO", "CSV"})
  void anExportRestoresALinkThatMovedToAnotherDomain(ExportFormat format) throws IOException {
    moveMenuToShop(DomainOptions.NONE);
    String file = export(format, LinkFilter.ALL);
    store = new MemoryStore();
    addDomain("first.example", DomainOptions.NONE);

    load(file);

    int shop = store.domains().current().named("shop.example").orElseThrow().number();
    assertThat(link("menu").key().domain()).isEqualTo(shop);
  }

  @Test
  void aPreviousCodeDoesNotDisplaceItsLinkIfTheirDomainsAreMerged() throws IOException {
    moveMenuToShop(DomainOptions.NONE);
    String file = export(ExportFormat.CSV, LinkFilter.ALL);
    store = new MemoryStore();

    transfer()
        .importing("file", ImportServer.option("domain", "DEFAULT"), _ -> {})
        .run(bytes(file));

    assertThat(link("menu").hasOtherCodes()).isFalse();
  }

  @Test
  void theOldUrlOfALinkInAPrivateDomainIsNotPublishedByAnExportOrAReplacement() throws IOException {
    moveMenuToShop(DomainOptions.NONE.withPrivate(true));

    assertThat(export(ExportFormat.NGINX_MAP, LinkFilter.ALL)).doesNotContain("http://a/");
    load("code,url\nmenu,http://a/\n", REPLACE);
    assertThat(link("menu").key().domain()).isNotEqualTo(DomainKey.DEFAULT_NUMBER);
    assertThat(link("menu").settings().isPrivate()).isTrue();
  }

  private void moveMenuToShop(DomainOptions options) throws IOException {
    load("code,url\nmenu,http://a/\n");
    LinkKey to = LinkKey.ofStored(addDomain("shop.example", options), "menu");
    store.move(key("menu"), 1, to, link("menu").content(), true).toCompletableFuture().join();
  }

  private DomainKey addDomain(String name, DomainOptions options) {
    var created = store.domains().create(name, false, Fallbacks.NONE, options);
    return ((Domains.Saved) created.toCompletableFuture().join()).domain().domain();
  }

  @Test
  void theOtherCodesKeepTheirTargetIfAnotherSpellingOfTheMainCodeIsTaken() throws IOException {
    store
        .domains()
        .update(DomainKey.DEFAULT_NUMBER, domain -> domain.withOptions(SampleDomains.ALL_OPTIONS))
        .toCompletableFuture()
        .join();
    load("code,url\nmy-link,http://b/\n");

    Report report = load("Bitlink,Custom Link,Long URL\nbit.ly/3xYz,bit.ly/mylink,http://a/\n");

    assertThat(report.taken()).isEqualTo(1);
    assertThat(link("3xYz").key()).isEqualTo(key("3xYz"));
    assertThat(link("3xYz").settings().movedTo()).isEmpty();
    assertThat(link("3xYz").target()).isEqualTo("http://a/");
    assertThat(link("my-link").target()).isEqualTo("http://b/");
  }

  @Test
  void anUndoMovesTheAliasesToTheTrash(@TempDir Path directory) throws Exception {
    Jobs jobs = new Jobs(directory, InstantSource.system());
    JobSummary job =
        jobs.runImport(transfer(), "rows", ImportOptions.DEFAULT, false, 0, bytes(BITLY), _ -> {})
            .job();

    long undo = jobs.startUndo(transfer(), job, new UndoOptions(false, false), 0).id();
    TestImports.awaitEnd(jobs, undo);

    assertThat(List.of("menu", "3xYz", "lunch")).allMatch(code -> link(code).settings().trashed());
  }

  private Transfer transfer() {
    return new Transfer(store, new MemoryCredentials(), POLICY, BASE);
  }

  private Report load(String file) throws IOException {
    return load(file, ImportOptions.DEFAULT);
  }

  private Report load(String file, ImportOptions options) throws IOException {
    return transfer().importing("file", options, _ -> {}).run(bytes(file));
  }

  private String export(ExportFormat format, LinkFilter filter) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    transfer().exporting(filter).run(out, new ExportOptions(format, false), _ -> {});
    return out.toString(UTF_8);
  }

  private static ByteArrayInputStream bytes(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }

  /** Returns the link that visitors of this code reach. */
  private Link link(String code) {
    return store.findCurrent(key(code)).toCompletableFuture().join().orElseThrow();
  }
}
