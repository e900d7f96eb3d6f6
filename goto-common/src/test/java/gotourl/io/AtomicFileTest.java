package gotourl.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {

  @TempDir Path dir;

  @Test
  void theTargetChangesOnlyAtTheCommit() throws IOException {
    Path target = Files.writeString(dir.resolve("file"), "old");
    try (AtomicFile file = new AtomicFile(target, ".part")) {
      file.write("new".getBytes(UTF_8));
      assertThat(target).hasContent("old");
      file.commit();
    }
    assertThat(target).hasContent("new");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(target)))
        .isEqualTo("rw-------");
  }

  @Test
  void closingWithoutACommitLeavesOnlyTheOldFile() throws IOException {
    Path target = Files.writeString(dir.resolve("file"), "old");
    try (AtomicFile file = new AtomicFile(target, ".part")) {
      file.write("new".getBytes(UTF_8));
    }
    assertThat(target).hasContent("old");
    assertThat(dir.toFile().list()).containsExactly("file");
  }

  @Test
  void aTemporaryFileLeftByACrashIsDiscarded() throws IOException {
    Files.writeString(dir.resolve("file.tmp"), "a longer leftover");
    AtomicFile.replace(dir.resolve("file"), "new".getBytes(UTF_8));
    assertThat(dir.resolve("file")).hasContent("new");
    assertThat(dir.toFile().list()).containsExactly("file");
  }
}
