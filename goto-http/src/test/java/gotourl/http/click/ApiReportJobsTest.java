package gotourl.http.click;

import static gotourl.http.fixture.TestTeam.column;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.access.Scope;
import gotourl.click.Click;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.click.QueryBudget.QueryTooLargeException;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.json.JsonTree;
import gotourl.link.UnreachableException;
import gotourl.support.Eventually;
import gotourl.support.KnownSecrets;
import gotourl.transfer.JobSummary.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code stats/job} and {@code clicks/job}. */
class ApiReportJobsTest {

  private static final String API = "/-/api/v1/";
  private static final String STATS = API + "stats/job";
  private static final String FIRST_JOB = API + "jobs/1";
  private static final String CAMPAIGN = "grüße-日本語-🎉";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));
  private final ApiClient shop = new ApiClient(server, secrets.ofTags(Set.of("shop"), Scope.READ));

  ApiReportJobsTest() throws IOException {
    create("shop", 3);
    create("hidden", 5);
  }

  @AfterEach
  void close() {
    server.jobs().cancelAll();
    server.close();
  }

  private void create(String code, int clicks) throws IOException {
    admin.post(
        JsonTree.write(
            Map.of("longUrl", "https://example.org/", "shortCode", code, "tags", List.of(code))));
    long number =
        server.store().find(server.key(code)).toCompletableFuture().join().orElseThrow().number();
    for (int i = 0; i < clicks; i++) {
      Instant time = Instant.parse("2025-12-02T12:00:00Z").plusSeconds(i);
      server
          .clicks()
          .add(Click.at(number, time).campaign(new Click.Campaign("", "", CAMPAIGN)).build());
    }
  }

  private RawClient open() throws IOException {
    RawClient client = server.connect();
    client.send(TestServer.request("GET", STATS, "Authorization: Bearer " + shop.secret()));
    assertThat(client.readHead().one("Location")).isEqualTo(FIRST_JOB);
    return client;
  }

  private RawClient openEndless() throws IOException {
    AtomicBoolean isReading = new AtomicBoolean();
    server
        .clicks()
        .beforeQuery(budget -> {
          isReading.set(true);
          while (true) {
            budget.advance(0);
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
          }
        });
    RawClient client = open();
    Eventually.until("the report reads clicks", isReading::get);
    server.clicks().beforeQuery(_ -> {});
    return client;
  }

  /** Returns the first part of the response that is not progress. */
  private static String outcome(RawClient client) throws IOException {
    while (true) {
      String part = new String(client.chunk(), UTF_8);
      if (part.isEmpty() || !part.lines().allMatch(line -> line.startsWith("{\"progress\""))) {
        return part;
      }
    }
  }

  private void assertEndsAndFreesItsSlot(State state) throws IOException {
    assertThat(
            Eventually.await(
                () -> server.jobs().find(1).orElseThrow().state(), now -> now != State.RUNNING))
        .isEqualTo(state);
    server.clicks().beforeQuery(_ -> {});
    assertThat(admin.get(STATS).rows().getLast()).containsOnlyKeys("statistics");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "stats | statistics | by=link,tag,utmCampaign",
        "stats | statistics | tag=hidden&interval=month",
        "stats | statistics | code=shop&country=DE",
        "clicks | page | limit=2",
        "clicks | page | tag=hidden"
      })
  void theResultEqualsThatOfThePlainRoute(String route, String member, String options)
      throws IOException {
    String query = "?from=2025-12-01&to=2025-12-31&" + options;
    for (ApiClient caller : List.of(admin, shop)) {
      var lines = caller.get(API + route + "/job" + query).rows();
      assertThat(lines.getFirst()).containsOnlyKeys("progress");
      assertThat(lines.getLast()).isEqualTo(Map.of(member, caller.get(API + route + query).json()));
    }
  }

  @ParameterizedTest
  @CsvSource({"csv,text/csv", "ndjson,application/x-ndjson"})
  void thePartsOfAFileAddUpToTheDownload(String format, String type) throws IOException {
    create("busy", 1_000);
    var lines = admin.get(API + "clicks/job?zone=Asia/Tokyo&format=" + format).rows();
    assertThat(lines).filteredOn(line -> line.containsKey("text")).hasSizeGreaterThan(2);
    assertThat(lines.getLast()).isEqualTo(Map.of("complete", true));
    assertThat(
            lines.stream().map(line -> JsonTree.text(line, "text")).collect(Collectors.joining()))
        .contains("grüße-日本語")
        .isEqualTo(admin.get(API + "clicks?zone=Asia/Tokyo", "Accept: " + type).response().body());
  }

  @ParameterizedTest
  @CsvSource({
    "GET,stats/job?by=nothing,400",
    "GET,stats/job?code=hidden,404",
    "GET,stats/job?orphans=true,403",
    "GET,clicks/job?from=2026-01-02&to=2026-01-01,422",
    "GET,clicks/job?format=parquet,400",
    "GET,clicks/job?format=csv&limit=1,400",
    "HEAD,stats/job,200"
  })
  void anInvalidOrHeadRequestStartsNoJob(String method, String path, int status)
      throws IOException {
    assertThat(shop.send(method, API + path, "").status()).isEqualTo(status);
    assertThat(server.jobs().all()).isEmpty();
  }

  @Test
  void theNextReportCanStartAsSoonAsTheResultArrives() throws IOException {
    try (RawClient client = open()) {
      assertThat(outcome(client)).contains("statistics");
      assertThat(server.jobs().find(1).orElseThrow().state()).isEqualTo(State.DONE);
    }
  }

  @Test
  void aSecondReportIsRefusedUntilTheFirstIsCancelled() throws IOException {
    try (RawClient client = openEndless()) {
      Reply second = admin.get(API + "clicks/job");
      assertThat(second.problem()).isEqualTo("busy");
      assertThat(second.header("Retry-After")).isEqualTo("2");
      assertThat(admin.get(API + "export").status()).isEqualTo(200);

      assertThat(shop.delete(FIRST_JOB).status()).isEqualTo(202);
      assertThat(outcome(client)).contains("{\"problem\"", "cancelled");
    }
    assertEndsAndFreesItsSlot(State.CANCELLED);
  }

  @Test
  void disconnectingCancelsAReport() throws IOException {
    openEndless().close();
    assertEndsAndFreesItsSlot(State.CANCELLED);
  }

  @Test
  void losingAccessCancelsAReport() throws IOException {
    try (var _ = openEndless()) {
      secrets.revoke(shop.secret());
      assertEndsAndFreesItsSlot(State.CANCELLED);
    }
  }

  @Test
  void aShutdownCancelsAReport() throws IOException {
    try (RawClient client = openEndless()) {
      server.jobs().cancelAll();
      assertThat(outcome(client)).contains("{\"problem\"", "cancelled");
    }
    assertThat(admin.get(STATS).response().body()).contains("shutting down");
  }

  @ParameterizedTest
  @ValueSource(ints = {422, 501, 503})
  void anExpectedFailureIsTheLastLine(int status) throws IOException {
    server
        .clicks()
        .beforeQuery(_ -> {
          throw switch (status) {
            case 422 -> new QueryTooLargeException("visitors");
            case 501 -> new UnsupportedQueryException("There are too many tags.");
            default -> new UnreachableException("no quorum", Duration.ofSeconds(1));
          };
        });
    assertThat(admin.get(STATS).rows().getLast())
        .extracting("problem.status")
        .isEqualTo((long) status);
    assertEndsAndFreesItsSlot(State.FAILED);
  }

  @Test
  void aReadErrorAbortsTheResponseAndIsNotACancellation() throws IOException {
    server
        .clicks()
        .beforeQuery(_ -> {
          throw new UncheckedIOException(new IOException("bad sector"));
        });
    assertThatThrownBy(() -> admin.get(STATS)).isInstanceOf(IOException.class);
    assertEndsAndFreesItsSlot(State.FAILED);
  }

  @Test
  void reportsAreListedOnlyForTheirAuthorsAndAdmins() throws IOException {
    ApiClient writer = new ApiClient(server, secrets.of(Scope.READ, Scope.WRITE));
    shop.get(STATS);
    writer.get(STATS);
    assertThat(column(admin.get(API + "jobs"), "jobs", "id")).containsExactly("2", "1");
    assertThat(column(writer.get(API + "jobs"), "jobs", "id")).containsExactly("2");
    assertThat(column(shop.get(API + "jobs"), "jobs", "id")).containsExactly("1");
    assertThat(shop.get(FIRST_JOB).json()).containsEntry("kind", "report");
    assertThat(writer.get(FIRST_JOB).status()).isEqualTo(404);
    assertThat(writer.delete(FIRST_JOB).status()).isEqualTo(404);
  }

  @Test
  void aReportCannotBeUndone() throws IOException {
    shop.get(STATS);
    assertThat(shop.send("POST", FIRST_JOB + "/undo", "").status()).isEqualTo(404);
    assertThat(admin.send("POST", FIRST_JOB + "/undo", "").field("detail"))
        .isEqualTo("Job 1 cannot be undone: it changed no links.");
  }
}
