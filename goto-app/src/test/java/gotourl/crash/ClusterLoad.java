package gotourl.crash;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.crash.FailoverClient.Answer;
import gotourl.crash.FailoverClient.Server;
import gotourl.support.Eventually;
import gotourl.support.JsonTree;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Clients that add, edit and follow links on the servers of a cluster. They record each request
 * before sending it, and each response, so that the expected state is known.
 */
final class ClusterLoad {

  private static final int RACERS = 10;

  static final String API = "/-/api/v1/links";

  /** The kinds of requests. */
  enum Kind {
    /** A redirect whose link is in the server's cache. */
    CACHED,
    /** A redirect whose link has to be read from the cluster. */
    UNCACHED,
    ADD,
    CHOOSE,
    EDIT,
    CLAIM
  }

  /**
   * A completed request.
   *
   * @param begin the start time, from {@link System#nanoTime}
   * @param error the unexpected response, or an empty string
   */
  record Done(Kind kind, long begin, long nanos, int server, String error) {}

  /** The expected state of a link. Each link is edited by only one client. */
  static final class Known {

    /**
     * The targets that the link may have now: the last acknowledged target, and the target of each
     * write whose outcome is unknown.
     */
    final Set<String> targets = ConcurrentHashMap.newKeySet();

    /** All targets that the link may have had at any time. */
    final Set<String> expected = ConcurrentHashMap.newKeySet();

    /** Whether a server has acknowledged the link's creation. */
    volatile boolean isCreated;

    /**
     * The number of redirects that clients have received for this link. In addition, {@link
     * #unclear} counts the requests that got no response, each of which may or may not have been
     * recorded as a click.
     */
    final AtomicInteger clicks = new AtomicInteger();

    final AtomicInteger unclear = new AtomicInteger();
  }

  final Map<String, Known> links = new ConcurrentHashMap<>();
  final Queue<Done> done = new ConcurrentLinkedQueue<>();

  /** The errors found, such as a code with two owners or a redirect to an unexpected target. */
  final Queue<String> wrong = new ConcurrentLinkedQueue<>();

  private final List<Server> servers;
  private final String secret;
  private final List<String> cached = new CopyOnWriteArrayList<>();
  private final List<String> uncached = new CopyOnWriteArrayList<>();
  private final AtomicInteger next = new AtomicInteger();
  private final AtomicInteger looked = new AtomicInteger();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean isStopped;

  /**
   * A random ID that is part of every idempotency key. It keeps the keys distinct from those of an
   * earlier {@code ClusterLoad} on the same cluster.
   */
  private final UUID run = UUID.randomUUID();

  ClusterLoad(List<Server> servers, String secret) {
    this.servers = servers;
    this.secret = secret;
  }

  private interface Action {
    void run(FailoverClient client) throws IOException;
  }

  /** Creates the initial links. */
  void prepare(int cachedLinks, int uncachedLinks) throws IOException {
    try (FailoverClient client = client(0)) {
      for (int i = 0; i < cachedLinks + uncachedLinks; i++) {
        String code = add(client, false);
        if (i < cachedLinks) {
          uncached.remove(code);
          cached.add(code);
        }
      }
    }
  }

  void start() {
    start(1);
  }

  /** Starts the clients, which send their requests {@code slowdown} times less often than usual. */
  void start(int slowdown) {
    isStopped = false;
    for (int server = 0; server < servers.size(); server++) {
      every(20 * slowdown, server, client -> follow(client, Kind.CACHED, any(cached)));
      every(50 * slowdown, server, client -> follow(client, Kind.UNCACHED, nextUncached()));
      every(50 * slowdown, server, client -> follow(client, Kind.UNCACHED, nextUncached()));
      every(200 * slowdown, server, client -> add(client, false));
      every(200 * slowdown, server, client -> add(client, true));
      List<String> own = new ArrayList<>();
      every(200 * slowdown, server, client -> edit(client, own));
    }
  }

  /** Waits until this many more requests of a kind have succeeded. */
  void awaitMore(Kind kind, int more) {
    long begin = System.nanoTime();
    Eventually.untilAsserted(
        Duration.ofMinutes(3),
        () ->
            assertThat(
                    done.stream()
                        .filter(each ->
                            each.kind == kind && each.begin >= begin && each.error.isEmpty())
                        .count())
                .as(() -> "successful requests:\n" + report(begin) + wrong)
                .isGreaterThanOrEqualTo(more));
  }

