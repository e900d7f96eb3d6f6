package gotourl.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.api.ApiRouteList;
import gotourl.api.endpoint.ApiRoute;
import gotourl.api.openapi.Operation;
import gotourl.server.AssembledServer.Reply;
import gotourl.server.RequestCosts.Cost;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that no API request costs more statements or rows after the links, aliases, trash and
 * clicks have doubled. It prints all counts. See {@code growth-requests.txt} for the requests.
 */
@Tag("cluster")
@Tag("long")
class ClusterGrowthTest {
  /** Even without the trash, this exceeds the 2,000 links that are sorted exactly by clicks. */
  private static final int LINKS = 2_400;

  private static final Map<String, String> EXEMPT =
      Map.of(
          "importLinks",
          "is a job",
          "createReplacement",
          "is a job",
          "undoJob",
          "is a job",
          "runStatisticsJob",
          "is a job",
          "runClicksJob",
          "is a job",
          "createBackup",
          "is a job",
          "exportLinks",
          "streams all links",
          "getJobReport",
          "streams a line for each row of a job");

  /** The operations of which only a refusal is measured. All others must succeed for a caller. */
  private static final Set<String> REFUSED =
      Set.of(
          // These need outbound requests.
          "dismissBrokenMark",
          "getIcon",
          "testWebhook",
          "getDelivery",
          "redeliver",
          // These need an image, and read the same link as a QR code without a logo.
          "getQrSvgWithLogo",
          "getQrPngWithLogo",
          // These concern the credentials of one user.
          "deleteUserKey",
          "updatePassword",
          "connectIdentity",
          "beginPasskey",
          "createPasskey",
          "updatePasskey",
          "deletePasskey",
          "deleteUserPasskey",
          "beginTwoFactor",
          "beginRequiredTwoFactor",
          "enableTwoFactor",
          "replaceRecoveryCodes",
          "disableTwoFactor",
          "resetUserTwoFactor",
          "createVisitToken");

  /** The paths whose results need more reads with more data, and what limits each of them. */
  private static final Map<String, String> EXEMPT_PATHS =
      Map.of(
          "lookup?text=c1234x",
          "no index finds typos, so it compares the newest 20,000 codes, for at most 1.5 seconds",
          "replacements/preview",
          "checks each link that it counts, and returns a cursor after 2 seconds",
          "stats?code=c0&browser=firefox",
          "summaries do not combine details, so it reads the link's clicks in the range");

  private static final Map<String, String> SHARES =
      Map.of("shortCode", "c0", "tag", "sale", "domain", "DEFAULT", "utmCampaign", "spring");
  private static final String PASSWORD = "correct horse battery";
  private static final String JSON = "Content-Type: application/json\r\nOrigin: http://localhost";
  private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");

  private enum Caller {
    ADMIN,
    LIMITED,
    SHARE
  }

  private record Request(Operation operation, String path, String body) {
    String name(Caller caller) {
      return "%s %s %s %s".formatted(caller, operation.method(), path, body).strip();
    }

    String headers() {
      boolean needsNdjson = Set.of("planApply", "apply").contains(operation.id());
      return (needsNdjson ? JSON.replace("/json", "/x-ndjson") : JSON) + "\r\n";
    }
  }

  private record Result(Request request, int status, Cost cost) {
    /** Leaves room for retries, and for rows that are spread differently over partitions. */
    boolean exceeds(Result small) {
      return cost.statements() > 1.25 * small.cost.statements() + 50
          || cost.rows() > 1.25 * small.cost.rows() + 50;
    }

    @Override
    public String toString() {
      return "%d statements, %d rows (status %d)".formatted(cost.statements(), cost.rows(), status);
    }
  }

  @TempDir private Path directory;
  private final RequestCosts costs = new RequestCosts();
  private final LocalDate today = LocalDate.now(ZoneOffset.UTC);
  private final Map<String, String> shareTokens = new HashMap<>();

  @AfterEach
  void release() {
    CassandraKeyspaces.release();
  }

