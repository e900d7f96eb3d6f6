package gotourl.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Identifies a version of a file by its modification time, size and file key. */
public record FileStamp(FileTime time, long size, @Nullable Object key) {

  /** Returns the file's current stamp, or empty if the file is missing or inaccessible. */
  public static Optional<FileStamp> of(Path path) {
    try {
      BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
      return Optional.of(new FileStamp(file.lastModifiedTime(), file.size(), file.fileKey()));
    } catch (IOException missingOrHidden) {
      return Optional.empty();
    }
  }
}