  /** Stops the clients and waits for them. */
  void stop() throws InterruptedException {
    isStopped = true;
    for (Thread thread : threads) {
      thread.join();
    }
    threads.clear();
  }

  private FailoverClient client(int server) {
    return new FailoverClient(servers, server, secret);
  }

  private void every(int millis, int server, Action action) {
    threads.add(
        Thread.ofPlatform()
            .start(() -> {
              try (FailoverClient client = client(server)) {
                while (!isStopped) {
                  long begin = System.nanoTime();
                  action.run(client);
                  LockSupport.parkNanos(begin + millis * 1_000_000L - System.nanoTime());
                }
              } catch (IOException | RuntimeException e) {
                wrong.add("a client has ended: " + e);
              }
            }));
  }

  private static String any(List<String> codes) {
    return codes.get(ThreadLocalRandom.current().nextInt(codes.size()));
  }

  private String nextUncached() {
    return uncached.get(looked.getAndIncrement() % uncached.size());
  }

  private Answer send(
      FailoverClient client,
      Kind kind,
      Set<Integer> expected,
      String method,
      String path,
      String body,
      String... headers) {
    long begin = System.nanoTime();
    Answer answer;
    try {
      answer = client.send(method, path, body, headers);
    } catch (IOException e) {
      answer = new Answer(-1, servers.size(), 0, Map.of(), e + ", " + e.getCause());
    }
    String error = expected.contains(answer.status()) ? "" : answer.status() + " " + answer.body();
    done.add(new Done(kind, begin, System.nanoTime() - begin, answer.server(), error));
    return answer;
  }

  private void follow(FailoverClient client, Kind kind, String code) {
    Known link = Objects.requireNonNull(links.get(code));
    Answer answer = send(client, kind, Set.of(302), "GET", "/" + code, "");
    link.unclear.addAndGet(answer.attempts() - 1);
    if (answer.status() == 302) {
      link.clicks.incrementAndGet();
      if (!link.expected.contains(answer.location())) {
        wrong.add(code + " led to " + answer.location() + " instead of " + link.expected);
      }
    } else if (answer.status() == 404) {
      wrong.add(code + " was unknown");
    }
  }

  /** Adds a link, and returns its code, or an empty string if the request failed. */
  private String add(FailoverClient client, boolean isChosen) {
    int number = next.getAndIncrement();
    String target = "https://example.org/" + number;
    String wish = isChosen ? "chosen-" + number : "";
    String body =
        "{\"longUrl\":\"" + target + "\"" + (isChosen ? ",\"shortCode\":\"" + wish + "\"}" : "}");
    Answer answer =
        send(
            client,
            isChosen ? Kind.CHOOSE : Kind.ADD,
            Set.of(201),
            "POST",
            API,
            body,
            "Idempotency-Key: " + run + "-" + number);
    if (answer.status() != 201) {
      return "";
    }
    String code = String.valueOf(JsonTree.object(answer.body()).get("shortCode"));
    Known link = new Known();
    link.targets.add(target);
    link.expected.add(target);
    link.isCreated = true;
    Known other = links.putIfAbsent(code, link);
    if (other != null || (isChosen && !code.equals(wish))) {
      wrong.add(
          code + " was given for " + target + (other == null ? "" : " and " + other.expected));
    }
    uncached.add(code);
    return code;
  }

  private void edit(FailoverClient client, List<String> own) {
    if (own.size() < 10) {
      own.add(add(client, false));
      own.remove("");
      return;
    }
    String code = any(own);
    Known link = Objects.requireNonNull(links.get(code));
    String target = "https://example.org/edited/" + next.getAndIncrement();
    link.expected.add(target);
    link.targets.add(target);
    Answer answer =
        send(
            client,
            Kind.EDIT,
            Set.of(200),
            "PATCH",
            API + "/" + code,
            "{\"longUrl\":\"" + target + "\"}");
    if (answer.status() == 200) {
      link.targets.retainAll(Set.of(target));
    }
  }

  /**
   * Makes clients of all servers claim the same code concurrently, each with a different target. At
   * most one may succeed.
   */
  void race(String code, int claims) throws InterruptedException {
    Known link = new Known();
    links.put(code, link);
    Queue<String> winners = new ConcurrentLinkedQueue<>();
    AtomicInteger left = new AtomicInteger(claims);
    List<Thread> racers = new ArrayList<>();
    for (int racer = 0; racer < RACERS; racer++) {
      int server = racer % servers.size();
      racers.add(
          Thread.ofPlatform()
              .start(() -> {
                try (FailoverClient client = client(server)) {
                  while (left.getAndDecrement() > 0) {
                    claim(client, code, link, winners);
                  }
                } catch (IOException e) {
                  wrong.add("a client has ended: " + e);
                }
              }));
    }
    for (Thread racer : racers) {
      racer.join();
    }
    if (winners.size() > 1) {
      wrong.add(code + " was given for " + winners);
    } else if (!winners.isEmpty()) {
      link.targets.retainAll(winners);
      link.isCreated = true;
    }
  }

