package gotourl.bench.cluster;

import gotourl.store.cassandra.session.ClusterAddress;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Counts the requests that a running server sends to Cassandra per 1,000 clicks. The nodes count
 * them, so any version of Goto can be measured. The keyspace must be empty, and the environment
 * must have the server's {@code GOTO_ADMIN_SECRET}.
 *
 * <pre>
 *   ClickRequests CLUSTER SERVER_URL ADMIN_URL
 * </pre>
 */
public final class ClickRequests {

  private static final int LINKS = Integer.getInteger("links", 100_000);
  private static final int RATE = Integer.getInteger("rate", 1_000);
  private static final int TAGS = 100;

  /** The minimum durations. Each phase ends with the next upload, so that it has whole cycles. */
  private static final Duration WARMUP = Duration.ofSeconds(Integer.getInteger("warmup", 55));

  private static final Duration MEASURED = Duration.ofSeconds(Integer.getInteger("seconds", 110));

  private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL = Duration.ofMillis(250);

  private static final String READS = "coordinator_read_latency";
  private static final String SCANS = "coordinator_scan_latency";
  private static final String WRITES = "coordinator_write_latency";
  private static final String ROWS = "local_write_latency";

  private static final Pattern CLICKS = Pattern.compile("\"clicks\":(\\d+)");

  /** The counters at one time. {@code views} has the counts of each view by table. */
  private record Counters(
      long nanos, long clicks, double lookups, Map<String, Map<String, Long>> views) {

    Map<String, Long> view(String name) {
      return Objects.requireNonNull(views.get(name));
    }
  }

  private final BenchKeyspace keyspace;
  private final URI server;
  private final URI admin;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private ClickRequests(BenchKeyspace keyspace, URI server, URI admin) {
    this.keyspace = keyspace;
    this.server = server;
    this.admin = admin;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    try (BenchKeyspace keyspace = new BenchKeyspace(ClusterAddress.parse(args[0]))) {
      new ClickRequests(keyspace, URI.create(args[1]), URI.create(args[2])).run();
    }
  }

  private static String tag(int link) {
    return "t" + link % TAGS;
  }

  private void run() throws IOException, InterruptedException {
    // A tag is created by the first link that has it.
    for (int link = 0; link < TAGS; link++) {
      String body = "{\"longUrl\":\"https://example.com/\",\"tags\":[\"" + tag(link) + "\"]}";
      send(
          api("links")
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(body)));
    }
    keyspace.fill(LINKS, ClickRequests::tag);
    ZipfVisitors visitors = new ZipfVisitors(server, LINKS, RATE);
    visitors.start();
    Counters before = countAfter(WARMUP, visitors);
    Counters after = countAfter(MEASURED, visitors);
    visitors.stop();
    print(before, after);
    expect("stats", visitors.clicks());
    expect(
        "stats?tag=" + tag(1),
        IntStream.range(0, LINKS)
            .filter(link -> tag(link).equals(tag(1)))
            .mapToLong(visitors::clicks)
            .sum());
    expect("stats?code=" + ZipfVisitors.code(0), visitors.clicks(0));
  }

  /** Waits for a duration and then for the end of an upload, and reads the counters. */
  private Counters countAfter(Duration duration, ZipfVisitors visitors)
      throws IOException, InterruptedException {
    Thread.sleep(duration);
    for (double before = 0, age = uploadAge(); age >= before; before = age, age = uploadAge()) {
      if (age > UPLOAD_TIMEOUT.toSeconds()) {
        throw new IOException("the server has not uploaded its clicks for " + age + " seconds");
      }
      Thread.sleep(POLL);
    }
    long nanos = System.nanoTime();
    long clicks = visitors.clicks();
    double lookups = metric("goto_cluster_lookups_total");
    Map<String, Map<String, Long>> views = new HashMap<>();
    for (String view : new String[] {READS, SCANS, WRITES, ROWS}) {
      views.put(view, keyspace.counts(view));
    }
    return new Counters(nanos, clicks, lookups, views);
  }

  private double uploadAge() throws IOException, InterruptedException {
    return metric("goto_cluster_clicks_unshared_seconds");
  }

  private void print(Counters before, Counters after) {
    double thousands = (after.clicks - before.clicks) / 1e3;
    double seconds = (after.nanos - before.nanos) / 1e9;
    double lookups = (after.lookups - before.lookups) / thousands;
    double reads = (total(before, after, READS) + total(before, after, SCANS)) / thousands;
    double writes = total(before, after, WRITES) / thousands;
    double rows = total(before, after, ROWS) / thousands / keyspace.replicas();
    System.out.printf(
        "%,d links, %,.0f of %,d clicks a second for %.0f s%n%n",
        LINKS, 1e3 * thousands / seconds, RATE, seconds);
    System.out.println(
        "| per 1,000 clicks | redirect reads | other reads | writes | requests | rows written |");
    System.out.println("|---|--:|--:|--:|--:|--:|");
    System.out.printf(
        "| all tables | %.1f | %.1f | %.1f | %.1f | %.1f |%n",
        lookups, reads - lookups, writes, reads + writes, rows);
    System.out.printf("%n| table | reads | writes | rows written |%n|---|--:|--:|--:|%n");
    for (String table : after.view(WRITES).keySet()) {
      long read = difference(before, after, READS, table) + difference(before, after, SCANS, table);
      long written = difference(before, after, WRITES, table);
      if (read + written > 0) {
        System.out.printf(
            "| %s | %.1f | %.1f | %.1f |%n",
            table,
            read / thousands,
            written / thousands,
            difference(before, after, ROWS, table) / thousands / keyspace.replicas());
      }
    }
  }

  private static long total(Counters before, Counters after, String view) {
    return after.view(view).keySet().stream()
        .mapToLong(table -> difference(before, after, view, table))
        .sum();
  }

  private static long difference(Counters before, Counters after, String view, String table) {
    return after.view(view).getOrDefault(table, 0L) - before.view(view).getOrDefault(table, 0L);
  }

  /** Waits until the statistics have all clicks, so that no request was saved by losing some. */
  private void expect(String query, long clicks) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    for (long found = clicks(query); found != clicks; found = clicks(query)) {
      if (found > clicks || System.nanoTime() - begin > UPLOAD_TIMEOUT.toNanos()) {
        throw new IOException(query + " has " + found + " clicks instead of " + clicks);
      }
      Thread.sleep(POLL);
    }
  }

  private long clicks(String query) throws IOException, InterruptedException {
    Matcher clicks = CLICKS.matcher(send(api(query)));
    if (!clicks.find()) {
      throw new IOException(query + " has no number of clicks");
    }
    return Long.parseLong(clicks.group(1));
  }

  /** Returns the sum of a metric's series. */
  private double metric(String name) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(admin.resolve("/-/metrics")))
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .reduce(Double::sum)
        .orElseThrow(() -> new IOException("the server has no metric " + name));
  }

  private HttpRequest.Builder api(String path) {
    return HttpRequest.newBuilder(server.resolve("/-/api/v1/" + path))
        .header("Authorization", "Bearer " + System.getenv("GOTO_ADMIN_SECRET"));
  }

  private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(request.timeout(UPLOAD_TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() >= 300) {
      throw new IOException(response + ": " + response.body());
    }
    return response.body();
  }
}
