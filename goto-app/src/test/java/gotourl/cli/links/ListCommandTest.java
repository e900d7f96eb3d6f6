package gotourl.cli.links;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListCommandTest {

  @Test
  void aTerminalAndAPipeShowEachLinkOnce(@TempDir Path directory) throws Exception {
    try (CliTestServer server = new CliTestServer(directory)) {
      server.run("add", "https://example.org/", "-code=meun", "-aliases=lunch", "-tags=food");
      server.run("edit", "meun", "-code=menu");

      assertThat(server.runAt(120, "list", "-search=lunch").line())
          .startsWith("menu (lunch, meun)  ");
      assertThat(server.run("list").line()).startsWith("menu  ");
      assertThat(server.run("list", "-count", "-json").line()).contains("\"total\":1");
      assertThat(server.run("list", "-urls").line()).endsWith("/menu");
      assertThat(server.run("tags").line()).isEqualTo("food  1");

      assertThat(server.run("list", "-group-codes=false").out()).hasSize(3);
      assertThat(server.run("list", "-group-codes=false", "-urls").out()).hasSize(3);
      assertThat(server.run("list", "-state=moved", "-urls").out()).hasSize(2);
      assertThat(server.run("tags", "-group-codes=false").line()).isEqualTo("food  3");

      server.run("rm", "lunch");
      assertThat(server.run("list", "-state=trash").line()).startsWith("lunch  ");
      assertThat(server.run("list", "-state=trash", "-urls").out()).isEmpty();
    }
  }

  @Test
  void commandsFindALinkByItsExternalId(@TempDir Path directory) throws Exception {
    try (CliTestServer server = new CliTestServer(directory)) {
      server.run("add", "https://example.org/", "-code=a", "-external-id=cust_42:a/b");
      server.run("add", "https://example.org/", "-code=b", "-external-id=cust_421");

      assertThat(server.run("list", "-external-id-prefix=cust_42").line()).startsWith("a  ");
      assertThat(server.run("get", server.url() + "/id:cust_421", "-json").line())
          .contains("\"shortCode\":\"b\"");
      assertThat(server.run("get", "other.example/id:cust_421").code()).isEqualTo(1);

      server.run("edit", "id:cust_42:a/b", "-code=c");
      server.run("rm", "id:cust_421");
      assertThat(server.run("list").line()).startsWith("c  ");
    }
  }

  @Test
  void onlyATableOnATerminalHasADefaultLimit(@TempDir Path directory) throws Exception {
    Path file =
        Files.write(
            directory.resolve("links.csv"),
            IntStream.rangeClosed(0, 101)
                .mapToObj(i -> i == 0 ? "code,url" : "c" + i + ",https://example.org/")
                .toList());
    try (CliTestServer server = new CliTestServer(directory)) {
      server.run("import", file.toString());

      assertThat(server.runAt(120, "list").out()).hasSize(100);
      assertThat(server.runAt(120, "list", "-urls").out()).hasSize(101);
      assertThat(server.runAt(120, "list", "-json").line()).endsWith("\"next\":null}");
      assertThat(server.run("list").out()).hasSize(101);
      assertThat(server.run("list", "-urls", "-limit=7").out()).hasSize(7);
    }
  }
}
