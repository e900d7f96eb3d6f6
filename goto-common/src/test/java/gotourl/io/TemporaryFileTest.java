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
