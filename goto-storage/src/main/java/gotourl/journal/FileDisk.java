package gotourl.journal;

import gotourl.io.AtomicFile;
import gotourl.io.FileOwner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A directory in a real file system. Where POSIX modes are supported, directories are created with
 * 0700 and files with 0600. Files inherit the directory's owner (see {@link FileOwner}).
 */
public final class FileDisk implements Disk {

  /** The service leaves this file in the mount point of a missing disk, where a mount hides it. */
  private static final String NOT_MOUNTED = ".goto-not-mounted";

  private final Path directory;
  private final FileAttribute<?>[] fileMode;

  /** The lock that must be held to modify the directory, or null if the directory is only read. */
  private @Nullable DirectoryLock lock;

  private FileDisk(Path directory) {
    this.directory = directory;
    this.fileMode = AtomicFile.permissions(directory, "rw-------");
  }

  /** Opens the directory. If the directory is missing, it is created and its parent is synced. */
  public static FileDisk open(Path directory) throws IOException {
    Path absolute = directory.toAbsolutePath();
    requireMounted(absolute);
    if (!Files.isDirectory(absolute)) {
      Path parent = absolute.getParent();
      if (parent == null) {
        throw new IOException("cannot create " + directory);
      }
      createParents(parent);
      Files.createDirectory(absolute, AtomicFile.permissions(parent, "rwx------"));
      syncDirectory(parent);
    }
    return new FileDisk(absolute);
  }

  private static void requireMounted(Path directory) throws IOException {
    for (Path each = directory.normalize(); each != null; each = each.getParent()) {
      if (Files.exists(each.resolve(NOT_MOUNTED))) {
        throw new IOException(
            "the disk at %s is not mounted; mount it, or delete %s if you no longer use a disk there"
                .formatted(each, each.resolve(NOT_MOUNTED)));
      }
    }
  }

  /**
   * Creates and syncs each missing parent, since a new directory is durable only once its own
   * parent has been synced.
   */
  private static void createParents(Path directory) throws IOException {
    Path above = directory.getParent();
    if (above != null && !Files.isDirectory(directory)) {
      createParents(above);
      Files.createDirectory(directory);
      syncDirectory(above);
    }
  }

  public static FileDisk openExisting(Path directory) {
    return new FileDisk(directory.toAbsolutePath());
  }

  /** Sets the directory lock, which is upgraded to an exclusive lock before each modification. */
  public void setLock(DirectoryLock held) {
    lock = held;
  }

  private void requireLock() throws IOException {
    if (lock != null) {
      lock.makeExclusive();
    }
  }

  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .map(file -> file.getFileName().toString())
          .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause(); // An unchecked exception would end the save loop.
    }
  }

  @Override
  public Appender create(String name) throws IOException {
    requireLock();
    Path file = directory.resolve(name);
    FileChannel channel =
        FileChannel.open(
            file, Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW), fileMode);
    try {
      FileOwner.inherit(file);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
    return new FileAppender(channel);
  }

  @Override
  public Reader open(String name) throws IOException {
    return new FileReader(FileChannel.open(directory.resolve(name), StandardOpenOption.READ));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    requireLock();
    AtomicFile.rename(directory.resolve(from), directory.resolve(to));
    // A rename does nothing if both names are hard links to the same file, so delete the old name
    // explicitly.
    Files.deleteIfExists(directory.resolve(from));
  }

  @Override
  public void delete(String name) throws IOException {
    requireLock();
    Files.delete(directory.resolve(name));
  }

  @Override
  public boolean link(Disk from, String name, String to) throws IOException {
    if (!(from instanceof FileDisk other)) {
      return false;
    }
    Path link = directory.resolve(to);
    try {
      Files.createLink(link, other.directory.resolve(name));
    } catch (NoSuchFileException | FileAlreadyExistsException e) {
      throw e;
    } catch (FileSystemException | UnsupportedOperationException e) {
      return false; // A hard link is not possible, for example across file systems.
    }
    try (FileChannel channel = FileChannel.open(link, StandardOpenOption.READ)) {
      channel.force(true);
    }
    return true;
  }

  /**
   * Combines the inode numbers of the directory and the file with the file's creation time. The
   * time is needed because a new file system assigns the same inode numbers again.
   */
  @Override
  public String identity(String name) throws IOException {
    Path file = directory.resolve(name);
    long created =
        Files.readAttributes(file, BasicFileAttributes.class)
            .creationTime()
            .to(TimeUnit.MICROSECONDS);
    return String.join("-", inode(directory), inode(file), Long.toHexString(created));
  }

  private static String inode(Path file) throws IOException {
    return file.getFileSystem().supportedFileAttributeViews().contains("unix")
        ? Long.toHexString((Long) Files.getAttribute(file, "unix:ino"))
        : "0";
  }

  @Override
  public void sync() throws IOException {
    syncDirectory(directory);
  }

  @Override
  public void close() {}

  private static void syncDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  private record FileAppender(FileChannel channel) implements Appender {
    @Override
    public void append(ByteBuffer bytes) throws IOException {
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
    }

    @Override
    public void sync() throws IOException {
      channel.force(false);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }

  private record FileReader(FileChannel channel) implements Reader {
    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public void read(ByteBuffer into, long offset) throws IOException {
      long at = offset;
      while (into.hasRemaining()) {
        int count = channel.read(into, at);
        if (count < 0) {
          return;
        }
        at += count;
      }
    }

    @Override
    public MemorySegment map(long bytes, Arena arena) throws IOException {
      return channel.map(FileChannel.MapMode.READ_ONLY, 0, bytes, arena);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
