package gotourl.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Notifies systemd of the server's state, for services of {@code Type=notify}: sends datagrams to
 * the Unix socket named by {@code NOTIFY_SOCKET}. It never blocks and never fails; errors are
 * logged. Thread-safe.
 */
public final class SystemdNotifier {

  private static final Logger LOG = System.getLogger(SystemdNotifier.class.getName());

  /**
   * The maximum path length. {@code sockaddr_un.sun_path} has 108 bytes, including the final NUL.
   */
  private static final int MAX_PATH_BYTES = 107;

  /**
   * The prefix of an abstract socket name, which has no file in the file system. In the socket
   * address, the prefix is replaced by a NUL byte.
   */
  private static final String ABSTRACT = "@";

  private final byte @Nullable [] address;

  private SystemdNotifier(byte @Nullable [] address) {
    this.address = address;
  }

  /**
   * Creates a notifier for a socket path or an abstract name starting with {@code @}. If the name
   * is {@code null} or empty, no notifications are sent.
   */
  public static SystemdNotifier at(@Nullable String notifySocket) {
    if (notifySocket == null || notifySocket.isEmpty()) {
      return new SystemdNotifier(null);
    }
    byte[] address = notifySocket.getBytes(UTF_8);
    boolean isAbstract = notifySocket.startsWith(ABSTRACT);
    if (address.length > MAX_PATH_BYTES || (!isAbstract && !notifySocket.startsWith("/"))) {
      LOG.log(
          Level.WARNING,
          "NOTIFY_SOCKET is not a Unix socket address, so systemd will not be notified");
      return new SystemdNotifier(null);
    }
    if (isAbstract) {
      address[0] = 0;
    }
    return new SystemdNotifier(address);
  }

  public boolean isEnabled() {
    return address != null;
  }

  /** Notifies systemd that all listeners are accepting connections. */
  public void ready() {
    send("READY=1\nSTATUS=serving");
  }

  /** Notifies systemd that a reload has started. Call {@link #ready} when it is complete. */
  public void reloading() {
    // systemd expects CLOCK_MONOTONIC, which is what System.nanoTime reads on Linux.
    send("RELOADING=1\nMONOTONIC_USEC=" + System.nanoTime() / 1_000);
  }

  public void stopping() {
    send("STOPPING=1\nSTATUS=stopping");
  }

  /** Reports a human-readable status line, for example during a slow startup. */
  public void status(String line) {
    send("STATUS=" + line);
  }

  private void send(String message) {
    if (address == null) {
      return;
    }
    try {
      UnixDatagram.send(message.getBytes(UTF_8), address);
    } catch (IOException | LinkageError e) {
      LOG.log(Level.WARNING, "cannot send " + message + " to the service manager: " + e);
    }
  }
}
