package gotourl.http.api.link;

import static gotourl.http.fixture.TestTeam.RESTRICTED;
import static gotourl.http.fixture.TestTeam.column;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestTeam;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.code.LinkKey;
import gotourl.support.Eventually;
import gotourl.support.ForwardingStore;
import gotourl.support.Keys;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the find-and-replace operation on target URLs. {@code UrlReplacementTest} covers which URLs
 * match.
 */
public class ApiReplacementTest {

  private static final String HOST = "{'mode': 'host', 'find': 'old.test', 'replace': 'new.test'}";
  private static final String DOUBLE = "{'mode': 'text', 'find': 'x', 'replace': 'xx'}";
  private static final Callable<?> NOTHING = () -> true;

  private final TestAccounts accounts = new TestAccounts();
  private final AtomicReference<Callable<?>> beforeListing = new AtomicReference<>(NOTHING);
  private final AtomicReference<Callable<?>> beforeSaving = new AtomicReference<>(NOTHING);
  private final AtomicBoolean losesResponse = new AtomicBoolean();
  private final AtomicReference<LinkStore> engine = new AtomicReference<>();
  private final Caller admin;

  // Interfering::new leaks "this", which is safe because Interfering uses only fields that are
  // already initialized.
  @SuppressWarnings("this-escape")
  protected ApiReplacementTest() throws IOException {
    accounts.restart(TestAccounts.SETUP.around(Interfering::new));
    admin = accounts.admin();
  }

  private final class Interfering extends ForwardingStore {
    Interfering(LinkStore store) {
      super(store);
      engine.set(store);
    }

    @Override
    public PendingPage list(ListRequest request) {
      runOnce(beforeListing);
      return super.list(request);
    }

    @Override
    public CompletionStage<Replaced> replace(LinkKey key, int version, LinkContent content) {
      runOnce(beforeSaving);
      CompletionStage<Replaced> saved = super.replace(key, version, content);
      return losesResponse.getAndSet(false)
          ? saved.thenApply(outcome -> unconfirmed(((Saved) outcome).link()))
          : saved;
    }

    private static Unsaved unconfirmed(Link saved) {
      record Applied(Link link) implements UnconfirmedWrite {
        @Override
        public CompletionStage<Boolean> settle() {
          return CompletableFuture.completedFuture(true);
        }
      }
      return new Unsaved(Unsaved.Cause.UNCONFIRMED, Duration.ZERO, Optional.of(new Applied(saved)));
    }

