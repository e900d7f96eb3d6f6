package gotourl.transfer.workbook;

import gotourl.io.TemporaryFile;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/**
 * An append-only byte sequence with random access that uses at most 192 KiB of heap. The rest
 * spills to a temporary file, which is deleted on close.
 *
 * <p>The file is not memory-mapped, because a mapping would hold its disk space until garbage
 * collection, and a full disk would cause an {@link InternalError} instead of an exception.
 */
final class ScratchFile implements Closeable {

  private static final int MAX_BYTES = 1 << 30;
  private static final int PAGE_BYTES = 1 << 10;
  private static final int CACHED_PAGES = 128;
  private static final int TAIL_BYTES = 64 * PAGE_BYTES;

  private static final class Page {
    final int number;
    final byte[] bytes = new byte[PAGE_BYTES];

    Page(int number) {
      this.number = number;
    }
  }

  private final @Nullable Page[] cache = new Page[CACHED_PAGES];

  /** The bytes that have not been written to the file yet. */
  private final ByteBuffer tail = ByteBuffer.allocate(TAIL_BYTES);

  private int written;
  private @Nullable FileChannel file;

  int size() {
    return written + tail.position();
  }

  void appendInt(int value) throws IOException {
    append(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
  }

  void append(byte[] bytes) throws IOException {
    if (bytes.length > MAX_BYTES - size()) {
      throw new IOException("it is too large; split it into smaller workbooks");
    }
    for (int done = 0; done < bytes.length; ) {
      if (!tail.hasRemaining()) {
        flush();
      }
      int count = Math.min(tail.remaining(), bytes.length - done);
      tail.put(bytes, done, count);
      done += count;
    }
  }

  private void flush() throws IOException {
    tail.flip();
    while (tail.hasRemaining()) {
      file().write(tail);
    }
    written += TAIL_BYTES;
    tail.clear();
  }

  private FileChannel file() throws IOException {
    if (file == null) {
      file = TemporaryFile.open(TemporaryFile.defaultDirectory(), "goto-import");
    }
    return file;
  }

  ByteBuffer read(int position, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      int at = position + bytes.position();
      if (at >= written) {
        bytes.put(tail.array(), at - written, bytes.remaining());
      } else {
        int offset = at % PAGE_BYTES;
        bytes.put(page(at / PAGE_BYTES), offset, Math.min(bytes.remaining(), PAGE_BYTES - offset));
      }
    }
    return bytes.flip();
  }

  private byte[] page(int number) throws IOException {
    Page page = cache[number % CACHED_PAGES];
    if (page == null || page.number != number) {
      page = new Page(number);
      ByteBuffer into = ByteBuffer.wrap(page.bytes);
      while (into.hasRemaining()) {
        if (file().read(into, (long) number * PAGE_BYTES + into.position()) < 0) {
          throw new EOFException("a temporary file was truncated");
        }
      }
      cache[number % CACHED_PAGES] = page;
    }
    return page.bytes;
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}
