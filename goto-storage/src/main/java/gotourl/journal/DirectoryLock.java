package gotourl.journal;

import gotourl.io.FileOwner;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A lock that gives one process exclusive ownership of a data directory. The operating system
 * releases the lock when the process ends for any reason. The lock file is never deleted, because
 * two processes could then lock different files with the same name.
 *
 * <p>POSIX drops a process's locks on a file as soon as the process closes <em>any</em> descriptor
 * for that file. {@link #HELD} is therefore used to reject a second attempt in the same process
 * before the file is opened.
 */
public final class DirectoryLock implements Closeable {

  public static final String NAME = "LOCK";

  /**
   * The directories that this process owns, each with its lock once the lock has been acquired.
   * Access is synchronized on this map.
   */
  private static final Map<Path, Optional<DirectoryLock>> HELD = new HashMap<>();

  private final Path directory;

  /** The open lock file. Guarded by {@link #HELD}. */
  private FileChannel channel;

  /**
   * Whether the lock is shared, which lets several processes read a read-only file system. Guarded
   * by {@link #HELD}.
   */
  private boolean isShared;

  private DirectoryLock(Path directory, FileChannel channel, boolean isShared) {
    this.directory = directory;
    this.channel = channel;
    this.isShared = isShared;
  }

  /** Takes the lock of an existing directory, or throws {@link HeldException}. */
  public static DirectoryLock acquire(Path directory) throws IOException {
    Path real = directory.toRealPath();
    synchronized (HELD) {
      if (HELD.putIfAbsent(real, Optional.empty()) != null) {
        throw new HeldException(Long.toString(ProcessHandle.current().pid()));
      }
      try {
        DirectoryLock taken =
            isReadOnly(real)
                ? new DirectoryLock(real, share(real), true)
                : new DirectoryLock(real, lock(real), false);
        HELD.put(real, Optional.of(taken));
        return taken;
      } catch (IOException | RuntimeException e) {
        HELD.remove(real);
        throw e;
      }
    }
  }

  public static Optional<DirectoryLock> held(Path directory) {
    synchronized (HELD) {
      try {
        return HELD.getOrDefault(directory.toRealPath(), Optional.empty());
      } catch (IOException e) {
        return Optional.empty(); // A missing directory has no lock.
      }
    }
  }

  /** Returns whether the directory has a lock file and is on a read-only file system. */
  private static boolean isReadOnly(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    if (!Files.exists(file)) {
      return false;
    }
    try {
      return Files.getFileStore(directory).isReadOnly();
    } catch (IOException unknownMount) {
      // In a chroot, the mount table is missing or does not list the directory's file system.
      return rejectsWrites(file);
    }
  }

  /** Returns whether a file is unwritable for a reason other than its permissions. */
  private static boolean rejectsWrites(Path file) throws IOException {
    try {
      file.getFileSystem().provider().checkAccess(file, AccessMode.WRITE);
      return false;
    } catch (FileSystemException e) {
      return !(e instanceof AccessDeniedException);
    }
  }

  /**
   * Upgrades the lock to an exclusive one. This is called before each change, because the lock is
   * shared if the file system was read-only when it was acquired.
   */
  void makeExclusive() throws IOException {
    synchronized (HELD) {
      if (isShared) {
        channel.close();
        try {
          channel = lock(directory);
          isShared = false;
        } finally {
          if (isShared) {
            channel = share(directory);
          }
        }
      }
    }
  }

  private static FileChannel share(Path directory) throws IOException {
    FileChannel channel = FileChannel.open(directory.resolve(NAME), StandardOpenOption.READ);
    try {
      if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
        throw new HeldException(owner(channel));
      }
      return channel;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static FileChannel lock(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
    try {
      if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      }
      FileOwner.inherit(file);
      FileLock lock = channel.tryLock();
      if (lock == null) {
        throw new HeldException(owner(channel));
      }
      byte[] pid = (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII);
      // Overwrite the process ID in place, which works even on a full disk.
      channel.write(ByteBuffer.wrap(pid), 0);
      channel.truncate(pid.length);
      return channel;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static String owner(FileChannel channel) throws IOException {
    ByteBuffer text = ByteBuffer.allocate(20);
    channel.read(text, 0);
    return new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII).strip();
  }

  @Override
  public void close() throws IOException {
    synchronized (HELD) {
      HELD.remove(directory);
      channel.close();
    }
  }

  public static final class HeldException extends IOException {
    private final String pid;

    HeldException(String pid) {
      super("in use by process " + pid);
      this.pid = pid;
    }

    public String pid() {
      return pid;
    }
  }
}
