package gotourl.http.api;

import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestTeam.RESTRICTED;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.CredentialLimits;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestTeam;
import gotourl.json.JsonTree;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the dry runs that list what an action affects, and that the action then does that. */
public class ApiEffectsTest {

  private static final String DRY = "?dryRun=true";
  private static final String DISABLE = "{'disabled': true}";

  private final TestAccounts accounts = new TestAccounts();
  private final Caller admin = accounts.admin();

  protected ApiEffectsTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  /** Returns the type, count and names of each effect. */
  private static List<String> effects(Reply reply) {
    assertThat(reply.status()).as(reply.response().body()).isEqualTo(200);
    return reply.list("effects").stream()
        .map(effect ->
            "%s %s %s"
                .formatted(
                    effect.get("type"),
                    effect.get("count"),
                    JsonTree.objects(effect.get("items")).stream()
                        .map(item -> item.get("name"))
                        .toList()))
        .toList();
  }

  private List<String> actions() throws IOException {
    return TestTeam.column(admin.get("audit-log"), "events", "action");
  }

  private static Reply addKey(Caller caller, String name, String more) throws IOException {
    return caller.post("secrets", "{'name': '%s', 'scopes': ['write']%s}".formatted(name, more));
  }

  private static void addWebhook(Caller caller, String members) throws IOException {
    Reply reply =
        caller.post(
            "webhooks",
            "{'url': 'https://hooks.example/secret', 'events': ['link.deleted'], " + members + "}");
    assertThat(reply.status()).as(reply.response().body()).isEqualTo(201);
  }

  @Test
  void aTagsDryRunNamesOnlyWhatTheCallerMaySee() throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    team.create("sales", ADA);
    admin.post("shares", "{'tag': 'sales', 'name': 'Client'}");
    admin.post("shares", "{'shortCode': 'sales'}");
    addKey(admin, "shop", ", 'tags': ['Sales']");
    Caller writer = accounts.withKey(addKey(admin, "writer", ""));
    addWebhook(admin, "'tags': ['sales']");
    List<String> before = actions();

