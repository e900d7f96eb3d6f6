package gotourl.http.api.access;

import static gotourl.http.fixture.TestTeam.codes;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestShlink;
import gotourl.http.fixture.TestTeam;
import gotourl.http.handler.ApiHandler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how a caller's scopes and tag restrictions apply to aliases, reused links and jobs. Also
 * tests that bulk requests leave capacity for an admin.
 */
class CallerLimitsTest {

  private static final String LINK = "{'longUrl': 'https://example.org/'%s}";
  private static final String AGENCY = "'scopes': ['create', 'read', 'write'], 'tags': ['agency']";

  private final TestShlink shlink = new TestShlink();
  private final TestAccounts accounts = shlink.accounts;
  private final Caller admin = accounts.admin();
  private final List<RawClient> streams = new ArrayList<>();

  CallerLimitsTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    for (RawClient stream : streams) {
      stream.close();
    }
    shlink.close();
  }

  @Test
  void aliasesAndPreviousCodesAreListedWithTheCurrentTagsOfTheirLink() throws IOException {
    Caller agency = key(AGENCY);
    admin.post(
        "links", LINK.formatted(", 'shortCode': 'draft', 'aliases': ['d'], 'tags': ['old']"));
    shlink.edit("draft", "{'shortCode': 'sale'}");
    shlink.edit("d", "{'tags': ['old', 'print']}");

    shlink.edit("sale", "{'tags': ['agency']}");
    assertThat(codes(agency.get("links?groupCodes=false")))
        .containsExactlyInAnyOrder("sale", "draft", "d");
    assertThat(admin.get("links/d").field("tags")).isEqualTo(List.of("agency", "print"));

    shlink.edit("sale", "{'tags': ['inhouse'], 'shortCode': 'launch'}");
    Reply page = agency.get("links?groupCodes=false&total=true");
    assertThat(codes(page)).isEmpty();
    assertThat(page.field("total")).isEqualTo(0L);
  }

  @Test
  void anAliasWithOutdatedTagsIsNotListed() throws IOException {
    admin.post("links", LINK.formatted(", 'shortCode': 'own', 'tags': ['agency']"));
    admin.post("links", LINK.formatted(", 'shortCode': 'launch', 'aliases': ['draft']"));
    shlink.edit("draft", "{'tags': ['agency', 'secret']}");

    assertThat(codes(key(AGENCY).get("links?groupCodes=false"))).containsExactly("own");
    TestShlink.Client client = shlink.key(AGENCY);
    assertThat(client.get("short-urls").at("shortUrls.pagination.totalItems")).isEqualTo(1);
    assertThat(client.get("tags").at("tags.data")).isEqualTo(List.of("agency"));
  }

  @Test
  void aRetryDoesNotShowALinkThatHasLostTheKeysTag() throws IOException {
    Caller retrying = key(AGENCY).with("Idempotency-Key: once");
    String body = LINK.formatted(", 'shortCode': 'sale', 'tags': ['agency']");
    assertThat(retrying.post("links", body).status()).isEqualTo(201);
    shlink.edit("sale", "{'tags': ['inhouse']}");

    assertThat(retrying.post("links", body).status()).isEqualTo(404);
  }

  @Test
  void aTakenCodeDoesNotRevealThatAHiddenLinkIsInTheTrash() throws IOException {
    admin.post("links", LINK.formatted(", 'shortCode': 'sale'"));
    admin.delete("links/sale");

    Reply taken =
        key(AGENCY).post("links", LINK.formatted(", 'shortCode': 'sale', 'tags': ['agency']"));
    assertThat(taken.field("detail")).isEqualTo("The code sale is already used by another link.");
  }

  @Test
  void aKeyWithoutReadReusesOnlyItsOwnLinks() throws IOException {
    String named = LINK.formatted(", 'shortCode': 'theirs'");
    admin.post("links", named);
    Caller creator = key("'scopes': ['create']");

    Reply first = creator.post("links?reuse=true", LINK.formatted(""));
    assertThat(first.status()).isEqualTo(201);
    Reply second = creator.post("links?reuse=true", LINK.formatted(""));
    assertThat(second.status()).isEqualTo(200);
    assertThat(second.field("shortCode")).isEqualTo(first.field("shortCode"));
    assertThat(creator.post("links?reuse=true", named).problem()).isEqualTo("code-taken");
  }

  @Test
  void aUserReadsTheirExportWhileTheyCanSeeItsLinks() throws Exception {
    TestTeam team = new TestTeam(accounts, "editor");
    accounts.server().showMembersOnlyOwnLinks();
    admin.post("links", LINK.formatted(", 'shortCode': 'plans', 'private': true"));
    String ofAll = export(team.ada);
    assertThat(team.ada.get(ofAll + "/report").response().body()).contains("plans");
    assertThat(team.ada.delete(ofAll).status()).isEqualTo(403);
    assertThat(key("'scopes': ['read']").get(ofAll).status()).isEqualTo(404);

    admin.patch(team.ada.user(), "{'role': 'member'}");
    assertThat(team.ada.get(ofAll + "/report").status()).isEqualTo(404);

    String ofOwn = export(team.ada);
    assertThat(team.ada.get(ofOwn + "/report").status()).isEqualTo(200);
    team.setAdasGroups();
    assertThat(team.ada.get(ofOwn).status()).isEqualTo(404);
  }

  @Test
  void bulkRequestsLeaveRoomForAnAdmin() throws IOException {
    String writer = shlink.key("'scopes': ['write']").key();
    int admitted = 0;
    while (startBulkRequest(writer) == 200) {
      admitted++;
    }

    assertThat(admitted).isEqualTo(ApiHandler.MAX_STREAMED - 1);
    assertThat(startBulkRequest(shlink.admin.key())).isEqualTo(200);
  }

  private int startBulkRequest(String key) throws IOException {
    RawClient client = accounts.server().connect();
    streams.add(client);
    client.send(
        TestServer.request(
                "POST",
                "/-/api/v1/changes",
                "Authorization: Bearer " + key,
                "Content-Type: application/x-ndjson",
                "Transfer-Encoding: chunked")
            + "3\r\n{}\n\r\n");
    return client.readHead().status();
  }

  private static String export(Caller caller) throws IOException {
    return caller.get("export?form=nginx-map").header("Location").replace("/-/api/v1/", "");
  }

  private Caller key(String fields) throws IOException {
    return accounts.withKey(shlink.key(fields).key());
  }
}
