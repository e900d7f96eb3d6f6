package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.store.cassandra.KeyspaceUsage.Note;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterDirectoryTest {

  @TempDir Path dir;

  @Test
  void aSecondServerIsRefused() throws Exception {
    try (ClusterDirectory _ = ClusterDirectory.open(dir)) {
      assertThatThrownBy(() -> ClusterDirectory.open(dir))
          .isInstanceOf(CommandException.class)
          .hasMessageStartingWith(dir + " is in use by process " + ProcessHandle.current().pid());
    }
    ClusterDirectory.open(dir).close();
  }

  @Test
  void cannotBeOpenedAsALocalLinkStore() throws Exception {
    try (ClusterDirectory directory = ClusterDirectory.open(dir)) {
      directory.bindTo("links");
    }
    assertThatThrownBy(() -> DataDirectory.open(embedded(), false))
        .hasMessage(
            dir + " contains no links; its server stores them in the keyspace links (see -store)");
    assertThatThrownBy(() -> DataDirectory.requireLinks(embedded()))
        .isInstanceOf(CommandException.class);
  }

  @Test
  void theClicksOfOneKeyspaceAreNotMistakenForThoseOfAnother() throws Exception {
    try (ClusterDirectory directory = ClusterDirectory.open(dir)) {
      directory.bindTo("links");
      directory.bindTo("links");
      assertThatThrownBy(() -> directory.bindTo("others"))
          .hasMessage(
              dir
                  + " contains click data for the keyspace links, not others; use -file to choose"
                  + " another directory");
    }
  }

  @Test
  void recordsWhenTheServerLastUsedTheKeyspace() throws Exception {
    Note note = new Note(UUID.randomUUID(), Instant.parse("2026-12-24T08:00:00.123Z"));
    try (ClusterDirectory directory = ClusterDirectory.open(dir)) {
      directory.bindTo("links");
      assertThat(directory.lastUse()).isEmpty();
      directory.recordUse("links", note);
      directory.bindTo("links");
      assertThat(directory.lastUse()).contains(note);
      Files.writeString(dir.resolve(ClusterDirectory.FILE), "links\ntoday\n");
      assertThatThrownBy(directory::lastUse).hasMessageContaining("is damaged");
    }
  }

  @Test
  void aDirectoryWithLinksIsRefused() throws Exception {
    DataDirectory.open(embedded(), false).close();
    assertThatThrownBy(() -> ClusterDirectory.open(dir))
        .hasMessageStartingWith(
            dir + " contains links, which a server with -store would not serve");
  }

  @Test
  void anUnrelatedDirectoryIsRefused() throws Exception {
    Files.writeString(dir.resolve("letter.txt"), "Dear");
    assertThatThrownBy(() -> ClusterDirectory.open(dir))
        .hasMessageContaining("is not a Goto data directory");
    assertThat(dir).isDirectoryNotContaining("glob:**LOCK");
  }

  private Configuration embedded() {
    return ((Configuration.Valid)
            Configuration.load(Map.of(Setting.FILE, dir.toString()), Map.of()))
        .configuration();
  }
}
