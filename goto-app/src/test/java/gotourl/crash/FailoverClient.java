package gotourl.crash;

import gotourl.access.ApiKey;
import gotourl.support.Eventually;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client for several servers that share their links. Like a load balancer, it sends a request to
 * the next server if its connection breaks. Not thread-safe.
 */
final class FailoverClient implements AutoCloseable {

  /** The response timeout, which is longer than the time that a server waits for Cassandra. */
  private static final int TIMEOUT_MILLIS = 20_000;

  private static final int CONNECT_MILLIS = 2_000;

  /**
   * A response.
   *
   * @param server the index of the server that responded
   * @param attempts the number of servers tried. If it is more than 1, a server that was tried
   *     earlier may also have executed the request.
   */
  record Answer(int server, int attempts, int status, Map<String, String> headers, String body) {

    String location() {
      return headers.getOrDefault("location", "");
    }
  }

  private final List<Server> servers;
  private final String secret;
  private int server;
  private @Nullable Socket socket;
  private @Nullable InputStream in;

  /** The address of a server, which gets a new port at each start. */
  static final class Server {

    private volatile @Nullable InetSocketAddress address;

    void setAddress(String hostAndPort) {
      int colon = hostAndPort.lastIndexOf(':');
      address =
          new InetSocketAddress(
              hostAndPort.substring(0, colon), Integer.parseInt(hostAndPort.substring(colon + 1)));
    }

    /**
     * Waits until the server has joined its cluster. If joining is slow, the server starts
     * listening earlier, in degraded mode. In that mode it cannot check API keys, and responds with
     * 503.
     */
    void awaitJoined() throws Exception {
      // The key is unknown but well-formed, so the server has to look it up in the cluster. A
      // malformed key would be rejected at once, even by a server that has not joined yet.
      String key = ApiKey.random(new Random(1)).reveal();
      try (FailoverClient client = new FailoverClient(List.of(this), 0, key)) {
        var _ =
            Eventually.await(
                () -> client.send("GET", "/-/api/v1/domains", "").status(),
                status -> status != 503);
      }
    }

    /** Marks the server as stopped. */
    void markStopped() {
      address = null;
    }
  }

  /**
   * Creates a client.
   *
   * @param first the index of the server to use until it fails
   * @param secret the API key for API requests
   */
  FailoverClient(List<Server> servers, int first, String secret) {
    this.servers = servers;
    this.server = first;
    this.secret = secret;
  }

  /** Sends a request. Throws if every server breaks the connection. */
  Answer send(String method, String path, String body, String... headers) throws IOException {
    StringBuilder request = new StringBuilder(method + " " + path + " HTTP/1.1");
    if (Stream.of(headers).noneMatch(header -> header.startsWith("Host:"))) {
      request.append("\r\nHost: localhost");
    }
    if (path.startsWith("/-/") && !secret.isEmpty()) {
      request.append("\r\n").append(authorization());
    }
    for (String header : headers) {
      request.append("\r\n").append(header);
    }
    if (!body.isEmpty()) {
      request.append("\r\nContent-Type: application/json\r\nContent-Length: ");
      request.append(body.getBytes(StandardCharsets.UTF_8).length);
    }
    byte[] bytes =
        request.append("\r\n\r\n").append(body).toString().getBytes(StandardCharsets.UTF_8);
    IOException failure = null;
    for (int attempt = 1; attempt <= servers.size(); attempt++) {
      try {
        return exchange(bytes, attempt, "HEAD".equals(method));
      } catch (IOException e) {
        close();
        server = (server + 1) % servers.size();
        failure = e;
      }
    }
    throw new IOException("no server has answered", failure);
  }

  /** Returns a client for the same servers that has another API key, or none if it is empty. */
  FailoverClient as(String otherSecret) {
    return new FailoverClient(servers, server, otherSecret);
  }

  String authorization() {
    return "Authorization: Bearer " + secret;
  }

  private Answer exchange(byte[] request, int attempt, boolean isHead) throws IOException {
    Socket connected = socket;
    InputStream answers = in;
    if (connected == null || answers == null) {
      InetSocketAddress address = servers.get(server).address;
      if (address == null) {
        throw new IOException("server " + server + " is gone");
      }
      connected = new Socket();
      socket = connected;
      connected.setTcpNoDelay(true);
      connected.setSoTimeout(TIMEOUT_MILLIS);
      connected.connect(address, CONNECT_MILLIS);
      answers = new BufferedInputStream(connected.getInputStream());
      in = answers;
    }
    connected.getOutputStream().write(request);
    int status = Integer.parseInt(line(answers).split(" ", 3)[1]);
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String line = line(answers); !line.isEmpty(); line = line(answers)) {
      int colon = line.indexOf(':');
      headers.put(line.substring(0, colon), line.substring(colon + 1).strip());
    }
    int length = isHead ? 0 : Integer.parseInt(headers.getOrDefault("content-length", "0"));
    byte[] body = answers.readNBytes(length);
    if (body.length < length) {
      throw new EOFException("the answer ends early");
    }
    return new Answer(server, attempt, status, headers, new String(body, StandardCharsets.UTF_8));
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the connection has ended");
      }
      if (next != '\r') {
        line.append((char) next);
      }
    }
    return line.toString();
  }

  /** Closes the connection. The next request opens a new one. */
  @Override
  public void close() throws IOException {
    if (socket != null) {
      socket.close();
    }
    socket = null;
    in = null;
  }
}
