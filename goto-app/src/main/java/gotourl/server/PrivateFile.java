package gotourl.server;

import gotourl.journal.DiskFiles;
import gotourl.journal.FileDisk;
import java.io.IOException;
import java.nio.file.Path;

/** Writes a small text file that only its owner can read. */
public final class PrivateFile {

  private PrivateFile() {}

  /** Writes the file atomically and durably. Creates the directory if it is missing. */
  public static void write(Path directory, String name, String text) throws IOException {
    try (FileDisk disk = FileDisk.open(directory)) {
      DiskFiles.write(disk, name, text);
    }
  }
}
