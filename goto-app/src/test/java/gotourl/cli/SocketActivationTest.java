package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import gotourl.support.GotoProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the units and inherited sockets with systemd's own tools. */
@Tag("process")
@Tag("long")
@Tag("systemd")
class SocketActivationTest {

  @TempDir Path dir;

  @Test
  void theUnitsAreValid() throws Exception {
    List<String> command = new ArrayList<>(List.of("systemd-analyze", "verify"));
    for (String name : List.of("goto.service", "goto.socket")) {
      String unit =
          Files.readString(Path.of("packaging", name))
              .replaceAll("/opt/goto/bin/\\S+", "/bin/true");
      command.add(Files.writeString(dir.resolve(name), unit).toString());
    }
    try (GotoProcess verify = GotoProcess.of(new ProcessBuilder(command))) {
      assertThat(verify.exitCode()).as("%s", verify.err().all()).isZero();
      assertThat(verify.err().all()).noneMatch(line -> line.contains("goto."));
    }
  }

  @Test
  void aVisitStartsANewServerOnItsUnixSocketAndPorts() throws Exception {
    Path file = dir.resolve("goto.sock");
    List<String> ports = freeAddresses(4);
    try (GotoProcess server =
        activate(
            List.of(file.toString(), ports.get(0), ports.get(1), ports.get(2)),
            "-http=unix:goto.sock",
            "-https=" + ports.get(0),
            "-acme-http=" + ports.get(1),
            "-admin=" + ports.get(2),
            "-acme-directory=https://" + ports.get(3),
            "-acme=admin@go.example",
            "-host=https://go.example")) {
      assertThat(status(new RawClient(UnixDomainSocketAddress.of(file)), "/robots.txt"))
          .isEqualTo(200);
      assertThat(status(connect(ports.get(0)), "/without-tls")).isEqualTo(400);
      assertThat(status(connect(ports.get(1)), "/.well-known/acme-challenge/x")).isEqualTo(404);
      assertThat(status(connect(ports.get(2)), "/-/health/live")).isEqualTo(200);
      server.out().await(line -> line.startsWith("Server listening"));

      assertThat(server.terminate().exitCode()).isZero();
      assertThat(file).exists();
    }
  }

  @Test
  void aSocketWithoutAListenerStopsTheStartBeforeAnythingIsCreated() throws Exception {
    String address = freeAddresses(1).getFirst();
    try (GotoProcess server = activate(List.of(address), "-http=127.0.0.1:0");
        RawClient _ = connect(address)) {
      assertThat(server.exitCode()).isEqualTo(1);
      assertThat(server.err().all().getLast()).contains("the inherited socket " + address);
      assertThat(dir).isEmptyDirectory();
    }
  }

  @Test
  void aDescriptorThatIsNotASocketStopsTheStart() throws Exception {
    List<String> supervisor =
        List.of("sh", "-c", "LISTEN_FDS=1 LISTEN_PID=$$ exec \"$@\" 3</dev/null", "sh");
    try (GotoProcess server = GotoProcess.start(supervisor, dir, "-http=127.0.0.1:0")) {
      assertThat(server.exitCode()).isEqualTo(1);
      assertThat(server.err().all().getLast()).contains("descriptor 3 is not a listening");
    }
  }

  private GotoProcess activate(List<String> addresses, String... words) throws Exception {
    List<String> supervisor = new ArrayList<>(List.of("systemd-socket-activate"));
    addresses.forEach(address -> supervisor.add("--listen=" + address));
    GotoProcess server = GotoProcess.start(supervisor, dir, words);
    server.err().await(line -> line.contains("Listening on " + addresses.getLast()));
    return server;
  }

  private static int status(RawClient client, String path) throws IOException {
    try (client) {
      client.send(TestServer.request("GET", path));
      return client.read().status();
    }
  }

  private static RawClient connect(String address) throws IOException {
    int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
    return new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  /** Holds each port while it finds the next, so that they differ. */
  private static List<String> freeAddresses(int count) throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      List<String> all = count == 1 ? new ArrayList<>() : freeAddresses(count - 1);
      all.add("127.0.0.1:" + free.getLocalPort());
      return all;
    }
  }
}
