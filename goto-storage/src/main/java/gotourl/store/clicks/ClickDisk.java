package gotourl.store.clicks;

import gotourl.io.FileOwner;
import gotourl.journal.DirectoryLock;
import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.FileMirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A subdirectory of the data directory. It is not created until its first file is written, so that
 * the server can start on an unwritable disk. It inherits the data directory's owner, and changes
 * require the data directory's lock.
 */
public final class ClickDisk implements Disk {

  private final Path data;
  private final Path directory;
  private final boolean isReadOnly;
  private @Nullable FileDisk open;

  public ClickDisk(Path data, Path directory, boolean isReadOnly) {
    this.data = data;
    this.directory = directory;
    this.isReadOnly = isReadOnly;
  }

  /** Returns a mirror that writes to the subdirectories of a data directory. */
  public static FileMirror mirrorInto(Path data) {
    return new FileMirror(directory -> new ClickDisk(data, data.resolve(directory), false));
  }

  private synchronized FileDisk existing() {
    FileDisk disk = open;
    if (disk == null) {
      disk = FileDisk.openExisting(directory);
      DirectoryLock.held(data).ifPresent(disk::setLock);
      open = disk;
    }
    return disk;
  }

  private synchronized FileDisk forWriting() throws IOException {
    if (isReadOnly) {
      throw new IOException(directory + " was opened read-only");
    }
    createDirectories(directory);
    return existing();
  }

  public static void createDirectories(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      Path parent = directory.getParent();
      if (parent != null) {
        createDirectories(parent);
      }
      FileDisk.open(directory).close();
      FileOwner.inherit(directory);
    }
  }

  @Override
  public List<String> list() throws IOException {
    return Files.isDirectory(directory) ? existing().list() : List.of();
  }

  @Override
  public Appender create(String name) throws IOException {
    return forWriting().create(name);
  }

  @Override
  public Reader open(String name) throws IOException {
    return existing().open(name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    forWriting().rename(from, to);
  }

  @Override
  public void delete(String name) throws IOException {
    forWriting().delete(name);
  }

  @Override
  public boolean link(Disk from, String name, String to) throws IOException {
    return from instanceof ClickDisk other && forWriting().link(other.existing(), name, to);
  }

  @Override
  public String identity(String name) throws IOException {
    return existing().identity(name);
  }

  @Override
  public void sync() throws IOException {
    if (Files.isDirectory(directory)) {
      existing().sync();
    }
  }

  @Override
  public void close() {}
}
