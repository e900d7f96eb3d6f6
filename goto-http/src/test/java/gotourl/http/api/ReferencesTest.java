package gotourl.http.api;

import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestTeam.RESTRICTED;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestTeam;
import gotourl.link.DocumentStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what happens to shared statistics, webhooks and API keys when something that they refer to
 * changes.
 */
public class ReferencesTest {

  private static final String WARNING = "Goto-Warning";

  private final TestAccounts accounts = new TestAccounts();
  private final Caller admin = accounts.admin();

  protected ReferencesTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  private String createWebhook(String members) throws IOException {
    Reply created = admin.post("webhooks", "{'url': 'https://hooks.example/', " + members + "}");
    assertThat(created.status()).isEqualTo(201);
    return "webhooks/" + created.field("id");
  }

  private Caller createKey(String limit) throws IOException {
    return accounts.withKey(
        admin.post("secrets", "{'name': 'shop', 'scopes': ['read', 'write'], " + limit + "}"));
  }

  private Map<String, @Nullable Object> onlyShare(Caller caller) throws IOException {
    List<Map<String, @Nullable Object>> shares = caller.get("shares").list("shares");
    assertThat(shares).hasSize(1);
    return shares.getFirst();
  }

  @Test
  void webhooksAndSharesFollowARenamedTag() throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    team.create("sales", ADA);
    String webhook = createWebhook("'tags': ['SALES', 'other'], 'enabled': false");
    String unfiltered = createWebhook("'tags': []");
    team.ada.post("shares", "{'tag': 'sales'}");

    assertThat(team.ada.patch("tags/sales", "{'name': 'sales-emea'}").status()).isEqualTo(200);

