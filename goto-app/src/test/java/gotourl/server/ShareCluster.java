package gotourl.server;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.json.JsonTree;
import gotourl.server.AssembledServer.Reply;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Two servers on an empty keyspace, for tests of shares. The first one makes all edits. The second
 * one caches links for an hour, so it keeps redirecting them as they were.
 */
final class ShareCluster implements AutoCloseable {

  /** All breakdowns that a share allows. */
  static final List<String> BREAKDOWNS =
      List.of(
          "link",
          "source",
          "channel",
          "channelGroup",
          "utmCampaign",
          "country",
          "device",
          "browser",
          "system",
          "language");

  final AssembledServer first;
  final AssembledServer stale;

  private final Instant start = Instant.now();
  private long markerClicks;

  /** Starts servers whose reports read the clicks of at most this number of links. */
  ShareCluster(Path directory, int reportLinks)
      throws ClusterException, CommandException, IOException {
    ClusterAddress address = CassandraKeyspaces.empty(false);
    String store =
        "cassandra://%s/%s?timeout=60s"
            .formatted(String.join(",", address.contacts()), address.keyspace());
    System.setProperty(ClusterClickSetup.REPORT_LINKS, String.valueOf(reportLinks));
    first = new AssembledServer(directory.resolve("first"), store);
    stale = new AssembledServer(directory.resolve("stale"), store, Map.of(Setting.CACHE_TTL, "1h"));
    first.create("marker", "");
  }

  List<AssembledServer> servers() {
    return List.of(first, stale);
  }

  String name(AssembledServer server) {
    return server.equals(first) ? "the first server" : "the stale server";
  }

  /** Returns the times for imported clicks: two days ago, today and a day ahead. */
  List<Instant> clickTimes() {
    return List.of(start.minus(2, DAYS), start, start.plus(1, DAYS));
  }

  /** Sends a request to the first server, which must accept it. */
  Reply send(String method, String path, String body) throws IOException {
    Reply reply = first.api(method, path, body);
    assertThat(reply.status()).as("%s %s %s: %s", method, path, body, reply).isLessThan(300);
    return reply;
  }

  /** Imports links or clicks, and returns the ID of the job. Rows replace existing links. */
  long importRows(AssembledServer server, String rows) throws IOException {
    Reply reply = server.api("POST", "import?onConflict=replace", ReportHistory.ROWS, rows);
    assertThat(reply.text()).startsWith("HTTP/1.1 200").doesNotContainPattern("refused\":[1-9]");
    return JsonTree.count(reply.json(), "id");
  }

  /** Imports a row for each number below {@code count}, which replaces the {@code #} in it. */
  void importNumbered(int count, String row) throws IOException {
    importRows(
        first,
        IntStream.range(0, count)
            .mapToObj(number -> row.replace("#", String.valueOf(number)) + "\n")
            .collect(joining()));
  }

  /** Creates a share, waits until both servers know it, and returns its token. */
  String share(String subject) throws IOException {
    String token = send("POST", "shares", subject).require("token=([^\"]+)");
    Eventually.await(() -> read(stale, token), reply -> reply.status() != 404);
    return token;
  }

  /** Reads a share with all breakdowns, for all days that can have clicks. */
  Reply read(AssembledServer server, String token) throws IOException {
    String path = "shared-stats?top=1000&by=%s&%s".formatted(String.join(",", BREAKDOWNS), range());
    return server.api("GET", path, "Share-Token: " + token, "");
  }

  /** Waits until the earlier visits are counted. Each server uploads its clicks in order. */
  void awaitUploads() throws IOException {
    for (AssembledServer server : servers()) {
      assertThat(server.get("/marker").status()).isEqualTo(302);
      markerClicks++;
    }
    Eventually.await(
        () -> JsonTree.count(send("GET", "stats?code=marker&" + range(), "").json(), "clicks"),
        clicks -> clicks == markerClicks);
  }

  private String range() {
    LocalDate today = LocalDate.ofInstant(start, ZoneOffset.UTC);
    return "from=%s&to=%s".formatted(today.minusDays(2), today.plusDays(1));
  }

  @Override
  public void close() {
    System.clearProperty(ClusterClickSetup.REPORT_LINKS);
    servers().forEach(AssembledServer::close);
    CassandraKeyspaces.release();
  }
}
