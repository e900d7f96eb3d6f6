package gotourl.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Random;

/** A TCP proxy that can refuse new connections, and break established ones. */
public final class LoopbackProxy implements AutoCloseable {

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final InetSocketAddress target;
  private volatile boolean isRefusing;
  private final Random random = new Random(1);
  private volatile double breakChance;

  public LoopbackProxy(InetSocketAddress target) throws IOException {
    this.target = target;
    Thread.ofVirtual().start(this::accept);
  }

  /** Returns the proxy's address as {@code host:port}. */
  public String address() {
    return listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
  }

  public void refuse(boolean refuses) {
    isRefusing = refuses;
  }

  /** Sets the chance that a connection ends instead of forwarding the bytes of one read. */
  public void breakConnections(double chance) {
    breakChance = chance;
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        if (isRefusing) {
          client.close();
        } else {
          Socket server = new Socket(target.getHostString(), target.getPort());
          Thread.ofVirtual().start(() -> copy(client, server));
          Thread.ofVirtual().start(() -> copy(server, client));
        }
      }
    } catch (IOException e) {
      if (!listener.isClosed()) {
        throw new AssertionError("the proxy failed", e);
      }
    }
  }

  private void copy(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      byte[] bytes = new byte[1 << 16];
      for (int count = from.getInputStream().read(bytes);
          count > 0 && random.nextDouble() >= breakChance;
          count = from.getInputStream().read(bytes)) {
        to.getOutputStream().write(bytes, 0, count);
      }
    } catch (IOException closed) {
      // This is the normal end of a connection: the thread that copies in the opposite direction
      // has closed both sockets.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
