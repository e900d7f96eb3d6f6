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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests changing a link's short code, in the API and for visitors. */
public class ApiCodeChangeTest {

  private static final String MISTYPED = LINKS + "/meun";
  private static final String MENU = LINKS + "/menu";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient client = new ApiClient(server, secrets.of(Scope.ADMIN));

  protected ApiCodeChangeTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  private void make(String code, String fields) throws IOException {
    Reply made =
        client.post(
            "{\"longUrl\":\"https://example.org/"
                + code
                + "\",\"shortCode\":\""
                + code
                + "\""
                + fields
                + "}");
    assertThat(made.status()).isEqualTo(201);
  }

  private String target(String path) throws IOException {
    return server.get(path).one("Location");
  }

  @Test
  void bothCodesRedirectAndReferToEachOther() throws IOException {
    make("meun", ",\"title\":\"Menu\",\"tags\":[\"food\"]");
    Reply moved = client.patch(MISTYPED, "{\"shortCode\":\"menu\"}");
    assertThat(moved.json())
        .containsEntry("shortCode", "menu")
        .containsEntry("title", "Menu")
        .containsEntry("tags", List.of("food"))
        .containsEntry("version", 2L)
        .containsEntry("movedTo", null)
        .containsEntry("formerCodes", List.of("meun"));
    assertThat(moved.header("ETag")).isEqualTo("\"2\"");
    assertThat(client.get(MISTYPED).json())
        .containsEntry("state", "moved")
        .containsEntry("movedTo", "menu");
    assertThat(client.get(LINKS + "?state=moved").list("links")).hasSize(1);
    client.patch(MENU, "{\"longUrl\":\"https://example.org/new\"}");
    assertThat(target("/menu")).isEqualTo("https://example.org/new");
    assertThat(target("/meun")).isEqualTo("https://example.org/new");
    assertThat(server.get("/meun+").body()).contains("https://example.org/new");
    assertThat(client.get(MISTYPED + "/explain").json())
        .containsEntry("leadsTo", "https://example.org/new")
        .containsEntry("shortCode", "menu");
  }

  @Test
  void theOldCodeCanBeDisabled() throws IOException {
    make("meun", "");
    client.patch(MISTYPED, "{\"shortCode\":\"menu\",\"redirectOldCode\":false}");
    assertThat(server.get("/menu").status()).isEqualTo(302);
    assertThat(server.get("/meun").status()).isEqualTo(404);
    assertThat(client.get(MISTYPED).field("state")).isEqualTo("disabled");
    assertThat(client.post("{\"longUrl\":\"https://e.org\",\"shortCode\":\"meun\"}").problem())
        .isEqualTo("code-taken");
    client.patch(MISTYPED, "{\"enabled\":true}");
    assertThat(target("/meun")).isEqualTo("https://example.org/meun");
  }

  @Test
  void theLimitsOfALinkApplyToItsOldCode() throws IOException {
    make("meun", ",\"maxVisits\":2");
    assertThat(server.get("/meun").status()).isEqualTo(302);
    client.patch(MISTYPED, "{\"shortCode\":\"menu\"}");
    assertThat(client.get(MENU).field("visitsCounted")).isEqualTo(1L);
    assertThat(server.get("/meun").status()).isEqualTo(302);
    assertThat(server.get("/meun").status()).isEqualTo(404);
    assertThat(server.get("/menu").status()).isEqualTo(404);
    assertThat(client.get(MENU).field("state")).isEqualTo("used-up");
    client.patch(MENU, "{\"maxVisits\":null,\"password\":\"p\"}");
    assertThat(server.get("/meun").status()).isEqualTo(401);
    assertThat(
            server
                .exchange(
                    TestServer.post("/meun", "application/x-www-form-urlencoded", "password=p"))
                .one("Location"))
        .isEqualTo("https://example.org/meun");
  }

