package gotourl.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that commands show the name of the API key that made a change, even if that key has been
 * revoked.
 */
class ApiKeyNamesTest {

  private static final String URL = "https://example.org/";

  private CliTestServer server;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    server = new CliTestServer(directory);
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
  }

  private String make(String name) {
    Output made = server.run("secrets", "new", name, "-scopes=create,read,write");
    assertThat(made.code()).isZero();
    return made.out().getFirst();
  }

  @Test
  void theHistoryShowsTheApiKeyNameEvenAfterRevocation() {
    String anna = make("anna");
    server.runAs(anna, "add", URL, "-code=a");
    assertThat(server.run("history", "a").out()).anyMatch(line -> line.matches(" +author +anna"));
    assertThat(server.run("secrets", "revoke", "anna").line()).isEqualTo("revoked API key 2");
    assertThat(server.run("history", "a").out())
        .anyMatch(line -> line.matches(" +author +anna, revoked"));
    assertThat(server.run("secrets").out()).noneMatch(line -> line.contains("anna"));
    assertThat(server.run("secrets", "-revoked").out().getLast()).startsWith("2       anna");
  }

  /**
   * A caller who may not list API keys sees the author's key number instead of the key's name. The
   * API behaves the same way.
   */
  @Test
  void apiKeyNamesRequireTheAdminScope() {
    String anna = make("anna");
    server.runAs(anna, "add", URL, "-code=a");
    assertThat(server.runAs(anna, "history", "a").out().getFirst()).endsWith(", author 2");
    assertThat(server.runAs(anna, "list", "-author=2").out()).hasSize(1);
    assertThat(server.runAs(anna, "list", "-author=anna").err())
        .containsExactly("goto: permission denied: this requires an API key with the admin scope");
  }

  @Test
  void linksAreListedByTheAuthorOfTheirLastChange() {
    String anna = make("anna");
    String bert = make("bert");
    server.runAs(anna, "add", URL, "-code=a1");
    server.runAs(anna, "add", URL, "-code=a2");
    server.runAs(bert, "edit", "a2", "-title=B");
    server.run("secrets", "revoke", "anna");
    String again = make("anna");
    server.runAs(again, "add", URL, "-code=a3");

    assertThat(server.run("list", "-author=2").out()).singleElement().asString().startsWith("a1 ");
    Output both = server.run("list", "-author=anna");
    assertThat(both.out()).hasSize(2).noneMatch(line -> line.startsWith("a2"));
    assertThat(both.err()).containsExactly("-author: API key 4 (anna), API key 2 (anna, revoked)");
    assertThat(server.run("list", "-author=carl").err())
        .containsExactly(
            "goto: no user or API key is named \"carl\"; list them with \"goto users\", \"goto secrets\" or \"goto secrets -revoked\"");
    assertThat(server.run("list", "-author=0").code()).isEqualTo(1);
  }

  @Test
  void anAmbiguousNameRevokesNothing() {
    make("anna");
    Output second = server.run("secrets", "new", "anna", "-scopes=read");
    assertThat(second.err())
        .containsExactly(
            "created API key 3 (anna); it will not be shown again",
            "another API key is also named anna; to revoke it, run \"goto secrets revoke 2\"");
    Output revoked = server.run("secrets", "revoke", "anna");
    assertThat(revoked.code()).isEqualTo(2);
    assertThat(revoked.err().getFirst())
        .isEqualTo("goto: \"anna\" is the name of 2 API keys; specify the number instead: 2 or 3");
    assertThat(server.run("secrets").out()).hasSize(4);
    assertThat(server.run("secrets", "revoke", "carl").code()).isEqualTo(2);
  }
}
