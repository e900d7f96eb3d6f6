package gotourl.io;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * A file that is written under a temporary name and then renamed to its target, so that readers see
 * either the old or the new content. Only its owner can read it. This class does not sync: for
 * durability, force the channel before calling {@link #commit}.
 */
public final class AtomicFile implements Closeable {

  private final Path target;
  private final Path temporary;
  private final FileChannel channel;
  private boolean committed;

  /** Creates the temporary file, whose name is the target's name followed by the suffix. */
  public AtomicFile(Path target, String suffix) throws IOException {
    this.target = target;
    temporary = target.resolveSibling(target.getFileName() + suffix);
    Files.deleteIfExists(temporary);
    channel =
        FileChannel.open(
            temporary,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            permissions(temporary, "rw-------"));
  }

  /** Atomically replaces a file in the data directory. {@link FileOwner#inherit} sets its owner. */
  public static void replace(Path target, byte[] content) throws IOException {
    try (AtomicFile file = new AtomicFile(target, ".tmp")) {
      FileOwner.inherit(file.temporary);
      file.write(content);
      file.commit();
    }
  }

  /** Renames a file atomically, replacing any existing file with the new name. */
  public static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Returns the attributes that give a new file this mode, or none on a non-POSIX file system. */
  public static FileAttribute<?>[] permissions(Path file, String mode) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
        }
        : new FileAttribute<?>[0];
  }

  public FileChannel channel() {
    return channel;
  }

  public void write(byte[] content) throws IOException {
    for (ByteBuffer rest = ByteBuffer.wrap(content); rest.hasRemaining(); ) {
      channel.write(rest);
    }
  }

  /**
   * Renames the temporary file to the target name, replacing any existing file. The channel stays
   * open and keeps any lock that it holds.
   */
  public void commit() throws IOException {
    rename(temporary, target);
    committed = true;
  }

  /** Closes the channel, and deletes the temporary file unless it was committed. */
  @Override
  public void close() throws IOException {
    try (channel) {
      if (!committed) {
        Files.deleteIfExists(temporary);
      }
    }
  }
}
