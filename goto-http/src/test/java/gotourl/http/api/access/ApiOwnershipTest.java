package gotourl.http.api.access;

import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestTeam.BOB;
import static gotourl.http.fixture.TestTeam.RESTRICTED;
import static gotourl.http.fixture.TestTeam.codes;
import static gotourl.http.fixture.TestTeam.column;
import static gotourl.http.fixture.TestTeam.nextEvent;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.TestScopes;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestTeam;
import gotourl.http.handler.AddMode;
import gotourl.link.DeletedRow;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.owner.Owner;
import gotourl.support.ForwardingStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how links get and change their owner. {@code RoutePermissionsTest} covers permissions. */
public class ApiOwnershipTest {

  private static final String NEW_LINK = "{'longUrl': 'https://example.org/'}";

  private final TestAccounts accounts = new TestAccounts();

  protected ApiOwnershipTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  private static Reply give(Caller caller, String code, String owner) throws IOException {
    return caller.patch("links/" + code, "{'owner': '%s'}".formatted(owner));
  }

  private static Reply handOver(Caller caller, String from, String to) throws IOException {
    return caller.post("owners/handover", "{'from': '%s', 'to': '%s'}".formatted(from, to));
  }

  private static void assertRefused(Reply reply, String code) {
    assertThat(reply.status()).isEqualTo(422);
    assertThat(reply.list("errors"))
        .singleElement()
        .satisfies(error -> assertThat(error).containsEntry("code", code));
  }

  /**
   * Sets the owner of one short code directly in the store, and leaves the link's other codes
   * unchanged. Another server or an interrupted edit can have the same effect.
   */
  private static void setStoredOwner(TestTeam team, String code, String owner) {
    Link link = team.stored(code);
    LinkContent content = link.content().withMetadata(link.metadata().withOwner(Owner.of(owner)));
    assertThat(
            team.accounts
                .server()
                .store()
                .replace(link.key(), link.version(), content)
                .toCompletableFuture()
                .join())
        .isInstanceOf(LinkStore.Saved.class);
  }

  @Test
  void aNewLinkBelongsToTheUserWhoCreatesIt() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");
    Caller personalKey = accounts.withKey(team.ada.createKey("create"));

