package gotourl.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.AuthenticatorApp;
import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.cli.client.HttpReply;
import gotourl.console.ExitCode;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.support.SoftwarePasskey;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code goto users}, and the other commands with a user's personal API key. */
class UsersCommandTest {

  private static final String ADA = "ada@example.org";
  private static final String URL = "https://example.org/";

  private final HttpClient browser = HttpClient.newHttpClient();

  @TempDir Path directory;

  private CliTestServer server;

  private record PersonalKey(String id, String secret) {}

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
  void invitePrintsALinkThatSetsThePassword() throws Exception {
    Output invited = server.run("users", "invite", ADA, "-name=Ada", "-role=editor");
    assertThat(invited.out()).singleElement().asString().contains("go.example/-/#invitation=");
    assertThat(invited.err())
        .singleElement()
        .asString()
        .contains("user 2 (" + ADA + ")", "expires at 2");
    assertThat(row(ADA)).matches("2 +Ada +ada@example.org +editor +invited +password");

    accept(invited);
    assertThat(row(ADA))
        .matches("2 +Ada +ada@example.org +editor +active +password +\\d{4}-\\d\\d-\\d\\d");
  }

  @Test
  @Tag("slow")
  void listAndLookupReadAllPages() {
    // These 200 email addresses all contain "ada@example.org". A search for Ada's address therefore
    // finds her only on its second page.
    for (int i = 0; i < 200; i++) {
      invite(i + ADA, "Other");
    }
    invite(ADA, "Lovelace");

    assertThat(server.run("users").out()).hasSize(202);
    assertThat(server.run("users", "-json").out())
        .hasSize(2)
        .allMatch(page -> page.startsWith("{\"users\":["));
    assertThat(server.run("users", "list", "-search=LOVE").out()).hasSize(2);
    assertThat(server.run("users", "show", "ADA@example.org", "-json").line())
        .startsWith("{\"number\":202,");
  }

  @Test
  void aPartOfAnEmailAddressSelectsNobody() {
    invite(ADA, "Ada");
    assertFails(
        ExitCode.FAILED,
        "no user has the email address, name or ID \"da@example.org\"",
        "rm",
        "da@example.org");
    assertThat(row(ADA)).startsWith("2 ");
  }

  @Test
  void editChangesOnlyTheGivenFields() {
    invite(ADA, "Ada");
    assertThat(server.run("users", "edit", ADA, "-role=viewer").out())
        .anyMatch(line -> line.matches("role +viewer"));
    assertThat(row(ADA)).matches("2 +Ada +ada@example.org +viewer +invited +password");
    server.run("users", "edit", "2", "-name=Countess", "-email=al@example.org");
    assertThat(row("Countess")).matches("2 +Countess +al@example.org +viewer +invited +password");
  }

  @Test
  void domainsLimitsAUserAndAnEmptyListLiftsTheLimit() {
    server.run("users", "invite", ADA, "-name=Ada", "-role=member", "-domains=DEFAULT");
    assertThat(row(ADA)).contains("member (DEFAULT)");
    assertThat(server.run("users", "edit", ADA, "-domains=DEFAULT,no.example").err())
        .anyMatch(line -> line.contains("does not exist: no.example"));

    server.run("users", "edit", ADA, "-domains=");
    assertThat(row(ADA)).doesNotContain("DEFAULT");
  }

  @Test
  void addProxyCreatesALimitedProxyUser() {
    assertThat(server.run("users", "add-proxy", ADA, "-domains=DEFAULT").code()).isZero();

    assertThat(row(ADA)).contains("(DEFAULT)", "proxy");
  }

