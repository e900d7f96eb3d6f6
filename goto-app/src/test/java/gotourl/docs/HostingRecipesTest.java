package gotourl.docs;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.support.GotoProcess;
import gotourl.support.ProxyProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the recipes for hosting services and for a base path in the manual. */
@Tag("process")
@Tag("slow")
class HostingRecipesTest {

  private static final Path PAGES = Path.of("docs");

  @TempDir private Path directory;

  @Test
  void serverListensOnThePortThatTheServiceChooses() throws Exception {
    String secret = CliTestServer.run("", Map.of(), "secrets", "new").line();
    int port = freePort();
    List<String> env = new ArrayList<>(List.of("env", "PORT=" + port));
    env.addAll(
        block("run/platforms.md", "Hosting services", "properties")
            .replace("=SECRET", "=" + secret)
            .lines()
            .toList());
    try (GotoProcess server = GotoProcess.start(env, directory, "serve")) {
      server.out().await(line -> line.equals("Server listening at https://go.example"));
      assertThat(curl("http://127.0.0.1:" + port + "/-/health/ready")).isEqualTo("ok");
      assertThat(
              CliTestServer.runAgainst("127.0.0.1:" + port, secret, "", "add", "https://a.org/")
                  .line())
          .startsWith("https://go.example/");

      env.addAll(List.of("bash", "packaging/goto-answers"));
      try (GotoProcess healthCheck = GotoProcess.of(new ProcessBuilder(env))) {
        assertThat(healthCheck.exitCode()).isZero();
      }
    }
  }

  @Tag("proxies")
  @ParameterizedTest
  @ValueSource(strings = {"nginx", "caddyfile"})
  void proxySharesItsHostWithGoto(String language, @TempDir Path proxyDirectory) throws Exception {
    // The host name is replaced, because ProxyProcess can only adapt a configuration that is
    // written for go.example.
    String example = basePathExample(language).replace("example.com", "go.example");
    try (GotoProcess server = GotoProcess.serve(directory, "-host", "https://go.example/s");
        ProxyProcess proxy =
            ProxyProcess.start(
                ProxyProcess.Kind.of(language),
                example,
                proxyDirectory,
                server.address(),
                directory.resolve("unused.sock"))) {
      String data = directory.resolve("goto-data").toString();
      assertThat(
              CliTestServer.run("", Map.of(), "add", "https://a.org/", "-code", "s", "-file", data)
                  .line())
          .isEqualTo("https://go.example/s/s");

      int port = URI.create(proxy.url()).getPort();
      String site = "https://go.example:" + port;
      String resolve = "go.example:" + port + ":127.0.0.1";
      assertThat(curl("--resolve", resolve, site + "/s/s")).isEqualTo("https://a.org/");
      assertThat(curl("--resolve", resolve, site + "/shop")).isEqualTo("Your website");
      assertThat(curl("--resolve", resolve, "-L", site + "/s")).contains("action=\"/s/add\"");
    }
  }

  /**
   * Returns the manual's proxy configuration for a base path. Caddy has its own example. For nginx,
   * the general example is modified as the manual describes.
   */
  private static String basePathExample(String language) throws IOException {
    if (!language.equals("nginx")) {
      return block("reference/proxies.md", "Share a host with a website", language);
    }
    String location = "location ^~ /s/";
    assertThat(Files.readString(PAGES.resolve("reference/proxies.md")))
        .contains("`" + location + "`");
    return block("run/proxies.md", "nginx", language)
        .replace("location /", "location / { return 200 \"Your website\"; }\n" + location);
  }

  /** Returns the first code block in this language after a heading. */
  private static String block(String page, String heading, String language) throws IOException {
    Matcher block =
        Pattern.compile("(?s)# " + heading + "\n.*?```" + language + "\n(.*?)```")
            .matcher(Files.readString(PAGES.resolve(page)));
    assertThat(block.find()).isTrue();
    return block.group(1);
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /**
   * Runs curl, and returns the response body or the redirect target. curl retries after errors,
   * because Caddy may not have its certificate yet.
   */
  private static String curl(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("curl", "-sSk", "--noproxy", "*"));
    command.addAll(List.of("--retry", "10", "--retry-all-errors", "-w", "%{redirect_url}"));
    command.addAll(List.of(arguments));
    try (GotoProcess curl = GotoProcess.of(new ProcessBuilder(command))) {
      assertThat(curl.exitCode()).as("%s", curl.err().all()).isZero();
      return String.join("\n", curl.out().all());
    }
  }
}
