package gotourl.cli;

import static gotourl.cli.SmallHeapServer.bodyOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestCertificate;
import gotourl.http.handler.ApiHandler;
import gotourl.http.tls.Certificate.CertificateFiles;
import gotourl.qr.TestLogos;
import gotourl.support.Eventually;
import gotourl.support.GotoProcess;
import gotourl.support.JsonTree;
import gotourl.support.Xlsx;
import gotourl.visitor.TinyMmdb;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the server's limits with the default heap: just below each limit, just above it, and at the
 * maximum concurrency. Every test ends by checking that the server still redirects.
 */
@Tag("process")
@Tag("long")
class HeapLimitsTest {

  private static final int MIB = 1 << 20;
  private static final int ROW_CHARS = 1 << 18;
  private static final String URL = "https://example.org/";
  private static final String LONGEST_URL = URL + "u".repeat(8_192 - URL.length());

  /** The JSON members of a 44 KB link. */
  private static final String LARGE =
      "\"longUrl\":\"%s\",\"note\":\"%s\",\"rules\":[%s]"
          .formatted(
              LONGEST_URL,
              "n".repeat(4_096),
              join(4, _ -> rule(LONGEST_URL.substring(0, 8_000), 1, "de")));

  /** The JSON members of a 35 KB link, which is parsed into 9,000 objects. */
  private static final String MANY_VALUES =
      "\"longUrl\":\"%s\",\"rules\":[%s]"
          .formatted(
              URL,
              join(
                  18,
                  _ ->
                      rule(
                          URL,
                          8,
                          join(64, i -> "" + (char) ('a' + i / 8) + (char) ('a' + i % 8)))));

  @TempDir Path directory;

  // The following tests cover the memory that imports use.

