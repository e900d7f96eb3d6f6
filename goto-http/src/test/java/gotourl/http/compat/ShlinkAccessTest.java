package gotourl.http.compat;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.Orphan;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestShlink;
import gotourl.http.fixture.TestShlink.Answer;
import gotourl.http.fixture.TestShlink.Client;
import gotourl.http.fixture.TestTeam;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests scopes, limits, ownership and quotas in Shlink's API. */
public class ShlinkAccessTest {
  private static final String FIND =
      "{'longUrl': 'https://example.org/hidden', 'findIfExists': true%s}";
  private static final List<String> READS =
      List.of(
          "short-urls",
          "short-urls/hidden",
          "short-urls/hidden/visits",
          "short-urls/hidden/redirect-rules",
          "tags",
          "tags/stats",
          "tags/secret/visits",
          "domains",
          "domains/DEFAULT/visits",
          "visits",
          "visits/non-orphan",
          "visits/orphan");

  private final TestShlink shlink = new TestShlink();
  private final Client admin = shlink.admin;

  protected ShlinkAccessTest() throws IOException {
    admin.create("hidden", "'tags': ['secret']");
    shlink.visit("hidden", 5);
    shlink.record(Click.at(Orphan.UNKNOWN.number(0), Instant.EPOCH).path("hidden").build());
  }

  @AfterEach
  void close() {
    shlink.close();
  }

  @Test
  void aKeyThatCanOnlyCreateShortensButLearnsNothing() throws IOException {
    var creator = shlink.key("'scopes': ['create']");

    assertThat(creator.post(FIND.formatted(", 'tags': ['secret']")).at("shortCode"))
        .isNotNull()
        .isNotEqualTo("hidden");
    creator.post(FIND.formatted(", 'customSlug': 'hidden'")).assertProblem(400, "non-unique-slug");
    creator.post(FIND.formatted(", 'domain': 'new.example'")).assertInvalid("domain");
    for (String path : READS) {
      creator.get(path).assertProblem(403, "forbidden");
    }
  }

  @Test
  void aKeyThatCanOnlyReadChangesNothing() throws IOException {
    var reader = shlink.key("'scopes': ['read']");

    reader.post(FIND.formatted("")).assertProblem(403, "forbidden");
    reader
        .send("PATCH", "domains/redirects", "{'domain': 'DEFAULT'}")
        .assertProblem(403, "forbidden");
    reader.delete("tags?tags[]=secret").assertProblem(403, "forbidden-tag-operation");
    reader.delete("visits/orphan").assertProblem(403, "forbidden");
    assertCannotChangeHiddenLink(reader, 403);
  }

  private void assertCannotChangeHiddenLink(Client client, int status) throws IOException {
    client.send("PATCH", "short-urls/hidden", "{'title': 'x'}").assertStatus(status);
    client.send("POST", "short-urls/hidden/redirect-rules", "{}").assertStatus(status);
    client.delete("short-urls/hidden/visits").assertStatus(status);
    client.delete("short-urls/hidden").assertStatus(status);
    assertThat(shlink.stored("hidden").version()).isEqualTo(1);
    assertThat(admin.get("short-urls/hidden").at("visitsSummary.total")).isEqualTo(5);
  }