    assertThat(admin.get(webhook).json())
        .containsEntry("tags", List.of("other", "sales-emea"))
        .containsEntry("state", "disabled");
    assertThat(admin.get(unfiltered).field("tags")).isEqualTo(List.of());
    assertThat(onlyShare(admin))
        .containsEntry("tag", "sales-emea")
        .containsEntry("createdBy", team.adaId);
  }

  @Test
  void aWebhookKeepsADeletedTagInsteadOfMatchingAllLinks() throws Exception {
    new TestTeam(accounts, "editor").create("sales", ADA);
    String webhook = createWebhook("'tags': ['sales']");

    assertThat(admin.delete("tags/sales").header(WARNING)).startsWith("webhooks-keep-tag=");
    assertThat(admin.get(webhook).field("tags")).isEqualTo(List.of("sales"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Sales", "emea"})
  void aRenameIsRefusedIfItWouldChangeWhatAKeyCanAccess(String limit) throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    team.create("sales", ADA);
    Caller key = createKey("'tags': ['" + limit + "', 'other']");
    int before = key.get("links/sales").status();

    Reply toAdmin = admin.patch("tags/sales", "{'name': 'emea'}");
    Reply toEditor = team.ada.patch("tags/sales", "{'name': 'EMEA'}");

    assertThat(List.of(toAdmin, toEditor)).map(Reply::problem).containsOnly("tag-in-use");
    assertThat(toAdmin.status()).isEqualTo(409);
    assertThat(toAdmin.field("detail")).asString().contains("\"shop\"");
    assertThat(toEditor.field("detail")).asString().doesNotContain("shop");
    assertThat(key.get("links/sales").status()).isEqualTo(before);
    assertThat(admin.patch("tags/none", "{'name': 'emea'}").status()).isEqualTo(404);
    assertThat(admin.patch("tags/sales", "{'name': 'SALES'}").status()).isEqualTo(200);
  }

  @Test
  void aKeyThatNamesBothTagsKeepsItsLinksAndAnExpiredKeyIsNoObstacle() throws Exception {
    new TestTeam(accounts, "editor").create("sales", ADA);
    Caller key = createKey("'tags': ['sales', 'EMEA']");
    createKey("'tags': ['sales'], 'expiresAt': '2026-01-31T09:00:00Z'");
    accounts.advance(Duration.ofHours(2));

    assertThat(admin.patch("tags/sales", "{'name': 'emea'}").status()).isEqualTo(200);
    assertThat(key.get("links/sales").status()).isEqualTo(200);
  }

  @Test
  void deletingATagWarnsAboutItsKeys() throws Exception {
    new TestTeam(accounts, "editor").create("sales", ADA);
    createKey("'tags': ['Sales']");

    assertThat(admin.delete("tags/sales").header(WARNING)).startsWith("keys-keep-tag=");
  }

  @Test
  void keysAndWebhooksKeepADeletedDomainAndApplyToItAgain() throws Exception {
    new TestTeam(accounts, "editor").create("sales", ADA);
    admin.post("domains", "{'name': 'shop.example'}");
    Caller key = createKey("'domains': ['shop.example']");
    String webhook = createWebhook("'domains': ['shop.example']");

    assertThat(admin.delete("domains/shop.example").status()).isEqualTo(204);
    assertThat(key.get("links").list("links")).isEmpty();
    assertThat(admin.get(webhook).field("domains")).isEqualTo(List.of("shop.example"));

    admin.post("domains", "{'name': 'shop.example'}");
    assertThat(key.get("domains/shop.example").status()).isEqualTo(200);
  }

  @Test
  void aShareNamesItsCreatorEvenAfterTheyAreDeleted() throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    team.create("sales", ADA);
    Reply share = team.ada.post("shares", "{'tag': 'sales'}");
    String name = team.user(ADA).profile().name();

    assertThat(admin.delete(team.ada.user()).status()).isEqualTo(204);
    assertThat(onlyShare(admin))
        .containsEntry("createdBy", team.adaId)
        .containsEntry("createdByName", name)
        .containsEntry("active", true);

    admin.delete("shares/" + share.field("id"));
    Reply events = admin.get("audit-log?action=share");
    assertThat(events.list("events"))
        .map(event -> event.get("action"))
        .containsExactly("share.revoked", "share.created");
    assertThat(events.list("events"))
        .allMatch(event -> String.valueOf(event.get("details")).contains("" + share.field("id")));
    assertThat(events.list("events").getLast().get("actor")).asString().contains(name);
    assertThat(events.response().body()).doesNotContain("token");
  }

  @Test
  void aNewUserInheritsTheLinksOfAGroupButNotThoseOfAnEmailAddress() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    team.create("personal", ADA);
    team.create("shared", "group:sales");
    admin.delete(team.ada.user());

    Caller successor = accounts.join(ADA, "member");
    team.setAdasGroups("sales");

    assertThat(successor.get("links").list("links"))
        .map(link -> link.get("shortCode"))
        .containsExactly("shared");
  }

  @Test
  void onlyAdminsSeeTheNameOfTheKeyThatCreatedAShare() throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    team.create("sales", ADA);
    admin.post("shares", "{'tag': 'sales'}");

    assertThat(onlyShare(admin)).containsEntry("createdByName", "admin");
    assertThat(onlyShare(team.ada))
        .containsEntry("createdBy", "key:1")
        .containsEntry("createdByName", null);
  }

  @Test
  void aShareThatDoesNotWorkIsListedAsInactiveAndCanBeRevoked() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    team.create("a", "group:sales");
    Object id = team.ada.post("shares", "{'shortCode': 'a'}").field("id");

    admin.patch("links/a", "{'owner': 'group:legal', 'shortCode': 'b'}");
    assertThat(onlyShare(admin)).containsEntry("active", false).containsEntry("shortCode", "b");
    assertThat(admin.get("shares?code=b").list("shares")).hasSize(1);
    assertThat(team.ada.get("shares").list("shares")).isEmpty();

    admin.patch("links/b", "{'owner': 'group:sales'}");
    assertThat(onlyShare(team.ada)).containsEntry("active", true);
    admin.patch("links/b", "{'private': true}");
    assertThat(onlyShare(team.ada)).containsEntry("active", false);

    admin.delete("links/b?purge=true");
    assertThat(onlyShare(admin)).containsEntry("active", false).containsEntry("shortCode", "a");
    assertThat(team.ada.get("shares").list("shares")).isEmpty();
    assertThat(admin.delete("shares/" + id).status()).isEqualTo(204);
    assertThat(admin.get("shares").list("shares")).isEmpty();
  }

  @Test
  void aShareIsListedWhileAnotherLinkHasItsCode() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");
    team.create("a", ADA);
    Object id = team.ada.post("shares", "{'shortCode': 'a'}").field("id");
    team.create("b", ADA);
    admin.delete("links/a?release=true");
    assertThat(admin.patch("links/b", "{'shortCode': 'a'}").status()).isEqualTo(200);

    assertThat(onlyShare(admin))
        .containsEntry("id", id)
        .containsEntry("active", false)
        .containsEntry("shortUrl", null);
    assertThat(admin.get("shares?code=a").list("shares")).isEmpty();
    assertThat(team.ada.get("shares").list("shares")).isEmpty();
  }

  @Test
  void aMemberCannotUseUpTheSharesOfALink() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");
    team.create("a", ADA);
    for (int i = 0; i < 20; i++) {
      team.ada.post("shares", "{'shortCode': 'a'}");
    }

    assertThat(team.ada.post("shares", "{'shortCode': 'a'}").status()).isEqualTo(409);
    assertThat(admin.post("shares", "{'shortCode': 'a'}").status()).isEqualTo(201);
  }

  /**
   * Uses up document storage by adding filler documents with about {@code chars} characters in
   * total. The name of each document starts with {@code prefix}.
   */
  private void fillDocuments(String prefix, int chars) {
    for (int i = 0; i < chars / 1_024; i++) {
      String name = prefix + (10_000 + i);
      var documents = accounts.server().store().documents();
      documents.put(name, " ".repeat(1_024 - name.length())).toCompletableFuture().join();
    }
  }

  @Test
  void eachRoleLeavesRoomForTheRolesAboveIt() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");
    team.create("a", ADA);
    team.create("gone", ADA);
    Caller editor = accounts.join("eve@example.org", "editor");
    editor.send("PUT", "utm-templates/old", "{'source': 'long'}");
    Object inactive = editor.post("shares", "{'shortCode': 'gone'}").field("id");
    admin.delete("links/gone?release=true");

    fillDocuments("utm-template/a", 1 << 20);
    assertThat(team.ada.post("shares", "{'shortCode': 'a'}").status()).isEqualTo(409);
    assertThat(onlyShare(admin)).containsEntry("id", inactive);
    assertThat(editor.post("shares", "{'shortCode': 'a'}").status()).isEqualTo(201);

    fillDocuments("utm-template/b", 1 << 17);
    assertThat(editor.send("PUT", "utm-templates/new", "{'source': 'a'}").status()).isEqualTo(409);
    assertThat(editor.send("PUT", "utm-templates/old", "{'source': 'a'}").status()).isEqualTo(200);
    assertThat(admin.post("shares", "{'shortCode': 'a'}").status()).isEqualTo(201);
  }

  @Test
  void webhooksAndSignaturesHaveTheirOwnRoom() throws Exception {
    fillDocuments("utm-template/", DocumentStore.MAX_TOTAL_CHARS);
    assertThat(admin.send("PUT", "utm-templates/new", "{'source': 'a'}").status()).isEqualTo(409);

    String webhook = createWebhook("'tags': []");
    assertThat(admin.post(webhook + "/secret", "").status()).isEqualTo(200);
    String key =
        "{'name': 'y', 'scopes': ['read'], 'value': '0123456789', 'timeLimitedTokens': true}";
    assertThat(admin.post("secrets", key).status()).isEqualTo(201);
  }

  @Test
  void aShareFromAnEarlierVersionHasNoCreator() throws Exception {
    String body =
        """
        {"token":"%s","tag":"sales","zone":"UTC","createdAt":"2026-01-31T12:00:00.000Z"}
        """
            .formatted("a".repeat(44));
    accounts
        .server()
        .store()
        .documents()
        .put("share/" + "a".repeat(12), body)
        .toCompletableFuture()
        .join();

    assertThat(onlyShare(admin))
        .containsEntry("createdBy", null)
        .containsEntry("createdByName", null)
        .containsEntry("active", true);
  }
}
