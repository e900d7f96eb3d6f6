package gotourl.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;

/** The I/O mechanism of the server: Linux's epoll where available, else Java's NIO. */
enum Transport {
  EPOLL(EpollServerSocketChannel.class, EpollServerDomainSocketChannel.class),
  NIO(NioServerSocketChannel.class, NioServerDomainSocketChannel.class);

  private final Class<? extends ServerChannel> internet;
  private final Class<? extends ServerChannel> unix;

  Transport(Class<? extends ServerChannel> internet, Class<? extends ServerChannel> unix) {
    this.internet = internet;
    this.unix = unix;
  }

  static Transport best() {
    return Epoll.isAvailable() ? EPOLL : NIO;
  }

  IoHandlerFactory ioHandlers() {
    return switch (this) {
      case EPOLL -> EpollIoHandler.newFactory();
      case NIO -> NioIoHandler.newFactory();
    };
  }

  /** Sets the channel type and socket options. Netty sets TCP_NODELAY on its own. */
  ServerBootstrap prepare(ServerBootstrap bootstrap, SocketAddress address) {
    return address instanceof UnixDomainSocketAddress
        ? bootstrap.channel(unix)
        : bootstrap.channel(internet).option(ChannelOption.SO_REUSEADDR, true);
  }

  /** Asks for input before a connection is registered with epoll, which saves a system call. */
  static void readOnceRegistered(Channel accepted) {
    if (accepted instanceof UnixChannel) {
      accepted.unsafe().beginRead();
    }
  }

  /**
   * Closes a connection. If its native socket is already closed, Netty skips two system calls: it
   * neither reads SO_LINGER nor removes the socket from epoll, which the kernel has done.
   */
  static void close(ChannelHandlerContext ctx) {
    try {
      if (ctx.channel() instanceof UnixChannel unix) {
        unix.fd().close();
      }
    } catch (IOException e) {
      ctx.fireExceptionCaught(e);
    }
    var _ = ctx.close();
  }

  SocketAddress toNative(SocketAddress address) {
    return this == EPOLL && address instanceof UnixDomainSocketAddress path
        ? new DomainSocketAddress(path.getPath().toString())
        : address;
  }
}
