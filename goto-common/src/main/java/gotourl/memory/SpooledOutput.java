package gotourl.memory;

import gotourl.io.TemporaryFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Buffers output of any length, to be read once it is complete. Large output spills to a temporary
 * file. The file is unlinked as soon as it is opened, so even a crash leaves nothing behind. Not
 * thread-safe.
 *
 * <p>Writes never fail. If the disk is full, further output stays in memory, so the caller should
 * check {@link #hasRoom} and stop writing.
 */
public final class SpooledOutput extends OutputStream {

  /**
   * The maximum amount of output that is kept in memory. It is enough for a few thousand results,
   * so small requests need no temporary file.
   */
  public static final int MAX_MEMORY_BYTES = 256 * 1024;

  private static final Logger LOG = System.getLogger(SpooledOutput.class.getName());

  private final Path directory;

  /** The output that has not been spilled to the file. */
  private final ByteArrayOutputStream memory = new ByteArrayOutputStream();

  private @Nullable FileChannel file;
  private long fileBytes;
  private boolean hasRoom = true;

  /** Creates a buffer that spills to a temporary file in the given directory. */
  public SpooledOutput(Path directory) {
    this.directory = directory;
  }

  /** Creates a buffer that uses the temporary directory of the process. */
  public SpooledOutput() {
    this(TemporaryFile.defaultDirectory());
  }

  /** Throws an exception if an earlier write to the temporary file has failed. */
  public void requireRoom() throws IOException {
    if (!hasRoom) {
      throw new IOException("cannot write a temporary file in " + directory);
    }
  }

  public long size() {
    return fileBytes + memory.size();
  }

  /** Returns false once a write to disk has failed. */
  public boolean hasRoom() {
    return hasRoom;
  }

  @Override
  public void write(int b) {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) {
    if (hasRoom && memory.size() + length > MAX_MEMORY_BYTES) {
      spill();
    }
    memory.write(bytes, from, length);
  }

  private void spill() {
    try {
      FileChannel to = file == null ? TemporaryFile.open(directory, "goto") : file;
      file = to;
      ByteBuffer bytes = ByteBuffer.wrap(memory.toByteArray());
      while (bytes.hasRemaining()) {
        to.write(bytes, fileBytes + bytes.position());
      }
      fileBytes += bytes.limit();
      memory.reset();
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot write a temporary file in " + directory, e);
      hasRoom = false;
    }
  }

  public void writeTo(OutputStream out) throws IOException {
    read().transferTo(out);
  }

  /** Returns a stream of all output. Call this only once, and do not write afterwards. */
  public InputStream read() throws IOException {
    InputStream rest = new ByteArrayInputStream(memory.toByteArray());
    if (file == null) {
      return rest;
    }
    // A failed write may have left extra bytes in the file.
    file.truncate(fileBytes).position(0);
    return new SequenceInputStream(Channels.newInputStream(file), rest);
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}
