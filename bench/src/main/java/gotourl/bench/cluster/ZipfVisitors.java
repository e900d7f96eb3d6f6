package gotourl.bench.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/**
 * Clicks on links at a fixed rate and in a fixed order. The popularity of the links follows Zipf's
 * law with the exponent 1, and link 0 is the most popular one.
 */
final class ZipfVisitors {

  private static final int CONNECTIONS = 64;

  private record Visit(int link, int address, long dueNanos) {

    byte[] request() {
      return """
      GET /%s HTTP/1.1\r
      Host: localhost\r
      X-Forwarded-For: 198.18.%d.%d\r
      User-Agent: Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0\r
      Accept-Language: en\r
      \r
      """
          .formatted(code(link), address >> 8, address & 0xff)
          .getBytes(US_ASCII);
    }
  }

  private final URI server;
  private final int rate;

  /** The total weight of the links up to each one. */
  private final double[] weights;

  private final Random random = new Random(1);
  private final long begin = System.nanoTime();
  private final AtomicLong clicks = new AtomicLong();
  private final AtomicLongArray byLink;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> connections = new ArrayList<>();
  private long started;
  private volatile boolean isStopped;

  ZipfVisitors(URI server, int links, int rate) {
    this.server = server;
    this.rate = rate;
    this.byLink = new AtomicLongArray(links);
    this.weights = new double[links];
    Arrays.setAll(weights, link -> 1.0 / (link + 1));
    Arrays.parallelPrefix(weights, Double::sum);
  }

  static String code(int link) {
    return "z" + Integer.toString(link, Character.MAX_RADIX);
  }

  void start() {
    for (int i = 0; i < CONNECTIONS; i++) {
      connections.add(
          threads.submit(() -> {
            visit();
            return null;
          }));
    }
  }

  private synchronized Visit next() {
    int found = Arrays.binarySearch(weights, random.nextDouble(weights[weights.length - 1]));
    return new Visit(
        found < 0 ? -found - 1 : found,
        random.nextInt(1 << 16),
        begin + started++ * 1_000_000_000L / rate);
  }

  private void visit() throws IOException {
    try (Socket socket = new Socket(server.getHost(), server.getPort())) {
      BufferedReader in =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      while (!isStopped) {
        Visit visit = next();
        LockSupport.parkNanos(visit.dueNanos - System.nanoTime());
        socket.getOutputStream().write(visit.request());
        String line = in.readLine();
        if (line == null || !line.startsWith("HTTP/1.1 302")) {
          throw new IOException(
              "expected a redirect for " + code(visit.link) + ", but got " + line);
        }
        while (line != null && !line.isEmpty()) {
          line = in.readLine();
        }
        byLink.incrementAndGet(visit.link);
        clicks.incrementAndGet();
      }
    }
  }

  long clicks() {
    return clicks.get();
  }

  long clicks(int link) {
    return byLink.get(link);
  }

  /** Waits for the requests in progress, and throws if any request has failed. */
  void stop() {
    isStopped = true;
    threads.close();
    for (Future<?> connection : connections) {
      if (connection.state() == Future.State.FAILED) {
        throw new IllegalStateException("a click failed", connection.exceptionNow());
      }
    }
  }
}
