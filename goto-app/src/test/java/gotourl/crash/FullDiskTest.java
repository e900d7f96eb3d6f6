package gotourl.crash;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.support.Eventually;
import gotourl.support.GotoProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a server on a real file system that fills up or is read-only, and then recovers. */
@Tag("process")
@Tag("root")
class FullDiskTest {

  private static final String SMALL = "size=8m";
  private static final String LARGE = "size=64m";

  /** A URL suffix so long that the small file system holds fewer than {@link #MAX_LINKS} links. */
  private static final String LONG = "x".repeat(6_000);

  private static final int MAX_LINKS = 2_000;
  private static final int LINKS_LATER = 100;
  private static final int REFUSALS = 20;
  private static final Duration REFUSED_WITHIN = Duration.ofSeconds(1);
  private static final Duration RESUMED_WITHIN = Duration.ofSeconds(5);

  @TempDir Path dir;

  private final HttpClient http = HttpClient.newHttpClient();

  /** The target of each acknowledged link, by its path. */
  private final Map<String, String> saved = new LinkedHashMap<>();

  private int targets;

  @BeforeEach
  void aSmallFileSystem() throws Exception {
    Files.createDirectory(disk());
    run("mount", "-t", "tmpfs", "-o", SMALL, "tmpfs", disk().toString());
  }

  @AfterEach
  void unmount() throws Exception {
    // The verify command runs in this JVM, where click files stay mapped until they are collected.
    run("umount", "--lazy", disk().toString());
  }

  @Test
  @Tag("long")
  void redirectsContinueOnAFullDiskAndSavingResumesWhenSpaceIsFreed() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir, "-file", data())) {
      fill(server);
      assertThat(saved).isNotEmpty();
      assertServed(server);
      for (int i = 0; i < REFUSALS; i++) {
        assertThat(trySave(server)).isFalse();
      }
      assertServed(server);
      run("mount", "-o", "remount," + LARGE, disk().toString());
      awaitSaved(server);
      for (int i = 0; i < LINKS_LATER; i++) {
        assertThat(trySave(server)).isTrue();
      }
      assertServed(server);
      assertThat(server.terminate().exitCode()).isZero();
    }
    Output verify = CliTestServer.runIn(dir, "verify", "-file", data());
    assertThat(verify.code()).as("%s", verify).isZero();
    try (GotoProcess server = GotoProcess.serve(dir, "-file", data())) {
      assertServed(server);
    }
  }

  @Test
  @Tag("long")
  void startupOnAFullDiskServesLinksAndSavesOnceSpaceIsFreed() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir, "-file", data())) {
      fill(server);
      assertThat(server.terminate().exitCode()).isZero();
    }
    for (String ending : List.of("KILL", "TERM")) {
      try (GotoProcess server = GotoProcess.serve(dir, "-file", data())) {
        assertServed(server);
        assertThat(trySave(server)).isFalse();
        assertThat(server.err().all())
            .anyMatch(line -> line.contains("saving needs a writable disk with "));
        server.signal(ending).exitCode();
      }
    }
    try (GotoProcess server = GotoProcess.serve(dir, "-file", data())) {
      run("mount", "-o", "remount," + LARGE, disk().toString());
      awaitSaved(server);
      assertServed(server);
      assertThat(server.terminate().exitCode()).isZero();
    }
  }

  @Test
  void startupOnAReadOnlyDiskServesLinksAndSavesOnceItIsWritable() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir, "-file", data())) {
      assertThat(trySave(server)).isTrue();
      assertThat(server.terminate().exitCode()).isZero();
    }
    run("mount", "-o", "remount,ro", disk().toString());
    try (GotoProcess server = GotoProcess.serve(dir, "-file", data())) {
      assertServed(server);
      assertThat(trySave(server)).isFalse();
      run("mount", "-o", "remount,rw", disk().toString());
      awaitSaved(server);
      try (GotoProcess second = GotoProcess.start(dir, "-http", "127.0.0.1:0", "-file", data())) {
        assertThat(second.exitCode()).isEqualTo(1);
      }
      assertServed(server);
      assertThat(server.terminate().exitCode()).isZero();
    }
  }

  @Test
  @Tag("long")
  void clicksOnAFullDiskAreWrittenWhenSpaceIsFreed() throws Exception {
    int rounds = 5;
    try (GotoProcess server = GotoProcess.serve(dir, "-file", data())) {
      fill(server);
      for (int i = 0; i < rounds; i++) {
        assertServed(server);
      }
      run("mount", "-o", "remount," + LARGE, disk().toString());
      assertThat(server.terminate().exitCode()).isZero();
    }
    assertThat(Visitors.counted(dir, data())).isEqualTo((long) rounds * saved.size());
  }

  /** Adds links until the server refuses one. */
  private void fill(GotoProcess server) throws Exception {
    while (trySave(server)) {
      assertThat(saved.size()).isLessThan(MAX_LINKS);
    }
  }

  private void awaitSaved(GotoProcess server) {
    Eventually.until(
        RESUMED_WITHIN,
        "saving has resumed",
        () -> {
          try {
            return trySave(server);
          } catch (AssertionError e) {
            throw new IllegalStateException("a wrong refusal must not be retried", e);
          }
        });
  }

  /**
   * Tries to add a link, and returns whether it was saved. If the server refuses the link, it must
   * do so promptly and with status 503.
   */
  private boolean trySave(GotoProcess server) throws Exception {
    String target = "https://example.org/" + targets++ + "/" + LONG;
    long begin = System.nanoTime();
    HttpResponse<String> answer = get(server, "/add?url=" + target);
    if (answer.statusCode() == 200) {
      saved.put(answer.body().substring(answer.body().lastIndexOf('/')), target);
      return true;
    }
    assertThat(answer.statusCode()).isEqualTo(503);
    assertThat(answer.headers().firstValue("Retry-After")).isPresent();
    assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(REFUSED_WITHIN);
    return false;
  }

  private void assertServed(GotoProcess server) throws Exception {
    for (Map.Entry<String, String> each : saved.entrySet()) {
      HttpResponse<String> answer = get(server, each.getKey());
      assertThat(answer.statusCode()).isEqualTo(302);
      assertThat(answer.headers().firstValue("Location")).hasValue(each.getValue());
    }
  }

  private HttpResponse<String> get(GotoProcess server, String path) throws Exception {
    URI uri = URI.create("http://" + server.address() + path);
    return http.send(
        HttpRequest.newBuilder(uri).header("Accept", "text/plain").build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private Path disk() {
    return dir.resolve("disk");
  }

  private String data() {
    return disk().resolve("links").toString();
  }

  private static void run(String... command) throws Exception {
    Process process = new ProcessBuilder(command).inheritIO().start();
    assertThat(process.waitFor()).as("%s", String.join(" ", command)).isZero();
  }
}