  @Test
  void noRequestCostsMoreWithTwiceTheData() throws Exception {
    ClusterAddress address = CassandraKeyspaces.empty(false);
    try (AssembledServer server = start(address)) {
      assertThat(server.api("POST", "domains", "{'name':'staff.example'}").status()).isEqualTo(201);
      addData(server, 0);
      addCallers(server);
    }
    Map<String, Result> small = measure(address, LINKS);
    try (AssembledServer server = start(address)) {
      addData(server, LINKS);
    }
    Map<String, Result> large = measure(address, 2 * LINKS);

    List<String> failures = new ArrayList<>();
    Set<String> unanswered = new TreeSet<>();
    requests().forEach(request -> unanswered.add(request.operation.id()));
    large.forEach((name, after) -> {
      Result before = Objects.requireNonNull(small.get(name));
      boolean grows = after.exceeds(before);
      String line = "%s %s: %s, then %s".formatted(grows ? "GROWS" : "flat", name, before, after);
      System.out.println(line);
      if (after.status != before.status
          || (grows && !EXEMPT_PATHS.containsKey(after.request.path))) {
        failures.add(line);
      }
      if (after.status < 300) {
        unanswered.remove(after.request.operation.id());
      }
    });
    unanswered.removeAll(REFUSED);
    unanswered.forEach(id -> failures.add(id + " needs a valid request in growth-requests.txt"));
    assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
    assertThat(requests()).extracting(Request::path).containsAll(EXEMPT_PATHS.keySet());
    Cost page = Objects.requireNonNull(large.get("ADMIN GET links")).cost;
    assertThat(Math.min(page.statements(), page.rows())).as("the cost of a page").isPositive();
  }

  /** The index entries of these links are still read, but in large batches. */
  @Test
  void aListDoesNotReadTheNewestLinksIfTheyAreTrashedOrArchived() throws Exception {
    try (AssembledServer server = start(CassandraKeyspaces.empty(false))) {
      costs.watch(server.session());
      IntFunction<String> link = "{'shortCode':'c%d','longUrl':'https://example.org/'}"::formatted;
      upload(server, "links", rows(0, 20, link));
      Map<String, Long> before = new HashMap<>();
      for (int first : List.of(LINKS, 2 * LINKS)) {
        upload(server, "links", rows(first, 6, link));
        upload(server, "changes", rows(first, 12, "{'shortCode':'c%d','remove':'bin'}"::formatted));
        upload(
            server,
            "changes",
            rows(first + 6, 12, "{'shortCode':'c%d','archived':true}"::formatted));
        for (String order : List.of("", "&order=created")) {
          String path = "links?archived=false&groupCodes=true" + order;
          var _ = costs.take();
          // A cluster numbers the rows of one request in any order, so any old links can be listed.
          assertThat((List<?>) server.api("GET", path, "").json().get("links"))
              .extracting(each ->
                  Integer.parseInt(
                      String.valueOf(((Map<?, ?>) each).get("shortCode")).substring(1)))
              .hasSize(100)
              .allMatch(number -> number < LINKS);
          long statements = costs.take().statements();
          System.out.println(path + ": " + statements + " statements");
          assertThat(statements)
              .as(path)
              .isLessThan(before.computeIfAbsent(path, _ -> statements) + 100);
        }
      }
    }
  }

