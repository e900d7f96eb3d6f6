package gotourl.http.redirect;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.KnownSecrets;
import gotourl.support.RecordedClicks;
import java.io.IOException;

/** A server whose links are set up through the API. JSON fields have single quotes. */
final class VisitedServer implements AutoCloseable {

  static final String TARGET = "https://a.example/secret";
  static final String HTML = "Accept: text/html";
  static final String PAST = "'validUntil': '2001-01-01T00:00:00Z'";

  final RecordedClicks clicks = new RecordedClicks();
  final TestServer server;
  final ApiClient api;

  VisitedServer(Setup setup) throws IOException {
    KnownSecrets secrets = new KnownSecrets();
    server = new TestServer(setup.clicks(clicks.rings()), secrets);
    api = new ApiClient(server, secrets.of(Scope.ADMIN));
  }

  Reply send(String method, String path, String fields) throws IOException {
    String body = fields.isEmpty() ? "" : "{" + fields.replace('\'', '"') + "}";
    return api.send(method, "/-/api/v1/" + path, body, "Content-Type: application/json");
  }

  /** Sends a request that must succeed. */
  Reply call(String method, String path, String fields) throws IOException {
    Reply reply = send(method, path, fields);
    assertThat(reply.status()).as(reply.response().body()).isLessThan(300);
    return reply;
  }

  void add(String code, String fields) throws IOException {
    String more = fields.isEmpty() ? "" : ", " + fields;
    call("POST", "links", "'shortCode': '%s', 'longUrl': '%s'%s".formatted(code, TARGET, more));
  }

  void setDomain(String fields) throws IOException {
    call("PATCH", "domains/DEFAULT", fields);
  }

  Response get(String path, String... headers) throws IOException {
    return server.get(path, headers);
  }

  Response submit(String path, String form, String... headers) throws IOException {
    return server.exchange(
        TestServer.post(path, "application/x-www-form-urlencoded", form, headers));
  }

  @Override
  public void close() {
    server.close();
  }
}