  private void claim(FailoverClient client, String code, Known link, Queue<String> winners) {
    int number = next.getAndIncrement();
    String target = "https://example.org/" + number;
    link.expected.add(target);
    link.targets.add(target);
    Answer answer =
        send(
            client,
            Kind.CLAIM,
            Set.of(201, 409),
            "POST",
            API,
            "{\"longUrl\":\"" + target + "\",\"shortCode\":\"" + code + "\"}");
    if (answer.status() == 201) {
      winners.add(target);
    } else if (answer.status() == 409 && answer.attempts() == 1) {
      link.targets.remove(target);
    }
  }

  /**
   * Checks that all servers redirect each link to its expected target, and adds any difference to
   * {@link #wrong}.
   */
  void checkLinks() throws IOException {
    List<FailoverClient> clients = new ArrayList<>();
    for (int server = 0; server < servers.size(); server++) {
      clients.add(client(server));
    }
    for (Map.Entry<String, Known> each : links.entrySet()) {
      Known link = each.getValue();
      Set<String> locations = new LinkedHashSet<>();
      for (FailoverClient client : clients) {
        Answer answer = client.send("HEAD", "/" + each.getKey(), "");
        locations.add(answer.status() == 302 ? answer.location() : answer.status() + "");
      }
      String location = locations.iterator().next();
      boolean isRight =
          link.targets.contains(location) || (!link.isCreated && "404".equals(location));
      if (locations.size() > 1 || !isRight) {
        wrong.add(each.getKey() + " leads to " + locations + " instead of " + link.targets);
      }
    }
    for (FailoverClient client : clients) {
      client.close();
    }
  }

  /**
   * Returns the click count that a server reports for each link. A page takes thousands of
   * statements, and one of them can time out while a node catches up. That fails an assertion,
   * which {@link Eventually} repeats.
   */
  Map<String, Long> counted() throws IOException {
    Map<String, Long> counted = new HashMap<>();
    try (FailoverClient client = client(0)) {
      String cursor = "";
      do {
        Answer answer = client.send("GET", API + "?limit=1000" + cursor, "");
        assertThat(answer.status()).as(answer.body()).isNotEqualTo(503);
        Map<String, @Nullable Object> page = JsonTree.object(answer.body());
        for (Object each : (List<?>) Objects.requireNonNull(page.get("links"), answer.body())) {
          Map<?, ?> link = (Map<?, ?>) each;
          Map<?, ?> clicks = (Map<?, ?>) Objects.requireNonNull(link.get("clicks"));
          counted.put((String) link.get("shortCode"), (Long) clicks.get("total"));
        }
        cursor = page.get("next") == null ? "" : "&cursor=" + page.get("next");
      } while (!cursor.isEmpty());
    }
    return counted;
  }

  /** Summarizes the errors and latencies of the requests since this time. */
  String report(long since) {
    StringBuilder report = new StringBuilder();
    for (Kind kind : Kind.values()) {
      List<Done> all =
          done.stream().filter(each -> each.kind == kind && each.begin >= since).toList();
      List<Done> errors = all.stream().filter(each -> !each.error.isEmpty()).toList();
      long longest = all.stream().mapToLong(Done::nanos).max().orElse(0) / 1_000_000;
      long slow = all.stream().filter(each -> each.nanos > 1_000_000_000).count();
      report.append(
          "%-8s %5d, %3d errors%s, longest %5d ms, %d over 1 s%n"
              .formatted(
                  kind,
                  all.size(),
                  errors.size(),
                  errors.isEmpty()
                      ? ""
                      : " from %.1f to %.1f s"
                          .formatted(
                              (errors.getFirst().begin - since) / 1e9,
                              (errors.getLast().begin - since) / 1e9),
                  longest,
                  slow));
      new LinkedHashSet<>(errors.stream().map(Done::error).toList())
          .stream().limit(3).forEach(text -> report.append("    ").append(text).append('\n'));
    }
    return report.toString();
  }
}
