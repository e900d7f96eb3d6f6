package gotourl.http.api;

import static gotourl.support.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.BrokenLinks.Broken;
import gotourl.link.BrokenLinks.Reason;
import gotourl.link.Link;
import gotourl.support.JsonSchema;
import gotourl.support.JsonTree;
import gotourl.support.KnownSecrets;
import gotourl.support.RandomClicks;
import gotourl.transfer.ImportEvent;
import gotourl.transfer.JobSummary;
import gotourl.transfer.model.Report;
import gotourl.webhook.WebhookEventType;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks the events that a webhook receives against their schemas in the OpenAPI document. */
class EventSchemasTest {

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));
  private final JsonSchema document = new JsonSchema(admin.file().root());

  EventSchemasTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void everyTypeOfEventMatchesItsSchema() throws Exception {
    List<String> types =
        WebhookEventType.SUBSCRIBABLE.stream().map(WebhookEventType::label).toList();
    Reply webhook =
        send(
            "POST",
            "webhooks",
            "{'url': 'https://a.example/', 'events': ['%s']}"
                .formatted(String.join("', '", types)));

    send("POST", "webhooks/" + webhook.field("id") + "/test", "");
    changeLinks();
    markAndClickLink();
    importAndUndo();

    List<Map<String, @Nullable Object>> events = await(this::received, all -> all.size() >= 12);
    assertThat(events.stream().map(event -> event.get("type")).distinct())
        .hasSameSizeAs(WebhookEventType.values());
    Map<String, @Nullable Object> schemas =
        document.at("components/schemas/WebhookEvent/discriminator/mapping");
    for (Map<String, @Nullable Object> event : events) {
      String schema = String.valueOf(schemas.get(String.valueOf(event.get("type"))));
      assertThat(document.faults(document.at(schema), event)).isEmpty();
      assertThat(document.faults(document.at("components/schemas/WebhookEvent"), event)).isEmpty();
    }
  }

  /** Causes six events. */
  private void changeLinks() throws IOException {
    send("POST", "domains", "{'name': 'b.example'}");
    send("POST", "links", "{'shortCode': 'plain', 'longUrl': 'https://example.org/'}");
    send(
        "POST",
        "links",
        """
        {'shortCode': 'full', 'longUrl': 'https://example.org/', 'title': 'A', 'tags': ['a'],
         'validUntil': '2099-01-01T00:00:00Z', 'maxVisits': 3, 'redirectStatus': 307,
         'owner': 'group:sales', 'expiredUrl': 'https://example.org/over'}
        """);
    send("PATCH", "links/full", "{'title': null, 'note': 'B', 'validUntil': null}");
    send("PATCH", "links/full", "{'newDomain': 'b.example'}");
    send("DELETE", "links/full?domain=b.example", "");
    send("DELETE", "links/full?domain=b.example&purge=true", "");
  }

  /** Causes two events. */
  private void markAndClickLink() {
    Link link = server.store().find(server.key("plain")).toCompletableFuture().join().orElseThrow();
    Instant now = Instant.now();
    server.webhooks().linkBroken(link, new Broken(now, now, Reason.DNS, 0));
    Random random = new Random(1);
    server.receivers.clickObserver.accept(
        Stream.generate(() -> RandomClicks.of(random, link.number(), now, 5)).limit(20).toList());
  }

  /** Causes at least three events. */
  private void importAndUndo() throws IOException {
    Map<String, @Nullable Object> crashed =
        ImportEvent.offline(JobSummary.State.BROKEN_OFF, Report.NONE);
    server.webhooks().beginImport(crashed).finish(crashed);
    admin.send(
        "POST",
        "/-/api/v1/import",
        "code,url\nold,https://example.org/\n",
        "Content-Type: text/csv");
    send("POST", "jobs/1/undo", "");
  }

  private List<Map<String, @Nullable Object>> received() {
    return server.receivers.requests.stream().map(each -> JsonTree.object(each.body())).toList();
  }

  private Reply send(String method, String path, String body) throws IOException {
    Reply reply =
        admin.send(
            method, "/-/api/v1/" + path, body.replace('\'', '"'), "Content-Type: application/json");
    assertThat(reply.status()).as(reply.response().body()).isLessThan(300);
    return reply;
  }
}
