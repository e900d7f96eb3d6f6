package gotourl.http.api.link;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests aliases, which are additional short codes of a link, in the API and for visitors. */
public class ApiAliasTest {

  private static final String DOCS = LINKS + "/docs";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient client = new ApiClient(server, secrets.of(Scope.ADMIN));

  protected ApiAliasTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  private static String json(String members) {
    return "{" + members.replace('\'', '"') + "}";
  }

  private static String link(String members) {
    return json("'longUrl': 'https://example.org/', " + members);
  }

  private void createDocs() throws IOException {
    Reply created = client.post(link("'shortCode': 'docs', 'aliases': ['d', 'help', 'd']"));
    assertThat(created.json())
        .containsEntry("aliases", List.of("d", "help"))
        .containsEntry("formerCodes", List.of());
  }

  @Test
  void anAliasSharesTheSettingsAndTheVisitLimit() throws IOException {
    createDocs();
    client.patch(
        DOCS, json("'longUrl': 'https://example.org/v2', 'extraPath': 'append', 'maxVisits': 2"));

    assertThat(server.get("/d/api").one("Location")).isEqualTo("https://example.org/v2/api");
    assertThat(server.get("/help").one("Location")).isEqualTo("https://example.org/v2");
    assertThat(server.get("/docs").status()).isEqualTo(404);
    assertThat(client.get(LINKS + "?groupCodes=false&search=help").list("links"))
        .singleElement()
        .extracting("movedTo")
        .isEqualTo("docs");
  }

  @Test
  void aliasesFollowTheLinkThroughTheTrashAndAnEarlierVersion() throws IOException {
    createDocs();
    client.patch(DOCS, json("'aliases': ['help', 'new']"));
    client.delete(DOCS);
    assertThat(server.get("/new").status()).isEqualTo(404);

    Reply restored = client.send("POST", DOCS + "/history/1/restore", "");

    assertThat(restored.field("aliases")).isEqualTo(List.of("help", "new"));
    assertThat(server.get("/new").status()).isEqualTo(302);
    assertThat(server.get("/d").status()).isEqualTo(404);
  }

  @Test
  void aLinkWithAGeneratedCodeAndAliasesCanBeReused() throws IOException {
    String body = link("'aliases': ['help']");
    Reply first =
        client.send("POST", LINKS + "?reuse=true", body, "Content-Type: application/json");
    Reply again =
        client.send("POST", LINKS + "?reuse=true", body, "Content-Type: application/json");

    assertThat(List.of(first.status(), again.status())).containsExactly(201, 200);
    assertThat(client.get(LINKS + "/help").field("movedTo"))
        .isEqualTo(first.field("shortCode"))
        .isEqualTo(again.field("shortCode"));
  }

  @Test
  void aTakenAliasIsAConflictThatUsesNoQuota() throws IOException {
    createDocs();
    ApiClient limited = new ApiClient(server, secrets.limited(1, Scope.CREATE));

    Reply taken = limited.post(link("'aliases': ['free', 'help']"));

    assertThat(taken.problem()).isEqualTo("code-taken");
    assertThat(taken.errors())
        .containsExactly("aliases: must not include \"help\": it is already used by another link");
    assertThat(limited.post(link("'aliases': ['free', 'other']")).status()).isEqualTo(201);
  }

  @Test
  void invalidAliasesAreRefusedWithTheReason() throws IOException {
    client.post(link("'shortCode': 'old'"));
    client.patch(LINKS + "/old", json("'shortCode': 'docs'"));

    assertThat(refusal("'aliases': ['a b']")).contains("contains a space");
    assertThat(refusal("'aliases': ['add']")).contains("reserved");
    assertThat(refusal("'aliases': ['docs']")).contains("own short code");
    assertThat(refusal("'aliases': ['old']")).contains("already a previous code");
    assertThat(refusal("'aliases': ['0', '1', '2', '3', '4', '5', '6', '7', '8', '9']"))
        .contains("at most 10");
    assertThat(refusal("'aliases': ['a'], 'shortCode': 'new'")).contains("two separate changes");
    assertThat(client.patch(LINKS + "/old", json("'aliases': ['a']")).problem()).isEqualTo("moved");
    assertThat(client.get(LINKS + "?groupCodes=false").list("links")).hasSize(2);
  }

  private String refusal(String members) throws IOException {
    Reply reply = client.patch(DOCS, json(members));
    assertThat(reply.status()).isEqualTo(422);
    assertThat(reply.errors()).singleElement().asString().startsWith("aliases: ");
    return reply.errors().getFirst();
  }

  @Test
  void aKeyThatIsLimitedToATagSeesOnlyTheAliasesOfItsLinks() throws IOException {
    createDocs();
    ApiClient team =
        new ApiClient(
            server, secrets.ofTags(Set.of("team"), Scope.READ, Scope.CREATE, Scope.WRITE));
    team.post(link("'tags': ['team'], 'aliases': ['ours']"));

    assertThat(team.get(LINKS + "/ours").status()).isEqualTo(200);
    assertThat(team.get(LINKS + "/help").status()).isEqualTo(404);
    assertThat(team.patch(DOCS, json("'aliases': []")).status()).isEqualTo(404);
  }

  @Test
  void aKeyThatLosesAccessToALinkCannotChangeItsAliases() throws IOException {
    ApiClient team =
        new ApiClient(
            server, secrets.ofTags(Set.of("team"), Scope.READ, Scope.CREATE, Scope.WRITE));
    assertThat(team.post(link("'shortCode': 'docs', 'tags': ['team'], 'aliases': ['d']")).status())
        .isEqualTo(201);
    assertThat(client.patch(DOCS, json("'tags': ['other']")).status()).isEqualTo(200);

    assertThat(team.patch(LINKS + "/d", json("'enabled': false")).status()).isEqualTo(404);
    assertThat(team.delete(LINKS + "/d").status()).isEqualTo(404);
    assertThat(server.get("/d").status()).isEqualTo(302);
  }
}