    for (Caller caller : List.of(team.ada, personalKey)) {
      assertThat(caller.post("links", NEW_LINK).json())
          .containsEntry("owner", team.adaId)
          .containsEntry("ownerName", "Ada")
          .containsEntry("authorName", "Ada");
    }
    assertThat(team.admin.post("links", NEW_LINK).json())
        .containsEntry("owner", null)
        .containsEntry("ownerName", null)
        .containsEntry("authorName", null);
  }

  @Test
  void bulkCreationSetsAndChecksTheOwnerOfEachRow() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");
    String key = String.valueOf(team.ada.createKey("create").field("secret"));
    String rows =
        """
        {"shortCode": "a", "longUrl": "https://example.org/"}
        {"shortCode": "b", "longUrl": "https://example.org/", "owner": "group:sales"}
        {"shortCode": "c", "longUrl": "https://example.org/", "owner": "bob@example.org"}
        """;

    assertThat(new ApiClient(accounts.server(), key).postRows(rows).rows())
        .extracting(row -> row.get("status"))
        .containsExactly(201L, 201L, 422L);
    assertThat(List.of(team.ownerOf("a"), team.ownerOf("b")))
        .containsExactly(team.adaId, "group:sales");
  }

  @ParameterizedTest
  @EnumSource(names = {"SECRET", "OPEN", "LOCAL"})
  void aLinkFromTheAddFormBelongsToTheSignedInUser(AddMode mode) throws Exception {
    accounts.restart(TestAccounts.SETUP.add(mode));
    TestTeam team = new TestTeam(accounts, "member");

    team.ada.add("url=https://example.org/&code=form");

    assertThat(team.ownerOf("form")).isEqualTo(team.adaId);
  }

  @Test
  void theSessionNamesTheOwnersOfTheCaller() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");

    assertThat(team.ada.get("session").json())
        .containsEntry("owner", team.adaId)
        .containsEntry("owners", List.of("group:sales", team.adaId))
        .containsEntry("changesOnlyOwnLinks", true)
        .containsEntry("seesOnlyOwnLinks", false);
    assertThat(team.admin.get("session").json())
        .containsEntry("owner", null)
        .containsEntry("changesOnlyOwnLinks", false);
  }

  @Test
  void aMemberCanGiveALinkOnlyToAnEnabledUserOrAnExistingGroup() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    team.create("a", ADA);
    team.create("b", ADA);
    team.admin.patch(
        TestAccounts.path(accounts.invite("eve@example.org", "member")), "{'disabled': true}");

    assertRefused(team.ada.patch("links/a", "{'owner': null}"), "owner-required");
    assertRefused(give(team.ada, "a", "Bob"), "invalid-owner");
    assertRefused(give(team.ada, "a", "nobody@example.org"), "unknown-owner");
    assertRefused(give(team.ada, "a", "user:0123456789ab"), "unknown-owner");
    assertRefused(give(team.ada, "a", "eve@example.org"), "disabled-owner");
    assertRefused(give(team.ada, "a", "group:leagl"), "unknown-group");
    assertThat(team.stored("a").version()).isEqualTo(1);

    assertThat(give(team.ada, "a", "BOB@example.org").field("owner")).isEqualTo(team.bobId);
    assertThat(give(team.ada, "b", "group:legal").field("ownerName")).isEqualTo("legal");
    assertThat(codes(team.ada.get("links"))).isEmpty();
  }

  @Test
  void aKeyWithoutAUserCannotUseMeOrMine() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");
    team.create("a", ADA);

    assertThat(give(team.admin, "a", "me").errors())
        .containsExactly("owner: cannot be \"me\", because this API key belongs to no user");
    assertThat(team.admin.get("links?owner=mine").status()).isEqualTo(400);
  }

  @Test
  void theUnchangedOwnerCanBeSentBackAfterTheUserIsDeleted() throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    team.create("a", BOB);
    String etag = team.ada.get("links/a").header("ETag");
    team.admin.delete("users/" + team.user(BOB).number());

    assertThat(team.ada.with("If-None-Match: " + etag).get("links/a").json())
        .containsEntry("ownerName", null);
    assertThat(
            team.ada.patch("links/a", "{'title': 'A', 'owner': '%s'}".formatted(team.bobId)).json())
        .containsEntry("title", "A")
        .containsEntry("owner", team.bobId);
  }

  @Test
  void restoringAVersionKeepsTheCurrentOwner() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");
    team.create("a", "none");
    team.admin.patch("links/a", "{'title': 'A', 'owner': '%s'}".formatted(ADA));

    assertThat(team.ada.post("links/a/history/1/restore", "").json())
        .containsEntry("title", null)
        .containsEntry("owner", team.adaId);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PATCH links/a", "DELETE links/a", "DELETE links/a?release=true"})
  void aChangeFailsIfTheLinkIsGivenAwayJustBeforeItIsSaved(String request) throws Exception {
    AtomicReference<Runnable> beforeSave = new AtomicReference<>(() -> {});
    accounts.restart(
        TestAccounts.SETUP.around(store ->
            new ForwardingStore(store) {
              private CompletionStage<Void> interfere() {
                return CompletableFuture.runAsync(beforeSave.getAndSet(() -> {}));
              }

              @Override
              public CompletionStage<Replaced> replace(
                  LinkKey key, int version, LinkContent content) {
                return interfere().thenCompose(_ -> super.replace(key, version, content));
              }

              @Override
              public CompletionStage<Removed> remove(
                  LinkKey key, int version, List<DeletedRow> rows) {
                return interfere().thenCompose(_ -> super.remove(key, version, rows));
              }
            }));
    TestTeam team = new TestTeam(accounts, "member");
    team.create("a", ADA);
    beforeSave.set(() -> setStoredOwner(team, "a", team.bobId));

    String[] parts = request.split(" ", 2);
    assertThat(team.ada.send(parts[0], parts[1], "{'title': 'Late'}").status()).isEqualTo(403);
    assertThat(team.stored("a").version()).isEqualTo(2);
  }

  @Test
  void aliasesAndPreviousCodesFollowTheirLink() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    team.create("old", BOB);
    team.admin.patch("links/old", "{'aliases': ['alias']}");

    team.admin.patch("links/old", "{'shortCode': 'new', 'owner': '%s'}".formatted(ADA));
    assertThat(codes(team.ada.get("links?groupCodes=false")))
        .containsExactlyInAnyOrder("old", "new", "alias");
    assertThat(give(team.ada, "alias", BOB).problem()).isEqualTo("moved");

    give(team.ada, "new", BOB);
    assertThat(codes(team.ada.get("links?groupCodes=false"))).isEmpty();
    assertThat(team.ada.delete("links/alias").status()).isEqualTo(404);
  }

  @Test
  void theCurrentLinkDecidesIfAnAliasHasAnOutdatedOwner() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    team.create("a", ADA);
    team.admin.patch("links/a", "{'aliases': ['alias']}");
    setStoredOwner(team, "a", team.bobId);

    assertThat(team.ada.get("links/alias").status()).isEqualTo(404);
    assertThat(team.ada.get("links/alias/history").status()).isEqualTo(404);
    assertThat(team.ada.get("stats?code=alias").status()).isEqualTo(404);
    assertThat(team.ada.delete("links/alias?purge=true").status()).isEqualTo(404);

    assertThat(handOver(team.admin, ADA, "group:sales").field("changed")).isEqualTo(0L);
    assertThat(team.ownerOf("alias")).isEqualTo(team.bobId);
  }

  @Test
  void reuseAndRetriesNeverReturnAHiddenLink() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    Caller retrying = team.ada.with("Idempotency-Key: once");
    String code = String.valueOf(retrying.post("links", NEW_LINK).field("shortCode"));
    assertThat(retrying.post("links", NEW_LINK).field("shortCode")).isEqualTo(code);
    assertThat(team.ada.post("links?reuse=true", NEW_LINK).field("shortCode")).isEqualTo(code);

    give(team.ada, code, BOB);

    assertThat(retrying.post("links", NEW_LINK).status()).isEqualTo(404);
    assertThat(team.ada.post("links?reuse=true", NEW_LINK).status()).isEqualTo(201);
  }

  @Test
  void aProxyUserStillReusesTheLinksFromBeforeThereWereOwners() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    String named = "{'shortCode': 'old', 'longUrl': 'https://example.org/old'}";
    team.admin.post("links", named);
    accounts.server().remoteUsers().permit(TestScopes.of("* = editor"));
    Caller proxyUser = accounts.throughProxy("grace", "");

    for (String body : new String[] {named, "{'longUrl': 'https://example.org/old'}"}) {
      assertThat(proxyUser.post("links?reuse=true", body).field("shortCode")).isEqualTo("old");
    }
    assertThat(team.ada.post("links?reuse=true", named).status()).isEqualTo(409);
  }

  @Test
  void aRestrictedMembersShareEndsWhenTheLinkIsGivenAway() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    team.create("a", ADA);
    Caller adasGuest = guest(team.ada.post("shares", "{'shortCode': 'a'}"));
    Caller adminsGuest = guest(team.admin.post("shares", "{'shortCode': 'a'}"));
    assertThat(adasGuest.get("shared-stats").status()).isEqualTo(200);

    give(team.ada, "a", BOB);

    assertThat(adasGuest.get("shared-stats").status()).isEqualTo(404);
    assertThat(adminsGuest.get("shared-stats").status()).isEqualTo(200);
  }

  private Caller guest(Reply share) {
    return accounts.withHeader(
        "Share-Token: " + String.valueOf(share.field("url")).replaceAll(".*=", ""));
  }

  @Test
  void aLiveStreamStopsCountingALinkThatIsGivenAway() throws Exception {
    TestTeam team = new TestTeam(accounts, RESTRICTED);
    team.create("kept", ADA);
    team.create("given", ADA);
    team.click("kept", 1);
    team.click("given", 2);
    try (RawClient stream = team.ada.open("GET", "stats/live")) {
      stream.readHead();
      assertThat(nextEvent(stream)).contains("\"total\":3,");

      give(team.admin, "given", BOB);
      team.click("given", 4);

      assertThat(nextEvent(stream)).contains("\"total\":1,");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"editor", "viewer", RESTRICTED})
  void aLiveStreamEndsWhenItsUserLosesLinks(String role) throws Exception {
    TestTeam team = new TestTeam(accounts, role);
    accounts.server().showMembersOnlyOwnLinks();
    try (RawClient stream = team.ada.open("GET", "stats/live")) {
      stream.readHead();
      nextEvent(stream);

      if (role.equals(RESTRICTED)) {
        team.setAdasGroups("legal");
      } else {
        team.admin.patch(team.ada.user(), "{'role': 'member'}");
      }

      assertThat(nextEvent(stream)).startsWith("event: problem");
    }
  }

  @Test
  void theDirectoryFindsEnabledUsersAndGroups() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");
    team.admin.patch(
        TestAccounts.path(accounts.invite("eve@example.org", "member")), "{'disabled': true}");

    assertThat(column(team.ada.get("owners"), "owners", "name"))
        .containsExactly("Ada", "Bob", "legal", "sales");
    assertThat(column(team.ada.get("owners?limit=3"), "owners", "email"))
        .containsExactly(ADA, BOB, "null");
    assertThat(column(team.ada.get("owners?search=AL"), "owners", "owner"))
        .containsExactly("group:legal", "group:sales");
    assertThat(column(team.ada.get("owners?search=bob@"), "owners", "owner"))
        .containsExactly(team.bobId);
    for (String key :
        List.of("['read']", "['write'], 'tags': ['a']", "['write'], 'domains': ['DEFAULT']")) {
      assertThat(key(key).get("owners").status()).isEqualTo(403);
    }
  }

  private Caller key(String scopesAndLimits) throws IOException {
    return accounts.withKey(
        accounts.admin().post("secrets", "{'name': 'a', 'scopes': %s}".formatted(scopesAndLimits)));
  }

  @Test
  void aHandoverMovesAllLinksOfADeletedUser() throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    for (String code : List.of("plain", "trashed", "old")) {
      team.create(code, BOB);
    }
    team.create("others", "group:legal");
    team.admin.delete("links/trashed");
    team.admin.patch("links/old", "{'shortCode': 'new'}");
    // Add an alias record that belongs to Bob but is not in any link's list of aliases. An
    // interrupted edit can leave such a record behind, and the handover must cope with it.
    LinkContent leftover = team.stored("plain").content().movedTo("gone", true);
    var _ =
        accounts
            .server()
            .store()
            .add(accounts.server().key("unattached"), leftover)
            .toCompletableFuture()
            .join();
    team.admin.delete("users/" + team.user(BOB).number());

    assertThat(handOver(team.ada, team.bobId, "me").json())
        .isEqualTo(Map.of("changed", 3L, "done", true));

    assertThat(codes(team.ada.get("links?state=active,moved,binned&owner=" + team.bobId)))
        .isEmpty();
    assertThat(List.of("plain", "trashed", "old", "new", "unattached"))
        .allMatch(code -> team.ownerOf(code).equals(team.adaId));
    assertThat(team.stored("trashed").settings().trashed()).isTrue();
    assertThat(team.ownerOf("others")).isEqualTo("group:legal");
  }

  @Test
  void aHandoverStaysWithinTheLimitsOfAKey() throws Exception {
    TestTeam team = new TestTeam(accounts, "member");
    team.admin.post("domains", "{'name': 'go.example'}");
    team.create("a", "none");
    team.create("b", "none");

    assertThat(
            handOver(key("['write'], 'domains': ['go.example']"), "none", team.bobId)
                .field("changed"))
        .isEqualTo(0L);
    assertThat(handOver(key("['write'], 'tags': ['a']"), "none", team.bobId).field("changed"))
        .isEqualTo(1L);
    assertThat(List.of(team.ownerOf("a"), team.ownerOf("b"))).containsExactly(team.bobId, "");
  }

  private static List<String> shareCreators(TestTeam team) throws IOException {
    return team.admin.get("shares").list("shares").stream()
        .map(share ->
            "%s %s %s"
                .formatted(share.get("createdByName"), share.get("domains"), share.get("active")))
        .toList();
  }

  @Test
  void aHandoverMovesTheSharesThatWorkWithinTheNewOwnersDomains() throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    team.admin.post("domains", "{'name': 'go.example'}");
    team.admin.patch(
        "users/" + team.user(TestTeam.BOB).number(),
        "{'role': 'editor', 'domains': ['go.example']}");
    team.ada.post("shares", "{'domain': 'go.example'}");
    team.ada.post("shares", "{'domain': 'DEFAULT'}");
    team.admin.post("shares", "{'domain': 'go.example'}");
    team.admin.delete(team.ada.user());

    assertThat(handOver(team.admin, team.adaId, team.bobId).field("shares")).isEqualTo(1L);
    assertThat(shareCreators(team))
        .containsExactlyInAnyOrder(
            "Bob [go.example] true", "Ada [DEFAULT] true", "admin [go.example] true");
  }

  @Test
  void aShareThatIsHandedOverShowsNoMoreThanBefore() throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    team.create("a", "none");
    team.ada.post("shares", "{'shortCode': 'a'}");
    team.ada.post("shares", "{'tag': 'a'}");
    team.admin.patch(team.ada.user(), "{'domains': ['DEFAULT']}");

    handOver(team.admin, team.adaId, "group:legal");

    assertThat(shareCreators(team))
        .containsExactlyInAnyOrder("legal [DEFAULT] true", "Ada null false");
  }

  @Test
  void aHandoverMovesAMembersSharesUnlessItsCallerCannotManageThem() throws Exception {
    TestTeam team = new TestTeam(accounts, TestTeam.RESTRICTED);
    team.create("own", team.adaId);
    team.create("common", "group:sales");
    Caller guest = guest(team.ada.post("shares", "{'shortCode': 'own'}"));
    team.ada.post("shares", "{'shortCode': 'own'}");
    team.ada.post("shares", "{'shortCode': 'common'}");

    assertThat(handOver(key("['write'], 'tags': ['own']"), team.adaId, team.bobId).json())
        .isEqualTo(Map.of("changed", 1L, "shares", 2L, "done", true));
    assertThat(shareCreators(team))
        .containsExactlyInAnyOrder("Bob null true", "Bob null true", "Ada null true");

    team.admin.patch("users/" + team.user(TestTeam.BOB).number(), "{'groups': ['sales']}");
    handOver(team.admin, team.adaId, team.bobId);
    assertThat(shareCreators(team)).containsOnly("Bob null true");
    assertThat(guest.get("shared-stats").status()).isEqualTo(200);

    give(team.admin, "own", "group:other");
    assertThat(guest.get("shared-stats").status()).isEqualTo(404);
  }

  @Test
  void aHandoverDoesNotReviveAShareThatHasEnded() throws Exception {
    TestTeam team = new TestTeam(accounts, TestTeam.RESTRICTED);
    team.create("a", team.adaId);
    team.ada.post("shares", "{'shortCode': 'a'}");
    give(team.ada, "a", team.bobId);

    handOver(team.admin, team.adaId, team.bobId);

    assertThat(shareCreators(team)).containsExactly("Ada null false");
  }

  @Test
  void aHandoverRejectsInvalidOwners() throws Exception {
    Caller admin = accounts.admin();

    assertRefused(handOver(admin, "none", "user:0123456789ab"), "unknown-owner");
    assertThat(handOver(admin, "group:a", "group:a").errors())
        .containsExactly("to: must differ from the current owner");
    assertThat(handOver(admin, "", "group:a").status()).isEqualTo(422);
    assertThat(admin.post("owners/handover", "{'from': 'group:a'}").errors())
        .containsExactly("to: is required");
  }
}
