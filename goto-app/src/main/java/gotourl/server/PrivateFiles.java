package gotourl.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.acme.FileStore;
import gotourl.io.FileOwner;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.Journal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

/**
 * A subdirectory of the data directory whose files only the server's user can read. It is excluded
 * from backups, which may be accessible to people who must not see the server's private keys.
 */
public final class PrivateFiles implements FileStore {

  /** The maximum file size, well above the size of any expected file. */
  private static final int MAX_BYTES = 1 << 20;

  private final Path directory;

  /** Creates the store. The directory itself is created by the first write. */
  public PrivateFiles(Path directory) {
    this.directory = directory;
  }

  @Override
  public List<String> names() throws IOException {
    if (Files.notExists(directory)) {
      return List.of();
    }
    return FileDisk.openExisting(directory).list().stream()
        .filter(name -> !name.endsWith(Journal.TEMPORARY_SUFFIX))
        .toList();
  }

  @Override
  public Optional<String> read(String name) throws IOException {
    try (Disk.Reader file = FileDisk.openExisting(directory).open(name)) {
      if (file.size() > MAX_BYTES) {
        throw new IOException(name + " is too large: " + file.size() + " bytes");
      }
      ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
      file.read(bytes, 0);
      return Optional.of(new String(bytes.array(), 0, bytes.position(), UTF_8));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  @Override
  public void write(String name, String text) throws IOException {
    try (FileDisk _ = FileDisk.open(directory)) {
      FileOwner.inherit(directory);
      restrictAccess();
    }
    PrivateFile.write(directory, name, text);
  }

  /** Restricts the directory's permissions, in case the operator created it manually. */
  private void restrictAccess() throws IOException {
    if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }
  }

  @Override
  public void delete(String name) throws IOException {
    FileDisk.openExisting(directory).delete(name);
  }
}
