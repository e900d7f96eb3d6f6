package gotourl.journal;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.zip.CRC32C;

/**
 * A file that belongs in a backup, as it was at one moment. Two files with the same path and
 * identity have the same bytes, up to the size of the shorter one.
 *
 * @param path the path from the data directory, with slashes
 * @param isChanging whether the file is likely to grow or to be replaced soon
 */
public record BackupFile(
    String path, String identity, long size, boolean isChanging, Opener opener) {

  /** How many trailing bytes {@link #checksumOfEnd} covers. */
  private static final int END_BYTES = 4 << 10;

  /** This is ample, because a server replaces files rarely, and takes just seconds to do so. */
  private static final int MAX_ATTEMPTS = 100;

  /** Work that lists files and may then open them. */
  public interface Step<T> {
    T run() throws IOException;
  }

  /** Computes the identity of an open file. */
  public interface Identifier {
    String identify(Disk.Reader file) throws IOException;
  }

  /** Opens a file, and throws {@link NoSuchFileException} if it has been deleted or replaced. */
  public interface Opener {
    Disk.Reader open() throws IOException;

    /** Creates a hard link to the file. Returns false if it must be copied instead. */
    default boolean tryLink(Disk target, String link) throws IOException {
      return false;
    }
  }

  /** Runs a step, and starts it over whenever the server has replaced one of its files. */
  public static <T> T retrying(Step<T> step) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return step.run();
      } catch (NoSuchFileException | FileNotFoundException replaced) {
        if (attempt == MAX_ATTEMPTS) {
          throw replaced;
        }
      }
    }
  }

  /**
   * Describes a file on a disk. The disk's path {@code directory} is empty or ends with a slash.
   */
  public static BackupFile of(
      Disk disk, String directory, String name, Identifier identifier, boolean isChanging)
      throws IOException {
    try (Disk.Reader file = disk.open(name)) {
      String identity = identifier.identify(file);
      return new BackupFile(
          directory + name,
          identity,
          file.size(),
          isChanging,
          () -> open(disk, name, identifier, identity));
    }
  }

  /** Describes a file that may be hard-linked. Its identity must depend only on its content. */
  public static BackupFile immutable(
      Disk disk, String directory, String name, Identifier identifier) throws IOException {
    BackupFile file = of(disk, directory, name, identifier, false);
    Opener linking =
        new Opener() {
          @Override
          public Disk.Reader open() throws IOException {
            return file.opener.open();
          }

          @Override
          public boolean tryLink(Disk target, String link) throws IOException {
            boolean isLinked = target.link(disk, name, link);
            if (isLinked) {
              BackupFile.open(target, link, identifier, file.identity).close(); // Checks it.
            }
            return isLinked;
          }
        };
    return new BackupFile(file.path, file.identity, file.size, false, linking);
  }

  /** Identifies an immutable file that ends with a checksum. A copy has the same identity. */
  public static String checksumOfEnd(Disk.Reader file) throws IOException {
    long size = file.size();
    ByteBuffer end = ByteBuffer.allocate((int) Math.min(END_BYTES, size));
    file.read(end, size - end.capacity());
    CRC32C checksum = new CRC32C();
    checksum.update(end.flip());
    return Long.toHexString(size) + "-" + Long.toHexString(checksum.getValue());
  }

  String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  BackupFile upTo(long end) {
    return new BackupFile(path, identity, end, isChanging, opener);
  }

  private static Disk.Reader open(Disk disk, String name, Identifier identifier, String identity)
      throws IOException {
    Disk.Reader file = disk.open(name);
    try {
      if (!identifier.identify(file).equals(identity)) {
        throw new NoSuchFileException(name, null, "the file has been replaced");
      }
      return file;
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }
}
