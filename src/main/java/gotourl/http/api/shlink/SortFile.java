package gotourl.http.api.shlink;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/**
 * A temporary file that one thread appends to, and that any thread can then read at any offset. It
 * is unlinked as soon as it is opened, so even a crash leaves nothing behind.
 */
final class SortFile implements AutoCloseable {
  private final FileChannel channel;
  private final DataOutputStream out;

  SortFile() throws IOException {
    channel =
        FileChannel.open(
            Files.createTempFile("goto", null),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
  }

  DataOutputStream out() {
    return out;
  }

  /** Makes everything written so far readable, and returns the size of the file. */
  long flush() throws IOException {
    out.flush();
    return channel.position();
  }

  /** Returns a stream that starts at an offset, and that need not be closed. */
  DataInputStream read(long offset, int bufferBytes) {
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
