package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.server.AssembledServer.Reply;
import gotourl.server.ReportHistory.State;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.support.CassandraKeyspaces;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares a cluster's reports with those of the embedded store after the same {@link
 * ReportHistory}. The cluster reads only 20 links per request, so that its 60 links are many.
 */
@Tag("cluster")
@Tag("long")
class ClusterReportsTest {
  private static final String JSON = "Content-Type: application/json\r\nOrigin: http://localhost";
  private static final Pattern SOURCE = Pattern.compile("from-(\\d+)");
  private final LocalDate today = LocalDate.now(ZoneOffset.UTC);

  /** A range in which most links were clicked, and one in which few were. */
  private final List<String> ranges =
      List.of(
          "from=" + today.minusDays(6) + "&to=" + today.plusDays(1),
          "from=" + today.minusDays(106) + "&to=" + today.minusDays(100));

  /** A caller, with its header for each server and the links that it may count. */
  private record Caller(String name, List<String> headers, Predicate<State> sees) {}

  @TempDir private Path directory;
  private final List<AssembledServer> servers = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private final Map<String, Integer> outcomes = new TreeMap<>();

  @BeforeEach
  void start() throws Exception {
    ClusterAddress address = CassandraKeyspaces.empty(false);
    String nodes = String.join(",", address.contacts());
    System.setProperty(ClusterClickSetup.REPORT_LINKS, "20");
    servers.add(new AssembledServer(directory.resolve("embedded"), "embedded"));
    servers.add(
        new AssembledServer(
            directory.resolve("cluster"),
            "cassandra://%s/%s?timeout=60s".formatted(nodes, address.keyspace())));
  }

  @AfterEach
  void stop() {
    System.clearProperty(ClusterClickSetup.REPORT_LINKS);
    servers.forEach(AssembledServer::close);
    CassandraKeyspaces.release();
  }

  @Test
  void everyReportIsEqualOrAnEstimateAndCountsOnlyTheCallersLinks() throws IOException {
    ReportHistory history = new ReportHistory(Long.getLong("seed", 1), servers);
    // The aggregates keep the clicks of this link, which has always been private.
    history.delete(21, "purge");
    Caller admin = new Caller("admin", Collections.nCopies(2, AssembledServer.AS_ADMIN), _ -> true);
    Caller limited = userOf(ReportHistory.DOMAINS.subList(0, 2));
    for (int steps : List.of(0, 40)) {
      for (int i = 0; i < steps; i++) {
        history.step();
      }
      history.awaitUpload();
      for (String range : ranges) {
        compareReports(history, admin, range);
        compareReports(history, limited, range);
      }
      compareShares(history);
      history.togglePrivate(steps == 0 ? 7 : 9);
      compareShares(history);
    }

    assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
    assertThat(outcomes).containsKeys("equal", "aggregates", "refused", "job", "values hidden");
  }

  @Test
  void aLargeTagKeepsItsClicksWhenANewTagTakesItsName() throws IOException {
    var _ = new ReportHistory(1, servers);
    for (AssembledServer server : servers) {
      assertThat(server.api("PATCH", "tags/big", "{'name':'huge'}").status()).isEqualTo(200);
      for (int i = 0; i < 3; i++) {
        server.create("new" + i, ",'tags':['big']");
      }
    }

    for (String tag : List.of("huge", "big")) {
      String path = "stats?tag=" + tag;
      assertThat(servers.getLast().api("GET", path, "").json())
          .containsEntry("estimate", "aggregates")
          .containsEntry("clicks", servers.getFirst().api("GET", path, "").json().get("clicks"));
    }
  }

  @Test
  void anUpgradedKeyspaceSharesNoEarlierClickOfAPrivateLink() throws IOException {
    ReportHistory history = new ReportHistory(1, servers);
    // This is what the upgrade from 0.6.0 leaves behind. All clicks are older.
    AssembledServer cluster = servers.getLast();
    cluster.session().cql().execute("UPDATE schema_version SET z_indexed_until = 60 WHERE id = 0");
    cluster.session().cql().execute("UPDATE sequences SET z_current = true WHERE scope = 0");
    history.togglePrivate(7);
    // The aggregates still have its clicks, but no longer name it.
    assertThat(cluster.api("DELETE", "clicks?code=c7", "").status()).isLessThan(300);

    Reply share = cluster.api("POST", "shares", "{'tag':'big'}");
    String token = "Share-Token: " + share.require("token=([^\"]+)");
    assertThat(share.text()).contains("share-too-large=");
    assertThat(cluster.api("GET", "shared-stats?" + ranges.getFirst(), token, "").status())
        .isEqualTo(501);
  }

  private void compareReports(ReportHistory history, Caller caller, String range)
      throws IOException {
    Map<String, Predicate<State>> selections = new TreeMap<>();
    Predicate<State> inDefault = state -> state.domain().equals("DEFAULT");
    selections.put("", _ -> true);
    selections.put("&domain=DEFAULT", inDefault);
    ReportHistory.CAMPAIGNS.forEach(name -> selections.put("&utmCampaign=" + name, _ -> true));
    selections.put("&utmCampaign=rare&domain=DEFAULT", inDefault);
    history
        .tags()
        .forEach((name, tag) -> {
          selections.put("&tag=" + name, state -> state.tags().contains(tag));
          selections.put(
              "&domain=DEFAULT&tag=" + name, inDefault.and(state -> state.tags().contains(tag)));
        });
    for (var selection : selections.entrySet()) {
      for (String report :
          List.of(
              "stats?top=999&by=link,utmSource,country&",
              "stats?top=999&by=tag,utmSource&zone=Asia/Kolkata&",
              "stats?top=999&by=link,utmSource&country=DE&bots=include&",
              "clicks?limit=20&country=FR&")) {
        compare(history, caller, report + range + selection.getKey(), selection.getValue());
      }
      String ended = "&from=%s&to=%s".formatted(today.minusDays(2), today.minusDays(1));
      compare(
          history,
          caller,
          "stats?by=link,source,country&compare=true" + ended + selection.getKey(),
          selection.getValue());
    }
  }