  @Test
  void jsonStringsAndListsCostOnlyTheirOwnRow() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      String mebibyte = "x".repeat(MIB);
      String items = "\"a\",".repeat(MIB / 4);
      for (String names :
          List.of("\"code\":\"%s\",\"url\":\"%s\"", "\"shortCode\":\"%s\",\"longUrl\":\"%s\"")) {
        // The second of three links has an oversized value. In Goto's own format (with
        // "shortCode"), the import drops only that value and creates all three links. In the other
        // format, it skips the whole link.
        String imported = names.contains("shortCode") ? "\"new\":3," : "\"new\":2,";
        IntFunction<String> link = i -> "{" + names.formatted("c" + i, URL);
        String head = "[" + link.apply(1) + "}," + link.apply(2);
        String tail = "}," + link.apply(3) + "}]";
        Path title = file(head + ",\"title\":\"", 80, _ -> mebibyte, "\"" + tail);
        assertThat(server.importTwice(title, ""))
            .contains(imported, "the link is longer than 262144 characters");
        Path tags = file(head + ",\"tags\":[", 12, _ -> items, "\"a\"]" + tail);
        assertThat(server.importTwice(tags, ""))
            .contains(imported, "the link is longer than 262144 characters");
      }
      String unread = "x".repeat(ROW_CHARS - 100);
      Path largest =
          file(
              "[" + row(0),
              20,
              i -> ",{\"code\":\"d" + i + "\",\"url\":\"" + URL + "\",\"x\":\"" + unread + "\"}",
              "]");
      assertThat(server.importTwice(largest, "")).contains("\"new\":21,");
    }
  }

  private static String row(int number) {
    return "{\"code\":\"c" + number + "\",\"url\":\"" + URL + "\"}";
  }

  @Test
  void jsonMemberNamesAreNotCollected() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      String name = "n".repeat(49_000);
      Path document = file("[" + row(0) + ",{", 1_500, i -> "\"" + i + name + "\":1,", "}]");
      assertThat(server.importTwice(document, "")).contains("too many distinct field names");
      Path lines =
          file(
              "",
              1_500,
              i -> "{\"Key\":\"c" + i + "\",\"URL\":\"" + URL + "\",\"" + i + name + "\":1}\n",
              "");
      assertThat(server.importTwice(lines, "")).contains("\"new\":1500,");
    }
  }

  @Test
  void tablesWithTheLargestRowsAreRead() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      String cells = ",a".repeat(ROW_CHARS / 2 - 20);
      Path wide =
          file(
              "code,url\nfirst," + URL + "\n",
              30,
              i -> "c" + i + "," + URL + cells + "\n",
              "last," + URL + cells + cells + "\n");
      assertThat(server.importTwice(wide, "&from=csv"))
          .contains(
              "\"new\":1,",
              "cells in this row, but the header has 2",
              "the row is longer than 262144");

      String cell = "€".repeat(65_000);
      Path longCells = file("code,url\n", 500, i -> i + cell + "," + URL + "\n", "");
      assertThat(server.importTwice(longCells, "")).contains("\"refused\":500");

      String line = "€" + "x".repeat(ROW_CHARS - 10) + "\n";
      Path openQuote = file("code\turl\na\t" + URL + "\nb\t\"", 140, _ -> line, "");
      assertThat(server.importTwice(openQuote, "&from=csv"))
          .contains("\"new\":1,", "\"refused\":140");
    }
  }

  @Test
  void theSearchForTheOrderOfDatesReadsSixteenMillionCharacters() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      String header = "code,url,created" + ",x".repeat(200) + "\n";
      String rest = "," + URL + ",2/1/2024" + ",a".repeat(200) + "\n";
      String decisive = "last," + URL + ",13/1/2024\n";
      int rows = (1 << 24) / (rest.length() + 6);
      Path below = file(header, rows - 100, i -> "c" + i + rest, decisive);
      assertThat(server.importTwice(below, "")).contains("\"new\":" + (rows - 99) + ",");
      Path above = file(header, rows + 100, i -> "c" + i + rest, decisive);
      assertThat(server.upload("import", above).join().body()).contains("-dates dmy");
    }
  }

  @Test
  void dumpsWithTheLongestTextsAreRead() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      String code = "k".repeat(65_000);
      Path sql =
          file(
              "INSERT INTO yourls_url (keyword, url) VALUES\n",
              1_200,
              i -> "('" + i + code + "','" + URL + "'),\n",
              "('" + code + code + "','x'),\n('last','" + URL + "');\n");
      assertThat(server.importTwice(sql, ""))
          .contains("\"new\":1,", "\"refused\":1201", "a value is longer than 65536");

      Path gob = directory.resolve("types.gob");
      try (OutputStream out = Files.newOutputStream(gob)) {
        for (int type = 65; type < 165; type++) {
          out.write(gobType(type, MIB - 100));
        }
      }
      assertThat(server.importTwice(gob, "&from=gob")).contains("type definitions exceed 4 MiB");
    }
  }

  /**
   * Returns a type definition in Go's gob encoding, for a struct that has no fields and a name of
   * the given length.
   */
  private static byte[] gobType(int number, int nameBytes) {
    String body =
        gob(2 * number - 1)
            + "\3\1\1"
            + gob(nameBytes)
            + "t".repeat(nameBytes)
            + "\1"
            + gob(2 * number)
            + "\0\0\0";
    return (gob(body.length()) + body).getBytes(ISO_8859_1);
  }

  private static String gob(int unsigned) {
    return "\u00fd"
        + (char) (unsigned >> 16)
        + (char) (unsigned >> 8 & 0xff)
        + (char) (unsigned & 0xff);
  }

  @Test
  void twoJobsRememberAMillionCodesEach() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      Path codes =
          file(
              "code,url\n",
              MIB + 10,
              i -> "c" + i + ",http://a.example\n",
              "c0,http://b.example\n");
      assertThat(server.importTwice(codes, ""))
          .contains("\"new\":" + (MIB + 10) + ",", "\"taken\":1,");
    }
  }

  @Test
  void workbooksAreReadUpToTheirLimit() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      Path below = Xlsx.ofTextBytes(63 * MIB, "a").write(directory.resolve("below.xlsx"));
      assertThat(server.importTwice(below, ""))
          .contains("\"new\":" + 63 * MIB / Xlsx.LINK_BYTES + ",");
      Path above = Xlsx.ofTextBytes(65 * MIB, "a").write(directory.resolve("above.xlsx"));
      assertThat(server.upload("import", above).join().body()).contains("save the sheet as CSV");
    }
  }

  @Test
  void responsesOfAnotherServerAreLimitedInEveryDimension() throws Exception {
    String padding = "x".repeat(82_000);
    IntFunction<String> link =
        i ->
            "{\"shortCode\":\"c%d\",\"hasRedirectRules\":false,\"dateCreated\":\"2026-01-01T00:00:00Z\",\"longUrl\":\"%s\",\"x\":\"%s\"}"
                .formatted(i, URL, padding);
    String largest =
        "{\"shortUrls\":{\"pagination\":{\"totalItems\":199},\"data\":[" + join(199, link) + "]}}";
    assertThat(importFromShlink(largest)).contains("199 links");
    assertThat(importFromShlink(" ".repeat(16 * MIB + 1))).contains("larger than 16777216 bytes");
    assertThat(importFromShlink("{\"a\":[" + "1,".repeat(7 * MIB) + "1]}")).contains("too large");
    assertThat(importFromShlink("{\"a\":\"" + ("€" + "x".repeat(1_000)).repeat(16_000) + "\"}"))
        .contains("the list of links is missing");
  }

  /**
   * Imports from a fake Shlink server that has only this page of links, and returns the command's
   * output.
   */
  private String importFromShlink(String page) throws Exception {
    byte[] bytes = page.getBytes(UTF_8);
    HttpServer shlink =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    shlink.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String path = exchange.getRequestURI().getPath();
            byte[] body =
                path.endsWith("/short-urls")
                    ? bytes
                    : "{\"domains\":{\"data\":[]}}".getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(
                path.endsWith("/short-urls") || path.endsWith("/domains") ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    shlink.start();
    List<String> prefix =
        Stream.concat(SmallHeapServer.SMALL_HEAP.stream(), Stream.of("GOTO_IMPORT_KEY=key"))
            .toList();
    String source = "http://127.0.0.1:" + shlink.getAddress().getPort();
    try (GotoProcess command =
        GotoProcess.start(
            prefix, directory, "import", "-file", "data", "-from", "shlink", source)) {
      var _ = command.exitCode();
      return command.out().all() + " " + command.err().all();
    } finally {
      shlink.stop(0);
    }
  }

  // The following tests cover the memory that API calls use.

  @Test
  void allBulkCallsAtOnceTakeRowsOfTheMaximumSize() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      server.create("{\"shortCode\":\"many\"," + MANY_VALUES + "}");
      String longest = padded("{" + LARGE + "}", 65_536) + "\n";
      Path creations =
          file("", 250, i -> i % 10 == 0 ? "{" + MANY_VALUES + "}\n" : longest, " " + longest);
      for (String results : bulkCalls(server, "links", creations)) {
        assertThat(count(results, "\"status\":201")).isEqualTo(250);
        assertThat(results).contains("{\"row\":251,\"status\":413");
      }
      // Each of these small rows asks for the code of the existing link "many", which is a thousand
      // times larger than the row. Reporting all these conflicts must not exhaust the heap.
      Path conflicts =
          file("", 100, _ -> "{\"shortCode\":\"many\",\"longUrl\":\"" + URL + "\"}\n", "");
      assertThat(bulkCalls(server, "links", conflicts))
          .allMatch(results -> count(results, "code-taken") == 100);
      Path changes = file("", 20, i -> "{\"shortCode\":\"many\",\"title\":\"t" + i + "\"}\n", "");
      assertThat(bulkCalls(server, "changes", changes))
          .allMatch(results -> count(results, "\"row\"") == 20);
    }
  }

  private static List<String> bulkCalls(SmallHeapServer server, String path, Path rows)
      throws IOException {
    List<CompletableFuture<HttpResponse<String>>> calls = new ArrayList<>();
    for (int i = 0; i < ApiHandler.MAX_STREAMED; i++) {
      calls.add(server.upload(path, rows));
    }
    return calls.stream().map(SmallHeapServer::bodyOf).toList();
  }

  @Test
  void allPermittedCallsWithMaximumBodiesAreAnswered() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      String body = padded("{" + MANY_VALUES + "}", 65_536);
      assertThat(statuses(1_024, _ -> server.send("POST", "links", body)))
          .contains(201)
          .isSubsetOf(201, 503);
      server.create(body);
      try (RawClient client = new RawClient(server.address())) {
        client.send("POST /-/api/v1/links HTTP/1.1\r\nHost: a\r\nContent-Length: 65537\r\n\r\n");
        assertThat(client.read().status()).isEqualTo(413);
      }
    }
  }

  @Test
  void theLargestQrCodesAreDrawnWithTheLargestLogos() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      server.create("{\"shortCode\":\"poster\",\"longUrl\":\"" + URL + "\"}");
      var logo = BodyPublishers.ofByteArray(TestLogos.red(1_024, 1_024));
      assertThat(
              statuses(
                  64, _ -> server.send("POST", "links/poster/qr.png?size=4096", "image/png", logo)))
          .contains(200)
          .isSubsetOf(200, 503);
    }
  }

  @Test
  void theLargestLinksAreListedExportedImportedAndUndone() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      int links = 1_200;
      Path rows =
          file(
              "",
              links,
              i -> "{\"shortCode\":\"c" + i + "\"," + (i % 8 == 0 ? MANY_VALUES : LARGE) + "}\n",
              "");
      assertThat(bodyOf(server.upload("import", rows))).contains("\"new\":1200,");

      assertThat(
              statuses(64, i -> server.get("links?days=366&limit=" + (i % 2 == 0 ? 1_000 : 100))))
          .contains(200)
          .isSubsetOf(200, 503);
      assertThat(statuses(200, _ -> server.get("links/c1/qr.png?size=2048"))).containsOnly(200);
      int listed = 0;
      for (Object next = ""; next != null && listed <= links + 1; ) {
        Map<String, ?> page =
            JsonTree.object(
                server.read("links?limit=1000" + (next.equals("") ? "" : "&cursor=" + next)));
        listed += ((List<?>) Objects.requireNonNull(page.get("links"))).size();
        next = page.get("next");
      }
      assertThat(listed).isEqualTo(links + 1);

      for (String form : List.of("goto", "csv", "parquet", "nginx-map")) {
        exportTwice(server, form);
      }
      Path small = file("code,url\n", links, i -> "c" + i + "," + URL + "small\n", "");
      assertThat(server.importTwice(small, "")).contains("\"taken\":1200,");
      HttpResponse<String> replaced = server.upload("import?onConflict=replace", small).join();
      assertThat(replaced.body()).contains("\"replaced\":1200,");
      String undo = jobOf(server.send("POST", jobOf(replaced) + "/undo", "").join());
      Eventually.await(
          Duration.ofMinutes(5), () -> server.read(undo), job -> !job.contains("\"running\""));
      assertThat(server.read(undo)).contains("\"restored\":1200,");
    }
  }

  private static String jobOf(HttpResponse<?> response) {
    return response
        .headers()
        .firstValue("Location")
        .orElseThrow()
        .substring(SmallHeapServer.API.length());
  }

  private Path exportTwice(SmallHeapServer server, String form) {
    var other = server.download("export?form=" + form, directory.resolve("other-" + form));
    var response = server.download("export?form=" + form, directory.resolve(form)).join();
    assertThat(List.of(response.statusCode(), other.join().statusCode())).containsOnly(200);
    return response.body();
  }

  @Test
  void twoZipsHoldTheMostPages() throws Exception {
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      int pages = 1 << 18;
      String prefix = "p".repeat(100);
      Path rows =
          file("code,url,crawlable\n", pages - 1, i -> prefix + i + "," + URL + ",true\n", "");
      assertThat(bodyOf(server.upload("import", rows))).contains("\"refused\":0");
      try (ZipFile zip = new ZipFile(exportTwice(server, "html-dir").toFile())) {
        assertThat(zip.size()).isEqualTo(pages + 1);
        assertThat(zip.getInputStream(zip.getEntry(prefix + (pages - 2) + "/index.html")))
            .asString(UTF_8)
            .contains(URL);
      }
      server.create("{\"longUrl\":\"" + URL + "\"}");
      assertThat(server.get("export?form=html-dir").join().body())
          .contains("limited to 262144 pages");
      try (RawClient robot = new RawClient(server.address())) {
        robot.send("GET /robots.txt HTTP/1.1\r\nHost: localhost\r\n\r\n");
        assertThat(robot.read().body().length()).isBetween(499 << 10, 500 << 10);
      }
    }
  }

  @Test
  void theLongestHistoryIsCompleteAndALargerOneSaysThatItIsNot() throws Exception {
    try (SmallHeapServer server =
        new SmallHeapServer(directory, "-history-versions", "1000", "-sync", "1s")) {
      server.create("{\"shortCode\":\"long\",\"longUrl\":\"" + LONGEST_URL + "\"}");
      server.create("{\"shortCode\":\"large\"," + LARGE + "}");
      Path changes =
          file(
              "",
              2_000,
              i ->
                  "{\"shortCode\":\""
                      + (i % 2 == 0 ? "long" : "large")
                      + "\",\"title\":\"t"
                      + i
                      + "\"}\n",
              "");
      assertThat(count(bodyOf(server.upload("changes", changes)), "\"status\":200"))
          .isEqualTo(2_000);

      String history = server.read("links/long/history");
      assertThat(count(history, "\"version\"")).isEqualTo(1_001);
      assertThat(count(history, "\"truncated\"")).isZero();
      assertThat(count(server.read("links/large/history"), "\"truncated\":true")).isOne();
      try (GotoProcess command =
          GotoProcess.start(
              SmallHeapServer.SMALL_HEAP, directory, "history", "large", "-file", "data")) {
        assertThat(command.exitCode()).as("%s", command.err().all()).isZero();
        assertThat(command.err().all().getLast()).contains("too large to show in full");
      }
      assertThat(bodyOf(server.send("POST", "links/large/history/2/restore", "")))
          .contains("\"t1\"");
      assertThat(statuses(12, _ -> server.get("links/large/history")))
          .contains(200)
          .isSubsetOf(200, 503);
    }
  }

  // The following tests cover the memory that open connections use.

  @Test
  void incompleteRequestsAndUnreadResponsesLeaveRoomForRedirects() throws Exception {
    String post =
        "POST /add?"
            + "q".repeat(8_000)
            + " HTTP/1.1\r\nHost: a\r\nX: "
            + "x".repeat(16_000)
            + "\r\n";
    String body =
        "POST /add HTTP/1.1\r\nHost: a\r\nContent-Length: 65536\r\n\r\n" + "b".repeat(65_000);
    String answered = "GET /alive HTTP/1.1\r\nHost: a\r\nX: " + "x".repeat(16_000) + "\r\n\r\n";
    String unread = "GET /-/api/v1/openapi.json HTTP/1.1\r\nHost: a\r\n\r\n".repeat(200);
    ByteArrayOutputStream streams = new ByteArrayOutputStream();
    streams.writeBytes(FrameClient.PREFACE.getBytes(UTF_8));
    streams.writeBytes(FrameClient.frame(FrameClient.SETTINGS, 0, 0));
    for (int i = 0; i < 50; i++) {
      byte[] block = FrameClient.block("POST", "/add", "x", "x".repeat(15_000));
      streams.writeBytes(
          FrameClient.frame(FrameClient.HEADERS, FrameClient.END_HEADERS, 2 * i + 1, block));
    }
    try (SmallHeapServer server = new SmallHeapServer(directory)) {
      holdConnections(server, 3_500, post.getBytes(UTF_8));
      holdConnections(server, 2_500, body.getBytes(UTF_8));
      holdConnections(server, 3_500, answered.getBytes(UTF_8));
      holdConnections(server, 100, unread.getBytes(UTF_8));
      holdConnections(server, 200, streams.toByteArray());
      Eventually.await(
          () -> server.get("openapi.json").join().statusCode(), status -> status == 200);
    }
  }

  /** Sends the same bytes on many connections, and checks a redirect while all of them are open. */
  private static void holdConnections(SmallHeapServer server, int count, byte[] bytes)
      throws IOException {
    List<Socket> sockets = new ArrayList<>();
    int refused = 0;
    try {
      for (int i = 0; i < count; i++) {
        sockets.add(RawClient.connect(server.address()));
        try {
          sockets.getLast().getOutputStream().write(bytes);
        } catch (SocketException closedByServer) {
          refused++;
        }
        if (i % 50 == 0) {
          server.assertRedirects();
        }
      }
      assertThat(refused).isLessThan(count);
      server.assertRedirects();
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  /**
   * The limit is low, so that even a slow machine would reach it before the handshakes time out.
   */
  @Test
  void incompleteTlsHandshakesDoNotExhaustDirectMemory() throws Exception {
    TestCertificate.LOCALHOST.write(
        new CertificateFiles(directory.resolve("cert.pem"), directory.resolve("key.pem")));
    List<String> limits = List.of("env", "JDK_JAVA_OPTIONS=-Xmx128m -XX:MaxDirectMemorySize=32m");
    String[] flags = {"-https", "127.0.0.1:0", "-tls-cert", "cert.pem", "-tls-key", "key.pem"};
    byte[] headerOfFullRecord = {22, 3, 1, 0x40, 0};
    List<Socket> sockets = new ArrayList<>();
    try (GotoProcess server = GotoProcess.serve(limits, directory, flags)) {
      String line = server.err().await(text -> text.contains("listening for TLS on "));
      int port = Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
      for (int i = 0; i < 3_500; i++) {
        sockets.add(
            RawClient.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        sockets.getLast().getOutputStream().write(Arrays.copyOf(headerOfFullRecord, 16_000));
      }
      try (Socket visitor =
          TestCertificate.LOCALHOST.client().getSocketFactory().createSocket("127.0.0.1", port)) {
        visitor.getOutputStream().write("GET /-/health/live HTTP/1.0\r\n\r\n".getBytes(UTF_8));
        assertThat(visitor.getInputStream()).asString(UTF_8).startsWith("HTTP/1.1 200");
      }
      assertThat(server.err().all()).noneMatch(text -> text.contains("SEVERE"));
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  // The following tests cover the memory that reloading a file uses.

  @Test
  void aCityDatabaseIsReloadedAndABadFileIsNot() throws Exception {
    Path file = directory.resolve("city.mmdb");
    database("DE").write(file, 140 * MIB);
    try (SmallHeapServer server = new SmallHeapServer(directory, "-geoip", file.toString())) {
      server.create(
          "{\"shortCode\":\"geo\",\"longUrl\":\"%s\",\"rules\":[{\"longUrl\":\"%sat\",\"conditions\":[{\"type\":\"country\",\"value\":\"AT\"}]}]}"
              .formatted(URL, URL));
      assertThat(server.target("geo")).isEqualTo(URL);
      database("AT").write(file, 140 * MIB);
      server
          .process()
          .signal("HUP")
          .err()
          .await(line -> line.contains("reloaded the GeoIP database"));
      assertThat(server.target("geo")).isEqualTo(URL + "at");

      Files.write(file, new byte[60 * MIB]);
      server.process().signal("HUP").err().await(line -> line.contains("is not an .mmdb file"));
      database("DE").write(file, 512 * MIB);
      server.process().signal("HUP").err().await(line -> line.contains("is too large"));
      assertThat(server.target("geo")).isEqualTo(URL + "at");

      Path maps = Path.of("/proc/" + server.process().pid() + "/maps");
      if (OS.LINUX.isCurrentOs()) {
        Eventually.await(
            Duration.ofMinutes(5),
            () -> count(Files.readString(maps, ISO_8859_1), "goto-geoip"),
            mappings -> mappings == 1);
      }
    }
  }

  private static TinyMmdb database(String country) {
    return new TinyMmdb(4)
        .put(new byte[] {127, 0, 0, 0}, 8, Map.of("country", Map.of("iso_code", country)));
  }

  @Test
  void theLongestBlocklistAndUserScopesAreReloaded() throws Exception {
    IntFunction<String> host = i -> "a-host-with-a-rather-long-name-" + i + ".example\n";
    Path hosts = Files.move(file("", 1_000_000, host, ""), directory.resolve("hosts"));
    Path users =
        Files.move(file("", 85_000, i -> "u" + i + "=read\n", ""), directory.resolve("users"));
    try (SmallHeapServer server =
        new SmallHeapServer(
            directory,
            "-blocklist",
            hosts.toString(),
            "-user-scopes",
            users.toString(),
            "-trust-proxy",
            "192.0.2.1",
            "-trust-user-header",
            "Remote-User")) {
      GotoProcess.Lines log = server.process().signal("HUP").err();
      log.await(line -> line.contains("new list") && line.contains("1000000 hosts"));
      log.await(line -> line.contains("new list") && line.contains("85000 scope entries"));
      String blocked = "{\"longUrl\":\"https://" + host.apply(999_999).strip() + "/\"}";
      assertThat(server.send("POST", "links", blocked).join().statusCode()).isEqualTo(422);

      Files.writeString(hosts, host.apply(1_000_000), StandardOpenOption.APPEND);
      log.await(line -> line.contains("more than 1000000 hosts"));
      Files.writeString(users, "#".repeat(MIB), StandardOpenOption.APPEND);
      log.await(line -> line.contains("larger than 1048576 bytes"));
    }
  }

  /**
   * Overwrites the input file with {@code head}, the given number of generated parts, and {@code
   * tail}. Returns the file's path.
   */
  private Path file(String head, int parts, IntFunction<String> part, String tail)
      throws IOException {
    Path file = directory.resolve("input");
    try (Writer out = Files.newBufferedWriter(file)) {
      out.write(head);
      for (int i = 0; i < parts; i++) {
        out.write(part.apply(i));
      }
      out.write(tail);
    }
    return file;
  }

  /** Starts all calls at once, and returns the distinct status codes of their responses. */
  private static List<Integer> statuses(
      int count, IntFunction<CompletableFuture<HttpResponse<String>>> call) {
    List<CompletableFuture<Integer>> calls =
        IntStream.range(0, count)
            .mapToObj(i -> call.apply(i).thenApply(HttpResponse::statusCode))
            .toList();
    return calls.stream().map(CompletableFuture::join).distinct().toList();
  }

  private static String rule(String target, int conditions, String languages) {
    String condition = "{\"type\":\"language\",\"value\":\"" + languages + "\"}";
    return "{\"longUrl\":\""
        + target
        + "\",\"conditions\":["
        + join(conditions, _ -> condition)
        + "]}";
  }

  private static String join(int count, IntFunction<String> item) {
    return IntStream.range(0, count).mapToObj(item).collect(joining(","));
  }

  private static String padded(String json, int bytes) {
    return json + " ".repeat(bytes - json.length());
  }

  private static int count(String text, String part) {
    return text.split(Pattern.quote(part), -1).length - 1;
  }
}
