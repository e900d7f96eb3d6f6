package gotourl.cli.links;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplaceCommandTest {

  @TempDir Path dir;

  private CliTestServer server;

  @BeforeEach
  void start() throws CommandException {
    server = new CliTestServer(dir, Map.of(Setting.HTTP, "127.0.0.1:0"));
    server.run("add", "https://old.test/a", "-code=a", "-tags=site");
    server.run("add", "https://old.test/b", "-code=b");
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  @Test
  void previewsReplacesAndUndoes() {
    Output preview = server.run("replace", "host", "old.test", "new.test", "-tag=site", "-dry-run");
    assertThat(preview.out()).contains("  - https://old.test/a", "  + https://new.test/a");
    assertThat(preview.out().getLast()).startsWith("1 link would be changed, 0 skipped");

    Output replaced = server.run("replace", "host", "old.test", "new.test", "-tag=site", "-rows");
    assertThat(replaced.out().getFirst()).contains("https://new.test/a");
    assertThat(replaced.out().getLast()).startsWith("job 1: 1 link changed, 0 skipped");
    assertThat(server.run("jobs").line())
        .startsWith("1  replace \"old.test\" → \"new.test\", done");

    assertThat(server.run("jobs", "1", "-undo").line()).contains("1 restored");
  }

  @Test
  void skippedLinksGoToStandardErrorAndFailTheCommand() {
    assertThat(server.run("replace", "text", "https://old.test/b", "", "-dry-run").code()).isOne();

    Output output = server.run("replace", "text", "https://old.test/b", "");
    assertThat(output.code()).isOne();
    assertThat(output.out().getLast()).contains("0 links changed, 1 skipped");
    assertThat(output.err().getFirst()).contains("is skipped", "empty");
  }

  @Test
  void aMissingReplacementIsAUsageError() {
    assertThat(server.run("replace", "text", "old").code()).isEqualTo(2);
    assertThat(server.run("replace", "regex", "a", "b").code()).isEqualTo(2);
  }
}
