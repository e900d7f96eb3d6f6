package gotourl.cli;

import static gotourl.support.ExternalIdContract.withId;
import static gotourl.support.Keys.key;
import static gotourl.support.SampleDomains.changeFallbacks;
import static gotourl.support.Shortening.shortenUrl;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.NewCredential;
import gotourl.access.PackedUser;
import gotourl.access.Scope;
import gotourl.click.ClickFilter;
import gotourl.click.Dimension;
import gotourl.click.LinkNumbers;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.journal.SyncPolicy;
import gotourl.link.Domains;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Page;
import gotourl.link.PendingPage;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.LinkWalk;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.store.audit.AuditFiles;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.MigrationStage;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.clicks.ClickDisks;
import gotourl.store.clicks.EmbeddedClicks;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.support.AuditStoreContract;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Eventually;
import gotourl.support.RandomLinkContent;
import gotourl.support.TestUsers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code goto import -from-data} into a cluster, and {@code goto export} from it. */
@Tag("cluster")
class ClusterMigrationTest {

  private static final long SEED = 23;
  private static final int LINKS = 30;
  private static final UrlPolicy POLICY =
      new UrlPolicy(new UrlPolicy.Options(BaseUrl.parse("http://localhost"), Set.of()));

  @TempDir Path dir;

  private final Random random = new Random(SEED);
  private ClusterAddress cluster;

  @BeforeEach
  void open() throws Exception {
    cluster = CassandraKeyspaces.empty(false);
  }

  @AfterEach
  void close() {
    CassandraKeyspaces.release();
  }

  private record Done(int code, String out, String err) {}

