package gotourl.cli.links;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DomainsCommandTest {

  @TempDir Path directory;
  private CliTestServer server;

  @BeforeEach
  void start() throws Exception {
    server = new CliTestServer(directory);
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
  }

  private Output domains(String... words) {
    return server.run(Stream.concat(Stream.of("domains"), Stream.of(words)).toArray(String[]::new));
  }

  private Output edit(String... words) {
    return domains(Stream.concat(Stream.of("edit"), Stream.of(words)).toArray(String[]::new));
  }

  @Test
  void aDomainIsAddedEditedListedAndRemoved() throws Exception {
    Path file = Files.writeString(directory.resolve("assetlinks.json"), "[{}]");
    String fallback = "-unknown-redirect=https://old.example/{path}";

    assertThat(domains("add", "B.example", fallback, "-case-sensitive=false", "-private").line())
        .startsWith("added the domain b.example");
    assertThat(
            edit(
                    "b.example",
                    "-private=false",
                    "-expired-status=410",
                    "-asset-links=" + file,
                    "-json")
                .line())
        .contains("\"assetLinks\":\"[{}]\"");
    assertThat(domains().out())
        .containsExactly(
            "DEFAULT",
            "b.example  -case-sensitive=false -unknown-redirect https://old.example/{path} -expired-status 410 -asset-links");

    edit("b.example", "-unknown-redirect=", "-asset-links=").line();
    assertThat(domains("rm", "b.example", "-json").line()).isEqualTo("{\"removed\":\"b.example\"}");
  }

  @Test
  void expiredDaysAreSetAndRemoved() {
    edit("DEFAULT", "-expired-days=0").line();
    assertThat(domains().out()).containsExactly("DEFAULT  -expired-days 0");

    edit("DEFAULT", "-expired-days=").line();
    assertThat(domains().out()).containsExactly("DEFAULT");
  }

  @Test
  void aBrandIsSetFromFlagsAndAFile() throws Exception {
    Path logo =
        Files.writeString(directory.resolve("logo"), "<svg xmlns='http://www.w3.org/2000/svg'/>");

    edit("DEFAULT", "-brand-name=Our club", "-brand-logo=" + logo, "-preview-outside=none").line();
    assertThat(domains().out())
        .containsExactly("DEFAULT  -brand-name 'Our club' -brand-logo -preview-outside none");

    edit("DEFAULT", "-brand-name=", "-brand-logo=", "-preview-outside=A.example, b.example").line();
    assertThat(domains().out()).containsExactly("DEFAULT  -preview-outside a.example,b.example");
  }

  @Test
  void aWarningNamesItsRemedy() {
    server.run("add", "https://example.org/").line();

    Output added = domains("add", "b.example");

    assertThat(added.code()).isZero();
    assertThat(added.err())
        .singleElement()
        .asString()
        .contains("goto domains edit b.example -use-default-links");
    edit("b.example", "-use-default-links").line();
  }

  @Test
  void mistakesAreUsageErrors() {
    assertThat(edit("DEFAULT").code()).isEqualTo(2);
    assertThat(edit("DEFAULT", "-case-sensitive").code()).isEqualTo(2);
    assertThat(edit("DEFAULT", "-expired-status=500").code()).isEqualTo(2);
  }
}
