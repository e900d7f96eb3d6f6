package gotourl.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryFileTest {

  @Test
  void readsFromAnyOffsetWithoutMovingTheEnd() throws IOException {
    try (TemporaryFile file = new TemporaryFile("goto-test")) {
      file.out().writeInt(1);
      long second = file.flush();
      assertThat(file.read(0, 16).readInt()).isEqualTo(1);

      file.out().writeInt(2);

      assertThat(file.flush()).isEqualTo(8);
      assertThat(file.read(second, 16).readInt()).isEqualTo(2);
    }
  }

  @Test
  void aMissingTemporaryDirectoryIsNamedWithItsRemedy(@TempDir Path parent) {
    Path missing = parent.resolve("missing");
    String usual = System.setProperty("java.io.tmpdir", missing.toString());
    try {
      assertThatThrownBy(() -> new TemporaryFile("goto-test").close())
          .hasMessageStartingWith("the temporary directory %s cannot be written", missing)
          .hasMessageEndingWith("-Djava.io.tmpdir=DIR");
    } finally {
      System.setProperty("java.io.tmpdir", usual);
    }
  }

  @Test
  void aFailedWriteLeavesNoFile(@TempDir Path directory) {
    TemporaryFile.Content failing =
        out -> {
          out.write(1);
          throw new IOException("the disk is full");
        };

    assertThatThrownBy(() -> TemporaryFile.write(directory, "goto-test", failing))
        .hasMessage("the disk is full");
    assertThat(directory).isEmptyDirectory();
  }
}