  private static Done run(String... words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            () -> false,
            InputStream.nullInputStream());
    int code = Main.run(terminal, Map.of(), words);
    return new Done(code, out.toString(UTF_8), err.toString(UTF_8));
  }

  private String path(String name) {
    return dir.resolve(name).toString();
  }

  private String address() {
    return cluster.toString();
  }

  private Done migrate(String... more) {
    return run(
        Stream.concat(
                Stream.of("import", "-from-data", path("d"), "-store", address()), Stream.of(more))
            .toArray(String[]::new));
  }

  /** Exports a data directory or the cluster, and returns the lines. */
  private List<String> export(String format, String setting, String where) throws IOException {
    Path file = dir.resolve("export");
    String[] words =
        format.equals("goto")
            ? new String[] {"export", file.toString(), "-sensitive", setting, where}
            : new String[] {"export", file.toString(), "-to", format, setting, where};
    Done done = run(words);
    assertThat(done.code()).as(done.err()).isEqualTo(ExitCode.DONE);
    // Each sensitive export adds an event to the audit log. Those events are left out, so that
    // exports can be compared.
    return Files.readAllLines(file).stream()
        .filter(row -> !row.contains("\"data.exported\""))
        .toList();
  }

  private EmbeddedStore directory(String name) throws Exception {
    return EmbeddedStore.open(
        new EmbeddedStore.Options(dir.resolve(name), SyncPolicy.NEVER, 1_000, false));
  }

  private static <T> T done(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static Link saved(CompletionStage<? extends Object> save) {
    return ((LinkStore.Saved) done(save)).link();
  }

  private static LinkContent tagged(String target, String... tags) {
    return LinkContent.to(target)
        .withMetadata(
            new LinkMetadata("", "")
                .withTags(Tags.of(List.of(tags).stream().map(TagName::ofStored).toList())));
  }

  /** Adds an example of each kind of data that a data directory can hold. */
  private void fill(EmbeddedStore store) {
    done(
        changeFallbacks(
            store.domains(), 0, _ -> Fallbacks.NONE.withBase(Optional.of("https://a.example/"))));
    // Creating and deleting a domain leaves a gap in this store's domain numbers. The next domain
    // therefore gets a different number in the cluster, which tests that the migration translates
    // domain numbers.
    var unused = (Domains.Saved) done(store.domains().create("x.example", true, Fallbacks.NONE));
    done(store.domains().remove(unused.domain().number()));
    DomainKey other =
        ((Domains.Saved) done(store.domains().create("go.example", true, Fallbacks.NONE)))
            .domain()
            .domain();
    done(store.tags().create(TagName.ofStored("unused")));
    for (String name : List.of("ada", "bob", "eve")) {
      NewCredential made =
          new NewCredential(name, Set.of(Scope.CREATE), CredentialLimits.NONE, null);
      done(store.credentials().add(made, SecretHash.ofText("secret of " + name)));
    }
    done(store.credentials().revoke(2));
    int user = ((CredentialStore.Claimed) done(store.credentials().claimNumber())).number();
    done(store.credentials().users().put(PackedUser.of(TestUsers.user(user, "ada@example.org"))));
    for (int i = 0; i < LINKS; i++) {
      LinkKey key = i % 5 == 0 ? key(other, "d" + i) : key("c" + i);
      saved(store.add(key, RandomLinkContent.stored(random, "https://example.org/" + i)));
    }
    saved(store.add(key("tagged"), tagged("https://example.org/t", "News", "sale")));
    saved(store.replace(key("tagged"), 1, tagged("https://example.org/t2", "News")));
    Link moving = saved(store.add(key("old"), LinkContent.to("https://example.org/m")));
    saved(store.move(key("old"), moving.version(), key("new"), moving.content(), true));
    Link leaving = saved(store.add(key("left"), LinkContent.to("https://example.org/l")));
    saved(store.move(key("left"), leaving.version(), key(other, "left"), leaving.content(), true));
    LinkSettings twice = LinkSettings.NONE.withMaxVisits(2);
    Link counted =
        saved(store.add(key("two"), LinkContent.to("https://example.org/v").withSettings(twice)));
    done(store.countVisit(key("two"), counted.number()));
    saved(store.add(key("gone"), "https://example.org/g"));
    done(store.remove(key("gone"), LinkStore.ANY_VERSION));
    shorten(store, "https://example.org/generated");
  }

  private static Link shorten(LinkStore store, String target) {
    try (Shortener shortener = new Shortener(store, POLICY, new Shortener.Options(7, false))) {
      return saved(shortenUrl(shortener, target));
    }
  }

  private void addClicks(String... rows) throws IOException {
    Path file = dir.resolve("clicks");
    Files.write(file, List.of(rows));
    Done done = run("import", file.toString(), "-from", "clicks", "-file", path("d"));
    assertThat(done.code()).as(done.err()).isEqualTo(ExitCode.DONE);
  }

  @Test
  void theClusterExportsTheSameDataAsTheImportedDirectory() throws Exception {
    try (EmbeddedStore store = directory("d")) {
      fill(store);
    }
    addClicks(
        "{\"time\":\"2026-01-02T03:04:05Z\",\"shortCode\":\"tagged\",\"browser\":\"firefox\"}",
        "{\"time\":\"2026-01-02T03:04:06Z\",\"shortCode\":\"tagged\",\"country\":\"DE\"}",
        "{\"time\":\"2026-02-02T03:04:05Z\",\"shortCode\":\"new\"}",
        "{\"time\":\"2026-02-02T03:04:05Z\",\"orphan\":\"unknown\",\"domain\":\"go.example\"}");
    addClicks("{\"time\":\"2026-02-03T03:04:05Z\",\"shortCode\":\"old\"}");
    try (EmbeddedStore store = directory("d")) {
      done(store.remove(key("old"), LinkStore.ANY_VERSION));
    }
    List<String> links = export("goto", "-file", path("d"));
    List<String> clicks = export("clicks", "-file", path("d"));
    assertThat(clicks).hasSize(5);

    Done up = migrate();
    assertThat(up.code()).as(up.err()).isEqualTo(ExitCode.DONE);
    assertThat(up.out()).contains("5 clicks added or updated", "0 skipped");
    assertThat(export("goto", "-store", address())).isEqualTo(links);
    String moved = AuditStoreContract.events(AuditFiles.in(dir.resolve("d"))).getFirst().text();
    assertThat(dir.resolve("export")).content().contains(moved);
    assertThat(export("clicks", "-store", address())).containsExactlyInAnyOrderElementsOf(clicks);

    assertThat(migrate().out()).contains(": 0 links and 0 clicks added or updated");
  }

  @Test
  void aSecondImportAppliesChangesAndDeletions() throws Exception {
    try (EmbeddedStore store = directory("d")) {
      fill(store);
    }
    migrate();
    try (EmbeddedStore store = directory("d")) {
      change(store);
    }
    Done up = migrate();
    assertThat(up.out()).contains("0 skipped");
    assertThat(export("goto", "-store", address())).isEqualTo(export("goto", "-file", path("d")));
  }

  @Test
  void aSecondImportDeletesTheClicksThatTheSourceHasDeletedAndKeepsTheClustersOwn()
      throws Exception {
    long reset;
    long erased;
    try (EmbeddedStore store = directory("d")) {
      reset = saved(store.add(key("reset"), "https://example.org/")).number();
      erased = saved(store.add(key("erased"), "https://example.org/")).number();
    }
    Instant recently = Instant.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(60);
    String click = "{\"time\":\"%s\",\"shortCode\":\"%s\",\"country\":\"%s\"}";
    addClicks(
        click.formatted("2026-01-02T03:04:05Z", "reset", "DE"),
        click.formatted(recently, "reset", "DE"),
        click.formatted(recently, "erased", "DE"),
        click.formatted(recently.plusSeconds(1), "erased", "FR"));
    try (CliTestServer server = serve();
        EmbeddedStore _ = directory("d")) {
      migrate();
      assertThat(server.visitStatus("reset")).isEqualTo(302);
    }
    try (EmbeddedClicks clicks =
        EmbeddedClicks.open(
            ClickDisks.in(dir.resolve("d")), 36_500, _ -> null, InstantSource.system())) {
      clicks.start(() -> {});
      clicks.purge(ClickFilter.of(LinkNumbers.of(reset)));
      clicks.purge(
          ClickFilter.of(LinkNumbers.of(erased)).with(Map.of(Dimension.COUNTRY, Set.of("DE"))));
    }
    addClicks(
        click.formatted(recently.plusSeconds(2), "reset", "IT"),
        click.formatted(recently.plusSeconds(3), "reset", "IT"));

    assertThat(migrate().code()).isZero();

    assertThat(export("clicks", "-store", address()))
        .hasSize(4)
        .containsAll(export("clicks", "-file", path("d")))
        .noneMatch(row -> row.contains("\"DE\""));
  }

  @Test
  void anImportWithoutAServerKeepsAsMuchHistoryAsTheServersDo() throws Exception {
    Map<Setting, String> settings =
        Map.of(Setting.HTTP, "127.0.0.1:0", Setting.STORE, address(), Setting.HISTORY_DAYS, "1000");
    try (CliTestServer server = new CliTestServer(dir.resolve("server"), settings)) {
      assertThat(server.run("add", "https://example.org/1", "-code", "a").code()).isZero();
    }
    Files.writeString(dir.resolve("links.csv"), "code,url\na,https://example.org/2\n");

    run("import", path("links.csv"), "-on-conflict", "replace", "-store", address());

    try (CassandraStore shared = shared()) {
      String query = "SELECT TTL(target) FROM links WHERE domain = 0 AND code = 'a'";
      assertThat(shared.session().run(SimpleStatement.newInstance(query)).all())
          .anyMatch(row -> row.getInt(0) > Duration.ofDays(999).toSeconds());
    }
  }

  @Test
  void externalIdsThatTwoLinksHaveSwappedArriveWithTheSecondImport() throws Exception {
    try (EmbeddedStore store = directory("d")) {
      saved(store.add(key("a"), withId("x")));
      saved(store.add(key("b"), withId("y")));
    }
    migrate();
    try (EmbeddedStore store = directory("d")) {
      saved(store.replace(key("a"), 1, withId("")));
      saved(store.replace(key("b"), 1, withId("x")));
      saved(store.replace(key("a"), 2, withId("y")));
    }

    assertThat(migrate().out()).contains("0 skipped");

    try (CassandraStore shared = shared()) {
      assertThat(done(shared.find(new ExternalId(0, "x"))).map(Link::key)).contains(key("b"));
      assertThat(done(shared.find(new ExternalId(0, "y"))).map(Link::key)).contains(key("a"));
    }
  }

  /** Makes one change of each kind, including reusing a code for another link. */
  private static void change(EmbeddedStore store) {
    saved(store.replace(key("tagged"), 2, tagged("https://example.org/t3", "News", "more")));
    saved(store.replace(key("tagged"), 3, tagged("https://example.org/t4", "more")));
    Link two = done(store.find(key("two"))).orElseThrow();
    done(store.countVisit(key("two"), two.number()));
    Link moved = done(store.find(key("new"))).orElseThrow();
    saved(store.move(key("new"), moved.version(), key("newer"), moved.content(), true));
    done(store.remove(key("c1"), LinkStore.ANY_VERSION));
    saved(store.add(key("c1"), "https://example.org/another"));
    done(store.remove(key("c2"), LinkStore.ANY_VERSION));
    done(store.credentials().revoke(3));
    shorten(store, "https://example.org/generated/later");
  }

  @Test
  void anImportFollowsAServerUntilItHasStopped() throws Exception {
    EmbeddedStore store = directory("d");
    CompletableFuture<Done> following;
    try (store) {
      fill(store);
      assertThat(migrate().out()).contains("the source server is still running");
      following = CompletableFuture.supplyAsync(() -> migrate("-follow"));
      try (CassandraStore shared = shared()) {
        saved(store.add(key("first"), "https://example.org/first"));
        awaitLink(shared, key("first"));
        change(store);
        done(store.tags().rename(TagName.ofStored("more"), TagName.ofStored("other")));
        saved(store.add(key("second"), "https://example.org/second"));
        awaitLink(shared, key("second"));
        assertThat(following).isNotDone();
      }
    }
    Done done = following.join();
    assertThat(done.code()).as(done.err()).isEqualTo(ExitCode.DONE);
    assertThat(done.out()).contains("0 skipped").doesNotContain("still running");
    assertSameHistories();
    assertThat(export("goto", "-store", address())).isEqualTo(export("goto", "-file", path("d")));
  }

  /**
   * The old server and the cluster both create links between two runs of the migration. Their
   * generated codes and link numbers must not collide.
   */
  @Test
  void theClusterAndTheOldServerNeverGenerateTheSameCode() throws Exception {
    Link there;
    Link here;
    try (EmbeddedStore store = directory("d")) {
      fill(store);
      migrate();
      try (CassandraStore shared = shared()) {
        here = shorten(shared, "https://example.org/here");
        saved(shared.add(key("chosen"), "https://example.org/here"));
      }
      there = shorten(store, "https://example.org/there");
      saved(store.add(key("chosen"), "https://example.org/there"));
    }
    Done up = migrate();
    assertThat(up.out()).contains("1 skipped because of conflicts");
    assertThat(up.err())
        .contains(
            "chosen redirects to https://example.org/here in the cluster, not to https://exam");
    try (CassandraStore shared = shared()) {
      assertThat(done(shared.find(here.key())).map(Link::target)).contains(here.target());
      assertThat(done(shared.find(there.key()))).contains(there);
    }
  }

  @Test
  void aKeyspaceWithLinksOfItsOwnIsRefused() throws Exception {
    try (CassandraStore shared = shared()) {
      shorten(shared, "https://example.org/");
    }
    try (EmbeddedStore store = directory("d")) {
      fill(store);
    }
    Done up = migrate();
    assertThat(up.code()).isEqualTo(ExitCode.FAILED);
    assertThat(up.err()).contains("already contains other links");
  }

  private CliTestServer serve() throws CommandException {
    return new CliTestServer(
        dir.resolve("server"), Map.of(Setting.HTTP, "127.0.0.1:0", Setting.STORE, address()));
  }

  @Test
  void anImportAfterTheSwitchIsRefusedAndChangesNothing() throws Exception {
    try (EmbeddedStore store = directory("d")) {
      fill(store);
    }
    migrate();
    try (CliTestServer server = serve()) {
      assertThat(server.run("rm", "-purge", "tagged").code()).isZero();
    }
    try (CassandraStore shared = shared()) {
      done(shared.access().credentials().revoke(1));
      done(shared.tags().delete(TagName.ofStored("unused")));
    }
    List<String> before = export("goto", "-store", address());

    Done again = migrate();

    assertThat(export("goto", "-store", address())).isEqualTo(before);
    assertThat(again.code()).isEqualTo(ExitCode.FAILED);
    assertThat(again.err()).contains("servers have used the keyspace since");
  }

  @Test
  void aServerThatStartsEarlyTakesOverWhenTheImportIsComplete() throws Exception {
    try (CliTestServer _ = serve()) {
      try (EmbeddedStore store = directory("d")) {
        fill(store);
        assertThat(migrate().code()).isEqualTo(ExitCode.DONE);
        assertThat(migrate().code()).isEqualTo(ExitCode.DONE);
      }
      assertThat(migrate().code()).isEqualTo(ExitCode.DONE);
      try (CassandraStore shared = shared()) {
        Eventually.until("the server has taken over", new MigrationStage(shared)::isSwitched);
      }
    }
    assertThat(migrate().code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void aServerThatRanOnlyBeforeTheImportIsNoSwitch() throws Exception {
    serve().close();
    try (EmbeddedStore store = directory("d")) {
      fill(store);
    }
    migrate();
    assertThat(migrate().code()).isEqualTo(ExitCode.DONE);
  }

  @Test
  void aUsedKeyspaceThatAnEarlierReleaseMigratedIsRefused() throws Exception {
    try (EmbeddedStore store = directory("d")) {
      fill(store);
    }
    migrate();
    serve().close();
    CassandraKeyspaces.run(cluster, "DELETE migration_stage FROM sequences WHERE scope = 0");
    assertThat(migrate().code()).isEqualTo(ExitCode.FAILED);
  }

  /** Returns the histories of all codes and deleted codes, without the store's own numbering. */
  private static List<String> histories(LinkStore store) {
    List<String> lines = new ArrayList<>();
    LinkWalk walk = new LinkWalk(store::list, LinkFilter.ALL).withOtherCodes();
    while (walk.hasNext()) {
      for (Link link : ((Page) walk.next()).links()) {
        versions(store.history(link)).map(each -> describe(store, each)).forEach(lines::add);
        link.lineage().deletedCodes().stream()
            .flatMap(number -> versions(store.deletedHistory(number)))
            .filter(Link::isCurrentCode)
            .map(each -> describe(store, each))
            .forEach(lines::add);
      }
    }
    return lines;
  }

  private static Stream<Link> versions(PendingPage history) {
    return ((Page) history.join()).links().stream();
  }

  private static String describe(LinkStore store, Link version) {
    return List.of(
            store.domains().current().of(version.key().domain()).map(NamedDomain::name),
            version.key().code(),
            version.version(),
            version.target(),
            version.metadata().tags().names(),
            version.author(),
            version.changed())
        .toString();
  }

  private void assertSameHistories() throws Exception {
    try (EmbeddedStore store = directory("d");
        CassandraStore shared = shared()) {
      assertThat(histories(shared)).containsExactlyElementsOf(histories(store));
    }
  }

  private static void edit(LinkStore store, String code, int times) {
    for (int i = 0; i < times; i++) {
      LinkContent content = tagged("https://example.org/edit/" + i, "News").withAuthor(1 + i % 4);
      saved(store.replace(key(code), LinkStore.ANY_VERSION, content));
    }
  }

  @Test
  void historiesArriveWholeAndOnce() throws Exception {
    try (EmbeddedStore store = directory("d")) {
      fill(store);
      edit(store, "c3", 30);
      edit(store, "new", 2);
      done(store.remove(key("left"), LinkStore.ANY_VERSION));
    }
    migrate();
    assertSameHistories();

    try (EmbeddedStore store = directory("d")) {
      change(store);
      done(store.remove(key("new"), LinkStore.ANY_VERSION));
    }
    migrate();
    migrate();
    assertSameHistories();

    try (CliTestServer server = serve()) {
      assertThat(server.run("restore", "newer", "4").code()).isZero();
    }
    try (CassandraStore shared = shared()) {
      assertThat(done(shared.find(key("newer"))).map(Link::target))
          .contains("https://example.org/edit/1");
    }
  }

  @Test
  void historiesKeepToTheLimitsThatTheImportIsGiven() throws Exception {
    try (EmbeddedStore store = directory("d")) {
      fill(store);
      edit(store, "c3", 5);
    }
    try (CassandraStore shared = shared()) {
      migrate("-history-days", "0");
      assertThat(versions(shared.history(key("c3"))).map(Link::version)).containsExactly(6);
      migrate("-history-versions", "2");
      assertThat(versions(shared.history(key("c3"))).map(Link::version)).containsExactly(6, 5, 4);
    }
  }

  @Test
  void aLinkThatIsPurgedInTheSourceLeavesNoVersionsInTheCluster() throws Exception {
    long deletedCode;
    try (EmbeddedStore store = directory("d")) {
      fill(store);
      deletedCode = done(store.find(key("old"))).orElseThrow().number();
      done(store.remove(key("old"), LinkStore.ANY_VERSION));
    }
    migrate();
    try (CassandraStore shared = shared()) {
      assertThat(versions(shared.deletedHistory(deletedCode))).isNotEmpty();
      try (EmbeddedStore store = directory("d")) {
        done(store.purge(key("new"), LinkStore.ANY_VERSION));
      }
      migrate();
      assertThat(versions(shared.deletedHistory(deletedCode))).isEmpty();
    }
  }

  private CassandraStore shared() throws Exception {
    return CassandraStore.open(
        new CassandraStore.Options(
            cluster, Duration.ofSeconds(1), 1 << 24, Duration.ofDays(90), 100, 1));
  }

  private static void awaitLink(LinkStore store, LinkKey key) {
    Eventually.until("the cluster has " + key, () -> done(store.find(key)).isPresent());
  }
}
