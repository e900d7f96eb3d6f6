package gotourl.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2RemoteFlowController.FlowControlled;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.function.Consumer;

/** The body of a response or a part of it, written as the client's flow-control window allows. */
final class Http2Body implements FlowControlled {

  private final Http2ResponseWriter writer;
  private final Http2Stream stream;
  private final byte[] bytes;
  private final boolean isLast;
  private final Consumer<Boolean> done;
  private int written;

  /**
   * Creates a chunk of a response body.
   *
   * @param isLast whether the response ends with these bytes. Only the last chunk may be empty.
   * @param done called once, with true when the bytes have been sent, or with false if they are
   *     discarded
   */
  Http2Body(
      Http2ResponseWriter writer,
      Http2Stream stream,
      byte[] bytes,
      boolean isLast,
      Consumer<Boolean> done) {
    this.writer = writer;
    this.stream = stream;
    this.bytes = bytes;
    this.isLast = isLast;
    this.done = done;
  }

  @Override
  public int size() {
    return bytes.length - written;
  }

  @Override
  public void write(ChannelHandlerContext ctx, int allowedBytes) {
    int end = written + Math.min(size(), allowedBytes);
    do {
      int start = written;
      written = Math.min(end, start + Http2FrameEncoder.MAX_FRAME_BYTES);
      writer.writeData(stream, bytes, start, written - start, isLast && size() == 0);
    } while (written < end);
  }

  @Override
  public void writeComplete() {
    done.accept(true);
  }

  /** Drops the unsent bytes, because the stream is closed. */
  @Override
  public void error(ChannelHandlerContext ctx, Throwable cause) {
    writer.dropped(size());
    done.accept(false);
  }

  @Override
  public boolean merge(ChannelHandlerContext ctx, FlowControlled next) {
    return false;
  }
}
