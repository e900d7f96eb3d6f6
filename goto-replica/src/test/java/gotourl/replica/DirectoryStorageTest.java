package gotourl.replica;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryStorageTest extends ObjectStorageContract {
  private final Path directory;

  DirectoryStorageTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Override
  ObjectStorage storage() {
    return new DirectoryStorage(directory);
  }

  @Test
  void aDirectoryWithOtherFilesIsRefused() throws IOException {
    Files.writeString(directory.resolve("notes.txt"), "mine");

    assertThatThrownBy(new DirectoryStorage(directory)::prepare)
        .hasMessageContaining("\"notes.txt\"");
  }

  @Test
  void aMissingParentIsNotCreated() {
    assertThatThrownBy(new DirectoryStorage(directory.resolve("volume/goto"))::prepare)
        .hasMessageContaining("create or mount it");
  }
}
