package gotourl.http.message;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.GZIPOutputStream;

/** Compresses the body of a response. It uses about 256 KiB outside the heap until it is freed. */
public final class GzipStream extends GZIPOutputStream {

  private static final int BUFFER_BYTES = 4 << 10;

  private int unflushed;

  /** Creates a stream with a compression level of {@link java.util.zip.Deflater}. */
  public GzipStream(OutputStream out, int level) throws IOException {
    super(out, BUFFER_BYTES, /* syncFlush= */ true);
    def.setLevel(level);
  }

  public static byte[] compress(byte[] bytes, int level) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (GzipStream zip = new GzipStream(out, level)) {
      zip.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to a byte array failed", e);
    }
    return out.toByteArray();
  }

  /** Flushes as often as an uncompressed stream does, so that a slow download does not go idle. */
  @Override
  public synchronized void write(byte[] bytes, int from, int length) throws IOException {
    super.write(bytes, from, length);
    unflushed += length;
    if (unflushed >= ResponseBodyStream.PART_BYTES) {
      unflushed = 0;
      flush();
    }
  }

  /** Frees the memory. Unlike {@link #close}, this does not make a partial body look complete. */
  public void free() {
    def.close();
  }
}
