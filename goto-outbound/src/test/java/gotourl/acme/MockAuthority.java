package gotourl.acme;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import gotourl.crypto.PemBlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.toolbox.JSON;

/**
 * A mock ACME certificate authority on loopback that fails on demand. It checks no signatures or
 * challenges.
 */
final class MockAuthority implements AutoCloseable {

  enum Endpoint {
    DIRECTORY,
    NONCE,
    ACCOUNT,
    NEW_ORDER,
    ORDER,
    AUTHORIZATION,
    CHALLENGE,
    FINALIZE,
    CERTIFICATE,
    RENEWAL_INFO
  }

  /**
   * An error response.
   *
   * @param type the ACME problem type; {@code null} for an HTML page
   */
  record Fault(int status, @Nullable String type, String detail) {
    static final Fault INTERNAL = new Fault(503, "serverInternal", "try again");
    static final Fault PAGE = new Fault(503, null, "<h1>Maintenance</h1>");
  }

  /** The state of an order, which tests may change. */
  static final class Order {
    final JSON request;
    volatile String status = "pending";
    volatile Instant expires = Instant.now().plus(Duration.ofDays(7));
    volatile @Nullable PublicKey key;

    Order(JSON request) {
      this.request = request;
    }

    String authorizationStatus() {
      return status.equals("pending") || status.equals("invalid") ? status : "valid";
    }

    String name() {
      return request.get("identifiers").asArray().get(0).asObject().get("value").asString();
    }
  }

  final List<Endpoint> requests = new CopyOnWriteArrayList<>();
  final List<Order> orders = new CopyOnWriteArrayList<>();

  /** Errors that are sent once, instead of processing the request. */
  final Map<Endpoint, Fault> faults = new ConcurrentHashMap<>();

  /** Errors that are sent once, after the request has taken effect. */
  final Map<Endpoint, Fault> lateFaults = new ConcurrentHashMap<>();

  /** Errors that are sent for every request, until the test removes them. */
  final Map<Endpoint, Fault> lastingFaults = new ConcurrentHashMap<>();

  /** Values that are sent once, as the Retry-After header of the endpoint's next response. */
  final Map<Endpoint, String> retryAfter = new ConcurrentHashMap<>();

  volatile String statusAfterChallenge = "ready";
  volatile String statusAfterFinalize = "valid";
  volatile int account = 1;

  private final InstantSource clock;
  private final HttpServer server;

