package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ImportExitCodeTest {

  private static final String EXISTING = "code,url\na,http://t/\n";

  private static final String DUMP =
      """
      INSERT INTO yourls_log (click_id,click_time,shorturl,referrer,user_agent,ip_address,country_code)
      VALUES (1,'2024-01-03 03:04:05','%s','direct','Firefox','192.0.2.1','DE');
      INSERT INTO yourls_url (keyword,url,title,timestamp,ip,clicks)
      VALUES ('a','http://other/','','2024-01-02 03:04:05','',1);
      """;

  @TempDir private Path dir;

  static Stream<Arguments> files() {
    return Stream.of(
        arguments("code,url\nb,http://t/\nc,javascript:x\n", 1),
        arguments("code,url\na,http://t/\na,http://other/\n", 0),
        arguments("code,url,status\nb,http://t/,active\nc,http://t/,deleted\n", 0),
        arguments("code,url,status\nb,javascript:x,active\nc,http://t/,deleted\n", 1),
        arguments(DUMP.formatted("a"), 0),
        arguments(DUMP.formatted("unknown"), 1));
  }

  @ParameterizedTest
  @MethodSource("files")
  void onlyARejectedRowFailsAnImport(String file, int code) throws Exception {
    String data = "-file=" + dir.resolve("stopped");
    CliTestServer.run(EXISTING, Map.of(), "import", "-", data);
    try (CliTestServer server = new CliTestServer(dir)) {
      server.runWithInput(EXISTING, "import", "-");
      for (String dryRun : new String[] {"-dry-run=true", "-dry-run=false"}) {
        assertThat(
                Stream.of(
                    CliTestServer.run(
                        file, Map.of(), "import", "-", "-inactive=skip", dryRun, data),
                    server.runWithInput(file, "import", "-", "-inactive=skip", dryRun)))
            .allSatisfy(output -> {
              assertThat(output.out()).as("the totals").isNotEmpty();
              assertThat(output.code()).as("%s", output).isEqualTo(code);
            });
      }
    }
  }
}