    assertThat(effects(admin.delete("tags/sales" + DRY)))
        .containsExactly(
            "share-revoked 1 [Client]",
            "key-loses-links 1 [shop]",
            "webhook-loses-events 1 [https://hooks.example]");
    assertThat(effects(team.ada.delete("tags/sales" + DRY)))
        .containsExactly(
            "share-revoked 1 [Client]", "key-loses-links 1 []", "webhook-loses-events 1 []");
    assertThat(effects(writer.delete("tags/sales" + DRY))).contains("share-revoked 1 []");
    assertThat(admin.delete("tags/none" + DRY).status()).isEqualTo(404);
    assertThat(admin.delete("tags/sales?dryRun=yes").status()).isEqualTo(400);
    assertThat(actions()).isEqualTo(before);
    assertThat(admin.get("shares").list("shares")).hasSize(2);
  }

  @Test
  void deletingATagRecordsItAndEachShareOnce() throws Exception {
    new TestTeam(accounts, "editor").create("sales", ADA);
    admin.delete("tags/sales" + DRY);
    Object id = admin.post("shares", "{'tag': 'sales'}").field("id");

    assertThat(admin.delete("tags/sales").status()).isEqualTo(204);
    assertThat(admin.delete("tags/sales").status()).isEqualTo(404);

    assertThat(actions()).startsWith("share.revoked", "tag.deleted", "share.created");
    assertThat(admin.get("audit-log").list("events").getFirst())
        .containsEntry("details", Map.of("id", String.valueOf(id), "tag", "sales"));
  }

  @Test
  void aRenameWarnsIfRenamingBackWouldChangeAWebhook() throws Exception {
    new TestTeam(accounts, "editor").create("sales", ADA);
    addWebhook(admin, "'tags': ['sales', 'emea']");

    assertThat(admin.patch("tags/sales", "{'name': 'SALES'}").header("Goto-Warning")).isEmpty();
    assertThat(admin.patch("tags/sales", "{'name': 'emea'}").header("Goto-Warning"))
        .startsWith("webhooks-gain-tag=");
  }

  @Test
  void aDomainsDryRunListsWhatItsDeletionChanges() throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    admin.post("domains", "{'name': 'a.example', 'baseUrlRedirect': 'https://example.org/'}");
    admin.post("shares", "{'domain': 'a.example'}");
    admin.post("shares", "{'domains': ['a.example', 'DEFAULT'], 'name': 'Both'}");
    addKey(admin, "shop", ", 'domains': ['a.example']");
    addWebhook(admin, "'domains': ['a.example'], 'description': 'CRM'");
    admin.patch(team.ada.user(), "{'domains': ['a.example']}");

    Reply dryRun = admin.delete("domains/a.example" + DRY);

    assertThat(effects(dryRun))
        .containsExactly(
            "share-revoked 1 [a.example]",
            "share-loses-domain 1 [Both]",
            "key-loses-links 1 [shop]",
            "webhook-loses-events 1 [CRM]",
            "user-loses-domain 1 [Ada]",
            "redirects-stop 1 [a.example]");
    assertThat(TestTeam.column(dryRun, "effects", "permanent")).startsWith("true", "true", "false");
    assertThat(admin.delete("domains/a.example").status()).isEqualTo(204);
    assertThat(actions().subList(0, 3))
        .containsExactlyInAnyOrder("domain.deleted", "share.revoked", "share.updated");
  }

  @Test
  void aDryRunIsRefusedLikeItsAction() throws Exception {
    TestTeam team = new TestTeam(accounts, "admin");
    admin.post("domains", "{'name': 'a.example'}");
    admin.post(
        "links", "{'longUrl': 'https://example.org/', 'shortCode': 'a', 'domain': 'a.example'}");
    admin.delete("links/a?domain=a.example");

    assertThat(admin.delete("domains/a.example" + DRY).problem()).isEqualTo("domain-in-use");
    assertThat(team.ada.delete(team.ada.user() + DRY).problem()).isEqualTo("last-admin");
    assertThat(team.ada.patch(team.ada.user() + DRY, DISABLE).problem()).isEqualTo("last-admin");
    assertThat(
            admin
                .post("owners/handover" + DRY, "{'from': 'none', 'to': 'user:0123456789ab'}")
                .status())
        .isEqualTo(422);
  }

  @Test
  void aUsersDryRunListsWhatEndsAndWhatTheyLeaveBehind() throws Exception {
    TestTeam team = new TestTeam(accounts, "admin");
    accounts.join("eve@example.org", "admin");
    team.ada.createKey("read");
    team.ada.post("shares", "{'utmCampaign': 'spring'}");
    addKey(team.ada, "shop", "");
    addKey(admin, "other", "");
    addWebhook(team.ada, "'description': 'CRM'");
    addWebhook(admin, "'description': 'Other'");
    List<String> expected =
        List.of(
            "key-revoked 1 [laptop]",
            "share-stays-public 1 [spring]",
            "key-stays-valid 1 [shop]",
            "webhook-stays-active 1 [CRM]");

    assertThat(effects(admin.patch(team.ada.user() + DRY, DISABLE))).isEqualTo(expected);
    assertThat(effects(admin.delete(team.ada.user() + DRY))).isEqualTo(expected);
    assertThat(team.ada.get("account").list("keys")).hasSize(1);
    assertThat(admin.patch(team.ada.user(), DISABLE).json()).doesNotContainKey("effects");
  }

  @Test
  void aKeyWithoutAnAuditEventIsListedForAnAdminAsUnknown() throws Exception {
    TestTeam team = new TestTeam(accounts, "admin");
    accounts.join("eve@example.org", "admin");
    var key = new NewCredential("old", Set.of(Scope.READ), CredentialLimits.NONE, null);
    accounts.services().keys().create(key).toCompletableFuture().join();

    assertThat(effects(admin.delete(team.ada.user() + DRY)))
        .containsExactly("key-creator-unknown 1 [old]");
    assertThat(effects(admin.delete("users/" + team.user(TestTeam.BOB).number() + DRY))).isEmpty();
  }

  @Test
  void aShareOutsideAUsersNewLimitStopsAndIsRevokedWithTheUser() throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    team.ada.post("shares", "{'utmCampaign': 'spring'}");
    String limit = "{'domains': ['DEFAULT']}";

    assertThat(effects(admin.patch(team.ada.user() + DRY, limit)))
        .containsExactly("share-stops 1 [spring]");
    admin.patch(team.ada.user(), limit);
    assertThat(effects(admin.delete(team.ada.user() + DRY)))
        .containsExactly("share-revoked 1 [spring]");
    admin.delete(team.ada.user());
    assertThat(actions()).startsWith("share.revoked", "user.deleted");
  }

  @ParameterizedTest
  @CsvSource({
    "ada@example.org, bob@example.org, share-handed-over",
    "ada@example.org, none, share-stops",
    "group:sales, ada@example.org, share-handed-over",
    "group:sales, group:legal, share-stops"
  })
  void aHandoversDryRunTellsWhetherAMembersShareKeepsWorking(String from, String to, String type)
      throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    team.create("a", from);
    team.ada.post("shares", "{'shortCode': 'a', 'name': 'Client'}");
    String owner = team.ownerOf("a");
    String body = "{'from': '%s', 'to': '%s'}".formatted(from, to);
    Caller stranger = accounts.withKey(addKey(admin, "stranger", ", 'tags': ['other']"));

    assertThat(effects(stranger.post("owners/handover" + DRY, body))).isEmpty();
    assertThat(effects(admin.post("owners/handover" + DRY, body)))
        .containsExactly(type + " 1 [Client]");
    assertThat(team.ownerOf("a")).isEqualTo(owner);

    assertThat(admin.post("owners/handover", body).field("changed")).isEqualTo(1L);
    assertThat(admin.get("shares").list("shares").getFirst())
        .containsEntry("active", !type.equals("share-stops"));
    assertThat(effects(admin.post("owners/handover" + DRY, body))).isEmpty();
  }

  private List<String> shareColumn(String name) throws IOException {
    return TestTeam.column(admin.get("shares"), "shares", name);
  }

  private static Reply handOver(Caller caller, String from, String to) throws IOException {
    return caller.post("owners/handover", "{'from': '%s', 'to': '%s'}".formatted(from, to));
  }

  @Test
  void aShareThatIsPausedDuringAHandoverWorksAgainAfterward() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    team.create("a", ADA);
    team.ada.post("shares", "{'shortCode': 'a'}");
    admin.patch("links/a", "{'private': true}");

    handOver(admin, ADA, TestTeam.BOB);
    admin.patch("links/a", "{'private': false}");

    assertThat(shareColumn("active")).containsExactly("true");
  }

  @Test
  void aShareThatAnEditorInheritsNoLongerDependsOnTheLinksOwner() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    accounts.join("eve@example.org", "editor");
    team.create("a", ADA);
    team.ada.post("shares", "{'shortCode': 'a'}");

    handOver(admin, ADA, "eve@example.org");
    admin.patch("links/a", "{'owner': 'group:sales'}");

    assertThat(shareColumn("active")).containsExactly("true");
  }

  @Test
  void aMemberInheritsOnlyTheSharesThatTheyCanRevoke() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    Caller eve = accounts.join("eve@example.org", "editor");
    team.create("own", "eve@example.org");
    team.create("other", TestTeam.BOB);
    for (String subject :
        List.of("'shortCode': 'own'", "'shortCode': 'other'", "'utmCampaign': 'a'")) {
      eve.post("shares", "{" + subject + "}");
    }

    assertThat(handOver(admin, "eve@example.org", ADA).field("shares")).isEqualTo(1L);
    assertThat(team.ada.get("shares").list("shares")).hasSize(1);
  }

  @Test
  void aShareThatHasEndedIsNotListedAsStayingPublic() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    team.create("a", ADA);
    team.ada.post("shares", "{'shortCode': 'a'}");
    admin.patch("links/a", "{'owner': 'bob@example.org'}");

    assertThat(effects(admin.patch(team.ada.user() + DRY, DISABLE))).isEmpty();
  }
}
