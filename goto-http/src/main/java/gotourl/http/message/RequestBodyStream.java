package gotourl.http.message;

import gotourl.api.message.StreamingApiRequest.CallAbortedException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue that passes the body of a request from the event loop, which receives it, to the
 * thread that reads it.
 */
final class RequestBodyStream extends InputStream {

  /**
   * The maximum number of buffered bytes. It is enough for several socket reads, so that the event
   * loop and the reading thread rarely wait for each other.
   */
  static final int MAX_HELD_BYTES = 256 * 1024;

  /**
   * Consumed bytes are reported in steps of this size, because each report wakes the event loop.
   */
  private static final int REPORT_BYTES = 64 * 1024;

  /** Called on the reader's thread with the number of bytes consumed. */
  interface ConsumptionListener {
    void consumed(int bytes);
  }

  private final ConsumptionListener listener;

  // Guarded by this.
  private final Queue<byte[]> parts = new ArrayDeque<>();
  private int held;
  private boolean ended;
  private @Nullable IOException failure;

  // Confined to the reader's thread.
  private byte[] part = {};
  private int at;
  private int unreported;

  RequestBodyStream(ConsumptionListener listener) {
    this.listener = listener;
  }

  // The following methods are called on the event loop.

  /** Whether the connection should stop reading from the socket for now. */
  synchronized boolean isFull() {
    return held >= MAX_HELD_BYTES;
  }

  synchronized void receive(byte[] bytes) {
    if (failure == null && bytes.length > 0) {
      parts.add(bytes);
      held += bytes.length;
      notifyAll();
    }
  }

  synchronized void end() {
    ended = true;
    notifyAll();
  }

  /** Ends the body early with an error. The bytes already received can still be read. */
  synchronized void fail(CallAbortedException why) {
    if (!ended && failure == null) {
      failure = why;
      notifyAll();
    }
  }

  /** Discards the buffered body and makes reads fail, because the client has disconnected. */
  synchronized void disconnected() {
    failure = new IOException("the client disconnected");
    parts.clear();
    notifyAll();
  }

  // The following methods are called on the reader's thread.

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int from, int length) throws IOException {
    if (at == part.length && !awaitPart()) {
      return -1;
    }
    int count = Math.min(length, part.length - at);
    System.arraycopy(part, at, into, from, count);
    at += count;
    unreported += count;
    if (unreported >= REPORT_BYTES || available() == 0) {
      listener.consumed(unreported);
      unreported = 0;
    }
    return count;
  }

  private synchronized boolean awaitPart() throws IOException {
    while (parts.isEmpty()) {
      if (failure != null) {
        throw failure;
      }
      if (ended) {
        return false;
      }
      try {
        wait();
      } catch (InterruptedException e) {
        throw new IOException("interrupted", e);
      }
    }
    part = parts.remove();
    held -= part.length;
    at = 0;
    return true;
  }

  /**
   * Returns the number of bytes that can be read without blocking. The result is also zero at the
   * end of the body and after a failure, even though {@link #read} does not block in those cases.
   */
  @Override
  public synchronized int available() {
    byte[] next = parts.peek();
    return part.length - at + (next == null ? 0 : next.length);
  }
}
