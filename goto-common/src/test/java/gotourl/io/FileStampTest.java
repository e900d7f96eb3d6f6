package gotourl.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileStampTest {

  @Test
  void changesOnlyWhenTheFileChanges(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("list");
    assertThat(FileStamp.of(file)).isEmpty();
    Optional<FileStamp> first = FileStamp.of(Files.writeString(file, "a"));
    assertThat(FileStamp.of(file)).isPresent().isEqualTo(first);
    assertThat(FileStamp.of(Files.writeString(file, "ab"))).isPresent().isNotEqualTo(first);
  }
}
