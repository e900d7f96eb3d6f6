package gotourl.cli.stats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.access.ApiKey;
import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.cli.client.ApiClient;
import gotourl.cli.client.ServerAccess;
import gotourl.cli.client.ServerClient;
import gotourl.cli.output.ResultPrinter;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.link.url.BaseUrl;
import gotourl.server.ServerEndpoint;
import gotourl.support.FakeApi.Fault;
import gotourl.support.FakeStatistics;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code goto stats} treats a cluster's estimates, refusals and jobs. */
class StatsRequestTest {

  private static final ApiKey KEY = ApiKey.random(new Random(5));
  private static final String SECRET = KEY.reveal();
  private static final String RANGE =
      """
      {"from":"2026-12-01T00:00:00Z","to":"2026-12-02T00:00:00Z","zone":"UTC","comparison":{\
      "current":{"from":"2026-12-01T00:00:00Z","to":"2026-12-02T00:00:00Z"},\
      "previous":{"from":"2026-11-30T00:00:00Z","to":"2026-12-01T00:00:00Z"}},\
      """;
  private static final String EXACT = RANGE + "\"clicks\":0}";
  private static final String ESTIMATE = RANGE + "\"clicks\":0,\"estimate\":\"deleted-links\"}";
  private static final String TOO_LARGE = "{\"status\":501,\"detail\":\"Too many links.\"}";
  private static final String PROGRESS = "{\"progress\":{\"pass\":1,\"done\":1,\"total\":2}}\n";
  private static final String RESULT = PROGRESS + "{\"statistics\":" + EXACT + "}\n";

  private final Map<String, String> answers =
      new ConcurrentHashMap<>(Map.of("/stats", TOO_LARGE, "/stats/job", RESULT));
  private final FakeStatistics server = FakeStatistics.start(SECRET, answers);

  @AfterEach
  void close() {
    server.close();
  }

  private Output run(String... words) {
    return CliTestServer.runAgainst(server.url(), SECRET, "", words);
  }

  private static void assertFails(Output output, int code, String message) {
    assertThat(output.code()).as("%s", output).isEqualTo(code);
    assertThat(output.out()).isEmpty();
    assertThat(output.err()).singleElement().asString().contains(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {ESTIMATE, TOO_LARGE})
  void aJobRepeatsTheQuery(String answer) {
    answers.put("/stats", answer);
    assertThat(run("stats", "-exact", "-json", "-tag", "sale").out()).containsExactly(EXACT);
    assertThat(server.asked().getLast())
        .isEqualTo(server.asked().getFirst().replace("stats?", "stats/job?"));
  }

  @Test
  void anExactAnswerNeedsNoJob() {
    answers.put("/stats", EXACT);
    assertThat(run("stats", "-exact", "-json").out()).containsExactly(EXACT);
    assertThat(server.asked()).hasSize(1);
  }

  @Test
  void withoutTheOptionOnlyStandardErrorMentionsIt() {
    assertFails(run("stats"), ExitCode.TEMPORARY_FAILURE, "Too many links. Use -exact");
    answers.put("/stats", ESTIMATE);
    Output estimated = run("stats");
    assertThat(estimated.code()).isZero();
    assertThat(estimated.err())
        .singleElement()
        .asString()
        .contains("permanently deleted", "-exact");
    answers.put("/stats", EXACT);
    assertThat(estimated.out()).isEqualTo(run("stats").out());
    assertThat(server.asked()).hasSize(3);
  }

  @Test
  void aJobWithoutAResultFails() {
    answers.put("/stats/job", PROGRESS);
    assertFails(run("stats", "-exact"), ExitCode.TEMPORARY_FAILURE, "ended before");
    answers.put(
        "/stats/job", PROGRESS + "{\"problem\":{\"status\":422,\"detail\":\"Cancelled.\"}}");
    assertFails(run("stats", "-exact"), ExitCode.FAILED, "Cancelled.");
    answers.put(
        "/stats/job", PROGRESS + "{\"problem\":{\"status\":503,\"detail\":\"No quorum.\"}}");
    assertFails(run("stats", "-exact"), ExitCode.TEMPORARY_FAILURE, "No quorum.");
  }

  @ParameterizedTest
  @EnumSource(names = {"CUT", "TORN"})
  void aTruncatedResultFails(Fault fault) {
    server.fail(request -> request == 0 ? Fault.NONE : fault);
    Output output = run("stats", "-exact", "-json");
    assertThat(output.code()).isNotZero();
    assertThat(output.out()).isEmpty();
  }

  private String sendToBusyServer(LongConsumer pause) throws CommandException {
    answers.put("/stats/job", "{\"status\":503,\"detail\":\"Another report runs.\"}");
    BaseUrl url = BaseUrl.parse(server.url());
    var key = new ServerAccess.KnownSecret(KEY, true, "");
    var access = new ServerAccess(new ServerEndpoint.Named(url), url, Optional.of(key), "", false);
    try (ServerClient client = new ServerClient(access);
        PrintStream out = new PrintStream(new ByteArrayOutputStream(), true, UTF_8)) {
      var results = new ResultPrinter(new Terminal(out, out), false);
      return new StatsRequest(ApiClient.of(client), results, true, pause).send(Map.of()).text();
    }
  }

  @Test
  void aBusyServerIsWaitedFor() throws CommandException {
    assertThat(sendToBusyServer(_ -> answers.put("/stats/job", RESULT))).isEqualTo(EXACT);
  }

  @Test
  @Tag("slow")
  void theWaitEndsAfterTenMinutes() {
    AtomicLong nanos = new AtomicLong();
    assertThatThrownBy(() -> sendToBusyServer(nanos::addAndGet)).hasMessage("Another report runs.");
    assertThat(Duration.ofNanos(nanos.get())).hasMinutes(10);
  }
}
