package gotourl.http;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The descriptor of a socket that is already listening. It requires Netty's epoll library. */
record ListeningSocket(int descriptor, SocketAddress address) {

  // These Linux constants have the same values on x86-64 and 64-bit ARM.
  private static final int SOL_SOCKET = 1;
  private static final int SO_TYPE = 3;
  private static final int SO_ACCEPTCONN = 30;
  private static final int SO_DOMAIN = 39;
  private static final int SOCK_STREAM = 1;
  private static final int AF_UNIX = 1;
  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;
  private static final int F_SETFL = 4;
  private static final int F_DUPFD_CLOEXEC = 1030;
  private static final int O_NONBLOCK = 0x800;

  private static final MethodHandle FCNTL =
      CLibrary.function(
          "fcntl",
          FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
          Linker.Option.firstVariadicArg(2));

  /** Returns the socket, or empty if it does not listen for TCP or Unix stream connections. */
  static Optional<ListeningSocket> of(int descriptor) throws IOException {
    Socket socket = new Socket(descriptor);
    if (socket.getIntOpt(SOL_SOCKET, SO_ACCEPTCONN) == 0
        || socket.getIntOpt(SOL_SOCKET, SO_TYPE) != SOCK_STREAM) {
      return Optional.empty();
    }
    SocketAddress address =
        switch (socket.getIntOpt(SOL_SOCKET, SO_DOMAIN)) {
          case AF_INET, AF_INET6 -> socket.localAddress();
          // The name of an abstract socket starts with a NUL byte, which no path can have.
          case AF_UNIX ->
              UnixDomainSocketAddress.of(
                  socket.localDomainSocketAddress().path().replace('\0', '@'));
          default -> null;
        };
    return Optional.ofNullable(address).map(found -> new ListeningSocket(descriptor, found));
  }

  /**
   * Returns whether this is a listener's address. The wildcards of IPv4 and IPv6 count as equal.
   */
  boolean isAt(SocketAddress wanted) throws IOException {
    if (address instanceof InetSocketAddress own && wanted instanceof InetSocketAddress other) {
      return own.equals(other)
          || (own.getPort() == other.getPort()
              && own.getAddress().isAnyLocalAddress()
              && other.getAddress().isAnyLocalAddress());
    }
    return address instanceof UnixDomainSocketAddress own
        && wanted instanceof UnixDomainSocketAddress other
        && isSameFile(own.getPath(), other.getPath());
  }

  /** A service may be unable to see the file of a socket that it has inherited. */
  private static boolean isSameFile(Path one, Path other) throws IOException {
    return one.equals(other)
        || (Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other));
  }

  /** Returns a channel on a copy of the descriptor, so that closing it leaves the socket open. */
  ServerChannel newChannel() throws IOException {
    // Supervisors pass blocking sockets by default, which would block an event loop.
    control(F_SETFL, O_NONBLOCK);
    int copy = copy().descriptor;
    return address instanceof UnixDomainSocketAddress
        ? new EpollServerDomainSocketChannel(copy, true)
        : new EpollServerSocketChannel(copy);
  }

  ListeningSocket copy() throws IOException {
    return new ListeningSocket(control(F_DUPFD_CLOEXEC, 0), address);
  }

  void close() throws IOException {
    new Socket(descriptor).close();
  }

  private int control(int command, int argument) throws IOException {
    return (int)
        CLibrary.call(errno -> (int) FCNTL.invokeExact(errno, descriptor, command, argument));
  }
}
