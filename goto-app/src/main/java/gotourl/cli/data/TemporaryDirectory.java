package gotourl.cli.data;

import gotourl.console.CommandException;
import gotourl.io.TemporaryFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * A temporary directory that is deleted on close. Only the current user can read it, because it may
 * contain secrets.
 */
record TemporaryDirectory(Path path) implements AutoCloseable {

  static TemporaryDirectory create(String name) throws CommandException {
    try {
      return new TemporaryDirectory(Files.createTempDirectory(name));
    } catch (IOException e) {
      throw new CommandException(TemporaryFile.explain(e), e);
    }
  }

  static void delete(Path directory) throws CommandException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new CommandException(directory + " cannot be deleted: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() throws CommandException {
    delete(path);
  }
}
