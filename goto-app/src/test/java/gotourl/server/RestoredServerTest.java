package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.store.embedded.StoreBackup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a server that runs on a backup, and has not saved any change yet. */
class RestoredServerTest {

  private static final Instant LONG_AGO = Instant.parse("2020-01-01T00:00:00Z");

  @TempDir Path old;
  @TempDir Path restored;
  @TempDir Path backup;

  @BeforeEach
  void restore() throws Exception {
    try (CliTestServer server = new CliTestServer(old)) {
      server.run("add", "https://example.com/").line();
    }
    backUp(old, restored.resolve("data"));
    Files.writeString(restored.resolve("data/backup-time"), LONG_AGO + "\n");
  }

  @Test
  void itsBackupsHaveTheCurrentTimeAndAreReported() throws Exception {
    try (CliTestServer _ = new CliTestServer(restored)) {
      backUp(restored, backup);
    }
    assertThat(StoreBackup.timeOf(backup).orElseThrow()).isAfter(LONG_AGO);
    assertThat(new CopyStatusFiles(restored.resolve("data"), _ -> {}).all()).hasSize(1);
  }

  @Test
  void itsDirectoryIsInServiceUntilABackupUpdatesIt() throws Exception {
    Path data = restored.resolve("data");
    new CliTestServer(restored).close();
    assertThat(StoreBackup.isInService(data)).isTrue();
    assertThat(StoreBackup.timeOf(data)).isEmpty();
    assertThat(StoreBackup.journalTimeOf(data)).contains(LONG_AGO);

    backUp(old, data);
    assertThat(StoreBackup.isInService(data)).isFalse();
    assertThat(StoreBackup.timeOf(data)).isPresent();
  }

  @Test
  void verifyStillShowsTheTimeOfItsLinks() throws Exception {
    new CliTestServer(restored).close();

    assertThat(CliTestServer.run("", Map.of(), "verify", restored.resolve("data").toString()).out())
        .anyMatch(line -> line.contains("backup as of 2020-01-01"));
  }

  @Test
  void itsMarkEndsWhenAnEarlierVersionUpdatesTheBackup() throws Exception {
    new CliTestServer(restored).close();
    Instant later = LONG_AGO.plusSeconds(60);
    Files.writeString(restored.resolve("data/backup-time"), later + "\n");

    assertThat(StoreBackup.timeOf(restored.resolve("data"))).contains(later);
  }

  private static void backUp(Path server, Path target) {
    Map<String, String> environment = Map.of("GOTO_FILE", server.resolve("data").toString());
    CliTestServer.run("", environment, "backup", target.toString()).line();
  }
}
