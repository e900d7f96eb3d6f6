package gotourl.transfer.model;

import static gotourl.support.Keys.key;
import static gotourl.support.SampleDomains.changeFallbacks;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CredentialLimits;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import gotourl.link.AddOptions;
import gotourl.link.ImportOrigin;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.PasswordHash;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.SampleDomains;
import gotourl.support.Seed;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.Transfer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that exporting, importing and exporting again gives exactly the same bytes. */
class RoundTripTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");

  private static final UrlPolicy POLICY = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  private static final Instant THEN = Instant.parse("2012-03-04T05:06:07.089Z");

  private static final PasswordHash PASSWORD =
      new PasswordHash("pbkdf2-sha256$210000$" + "A".repeat(22) + "$" + "B".repeat(43));

  private final List<String> left = new ArrayList<>();

  /** The link store and credentials of one server, which a test exports from or imports into. */
  private static final class Server {
    final MemoryStore store = new MemoryStore();
    final MemoryCredentials credentials = new MemoryCredentials();
    final Transfer transfer = new Transfer(store, credentials, POLICY, BASE, time -> {});

    byte[] export(boolean isSensitive) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      try {
        transfer.exporting(LinkFilter.ALL).everything(out, isSensitive);
      } catch (IOException e) {
        throw new AssertionError(e);
      }
      return out.toByteArray();
    }
  }

  private Report runImport(Server server, byte[] export) throws IOException {
    return server
        .transfer
        .importing("export", ImportOptions.DEFAULT, this::note)
        .run(new ByteArrayInputStream(export));
  }

  private void note(RowReport row) {
    if (row.outcome().needsAttention() && row.diagnostic().code() != Diagnostic.Code.KEY_ADDED) {
      left.add(row.toString());
    }
  }

  private static TagName tag(String name) {
    return ((TagName.Valid) TagName.parse(name)).name();
  }

  /** Returns a server that contains every kind of exportable data. */
  private static Server full() {
    Server server = new Server();
    MemoryStore store = server.store;
    server.credentials.replaceAdminSecret(
        new NewCredential("admin", Set.of(Scope.ADMIN), CredentialLimits.NONE, null), hash(1));
    server.credentials.add(
        new NewCredential(
            "shop \"é\"",
            Set.of(Scope.READ, Scope.CREATE),
            new CredentialLimits(Set.of("go.example"), Set.of("b", "a"), 300),
            Instant.parse("2030-01-01T00:00:00Z")),
        hash(2));
    server.credentials.add(
        new NewCredential("gone", Set.of(Scope.READ), CredentialLimits.NONE, null), hash(3));
    server.credentials.revoke(3);
    NamedDomain domain =
        ((gotourl.link.Domains.Saved)
                store
                    .domains()
                    .create(
                        "go.example",
                        true,
                        new Fallbacks(
                            Optional.of("https://example.com/"),
                            Optional.empty(),
                            Optional.of("https://example.com/expired"),
                            true),
                        SampleDomains.ALL_OPTIONS)
                    .toCompletableFuture()
                    .join())
            .domain();
    changeFallbacks(
            store.domains(),
            DomainKey.DEFAULT_NUMBER,
            _ -> Fallbacks.NONE.withUnknown(Optional.of("https://u.org/")))
        .toCompletableFuture()
        .join();
    store.tags().create(tag("nobody's"));
    store.claim(7, 0, 64);
    add(store, key("plain"), LinkContent.to("https://example.com/"), ImportOrigin.LOCAL);
    add(
        store,
        key(domain.domain(), "Ümläut/😀"),
        new LinkContent("https://example.com/%F0?q=%22%27#x", settings(), metadata(), 2),
        new ImportOrigin(9, 4, Optional.of(THEN), Optional.of(THEN.plusMillis(1)), 3));
    add(
        store,
        key("binned"),
        new LinkContent(
            "http://a/",
            LinkSettings.NONE.withTrashed(true).withEnabled(false),
            LinkMetadata.EMPTY,
            0),
        ImportOrigin.at(THEN));
    add(store, key("mistyped"), LinkContent.to("http://m/"), ImportOrigin.LOCAL);
    LinkContent moved = LinkContent.to("http://m/");
    assertThat(
            store
                .move(key("mistyped"), 1, key("corrected"), moved, true)
                .toCompletableFuture()
                .join())
        .isInstanceOf(LinkStore.Saved.class);
    add(store, key("gone"), LinkContent.to("http://gone/"), ImportOrigin.LOCAL);
    store.remove(key("gone"), LinkStore.ANY_VERSION).toCompletableFuture().join();
    return server;
  }

  private static void add(MemoryStore store, LinkKey key, LinkContent draft, ImportOrigin origin) {
    assertThat(store.add(key, draft, AddOptions.from(origin)).toCompletableFuture().join())
        .isInstanceOf(LinkStore.Saved.class);
  }

  private static LinkSettings settings() {
    Rules rules =
        ((Rules.Valid)
                RulesReader.read(
                    List.of(
                        new RuleText(
                            "https://example.com/de",
                            List.of(
                                new ConditionText("language", null, "de"),
                                new ConditionText("query", "a", null))))))
            .rules();
    return LinkSettings.NONE
        .withValidSince(Optional.of(THEN))
        .withValidUntil(Optional.of(THEN.plusSeconds(5)))
        .withForwardsQuery(true)
        .withRedirectStatus(308)
        .withCacheSeconds(60)
        .withCrawlable(true)
        .withMaxVisits(10)
        .withPassword(Optional.of(PASSWORD))
        .withRules(rules);
  }

  private static LinkMetadata metadata() {
    return new LinkMetadata(
        "=title, \"quoted\"",
        "two\nlines\u2028 and \u0001",
        Tags.of(List.of(tag("News"), tag("a b"))),
        12_345);
  }

  private static SecretHash hash(int fill) {
    byte[] bytes = new byte[SecretHash.BYTES];
    java.util.Arrays.fill(bytes, (byte) fill);
    return SecretHash.of(bytes);
  }

  @Test
  void aSensitiveExportRecreatesTheServer() throws IOException {
    Server first = full();
    byte[] export = first.export(true);
    Server second = new Server();
    second.credentials.replaceAdminSecret(
        new NewCredential("admin", Set.of(Scope.ADMIN), CredentialLimits.NONE, null), hash(9));

    assertThat(runImport(second, export))
        .isEqualTo(
            new Report(5, 0, 0, 0, 0, 0)
                .with(new RedirectCounts(0, 1, 0, 0, 1, 0))
                .with(new Report.AliasReport(1, 0)));

    assertThat(left).isEmpty();
    assertThat(new String(second.export(true), StandardCharsets.UTF_8))
        .isEqualTo(new String(export, StandardCharsets.UTF_8));
    assertThat(second.store.secret()).isEqualTo(first.store.secret());
    assertThat(second.store.nextNumber()).isEqualTo(first.store.nextNumber());
    assertThat(second.store.visits(9)).isEqualTo(3);
    assertThat(second.credentials.nextNumber()).isEqualTo(4);
    assertThat(second.credentials.find(hash(2)).map(StoredCredential::expires))
        .contains(Instant.parse("2030-01-01T00:00:00Z"));
    assertThat(second.credentials.find(hash(9))).as("the new server's own").isPresent();
  }

  @Test
  void anOrdinaryExportSurvivesARoundTrip() throws IOException {
    Server first = full();
    first.store.remove(
        key(
            first.store.domains().current().named("go.example").orElseThrow().domain(),
            "ümläut/😀"),
        LinkStore.ANY_VERSION);
    byte[] export = first.export(false);
    Server second = new Server();

    runImport(second, export);

    assertThat(left).isEmpty();
    assertThat(new String(second.export(false), StandardCharsets.UTF_8))
        .isEqualTo(new String(export, StandardCharsets.UTF_8));
    assertThat(new String(export, StandardCharsets.UTF_8))
        .doesNotContain("hash")
        .doesNotContain("secret");
  }

  /**
   * The export contains no API keys, but its links refer to their authors by key number. A key that
   * is created later must not get one of those numbers, or it would appear to be the author.
   */
  @Test
  void theNumbersOfAuthorsWhoWereNotExportedAreNotReused() throws IOException {
    byte[] export = madeBy(2, 7).export(false);
    Server second = new Server();

    runImport(second, export);

    assertThat(second.export(false)).isEqualTo(export);
    second.credentials.add(
        new NewCredential("b", Set.of(Scope.READ), CredentialLimits.NONE, null), hash(1));
    assertThat(second.credentials.all())
        .extracting(kept -> kept.credential().number())
        .containsExactly(8);
    runImport(second, madeBy(2, 7, 8, 9).export(false));
    assertThat(authors(second)).containsExactly(2, 7, LinkContent.NO_AUTHOR, 9);
  }

  @Test
  void importedLinksAreNotAttributedToALocalAuthorWithTheSameNumber() throws IOException {
    Server second = new Server();
    second.credentials.replaceAdminSecret(
        new NewCredential("admin", Set.of(Scope.ADMIN), CredentialLimits.NONE, null), hash(9));
    runImport(second, madeBy(1, 2, Integer.MAX_VALUE - 1).export(false));
    assertThat(authors(second)).containsExactly(LinkContent.NO_AUTHOR, 2, LinkContent.NO_AUTHOR);
    assertThat(second.credentials.nextNumber()).as("numbers are left").isEqualTo(3);
  }

  private static Server madeBy(int... authors) {
    Server server = new Server();
    for (int author : authors) {
      LinkContent draft =
          new LinkContent("http://a/" + author, LinkSettings.NONE, LinkMetadata.EMPTY, author);
      add(server.store, key("by" + author), draft, ImportOrigin.at(THEN));
    }
    return server;
  }

  private static List<Integer> authors(Server server) {
    return server
        .store
        .list(ListRequest.first(ListRequest.Order.OLDEST, ListRequest.MAX_LIMIT))
        .thenApply(listed -> ((LinkStore.Page) listed).links().stream().map(Link::author).toList())
        .toCompletableFuture()
        .join();
  }

  @Test
  void aLinkWhosePasswordIsNotInTheExportIsRefused() throws IOException {
    Server second = new Server();

    Report report = runImport(second, full().export(false));

    assertThat(report.refused()).isEqualTo(1);
    assertThat(left)
        .singleElement()
        .asString()
        .contains("\"ümläut/😀\" has a password that is not in the export");
    assertThat(second.store.size()).isEqualTo(4);
  }

  @Test
  void importingTheSameExportTwiceChangesNothing() throws IOException {
    byte[] export = full().export(true);
    Server second = new Server();
    runImport(second, export);
    byte[] before = second.export(true);

    assertThat(runImport(second, export))
        .isEqualTo(
            new Report(0, 5, 0, 0, 0, 0)
                .with(new RedirectCounts(0, 1, 0, 0, 1, 0))
                .with(new Report.AliasReport(0, 1)));

    assertThat(second.export(true)).isEqualTo(before);
    assertThat(left).isEmpty();
  }

  /**
   * Simulates an import that was killed partway, by importing a truncated export. Importing the
   * full export afterward must add whatever is missing.
   */
  @Test
  @Tag("slow")
  void importingAFullExportCompletesATruncatedOne() throws IOException {
    byte[] export = full().export(true);
    int cuts = Seed.rounds(150, export.length);
    for (int round = 0; round < cuts; round++) {
      int cut = (int) ((long) round * export.length / cuts);
      Server second = new Server();
      runImport(second, java.util.Arrays.copyOf(export, cut));
      runImport(second, export);
      assertThat(second.export(true)).as("cut at %d", cut).isEqualTo(export);
    }
  }

  @Test
  void aTruncatedExportIsReported() throws IOException {
    byte[] export = full().export(true);
    String whole = new String(export, StandardCharsets.UTF_8);
    String torn = whole.substring(0, whole.indexOf("{\"type\":\"end\""));

    runImport(new Server(), torn.getBytes(StandardCharsets.UTF_8));

    assertThat(left).singleElement().asString().contains("the export is truncated");
  }

  @Test
  void aLineThatIsMissingInTheMiddleIsNoticed() throws IOException {
    String whole = new String(full().export(true), StandardCharsets.UTF_8);
    String without =
        whole
            .lines()
            .filter(line -> !line.contains("\"plain\""))
            .collect(java.util.stream.Collectors.joining("\n"));

    runImport(new Server(), without.getBytes(StandardCharsets.UTF_8));

    assertThat(left)
        .singleElement()
        .asString()
        .contains("the export should have 5 links but has 4");
  }

  @Test
  void aRevokedApiKeyIsNotRestored() throws IOException {
    byte[] export = full().export(true);
    Server second = new Server();
    runImport(second, export);
    second.credentials.revoke(2);

    runImport(second, export);

    assertThat(second.credentials.find(hash(2))).isEmpty();
    assertThat(left).singleElement().asString().contains("may have been revoked on this server");
  }

  @Test
  void aServerThatHasGeneratedCodesKeepsItsSecretAndWarns() throws IOException {
    Server second = new Server();
    second.store.claim(7, 0, 1);
    byte[] other = second.store.secret();

    String export = new String(full().export(true), StandardCharsets.UTF_8);
    String changed = export.replaceFirst("\"secret\":\"....", "\"secret\":\"AAAA");
    Report report = runImport(second, changed.getBytes(StandardCharsets.UTF_8));

    assertThat(report.refused()).isZero();
    assertThat(second.store.secret()).isEqualTo(other);
    assertThat(left).singleElement().asString().contains("this server has already generated codes");
    assertThat(second.store.size()).isEqualTo(5);
  }

  @Test
  void aCaseSensitiveServerRefusesACaseInsensitiveExport() {
    String export = "{\"type\":\"export\",\"format\":1,\"caseSensitive\":false}\n";
    org.assertj.core.api.Assertions.assertThatThrownBy(
            () -> runImport(new Server(), export.getBytes(StandardCharsets.UTF_8)))
        .isInstanceOf(TransferException.class)
        .hasMessageContaining("-case-insensitive");
  }

  @Test
  void anUnknownFieldRejectsItsRow() throws IOException {
    Server second = new Server();
    runImport(
        second,
        "{\"shortCode\":\"a\",\"longUrl\":\"http://a/\",\"colour\":\"red\"}\n{\"shortCode\":\"b\",\"longUrl\":\"http://b/\"}"
            .getBytes(StandardCharsets.UTF_8));
    assertThat(left).containsExactly("line 1: unknown field \"colour\"");
    assertThat(second.store.size()).isEqualTo(1);
  }

  @Test
  void linesWithoutATypeAreLinks() throws IOException {
    Server second = new Server();
    Report report =
        runImport(
            second,
            "\n {\"shortCode\":\"a\",\"longUrl\":\"http://a/\",\"tags\":[\"x\"]} \r\n"
                .getBytes(StandardCharsets.UTF_8));
    assertThat(report.added()).isEqualTo(1);
    Link link = second.store.find(key("a")).toCompletableFuture().join().orElseThrow();
    assertThat(link.metadata().tags().names()).containsExactly(tag("x"));
  }

  @Test
  void linksAfterTheHighestImportedNumberSurviveARoundTrip() throws IOException {
    Server first = new Server();
    String row =
        "{\"shortCode\":\"a\",\"longUrl\":\"http://a/\",\"number\":"
            + ImportOrigin.MAX_NUMBER
            + "}";
    runImport(first, row.getBytes(StandardCharsets.UTF_8));
    add(first.store, key("b"), LinkContent.to("http://b/"), ImportOrigin.LOCAL);

    assertThat(runImport(new Server(), first.export(false)).added()).isEqualTo(2);
    assertThat(left).isEmpty();
  }
}
