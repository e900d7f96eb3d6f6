package gotourl.cli.job;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.JsonInput;
import gotourl.json.JsonTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests undoing a bad import on a running server. */
class JobUndoTest {

  private static final String URL = "https://example.org/a";

  private static final String BENT =
      """
      {"shortCode":"DOCS","longUrl":"https://bent.example/"}
      {"shortCode":"mine","longUrl":"https://bent.example/"}
      {"shortCode":"new","longUrl":"https://bent.example/"}
      """;

  @TempDir Path dir;

  private CliTestServer server;

  @BeforeEach
  void start() throws CommandException {
    server =
        new CliTestServer(
            dir, Map.of(Setting.HTTP, "127.0.0.1:0", Setting.CASE_INSENSITIVE, "true"));
    server.run("add", URL, "-code=Docs", "-title=A", "-tags=x", "-tags=y", "-max-visits=5");
    server.run("add", URL, "-code=mine");
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  private Map<String, @Nullable Object> link(String code) throws CommandException {
    Object read = JsonInput.parse(server.run("get", code, "-json").line());
    return JsonTree.members((Map<?, ?>) Objects.requireNonNull(read));
  }

  @Test
  void anImportIsUndoneExceptForLinksChangedSince() throws Exception {
    assertThat(server.visitStatus("docs")).isEqualTo(302);
    Map<String, @Nullable Object> before = link("docs");
    Output imported = server.runWithInput(BENT, "import", "-", "-on-conflict=replace");
    assertThat(imported.code()).isZero();
    assertThat(imported.err())
        .containsExactly(
            "line 1: code \"docs\" becomes more public, because these restrictions are removed or changed: maxVisits");
    assertThat(imported.out())
        .containsExactly(
            "-: 1 links added, 0 already there, 2 replaced, 0 rejected (at " + server.url() + ")");
    server.run("edit", "mine", "-title=Mine");

    Output dry = server.run("jobs", "1", "-undo", "-dry-run", "-rows");
    assertThat(dry.out())
        .containsExactly(
            "replaced: code \"docs\" redirects to \"https://example.org/a\" again",
            "replaced: code \"new\" is moved to the trash",
            "job 1: 1 link moved to the trash, 1 restored, 0 already undone, 1 skipped;"
                + " nothing was changed");
    assertThat(server.visitStatus("new")).isEqualTo(302);

    Output undone = server.run("jobs", "1", "-undo");
    assertThat(undone.code()).isOne();
    assertThat(undone.err())
        .containsExactly("code \"mine\" was changed after job 1", "goto: 1 link was skipped");
    assertThat(undone.out())
        .containsExactly(
            "job 1: 1 link moved to the trash, 1 restored, 0 already undone, 1 skipped");
    Map<String, @Nullable Object> after = link("DOCS");
    for (String field : new String[] {"longUrl", "title", "tags", "maxVisits", "visitsCounted"}) {
      assertThat(after).containsEntry(field, before.get(field));
    }
    assertThat(server.visitStatus("new")).isEqualTo(404);
    assertThat(server.run("jobs", "3").line())
        .startsWith("3  undo job 1, done, started ")
        .endsWith(": 1 link moved to the trash, 1 restored, 0 already undone, 1 skipped");
    assertThat(server.run("jobs", "1", "-undo", "-json").out().getFirst())
        .contains("\"undone\":{\"binned\":0,\"restored\":0,\"unchanged\":2,\"left\":1}");
  }

  @Test
  void anImpossibleUndoReportsWhy() {
    server.run("export", dir.resolve("x").toString());
    assertThat(server.run("jobs", "1", "-undo").err())
        .containsExactly("goto: Job 1 cannot be undone: it changed no links.");
    assertThat(server.run("jobs", "9", "-undo").err())
        .containsExactly("goto: There is no such job.");
    assertThat(server.run("jobs", "-undo").code()).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(server.run("jobs", "1", "-dry-run").code()).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(server.run("jobs", "1", "-undo", "-cancel").code()).isEqualTo(ExitCode.USAGE_ERROR);
  }
}
