package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportTimeZoneTest {

  private static final String LOCAL = "2024-05-01 20:00";

  @TempDir Path dir;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code,url,validUntil\na,http://t/,WHEN\nb,http://t/,WHEN\n",
        "code,url,validSince\na,http://t/,WHEN\n",
        "code,url,createdAt\na,http://t/,WHEN\n",
        "[{\"slug\": \"a\", \"url\": \"http://t/\", \"expiresAt\": \"WHEN\"}]",
        "time,shortCode\nWHEN,a\nWHEN,a\n",
        "{\"time\": \"WHEN\", \"shortCode\": \"a\"}\n",
        "INSERT INTO yourls_url (keyword,url,timestamp) VALUES ('a','http://t/','WHEN');\n",
        "INSERT INTO links (code,url,created_at) VALUES ('a','http://t/','WHEN');\n"
      })
  void theReportSaysOnceThatUtcWasAssumed(String file) throws IOException {
    assertThat(warnings(file.replace("WHEN", LOCAL)))
        .singleElement()
        .asString()
        .contains(LOCAL, "-zone");
    assertThat(warnings(file.replace("WHEN", LOCAL), "-zone=UTC")).isEmpty();
    assertThat(warnings(file.replace("WHEN", "2024-05-01T20:00:00Z"))).isEmpty();
  }

  private List<String> warnings(String file, String... options) throws IOException {
    String input = Files.writeString(dir.resolve("input"), file).toString();
    Output output =
        CliTestServer.runIn(
            dir,
            Stream.concat(Stream.of("import", input, "-dry-run"), Stream.of(options))
                .toArray(String[]::new));
    assertThat(output.out()).as("%s", output).isNotEmpty();
    return Stream.concat(output.out().stream(), output.err().stream())
        .filter(line -> line.contains("as UTC"))
        .toList();
  }
}
