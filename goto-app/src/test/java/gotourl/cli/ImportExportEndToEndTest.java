package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer.Output;
import gotourl.support.Eventually;
import gotourl.support.GotoProcess;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests imports and exports with the packaged server, including an import that is killed midway.
 */
@Tag("process")
@Tag("slow")
class ImportExportEndToEndTest {

  private static final int LINKS = 20_000;

  @TempDir Path dir;

  private Path source() throws IOException {
    Path file = dir.resolve("links.ndjson");
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      for (int i = 0; i < LINKS; i++) {
        out.write(
            "{\"shortCode\":\"c%d\",\"longUrl\":\"https://example.org/%d\",\"tags\":[\"t%d\"],\"createdAt\":\"2020-01-01T00:00:00Z\"}\n"
                .formatted(i, i, i % 7));
      }
      out.write("{\"shortCode\":\"add\",\"longUrl\":\"https://example.org/\"}\n");
    }
    return file;
  }

  /**
   * Runs a command in this JVM. Only the server and the imports that are killed need a separate
   * process.
   */
  private static Output run(Map<String, String> environment, String... words) {
    return CliTestServer.run("", environment, words);
  }

  private static String end(Output output, int exitCode) {
    assertThat(output.code()).as("%s", output.err()).isEqualTo(exitCode);
    return String.join("\n", output.out());
  }

  private String path(String name) {
    return dir.resolve(name).toString();
  }

  @Test
  void aRunningServerImportsAFileAndExportsTheSameData() throws Exception {
    Path source = source();
    try (GotoProcess server = GotoProcess.serve(dir, "-file", "first", "-host", "go.example")) {
      Map<String, String> secret =
          Map.of("GOTO_SECRET_FILE", dir.resolve("first").resolve("admin-secret").toString());
      String url = "http://" + server.address();
      Output imported = run(secret, "import", source.toString(), "-server", url);
      assertThat(end(imported, 1))
          .isEqualTo(source + ": 20000 links added, 0 already there, 1 rejected (at " + url + ")");
      assertThat(imported.err()).anyMatch(line -> line.startsWith("line 20001: code \"add\""));
      assertThat(end(run(secret, "jobs", "-server", url), 0))
          .startsWith("1  import the upload, done, started ");
      assertThat(end(run(secret, "export", path("x"), "-sensitive", "-server", url), 0)).isEmpty();
      assertThat(end(run(secret, "jobs", "2", "-server", url), 0))
          .contains("export goto, done")
          .endsWith(": 20000 links");
      assertThat(server.terminate().exitCode()).isZero();
    }
    assertThat(end(run(Map.of(), "import", path("x"), "-file", path("second")), 0))
        .isEqualTo(
            path("x")
                + ": 20000 links added, 0 already there, 0 rejected (in "
                + path("second")
                + ")");
    end(run(Map.of(), "export", path("y"), "-sensitive", "-file", path("second")), 0);
    assertThat(Files.mismatch(dir.resolve("x"), dir.resolve("y"))).isEqualTo(-1);
  }

  @Test
  @Tag("long")
  void anImportKilledAtAnyPointGivesTheSameResultWhenRerun() throws Exception {
    Path source = source();
    end(run(Map.of(), "import", source.toString(), "-file", path("whole")), 1);
    end(run(Map.of(), "export", path("whole.ndjson"), "-file", path("whole")), 0);
    for (int kill = 0; kill < 5; kill++) {
      try (GotoProcess killed =
          GotoProcess.start(dir, "import", source.toString(), "-file", "torn")) {
        Path segments = dir.resolve("torn");
        long wanted = 150_000L * kill;
        while (!killed.hasEnded() && bytes(segments) < wanted) {
          // The loop polls every millisecond instead of using Eventually, whose longer pauses could
          // let the import finish before it is killed.
          Thread.sleep(1);
        }
        killed.signal("KILL").exitCode();
      }
    }
    String last = end(run(Map.of(), "import", source.toString(), "-file", path("torn")), 1);
    assertThat(last).contains(" already there, 1 rejected");
    end(run(Map.of(), "export", path("torn.ndjson"), "-file", path("torn")), 0);
    // The import that was killed and repeated must export exactly the same file as the one that ran
    // without interruption. Link numbers and timestamps cannot differ, because both are determined
    // by the source file.
    assertThat(Files.readString(dir.resolve("torn.ndjson")))
        .isEqualTo(Files.readString(dir.resolve("whole.ndjson")));
    assertThat(end(run(Map.of(), "verify", "-file", path("torn")), 0)).isNotEmpty();
  }

  private static long bytes(Path directory) throws IOException {
    if (Files.notExists(directory)) {
      return -1;
    }
    long bytes = 0;
    try (var files = Files.list(directory)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".seg")).toList()) {
        bytes += Files.size(file);
      }
    }
    return bytes;
  }

  @Test
  @Tag("long")
  void anInterruptedUploadIsReportedByItsJob() throws Exception {
    Path source = source();
    Path packed = dir.resolve("links.gz");
    try (GZIPOutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      out.write(Files.readAllBytes(source));
    }
    byte[] whole = Files.readAllBytes(packed);
    Files.write(packed, java.util.Arrays.copyOf(whole, whole.length / 2));
    try (GotoProcess server = GotoProcess.serve(dir, "-file", "first", "-host", "go.example")) {
      Map<String, String> secret =
          Map.of("GOTO_SECRET_FILE", dir.resolve("first").resolve("admin-secret").toString());
      String url = "http://" + server.address();
      Output cut = run(secret, "import", packed.toString(), "-server", url);
      end(cut, 1);
      assertThat(cut.err())
          .singleElement()
          .asString()
          .contains("goto: Job 1 failed: reading the")
          .contains("it is safe to run the import again");
      assertThat(end(run(secret, "jobs", "1", "-server", url), 0)).contains(", failed, ");
    }
    assertThat(Files.readString(source, StandardCharsets.UTF_8)).isNotEmpty();
  }

  @Test
  @Tag("long")
  void aServerWritesABackupToTheConfiguredDirectory() throws Exception {
    try (GotoProcess server =
        GotoProcess.serve(
            dir,
            "-file",
            "first",
            "-host",
            "go.example",
            "-backup-dir",
            dir.resolve("b").toString())) {
      Map<String, String> secret =
          Map.of("GOTO_SECRET_FILE", dir.resolve("first").resolve("admin-secret").toString());
      String url = "http://" + server.address();
      end(run(secret, "import", source().toString(), "-server", url), 1);
      assertThat(post(server, "/-/api/v1/backup"))
          .startsWith("HTTP/1.1 202 ")
          .contains("\"kind\":\"backup\",\"state\":\"running\"");
      String job =
          Eventually.await(
              () -> end(run(secret, "jobs", "2", "-server", url), 0),
              text -> text.contains(" done, "));
      assertThat(job).contains("backup").endsWith(" bytes copied");
    }
    end(run(Map.of(), "export", path("x"), "-file", path("b")), 0);
    end(run(Map.of(), "export", path("y"), "-file", path("first")), 0);
    assertThat(Files.mismatch(dir.resolve("x"), dir.resolve("y"))).isEqualTo(-1);
  }

  private String post(GotoProcess server, String path) throws Exception {
    String[] address = server.address().split(":", -1);
    String secret = Files.readString(dir.resolve("first").resolve("admin-secret")).strip();
    try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]))) {
      String request =
          "POST %s HTTP/1.1\r\nHost: go.example\r\nAuthorization: Bearer %s\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"
              .formatted(path, secret);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }
}
