package gotourl.bench.redirect;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.http.HttpServer;
import gotourl.http.InheritedSockets;
import gotourl.http.Listener;
import gotourl.http.handler.AddMode;
import gotourl.http.handler.ApiOptions;
import gotourl.http.handler.PublicOptions;
import gotourl.http.proxy.TrustedProxies;
import gotourl.http.redirect.RedirectServices;
import gotourl.http.redirect.UnknownCodeOptions;
import gotourl.journal.SyncPolicy;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.link.redirect.Redirector;
import gotourl.link.redirect.RobotsTxt;
import gotourl.link.service.Passwords;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.embedded.EmbeddedStore;
import gotourl.visitor.CountryLookup;
import gotourl.visitor.ShareSalt;
import gotourl.visitor.VisitorFactory;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the CPU time of an event loop that serves cached links of a cluster with one that serves
 * the embedded store. Both run in this process and take short turns, so that noise affects them
 * alike. Neither records clicks.
 *
 * <pre>
 *   ClusterCost CLUSTER DIRECTORY LINKS WARMUPS ROUNDS COMMAND...
 * </pre>
 *
 * <p>The command drives a server for one turn. {@code URL} in it becomes the server's, {@code KEYS}
 * the file with the codes, {@code CODE} one of them; it must say how many requests were answered,
 * as wrk's script or h2load do.
 */
public final class ClusterCost {

  private static final Pattern REQUESTS =
      Pattern.compile("^RESULT (\\d+)|, (\\d+) succeeded", Pattern.MULTILINE);

  private static final int MAX_SAVE_QUEUE = 1 << 16;
  private static final int MAX_ADDS = 200;

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private ClusterCost() {}

  /** A server with one event loop. */
  private record Subject(HttpServer server, long thread, List<Double> micros) {

    /** Drives the server once; returns the CPU time of its event loop for a redirect. */
    double turn(Path keys, List<String> command) throws IOException, InterruptedException {
      var address = (InetSocketAddress) server.listeners().getFirst().address();
      String url = "http://127.0.0.1:" + address.getPort();
      List<String> words =
          command.stream()
              .map(word ->
                  word.replace("URL", url)
                      .replace("KEYS", keys.toString())
                      .replace("CODE", code(0)))
              .toList();
      long before = THREADS.getThreadCpuTime(thread);
      Process load = new ProcessBuilder(words).redirectErrorStream(true).start();
      String output = new String(load.getInputStream().readAllBytes(), UTF_8);
      long nanos = THREADS.getThreadCpuTime(thread) - before;
      Matcher matcher = REQUESTS.matcher(output);
      if (load.waitFor() != 0 || !matcher.find()) {
        throw new IOException("the load failed: " + output);
      }
      long requests =
          Long.parseLong(matcher.group(1) == null ? matcher.group(2) : matcher.group(1));
      return nanos / 1e3 / requests;
    }

    double median() {
      double[] sorted = micros.stream().mapToDouble(each -> each).sorted().toArray();
      return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
  }

  public static void main(String[] args) {
    int exit = 0;
    try {
      compare(args);
    } catch (Exception e) {
      e.printStackTrace();
      exit = 1;
    }
    // Threads of the servers would keep the process alive.
    System.exit(exit);
  }

  private static void compare(String[] args) throws Exception {
    Path directory = Path.of(args[1]);
    int links = Integer.parseInt(args[2]);
    int warmups = Integer.parseInt(args[3]);
    int rounds = Integer.parseInt(args[4]);
    List<String> command = Arrays.asList(args).subList(5, args.length);
    try (EmbeddedStore store =
        EmbeddedStore.open(
            new EmbeddedStore.Options(directory, SyncPolicy.NEVER, MAX_SAVE_QUEUE, false))) {
      Path keys = directory.resolveSibling("keys");
      Files.write(keys, add(store, links));
      Subject embedded = start(store);
      Subject cluster = start(inCluster(args[0], links));
      for (int round = -warmups; round < rounds; round++) {
        // Each goes first as often as the other.
        for (Subject subject :
            round % 2 == 0 ? List.of(embedded, cluster) : List.of(cluster, embedded)) {
          double micros = subject.turn(keys, command);
          // In its first second a busy machine may answer nothing.
          if (round >= 0 && Double.isFinite(micros)) {
            subject.micros().add(micros);
          }
        }
      }
      System.out.printf(
          "RESULT %.3f %.3f %.3f%n",
          embedded.median(), cluster.median(), cluster.median() / embedded.median());
      cluster.server().close();
      embedded.server().close();
    }
  }

  private static String code(int link) {
    return Integer.toString(link + 1_000_000, Character.MAX_RADIX);
  }

  private static LinkStore inCluster(String url, int links) throws ClusterException {
    CassandraStore store =
        CassandraStore.open(
            new CassandraStore.Options(
                ClusterAddress.parse(url),
                Duration.ofSeconds(5),
                1 << 26,
                Duration.ofDays(1),
                2,
                1));
    add(store, links);
    return store;
  }

  private static List<String> add(LinkStore store, int links) {
    List<String> codes = new ArrayList<>();
    ArrayDeque<CompletionStage<?>> adding = new ArrayDeque<>();
    for (int i = 0; i < links; i++) {
      String code = code(i);
      if (LinkKey.parse(store.domain(), code) instanceof LinkKey.Valid(LinkKey key)) {
        adding.add(store.add(key, "https://example.com/some/path/" + i));
        if (adding.size() == MAX_ADDS || i == links - 1) {
          adding.forEach(each -> each.toCompletableFuture().join());
          adding.clear();
        }
        codes.add(code);
      }
    }
    return codes;
  }

  private static Subject start(LinkStore store) {
    BaseUrl base = BaseUrl.parse("localhost");
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(base, Set.of()));
    Set<Long> before = threads();
    HttpServer server =
        HttpServer.bind(
            new HttpServer.Options(
                List.of(
                    new Listener(
                        Listener.Kind.PLAIN,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))),
                null,
                0,
                base,
                302,
                AddMode.OPEN,
                "Goto",
                Optional.empty(),
                TrustedProxies.parse(System.getProperty("proxies", "")),
                new UnknownCodeOptions(Optional.empty(), Optional.empty()),
                RobotsTxt.Options.NONE,
                List.of(),
                false,
                new ApiOptions(false, false, Set.of()),
                PublicOptions.NONE),
            InheritedSockets.NONE,
            store,
            new Shortener(store, policy, new Shortener.Options(7, true)),
            new RedirectServices(
                new Redirector(policy, InstantSource.system(), store::visits),
                new VisitorFactory(CountryLookup.UNKNOWN, ShareSalt.random()),
                new Passwords(new SecureRandom())),
            null,
            1,
            null,
            null,
            HttpServer.Acme.NONE);
    server.accept();
    long loop =
        threads().stream()
            .filter(id -> !before.contains(id))
            .filter(id -> THREADS.getThreadInfo(id).getThreadName().startsWith("goto-loop"))
            .findFirst()
            .orElseThrow();
    return new Subject(server, loop, new ArrayList<>());
  }

  private static Set<Long> threads() {
    return Set.copyOf(Arrays.stream(THREADS.getAllThreadIds()).boxed().toList());
  }
}