  MockAuthority(InstantSource clock) {
    this.clock = clock;
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::handle);
    server.start();
  }

  URI directory() {
    return URI.create(url(Endpoint.DIRECTORY, 0));
  }

  long count(Endpoint endpoint) {
    return requests.stream().filter(endpoint::equals).count();
  }

  private String url(Endpoint endpoint, int id) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + endpoint + "/" + id;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String[] path = exchange.getRequestURI().getPath().split("/", -1);
      Endpoint endpoint = Endpoint.valueOf(path[1]);
      requests.add(endpoint);
      String wait = retryAfter.remove(endpoint);
      if (wait != null) {
        exchange.getResponseHeaders().set("Retry-After", wait);
      }
      if (endpoint != Endpoint.DIRECTORY) {
        exchange.getResponseHeaders().set("Replay-Nonce", "bm9uY2U");
      }
      Fault fault = lastingFaults.getOrDefault(endpoint, faults.remove(endpoint));
      if (fault == null) {
        String body = process(exchange, endpoint, Integer.parseInt(path[2]));
        fault = body == null ? new Fault(404, null, "") : lateFaults.remove(endpoint);
        if (fault == null && body != null) {
          boolean isPem = endpoint == Endpoint.CERTIFICATE;
          send(exchange, 200, isPem ? "pem-certificate-chain" : "json", body);
        }
      }
      if (fault != null && fault.type() == null) {
        send(exchange, fault.status(), "xhtml+xml", fault.detail());
      } else if (fault != null) {
        send(exchange, fault.status(), "problem+json", problem(fault));
      }
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  /** Returns the response body, or {@code null} if the order is unknown. */
  private @Nullable String process(HttpExchange exchange, Endpoint endpoint, int id)
      throws IOException, GeneralSecurityException {
    return switch (endpoint) {
      case DIRECTORY ->
          """
          {"newNonce": "%s", "newAccount": "%s", "newOrder": "%s", "renewalInfo": "%s",
           "meta": {"profiles": {"classic": "", "shortlived": ""}}}\
          """
              .formatted(
                  url(Endpoint.NONCE, 0),
                  url(Endpoint.ACCOUNT, 0),
                  url(Endpoint.NEW_ORDER, 0),
                  url(Endpoint.RENEWAL_INFO, 0));
      case NONCE -> "";
      case ACCOUNT -> {
        exchange.getResponseHeaders().set("Location", url(Endpoint.ACCOUNT, account));
        yield "{\"status\": \"valid\"}";
      }
      case NEW_ORDER -> {
        orders.add(new Order(payload(exchange)));
        exchange.getResponseHeaders().set("Location", url(Endpoint.ORDER, orders.size() - 1));
        yield order(orders.size() - 1);
      }
      case RENEWAL_INFO ->
          """
          {"suggestedWindow": {"start": "2999-01-01T00:00:00Z", "end": "2999-01-02T00:00:00Z"}}\
          """;
      default -> orders.get(id).status.equals("gone") ? null : processOrder(exchange, endpoint, id);
    };
  }

  private String processOrder(HttpExchange exchange, Endpoint endpoint, int id)
      throws IOException, GeneralSecurityException {
    Order order = orders.get(id);
    return switch (endpoint) {
      case AUTHORIZATION ->
          "{\"status\": \"%s\", \"challenges\": [%s]}"
              .formatted(order.authorizationStatus(), challenge(id));
      case CHALLENGE -> {
        order.status = statusAfterChallenge;
        yield challenge(id);
      }
      case FINALIZE -> {
        byte[] csr = payload(exchange).get("csr").asBinary();
        byte[] key = new PKCS10CertificationRequest(csr).getSubjectPublicKeyInfo().getEncoded();
        order.key = KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(key));
        order.status = statusAfterFinalize;
        yield order(id);
      }
      case CERTIFICATE -> {
        Instant now = clock.instant();
        PublicKey key = Objects.requireNonNull(order.key);
        yield PemBlock.encode(
            PemBlock.CERTIFICATE,
            TestCertificates.of(order.name(), key, now, now.plus(Duration.ofDays(90)))
                .getEncoded());
      }
      default -> order(id);
    };
  }

  private String order(int id) {
    return """
    {"status": "%s", "expires": "%s", "authorizations": ["%s"], "finalize": "%s",
     "certificate": "%s"}\
    """
        .formatted(
            orders.get(id).status,
            orders.get(id).expires,
            url(Endpoint.AUTHORIZATION, id),
            url(Endpoint.FINALIZE, id),
            url(Endpoint.CERTIFICATE, id));
  }

  /**
   * Returns the JSON of a challenge. Like Let's Encrypt, this mock reports the challenge as pending
   * until it has succeeded or failed.
   */
  private String challenge(int id) {
    String status = orders.get(id).authorizationStatus();
    Fault failure = new Fault(400, "dns", "no such host");
    return """
    {"type": "http-01", "url": "%s", "token": "token%d", "status": "%s"%s}\
    """
        .formatted(
            url(Endpoint.CHALLENGE, id),
            id,
            status,
            status.equals("invalid") ? ", \"error\": " + problem(failure) : "");
  }

  private static String problem(Fault fault) {
    return "{\"type\": \"urn:ietf:params:acme:error:%s\", \"detail\": \"%s\"}"
        .formatted(fault.type(), fault.detail().replace("\"", "\\\""));
  }

  private static JSON payload(HttpExchange exchange) throws IOException {
    String payload = JSON.parse(exchange.getRequestBody()).get("payload").asString();
    return JSON.parse(new String(Base64.getUrlDecoder().decode(payload), UTF_8));
  }

  private static void send(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    byte[] bytes = exchange.getRequestMethod().equals("HEAD") ? new byte[0] : body.getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/" + type);
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
