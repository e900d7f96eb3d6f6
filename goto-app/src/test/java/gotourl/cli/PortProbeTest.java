package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import gotourl.console.CommandException;
import gotourl.http.InheritedSockets;
import gotourl.http.Listener;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests how the first start of a server checks that its ports are free. */
class PortProbeTest {

  private static final int ATTEMPTS = 5_000;
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  /**
   * The probe briefly binds the port to see whether it is free. A script that is waiting for the
   * server to start must not be able to connect at that moment, because its connection would be
   * reset when the probe closes the port.
   */
  @Test
  @EnabledOnOs(
      value = OS.LINUX,
      disabledReason = "only Linux lets the test and the probe bind the same port")
  void neverAcceptsAConnection() throws Exception {
    // This socket is bound but does not listen. It reserves the port, so that the system does not
    // give the port to another process between two probes.
    try (Socket reservation = new Socket()) {
      reservation.setReuseAddress(true);
      reservation.bind(ANY_PORT);
      SocketAddress address = reservation.getLocalSocketAddress();
      AtomicInteger attempts = new AtomicInteger();
      FutureTask<Boolean> probes =
          new FutureTask<>(() -> {
            while (attempts.get() < ATTEMPTS) {
              probe(address);
            }
            return true;
          });
      Thread.ofPlatform().start(probes);

      while (!probes.isDone()) {
        attempts.incrementAndGet();
        if (!isRefused(address)) {
          attempts.set(ATTEMPTS);
          probes.get();
          fail("the probe accepted a connection");
        }
      }
      assertThat(probes.get()).isTrue();
    }
  }

  @Test
  void acceptsAPortWithConnectionsInTimeWait() throws IOException {
    SocketAddress address;
    try (ServerSocket server = listen();
        Socket client = new Socket()) {
      address = server.getLocalSocketAddress();
      client.connect(address);
      // The server closes the connection first, which leaves the server's port with a connection in
      // the TIME_WAIT state.
      server.accept().close();
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }

    assertThatCode(() -> probe(address)).doesNotThrowAnyException();
  }

  @Test
  void rejectsAPortThatHasAListener() throws IOException {
    try (ServerSocket server = listen()) {
      assertThatThrownBy(() -> probe(server.getLocalSocketAddress()))
          .hasMessageStartingWith("cannot listen on 127.0.0.1:" + server.getLocalPort());
    }
  }

  private static boolean isRefused(SocketAddress address) {
    try (Socket client = new Socket()) {
      client.connect(address);
      return false;
    } catch (IOException e) {
      return e instanceof ConnectException;
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, ANY_PORT.getAddress());
  }

  private static void probe(SocketAddress address) throws CommandException {
    ServeCommand.requireFree(
        List.of(new Listener(Listener.Kind.PLAIN, address)), InheritedSockets.NONE);
  }
}
