package gotourl.http.click;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.click.Click;
import gotourl.http.Http2Internals;
import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.handler.ApiHandler;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.support.Eventually;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the live stream of click totals. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
class LiveClicksTest {

  private static final String LIVE = "/-/api/v1/stats/live";

  private final KnownSecrets secrets = new KnownSecrets();
  private final String secret = secrets.of(Scope.READ);
  private final TestServer server = new TestServer(Setup.USUAL, secrets);

  @AfterEach
  void close() {
    server.close();
  }

  private Link link(String code) {
    return ((Saved) server.store().add(server.key(code), "http://a/").toCompletableFuture().join())
        .link();
  }

  private void click(Link link) {
    server.clicks().add(Click.withoutDetails(link.number(), Instant.now()));
  }

  private RawClient follow(String query) throws IOException {
    RawClient client = server.connect();
    client.send(TestServer.request("GET", LIVE + query, "Authorization: Bearer " + secret));
    Response head = client.readHead();
    assertThat(head.status()).isEqualTo(200);
    assertThat(head.one("Content-Type")).isEqualTo("text/event-stream");
    assertThat(head.one("Cache-Control")).isEqualTo("no-store");
    assertThat(next(client)).isEqualTo("retry: 1000\n\n");
    return client;
  }

  private static String next(RawClient client) throws IOException {
    return new String(client.chunk(), UTF_8);
  }

  @Test
  @Tag("slow")
  void anEventHasTheTotalsWheneverTheyHaveChanged() throws IOException {
    Link docs = link("docs");
    Link menu = link("menu");
    click(menu);
    try (RawClient all = follow("");
        RawClient one = follow("?code=docs")) {
      assertThat(next(all)).isEqualTo("data: {\"total\":1,\"bots\":0}\n\n");
      assertThat(next(one)).isEqualTo("data: {\"total\":0,\"bots\":0}\n\n");
      click(menu);
      assertThat(next(all)).isEqualTo("data: {\"total\":2,\"bots\":0}\n\n");
      click(docs);
      assertThat(next(all)).isEqualTo("data: {\"total\":3,\"bots\":0}\n\n");
      assertThat(next(one)).as("nothing of menu").isEqualTo("data: {\"total\":1,\"bots\":0}\n\n");
    }
  }

  @Test
  @Tag("slow")
  void aLinkThatJoinsTheSelectionIsCounted() throws IOException {
    Link docs = link("docs");
    click(docs);
    try (RawClient client = follow("?tag=sale")) {
      assertThat(next(client)).contains("\"total\":0");

      LinkContent tagged =
          docs.content()
              .withMetadata(
                  LinkMetadata.EMPTY.withTags(Tags.of(List.of(TagName.ofStored("sale")))));
      server
          .store()
          .replace(docs.key(), LinkStore.ANY_VERSION, tagged)
          .toCompletableFuture()
          .join();

      assertThat(next(client)).contains("\"total\":1");
    }
  }

  @Test
  @Tag("slow")
  void shutdownEndsTheStreamCleanly() throws IOException {
    try (RawClient client = follow("")) {
      next(client);
      server.server().drain(Duration.ofSeconds(60));
      assertThat(next(client)).as("the last chunk").isEmpty();
      assertThat(client.readToEnd()).isEmpty();
    }
  }

  @Test
  void streamsOverTheLimitAreRefusedUntilOneCloses() throws IOException {
    List<FrameClient> clients = new ArrayList<>();
    int first = 0;
    int each = Http2Internals.MAX_STREAMS - 1;
    for (int left = ApiHandler.MAX_LIVE; left > 0; left -= each) {
      FrameClient client = FrameClient.connect(server.address());
      clients.add(client);
      for (int i = Math.min(left, each); i > 0; i--) {
        first = client.request("GET", LIVE, "authorization", "Bearer " + secret);
        assertThat(client.head(first).status()).isEqualTo(200);
      }
    }
    try (FrameClient late = FrameClient.connect(server.address())) {
      assertThat(status(late)).isEqualTo(503);
      int ofAdmin = late.request("GET", LIVE, "authorization", "Bearer " + secrets.of(Scope.ADMIN));
      assertThat(late.head(ofAdmin).status()).isEqualTo(200);
      late.send(FrameClient.RST_STREAM, 0, ofAdmin, FrameClient.number(8));
      clients.getLast().send(FrameClient.RST_STREAM, 0, first, FrameClient.number(8));
      int status = Eventually.await(() -> status(late), next -> next != 503);
      assertThat(status).isEqualTo(200);
    }
    for (FrameClient client : clients) {
      client.close();
    }
  }

  private int status(FrameClient client) throws IOException {
    return client.head(client.request("GET", LIVE, "authorization", "Bearer " + secret)).status();
  }
}
