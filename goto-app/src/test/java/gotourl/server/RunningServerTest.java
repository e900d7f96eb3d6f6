package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.config.Setting;
import gotourl.support.GotoProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts and stops a server whose replica is not mounted. */
@Tag("process")
class RunningServerTest {

  private final Path directory;
  private final Path snapshot;
  private final Path replica;
  private final Path unmounted;
  private final Path blocklist;

  RunningServerTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
    snapshot = directory.resolve("snapshot");
    replica = directory.resolve("replica");
    blocklist = Files.writeString(directory.resolve("blocklist"), "blocked.example\n");
    Path data = directory.resolve("data");
    create(data, "older");
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.toList()) {
        Files.copy(file, snapshot.resolve(data.relativize(file)));
      }
    }
    create(data, "newer");
    unmounted = Files.move(replica, directory.resolve("unmounted"));
  }

  @Test
  void commandsAndSignalsReachTheRestartedServer() throws Exception {
    try (GotoProcess server = serve()) {
      Files.move(unmounted, replica);

      assertThat(server.err().await(line -> line.matches(".*(restarted|taken over).*")))
          .contains("restarted");
      assertThat(
              CliTestServer.run("", Map.of("GOTO_FILE", snapshot.toString()), "rm", "newer").code())
          .isZero();
      server.signal("HUP").err().await(line -> line.contains("SIGHUP: reloaded"));
      assertThat(server.terminate().exitCode()).isZero();
      assertThat(snapshot.resolve(ServerFile.NAME)).doesNotExist();
    }
  }

  @Test
  void aFailedRestartEndsTheProcessWithAnError() throws Exception {
    try (GotoProcess server = serve()) {
      Files.delete(blocklist);
      Files.move(unmounted, replica);

      assertThat(server.err().await(line -> line.matches("goto: .*|.*taken over.*")))
          .contains("blocklist");
      assertThat(server.exitCode()).isOne();
    }
  }

  @Test
  void aStopFailsOnlyIfTheReplicaLacksSomething() throws Exception {
    Path data = directory.resolve("new");
    String[] flags = {"-file=" + data, "-replica=" + replica};
    try (GotoProcess server = GotoProcess.serve(directory, flags)) {
      assertThat(server.terminate().exitCode()).isZero();
    }
    Files.move(replica, directory.resolve("unreachable"));
    try (GotoProcess idle = GotoProcess.serve(directory, flags)) {
      assertThat(idle.signal("TERM").exitCode()).as("%s", idle.err().all()).isZero();
    }
    try (GotoProcess server = GotoProcess.serve(directory, flags)) {
      CliTestServer.run("", Map.of("GOTO_FILE", data.toString()), "add", "https://example.org/")
          .line();
      assertThat(server.signal("TERM").exitCode()).isOne();
      assertThat(server.err().all()).anyMatch(line -> line.contains("did not finish"));
    }
  }

  private void create(Path data, String code) throws Exception {
    try (AssembledServer server =
        new AssembledServer(data, "embedded", Map.of(Setting.REPLICA, replica.toString()))) {
      server.create(code, "");
    }
  }

  private GotoProcess serve() throws Exception {
    return GotoProcess.serve(
        directory, "-file=" + snapshot, "-replica=" + replica, "-blocklist=" + blocklist);
  }
}
