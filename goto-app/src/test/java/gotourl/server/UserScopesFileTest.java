package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import gotourl.support.GotoProcess;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the settings for users who are authenticated by a proxy, with a real server. */
@Tag("process")
@Tag("slow")
class UserScopesFileTest {

  private static final String LDAP_GROUP = "cn=staff,ou=groups";

  @TempDir private Path directory;

  private GotoProcess serve(String... more) throws Exception {
    Files.writeString(directory.resolve("people"), "@admins = admin\n@" + LDAP_GROUP + " = read\n");
    Stream<String> usual =
        Stream.of(
            "-trust-proxy=127.0.0.1",
            "-trust-user-header=Remote-User",
            "-trust-groups-header=Remote-Groups",
            "-user-scopes=people");
    return GotoProcess.serve(
        directory, Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
  }

  private static RawClient get(GotoProcess server, String path, String user, String groups)
      throws Exception {
    String[] address = server.address().split(":", -1);
    var client = new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])));
    client.send(
        TestServer.request(
            "GET", "/-/api/v1/" + path, "Remote-User: " + user, "Remote-Groups: " + groups));
    return client;
  }

  private static int status(GotoProcess server, String user, String groups) throws Exception {
    try (RawClient client = get(server, "session", user, groups)) {
      return client.read().status();
    }
  }

  @Test
  void onlyTheSeparatorOfTheHeaderSplitsGroups() throws Exception {
    try (GotoProcess server = serve()) {
      server.err().await(line -> line.contains("line 2: \"@" + LDAP_GROUP + "\" can never match"));
      assertThat(status(server, "ada", "staff|admins")).isEqualTo(403);
      assertThat(status(server, "ada", "staff,admins")).isEqualTo(200);
      // This user name contains the UTF-8 bytes of U+009B, which starts an escape sequence on
      // terminals. The server must not write that character to its log.
      assertThat(status(server, "eve\u00c2\u009b2J", "")).isEqualTo(401);
      assertThat(server.err().await(line -> line.contains("The proxy sent the user name \"eve")))
          .doesNotContain("\u009b");
    }
  }

  @Test
  void withASeparatorLdapGroupsMatchUntilTheirLineIsRemoved() throws Exception {
    try (GotoProcess server = serve("-trust-groups-separator=|")) {
      assertThat(server.err().all()).noneMatch(line -> line.contains("-trust-groups-separator"));
      assertThat(status(server, "eve", "former staff, admins")).isEqualTo(403);
      assertThat(status(server, "ada", "other|" + LDAP_GROUP)).isEqualTo(200);
      try (RawClient live = get(server, "stats/live", "ada", LDAP_GROUP)) {
        assertThat(live.readHead().status()).isEqualTo(200);
        Files.writeString(directory.resolve("people"), "@admins = admin\n");
        live.endOutput();
        assertThat(live.readToEnd()).contains("event: problem");
      }
    }
  }
}
