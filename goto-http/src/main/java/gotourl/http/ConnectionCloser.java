package gotourl.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;

/** Closes a connection gracefully, over plain TCP or TLS. */
interface ConnectionCloser {

  ConnectionCloser PLAIN =
      new ConnectionCloser() {
        @Override
        public ChannelFuture writeLast(ChannelHandlerContext from, ByteBuf bytes) {
          return from.writeAndFlush(bytes);
        }

        @Override
        public void discardInput() {}

        @Override
        public void allAnswered() {}

        @Override
        public void closeNow(ChannelHandlerContext from) {
          var _ = from.close();
        }
      };

  /**
   * Writes the last bytes and, over TLS, close_notify. The future completes when all are written to
   * the socket.
   */
  ChannelFuture writeLast(ChannelHandlerContext from, ByteBuf bytes);

  /** Called when all further input from the client is to be discarded. */
  void discardInput();

  /** Called when all pending requests have been answered. */
  void allAnswered();

  void closeNow(ChannelHandlerContext from);
}
