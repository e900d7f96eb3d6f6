package gotourl.transfer.file;

import gotourl.io.TemporaryFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A temporary copy of the input, for formats that cannot be read in a single pass. Only the file's
 * owner can read it.
 */
final class TemporaryCopy implements AutoCloseable {

  /** The size limit, which is larger than any realistic workbook or JSON file of links. */
  private static final long MAX_BYTES = 1L << 31;

  private static final int BUFFER_BYTES = 1 << 16;

  private final Path path;

  private TemporaryCopy(Path path) {
    this.path = path;
  }

  /** Copies a stream, possibly into another format, and limits the size of the result. */
  interface Copier {
    void copy(InputStream in, OutputStream out) throws IOException;
  }

  static TemporaryCopy of(InputStream in) throws IOException {
    return of(in, TemporaryCopy::copyUnchanged);
  }

  static TemporaryCopy of(InputStream in, Copier copier) throws IOException {
    Path directory = TemporaryFile.defaultDirectory();
    return new TemporaryCopy(
        TemporaryFile.write(directory, "goto-import", out -> copier.copy(in, out)));
  }

  private static void copyUnchanged(InputStream in, OutputStream out) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    long bytes = 0;
    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
      bytes += read;
      if (bytes > MAX_BYTES) {
        throw new IOException(
            "the file is larger than " + (MAX_BYTES >> 30) + " GiB; split it and import the parts");
      }
      out.write(buffer, 0, read);
    }
  }

  Path path() {
    return path;
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(path);
  }
}
