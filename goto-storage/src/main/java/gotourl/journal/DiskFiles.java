package gotourl.journal;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** Reads, copies and writes whole files on a {@link Disk}. Writes are atomic and durable. */
public final class DiskFiles {

  /** The copy buffer size, large enough to make system call overhead negligible. */
  private static final int CHUNK_BYTES = 1 << 20;

  private DiskFiles() {}

  public interface Content {
    void appendTo(Disk.Appender file) throws IOException;
  }

  /** Chooses the final name of a file that was written under a temporary name. */
  interface Naming {
    String name(String temporary) throws IOException;
  }

  /**
   * Writes the file under a temporary name, syncs it, renames it and syncs the directory. If a step
   * fails, the temporary file is deleted. If the deletion fails too, the next startup removes the
   * file.
   */
  public static void write(Disk disk, String name, Content content) throws IOException {
    write(disk, name + Journal.TEMPORARY_SUFFIX, temporary -> name, content);
  }

  /**
   * Like {@link #write(Disk, String, Content)}, but chooses the final name after the temporary file
   * has been written. Returns that name.
   */
  static String write(Disk disk, String temporary, Naming naming, Content content)
      throws IOException {
    if (disk.list().contains(temporary)) {
      disk.delete(temporary);
    }
    String name;
    try {
      try (Disk.Appender file = disk.create(temporary)) {
        content.appendTo(file);
        file.sync();
      }
      name = naming.name(temporary);
      disk.rename(temporary, name);
    } catch (IOException | RuntimeException e) {
      try {
        disk.delete(temporary);
      } catch (IOException deleting) {
        e.addSuppressed(deleting);
      }
      throw e;
    }
    disk.sync();
    return name;
  }

  static void copy(Disk disk, String from, long start, long end, String to) throws IOException {
    try (Disk.Reader reader = disk.open(from)) {
      write(disk, to, copy -> append(reader, from, start, end, copy));
    }
  }

  /** Appends a range of one file to another. {@code name} identifies the source in errors. */
  static void append(Disk.Reader from, String name, long start, long end, Disk.Appender to)
      throws IOException {
    ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, end - start));
    for (long at = start; at < end; at += chunk.limit()) {
      chunk.clear().limit((int) Math.min(chunk.capacity(), end - at));
      fill(from, name, chunk, at);
      to.append(chunk.flip());
    }
  }

  /** Distinguishes a failure to read the source of a copy from a failure to write its target. */
  static final class UnreadableException extends IOException {
    UnreadableException(String message, @Nullable IOException cause) {
      super(message, cause);
    }
  }

  static void fill(Disk.Reader from, String name, ByteBuffer into, long offset)
      throws UnreadableException {
    try {
      from.read(into, offset);
    } catch (IOException e) {
      throw new UnreadableException(name + ": " + e.getMessage(), e);
    }
    if (into.hasRemaining()) {
      throw new UnreadableException(name + " was truncated while it was being copied", null);
    }
  }

  /** The size limit for text files, which allows one line for each of up to 8,192 segments. */
  private static final int MAX_BYTES = 4 << 20;

  /** Reads a text file, or returns {@code null} if it does not exist. */
  public static @Nullable String read(Disk disk, String name) throws IOException {
    try (Disk.Reader reader = disk.open(name)) {
      long size = reader.size();
      if (size > MAX_BYTES) {
        throw new IOException(name + " is too long: " + size + " bytes");
      }
      ByteBuffer bytes = ByteBuffer.allocate((int) size);
      reader.read(bytes, 0);
      return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
    } catch (NoSuchFileException | FileNotFoundException e) {
      return null;
    }
  }

  public static void write(Disk disk, String name, String text) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    DiskFiles.write(disk, name, file -> file.append(bytes));
  }
}
