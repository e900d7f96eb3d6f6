package gotourl.http;

import io.netty.handler.codec.http2.Http2Error;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many streams of one connection the server resets for protocol violations, since each
 * reset wastes work. Also remembers the most recently reset streams.
 */
final class StreamResetLimiter {

  /**
   * The maximum number of stream resets within {@link #SECONDS}. Resets by the server and resets by
   * the client are counted separately.
   */
  static final int MAX = 200;

  static final int SECONDS = 30;

  /**
   * The number of recently reset streams to remember, because late frames may still arrive for
   * them. It equals the maximum number of concurrent streams.
   */
  private static final int RECENT = Http2ConnectionBuilder.MAX_STREAMS;

  private final int[] recent = new int[RECENT];
  private int recentNext;
  private int count;
  private long windowSinceNanos;

  StreamResetLimiter(long nowNanos) {
    windowSinceNanos = nowNanos;
  }

  /** Records a reset; returns false if there were too many. */
  boolean note(int stream, long errorCode, long nowNanos) {
    recent[recentNext] = stream;
    recentNext = (recentNext + 1) % RECENT;
    if (nowNanos - windowSinceNanos > TimeUnit.SECONDS.toNanos(SECONDS)) {
      windowSinceNanos = nowNanos;
      count = 0;
    }
    // NO_ERROR only means that the response did not need the rest of the request.
    if (errorCode != Http2Error.NO_ERROR.code()) {
      count++;
    }
    return count <= MAX;
  }

  boolean isRecent(int stream) {
    for (int one : recent) {
      if (one == stream) {
        return true;
      }
    }
    return false;
  }
}
