package gotourl.aging;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An HTTP connection to one process, which is opened when it is needed. */
final class Client {
  private final InetSocketAddress address;
  private final String key;
  private @Nullable RawClient connection;

  Client(int port, String key) {
    this.address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
    this.key = key;
  }

  static Map<String, @Nullable Object> parse(String json) {
    return JsonReader.object(json).orElseThrow(() -> new AssertionError("not JSON: " + json));
  }

  Map<String, @Nullable Object> get(String path) throws IOException {
    return parse(call("GET", path));
  }

  String call(String method, String path) throws IOException {
    return call(method, path, "application/json", "");
  }

  String call(String method, String path, Map<String, ?> body) throws IOException {
    return call(method, path, "application/json", JsonTree.write(body));
  }

  /** Sends an API request that must succeed, and returns the response's body. */
  String call(String method, String path, String type, String body) throws IOException {
    String headers =
        "Authorization: Bearer %s\r\nContent-Type: %s\r\nContent-Length: %d\r\nIdempotency-Key: %s"
            .formatted(key, type, body.length(), UUID.randomUUID());
    connection().send(head(method, "-/api/v1/" + path, headers) + body);
    RawClient.Response response = connection().read();
    assertThat(response.status())
        .as("%s %s: %s", method, path, response.body())
        .isBetween(200, 204);
    if (response.one("Connection").equals("close")) {
      disconnect();
    }
    return response.body();
  }

  record Visit(String code, String userAgent, String referrer) {}

  /** Sends all visits at once, and returns their responses. */
  List<RawClient.Response> visit(List<Visit> visits) throws IOException {
    StringBuilder requests = new StringBuilder();
    for (Visit visit : visits) {
      requests.append(
          head(
              "GET",
              visit.code,
              "User-Agent: "
                  + visit.userAgent
                  + "\r\nAccept-Language: de\r\nReferer: "
                  + visit.referrer));
    }
    connection().send(requests.toString());
    List<RawClient.Response> responses = new ArrayList<>();
    while (responses.size() < visits.size()) {
      responses.add(connection().read());
    }
    return responses;
  }

  private static String head(String method, String path, String headers) {
    return method
        + " /"
        + path
        + " HTTP/1.1\r\nHost: "
        + Installation.HOST
        + "\r\n"
        + headers
        + "\r\n\r\n";
  }

  private RawClient connection() throws IOException {
    if (connection == null) {
      connection = new RawClient(address);
    }
    return connection;
  }

  void disconnect() throws IOException {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
