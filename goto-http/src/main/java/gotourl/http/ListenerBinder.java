package gotourl.http;

import gotourl.http.message.ConnectionLimits;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

final class ListenerBinder {

  /**
   * Limits unsent data: the server stops reading from a client above the high mark and resumes
   * below the low one.
   */
  private static final WriteBufferWaterMark WATER_MARKS =
      new WriteBufferWaterMark(ConnectionLimits.MAX_OUT_BYTES, 2 * ConnectionLimits.MAX_OUT_BYTES);

  private final Transport transport;
  private final EventLoopGroup group;
  private final InheritedSockets inherited;

  ListenerBinder(Transport transport, EventLoopGroup group, InheritedSockets inherited) {
    this.inherited = inherited;
    this.transport = transport;
    this.group = group;
  }

  record Bound(Listener listener, List<Channel> channels) {

    List<ListeningSocket> copySockets() throws IOException {
      List<ListeningSocket> copies = new ArrayList<>();
      for (Channel channel : channels) {
        // Netty deletes the file of a Unix socket that it has bound, so a copy would be
        // unreachable.
        if (channel instanceof UnixChannel unix
            && !(channel.localAddress() instanceof DomainSocketAddress)) {
          copies.add(new ListeningSocket(unix.fd().intValue(), listener.address()).copy());
        }
      }
      return copies;
    }

    void close() {
      channels.forEach(Bound::close);
    }

    private static void close(Channel channel) {
      if (channel.isOpen()) {
        channel.close().awaitUninterruptibly();
        // The limiter hands accepted connections to their event loops in a later task.
        channel.eventLoop().submit(() -> {}).awaitUninterruptibly();
      }
    }
  }

  /**
   * Binds a listener, or takes over its inherited sockets. It accepts nothing until {@link
   * ConnectionLimiter#open} is called.
   *
   * @param admit called with each new connection, on its event loop
   * @throws IOException if the address cannot be bound; the message is for the operator
   */
  Bound bind(Listener listener, ConnectionLimiter limiter, Consumer<Channel> admit)
      throws IOException {
    try {
      List<Channel> channels = new ArrayList<>();
      for (ListeningSocket socket : inherited.at(listener.address())) {
        ServerChannel channel = socket.newChannel();
        ChannelFactory<ServerChannel> factory = () -> channel;
        channels.add(await(bootstrap(limiter, admit).channelFactory(factory).register()));
      }
      if (!channels.isEmpty()) {
        return new Bound(listener, channels);
      }
      if (listener.address() instanceof UnixDomainSocketAddress path) {
        SocketFile.removeStale(path);
      }
      ServerBootstrap bootstrap = transport.prepare(bootstrap(limiter, admit), listener.address());
      return bound(listener, await(bootstrap.bind(transport.toNative(listener.address()))));
    } catch (IOException e) {
      throw new IOException("cannot listen on " + listener.text() + ": " + reason(e), e);
    }
  }

  /**
   * Strips the system call and error number that Netty's native transport puts before the message.
   */
  private static String reason(IOException e) {
    return String.valueOf(e.getMessage())
        .replaceFirst("^bind\\(.*\\) failed with error\\(-\\d+\\): ", "");
  }

  private static Bound bound(Listener listener, Channel channel) throws IOException {
    if (!(listener.address() instanceof UnixDomainSocketAddress path)) {
      return new Bound(new Listener(listener.kind(), channel.localAddress()), List.of(channel));
    }
    Bound bound = new Bound(listener, List.of(channel));
    try {
      SocketFile.restrict(path);
      return bound;
    } catch (IOException e) {
      bound.close();
      throw e;
    }
  }

  private ServerBootstrap bootstrap(ConnectionLimiter limiter, Consumer<Channel> admit) {
    return new ServerBootstrap()
        .group(group)
        .handler(limiter)
        .option(ChannelOption.AUTO_READ, false)
        .option(ChannelOption.SO_BACKLOG, ConnectionLimits.BACKLOG)
        .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARKS)
        .childHandler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                admit.accept(channel);
              }
            });
  }

  private static Channel await(ChannelFuture future) throws IOException {
    if (!future.awaitUninterruptibly().isSuccess()) {
      throw future.cause() instanceof IOException io ? io : new IOException(future.cause());
    }
    return future.channel();
  }
}
