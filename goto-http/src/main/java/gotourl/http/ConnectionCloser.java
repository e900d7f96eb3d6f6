package gotourl.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;

/** Closes a connection gracefully, over plain TCP or TLS. */
interface ConnectionCloser {

  ConnectionCloser PLAIN =
      new ConnectionCloser() {
        @Override
        public ChannelFuture endOutput(ChannelHandlerContext from) {
          return from.channel().isActive() && ConnectionOutput.heldBytes(from.channel()) == 0
              ? from.newSucceededFuture()
              : from.writeAndFlush(Unpooled.EMPTY_BUFFER);
        }

        @Override
        public void discardInput() {}

        @Override
        public void allAnswered() {}

        @Override
        public void closeNow(ChannelHandlerContext from) {
          Transport.close(from);
        }
      };

  /**
   * Flushes the last bytes and, over TLS, close_notify. The future completes when all are written
   * to the socket.
   */
  ChannelFuture endOutput(ChannelHandlerContext from);

  /** Called when all further input from the client is to be discarded. */
  void discardInput();

  /** Called when all pending requests have been answered. */
  void allAnswered();

  void closeNow(ChannelHandlerContext from);
}
