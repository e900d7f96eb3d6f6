package gotourl.aging;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.GotoProcess;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The server's successive processes, and the clock that they share. */
final class SimulatedServer implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 120_000;

  /** The ordinary log lines, and the warnings that the workload provokes. */
  private static final Pattern EXPECTED_LOG =
      Pattern.compile(
          " INFO |created a new replica|on the same device|restored \\d+ links"
              + "|webhook \\S+ (dropped|deliveries to|is paused)");

  private record Running(GotoProcess process, Socket control, Client client) {}

  private final Installation installation;
  private @Nullable Running running;
  private Instant now;

  SimulatedServer(Installation installation, Instant now) {
    this.installation = installation;
    this.now = now;
  }

  /** Starts a process after some downtime, and returns the CPU time of its start. */
  Duration start(Duration downtime) throws Exception {
    now = now.plus(downtime);
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      listener.setSoTimeout(TIMEOUT_MILLIS);
      GotoProcess process = installation.launch(listener.getLocalPort(), now);
      int port = URI.create("http://" + process.address()).getPort();
      process.out().await(line -> line.startsWith("Server listening at "));
      Duration cpu =
          ProcessHandle.of(process.pid())
              .flatMap(each -> each.info().totalCpuDuration())
              .orElseThrow();
      Socket control = listener.accept();
      control.setSoTimeout(TIMEOUT_MILLIS);
      String key = Files.readString(installation.data().resolve("admin-secret")).strip();
      running = new Running(process, control, new Client(port, key));
      tick();
      return cpu;
    }
  }

  Client client() {
    return running().client;
  }

  Instant now() {
    return now;
  }

  /** Sets the clock, and waits until the background loops have done the work that is due. */
  void advanceTo(Instant time) throws IOException {
    beginStep(time);
    var _ = receive();
  }

  /** Lets a second pass, in which the server saves its recent clicks. */
  void tick() throws IOException {
    advanceTo(now.plusSeconds(1));
  }

  Map<String, @Nullable Object> measure() throws IOException {
    send(TimeAgent.MEASURE);
    return Client.parse(receive());
  }

  void stop() throws Exception {
    client().disconnect();
    assertThat(running().process.signal("TERM").exitCode()).as("the exit code").isZero();
    close();
  }

  /** Sends SIGKILL at a random moment of the merges, cleanups and uploads that an hour causes. */
  void kill(Random random) throws IOException {
    beginStep(now.plus(Duration.ofHours(1)));
    LockSupport.parkNanos(random.nextLong(TimeUnit.MILLISECONDS.toNanos(30)));
    close();
  }

  private void beginStep(Instant time) throws IOException {
    assertThat(time).isAfterOrEqualTo(now);
    client().disconnect(); // The connection would time out.
    now = time;
    send(time.toString());
  }

  private void send(String command) throws IOException {
    new DataOutputStream(running().control.getOutputStream()).writeUTF(command);
  }

  private String receive() throws IOException {
    return new DataInputStream(running().control.getInputStream()).readUTF();
  }

  private Running running() {
    return Objects.requireNonNull(running, "the server is not running");
  }

  /** Kills the process, and fails if it has logged a problem. */
  @Override
  public void close() throws IOException {
    Running ended = running;
    running = null;
    if (ended != null) {
      ended.process.close();
      ended.control.close();
      ended.client.disconnect();
      assertThat(ended.process.err().all().stream().filter(EXPECTED_LOG.asPredicate().negate()))
          .as("problems in the log")
          .isEmpty();
    }
  }
}
