package gotourl.http.api.link;

import static gotourl.http.fixture.ApiClient.LINKS;
import static gotourl.http.fixture.ApiClient.ROWS;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.AddOptions;
import gotourl.link.DeletedRow;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.support.ForwardingStore;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests editing and deleting many links in one request. */
public class BulkChangeTest {

  private static final String CHANGES = "/-/api/v1/changes";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);

  @BeforeEach
  void makeLinks() throws IOException {
    for (String code : new String[] {"a", "b", "c", "d"}) {
      client(Scope.ADMIN)
          .post("{\"longUrl\":\"https://example.org/\",\"shortCode\":\"" + code + "\"}");
    }
  }

  @AfterEach
  void close() {
    server.close();
  }

  private ApiClient client(Scope... scopes) throws IOException {
    return new ApiClient(server, secrets.of(scopes));
  }

  private static Reply change(ApiClient client, String rows) throws IOException {
    return client.send("POST", CHANGES, rows, "Content-Type: " + ROWS);
  }

  private static List<String> lines(Reply told) {
    assertThat(told.status()).isEqualTo(200);
    return told.response().body().lines().toList();
  }

  @Test
  void eachRowEditsOrRemovesItsLink() throws IOException {
    ApiClient admin = client(Scope.ADMIN);
    assertThat(
            lines(
                change(
                    admin,
                    """
                    {"shortCode":"a","title":"A"}
                    {"shortCode":"b","remove":"bin"}

                    {"shortCode":"c","remove":"release"}
                    {"shortCode":"d","domain":"DEFAULT","remove":"purge"}
                    """)))
        .containsExactly(
            "{\"row\":1,\"status\":200,\"shortCode\":\"a\",\"shortUrl\":\"http://goto.example/a\"}",
            "{\"row\":2,\"status\":204,\"shortCode\":\"b\"}",
            "{\"row\":4,\"status\":204,\"shortCode\":\"c\"}",
            "{\"row\":5,\"status\":204,\"shortCode\":\"d\"}");
    assertThat(admin.get(LINKS + "/a").field("title")).isEqualTo("A");
    assertThat(admin.get(LINKS + "/b").field("state")).isEqualTo("binned");
    assertThat(admin.get(LINKS + "/c").status()).isEqualTo(404);
    assertThat(admin.get(LINKS + "/d").status()).isEqualTo(404);
  }

  @Test
  void rowsForTheSameLinkAreAppliedInOrder() throws IOException {
    StringBuilder rows = new StringBuilder();
    for (int i = 1; i <= 50; i++) {
      rows.append("{\"shortCode\":\"a\",\"title\":\"").append(i).append("\"}\n");
    }
    assertThat(lines(change(client(Scope.ADMIN), rows.toString()))).hasSize(50);
    assertThat(client(Scope.ADMIN).get(LINKS + "/a").field("title")).isEqualTo("50");
  }

  @Test
  void rowsForAnAliasAndItsLinkAreAppliedInOrder() throws IOException {
    assumeTrue(server.store().isLocal(), "a cluster orders only the rows with the same code");
    StringBuilder rows = new StringBuilder();
    for (int i = 0; i < 20; i++) {
      String link =
          "{\"shortCode\":\"l%d\",\"longUrl\":\"https://example.org/\",\"aliases\":[\"x%1$d\"]}"
              .formatted(i);
      assertThat(client(Scope.ADMIN).post(link).status()).isEqualTo(201);
      rows.append("{\"shortCode\":\"x%d\",\"remove\":\"release\"}\n".formatted(i));
      rows.append("{\"shortCode\":\"l%d\",\"remove\":\"release\"}\n".formatted(i));
    }
    assertThat(lines(change(client(Scope.ADMIN), rows.toString())))
        .hasSize(40)
        .allMatch(result -> result.contains("\"status\":204"));
  }

  @Test
  void aRefusedRowDoesNotAffectOtherRows() throws IOException {
    List<String> told =
        lines(
            change(
                client(Scope.ADMIN),
                """
                {"title":"A"}
                {"shortCode":"none","title":"A"}
                {"shortCode":"a","colour":"red"}
                {"shortCode":"a","remove":"burn"}
                {"shortCode":"a","remove":"bin","title":"A"}
                {"shortCode":"a","domain":"none.example","title":"A"}
                {"shortCode":7}
                {"shortCode":"a","note":"B"}
                """));
    assertThat(told.stream().map(line -> line.replaceFirst(".*?\"status\":(\\d+).*", "$1")))
        .containsExactly("400", "404", "400", "400", "400", "404", "400", "200");
  }

  @Test
  void requiresTheWriteScopeAndShowsNoLinksWithoutRead() throws IOException {
    String row = "{\"shortCode\":\"a\",\"title\":\"A\"}";
    assertThat(change(client(Scope.READ), row).status()).isEqualTo(403);
    assertThat(change(client(Scope.CREATE), row).status()).isEqualTo(404);
    assertThat(lines(change(client(Scope.WRITE), row)))
        .containsExactly("{\"row\":1,\"status\":204,\"shortCode\":\"a\"}");
    assertThat(client(Scope.WRITE).send("GET", CHANGES, "").status()).isEqualTo(405);
  }

  @Test
  void aLinkThatIsEditedDuringItsDeletionIsStillDeleted() throws IOException {
    AtomicInteger deletions = new AtomicInteger();
    Setup anEditComesFirst =
        Setup.USUAL.around(store ->
            new ForwardingStore(store) {
              @Override
              public CompletionStage<Removed> remove(
                  LinkKey key, int version, List<DeletedRow> rows) {
                return deletions.getAndIncrement() == 0
                    ? replace(key, ANY_VERSION, LinkContent.to("https://example.org/edited"))
                        .thenCompose(_ -> super.remove(key, version, rows))
                    : super.remove(key, version, rows);
              }
            });
    try (TestServer racing = new TestServer(anEditComesFirst, secrets)) {
      ApiClient admin = new ApiClient(racing, secrets.of(Scope.ADMIN));
      assertThat(admin.post("{\"shortCode\":\"e\",\"longUrl\":\"https://example.org/\"}").status())
          .isEqualTo(201);

      assertThat(lines(change(admin, "{\"shortCode\":\"e\",\"remove\":\"release\"}")))
          .containsExactly("{\"row\":1,\"status\":204,\"shortCode\":\"e\"}");
      assertThat(admin.get(LINKS + "/e").status()).isEqualTo(404);
    }
  }

  @Test
  void rowsWaitForRoomInTheSaveQueue() throws IOException {
    Unsaved full = new Unsaved(Unsaved.Cause.QUEUE_FULL, Duration.ofSeconds(1));
    AtomicInteger saves = new AtomicInteger();
    Setup everyOtherSaveIsRefused =
        Setup.USUAL.around(store ->
            new ForwardingStore(store) {
              @Override
              public CompletionStage<Added> add(
                  LinkKey key, LinkContent content, AddOptions options) {
                return isFull() ? completedFuture(full) : super.add(key, content, options);
              }

              @Override
              public CompletionStage<Replaced> replace(
                  LinkKey key, int version, LinkContent content) {
                return isFull() ? completedFuture(full) : super.replace(key, version, content);
              }

              @Override
              public CompletionStage<Removed> remove(
                  LinkKey key, int version, List<DeletedRow> rows) {
                return isFull() ? completedFuture(full) : super.remove(key, version, rows);
              }

              private boolean isFull() {
                return saves.getAndIncrement() % 2 == 0;
              }
            });
    try (TestServer busy = new TestServer(everyOtherSaveIsRefused, secrets)) {
      ApiClient admin = new ApiClient(busy, secrets.of(Scope.ADMIN));
      String link = "{\"shortCode\":\"e\",\"longUrl\":\"https://example.org/\"}\n";
      assertThat(lines(admin.send("POST", LINKS, link, "Content-Type: " + ROWS)))
          .singleElement()
          .asString()
          .contains("\"status\":201");
      assertThat(
              lines(
                  change(
                      admin,
                      """
                      {"shortCode":"e","title":"E"}
                      {"shortCode":"e","remove":"bin"}
                      {"shortCode":"e","remove":"release"}
                      """)))
          .hasSize(3)
          .allMatch(result -> result.contains("\"status\":20"));
      assertThat(saves).hasValue(8);
    }
  }
}
