package gotourl.cli.stats;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.console.ExitCode;
import gotourl.support.Eventually;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResetClicksCommandTest {

  private CliTestServer server;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    server = new CliTestServer(directory);
    server.createDomain("shop.example");
    server.run("add", "https://example.org/", "-code=docs", "-aliases=help").line();
    server.run("add", "https://example.org/", "-code=docs", "-domain=shop.example").line();
    assertThat(server.visitStatus("docs")).isEqualTo(302);
    assertThat(server.visitStatus("help")).isEqualTo(302);
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
  }

  private void assertClicks(int count) {
    // A redirect does not wait for its click to be recorded.
    Eventually.untilAsserted(
        () -> assertThat(server.run("get", "docs", "-json").line()).contains("\"total\":" + count));
  }

  private Output resetWith(String scope) {
    String key = server.run("secrets", "new", scope, "-scopes=" + scope).out().getFirst();
    return server.runAs(key, "reset-clicks", "docs");
  }

  @Test
  void deletesTheClicksOfALinkAndItsAliases() throws Exception {
    assertThat(server.run("reset-clicks", "docs").line()).startsWith("deleted 2 clicks of docs");

    assertClicks(0);
    assertThat(server.visitStatus("docs")).isEqualTo(302);
    assertClicks(1);
  }

  @Test
  void saysWhatStaysOnlyIfTheLinkHasIt() {
    assertThat(server.run("reset-clicks", "docs").err()).isEmpty();

    server.run("edit", "docs", "-max-visits=5");
    assertThat(server.run("reset-clicks", "docs").err())
        .containsExactly("Earlier visits still count toward the link's visit limit.");

    server.runWithInput("code,url,clicks\nold,https://example.org/,7\n", "import", "-");
    assertThat(server.run("reset-clicks", "old").err())
        .containsExactly("The link's imported click total of 7 stays.");

    server.runWithInput(
        "code,url,importedVisits\nold,https://example.org/,0\n",
        "import",
        "-",
        "-on-conflict=replace");
    assertThat(server.run("reset-clicks", "old").err()).isEmpty();
  }

  @Test
  void leavesTheSameCodeInAnotherDomainAlone() {
    assertThat(server.run("reset-clicks", "shop.example/docs", "-json").line())
        .isEqualTo("{\"shortCode\":\"docs\",\"domain\":\"shop.example\",\"deleted\":0}");
    assertClicks(2);
  }

  @Test
  void needsTheScopeWriteAndShowsTheNumberOnlyToReaders() {
    assertThat(resetWith("read").code()).isEqualTo(ExitCode.FAILED);
    assertClicks(2);

    assertThat(resetWith("write").line()).startsWith("deleted the clicks of docs");
    assertClicks(0);
  }

  @Test
  void anAliasOrAPreviousCodeIsRefused() {
    server.run("edit", "docs", "-code=manual");

    for (String code : List.of("help", "docs")) {
      Output output = server.run("reset-clicks", code);
      assertThat(output.code()).isEqualTo(ExitCode.FAILED);
      assertThat(output.err()).singleElement().asString().contains("previous code of manual");
    }
    assertThat(server.run("reset-clicks", "manual").line()).startsWith("deleted 2 clicks");
  }

  @Test
  void anUnknownLinkIsAnError() {
    Output output = server.run("reset-clicks", "none");
    assertThat(output.code()).isEqualTo(ExitCode.FAILED);
    assertThat(output.err()).singleElement().asString().contains("no such link");
  }
}
