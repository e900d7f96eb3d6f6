package gotourl.http.api.link;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.concurrent.Blocking;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.support.ForwardingStore;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an application can name its links by its own IDs. */
public class ApiExternalIdTest {

  private static final String IDS = "/-/api/v1/external-ids/";
  private static final String TAKEN = "external-id-taken";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));

  public ApiExternalIdTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  /** Returns a request for a link with the ID "c:1" and further fields in single quotes. */
  private static String link(String fields) {
    return ("{'longUrl': 'https://example.org/', 'externalId': 'c:1'" + fields + "}")
        .replace('\'', '"');
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ", 'shortCode': 'docs'",
        ", 'aliases': ['manual'], 'tags': ['a'], 'title': 'T'",
        ", 'codePrefix': 'x-'",
        ", 'password': 'open sesame'"
      })
  void creatingALinkAgainReturnsIt(String fields) throws IOException {
    Reply first = admin.post(link(fields));
    Reply again = admin.post(link(fields));

    assertThat(List.of(first.status(), again.status())).containsExactly(201, 200);
    assertThat(again.json()).isEqualTo(first.json());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ", 'password': 'another'",
        ", 'password': 'open sesame', 'title': 'T'",
        ", 'password': 'open sesame', 'shortCode': 'other'"
      })
  void aDifferentLinkIsRefusedEvenInADryRun(String fields) throws IOException {
    admin.post(link(", 'shortCode': 'docs', 'password': 'open sesame'"));

    Reply refused = admin.post(link(fields));

    assertThat(refused.problem()).isEqualTo(TAKEN);
    assertThat((String) refused.field("detail")).contains("/docs, which is a different link");
    assertThat((String) refused.field("shortUrl")).endsWith("/docs");
    assertThat(
            admin
                .send(
                    "POST", LINKS + "?dryRun=true", link(fields), "Content-Type: application/json")
                .problem())
        .isEqualTo(TAKEN);
  }

  @Test
  void aDryRunOfARetryReturnsTheStoredLink() throws IOException {
    Reply created = admin.post(link(""));

    Reply asked =
        admin.send("POST", LINKS + "?dryRun=true", link(""), "Content-Type: application/json");

    assertThat(asked.json()).isEqualTo(created.json());
  }

  @Test
  void aCallerWhoCannotSeeTheLinkLearnsOnlyThatTheIdIsTaken() throws IOException {
    admin.post(link(", 'shortCode': 'hidden'"));
    ApiClient creator = new ApiClient(server, secrets.of(Scope.CREATE));
    ApiClient limited =
        new ApiClient(server, secrets.ofTags(Set.of("a"), Scope.READ, Scope.CREATE, Scope.WRITE));

    for (Reply refused : List.of(creator.post(link("")), limited.post(link(", 'tags': ['a']")))) {
      assertThat(refused.problem()).isEqualTo(TAKEN);
      assertThat(refused.json().toString()).doesNotContain("hidden");
    }
    assertThat(limited.get(IDS + "c:1").json()).isEqualTo(limited.get(IDS + "c:2").json());
    assertThat(limited.delete(IDS + "c:1").status()).isEqualTo(404);
  }

  @Test
  void aKeyWithoutTheReadScopeCanRepeatItsOwnRequest() throws IOException {
    ApiClient creator = new ApiClient(server, secrets.of(Scope.CREATE));
    Reply first = creator.post(link(""));

    assertThat(creator.post(link("")).json()).isEqualTo(first.json());
  }

  @Test
  void theFirstRowWithAnIdCreatesItsLink() throws IOException {
    Reply reply = admin.postRows(String.join("\n", link(""), link(""), link(", 'note': 'N'")));

    assertThat(reply.rows()).extracting(row -> row.get("status")).containsExactly(201L, 200L, 409L);
    assertThat(reply.rows().get(1)).containsEntry("shortUrl", reply.rows().get(0).get("shortUrl"));
  }

  @ParameterizedTest
  @MethodSource("rowsThatDependOnEachOther")
  void aDryRunOfManyRowsAnswersLikeTheRequestAndSavesNothing(
      String route, String rows, List<Long> statuses) throws IOException {
    admin.post(link(", 'shortCode': 'a'"));
    admin.post("{\"longUrl\": \"https://example.org/\", \"shortCode\": \"b\"}");
    String json = rows.replace('\'', '"').replace("URL", "\"longUrl\": \"https://example.org/\"");
    Object before = admin.get(LINKS).json();

    List<Object> planned = statuses(route + "?dryRun=true", json);

    assertThat(admin.get(LINKS).json()).isEqualTo(before);
    assertThat(planned)
        .isEqualTo(
            statuses.stream()
                .map(it -> it >= 300 ? it : route.equals("links") ? 200L : 204L)
                .toList());
    assertThat(statuses(route, json)).isEqualTo(statuses);
  }

  static Stream<Arguments> rowsThatDependOnEachOther() {
    return Stream.of(
        Arguments.of(
            "links",
            """
            {URL, 'shortCode': 'x', 'aliases': ['y']}
            {URL, 'shortCode': 'x'}
            {URL, 'shortCode': 'y'}
            {URL, 'aliases': ['x']}
            {URL, 'externalId': 'c:2'}
            {URL, 'externalId': 'c:2'}
            {URL, 'externalId': 'c:2', 'title': 'Another'}
            """,
            List.of(201L, 409L, 409L, 409L, 201L, 200L, 409L)),
        Arguments.of(
            "changes",
            """
            {'shortCode': 'a', 'externalId': null}
            {'shortCode': 'b', 'externalId': 'c:1'}
            {'shortCode': 'a', 'externalId': 'c:1'}
            {'externalId': 'c:1', 'newShortCode': 'x'}
            {'shortCode': 'x', 'title': 'Renamed'}
            {'shortCode': 'a', 'aliases': ['x']}
            """,
            List.of(200L, 200L, 409L, 200L, 200L, 409L)));
  }

  private List<Object> statuses(String route, String rows) throws IOException {
    return admin
        .send("POST", "/-/api/v1/" + route, rows, "Content-Type: application/x-ndjson")
        .rows()
        .stream()
        .<Object>map(row -> row.get("status"))
        .toList();
  }

  @Test
  void aLinkIsReadUpdatedAndDeletedByItsId() throws IOException {
    String path = IDS + "order%2F7%20%C3%A9";
    admin.post(link(", 'shortCode': 'docs'").replace("c:1", "order/7 é"));

    assertThat(admin.patch(path, "{\"shortCode\": \"manual\"}").status()).isEqualTo(200);
    assertThat(admin.get(path).field("shortCode")).isEqualTo("manual");
    assertThat(admin.get(LINKS + "/docs").json()).containsEntry("externalId", null);
    assertThat(admin.delete(path).status()).isEqualTo(204);
    assertThat(admin.get(path).field("state")).isEqualTo("binned");
    assertThat(admin.delete(path + "?purge=true").status()).isEqualTo(204);
    assertThat(admin.get(path).status()).isEqualTo(404);
    assertThat(admin.get(LINKS + "/docs").status()).isEqualTo(404);
  }

  @Test
  void anEditCannotTakeAnIdOrGiveOneToAnAlias() throws IOException {
    admin.post(link(""));
    admin.post(link(", 'shortCode': 'b', 'aliases': ['alias']").replace("c:1", "c:2"));

    for (String path : List.of("/b", "/b?dryRun=true")) {
      assertThat(admin.patch(LINKS + path, "{\"externalId\": \"c:1\"}").problem()).isEqualTo(TAKEN);
    }
    assertThat(admin.patch(LINKS + "/alias", "{\"externalId\": \"c:3\"}").problem())
        .isEqualTo("moved");
  }

  @Test
  void restoringAVersionKeepsTheCurrentId() throws IOException {
    admin.post("{\"shortCode\": \"docs\", \"longUrl\": \"https://example.org/old\"}");
    admin.patch(LINKS + "/docs", link(""));

    assertThat(admin.send("POST", LINKS + "/docs/history/1/restore", "").json())
        .containsEntry("longUrl", "https://example.org/old")
        .containsEntry("externalId", "c:1");
  }

  @Test
  void anIdIsNeitherAShortCodeNorShownToVisitors() throws IOException {
    admin.post(link(", 'shortCode': 'docs'").replace("c:1", "cust42"));

    assertThat(admin.get(LINKS + "/cust42").status()).isEqualTo(404);
    assertThat(server.get("/cust42").status()).isEqualTo(404);
    assertThat(server.get("/docs+", "Accept: text/html").body())
        .contains("example.org")
        .doesNotContain("cust42");
  }

  @Test
  void valuesThatWouldNameOtherLinksAreRefused() throws IOException {
    assertThat(admin.post(link("").replace("c:1", "c:1 ")).errors())
        .containsExactly("externalId: must not begin or end with white space");
    assertThat(admin.get(LINKS + "?externalIdPrefix=").errors())
        .containsExactly("externalIdPrefix: must not be empty");
  }

  @Test
  void aRowOfChangesNamesItsLinkByIdAfterTheEarlierRows() throws IOException {
    admin.post(link(", 'shortCode': 'a'"));
    admin.post("{\"longUrl\": \"https://example.org/\", \"shortCode\": \"b\"}");
    String rows =
        """
        {"externalId": "c:1", "title": "First", "newShortCode": "a2"}
        {"shortCode": "a2", "externalId": null}
        {"externalId": "c:1", "title": "Nobody's"}
        {"shortCode": "b", "externalId": "c:1"}
        {"externalId": "c:1", "remove": "purge"}
        """;

    Reply reply =
        admin.send("POST", "/-/api/v1/changes", rows, "Content-Type: application/x-ndjson");

    assertThat(reply.rows())
        .map(row -> row.get("status"))
        .containsExactly(200L, 200L, 404L, 200L, 204L);
    assertThat(admin.get(ApiClient.LINKS + "/a2").field("title")).isEqualTo("First");
    assertThat(admin.get(ApiClient.LINKS + "/b").status()).isEqualTo(404);
  }

  @Test
  void aRepeatedRequestMayListItsAliasesInAnotherOrder() throws IOException {
    admin.post(link(", 'aliases': ['a', 'b']"));

    assertThat(admin.post(link(", 'aliases': ['b', 'a']")).status()).isEqualTo(200);
  }

  @Test
  void overlappingRequestsWithAnAliasAllGetTheSameLink() throws Exception {
    for (int round = 0; round < 10; round++) {
      String body = link(", 'aliases': ['a%d']".formatted(round)).replace("c:1", "c:" + round);
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        List<Reply> replies = new ArrayList<>();
        for (Future<Reply> each :
            threads.invokeAll(Collections.<Callable<Reply>>nCopies(4, () -> admin.post(body)))) {
          replies.add(each.get());
        }

        assertThat(replies).map(Reply::status).containsExactlyInAnyOrder(201, 200, 200, 200);
        assertThat(replies)
            .map(it -> it.field("shortCode"))
            .containsOnly(replies.getFirst().field("shortCode"));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ?purge=true |                          | state   |
                      |                          | state   | binned
                      | {"title": "New"}         | title   | New
                      | {"longUrl": "http://b/"} | longUrl | http://b/
          """)
  void aRequestByIdReachesALinkThatIsRenamedMeanwhile(
      @Nullable String query, @Nullable String body, String field, @Nullable String value)
      throws IOException {
    Queue<String> renames = new ConcurrentLinkedQueue<>();
    Setup setup =
        Setup.USUAL.around(engine ->
            new ForwardingStore(engine) {
              @Override
              public CompletionStage<Optional<Link>> find(ExternalId id) {
                Optional<Link> found = Blocking.await(engine.find(id));
                found
                    .filter(_ -> !renames.isEmpty())
                    .ifPresent(link ->
                        assertThat(
                                Blocking.await(
                                    engine.move(
                                        link.key(),
                                        link.version(),
                                        link.key().withCode(renames.remove()),
                                        link.content(),
                                        true)))
                            .isInstanceOf(LinkStore.Saved.class));
                return CompletableFuture.completedFuture(found);
              }
            });
    try (TestServer racing = new TestServer(setup, secrets)) {
      ApiClient client = new ApiClient(racing, secrets.of(Scope.ADMIN));
      client.post(link(", 'shortCode': 'old'"));
      renames.addAll(List.of("interim", "new"));

      Reply reply =
          body == null
              ? client.delete(IDS + "c:1" + Objects.toString(query, ""))
              : client.patch(IDS + "c:1", body);

      assertThat(reply.status()).isIn(200, 204);
      assertThat(client.get(ApiClient.LINKS + "/new").field(field)).isEqualTo(value);
    }
  }
}
