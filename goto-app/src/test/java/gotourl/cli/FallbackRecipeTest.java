package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import gotourl.support.Eventually;
import gotourl.support.GotoProcess;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the fallback recipe in docs/reference/recipes.md with a real nginx. */
@Tag("process")
@Tag("nginx")
class FallbackRecipeTest {

  @TempDir Path dir;

  @Test
  void nginxServesThePublicLinksOfALostServer() throws Exception {
    try (GotoProcess server =
        GotoProcess.serve(dir, "-replica", dir.resolve("replica").toString())) {
      shell(
          "goto add https://example.com/ -code sale && goto add https://example.com/ -code once -max-visits 1");
      assertThat(server.terminate().exitCode()).isZero();
    }
    shell(block("sh").replace("nginx -s reload", ""));
    Path front = dir.resolve("front");
    Files.writeString(
        dir.resolve("nginx.conf"),
        """
        daemon off; master_process off; pid pid; events {}
        http {
          access_log off;
          client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
          include goto-fallback.conf;
          %s
          server { listen unix:%s; location / { proxy_pass http://goto; proxy_set_header Host $host; } }
        }
        """
            .formatted(block("nginx"), front));

    try (GotoProcess _ =
        GotoProcess.of(
            new ProcessBuilder("nginx", "-e", "stderr", "-p", dir.toString(), "-c", "nginx.conf")
                .directory(dir.toFile()))) {
      Eventually.until("nginx has started", () -> Files.exists(dir.resolve("pid")));
      try (RawClient client = new RawClient(UnixDomainSocketAddress.of(front))) {
        client.send(TestServer.request("GET", "/sale") + TestServer.request("GET", "/once"));
        assertThat(client.read().head()).contains("Location: https://example.com/", "no-store");
        assertThat(client.read().head()).contains(" 503 ", "no-store");
      }
    }
  }

  /** Returns a block of the page, with this test's paths and addresses. */
  private String block(String language) throws IOException {
    String page = Files.readString(Path.of("docs/reference/recipes.md"));
    int section = page.indexOf("## Keep redirecting if the machine is lost\n");
    assertThat(section).isPositive();
    int start = page.indexOf('\n', page.indexOf("```" + language, section));
    return page.substring(start, page.indexOf("```", start))
        .replace("s3://bucket/goto", dir.resolve("replica").toString())
        .replace("/etc/nginx/conf.d", dir.toString())
        .replace("10.0.0.2:3000", "unix:lost")
        .replace("127.0.0.1:3080", "unix:copy");
  }

  private void shell(String commands) throws Exception {
    String script = "goto() { " + GotoProcess.shellCommand() + "; }\n" + commands;
    try (GotoProcess shell =
        GotoProcess.of(new ProcessBuilder("sh", "-c", script).directory(dir.toFile()))) {
      assertThat(shell.exitCode()).as("%s", shell.err().all()).isZero();
    }
  }
}
