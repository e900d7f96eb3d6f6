package gotourl.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import java.time.Duration;

/** Detects a client that has stopped reading its responses. Called on each timer tick. */
final class StallDetector {

  private long sinceNanos;
  private long waitingThen;

  /**
   * Returns whether the client has made no progress for longer than the timeout.
   *
   * @param waiting a measure of unsent data that changes whenever the client reads, or 0 if there
   *     is none
   */
  boolean isStalled(long waiting, long nowNanos, Duration timeout) {
    if (waiting == 0 || waiting != waitingThen) {
      waitingThen = waiting;
      sinceNanos = nowNanos;
      return false;
    }
    return nowNanos - sinceNanos > timeout.toNanos();
  }

  /** Returns the number of bytes written to the channel but not yet to the socket. */
  static long unsentBytes(Channel channel) {
    ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
    return buffer == null || buffer.isEmpty()
        ? 0
        : buffer.totalPendingWriteBytes() - buffer.currentProgress();
  }
}