  @Test
  void aSmallReportReadsEachLinkOnceUnlessItHasTooManyClicks() throws Exception {
    try (AssembledServer server = start(CassandraKeyspaces.empty(false))) {
      costs.watch(server.session());
      IntFunction<String> link =
          i ->
              "{'shortCode':'c%d','longUrl':'https://example.org/','tags':['%s']}"
                  .formatted(i, i < 80 ? "sale" : "other");
      upload(server, "links", lines(81, link));
      upload(server, "import", lines(4_000, i -> click(i % 80, i / 80)));
      upload(server, "import", lines(2_000, i -> click(80, i)));
      String path = "stats?tag=sale&by=link,browser";
      var _ = costs.take();
      assertThat(server.api("GET", path, "").text())
          .contains("\"clicks\":4000,")
          .doesNotContain("\"estimate\"");
      long statements = costs.take().statements();
      System.out.println(path + ": " + statements + " statements");
      assertThat(statements).isLessThanOrEqualTo(650);

      assertThat(server.api("PATCH", "links/c80", "{'tags':['sale']}").status()).isEqualTo(200);
      assertThat(server.api("GET", path, "").json()).containsEntry("estimate", "aggregates");
    }
  }

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.range(0, count).mapToObj(i -> line.apply(i) + "\n").collect(joining());
  }

  private AssembledServer start(ClusterAddress address) throws Exception {
    String nodes = String.join(",", address.contacts());
    return new AssembledServer(
        directory, "cassandra://%s/%s?timeout=60s".formatted(nodes, address.keyspace()));
  }

  /** Adds links, as many clicks on c0, and clicks on more than the 1,000 top links of a report. */
  private void addData(AssembledServer server, int first) throws IOException {
    // This exceeds the 1,024 index entries per batch of a change of privacy. It comes first,
    // because a search judges by the newest links which of its words is rare.
    String staff = "{'domain':'staff.example','shortCode':'s%d','longUrl':'https://example.org/'}";
    upload(server, "links", rows(first, 2, staff::formatted));
    IntFunction<String> link =
        i ->
            ("{'shortCode':'c%1$d','longUrl':'https://example.org/%1$d','title':'Offer %1$d',"
                    + "'tags':['sale','all%2$d','all%3$d']}")
                .formatted(i, LINKS, 2 * LINKS);
    upload(server, "import", rows(first, 1, link));
    upload(
        server, "import", rows(first, 1, i -> click(0, i)) + rows(first, 2, i -> click(i, i / 2)));
    upload(server, "changes", rows(first + 1, 10, "{'shortCode':'c%d','remove':'bin'}"::formatted));
    String alias = "{'shortCode':'c%1$d','aliases':['alias%1$d']}";
    upload(server, "changes", rows(first + 2, 20, alias::formatted));
    Eventually.untilAsserted(() ->
        assertThat(server.api("GET", "stats?code=c0&by=browser", "").text())
            .contains("\"clicks\":" + (first + LINKS + 1)));
    cacheEndedDays(server);
  }

  /** Stores the counts and summaries of ended days, which only the first reader has to compute. */
  private static void cacheEndedDays(AssembledServer server) throws IOException {
    // The import's tombstones would otherwise hide new entries of these caches for a minute.
    var cql = server.session().cql();
    var months = cql.execute("SELECT JSON link, month FROM click_months").all();
    cql.execute("TRUNCATE click_days");
    cql.execute("TRUNCATE click_months");
    months.forEach(
        row -> cql.execute("INSERT INTO click_months JSON ? DEFAULT UNSET", row.getString(0)));
    for (String path : List.of("links/c0", "links?order=clicks", "stats?code=c0&by=browser")) {
      assertThat(server.api("GET", path, "").status()).as(path).isEqualTo(200);
    }
  }

  /** Returns a click on one of the same four ended days at both sizes. */
  private String click(int link, int index) {
    LocalDate last = today.minusDays(2);
    // A month with few blocks is read whole, so the busy link's days must be in one month. The
    // other links stay within the last week, which a ranking reads apart from earlier days.
    if (link == 0 && last.getDayOfMonth() < 4) {
      last = last.minusDays(last.getDayOfMonth());
    }
    Instant day = last.minusDays(index % 4).atStartOfDay(ZoneOffset.UTC).toInstant();
    Instant time = day.plusSeconds(17L * index);
    return ("{'time':'%s','shortCode':'c%d','bot':false,'browser':'firefox','system':'linux',"
            + "'device':'desktop','utmCampaign':'spring','visitor':%d}")
        .formatted(time, link, index + 1);
  }

  private static String rows(int first, int step, IntFunction<String> row) {
    return IntStream.range(0, LINKS / step)
        .mapToObj(i -> row.apply(first + i * step) + "\n")
        .collect(joining());
  }

  private static void upload(AssembledServer server, String path, String rows) throws IOException {
    String headers = "Content-Type: application/x-ndjson\r\n" + AssembledServer.AS_ADMIN;
    Reply reply = server.api("POST", path, headers, rows);
    assertThat(reply.text()).startsWith("HTTP/1.1 20").doesNotContainPattern("\"status\":[45]");
    Eventually.until(
        Duration.ofMinutes(3),
        "the import has ended",
        () -> !server.api("GET", "jobs", "").text().contains("\"endedAt\":null"));
  }

  private void addCallers(AssembledServer server) throws IOException {
    String user = "{'name':'Ada','email':'ada@example.org','role':'editor','domains':['DEFAULT']}";
    String invitation = server.api("POST", "users", user).require("#invitation=([^&\"]+)");
    var _ = signIn(server, "'invitation':'" + invitation + "'");
    for (var share : SHARES.entrySet()) {
      String body = "{'%s':'%s'}".formatted(share.getKey(), share.getValue());
      shareTokens.put(share.getKey(), server.api("POST", "shares", body).require("token=([^\"]+)"));
    }
  }

  private static String signIn(AssembledServer server, String identity) throws IOException {
    String body = "{%s,'password':'%s'}".formatted(identity, PASSWORD);
    return server.api("POST", "session", JSON, body).require("(?i)set-(cookie: [^;]+)");
  }

  /** Gives each caller a new server, so that caches in memory do not hide a cost. */
  private Map<String, Result> measure(ClusterAddress address, int size) throws Exception {
    Map<String, Result> results = new LinkedHashMap<>();
    for (Caller caller : Caller.values()) {
      try (AssembledServer server = start(address)) {
        server.stopCleanup();
        costs.watch(server.session());
        results.putAll(sendAll(server, caller, size));
      }
    }
    return results;
  }

  private Map<String, Result> sendAll(AssembledServer server, Caller caller, int size)
      throws IOException, InterruptedException {
    String cookie = caller == Caller.LIMITED ? signIn(server, "'email':'ada@example.org'") : "";
    Map<String, String> values = new HashMap<>(Map.of("shortCode", "c0", "password", PASSWORD));
    values.put("size", Integer.toString(size));
    values.put("new", caller.name().toLowerCase(Locale.ROOT) + size);
    Map<String, Result> results = new LinkedHashMap<>();
    for (Request request : requests()) {
      String[] path = fill(request.path, values).split("#", 2);
      String credential =
          switch (caller) {
            case ADMIN -> AssembledServer.AS_ADMIN;
            case LIMITED -> cookie;
            case SHARE -> "Share-Token: " + shareTokens.get(path.length == 2 ? path[1] : "tag");
          };
      String body = fill(request.body, values);
      var _ = costs.take();
      Reply reply =
          server.api(request.operation.method(), path[0], request.headers() + credential, body);
      results.put(request.name(caller), new Result(request, reply.status(), costs.take()));
      if (caller != Caller.SHARE && !request.operation.id().equals("deleteCurrentSession")) {
        assertThat(reply.status()).as(request.name(caller)).isNotEqualTo(401);
      }
      for (String field : List.of("id", "number")) {
        reply.find("\"" + field + "\":\"?(\\w+)").ifPresent(value -> values.put(field, value));
      }
    }
    return results;
  }

  private static List<Request> requests() throws IOException {
    List<Operation> all = ApiRouteList.routes().stream().map(ApiRoute::operation).toList();
    Map<String, Operation> byId = all.stream().collect(toMap(Operation::id, each -> each));
    assertThat(byId.keySet()).containsAll(EXEMPT.keySet()).containsAll(REFUSED);
    List<Request> listed = new ArrayList<>();
    try (InputStream file = ClusterGrowthTest.class.getResourceAsStream("growth-requests.txt")) {
      for (String line : new String(file.readAllBytes(), UTF_8).lines().toList()) {
        if (!line.isEmpty() && !line.startsWith("#")) {
          String[] parts = (line + " ").split(" ", 3);
          Operation operation = Objects.requireNonNull(byId.get(parts[0]), line);
          listed.add(new Request(operation, parts[1], parts[2].strip()));
        }
      }
    }
    Stream<Request> others =
        all.stream()
            .filter(operation -> !EXEMPT.containsKey(operation.id()))
            .filter(
                operation -> listed.stream().noneMatch(each -> each.operation.equals(operation)))
            .map(operation -> new Request(operation, operation.path().template().substring(1), ""));
    return Stream.concat(others, listed.stream()).toList();
  }

  private static String fill(String text, Map<String, String> values) {
    return VARIABLE.matcher(text).replaceAll(name -> values.getOrDefault(name.group(1), "0"));
  }
}
