package gotourl.http.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Sends the redirects of several connections back to back, after the event loop has read the
 * sockets that are ready. Alternating between requests and the kernel's send path would evict both
 * from the CPU caches. A proxy on the same machine also wakes up once instead of for each response.
 *
 * <p>A batch never waits for more requests, so a single request is answered at once. Confined to
 * its event loop.
 */
public final class FlushBatch {
  /** The size at which a batch is sent early. Reading this many requests takes about 50 µs. */
  static final int MAX_CONNECTIONS = 32;

  /** The initial size of an output buffer. It fits a redirect unless the target is very long. */
  private static final int BUFFER_BYTES = 512;

  private final Queue<Runnable> flushes = new ArrayDeque<>();

  /** One output buffer for each position in the batch. */
  private final ReusableBuffer[] buffers = new ReusableBuffer[MAX_CONNECTIONS];

  private final RequestStats stats;
  private final Runnable scheduledFlush = this::flushScheduled;
  private boolean isScheduled;

  FlushBatch(RequestStats stats) {
    this.stats = stats;
    Arrays.setAll(buffers, _ -> new ReusableBuffer(BUFFER_BYTES));
  }

  /** Returns an empty output buffer, which the caller must release. */
  ByteBuf takeBuffer(ByteBufAllocator alloc) {
    return buffers[flushes.size()].take(alloc);
  }

  /** Adds a task that sends the responses of one connection. */
  public void add(Executor eventLoop, Runnable flush) {
    flushes.add(flush);
    if (flushes.size() == MAX_CONNECTIONS) {
      flushAll();
    } else if (!isScheduled) {
      isScheduled = true;
      eventLoop.execute(scheduledFlush);
    }
  }

  private void flushScheduled() {
    isScheduled = false;
    flushAll();
  }

  private void flushAll() {
    for (Runnable flush = flushes.poll(); flush != null; flush = flushes.poll()) {
      flush.run();
    }
    stats.endRead();
  }

  void release() {
    for (ReusableBuffer buffer : buffers) {
      buffer.release();
    }
  }
}
