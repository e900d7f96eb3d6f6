package gotourl.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.console.ExitCode;
import gotourl.json.JsonTree;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests owners and private links in the commands. */
class OwnerCommandsTest {

  private static final String ADA = "ada@example.org";
  private static final String BOB = "bob@example.org";
  private static final String PASSWORD = "a long passphrase";
  private static final String URL = "https://example.org/";

  private final HttpClient browser = HttpClient.newHttpClient();

  @TempDir Path directory;

  private CliTestServer server;

  @BeforeEach
  void start() throws Exception {
    server = new CliTestServer(directory);
  }

  @AfterEach
  void stop() throws Exception {
    browser.close();
    server.close();
  }

  @Test
  void addWithOwnerNullCreatesALinkWithoutAnOwner() throws Exception {
    String ada = keyOf(invite(ADA, "Ada", "editor"));
    server.runAs(ada, "add", URL, "-code=a", "-owner=null").line();
    assertThat(field("a", "owner")).isEmpty();
  }

  @Test
  void aDryRunPrintsTheEffectsThatTheCommandThenReports() throws Exception {
    String ada = keyOf(invite(ADA, "Ada", "editor"));
    server.runAs(ada, "add", URL, "-code=a", "-tags=sale").line();
    server.runAs(ada, "shares", "add", "-tag=sale").line();
    server.run("domains", "add", "a.example");

    assertThat(server.run("users", "disable", ADA, "-dry-run").out())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("personal API keys that are permanently revoked"),
            line -> assertThat(line).startsWith("shares that stay public"));
    assertThat(server.run("users", "rm", ADA, "-dry-run").out()).hasSize(2);
    assertThat(server.run("users", "handover", ADA, "group:a", "-dry-run").out())
        .singleElement()
        .asString()
        .startsWith("shares that go to the new owner: \"sale\" (ID ");
    assertThat(server.run("domains", "rm", "a.example", "-dry-run", "-json").out())
        .containsExactly("{\"effects\":[]}");
    List<String> effects = server.runAs(ada, "tags", "rm", "sale", "-dry-run").out();
    assertThat(effects)
        .singleElement()
        .asString()
        .startsWith("shares that are permanently revoked");
    assertThat(server.runAs(ada, "tags", "rm", "sale").err()).asString().contains(effects);
  }

  @Test
  void anOwnerIsAnEmailAddressAGroupMeOrNull() throws Exception {
    String ada = keyOf(invite(ADA, "Ada", "editor"));
    invite(BOB, "Bob", "member");

    server.runAs(ada, "add", URL, "-code=a", "-owner=BOB@example.org").line();
    assertThat(field("a", "owner")).matches("Bob \\(user:[0-9a-f]{12}\\)");
    server.runAs(ada, "edit", "a", "-owner=group:Sales team");
    assertThat(field("a", "owner")).isEqualTo("group:Sales team");
    server.runAs(ada, "edit", "a", "-owner=me");
    assertThat(field("a", "owner")).startsWith("Ada (");
    server.runAs(ada, "edit", "a", "-owner=null");
    assertThat(field("a", "owner")).isEmpty();

    assertThat(server.run("history", "a").out())
        .filteredOn(line -> line.contains("owner"))
        .map(line -> line.replaceAll(" +owner +| \\(user:.*", ""))
        .containsExactly("-", "Ada", "group:Sales team", "Bob");
  }

  @Test
  void anUnknownOwnerIsRejected() {
    Output output = server.run("add", URL, "-owner=nobody@example.org");
    assertThat(output.code()).isEqualTo(ExitCode.FAILED);
    assertThat(output.err().getFirst()).contains("-owner");
    assertThat(codes()).isEmpty();
  }

  @Test
  void ownerAndPrivateApplyToEveryLineOfStandardInput() throws Exception {
    invite(ADA, "Ada", "member");
    Output added =
        server.runWithInput(URL + "1\n" + URL + "2\n", "add", "-", "-owner", ADA, "-private");
    List<String> codes = codes("-owner", ADA);
    assertThat(codes).hasSize(2).allMatch(code -> field(code, "private").equals("true"));

    server.runWithInput(
        String.join("\n", added.out()), "edit", "-", "-owner=null", "-private=false");
    assertThat(codes("-owner=none"))
        .isEqualTo(codes)
        .allMatch(code -> field(code, "private").equals("false"));
  }

  @Test
  void listFiltersByOwner() throws Exception {
    String ada = keyOf(invite(ADA, "Ada", "member"));
    server.runAs(ada, "add", URL, "-code=own").line();
    server.run("add", URL, "-code=sales", "-owner=group:sales").line();
    server.run("add", URL, "-code=unowned").line();

    assertThat(server.runAs(ada, "list", "-mine").line()).startsWith("own ");
    assertThat(server.runAs(ada, "list", "-mine", "-count").line()).isEqualTo("1");
    assertThat(codes("-owner", ADA)).containsExactly("own");
    assertThat(codes("-owner=group:sales")).containsExactly("sales");
    assertThat(codes("-owner=none")).containsExactly("unowned");

    Output both = server.runAs(ada, "list", "-mine", "-owner=none");
    assertThat(both.code()).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(both.err().getFirst()).contains("-mine cannot be used with -owner");
  }

  @Test
  void anEditorHandsOverTheLinksOfADeletedUser() throws Exception {
    String ada = keyOf(invite(ADA, "Ada", "editor"));
    invite(BOB, "Bob", "member");
    server.run("add", URL, "-code=a", "-owner", BOB).line();
    server.run("add", URL, "-code=unowned").line();
    server.run("users", "rm", BOB).line();
    String owner = field("a", "owner");
    assertThat(owner).startsWith("deleted user (user:");

    assertThat(server.run("users", "handover", BOB, ADA).err().getFirst())
        .startsWith("goto: FROM must be an existing user, but " + BOB)
        .contains("deleted user", "user:ID");

    String id = owner.replaceAll(".*\\(|\\)", "");
    assertThat(server.runAs(ada, "users", "handover", id, "me").line())
        .startsWith("handed over 1 link from " + id + " to me");
    assertThat(codes("-owner", ADA)).containsExactly("a");
  }

  @Test
  void aHandoverContinuesUntilAllLinksHaveMoved() {
    invite(ADA, "Ada", "member");
    server.runWithInput((URL + "\n").repeat(2_500), "add", "-", "-owner", ADA);

    assertThat(server.run("users", "handover", "2", "group:sales", "-json").out())
        .containsExactly("{\"changed\":2500}");
    assertThat(codes("-owner", ADA)).isEmpty();
  }

  @Test
  void theSharesOfSomeoneWhoLeavesArePointedOut() throws Exception {
    String ada = keyOf(invite(ADA, "Ada", "member"));
    server.runAs(ada, "add", URL, "-code=a").line();
    String id = server.runAs(ada, "shares", "add", "a").line().replaceAll(".*=(.{12}).*", "$1");
    server.run("edit", "a", "-private");
    assertThat(server.run("shares", "-creators").line())
        .startsWith(id)
        .contains("inactive")
        .endsWith("  Ada");
    assertThat(server.run("shares").line()).doesNotContain("Ada");

    for (String command : List.of("disable 2", "rm 2")) {
      assertThat(server.run(("users " + command).split(" ")).err())
          .as(command)
          .last()
          .asString()
          .contains(id, "goto shares revoke");
    }
  }

  @Test
  void aMemberCannotHandOverLinks() throws Exception {
    String ada = keyOf(invite(ADA, "Ada", "member"));
    server.run("add", URL, "-code=a", "-owner=group:sales").line();

    Output refused = server.runAs(ada, "users", "handover", "group:sales", "me");
    assertThat(refused.code()).isEqualTo(ExitCode.FAILED);
    assertThat(refused.err().getFirst()).contains("permission denied: only an editor or an admin");
    assertThat(field("a", "owner")).isEqualTo("group:sales");
  }

  @Test
  void aRefusalHasTheServersReason() throws Exception {
    String ada = keyOf(invite(ADA, "Ada", "member"));
    server.run("add", URL, "-code=a", "-tags=sales").line();

    String notOwner =
        "goto: permission denied: only the link's owner, an editor or an admin can do this";
    assertThat(server.runAs(ada, "rm", "a").err()).containsExactly(notOwner);
    assertThat(server.runAs(ada, "shares", "add", "a").err()).containsExactly(notOwner);
    assertThat(server.runAs(ada, "shares", "add", "none").err())
        .containsExactly("goto: There is no such link.");
  }

  /** Returns the value that {@code goto get} prints for a field, or an empty string. */
  private String field(String code, String name) {
    return server.run("get", "/" + code).out().stream()
        .filter(line -> line.startsWith(name + " "))
        .map(line -> line.substring(name.length()).strip())
        .findFirst()
        .orElse("");
  }

  private List<String> codes(String... filter) {
    Output listed = server.run(("list " + String.join(" ", filter)).split(" "));
    assertThat(listed.code()).as(listed.toString()).isZero();
    return listed.out().stream().map(line -> line.split(" ", 2)[0]).toList();
  }

  /** Creates a user, and returns the token of their invitation. */
  private String invite(String email, String name, String role) {
    Output invited = server.run("users", "invite", email, "-name", name, "-role", role);
    return invited.out().getFirst().replaceFirst(".*#invitation=([^&]+).*", "$1");
  }

  /** Accepts an invitation, and returns a new personal API key. */
  private String keyOf(String invitation) throws Exception {
    HttpReply session =
        post(request("session"), Map.of("invitation", invitation, "password", PASSWORD));
    HttpReply key =
        post(
            request("account/keys").header("Cookie", session.header("Set-Cookie").split(";", 2)[0]),
            Map.of(
                "name",
                "laptop",
                "currentPassword",
                PASSWORD,
                "scopes",
                List.of("create", "read", "write")));
    return JsonTree.text(key.object(), "secret");
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(server.url() + "/-/api/v1/" + path))
        .header("Sec-Fetch-Site", "same-origin")
        .header("Content-Type", "application/json");
  }

  private HttpReply post(HttpRequest.Builder request, Map<String, Object> body) throws Exception {
    HttpResponse<byte[]> response =
        browser.send(
            request.POST(HttpRequest.BodyPublishers.ofString(JsonTree.write(body))).build(),
            HttpResponse.BodyHandlers.ofByteArray());
    assertThat(response.statusCode()).isEqualTo(201);
    return new HttpReply(response.statusCode(), response.headers().map(), response.body());
  }
}
