package gotourl.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.console.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFileTest {

  private static final Terminal TERMINAL =
      new Terminal(new PrintStream(PrintStream.nullOutputStream()), System.err);

  @TempDir Path dir;

  @Test
  void aFileGetsItsFinalNameOnlyWhenComplete() throws Exception {
    Path file = dir.resolve("links");
    try (OutputFile out = OutputFile.of(file.toString(), TERMINAL)) {
      out.stream().write('a');
      assertThat(file).doesNotExist();
      out.finish();
    }
    assertThat(file).hasContent("a");
    assertThat(dir).isDirectoryNotContaining("glob:**.part");
  }

  @Test
  void anUnfinishedWriteKeepsTheExistingFile() throws Exception {
    Path file = Files.writeString(dir.resolve("links"), "before");
    try (OutputFile out = OutputFile.of(file.toString(), TERMINAL)) {
      out.stream().write('a');
    }
    assertThat(file).hasContent("before");
    assertThat(dir).isDirectoryNotContaining("glob:**.part");
  }

  /**
   * A regular output file is replaced, but a pipe or a device must be written to in place. If it
   * were replaced too, an export that runs as root could turn {@code /dev/null} into a regular
   * file.
   */
  @Test
  void aPipeOrADeviceIsWrittenToAndNotReplaced() throws Exception {
    Path pipe = dir.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    CompletableFuture<String> read =
        CompletableFuture.supplyAsync(() -> {
          try {
            return Files.readString(pipe);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    try (OutputFile out = OutputFile.of(pipe.toString(), TERMINAL)) {
      out.stream().write("links".getBytes(StandardCharsets.UTF_8));
      out.finish();
    }
    assertThat(Files.isRegularFile(pipe)).isFalse();
    assertThat(read.join()).isEqualTo("links");
  }
}