  @Test
  void aTakenOrInvalidCodeIsRefusedAsForANewLink() throws IOException {
    make("meun", "");
    make("taken", "");
    Reply taken = client.patch(MISTYPED, "{\"shortCode\":\"taken\"}");
    assertThat(taken.status()).isEqualTo(409);
    assertThat(taken.problem()).isEqualTo("code-taken");
    for (String code : new String[] {"add", "a b", "", "robots.txt"}) {
      Reply refused = client.patch(MISTYPED, "{\"shortCode\":\"" + code + "\"}");
      Reply made = client.post("{\"longUrl\":\"https://e.org\",\"shortCode\":\"" + code + "\"}");
      assertThat(refused.problem()).as(code).isEqualTo(made.problem()).isEqualTo("refused");
      assertThat(refused.errors()).isEqualTo(made.errors());
    }
    assertThat(client.patch(MISTYPED, "{\"redirectOldCode\":true}").errors())
        .containsExactly("redirectOldCode: requires a new shortCode");
    assertThat(client.get(MISTYPED).field("version")).isEqualTo(1L);
  }

  @Test
  void repeatingTheSameChangeIsHarmless() throws IOException {
    make("meun", "");
    String change = "{\"shortCode\":\"menu\",\"title\":\"Menu\"}";
    assertThat(client.patch(MISTYPED, change, "If-Match: \"7\"").status()).isEqualTo(412);
    Reply first = client.patch(MISTYPED, change, "If-Match: \"1\"");
    Reply second = client.patch(MISTYPED, change);
    assertThat(second.json()).isEqualTo(first.json());
    assertThat(client.patch(MISTYPED, change, "If-Match: \"1\"").status()).isEqualTo(412);
    assertThat(client.patch(MENU, "{\"shortCode\":\"menu\"}").json()).isEqualTo(first.json());
  }

  @Test
  void linkSettingsCannotBeChangedThroughAnOldCode() throws IOException {
    make("meun", "");
    client.patch(MISTYPED, "{\"shortCode\":\"menu\"}");
    for (String change :
        new String[] {
          "{\"longUrl\":\"https://e.org\"}", "{\"maxVisits\":1}", "{\"shortCode\":\"x\"}"
        }) {
      Reply refused = client.patch(MISTYPED, change);
      assertThat(refused.problem()).isEqualTo("moved");
      assertThat(String.valueOf(refused.field("detail"))).contains("menu");
    }
    assertThat(client.patch(MISTYPED, "{\"note\":\"on the flyer\"}").status()).isEqualTo(200);
  }

  @Test
  void aLinkCanReclaimAnOldCodeAndDeletingItCoversAllItsCodes() throws IOException {
    make("meun", "");
    client.patch(MISTYPED, "{\"shortCode\":\"menu\"}");
    client.patch(MENU, "{\"shortCode\":\"carte\"}");
    assertThat(target("/meun")).isEqualTo("https://example.org/meun");
    Reply back = client.patch(LINKS + "/carte", "{\"shortCode\":\"meun\"}");
    assertThat(back.field("formerCodes")).isEqualTo(List.of("menu", "carte"));
    assertThat(target("/carte")).isEqualTo("https://example.org/meun");
    client.delete(MISTYPED);
    assertThat(server.get("/carte").status()).isEqualTo(404);
    client.send("POST", MISTYPED + "/restore", "");
    assertThat(server.get("/carte").status()).isEqualTo(302);
    client.delete(MISTYPED + "?purge=true");
    assertThat(client.get(LINKS + "?state=moved,active").list("links")).isEmpty();
    make("carte", "");
  }

  @Test
  void aRepeatedCreationDoesNotCreateASecondLink() throws IOException {
    String body = "{\"longUrl\":\"https://example.org/a\",\"shortCode\":\"meun\"}";
    Reply first = client.post(body, "Idempotency-Key: once");
    client.patch(MISTYPED, "{\"shortCode\":\"menu\"}");
    Reply again = client.post(body, "Idempotency-Key: once");
    assertThat(again.header("Idempotent-Replayed")).isEqualTo("true");
    assertThat(again.field("shortCode")).isEqualTo(first.field("shortCode"));
    assertThat(client.get(LINKS).list("links")).hasSize(1);
  }

  @Test
  void manyCodesAreChangedInOneCall() throws IOException {
    make("meun", "");
    make("b", "");
    String rows =
        """
        {"shortCode":"b","remove":"release"}
        {"shortCode":"meun","newShortCode":"b","redirectOldCode":false}
        {"shortCode":"b","title":"B"}
        """;
    Reply told = client.send("POST", "/-/api/v1/changes", rows, "Content-Type: " + ApiClient.ROWS);
    assertThat(told.rows()).extracting(row -> row.get("status")).containsExactly(204L, 200L, 200L);
    assertThat(client.get(LINKS + "/b").field("title")).isEqualTo("B");
  }
}
