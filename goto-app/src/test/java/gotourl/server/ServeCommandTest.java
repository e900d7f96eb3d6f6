package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.console.ExitCode;
import gotourl.support.GotoProcess;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the packaged server's startup, startup errors, reloading and shutdown. */
@Tag("process")
@Tag("slow")
class ServeCommandTest {

  /**
   * A store.gob file of the original Go program, in which the code 0 redirects to
   * http://example.com/.
   */
  private static final byte[] GOB =
      HexFormat.of()
          .parseHex(
              "24ff81030101067265636f726401ff8200010201034b6579010c00010355524c010c0000001bff820101300113687474703a2f2f6578616d706c652e636f6d2f00");

  private static final String JSON = "{\"Key\":\"0\",\"URL\":\"http://example.com/\"}\n";

  @TempDir Path dir;

  @Test
  void printsItsAddressOnceItAcceptsConnections() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir, "-host", "https://go.localhost")) {
      assertThat(server.out().all()).containsExactly("Server listening at https://go.localhost");
      String port = server.address().substring(server.address().lastIndexOf(':') + 1);
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port))) {
        assertThat(socket.isConnected()).isTrue();
      }
    }
  }

  @Test
  void theLogHasASignInCommandThatWorksInAnyDirectory() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir, "-file", "my data")) {
      String command = "goto signin -file '" + dir.toRealPath().resolve("my data") + "'";
      server.err().await(line -> line.contains("run \"" + command + "\""));
    }
  }

  @Test
  void aMissingDataDirectoryIsCreatedAndLoggedOnce() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir)) {
      server.err().await(line -> line.contains("created the data directory"));
      assertThat(dir.resolve("goto-data")).isDirectory();
      assertThat(server.terminate().exitCode()).isZero();
    }
    try (GotoProcess server = GotoProcess.serve(dir)) {
      assertThat(server.terminate().exitCode()).isZero();
      assertThat(server.err().all()).noneMatch(line -> line.contains("created the data"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TERM", "INT"})
  void aSignalStopsTheServerWithExitCode0AndIsLogged(String signal) throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir)) {
      assertThat(server.signal(signal).exitCode()).isZero();
      assertThat(server.err().all()).anyMatch(line -> line.endsWith("cli: stopping"));
      assertThat(server.err().all().getLast()).endsWith("cli: stopped");
    }
  }

  /**
   * logrotate sends SIGHUP even if the access log has been turned off. The server must keep running
   * although it has nothing to reload.
   */
  @Test
  void sighupNeverStopsAServerWithoutATerminal() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir)) {
      server.signal("HUP");
      server.err().await(line -> line.endsWith("SIGHUP: there is nothing to reload"));
      assertThat(status(server, "none")).isEqualTo(404);
      assertThat(server.terminate().exitCode()).isZero();
    }
  }

  @Test
  void sighupDuringStartupIsHandledAfterwards() throws Exception {
    // The blocklist is a named pipe, so startup blocks while the server reads it. The server has
    // already opened the data directory at that point.
    Path blocklist = dir.resolve("blocklist");
    assertThat(new ProcessBuilder("mkfifo", blocklist.toString()).start().waitFor()).isZero();
    try (GotoProcess server =
        GotoProcess.start(dir, "-http", "127.0.0.1:0", "-blocklist", blocklist.toString())) {
      try (OutputStream _ = Files.newOutputStream(blocklist)) {
        server.signal("HUP");
        Files.move(
            Files.createFile(dir.resolve("empty")), blocklist, StandardCopyOption.REPLACE_EXISTING);
      }
      server.err().await(line -> line.contains("SIGHUP: "));
      assertThat(status(server, "none")).isEqualTo(404);
      assertThat(server.terminate().exitCode()).isZero();
    }
  }

  @Test
  @EnabledOnOs(
      value = OS.LINUX,
      disabledReason = "needs /proc and the script command of util-linux")
  void sighupFromItsTerminalStopsTheServerCleanly() throws Exception {
    try (GotoProcess terminal = GotoProcess.serve(GotoProcess.inTerminal(""), dir)) {
      String pid = Files.readString(dir.resolve("goto-data/LOCK")).strip();
      GotoProcess.signal("HUP", Long.parseLong(pid));
      assertThat(terminal.exitCode()).isZero();
      assertThat(terminal.out().all().getLast()).endsWith("cli: stopped");
    }
  }

  @Test
  void aRefusedRequestGivesAOneLineError() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir)) {
      for (List<String> words :
          List.of(List.of("add", "javascript:alert(1)"), List.of("get", "none"))) {
        try (GotoProcess client =
            GotoProcess.start(dir, words.get(0), words.get(1), "-host", server.address())) {
          assertThat(client.exitCode()).isEqualTo(ExitCode.FAILED);
          assertThat(client.out().all()).isEmpty();
          assertThat(client.err().all()).singleElement().asString().startsWith("goto: ");
        }
      }
    }
  }

  @Test
  void aSecondServerOnTheSameDirectoryReportsWhichProcessHasIt() throws Exception {
    try (GotoProcess first = GotoProcess.serve(dir)) {
      try (GotoProcess second = GotoProcess.start(dir, "-http", "127.0.0.1:0")) {
        assertThat(refusal(second)).contains(Long.toString(first.pid()));
      }
      try (GotoProcess importing = importing(JSON)) {
        assertThat(importing.exitCode()).isZero();
        assertThat(importing.out().all())
            .singleElement()
            .asString()
            .endsWith(" (via the running server at http://" + first.address() + ")");
      }
      assertThat(first.hasEnded()).isFalse();
    }
  }

  @Test
  void aPortInUseGivesAOneLineError() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        GotoProcess server = GotoProcess.start(dir, "-http", "127.0.0.1:" + taken.getLocalPort())) {
      assertThat(refusal(server))
          .contains("cannot listen on 127.0.0.1:" + taken.getLocalPort())
          .containsIgnoringCase("in use");
      assertThat(dir.resolve("goto-data")).as("nothing is left behind").doesNotExist();
    }
  }

  @Test
  void severalListenersAreEachPrintedAndServeTheSameLinks() throws Exception {
    X509Bundle certificate = certificate();
    write(certificate);
    try (GotoProcess server = GotoProcess.serve(dir, tls("-https-redirect", "127.0.0.1:0"))) {
      String code = linkOn(server);
      String tls = server.err().await(line -> line.contains("listening for TLS on "));
      String to = server.err().await(line -> line.contains("redirecting to HTTPS on "));
      assertThat(tlsStatus(address(tls), certificate, code)).isEqualTo(302);
      assertThat(status(address(to), code)).isEqualTo(301);
    }
  }

  @Test
  void sighupLoadsTheNewCertificateAndKeepsServing() throws Exception {
    write(certificate());
    try (GotoProcess server = GotoProcess.serve(dir, tls("-hsts", "60"))) {
      String tls = server.err().await(line -> line.contains("listening for TLS on "));
      X509Bundle next = certificate();
      write(next);
      server.signal("HUP").err().await(line -> line.contains("loaded the new certificate"));
      assertThat(tlsStatus(address(tls), next, "none")).isEqualTo(404);
      assertThat(server.terminate().exitCode()).isZero();
    }
  }

  @Test
  void anUnusableCertificateGivesAOneLineError() throws Exception {
    write(certificate());
    Files.writeString(dir.resolve("key.pem"), certificate().getPrivateKeyPEM());
    try (GotoProcess server = GotoProcess.start(dir, tls("-http", "127.0.0.1:0"))) {
      assertThat(refusal(server))
          .isEqualTo("goto: the private key in key.pem does not match the certificate in cert.pem");
    }
    Files.delete(dir.resolve("cert.pem"));
    try (GotoProcess server = GotoProcess.start(dir, tls())) {
      assertThat(refusal(server)).isEqualTo("goto: cert.pem does not exist");
    }
  }

  @Test
  void aHostIsBlockedOnceItIsAddedToTheBlocklist() throws Exception {
    Files.writeString(dir.resolve("blocked"), "# nobody yet\n");
    try (GotoProcess server = GotoProcess.serve(dir, "-blocklist", "blocked")) {
      String code = linkOn(server);
      assertThat(status(server, code)).isEqualTo(302);
      Files.writeString(dir.resolve("blocked"), "Example.COM\n");
      server.err().await(line -> line.contains("links to 1 host are blocked"));
      assertThat(status(server, code)).isEqualTo(404);
      try (GotoProcess client =
          GotoProcess.start(dir, "add", "http://www.example.com/", "-host", server.address())) {
        assertThat(refusal(client)).contains("does not allow links to that host");
      }
      Files.writeString(dir.resolve("blocked"), "");
      server.signal("HUP").err().await(line -> line.contains("loaded the new list: links to 0"));
      assertThat(status(server, code)).isEqualTo(302);
      assertThat(server.terminate().exitCode()).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"-blocklist, example.com", "-allowlist, example.org"})
  void linksToForbiddenHostsAreNotImported(String list, String host) throws Exception {
    Files.writeString(dir.resolve("hosts"), host);
    Files.writeString(dir.resolve("links.json"), JSON);
    try (GotoProcess program = GotoProcess.start(dir, "import", "links.json", list, "hosts")) {
      assertThat(program.exitCode()).isOne();
      assertThat(program.out().all())
          .containsExactly("links.json: 0 links added, 0 already there, 1 rejected (in goto-data)");
    }
  }

  @Test
  void anInvalidAllowlistGivesAOneLineError() throws Exception {
    Files.writeString(dir.resolve("allowed"), "http://example.com/\n");
    try (GotoProcess server =
        GotoProcess.start(dir, "-http", "127.0.0.1:0", "-allowlist", "allowed")) {
      assertThat(refusal(server)).contains("allowed, line 1: ");
    }
  }

  @Test
  void aSocketOfAKilledServerIsTakenOver() throws Exception {
    String[] words = {"-http", "unix:goto.sock"};
    try (GotoProcess server = GotoProcess.serve(dir, words)) {
      server.err().await(line -> line.endsWith("cli: listening on unix:goto.sock"));
      assertThat(server.signal("KILL").exitCode()).isNotZero();
    }
    assertThat(dir.resolve("goto.sock")).exists();
    try (GotoProcess server = GotoProcess.serve(dir, words)) {
      assertThat(server.terminate().exitCode()).isZero();
    }
    assertThat(dir.resolve("goto.sock")).doesNotExist();
  }

  @Test
  void aDirectoryThatCannotBeCreatedGivesAOneLineError() throws Exception {
    Files.writeString(dir.resolve("file"), "");
    try (GotoProcess server =
        GotoProcess.start(dir, "-http", "127.0.0.1:0", "-file", "file/data")) {
      assertThat(refusal(server)).contains("file/data");
    }
  }

  @Test
  void aDirectoryWithOtherFilesGivesAOneLineError() throws Exception {
    Files.createDirectory(dir.resolve("letters"));
    Files.writeString(dir.resolve("letters/letter.txt"), "dear");
    try (GotoProcess server = GotoProcess.start(dir, "-http", "127.0.0.1:0", "-file", "letters")) {
      assertThat(refusal(server)).contains("letters is not empty");
    }
  }

  @Test
  void aReadOnlyDirectoryGivesAOneLineErrorAndIsLeftAlone() throws Exception {
    String code = addLinkAndStop();
    Path data = dir.resolve("goto-data");
    List<String> before = names(data);
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("r-x------"));
    try (GotoProcess server =
        GotoProcess.start(GotoProcess.OBEYING_PERMISSIONS, dir, "-http", "127.0.0.1:0")) {
      assertThat(refusal(server)).contains("goto-data", "permission denied");
    } finally {
      Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
    }
    assertThat(names(data)).isEqualTo(before);
    try (GotoProcess server = GotoProcess.serve(dir)) {
      assertThat(status(server, code)).isEqualTo(302);
    }
  }

  @Test
  void aMissingSegmentBlocksStartupUntilTheLossIsAcceptedOnce() throws Exception {
    String first = addLinkAndStop();
    String lost = addLinkAndStop();
    String last = addLinkAndStop();
    Files.delete(dir.resolve("goto-data/0000000000000002.seg"));
    try (GotoProcess server = GotoProcess.start(dir, "-http", "127.0.0.1:0")) {
      assertThat(refusal(server)).contains("0000000000000002.seg is missing", "-accept-loss");
    }
    for (String[] words : new String[][] {{"-accept-loss"}, {}}) {
      try (GotoProcess server = GotoProcess.serve(dir, words)) {
        assertThat(status(server, first)).isEqualTo(302);
        assertThat(status(server, lost)).isEqualTo(404);
        assertThat(status(server, last)).isEqualTo(302);
        assertThat(server.terminate().exitCode()).isZero();
      }
    }
  }

  @Test
  void aCaseFoldingMismatchGivesAOneLineError() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir)) {
      assertThat(server.terminate().exitCode()).isZero();
    }
    try (GotoProcess server = GotoProcess.start(dir, "-http", "127.0.0.1:0", "-case-insensitive")) {
      assertThat(refusal(server)).contains("case");
    }
  }

  @Test
  void aLegacyFileGivenAsTheDirectorySuggestsTheImportCommand() throws Exception {
    Files.write(dir.resolve("store.gob"), GOB);
    Files.writeString(dir.resolve("my links.json"), JSON);
    try (GotoProcess server = GotoProcess.start(dir, "-file", "store.gob")) {
      assertThat(refusal(server)).endsWith("goto import store.gob -file goto-data");
    }
    try (GotoProcess server = GotoProcess.start(dir, "-file", "my links.json")) {
      assertThat(refusal(server)).endsWith("goto import 'my links.json' -file goto-data");
    }
  }

  @Test
  void aNearbyLegacyFileIsMentionedOnlyOnTheFirstStart() throws Exception {
    Files.write(dir.resolve("store.gob"), GOB);
    try (GotoProcess server = GotoProcess.serve(dir, "-file", "data")) {
      server.err().await(line -> line.endsWith("goto import store.gob -file data"));
      assertThat(server.terminate().exitCode()).isZero();
    }
    try (GotoProcess server = GotoProcess.serve(dir, "-file", "data")) {
      assertThat(server.terminate().exitCode()).isZero();
      assertThat(server.err().all()).noneMatch(line -> line.contains("goto import"));
    }
  }

  @Test
  void theSuggestedCommandImportsTheLinks() throws Exception {
    Files.write(dir.resolve("store.gob"), GOB);
    for (String counts : List.of("1 links added, 0 already", "0 links added, 1 already")) {
      try (GotoProcess program =
          GotoProcess.start(dir, "import", "store.gob", "-file", "goto-data")) {
        assertThat(program.exitCode()).isZero();
        assertThat(program.out().all()).singleElement().asString().contains(counts);
      }
    }
    try (GotoProcess server = GotoProcess.serve(dir)) {
      assertThat(get(server, "0")).isEqualTo("http://example.com/");
    }
    try (GotoProcess program = GotoProcess.start(dir, "verify")) {
      assertThat(program.exitCode()).isZero();
      assertThat(program.out().all().getLast()).contains("sound; 1 links");
    }
  }

  @Test
  void aFileInAnUnknownFormatGivesAOneLineError() throws Exception {
    try (GotoProcess program = importing("no links in here\n")) {
      assertThat(refusal(program)).contains("links.json");
    }
  }

  @Test
  void refusedRowsAreReportedAndTheOthersImported() throws Exception {
    try (GotoProcess program =
        importing(JSON + "{\"Key\":\"bad\",\"URL\":\"javascript:alert(1)\"}\n")) {
      assertThat(program.exitCode()).isOne();
      assertThat(program.out().all())
          .containsExactly("links.json: 1 links added, 0 already there, 1 rejected (in goto-data)");
      assertThat(program.err().all()).anyMatch(line -> line.contains("bad"));
    }
  }

  @Test
  void addingRequiresAnApiKeyByDefaultOnAPublicHost() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir, "-host", "go.example");
        GotoProcess client =
            GotoProcess.start(dir, "add", "http://example.com/", "-host", server.address())) {
      assertThat(refusal(client)).contains("an API key is required");
      assertThat(server.terminate().exitCode()).isZero();
    }
  }

  /** Starts a server, adds a link, stops the server, and returns the link's code. */
  private String addLinkAndStop() throws Exception {
    try (GotoProcess server = GotoProcess.serve(dir)) {
      String shortUrl = command(server, "add", "http://example.com/a?b=c").line();
      assertThat(shortUrl).startsWith("http://localhost:3000/");
      assertThat(server.terminate().exitCode()).isZero();
      return shortUrl.substring(shortUrl.lastIndexOf('/') + 1);
    }
  }

  private static String get(GotoProcess server, String code) throws Exception {
    return command(server, "get", code).line();
  }

  /** Runs a command in this JVM, which is much faster than starting another one. */
  private static Output command(GotoProcess server, String name, String argument) throws Exception {
    return CliTestServer.run(
        "", Map.of("XDG_CONFIG_HOME", "/nonexistent"), name, argument, "-host", server.address());
  }

  private static X509Bundle certificate() throws Exception {
    return new CertificateBuilder()
        .subject("CN=localhost")
        .addSanIpAddress("127.0.0.1")
        .setIsCertificateAuthority(true)
        .ecp256()
        .buildSelfSigned();
  }

  private void write(X509Bundle certificate) throws IOException {
    Files.writeString(dir.resolve("cert.pem"), certificate.getCertificatePathPEM());
    Files.writeString(dir.resolve("key.pem"), certificate.getPrivateKeyPEM());
  }

  private static String[] tls(String... more) {
    List<String> words = new ArrayList<>(List.of(more));
    words.addAll(List.of("-https", "127.0.0.1:0", "-tls-cert", "cert.pem", "-tls-key", "key.pem"));
    words.addAll(List.of("-host", "https://localhost:1"));
    return words.toArray(String[]::new);
  }

  /** Creates a link, and returns its code. */
  private static String linkOn(GotoProcess server) throws Exception {
    String shortUrl = command(server, "add", "http://example.com/").line();
    return shortUrl.substring(shortUrl.lastIndexOf('/') + 1);
  }

  private static String address(String line) {
    return line.substring(line.lastIndexOf(' ') + 1);
  }

  private static int tlsStatus(String address, X509Bundle trusted, String code) throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trusted.toTrustManagerFactory().getTrustManagers(), null);
    URI uri = URI.create("https://" + address + "/" + code);
    try (HttpClient http = HttpClient.newBuilder().sslContext(context).build()) {
      return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
          .statusCode();
    }
  }

  private static int status(GotoProcess server, String code) throws Exception {
    return status(server.address(), code);
  }

  private static int status(String address, String code) throws Exception {
    URI uri = URI.create("http://" + address + "/" + code);
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
          .statusCode();
    }
  }

  private static List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private GotoProcess importing(String rows) throws IOException {
    Files.writeString(dir.resolve("links.json"), rows);
    return GotoProcess.start(dir, "import", "links.json");
  }

  /**
   * Asserts that a process failed with one error line and no stack trace, and returns that line.
   */
  private static String refusal(GotoProcess program) throws InterruptedException {
    assertThat(program.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(program.out().all()).isEmpty();
    assertThat(program.err().all()).noneMatch(line -> line.startsWith("\tat "));
    List<String> lines =
        program.err().all().stream().filter(line -> line.startsWith("goto: ")).toList();
    assertThat(lines).hasSize(1);
    return lines.getFirst();
  }
}