  @Test
  void disableEndsKeysAndEnableDoesNotBringThemBack() throws Exception {
    PersonalKey key = createKey(accept(invite(ADA, "Ada")), "laptop");
    assertThat(server.runAs(key.secret(), "list").code()).isZero();

    assertThat(server.run("users", "disable", ADA).out())
        .singleElement()
        .asString()
        .startsWith("disabled user 2 (" + ADA);
    assertThat(row(ADA)).contains("disabled");
    assertFails(ExitCode.FAILED, "The user is disabled. Enable the user first.", "reset", ADA);

    assertThat(server.run("users", "enable", "2").line()).startsWith("enabled user 2 (" + ADA);
    assertThat(row(ADA)).contains("active");
    assertThat(server.runAs(key.secret(), "list").code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void resetReplacesTheEarlierLink() throws Exception {
    Output first = invite(ADA, "Ada");
    Output second = server.run("users", "reset", ADA);
    assertThat(open(first).statusCode()).isEqualTo(401);
    assertThat(open(second).statusCode()).isEqualTo(201);
  }

  @Test
  void revokeTakesTheIdOrAUniqueName() throws Exception {
    String cookie = accept(invite(ADA, "Ada"));
    PersonalKey first = createKey(cookie, "laptop");
    PersonalKey second = createKey(cookie, "laptop");
    assertThat(server.run("users", "show", ADA).out())
        .anyMatch(line -> line.startsWith(first.id() + "  laptop"));

    assertFails(ExitCode.USAGE_ERROR, first.id() + " or " + second.id(), "revoke", ADA, "laptop");
    assertFails(ExitCode.FAILED, "has no API key \"phone\"", "revoke", ADA, "phone");
    assertThat(server.run("users", "revoke", ADA, first.id(), "-json").line())
        .isEqualTo("{\"revoked\":\"" + first.id() + "\"}");
    assertThat(server.runAs(first.secret(), "list").code()).isEqualTo(ExitCode.FAILED);
    assertThat(server.runAs(second.secret(), "list").code()).isZero();

    assertThat(server.run("users", "revoke", ADA, "laptop").line()).contains(second.id());
    assertThat(server.runAs(second.secret(), "list").code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void showListsPasskeysAndRmPasskeyRemovesOne() throws Exception {
    String id = addPasskey(accept(invite(ADA, "Ada")), "phone");
    assertThat(server.run("users", "show", ADA).out())
        .anyMatch(line -> line.startsWith(id + "  phone"));

    assertFails(ExitCode.FAILED, "has no passkey \"laptop\"", "rm-passkey", ADA, "laptop");
    assertThat(server.run("users", "rm-passkey", ADA, "phone", "-json").line())
        .isEqualTo("{\"removed\":\"" + id + "\"}");
    assertThat(server.run("users", "show", ADA).out()).noneMatch(line -> line.contains("phone"));
  }

  @Test
  void rmKeepsTheLinksAndTheirAuthorNumber() throws Exception {
    PersonalKey key = createKey(accept(invite(ADA, "Ada")), "laptop");
    server.runAs(key.secret(), "add", URL, "-code=a");

    assertThat(server.run("users", "rm", ADA, "-json").line()).isEqualTo("{\"removed\":2}");
    assertFails(ExitCode.FAILED, "There is no user with this number.", "show", "2");
    assertThat(server.run("list", "-author=2").line()).startsWith("a ");
    assertThat(server.run("history", "a").out().getFirst()).endsWith(", author 2");
  }

  @Test
  void recoverUsesTheAdminSecretInTheDataDirectory() throws Exception {
    accept(invite(ADA, "Ada"));
    server.run("users", "disable", ADA);
    server.announce();

    Output recovered = server.runBeside(Map.of(), "users", "recover", ADA);
    assertThat(recovered.err().getFirst()).contains("is enabled and is an admin");
    Map<String, Object> old = Map.of("email", ADA, "password", "a long passphrase");
    assertThat(post(request("session"), old).statusCode()).isEqualTo(401);
    accept(recovered);
    assertThat(row(ADA)).matches(".* admin +active .*");
  }

  @Test
  void invalidCommandLinesChangeNothing() {
    invite(ADA, "Ada");
    String before = server.run("users", "-json").line();
    int usage = ExitCode.USAGE_ERROR;
    assertFails(usage, "not \"add\"", "add", ADA);
    assertFails(usage, "use \"goto users rm USER\"", "rm");
    assertFails(usage, "use \"goto users rm USER\"", "rm", ADA, "laptop");
    assertFails(usage, "use \"goto users revoke USER KEY\"", "revoke", ADA);
    assertFails(usage, "requires -name and -role", "invite", "bob@example.org", "-name=Bob");
    assertFails(usage, "requires -name, -email, -role", "edit", ADA);
    assertFails(usage, "-role does not apply", "disable", ADA, "-role=viewer");
    assertFails(usage, "-role does not apply", "-role=admin");
    assertThat(server.run("users", "-json").line()).isEqualTo(before);
  }

  @Test
  void rejectedValuesAreReported() {
    invite(ADA, "Ada");
    assertFails(
        ExitCode.FAILED,
        "Another user has this email address.",
        "invite",
        "ADA@example.org",
        "-name=A",
        "-role=viewer");
    assertFails(
        ExitCode.FAILED,
        "-role must be viewer, member, editor or admin",
        "edit",
        ADA,
        "-role=boss");
    assertFails(ExitCode.FAILED, "email must be an email address", "edit", ADA, "-email=ada");
  }

  @Test
  void anEditorIsToldThatTheAdminScopeIsMissing() throws Exception {
    PersonalKey key = createKey(accept(invite(ADA, "Ada")), "laptop");
    for (String line :
        List.of(
            "users",
            "users show 2",
            "users recover " + ADA,
            "users invite b@example.org -name=B -role=admin")) {
      assertThat(server.runAs(key.secret(), line.split(" ")).err())
          .as(line)
          .containsExactly(
              "goto: permission denied: this requires an API key with the admin scope");
    }
  }

  @Test
  void loginAcceptsAPersonalKey() throws Exception {
    PersonalKey key = createKey(accept(invite(ADA, "Ada")), "laptop");
    Map<String, String> home = Map.of("XDG_CONFIG_HOME", directory.resolve("config").toString());

    assertThat(CliTestServer.run(key.secret(), home, "login", server.url()).code()).isZero();
    assertThat(CliTestServer.run("", home, "add", URL, "-code=a", "-server", server.url()).code())
        .isZero();
    assertThat(server.run("list", "-author=2").line()).startsWith("a ");
  }

  @Test
  void usersAndApiKeysAreBothAuthors() throws Exception {
    PersonalKey personal = createKey(accept(invite(ADA, "Ada")), "laptop");
    invite("adam@example.org", "Adam");
    String shared = server.run("secrets", "new", "Ada", "-scopes=admin").out().getFirst();
    server.runAs(shared, "add", URL, "-code=a");
    server.runAs(shared, "add", URL, "-code=b");
    server.runAs(personal.secret(), "edit", "a", "-title=A");

    assertThat(server.run("list", "-author=ADA@example.org").out())
        .singleElement()
        .asString()
        .startsWith("a ");
    Output byName = server.run("list", "-author=Ada");
    assertThat(byName.out()).hasSize(2);
    assertThat(byName.err()).containsExactly("-author: API key 4 (Ada), user 2 (" + ADA + ")");

    List<String> history = server.run("history", "a").out();
    assertThat(history.get(0)).endsWith(", user 2");
    assertThat(history.get(1)).matches(" +author +Ada <ada@example.org>");
    assertThat(history).anyMatch(line -> line.endsWith(", secret 4"));
    assertThat(server.runAs(personal.secret(), "history", "a").out())
        .filteredOn(line -> line.contains("Ada"))
        .singleElement()
        .asString()
        .matches(" +author +Ada");
  }

  @Test
  void groupsAreSetReplacedAndListed() {
    server.run(
        "users", "invite", ADA, "-name=Ada", "-role=member", "-group=ops", "-group=cn=a,ou=b");
    invite("bob@example.org", "Bob");
    assertThat(server.run("users", "-group=cn=a,ou=b").out())
        .hasSize(2)
        .last()
        .asString()
        .contains("Ada", "member", "ops");

    server.run("users", "edit", ADA, "-group=sales");
    assertThat(row(ADA)).endsWith("  sales");
    assertThat(server.run("users", "edit", "Bob", "-group=Sales").err())
        .singleElement()
        .asString()
        .contains("\"Sales\" is a new group", "did you mean \"sales\"?");
    server.run("users", "edit", ADA, "-group=");
    assertThat(row(ADA)).endsWith("password");
  }

  @Test
  void aUserIsFoundByIdOrByAUniqueName() {
    invite(ADA, "Ada");
    String id =
        server.run("users", "show", "Ada", "-json").line().replaceFirst(".*\"(user:\\w+).*", "$1");
    invite("byron@example.org", "Ada");

    assertFails(ExitCode.USAGE_ERROR, "matches 2 users", "rm", "Ada");
    assertThat(server.run("users", "rm", id).line()).startsWith("deleted user 2 ");
  }

  @Test
  void revokeEndsThePasswordAtOnce() throws Exception {
    accept(invite(ADA, "Ada"));
    Output reset = server.run("users", "reset", ADA, "-revoke");
    assertThat(row(ADA)).contains("invited");

    accept(reset);
    assertThat(server.run("users", "edit", ADA, "-revoke", "-json").line())
        .contains("\"hasPassword\":false");
  }

  @Test
  void aSecondFactorIsShownAndCanBeReset() throws Exception {
    var begin = request("account/two-factor-setup").header("Cookie", accept(invite(ADA, "Ada")));
    var setup = object(post(begin, Map.of("currentPassword", "a long passphrase")));
    String code = new AuthenticatorApp(JsonTree.text(setup, "secret")).codeAt(Instant.now());
    post(
        request("session/two-factor"),
        Map.of("setupToken", JsonTree.text(setup, "setupToken"), "code", code));
    assertThat(row(ADA)).contains("password+2fa");
    assertThat(server.run("users", "recover", ADA).err())
        .anyMatch(line -> line.contains("reset-2fa 2"));

    assertThat(server.run("users", "reset-2fa", ADA).line())
        .startsWith("reset two-factor authentication of user 2");

    assertThat(row(ADA)).doesNotContain("2fa");
    assertFails(ExitCode.FAILED, "has not set up two-factor authentication", "reset-2fa", ADA);
  }

  @Test
  void aUserIsSignedOut() throws Exception {
    accept(invite(ADA, "Ada"));

    assertThat(server.run("users", "signout", ADA).line()).startsWith("signed out user 2");

    assertThat(server.run("audit").out()).anyMatch(line -> line.contains("user.signed-out"));
  }

  private void assertFails(int code, String message, String... arguments) {
    Output output = server.run(("users " + String.join(" ", arguments)).split(" "));
    assertThat(output.code()).as(output.toString()).isEqualTo(code);
    assertThat(output.err().getFirst()).contains(message);
    assertThat(output.out()).isEmpty();
  }

  private Output invite(String email, String name) {
    Output invited = server.run("users", "invite", email, "-name", name, "-role=editor");
    assertThat(invited.code()).isZero();
    return invited;
  }

  private String row(String search) {
    return server.run("users", "-search", search).out().getLast();
  }

  /** Chooses a password with the link that a command printed, and returns the session cookie. */
  private String accept(Output invited) throws Exception {
    HttpResponse<byte[]> response = open(invited);
    assertThat(response.statusCode()).isEqualTo(201);
    return response.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
  }

  private HttpResponse<byte[]> open(Output invited) throws Exception {
    String token = invited.out().getFirst().replaceFirst(".*#invitation=([^&]+).*", "$1");
    return post(request("session"), Map.of("invitation", token, "password", "a long passphrase"));
  }

  private PersonalKey createKey(String cookie, String name) throws Exception {
    HttpResponse<byte[]> response =
        post(
            request("account/keys").header("Cookie", cookie),
            Map.of(
                "name",
                name,
                "scopes",
                List.of("create", "read", "write"),
                "currentPassword",
                "a long passphrase"));
    assertThat(response.statusCode()).isEqualTo(201);
    var key =
        new HttpReply(response.statusCode(), response.headers().map(), response.body()).object();
    return new PersonalKey(JsonTree.text(key, "id"), JsonTree.text(key, "secret"));
  }

  private String addPasskey(String cookie, String name) throws Exception {
    Map<String, Object> confirmation = Map.of("currentPassword", "a long passphrase");
    var options =
        object(post(request("account/passkey-options").header("Cookie", cookie), confirmation));
    String credential =
        new SoftwarePasskey("http://go.example", SoftwarePasskey.Algorithm.ES256)
            .create(options.get("publicKey"));
    Map<String, Object> body =
        Map.of("name", name, "credential", Objects.requireNonNull(JsonReader.read(credential)));
    return JsonTree.text(
        object(post(request("account/passkeys").header("Cookie", cookie), body)), "id");
  }

  private static Map<String, @Nullable Object> object(HttpResponse<byte[]> response)
      throws Exception {
    assertThat(response.statusCode()).isIn(200, 201);
    return new HttpReply(response.statusCode(), response.headers().map(), response.body()).object();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(server.url() + "/-/api/v1/" + path))
        .header("Sec-Fetch-Site", "same-origin")
        .header("Content-Type", "application/json");
  }

  private HttpResponse<byte[]> post(HttpRequest.Builder request, Map<String, Object> body)
      throws Exception {
    return browser.send(
        request.POST(HttpRequest.BodyPublishers.ofString(JsonTree.write(body))).build(),
        HttpResponse.BodyHandlers.ofByteArray());
  }
}
