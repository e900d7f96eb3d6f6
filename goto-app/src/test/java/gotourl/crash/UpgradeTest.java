package gotourl.crash;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.crash.FailoverClient.Server;
import gotourl.support.GotoProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens each release's data directory with this build. */
@Tag("process")
@Tag("long")
class UpgradeTest {

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bfec9e6b",
        "9946012c",
        "f712182a",
        "5f2159fc",
        "16257d31",
        "1c9512a5",
        "81bad713"
      })
  void thisBuildServesEveryLinkOfARelease(String commit) throws Exception {
    serve(Builds.release(commit), NewerLinks::create);
    serve(Builds.CURRENT, NewerLinks::assertServed);
  }

  private void serve(String jar, ThrowingConsumer<FailoverClient> requests) throws Exception {
    try (GotoProcess process = Builds.start(jar, dir, List.of("-http", "127.0.0.1:0"))) {
      process.out().await(line -> line.startsWith("Server listening at "));
      Server server = new Server();
      server.setAddress(process.address());
      String secret = Files.readString(dir.resolve("goto-data/admin-secret")).strip();
      try (FailoverClient client = new FailoverClient(List.of(server), 0, secret)) {
        requests.accept(client);
      }
      assertThat(process.terminate().exitCode()).isZero();
    }
  }
}
