package gotourl.http;

import static java.util.stream.Collectors.joining;

import gotourl.http.tls.NettyDefaults;
import io.netty.channel.ChannelException;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The listening sockets that a server takes over from systemd or from its predecessor, so that
 * visitors wait in their backlog during a restart. A server uses copies of the descriptors. A
 * failed attempt to start therefore leaves them open, and they can be closed once it has started.
 */
public final class InheritedSockets implements Closeable {

  public static final InheritedSockets NONE = new InheritedSockets(List.of());

  private static final int FIRST_DESCRIPTOR = 3;

  private final List<ListeningSocket> sockets;

  InheritedSockets(List<ListeningSocket> sockets) {
    this.sockets = List.copyOf(sockets);
  }

  /**
   * Returns the sockets that were passed to this process, as sd_listen_fds(3) describes.
   *
   * @throws IOException if one of them cannot be served; the message is for the operator
   */
  public static InheritedSockets of(Map<String, String> environment) throws IOException {
    String count = environment.getOrDefault("LISTEN_FDS", "0");
    if (count.equals("0")
        || !Long.toString(ProcessHandle.current().pid()).equals(environment.get("LISTEN_PID"))) {
      return NONE;
    }
    if (!count.matches("\\d{1,6}")) {
      throw new IOException(
          "LISTEN_FDS must be the number of inherited sockets, but is \"" + count + "\"");
    }
    NettyDefaults.set();
    if (Transport.best() != Transport.EPOLL) {
      throw new IOException(
          "inherited sockets need Netty's epoll library, which cannot be loaded; disable the socket unit");
    }
    List<ListeningSocket> sockets = new ArrayList<>();
    for (int i = 0; i < Integer.parseInt(count); i++) {
      sockets.add(inspect(FIRST_DESCRIPTOR + i));
    }
    return new InheritedSockets(sockets);
  }

  private static ListeningSocket inspect(int descriptor) throws IOException {
    String problem =
        "the inherited descriptor "
            + descriptor
            + " is not a listening TCP or Unix socket; use only ListenStream= in the socket unit, without Accept=yes";
    try {
      return ListeningSocket.of(descriptor).orElseThrow(() -> new IOException(problem));
    } catch (ChannelException | ClosedChannelException e) {
      throw new IOException(problem, e);
    }
  }

  /** Throws an exception unless each socket has exactly one listener. Its visitors would hang. */
  public void requireServedBy(List<Listener> listeners) throws IOException {
    for (ListeningSocket socket : sockets) {
      int count = 0;
      for (Listener listener : listeners) {
        count += socket.isAt(listener.address()) ? 1 : 0;
      }
      if (count != 1) {
        throw new IOException(
            "the inherited socket %s must match exactly one of the configured addresses (%s); correct the settings, or ListenStream= in the socket unit"
                .formatted(
                    new Listener(Listener.Kind.PLAIN, socket.address()).text(),
                    listeners.stream().map(Listener::text).collect(joining(", "))));
      }
    }
  }

  public boolean contains(SocketAddress address) throws IOException {
    return !at(address).isEmpty();
  }

  /** Returns a listener's sockets. A wildcard address can have one for IPv4 and one for IPv6. */
  List<ListeningSocket> at(SocketAddress address) throws IOException {
    List<ListeningSocket> found = new ArrayList<>();
    for (ListeningSocket socket : sockets) {
      if (socket.isAt(address)) {
        found.add(socket);
      }
    }
    return found;
  }

  @Override
  public void close() throws IOException {
    for (ListeningSocket socket : sockets) {
      socket.close();
    }
  }
}