    private static void runOnce(AtomicReference<Callable<?>> action) {
      try {
        var _ = action.getAndSet(NOTHING).call();
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    }
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  @Test
  void theLimitOnATextCountsUnicodeCharacters() throws Exception {
    String body = "{'mode': 'text', 'find': '%s', 'replace': '%s'}";
    String replacement = "🙂".repeat(1_000);

    assertThat(admin.post("replacements", body.formatted("😀".repeat(1_001), replacement)).status())
        .isEqualTo(422);
    assertCounts(
        await(admin.post("replacements", body.formatted("😀".repeat(1_000), replacement))), 0, 0);
  }

  private void create(String code, String target, String more) throws IOException {
    Reply created =
        admin.post("links", "{'shortCode': '%s', 'longUrl': '%s'%s}".formatted(code, target, more));
    assertThat(created.status()).as(created.response().body()).isEqualTo(201);
  }

  private String target(String code) throws IOException {
    return String.valueOf(admin.get("links/" + code).field("longUrl"));
  }

  private static String path(Reply job) {
    return "jobs/" + job.field("id");
  }

  private Reply await(Reply started) throws Exception {
    assertThat(started.status()).as(started.response().body()).isEqualTo(202);
    return Eventually.await(
        () -> admin.get(path(started)), job -> !"running".equals(job.field("state")));
  }

  private Reply replace(Caller caller, String body) throws Exception {
    return await(caller.post("replacements", body));
  }

  private Reply undo(Caller caller, Reply job) throws Exception {
    return await(caller.post(path(job) + "/undo", ""));
  }

  private String report(Reply job) throws IOException {
    return admin.get(path(job) + "/report").response().body();
  }

  private static void assertCounts(Reply job, long replaced, long refused) {
    assertThat(job.field("state")).as(job.response().body()).isEqualTo("done");
    Map<?, ?> rows = (Map<?, ?>) job.field("rows");
    assertThat(rows).extracting("replaced", "refused").containsExactly(replaced, refused);
  }

  private static String rule(String target) {
    return ", 'rules': [{'longUrl': '%s', 'conditions': [{'type': 'language', 'value': 'de'}]}]"
        .formatted(target);
  }

  @Test
  void changesTheTargetRulesAndTemplateInOneVersionThatCanBeUndone() throws Exception {
    String template = ", 'template': 'https://old.test/{1}', 'aliases': ['also']";
    create("all", "https://old.test/a", rule("https://old.test/de") + template);
    create("trashed", "https://old.test/", "");
    admin.delete("links/trashed");

    Reply job = await(admin.post("replacements?state=active,binned,moved", HOST));

    assertCounts(job, 1, 0);
    Reply link = admin.get("links/all");
    assertThat(link.field("version")).isEqualTo(2L);
    assertThat(link.response().body())
        .contains("https://new.test/a", "https://new.test/de", "https://new.test/{1}");
    assertThat(accounts.anonymous().page("/also").all("Location"))
        .containsExactly("https://new.test/a");
    assertThat(target("trashed")).isEqualTo("https://old.test/");
    assertThat(admin.get("audit-log?action=data.replacement-started").response().body())
        .contains("old.test", "new.test");

    Reply undo = undo(admin, job);
    assertThat(admin.get("links/all").response().body()).doesNotContain("new.test");
    undo(admin, undo);
    assertThat(target("all")).isEqualTo("https://new.test/a");
    assertThat(column(admin.get("jobs"), "jobs", "kind"))
        .containsExactly("undo", "undo", "replace");
  }

  @Test
  void aLinkWithOneInvalidUrlIsReportedAndLeftWhole() throws Exception {
    create("loop", "https://ok.test/?old.test", rule("https://old.test/"));
    create("template", "https://ok.test/", ", 'template': 'https://old.test/{1}'");
    create("fine", "https://ok.test/?old.test", "");
    String body = "{'mode': 'text', 'find': 'old.test', 'replace': 'goto.example'}";

    Reply preview = admin.post("replacements/preview", body);
    assertThat(preview.json())
        .containsAllEntriesOf(Map.of("replaced", 1L, "refused", 2L, "exact", true));
    assertThat(column(preview, "examples", "after"))
        .containsExactlyInAnyOrder(
            "https://ok.test/?goto.example", "https://goto.example/{1}", "https://goto.example/");
    assertThat(target("fine")).isEqualTo("https://ok.test/?old.test");

    Reply job = replace(admin, body);
    assertCounts(job, 1, 2);
    assertThat(report(job).lines()).hasSize(2).allMatch(line -> line.contains("redirect loop"));
    assertThat(admin.get("links/loop").field("version")).isEqualTo(1L);
  }

  @Test
  void eachChangeAndItsUndoAreOrdinaryWebhookEvents() throws Exception {
    create("a", "https://old.test/", "");
    Reply webhook = admin.post("webhooks", "{'url': 'https://hooks.example/'}");
    undo(admin, replace(admin, HOST));
    create("last", "https://ok.test/", "");

    String deliveries = "webhooks/" + webhook.field("id") + "/deliveries";
    Eventually.await(() -> admin.get(deliveries).list("deliveries"), all -> all.size() >= 3);
    assertThat(column(admin.get(deliveries), "deliveries", "type"))
        .containsExactlyInAnyOrder("link.updated", "link.updated", "link.created");
  }

  @Test
  void aTemplateCannotLoseAPlaceholder() throws Exception {
    create("t", "https://ok.test/", ", 'template': 'https://ok.test/{1}/{2}'");
    Reply job = replace(admin, "{'mode': 'text', 'find': '/{2}', 'replace': ''}");
    assertThat(report(job)).contains("must keep its placeholders");
  }

  @Test
  void filtersAndShortUrlsSelectTheLinks() throws Exception {
    create("tagged", "https://old.test/", ", 'tags': ['t']");
    create("picked", "https://old.test/", ", 'aliases': ['also']");
    create("other", "https://old.test/", "");

    assertCounts(await(admin.post("replacements?tag=t", HOST)), 1, 0);
    String picked = HOST.replace("}", ", 'shortUrls': ['%s']}");
    assertCounts(replace(admin, picked.formatted(admin.get("links/also").field("shortUrl"))), 1, 0);
    assertThat(target("other")).isEqualTo("https://old.test/");
    assertThat(admin.post("replacements", picked.formatted("goto.example/no")).status())
        .isEqualTo(422);
    assertThat(admin.post("replacements", HOST.replace("}", ", 'shortUrls': []}")).status())
        .isIn(400, 422);
  }

  /**
   * Saves a title directly in the store, as the background task that fetches the titles of target
   * pages does.
   */
  private LinkStore.Replaced saveFetchedTitle(String code, String title) {
    Link link =
        Objects.requireNonNull(engine.get())
            .find(Keys.key(code))
            .toCompletableFuture()
            .join()
            .orElseThrow();
    LinkMetadata titled = link.metadata().withTitleFrom(link.target(), title, link.version() + 1);
    return engine
        .get()
        .replace(link.key(), link.version(), link.content().withMetadata(titled))
        .toCompletableFuture()
        .join();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void titlesThatAreFetchedBeforeOrDuringAnUndoDoNotPreventIt(boolean isDuring) throws Exception {
    create("a", "https://old.test/", "");
    saveFetchedTitle("a", "Old");
    Reply job = replace(admin, HOST);
    if (isDuring) {
      beforeSaving.set(() -> saveFetchedTitle("a", "New"));
    } else {
      saveFetchedTitle("a", "");
      saveFetchedTitle("a", "New");
    }

    Reply undone = undo(admin, job);

    assertThat(admin.get("links/a").json())
        .as(undone.response().body())
        .containsAllEntriesOf(Map.of("title", "Old", "longUrl", "https://old.test/"));
    assertThat(undone.field("done")).isEqualTo(1L);
  }

  @Test
  void aConcurrentEditOfAnotherFieldIsKept() throws Exception {
    create("a", "https://ok.test/x", "");
    beforeSaving.set(() -> admin.patch("links/a", "{'title': 'Mine'}"));

    assertCounts(replace(admin, DOUBLE), 1, 0);
    assertThat(admin.get("links/a").json())
        .containsAllEntriesOf(Map.of("title", "Mine", "longUrl", "https://ok.test/xx"));
  }

  @Test
  void aConcurrentEditOfTheTargetIsNotReplacedAgain() throws Exception {
    create("a", "https://ok.test/x", "");
    beforeSaving.set(() -> admin.patch("links/a", "{'longUrl': 'https://ok.test/xx'}"));

    assertCounts(replace(admin, DOUBLE), 0, 1);
    assertThat(target("a")).isEqualTo("https://ok.test/xx");
  }

  @Test
  void anUnconfirmedSaveIsAppliedOnceAndCanBeUndone() throws Exception {
    create("a", "https://ok.test/x", "");
    losesResponse.set(true);

    Reply job = replace(admin, DOUBLE);
    assertThat(target("a")).isEqualTo("https://ok.test/xx");
    undo(admin, job);
    assertThat(target("a")).isEqualTo("https://ok.test/x");
  }

  @Test
  void aLinkThatIsRenamedDuringTheJobIsReported() throws Exception {
    create("a", "https://ok.test/x", "");
    beforeSaving.set(() -> admin.patch("links/a", "{'shortCode': 'b'}"));

    assertThat(report(replace(admin, DOUBLE))).contains("renamed");
    assertThat(target("b")).isEqualTo("https://ok.test/x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"member", RESTRICTED})
  void aMemberChangesAndUndoesOnlyOwnLinks(String role) throws Exception {
    TestTeam team = new TestTeam(accounts, role);
    create("own", "https://old.test/", ", 'owner': 'group:sales'");
    create("given", "https://old.test/", ", 'owner': 'group:sales'");
    create("foreign", "https://old.test/", ", 'owner': 'group:legal'");
    Reply admins = replace(admin, DOUBLE);

    assertThat(team.ada.post("replacements/preview", HOST).response().body())
        .doesNotContain("foreign");
    Reply job = replace(team.ada, HOST);
    assertCounts(job, 2, 0);
    assertThat(job.field("done")).isEqualTo(2L);
    assertThat(team.stored("own").author()).isEqualTo(team.user(TestAccounts.ADA).number());
    assertThat(team.ada.get("jobs").list("jobs")).hasSize(1);
    assertThat(team.ada.get(path(job) + "/report").status()).isEqualTo(200);
    assertThat(team.ada.get(path(admins)).status()).isEqualTo(404);
    assertThat(team.ada.post(path(admins) + "/undo", "").status()).isEqualTo(404);

    admin.patch("links/given", "{'owner': 'group:legal'}");
    assertThat(report(undo(team.ada, job))).contains(role.equals(RESTRICTED) ? "deleted" : "owner");
    assertThat(target("own")).isEqualTo("https://old.test/");
    assertThat(target("given")).isEqualTo("https://new.test/");
  }

  @Test
  void aMemberWhoLeftTheGroupCannotUndoItsLinks() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");
    create("a", "https://old.test/", ", 'owner': 'group:sales'");
    Reply job = replace(team.ada, HOST);
    team.setAdasGroups();

    assertThat(undo(team.ada, job).field("state")).isEqualTo("done");
    assertThat(target("a")).isEqualTo("https://new.test/");
  }

  @Test
  void aLimitedKeyChangesOnlyItsLinksAndStopsWhenItIsRevoked() throws Exception {
    create("tagged", "https://old.test/x", ", 'tags': ['t']");
    create("other", "https://old.test/x", "");
    Reply key = admin.post("secrets", "{'name': 'k', 'scopes': ['read', 'write'], 'tags': ['t']}");
    Caller limited = accounts.withKey(key);

    Reply job = replace(limited, HOST);
    assertCounts(job, 1, 0);
    assertThat(limited.get(path(job)).status()).isEqualTo(200);

    beforeListing.set(() -> admin.delete("secrets/" + key.field("number")));
    assertThat(replace(limited, DOUBLE).field("message")).asString().contains("lost access");
    assertThat(target("tagged")).isEqualTo("https://new.test/x");
  }

  @Test
  void aMemberCanCancelOwnReplacement() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");
    create("a", "https://old.test/", ", 'owner': 'group:sales'");
    CompletableFuture<Reply> started = new CompletableFuture<>();
    beforeListing.set(() -> team.ada.delete(path(started.join())));
    started.complete(team.ada.post("replacements", HOST));

    assertThat(await(started.join()).field("state")).isEqualTo("cancelled");
    assertThat(target("a")).isEqualTo("https://old.test/");
  }
}
