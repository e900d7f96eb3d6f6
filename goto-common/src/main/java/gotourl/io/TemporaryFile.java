package gotourl.io;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A temporary file that one thread appends to, and that any thread can then read at any offset. It
 * is unlinked as soon as it is opened, so even a crash leaves nothing behind.
 *
 * <p>The static methods create other kinds of temporary files. Only its owner can read any of them.
 * The {@code name} is the start of the file name, such as {@code goto-import}.
 */
public final class TemporaryFile implements AutoCloseable {

  /** Writes the content of a new file. */
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private final FileChannel channel;
  private final DataOutputStream out;

  public TemporaryFile(String name) throws IOException {
    channel = open(defaultDirectory(), name);
    out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
  }

  /** Returns the temporary directory of the process. */
  public static Path defaultDirectory() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }

  /** Opens an unlinked file, for callers that do their own buffering. */
  public static FileChannel open(Path directory, String name) throws IOException {
    return FileChannel.open(create(directory, name), READ, WRITE, DELETE_ON_CLOSE);
  }

  /** Writes a file that can be opened by its path. The caller must delete it, unless this fails. */
  public static Path write(Path directory, String name, Content content) throws IOException {
    Path file = create(directory, name);
    try (OutputStream out = Files.newOutputStream(file)) {
      content.writeTo(out);
      return file;
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(file);
      throw e;
    }
  }

  private static Path create(Path directory, String name) throws IOException {
    try {
      return Files.createTempFile(directory, name, null);
    } catch (FileSystemException e) {
      throw directory.equals(defaultDirectory()) ? new IOException(explain(e), e) : e;
    }
  }

  /** Explains why nothing could be created in the temporary directory, and how to fix it. */
  public static String explain(IOException e) {
    String reason =
        switch (e) {
          case NoSuchFileException _ -> "it does not exist";
          case AccessDeniedException _ -> "permission denied";
          case FileSystemException other -> other.getReason();
          default -> e.getMessage();
        };
    return "the temporary directory %s cannot be written (%s); to choose another one, set GOTO_JAVA_OPTS=-Djava.io.tmpdir=DIR"
        .formatted(defaultDirectory(), reason);
  }

  public DataOutputStream out() {
    return out;
  }

  /** Makes everything written so far readable, and returns the size of the file. */
  public long flush() throws IOException {
    out.flush();
    return channel.position();
  }

  /** Returns a stream that starts at an offset, and that need not be closed. */
  public DataInputStream read(long offset, int bufferBytes) {
    return new DataInputStream(new BufferedInputStream(new Tail(offset), bufferBytes));
  }

  private final class Tail extends InputStream {
    private long offset;

    Tail(long offset) {
      this.offset = offset;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      int count = channel.read(ByteBuffer.wrap(bytes, from, length), offset);
      offset += Math.max(count, 0);
      return count;
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close a temporary file", e);
    }
  }
}
