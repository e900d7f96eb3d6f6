package gotourl.cli.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Forwards the requests of {@code goto apply}, and can disturb those that save rows. */
final class FaultyProxy implements AutoCloseable {
  private final String target;
  private final HttpServer proxy;
  private final HttpClient client = HttpClient.newHttpClient();
  private final AtomicInteger rowsLeft = new AtomicInteger(Integer.MAX_VALUE);
  private final AtomicReference<Runnable> beforeSaving = new AtomicReference<>(() -> {});

  FaultyProxy(String target) throws IOException {
    this.target = target;
    proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/", this::forward);
    proxy.start();
  }

  String url() {
    return "http://127.0.0.1:" + proxy.getAddress().getPort();
  }

  /** Runs the action before the next request that saves, and drops all rows beyond the limit. */
  void disturb(int maxRows, Runnable action) {
    rowsLeft.set(maxRows);
    beforeSaving.set(action);
  }

  private void forward(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    if (exchange.getRequestURI().getPath().endsWith("/apply")) {
      beforeSaving.getAndSet(() -> {}).run();
      int allowed = rowsLeft.getAndAdd((int) -body.lines().count());
      if (allowed <= 0) {
        respond(exchange, 503, "text/plain", "unavailable".getBytes(UTF_8));
        return;
      }
      body = body.lines().limit(allowed).collect(joining("\n"));
    }
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(target + exchange.getRequestURI()))
            .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofString(body));
    Stream.of("Authorization", "Content-Type")
        .filter(exchange.getRequestHeaders()::containsKey)
        .forEach(name -> request.header(name, exchange.getRequestHeaders().getFirst(name)));
    HttpResponse<byte[]> reply =
        client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
    respond(
        exchange,
        reply.statusCode(),
        reply.headers().firstValue("Content-Type").orElse(""),
        reply.body());
  }

  static void respond(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    proxy.stop(0);
    client.close();
  }
}