  private void compareShares(ReportHistory history) throws IOException {
    Map<String, Predicate<State>> subjects = new TreeMap<>();
    subjects.put("'domain':'DEFAULT'", state -> state.domain().equals("DEFAULT"));
    subjects.put(
        "'domains':['DEFAULT','shop.example']", state -> !state.domain().equals("team.example"));
    ReportHistory.CAMPAIGNS.forEach(
        name -> subjects.put("'utmCampaign':'" + name + "'", _ -> true));
    history
        .tags()
        .forEach((name, tag) ->
            subjects.put("'tag':'" + name + "'", state -> state.tags().contains(tag)));
    for (var subject : subjects.entrySet()) {
      List<String> headers = new ArrayList<>();
      for (AssembledServer server : servers) {
        Reply share = server.api("POST", "shares", "{" + subject.getKey() + "}");
        headers.add("Share-Token: " + share.require("token=([^\"]+)"));
      }
      Caller reader = new Caller("share " + subject.getKey(), headers, state -> !state.isPrivate());
      for (String range : ranges) {
        String path = "shared-stats?top=999&by=link,source&" + range;
        compare(history, reader, path, subject.getValue());
        checkShare(history, reader, path, subject.getValue());
      }
    }
  }

  /** Checks that an estimate has no click from while a link was private. */
  private void checkShare(
      ReportHistory history, Caller reader, String path, Predicate<State> selects)
      throws IOException {
    Reply reply = get(1, reader, path);
    if (reply.status() != 200) {
      failures.add("REFUSED: " + reader.name + " " + path);
    } else if ("aggregates".equals(reply.json().get("estimate"))) {
      if (reply.text().contains("valuesHidden")) {
        outcomes.merge("values hidden", 1, Integer::sum);
      }
      Optional<String> campaign = reply.find("\"utmCampaign\":\"(\\w+)");
      long whilePublic =
          history.countClicks(
              Instant.parse(String.valueOf(reply.json().get("from"))),
              Instant.parse(String.valueOf(reply.json().get("to"))),
              selects.and(reader.sees),
              name -> campaign.map(name::equals).orElse(true));
      assertThat(Long.parseLong(String.valueOf(reply.json().get("clicks"))))
          .as(reader.name + " " + path)
          .isLessThanOrEqualTo(whilePublic);
    }
  }

  private void compare(ReportHistory history, Caller caller, String path, Predicate<State> selects)
      throws IOException {
    String request = caller.name + " " + path;
    Reply expected = get(0, caller, path);
    Reply actual = get(1, caller, path);
    assertThat(expected.status()).as(expected.text()).isEqualTo(200);
    assertThat(actual.status()).as(actual.text()).isIn(200, 501);
    SOURCE
        .matcher(actual.text())
        .results()
        .map(match -> Integer.parseInt(match.group(1)))
        .filter(link -> !history.wasEver(link, selects.and(caller.sees)))
        .findFirst()
        .ifPresent(link -> failures.add("LEAKS c" + link + ": " + request));

    Object outcome =
        actual.status() == 501 ? "refused" : actual.json().getOrDefault("estimate", "equal");
    outcomes.merge(String.valueOf(outcome), 1, Integer::sum);
    if ("equal".equals(outcome)) {
      requireEqual(request, expected.json(), actual.json());
    } else if (!path.startsWith("shared-stats")) {
      outcomes.merge("job", 1, Integer::sum);
      Map<String, ?> last = get(1, caller, path.replace("?", "/job?")).json();
      Object result = last.get(path.startsWith("stats") ? "statistics" : "page");
      requireEqual(
          "job of " + request, expected.json(), result instanceof Map<?, ?> map ? map : last);
    }
  }

  private void requireEqual(String request, Map<?, ?> expected, Map<?, ?> actual) {
    // The comparison ends at the time of the request, and a cursor has the number of a link.
    Set<String> ignored = Set.of("comparison", "next");
    expected.keySet().stream()
        .filter(field -> !ignored.contains(String.valueOf(field)))
        .filter(field -> !Objects.equals(expected.get(field), actual.get(field)))
        .findFirst()
        .ifPresent(field ->
            failures.add(
                "DIFFERS in %s: %s: %s instead of %s"
                    .formatted(field, request, actual.get(field), expected.get(field))));
  }

  private Reply get(int server, Caller caller, String path) throws IOException {
    return servers.get(server).api("GET", path, JSON + "\r\n" + caller.headers.get(server), "");
  }

  private Caller userOf(List<String> domains) throws IOException {
    String user =
        "{'name':'Ada','email':'ada@example.org','role':'editor','domains':['%s']}"
            .formatted(String.join("','", domains));
    List<String> cookies = new ArrayList<>();
    for (AssembledServer server : servers) {
      String invitation = server.api("POST", "users", user).require("#invitation=([^&\"]+)");
      String body = "{'invitation':'" + invitation + "','password':'correct horse battery'}";
      cookies.add(server.api("POST", "session", JSON, body).require("(?i)set-(cookie: [^;]+)"));
    }
    return new Caller("limited user", cookies, state -> domains.contains(state.domain()));
  }
}
