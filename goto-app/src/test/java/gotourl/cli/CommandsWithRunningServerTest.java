package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer.Output;
import gotourl.config.Setting;
import gotourl.console.ExitCode;
import gotourl.http.Listener;
import gotourl.link.url.BaseUrl;
import gotourl.server.ServerEndpoint;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests commands on the data directory of a running server. */
class CommandsWithRunningServerTest {

  private static final Map<String, String> NOTHING = Map.of();

  @TempDir Path dir;

  @Test
  void commandsWorkWithoutAnyConfiguration() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      server.announce();
      useEverything(server, server.url());
    }
  }

  @Test
  void commandsWorkIfTheServerListensOnlyOnASocket() throws Exception {
    Path socket = dir.resolve("s");
    try (CliTestServer server = new CliTestServer(dir, Map.of(Setting.HTTP, "unix:" + socket))) {
      server.announce();
      useEverything(server, "unix:" + socket);
    }
  }

  /**
   * The server's certificate is self-signed and names the public host, not 127.0.0.1. Commands on
   * the same machine must be able to connect anyway.
   */
  @Test
  void commandsWorkIfTheServerListensOnlyWithTls() throws Exception {
    X509Bundle certificate =
        new CertificateBuilder()
            .subject("CN=go.example")
            .addSanDnsName("go.example")
            .setIsCertificateAuthority(true)
            .ecp256()
            .buildSelfSigned();
    Path chain = dir.resolve("cert.pem");
    Path key = dir.resolve("key.pem");
    Files.writeString(chain, certificate.getCertificatePathPEM());
    Files.writeString(key, certificate.getPrivateKeyPEM());
    Map<Setting, String> tls =
        Map.of(
            Setting.HTTPS,
            "127.0.0.1:0",
            Setting.TLS_CERT,
            chain.toString(),
            Setting.TLS_KEY,
            key.toString());
    try (CliTestServer server = new CliTestServer(dir, tls)) {
      server.announce();
      useEverything(server, server.url().replace("http:", "https:"));
    }
  }

  private void useEverything(CliTestServer server, String where) throws IOException {
    String urls =
        IntStream.range(0, 2_000)
            .mapToObj(i -> "https://example.org/" + i + "\n")
            .collect(Collectors.joining());
    assertThat(server.runBesideWithInput(urls, "add", "-").out()).hasSize(2_000);
    assertThat(server.runBeside(NOTHING, "add", "https://example.org/", "-code=docs").line())
        .isEqualTo("http://go.example/docs");
    assertThat(server.runBeside(NOTHING, "get", "docs").line())
        .as("the target alone, as ever where no secret is set")
        .isEqualTo("https://example.org/");
    assertThat(server.runBeside(NOTHING, "get", "none").code()).isEqualTo(ExitCode.FAILED);

    String file = dir.resolve("x.ndjson").toString();
    String done = " (via the running server at " + where + ")";
    Output exported = server.runBeside(NOTHING, "export", file);
    assertThat(exported.err()).containsExactly(file + ": 2001 links" + done);
    assertThat(exported.code()).isZero();
    assertThat(Files.readString(Path.of(file)).split("\"type\":\"link\"", -1)).hasSize(2_002);
    assertThat(server.runBeside(NOTHING, "import", file).line())
        .isEqualTo(file + ": 0 links added, 2001 already there, 0 rejected" + done);
    assertThat(server.runBeside(NOTHING, "purge", "docs").line()).isEqualTo("purged docs" + done);
    assertThat(server.runBeside(NOTHING, "purge", "docs").code()).isEqualTo(ExitCode.FAILED);
    assertThat(server.runBeside(NOTHING, "secrets", "reset").err())
        .singleElement()
        .asString()
        .endsWith(
            "in use by process " + ProcessHandle.current().pid() + ", the server at " + where);
  }

  @Test
  void aFailedImportPrintsItsReportBeforeTheReason() throws Exception {
    String rows =
        """
        https://example.org/long/page,https://s.example/k30x
        https://other.example/docs/x?y=1,https://s.example/k30xb
        """;
    try (CliTestServer server = new CliTestServer(dir)) {
      server.announce();

      Output failed = server.runBesideWithInput(rows, "import", "-");

      assertThat(failed.code()).isEqualTo(ExitCode.FAILED);
      assertThat(failed.out()).isEmpty();
      assertThat(failed.err()).filteredOn(line -> line.contains(" redirects to ")).hasSize(2);
      assertThat(failed.err().getLast()).contains("either of the two URLs can be the short URL");
    }
  }

  @Test
  void purgeNeedsTheDomainFlagForALinkOfAnotherDomain() throws Exception {
    String row = "{\"shortCode\":\"a\",\"longUrl\":\"http://a/\",\"domain\":\"x.example\"}\n";
    try (CliTestServer server = new CliTestServer(dir)) {
      server.announce();
      assertThat(server.runBesideWithInput(row, "import", "-", "-domain=own").line())
          .contains("1 links");
      assertThat(server.runBeside(NOTHING, "purge", "a").code()).isEqualTo(ExitCode.FAILED);
      assertThat(server.runBeside(NOTHING, "purge", "a", "-domain=x.example").code()).isZero();
      assertThat(server.runBeside(NOTHING, "list", "-domain=x.example").out()).isEmpty();
    }
  }

  @Test
  void aBackupHasNeitherTheServerFileNorTheAdminSecret() throws Exception {
    Path copy = dir.resolve("copy");
    try (CliTestServer server = new CliTestServer(dir)) {
      server.announce();
      assertThat(server.runBeside(NOTHING, "backup", copy.toString()).code()).isZero();
      assertThat(dir.resolve("data")).isDirectoryContaining("glob:**/server.json");
      assertThat(copy)
          .isDirectoryContaining("glob:**.seg")
          .isDirectoryNotContaining("glob:**/{server.json,admin-secret}*");
      assertThat(server.runBeside(NOTHING, "list").code()).as("the lock is still held").isZero();
    }
  }

  /**
   * The manual recommends {@code export GOTO_SERVER=…}, so that variable is often set. A command
   * that names a directory with {@code -file} must still work on that directory, and not on the
   * server.
   */
  @Test
  void anExplicitDirectoryOverridesTheServerInTheEnvironment() throws Exception {
    Path row = Files.writeString(dir.resolve("x.csv"), "code,url\nnew,https://example.org/\n");
    String copy = dir.resolve("copy").toString();
    String export = dir.resolve("y.ndjson").toString();
    try (CliTestServer server = new CliTestServer(dir)) {
      server.run("add", "https://example.org/live", "-code=live");
      assertThat(server.run("import", row.toString(), "-file", copy).out())
          .containsExactly(row + ": 1 links added, 0 already there, 0 rejected (in " + copy + ")");
      assertThat(server.run("get", "new").code())
          .as("not in the server")
          .isEqualTo(ExitCode.FAILED);
      assertThat(server.run("export", export, "-file", copy).err())
          .containsExactly(export + ": 1 link (in " + copy + ")");
      assertThat(Files.readString(Path.of(export))).contains("\"new\"").doesNotContain("live");
      assertThat(server.run("rm", "live", "-file", copy).code())
          .isEqualTo(ExitCode.TEMPORARY_FAILURE);
      assertThat(server.runBeside(NOTHING, "export", export, "-server", server.url()).code())
          .as("the server has no secret by that")
          .isEqualTo(ExitCode.FAILED);
      for (String[] words :
          new String[][] {
            {"stats", "-file", copy, "-server", server.url()},
            {"list", "-file", copy, "-server", server.url()},
            {"secrets", "reset", "-server", server.url()},
            {"dump", copy, "-file", copy}
          }) {
        Output said = server.run(words);
        assertThat(said.code()).as(String.join(" ", words)).isEqualTo(ExitCode.USAGE_ERROR);
        assertThat(said.err()).as("and where the help is").hasSize(2);
      }
      assertThat(server.run("get", "live").code()).isZero();
    }
  }

  @Test
  void commandsPrintTheSameForAServerAndForADataDirectory() throws Exception {
    Path rows =
        Files.writeString(
            dir.resolve("rows.ndjson"),
            """
            {"shortCode":"a","longUrl":"http://a/"}
            {"shortCode":"add","longUrl":"http://b/"}
            {"shortCode":"a","longUrl":"http://c/"}
            """);
    String data = dir.resolve("alone").toString();
    try (CliTestServer server = new CliTestServer(dir)) {
      for (String[] words :
          new String[][] {
            {"import", rows.toString(), "-dry-run"},
            {"import", rows.toString()},
            {"import", rows.toString(), "-on-conflict=replace"},
            {"export", dir.resolve("x.ndjson").toString()},
            {"export", dir.resolve("x.csv").toString(), "-to=csv"}
          }) {
        String[] alone = Arrays.copyOf(words, words.length + 1);
        alone[words.length] = "-file=" + data;
        Output said = CliTestServer.run("", NOTHING, alone);
        assertThat(said.code()).isEqualTo(words[0].equals("import") ? 1 : 0);
        if (words[0].equals("export")) {
          Files.delete(Path.of(words[1]));
        }
        String in = " (in " + data + ")";
        String at = " (at " + server.url() + ")";
        Output same = server.run(words);
        assertThat(same.code()).isEqualTo(said.code());
        assertThat(same.out())
            .as(String.join(" ", words))
            .isEqualTo(said.out().stream().map(line -> line.replace(in, at)).toList());
        assertThat(same.err())
            .isEqualTo(said.err().stream().map(line -> line.replace(in, at)).toList());
      }
    }
  }

  @Test
  void anExportReportsItsLinkCountWithoutAccessToJobs() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      server.run("add", "https://example.org/", "-code=docs");
      String reader = server.run("secrets", "new", "r", "-scopes=read").out().getFirst();
      assertThat(server.runAs(reader, "export", dir.resolve("x").toString()).err())
          .containsExactly(dir.resolve("x") + ": 1 link (at " + server.url() + ")");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "PLAIN 0.0.0.0                              | http://127.0.0.1:1",
        "PLAIN 127.0.0.1                            | http://127.0.0.1:1",
        "PLAIN ::1                                  | http://[0:0:0:0:0:0:0:1]:1",
        "TLS 0.0.0.0                                | https://127.0.0.1:1",
        "TLS 0.0.0.0, PLAIN 10.0.0.5                | https://127.0.0.1:1",
        "PLAIN 10.0.0.5                             | http://10.0.0.5:1",
        "TO_HTTPS 0.0.0.0, TLS 10.0.0.5             | https://10.0.0.5:1",
        "PLAIN /run/goto.sock                       | unix:/run/goto.sock",
        "PLAIN /run/goto.sock, TLS 10.0.0.5         | https://10.0.0.5:1",
        "TLS 0.0.0.0, PLAIN 127.0.0.1, PLAIN /a.sock | http://127.0.0.1:1",
        "TO_HTTPS 0.0.0.0                           |",
        "TLS /run/goto.sock                         |",
        "PLAIN fe80::1                              |"
      })
  void theNearestOfSeveralListenersIsUsed(String listeners, String where) {
    Optional<ServerEndpoint> endpoint =
        ServerEndpoint.ofThisMachine(
            Arrays.stream(listeners.split(", "))
                .map(CommandsWithRunningServerTest::listener)
                .toList(),
            BaseUrl.parse("go.example"));
    assertThat(endpoint.map(ServerEndpoint::text)).isEqualTo(Optional.ofNullable(where));
  }

  private static Listener listener(String text) {
    List<String> words = List.of(text.strip().split(" "));
    String address = words.getLast();
    SocketAddress socket =
        address.startsWith("/")
            ? UnixDomainSocketAddress.of(address)
            : new InetSocketAddress(address, 1);
    return new Listener(Listener.Kind.valueOf(words.getFirst()), socket);
  }
}