  private Client member(String role) throws Exception {
    var ada = new TestTeam(shlink.accounts, role).ada;
    return shlink.client(
        ada.post(
            "account/keys",
            "{'name': 'app', 'scopes': ['create', 'read', 'write'], 'currentPassword': '%s'}"
                .formatted(TestAccounts.PASSWORD)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"tags", "domains", "owner"})
  void aLimitedCallerSeesOnlyTheAccessibleLinks(String limit) throws Exception {
    admin.send("PATCH", "domains/redirects", "{'domain': 'own.example'}").assertStatus(200);
    var client =
        limit.equals("owner")
            ? member(TestTeam.RESTRICTED)
            : shlink.key(
                "'scopes': ['create', 'read', 'write'], '%s': ['own.example']".formatted(limit));
    client.create("mine", "'tags': ['own.example']", "'domain': 'own.example'");
    var listed = shlink.accounts.server().store().list(ListRequest.first(Order.NEWEST, 1)).join();
    shlink.record(
        Click.withoutDetails(((LinkStore.Page) listed).links().getFirst().number(), Instant.EPOCH));

    for (String path :
        List.of(
            "short-urls", "tags", "tags/stats", "visits/non-orphan", "tags/own.example/visits")) {
      String body = client.get(path).response().body();
      assertThat(body).as(path).contains("\"totalItems\":1}").doesNotContain("hidden", "secret");
    }
    assertThat(client.codes("orderBy=visits-DESC")).containsExactly("mine");
    assertThat(client.get("visits").at("visits.nonOrphanVisits.total")).isEqualTo(1);
    assertThat(client.get("visits").at("visits.orphanVisits.total")).isEqualTo(0);
    assertThat(client.get("visits/orphan").at("visits.data")).isEqualTo(List.of());
    assertThat(client.get("domains/DEFAULT/visits").at("visits.data")).isEqualTo(List.of());
    assertThat(client.post(FIND.formatted("")).response().body())
        .doesNotContain("/hidden\",\"shortCode");
    client.get("tags/secret/visits").assertProblem(404, "tag-not-found");
    client.get("short-urls/hidden/visits").assertProblem(404, "short-url-not-found");
    client.delete("tags?tags[]=secret").assertProblem(403, "forbidden-tag-operation");
    assertCannotChangeHiddenLink(client, 404);
    var _ = client.delete("visits/orphan");
    assertThat(admin.get("visits").at("visits.orphanVisits.total")).isEqualTo(1);
  }

  @Test
  void aKeyWithOneDomainCreatesItsLinksThereWhateverTheRequestSays() throws IOException {
    admin.send("PATCH", "domains/redirects", "{'domain': 'own.example'}").assertStatus(200);
    var client = shlink.key("'scopes': ['create', 'read'], 'domains': ['own.example']");

    var created = client.post(FIND.formatted(""));
    var found = client.post(FIND.formatted(", 'domain': 'other.example'"));
    var shortened =
        client.get("short-urls/shorten?longUrl=https://a.example&apiKey=" + client.key());

    assertThat(created.at("domain")).isEqualTo("own.example");
    assertThat(found.at("shortUrl")).isEqualTo(created.at("shortUrl"));
    assertThat(shortened.at("domain")).isEqualTo("own.example");
  }

  @Test
  void aMemberReadsButDoesNotChangeTheLinksOfOthers() throws Exception {
    var member = member("member");

    assertThat(member.codes("")).containsExactly("hidden");
    assertCannotChangeHiddenLink(member, 403);
  }

  @Test
  void onlyTheKeyThatHasDeletedALinkCanReuseItsSlug() throws Exception {
    admin.delete("short-urls/hidden").assertStatus(204);

    for (var client :
        List.of(member("member"), shlink.key("'scopes': ['create', 'read', 'write']"))) {
      client.post(FIND.formatted(", 'customSlug': 'hidden'")).assertProblem(400, "non-unique-slug");
    }
    assertThat(shlink.stored("hidden").settings().trashed()).isTrue();
  }

  @Test
  void theQuotaAppliesBeforeATrashedLinkIsReleased() throws IOException {
    var client = shlink.key("'scopes': ['create', 'read', 'write'], 'creationsPerHour': 1");
    client.delete("short-urls/hidden").assertStatus(204);
    client.create("first");

    var refused = client.post(FIND.formatted(", 'customSlug': 'hidden'"));

    refused.assertProblem(429, "quota-used-up");
    assertThat(refused.response().one("Retry-After")).isNotEmpty();
    assertThat(shlink.stored("hidden").settings().trashed()).isTrue();
  }

  @Test
  void findIfExistsNeverReturnsALinkThatAnotherUserCanRetarget() throws Exception {
    String request = FIND.formatted(", 'customSlug': 'promo'");
    var owner = member("member");
    owner.post(request).assertStatus(200);

    owner.post(request).assertStatus(200);
    admin.post(request).assertProblem(400, "non-unique-slug");
  }

  @Test
  void aWalkIsNotSharedBetweenKeys() throws IOException {
    admin.create("newer");
    assertThat(admin.codes("itemsPerPage=1")).containsExactly("newer");

    var page =
        shlink.key("'scopes': ['read'], 'tags': ['other']").get("short-urls?itemsPerPage=1&page=2");

    assertThat(page.at("shortUrls.pagination.totalItems")).isEqualTo(0);
  }

  @Test
  void neitherAProxyUserNorAQueryParameterAuthenticates() throws IOException {
    var server = shlink.accounts.server();

    new Answer(server.get("/rest/v3/short-urls?apiKey=" + admin.key(), "Remote-User: ada"))
        .assertProblem(401, "missing-authentication");
    new Client(server, "wrong").get("short-urls").assertProblem(401, "invalid-api-key");
  }
}
