package gotourl.cli.links;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.config.Setting;
import gotourl.link.BrokenLinks.Broken;
import gotourl.link.BrokenLinks.Reason;
import gotourl.link.LinkCheckStore.FailingLink;
import gotourl.outbound.Fingerprint;
import gotourl.outbound.check.LinkCheckFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code goto dismiss}, which hides the warning about a broken link. The test writes the
 * failed link checks to disk itself. The links point to loopback addresses, which the server
 * refuses to request, so no real check takes place.
 */
class DismissCommandTest {

  private static final String TARGET = "http://127.0.0.1/gone";
  private static final String EXEMPT = "http://127.0.0.2/gone";

  @TempDir private Path directory;

  @Test
  void dismissesAMarkAndShowsItAgain() throws Exception {
    try (CliTestServer server = new CliTestServer(directory)) {
      server.run("add", TARGET, "-code", "dead");
      server.run("add", EXEMPT, "-code", "exempt");
    }
    Broken details = new Broken(Instant.now(), Instant.now(), Reason.STATUS, 404);
    new LinkCheckFiles(directory.resolve("data/outbound"))
        .update(
            List.of(
                new FailingLink(0, Fingerprint.of(TARGET), 3, details),
                new FailingLink(1, Fingerprint.of(EXEMPT), 3, details)),
            Set.of());
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2\n");
    Map<Setting, String> settings =
        Map.of(
            Setting.HTTP,
            "127.0.0.1:0",
            Setting.OUTBOUND,
            "true",
            Setting.CHECK_EXEMPT,
            hosts.toString());
    try (CliTestServer server = new CliTestServer(directory, settings)) {
      assertThat(server.run("dismiss", "dead", "-json").line()).contains("dismissedFailure");
      assertThat(server.run("dismiss", "dead", "-undo", "-json").line()).contains("\"broken\":");
      assertThat(server.run("dismiss", "exempt").err())
          .singleElement()
          .asString()
          .contains("not marked as broken");
    }
  }
}
