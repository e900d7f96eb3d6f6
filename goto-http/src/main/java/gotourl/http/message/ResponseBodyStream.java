package gotourl.http.message;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Passes the body of a response from the thread that writes it to the event loop, which sends it.
 * The writer blocks while {@link #MAX_UNSENT_BYTES} bytes or more are unsent.
 */
final class ResponseBodyStream extends OutputStream {

  static final int PART_BYTES = 16 * 1024;

  /** The limit on unsent bytes. It spans several chunks, so that writing overlaps with sending. */
  static final int MAX_UNSENT_BYTES = 256 * 1024;

  /** Receives the chunks of the body, on the writer's thread. */
  interface Sink {
    void part(byte[] bytes);

    void end();
  }

  private final Sink sink;
  private final byte[] part = new byte[PART_BYTES];
  private int count;
  private boolean closed;

  // Guarded by this.
  private int unsent;
  private boolean disconnected;

  ResponseBodyStream(Sink sink) {
    this.sink = sink;
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    int at = from;
    int left = length;
    while (left > 0) {
      if (count == part.length) {
        flush();
      }
      int some = Math.min(left, part.length - count);
      System.arraycopy(bytes, at, part, count, some);
      count += some;
      at += some;
      left -= some;
    }
  }

  @Override
  public void flush() throws IOException {
    if (count > 0) {
      byte[] bytes = Arrays.copyOf(part, count);
      count = 0;
      awaitRoom(bytes.length);
      sink.part(bytes);
    }
  }

  private synchronized void awaitRoom(int bytes) throws IOException {
    while (unsent >= MAX_UNSENT_BYTES && !disconnected) {
      try {
        wait();
      } catch (InterruptedException e) {
        throw new IOException("interrupted", e);
      }
    }
    if (disconnected) {
      throw new IOException("the client disconnected");
    }
    unsent += bytes;
  }

  @Override
  public void close() throws IOException {
    if (!closed) {
      closed = true;
      flush();
      sink.end();
    }
  }

  // The following methods are called on the event loop.

  synchronized void sent(int bytes) {
    unsent -= bytes;
    notifyAll();
  }

  synchronized boolean isDisconnected() {
    return disconnected;
  }

  /** Makes further writes fail, because the client has disconnected. */
  synchronized void disconnected() {
    disconnected = true;
    notifyAll();
  }
}
