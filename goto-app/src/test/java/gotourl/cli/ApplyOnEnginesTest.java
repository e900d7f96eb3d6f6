package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer.Output;
import gotourl.config.Setting;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.JsonTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the main flow of {@code goto apply} on both engines. */
class ApplyOnEnginesTest {
  private static final String DOCS = entry("docs", "one", "id-1");
  private static final String MENU = entry("menu", "one", "id-2");

  @TempDir Path dir;

  @Test
  void embeddedStoreFollowsTheFile() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      checkMainFlow(server);
    }
  }

  @Test
  @Tag("cluster")
  void cassandraFollowsTheFile() throws Exception {
    String store = CassandraKeyspaces.empty(false).toString();
    try (CliTestServer server =
        new CliTestServer(dir, Map.of(Setting.HTTP, "127.0.0.1:0", Setting.STORE, store))) {
      checkMainFlow(server);
    } finally {
      CassandraKeyspaces.release();
    }
  }

  private void checkMainFlow(CliTestServer server) throws Exception {
    assertThat(converge(server, DOCS + MENU)).containsExactly("create docs", "create menu");
    Object created = JsonTree.object(server.run("get", "menu", "-json").line()).get("createdAt");

    assertThat(converge(server, DOCS + entry("menu", "two", "id-2")))
        .containsExactly("update menu");

    assertThat(converge(server, DOCS)).containsExactly("trash menu");
    assertThat(server.visitStatus("menu")).isEqualTo(404);

    assertThat(converge(server, DOCS + MENU)).containsExactly("restore menu");
    assertThat(server.visitStatus("menu")).isEqualTo(302);

    assertThat(converge(server, DOCS + entry("lunch", "one", "id-2")))
        .containsExactly("update menu");
    assertThat(server.visitStatus("menu")).isEqualTo(302);

    assertThat(converge(server, entry("docs", "one", "id-2") + entry("lunch", "one", "id-1")))
        .containsExactly("update docs", "update lunch");
    assertThat(JsonTree.object(server.run("get", "lunch", "-json").line()))
        .containsEntry("createdAt", created)
        .containsEntry("externalId", "id-1");
  }

  private static String entry(String code, String path, String externalId) {
    return "- {shortCode: %s, longUrl: 'https://t.test/%s', externalId: %s}\n"
        .formatted(code, path, externalId);
  }

  /** Applies a file, checks that a second run changes nothing, and returns the first's actions. */
  private List<String> converge(CliTestServer server, String yaml) throws IOException {
    String file = Files.writeString(dir.resolve("links.yaml"), yaml).toString();
    Output first = server.run("apply", file, "-tag=git");
    assertThat(first.code()).as(first.toString()).isZero();
    assertThat(server.run("apply", file, "-tag=git").line()).startsWith("no changes");
    return first.out().subList(0, first.out().size() - 1).stream()
        .filter(line -> !line.startsWith(" "))
        .toList();
  }
}
