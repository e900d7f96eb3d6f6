package gotourl.crash;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.replica.S3Server;
import gotourl.support.Eventually;
import gotourl.support.GotoProcess;
import gotourl.support.JsonTree;
import gotourl.support.LoopbackProxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a server under load, deletes its data directory, and restores it from a real S3 server. In
 * every second round, connections to the bucket break at random. Each round erases a link, which
 * starts a compaction. The test prints the longest loss with a healthy bucket.
 */
@Tag("process")
@Tag("s3")
class ReplicaKillTest {
  private static final String URL = "s3://" + S3Server.BUCKET + "/goto";
  private static final int ROUNDS =
      Integer.getInteger("gotourl.rounds", Boolean.getBoolean("gotourl.long") ? 100 : 3);

  /** An acknowledged link, with the times of its request and its response. */
  private record Added(String code, String target, long sentNanos, long answeredNanos) {}

  private final Path directory;
  private final Path data;
  private final HttpClient http = HttpClient.newHttpClient();
  private final Random random = new Random(1);
  private final Set<String> codes = ConcurrentHashMap.newKeySet();

  ReplicaKillTest(@TempDir Path directory) {
    this.directory = directory;
    this.data = directory.resolve("data");
  }

  @AfterEach
  void close() {
    http.shutdownNow();
  }

  @Test
  @Tag("long")
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void everyRestoreVerifiesAndIsAPrefixOfTheAcknowledgedChanges() throws Exception {
    try (S3Server s3 = new S3Server(directory);
        LoopbackProxy proxy = new LoopbackProxy(s3.address())) {
      List<Added> added = List.of();
      List<Added> kept = new ArrayList<>();
      String secret = "";
      long killedNanos = 0;
      long longestLossNanos = 0;
      for (int round = 0; round <= ROUNDS; round++) {
        try (GotoProcess server = serve("http://" + proxy.address())) {
          String url = "http://" + server.address();
          List<Added> lost = lostOf(added, url, kept);
          if (round % 2 == 1 && !lost.isEmpty()) {
            longestLossNanos =
                Math.max(longestLossNanos, killedNanos - lost.getFirst().answeredNanos);
          }
          secret = round == 0 ? Files.readString(data.resolve("admin-secret")).strip() : secret;
          if (round == ROUNDS) {
            assertThat(kept).allMatch(link -> exists(link, url));
            checkSignIn(server, url, secret);
            break;
          }
          proxy.breakConnections(round % 2 == 1 ? 0.1 : 0);
          Queue<Added> acknowledged = new ConcurrentLinkedQueue<>();
          List<CompletableFuture<Void>> clients =
              Stream.generate(() ->
                      CompletableFuture.runAsync(
                          () -> addLinks(url, acknowledged), Thread.ofVirtual()::start))
                  .limit(4)
                  .toList();
          Eventually.until("links are added", () -> acknowledged.size() > 100);
          if (!kept.isEmpty()) {
            String code = kept.remove(random.nextInt(kept.size())).code;
            Thread.startVirtualThread(() ->
                CliTestServer.run(
                    "", Map.of("GOTO_FILE", data.toString()), "rm", "-purge", "--", code));
          }
          Thread.sleep(random.nextInt(200, 3_000)); // The moment of the kill is the random input.
          server.signal("KILL").exitCode();
          killedNanos = System.nanoTime();
          clients.forEach(CompletableFuture::join);
          added =
              acknowledged.stream().sorted(Comparator.comparingLong(Added::answeredNanos)).toList();
        }
        proxy.breakConnections(0);
        try (Stream<Path> files = Files.walk(data)) {
          for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(file);
          }
        }
        verify(s3);
      }
      assertThat(kept).isNotEmpty();
      System.out.printf(
          "%d rounds, %d links, longest loss %d ms%n",
          ROUNDS, kept.size(), longestLossNanos / 1_000_000);
    }
  }

  /** The client for Amazon S3 is built, and fails before it sends anything. */
  @Test
  void missingCredentialsAreNamed() throws Exception {
    List<String> prefix =
        List.of(
            "env",
            "-i",
            "HOME=" + directory,
            "AWS_EC2_METADATA_DISABLED=true",
            "AWS_CONFIG_FILE=none",
            "AWS_SHARED_CREDENTIALS_FILE=none");
    try (GotoProcess server =
        GotoProcess.start(prefix, directory, "-http", "127.0.0.1:0", "-replica", URL)) {
      assertThat(server.exitCode()).isOne();
      assertThat(server.err().all()).anyMatch(line -> line.contains("there are no credentials"));
    }
    assertThat(directory).isEmptyDirectory();
  }

  private GotoProcess serve(String endpoint) throws Exception {
    List<String> prefix = new ArrayList<>(List.of("env", "AWS_ENDPOINT_URL=" + endpoint));
    S3Server.VARIABLES.forEach((name, value) -> prefix.add(name + "=" + value));
    return GotoProcess.serve(prefix, directory, "-file", data.toString(), "-replica", URL);
  }

  private static void verify(S3Server s3) {
    Output output =
        CliTestServer.run(
            "",
            S3Server.VARIABLES,
            "verify",
            URL,
            "-replica-endpoint",
            s3.endpoint().toString(),
            "-json");
    assertThat(JsonTree.object(output.line())).containsEntry("sound", true);
  }

  /** Returns the links that were lost, and checks that no later one has survived. */
  private List<Added> lostOf(List<Added> added, String url, List<Added> kept) {
    Map<Boolean, List<Added>> byExistence =
        added.stream().collect(Collectors.partitioningBy(link -> exists(link, url)));
    List<Added> lost = byExistence.getOrDefault(false, List.of());
    List<Added> restored = byExistence.getOrDefault(true, List.of());
    if (!lost.isEmpty()) {
      assertThat(restored).noneMatch(link -> link.sentNanos - lost.getFirst().answeredNanos > 0);
    }
    kept.addAll(restored);
    return lost;
  }

  private void checkSignIn(GotoProcess server, String url, String secret) throws Exception {
    assertThat(server.err().await(line -> line.contains("restored ")))
        .contains(URL, "admin secret still works");
    assertThat(CliTestServer.runAgainst(url, secret, "", "signin").code()).isZero();
    assertThat(CliTestServer.run("", Map.of("GOTO_FILE", data.toString()), "signin").code())
        .isZero();
  }

  private boolean exists(Added link, String url) {
    HttpResponse<String> response = get(url + "/" + link.code).join();
    assertThat(response.statusCode()).isIn(302, 404);
    response
        .headers()
        .firstValue("Location")
        .ifPresent(target -> assertThat(target).isEqualTo(link.target));
    return response.statusCode() == 302;
  }

  /** Adds links until the server is gone. Their long targets fill more than one object a second. */
  private void addLinks(String url, Queue<Added> acknowledged) {
    while (true) {
      String target = "https://example.org/" + UUID.randomUUID().toString().repeat(10);
      long sent = System.nanoTime();
      HttpResponse<String> response =
          get(url + "/add?url=" + target).exceptionally(_ -> null).join();
      if (response == null) {
        return;
      }
      assertThat(response.statusCode()).isEqualTo(200);
      String code = response.body().substring(response.body().lastIndexOf('/') + 1);
      assertThat(codes.add(code)).as("%s is new", code).isTrue();
      acknowledged.add(new Added(code, target, sent, System.nanoTime()));
      LockSupport.parkNanos(10_000_000);
    }
  }

  private CompletableFuture<HttpResponse<String>> get(String url) {
    return http.sendAsync(
        HttpRequest.newBuilder(URI.create(url)).header("Accept", "text/plain").build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
