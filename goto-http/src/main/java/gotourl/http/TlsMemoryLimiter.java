package gotourl.http;

import gotourl.http.message.ConnectionMemory;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.BooleanSupplier;

/**
 * Counts the input that TLS buffers toward the {@link ConnectionMemory}, and closes the connection
 * if there is no room for it. A record is buffered until it is complete, and a handshake message
 * can span several records. This handler comes first in the pipeline.
 */
final class TlsMemoryLimiter extends ChannelInboundHandlerAdapter {
  /** The heap bytes that TLS adds to a connection. */
  static final int FOOTPRINT = 1_536;

  /** The size of a record's header, which ends with two bytes for the length of the rest. */
  private static final int HEADER_BYTES = 5;

  /** A browser's handshake or request fits into this size. */
  private static final int ORDINARY_BYTES = 4 << 10;

  /**
   * Larger input counts as at least this size. That makes the connection a large one, which cannot
   * take the memory that is reserved for visitors.
   */
  private static final int FULL_RECORD_BYTES = 16 << 10;

  private final ConnectionMemory.Account account;

  private boolean isHandshaking = true;
  private BooleanSupplier isAnswering = () -> false;
  private long totalBytes;

  /** The bytes of the current record that have arrived, including its header. */
  private int recordBytes;

  private int payloadLength;

  TlsMemoryLimiter(ConnectionMemory.Account account) {
    this.account = account;
  }

  /**
   * Ends the handshake. While {@code isAnswering} is true, as in an import, the connection stays
   * open.
   */
  void endHandshake(BooleanSupplier isAnswering) {
    this.isAnswering = isAnswering;
    isHandshaking = false;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    totalBytes += bytes.readableBytes();
    for (int at = bytes.readerIndex(); at < bytes.writerIndex(); ) {
      int count = 1;
      if (recordBytes < HEADER_BYTES) {
        payloadLength = ((payloadLength << Byte.SIZE) | bytes.getUnsignedByte(at)) & 0xffff;
      } else {
        count = Math.min(HEADER_BYTES + payloadLength - recordBytes, bytes.writerIndex() - at);
      }
      at += count;
      recordBytes += count;
      if (recordBytes == HEADER_BYTES + payloadLength) {
        recordBytes = 0;
      }
    }
    ctx.fireChannelRead(bytes);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    ctx.fireChannelReadComplete();
    long buffered = isHandshaking ? totalBytes : recordBytes;
    long counted = buffered <= ORDINARY_BYTES ? buffered : Math.max(buffered, FULL_RECORD_BYTES);
    if (isAnswering.getAsBoolean()) {
      account.hold(FOOTPRINT + counted);
    } else if (!account.tryHold(FOOTPRINT + counted)) {
      var _ = ctx.close();
    }
  }
}
