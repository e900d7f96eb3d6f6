package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.access.RemoteUsers;
import gotourl.audit.AuditChange;
import gotourl.audit.AuditLog;
import gotourl.config.Configuration;
import gotourl.support.AuditStoreContract;
import gotourl.support.LogLines;
import gotourl.support.MemoryAuditEvents;
import gotourl.support.MemoryCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsAuditTest {

  @TempDir Path dir;

  private final MemoryAuditEvents store = new MemoryAuditEvents();

  private SettingsAudit audit() {
    return new SettingsAudit(store.log(InstantSource.system()), dir);
  }

  private static Configuration configuration(Map<String, String> environment) {
    return ((Configuration.Valid) Configuration.load(Map.of(), environment)).configuration();
  }

  private void start(Map<String, String> environment) {
    audit().compareSettings(configuration(environment).audit().values());
  }

  private List<AuditChange> changes() throws IOException {
    return AuditStoreContract.events(store).reversed().stream()
        .flatMap(event -> event.changes().stream())
        .toList();
  }

  @Test
  void theFirstStartRecordsNothingAndAnUnchangedStartWritesNothing() throws IOException {
    start(Map.of("GOTO_BIN_DAYS", "7"));
    Path baseline = dir.resolve("audit/settings");
    FileTime old = FileTime.fromMillis(0);
    Files.setLastModifiedTime(baseline, old);

    start(Map.of("GOTO_BIN_DAYS", "7"));
    assertThat(Files.getLastModifiedTime(baseline)).isEqualTo(old);
    assertThat(AuditStoreContract.events(store)).isEmpty();
  }

  @Test
  void aSecretAppearsOnlyAsChanged() throws IOException {
    String second = ApiKey.random(new Random(2)).reveal();
    start(Map.of("GOTO_ADMIN_SECRET", ApiKey.random(new Random(1)).reveal(), "GOTO_BIN_DAYS", "7"));
    start(Map.of("GOTO_ADMIN_SECRET", second));

    assertThat(changes())
        .containsExactly(
            new AuditChange("-admin-secret", "•••", "•••"),
            new AuditChange("-bin-days", "7", "30"));
    assertThat(Files.readString(dir.resolve("audit/settings"))).doesNotContain(second);
  }

  @Test
  void aChangeThatCannotBeRecordedIsRetriedAtTheNextStart() throws IOException {
    start(Map.of());
    store.setFull(true);
    try (LogLines _ = LogLines.named(AuditLog.class.getName())) {
      start(Map.of("GOTO_BIN_DAYS", "7"));
    }
    store.setFull(false);
    start(Map.of("GOTO_BIN_DAYS", "7"));
    assertThat(changes()).containsExactly(new AuditChange("-bin-days", "30", "7"));
  }

  @Test
  void changedLinesOfTheUserScopesFileAreRecorded() throws Exception {
    Path file = Files.writeString(dir.resolve("people"), "ada = read\neve = write\n* = read\n");
    Configuration configuration =
        configuration(
            Map.of(
                "GOTO_USER_SCOPES",
                file.toString(),
                "GOTO_TRUST_PROXY",
                "127.0.0.1",
                "GOTO_TRUST_USER_HEADER",
                "Remote-User"));
    RemoteUsers users = ServerAssembly.accessServices(new MemoryCredentials()).remoteUsers();
    try (UserScopesFile scopes = UserScopesFile.open(configuration, users, audit())) {
      Files.writeString(file, "# A comment\nada = admin\n* = read\n");
      scopes.file().orElseThrow().reload();
    }
    assertThat(changes())
        .containsExactly(
            new AuditChange("ada", "read", "admin"), new AuditChange("eve", "write", null));
  }
}
