package gotourl.cli.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.console.CommandException;
import gotourl.support.GotoProcess;
import gotourl.support.JsonTree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

public class CompareCommandTest {
  private static final String SITE = "https://example.org/";

  private final Path directory;
  private final CliTestServer server;
  private final HttpServer old;

  /** The old service's responses by path, as "STATUS [LOCATION | HEADER=VALUE]". */
  private final Map<String, Function<HttpExchange, String>> paths = new ConcurrentHashMap<>();

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private volatile Function<HttpExchange, String> unknown = _ -> "404";

  CompareCommandTest(@TempDir Path directory) throws IOException, CommandException {
    this.directory = directory;
    this.server = new CliTestServer(directory);
    this.old = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 64);
    old.createContext("/", this::respond);
    old.start();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getRawPath();
      String host = exchange.getRequestHeaders().getFirst("Host");
      boolean hasKey = exchange.getRequestHeaders().containsKey("Authorization");
      if (!path.contains("goto-compare") || hasKey) {
        requests.add(
            exchange.getRequestMethod() + " " + host + path + (hasKey ? " with a key" : ""));
      }
      String[] reply = paths.getOrDefault(path, unknown).apply(exchange).split(" ", 2);
      if (reply.length > 1) {
        String[] header =
            (reply[0].startsWith("3") ? "Location=" + reply[1] : reply[1]).split("=", 2);
        exchange.getResponseHeaders().add(header[0], header[1]);
      }
      exchange.sendResponseHeaders(Integer.parseInt(reply[0]), -1);
    }
  }

  @AfterEach
  void close() throws IOException {
    old.stop(0);
    server.close();
  }

  private void serve(String code, String reply) {
    paths.put("/" + code, _ -> reply);
  }

  private void add(String code, String... options) {
    Output added =
        server.runWithInput("secret\n", words(List.of("add", SITE + code, "-code", code), options));
    assertThat(added.code()).as("%s", added).isZero();
  }

  private String file(String... codes) throws IOException {
    return write(
        Stream.of(codes)
            .map(code -> code + "," + SITE + code)
            .collect(joining("\n", "code,url\n", "\n")));
  }

  /** Returns a line of a Goto export. Further fields begin with a comma, and use single quotes. */
  private static String exported(String code, String page, String fields) {
    return "{'type':'link','shortCode':'%s','longUrl':'%s'%s}\n"
        .formatted(code, SITE + page, fields)
        .replace('\'', '"');
  }

  private String write(String text) throws IOException {
    return Files.writeString(directory.resolve("links.txt"), text, UTF_8).toString();
  }

  private static String[] words(List<String> first, String... more) {
    return Stream.concat(first.stream(), Stream.of(more)).toArray(String[]::new);
  }

  private String[] command(String... more) {
    String address = "127.0.0.1:" + old.getAddress().getPort();
    return words(
        List.of("compare", "-old", "http://old.example", "-connect-to", address, "-rate", "9999"),
        more);
  }

  private Output compare(String... more) {
    return server.run(command(words(List.of("-json"), more)));
  }

  private Output compareExport(String rows) throws IOException {
    return compare(write(rows), "-from", "goto");
  }

  /** Returns the findings of a run with -json, as "RESULT PATH". */
  public static List<String> findings(Output output) {
    return output.out().stream()
        .map(JsonTree::object)
        .filter(line -> line.containsKey("result"))
        .map(line ->
            line.get("result")
                + " "
                + String.valueOf(line.get("subject"))
                    .replaceFirst("^https?://old.example[^/]*/", ""))
        .toList();
  }

  private Map<String, @Nullable Object> link(String code) {
    return JsonTree.object(server.run("get", code, "-json").line());
  }

  @Test
  void pairsOfUrlsAreReadAsTheImportReadsThem() throws IOException {
    String file = write(SITE + "food/menu.html,http://go.example/menu\n");
    assertThat(server.run("import", file).code()).isZero();
    serve("menu", "302 " + SITE + "food/menu.html");

    Output output = compare(file);

    assertThat(output.code()).as("%s", output).isZero();
    assertThat(requests).singleElement().asString().endsWith("/menu");
  }

  @Test
  void matchingLinksNeedOneHeadRequestEachAndLeaveNoTrace() throws IOException {
    add("docs");
    add("ä");
    serve("docs", "302 " + SITE + "docs");
    serve("%C3%A4", "302 " + SITE + "%c3%a4");

    String rows =
        "code,url,enabled\ndocs,%1$sdocs,\nä,%1$sä,\ngone,%1$sgone,false\n".formatted(SITE);

    Output output = server.run(command(write(rows)));

    assertThat(output.code()).isZero();
    assertThat(output.err())
        .singleElement()
        .asString()
        .contains("3 URLs", "may count them as visits");
    assertThat(output.out())
        .containsExactly(
            "3 same, 0 another status, 0 another destination, 0 missing here, 0 missing there, 0 could not tell, 0 skipped");
    assertThat(requests)
        .containsExactlyInAnyOrder(
            "HEAD old.example/docs",
            "HEAD old.example/%C3%A4",
            "GET old.example/gone",
            "GET old.example/gone/");
    assertThat(server.run("stats", "-json").line()).contains("\"clicks\":0,\"bots\":0");
    assertThat(server.run("stats", "-orphans", "-json").line()).contains("\"clicks\":0,\"bots\":0");
  }

  @Test
  void importingTheFixesRemovesTheDifferencesAndKeepsAllOtherFields() throws IOException {
    add("status");
    add(
        "target",
        "-title",
        "Sale",
        "-tags",
        "spring",
        "-valid-until",
        "2099-01-01T00:00:00Z",
        "-aliases",
        "t",
        "-forward-query",
        "-extra-path",
        "append",
        "-owner",
        "group:sales",
        "-note",
        "A note");
    serve("status", "301 " + SITE + "status");
    serve("target", "302 " + SITE + "other");
    serve("new", "308 " + SITE + "newer");
    serve("Status", "302 " + SITE + "upper");
    String file =
        write(
            "code,url,expires\nstatus,%1$sstatus,\ntarget,%1$starget,2098-12-31\nnew,%1$snew,2097-12-31\nStatus,%1$supper,\n"
                .formatted(SITE));
    String fixes = directory.resolve("fixes.ndjson").toString();

    Output first = compare(file, "-fixes", fixes);
    assertThat(server.run("edit", "target", "-note", "A later note").code()).isZero();
    Map<String, @Nullable Object> before = link("target");
    Output imported = server.run("import", fixes, "-on-conflict", "replace", "-json");

    assertThat(first.code()).isOne();
    assertThat(findings(first))
        .containsExactly(
            "otherStatus status", "otherTarget target", "missingHere new", "otherTarget Status");
    assertThat(imported.err()).singleElement().asString().contains("\"Status\" on DEFAULT hides");
    assertThat(imported.out())
        .singleElement()
        .asString()
        .contains("\"new\":2", "\"replaced\":2", "\"refused\":0");
    assertThat(compare(file).code()).isZero();
    Map<String, @Nullable Object> after = link("target");
    Stream.of(before, after)
        .forEach(link -> link.keySet().removeAll(List.of("longUrl", "version", "changedAt")));
    assertThat(after).isEqualTo(before);
    assertThat(link("new")).containsEntry("validUntil", "2098-01-01T00:00:00.000Z");
  }

  @Test
  void restrictedLinksAndAliasesAreReportedButNeverReplaced() throws IOException {
    add("private", "-private");
    add("locked", "-password");
    add("off", "-enabled=false");
    add("deleted");
    add("docs", "-aliases", "alias");
    assertThat(server.run("rm", "deleted").code()).isZero();
    String[] codes = {"private", "locked", "off", "deleted", "alias"};
    Stream.of(codes).forEach(code -> serve(code, "302 " + SITE + code));
    Path fixes = directory.resolve("fixes.ndjson");

    assertThat(findings(compare(file(codes), "-fixes", fixes.toString())))
        .containsExactly(
            "otherStatus private",
            "otherStatus locked",
            "missingHere off",
            "missingHere deleted",
            "otherTarget alias");
    assertThat(fixes).isEmptyFile();
  }

  @Test
  void ownLinksIncludeAliasesPreviousCodesAndForwardedPaths() {
    add("first", "-aliases", "alias");
    assertThat(server.run("edit", "first", "-code", "second").code()).isZero();
    add("wiki", "-extra-path", "append");
    serve("wiki", "302 " + SITE + "wiki");
    serve("wiki/101", "302 " + SITE + "wiki/101");
    serve("wiki/101/102", "302 " + SITE + "wiki");

    assertThat(findings(compare()))
        .containsExactlyInAnyOrder(
            "missingThere first",
            "missingThere second",
            "missingThere alias",
            "otherTarget wiki/101/102");
  }

  @Test
  void theHostOfEachUrlSelectsItsDomain() throws Exception {
    add("docs");
    server.createDomain("npk.example");
    serve("docs", "302 " + SITE + "docs");
    String file =
        write(
            "short url,url\nhttps://old.example/docs,%1$sdocs\nhttps://npk.example/docs,%1$sdocs\n"
                .formatted(SITE));
    String fixes = directory.resolve("fixes.ndjson").toString();

    Output output = compare(file, "-fixes", fixes);

    assertThat(findings(output)).containsExactly("missingHere http://npk.example/docs");
    assertThat(output.out().getFirst())
        .contains("without -domain", "-to-domain", "-use-default-links");
    assertThat(server.run("import", fixes).code()).isZero();
    assertThat(compare(file).code()).isZero();
  }

  @Test
  void aFixForOneHostDoesNotBreakAnotherThatSharesTheLink() throws IOException {
    add("docs");
    paths.put(
        "/docs",
        request ->
            "302 "
                + SITE
                + (request.getRequestHeaders().getFirst("Host").startsWith("old")
                    ? "docs"
                    : "npk"));
    String file =
        write(
            "short url,url\nhttps://old.example/docs,%1$sdocs\nhttps://npk.example/docs,%1$snpk\n"
                .formatted(SITE));

    assertThat(compare(file).out().getFirst())
        .contains("otherTarget", "-hosts add", "\"fixable\":false");
  }

  @Test
  void linksWithAVisitLimitAreNotRequested() throws IOException {
    add("here", "-max-visits", "1");
    add("there", "-max-visits", "5");
    add("docs");
    serve("docs", "302 " + SITE + "docs");
    String rows =
        "code,url,maxVisits\nhere,%1$shere,1\nthere,%1$sthere,5\ndocs,%1$sdocs,\n".formatted(SITE);

    Output output = compare(write(rows));

    assertThat(findings(output)).containsExactly("skipped here", "skipped there");
    assertThat(output.code()).isZero();
    assertThat(findings(compare(write(rows + "lost," + SITE + ",5\n"))))
        .contains("missingHere lost");
    assertThat(requests).containsOnly("HEAD old.example/docs");
  }

  @Test
  void linksWithAVisitLimitAreComparedWithTheirRows() throws IOException {
    Stream.of("off", "spent", "open", "changed", "dated")
        .forEach(code -> add(code, "-max-visits", "5"));
    add("locked", "-max-visits", "5", "-password");
    add("higher", "-max-visits", "9");
    add("unlimited");
    String file =
        write(
            """
            code,url,maxVisits,clicks,enabled,password,expires
            off,%1$soff,5,0,false,,
            spent,%1$sspent,5,5,true,,
            open,%1$sopen,5,0,true,x,
            locked,%1$slocked,5,0,true,x,
            higher,%1$shigher,5,0,true,,
            unlimited,%1$sunlimited,5,0,true,,
            changed,%1$sother,5,0,true,,
            dated,%1$sdated,5,0,true,,2090-01-01T00:00:00Z
            """
                .formatted(SITE));
    String fixes = directory.resolve("fixes.ndjson").toString();

    assertThat(findings(compare(file, "-fixes", fixes)))
        .containsExactlyInAnyOrder(
            "missingThere off",
            "missingThere spent",
            "otherStatus open",
            "skipped locked",
            "otherStatus higher",
            "otherStatus unlimited",
            "otherTarget changed",
            "otherStatus dated");

    assertThat(server.run("import", fixes, "-on-conflict", "replace").code()).isZero();
    assertThat(link("off")).containsEntry("enabled", false).containsEntry("maxVisits", 5L);
    assertThat(findings(compare(file))).contains("skipped off", "skipped spent", "skipped dated");
    assertThat(requests).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"404,", "302 /soon,", "404, 5"})
  void aScheduledLinkIsComparedWithItsRow(String reply, @Nullable Integer limit)
      throws IOException {
    String start =
        ",'validSince':'2090-01-01T00:00:00Z'" + (limit == null ? "" : ",'maxVisits':" + limit);
    String paths = exported("equal-paths", "a", start + ",'extraPath':'append'");
    String stored =
        exported("equal", "a", start)
            + paths
            + exported("target", "b", start)
            + exported("start", "a", start.replace("2090", "2091"))
            + exported("end", "a", start + ",'validUntil':'2092-01-01T00:00:00Z'")
            + exported("off", "a", start + ",'enabled':false")
            + exported("early", "a", "")
            + exported("open", "a", start)
            + exported("stopped", "a", start);
    assertThat(server.run("import", write(stored), "-from", "goto").code()).isZero();
    unknown = request -> request.getRequestURI().getPath().contains("goto-compare") ? "404" : reply;
    String rows =
        Stream.of("equal", "target", "start", "end", "off", "early", "lost")
                .map(code -> exported(code, "a", start))
                .collect(joining())
            + paths
            + exported("open", "a", start + ",'private':true")
            + exported("stopped", "a", start + ",'enabled':false");

    assertThat(findings(compareExport(rows)))
        .filteredOn(finding -> !finding.startsWith("skipped equal"))
        .containsExactly(
            "otherTarget target",
            "otherStatus start",
            "otherStatus end",
            "missingHere off",
            "missingThere early",
            "missingHere lost",
            "otherStatus open",
            "missingThere stopped");
  }

  @Test
  void aVisitLimitThatTheSourceHasRaisedOrRemovedIsReported() throws IOException {
    String rows =
        """
        code,url,maxVisits,clicks
        equal,%1$sequal,5,%2$d
        raised,%1$sraised,%3$d,%2$d
        removed,%1$sremoved,%4$s,%2$d
        lower,%1$slower,%3$d,0
        limited,%1$slimited,%4$s,0
        """;
    assertThat(server.run("import", write(rows.formatted(SITE, 5, 5, "5"))).code()).isZero();

    assertThat(findings(compare(write(rows.formatted(SITE, 4, 9, "")))))
        .containsExactly(
            "skipped equal",
            "missingHere raised",
            "missingHere removed",
            "otherStatus lower",
            "otherStatus limited");
    assertThat(findings(compare(file("removed", "limited"))))
        .startsWith("missingHere removed", "skipped limited");
    assertThat(requests).isEmpty();
  }

  @Test
  void anyOtherExpiryDateIsReportedAndFixed() throws IOException {
    String[] codes = {"equal", "removed", "added", "shorter", "longer", "ended", "both"};
    Stream.of(codes).forEach(code -> serve(code, "302 " + SITE + code));
    String before =
        """
        code,url,expires
        equal,%1$sequal,2090-01-01T00:00:00Z
        removed,%1$sremoved,2090-01-01T00:00:00Z
        added,%1$sadded,
        shorter,%1$sshorter,2095-01-01T00:00:00Z
        longer,%1$slonger,2085-01-01T00:00:00Z
        ended,%1$sended,2001-01-01T00:00:00Z
        both,%1$sother,2095-01-01T00:00:00Z
        """
            .formatted(SITE);
    assertThat(server.run("import", write(before)).code()).isZero();
    String file =
        write(
            Stream.of(codes)
                .map(code ->
                    "%s,%s%1$s,%s"
                        .formatted(
                            code, SITE, code.equals("removed") ? "" : "2090-01-01T00:00:00Z"))
                .collect(joining("\n", "code,url,expires\n", "\n")));
    String fixes = directory.resolve("fixes.ndjson").toString();

    assertThat(findings(compare(file, "-fixes", fixes)))
        .containsExactly(
            "otherStatus removed",
            "otherStatus added",
            "otherStatus shorter",
            "otherStatus longer",
            "missingHere ended",
            "otherTarget both");

    assertThat(server.run("import", fixes, "-on-conflict", "replace").code()).isZero();
    assertThat(compare(file).code()).isZero();
    assertThat(link("removed").get("validUntil")).isNull();
    assertThat(link("both")).containsEntry("validUntil", "2090-01-01T00:00:00.000Z");
  }

  @Test
  void aMissingExpiryDateCountsOnlyIfTheRowCouldHaveOne() throws IOException {
    add("docs", "-valid-until", "2090-01-01T00:00:00Z");
    serve("docs", "302 " + SITE + "docs");

    assertThat(compare().code()).isZero();
    assertThat(compare(file("docs")).code()).isZero();
    assertThat(compareExport(exported("docs", "docs", ",'movedTo':'manual'")).code()).isZero();
    assertThat(compareExport(exported("docs", "docs", ",'hasPassword':true")).code()).isZero();
    assertThat(findings(compareExport(exported("docs", "docs", ""))))
        .containsExactly("otherStatus docs");
  }

  @ParameterizedTest
  @ValueSource(strings = {",'enabled':false", ",'hasPassword':true"})
  void aLiveRowTakesThePlaceOfOtherRowsWithItsCode(String fields) throws IOException {
    serve("sale", "302 " + SITE + "summer");
    String other = exported("sale", "spring", fields);
    String live = exported("sale", "summer", "");

    for (String rows : List.of(other + live, live + other)) {
      Output output = compareExport(rows);

      assertThat(findings(output)).containsExactly("missingHere sale");
      assertThat(output.err().getFirst()).contains("Comparing 1 URL at");
      assertThat(output.out().getLast()).contains("\"same\":0", "\"fixable\":1");
    }
  }

  @ParameterizedTest
  @CsvSource({"404", "410", "302 https://example.org/home"})
  void anActiveLinkThatRedirectsOnNeitherSideIsNotTheSame(String reply) throws IOException {
    unknown = _ -> reply;
    if (reply.startsWith("302")) {
      assertThat(
              server.run("domains", "edit", "DEFAULT", "-unknown-redirect", SITE + "home").code())
          .isZero();
    }

    Output output = compare(file("docs"));

    assertThat(findings(output)).containsExactly("unknown docs");
    assertThat(output.code()).isOne();
    assertThat(output.err().getLast()).contains("-old", "base path");
  }

  @Test
  void aRunInWhichTheOldServiceNeverRedirectsFails() {
    add("off", "-enabled=false");

    Output output = compare();

    assertThat(findings(output)).isEmpty();
    assertThat(output.code()).isOne();
    assertThat(output.err().getLast()).contains("-old", "base path");
  }

  @ParameterizedTest
  @CsvSource({"404, disable", "410, skip", "302 /banned, disable", "403, skip"})
  void aLinkThatIsInactiveInTheSourceMustBeInactiveInGoto(String reply, String inactive)
      throws IOException {
    add("docs");
    add("off", "-enabled=false");
    add("on");
    serve("docs", "302 " + SITE + "docs");
    Stream.of("off", "on", "absent").forEach(code -> serve(code, reply));
    String rows =
        "code,url,banned\ndocs,%1$sdocs,\noff,%1$soff,1\non,%1$son,1\nabsent,%1$sa,1\n"
            .formatted(SITE);
    String file = write(rows);
    String fixes = directory.resolve("fixes.ndjson").toString();

    assertThat(findings(compare(file, "-inactive", inactive, "-fixes", fixes)))
        .isEqualTo(
            reply.startsWith("302")
                ? List.of("skipped off", "missingThere on", "skipped absent")
                : List.of("missingThere on"));

    assertThat(server.run("import", fixes, "-on-conflict", "replace").code()).isZero();
    assertThat(link("on")).containsEntry("enabled", false).containsEntry("longUrl", SITE + "on");
    assertThat(compare(file, "-inactive", inactive).code()).isZero();
  }

  @Test
  void anExpiredRowDoesNotOverruleARedirect() throws IOException {
    serve("spring", "302 " + SITE + "spring?utm_source=poster");
    String file = write("code,url,expires\nspring,%sspring,2001-01-01\n".formatted(SITE));
    assertThat(server.run("import", file).code()).isZero();

    assertThat(findings(compare(file))).containsExactly("missingHere spring");
  }

  @Test
  void importedLinksThatTheSourceLacksAreComparedToo() throws IOException {
    assertThat(server.run("import", file("docs", "deleted", "other")).code()).isZero();
    assertThat(server.run("edit", "deleted", "-title", "Edited").code()).isZero();
    assertThat(server.run("edit", "docs", "-code", "manual").code()).isZero();
    add("ours");
    Stream.of("docs", "other").forEach(code -> serve(code, "302 " + SITE + code));

    Output output = compare(file("docs"));

    assertThat(findings(output)).containsExactly("missingThere deleted");
    assertThat(output.out().getFirst()).contains("another import");
    assertThat(output.out().getLast()).contains("\"same\":2");
    assertThat(compare(file("docs"), "-top", "1").code()).isZero();
  }

  @Test
  void aCorrectMigrationFromShlinksExportPasses() throws IOException {
    add("earlier");
    serve("earlier", "302 " + SITE + "earlier");
    serve("find", "302 " + SITE + "?q=red%20shoes%2C42");
    String file =
        write(
            """
            createdAt,shortUrl,longUrl,title,tags,visits,
            ,http://old.example/earlier,%1$searlier,,,0,
            ,http://old.example/find,"%1$s?q=red+shoes,42",,,0,
            """
                .formatted(SITE));
    assertThat(server.run("import", file).code()).isZero();

    assertThat(link("find")).containsEntry("forwardQuery", true);
    assertThat(compare(file).code()).isZero();
  }

  @Test
  void aCorrectMigrationFromGolinkPasses() throws IOException {
    StringBuilder lines = new StringBuilder();
    Map.of("cal", "cal?id=1", "doc", "doc#top", "wiki", "wiki")
        .forEach((code, page) -> {
          lines.append("{\"Short\":\"%s\",\"Long\":\"%s\"}\n".formatted(code, SITE + page));
          Stream.of("", "/101", "/101/102")
              .forEach(path -> serve(code + path, "302 " + SITE + page + path));
        });
    String file = write(lines.toString());
    assertThat(server.run("import", file).err())
        .filteredOn(line -> line.contains("before the destination's query"))
        .singleElement()
        .asString()
        .contains("2 links");

    for (Output output : List.of(compare(file), compare(file, "-top", "3"))) {
      assertThat(findings(output)).hasSize(4).allMatch(each -> each.startsWith("skipped"));
      assertThat(output.code()).isZero();
    }
    serve("cal/101", "302 " + SITE + "other");
    assertThat(findings(compare(file))).contains("otherTarget cal/101");
  }

  @Test
  void fixesThatCannotWorkAreNotOffered() throws IOException {
    add("edited");
    add("banned");
    serve("mail", "302 mailto:team@example.org");
    serve("edited", "302 mailto:team@example.org");
    serve("loop", "302 http://go.example/loop");
    serve("banned", "302 /banned");
    serve("expired", "302 " + SITE);
    String rows =
        "code,url,expires\nmail,%1$s,\nedited,%1$s,\nloop,%1$s,\nbanned,%1$s,\nexpired,%1$s,2001-01-01\n"
            .formatted(SITE);

    Output output = compare(write(rows));

    assertThat(findings(output)).hasSize(5);
    assertThat(output.out().subList(0, 2)).allMatch(line -> line.contains("-schemes"));
    assertThat(output.out().getLast()).contains("\"fixable\":0");
  }

  @Test
  void aFixSaysThatItsExpiredUrlIsNotAccepted() throws IOException {
    serve("sale", "302 " + SITE + "sale");

    Output output =
        compare(write(exported("sale", "sale", ",'expiredUrl':'mailto:a@example.org'")));

    assertThat(output.out().getFirst()).contains("expiredUrl", "-schemes", "\"fixable\":true");
  }

  @Test
  void aLinkWithAPasswordMustBeProtectedInGoto() throws IOException {
    add("locked", "-password");
    add("unstated", "-password");
    add("open");
    unknown = _ -> "200";
    String rows =
        "code,url,password\nlocked,%1$slocked,x\nunstated,%1$sunstated,\nopen,%1$s,x\nlost,%1$s,x\n"
            .formatted(SITE);

    Output output = compare(write(rows));

    assertThat(findings(output))
        .containsExactly(
            "skipped locked", "skipped unstated", "otherStatus open", "missingHere lost");
    assertThat(output.out().getLast()).contains("\"fixable\":0");
  }

  @Test
  void theTargetsOfLinksThatAreProtectedOnBothSidesAreCompared() throws IOException {
    Stream.of("changed", "spelled", "bare").forEach(code -> add(code, "-password"));
    unknown = _ -> "200";
    String rows =
        """
        code,url,password
        changed,https://example.org/other,x
        spelled,https://EXAMPLE.org:443/spelled,x
        bare,example.org/bare,x
        """;

    Output output = compare(write(rows));

    assertThat(findings(output))
        .containsExactly("otherTarget changed", "skipped spelled", "skipped bare");
    assertThat(output.out().getFirst()).contains(SITE + "other", "\"fixable\":false");
  }

  @Test
  void anUpdateKeepsTheLinksThatTheFixesHaveCreated() throws IOException {
    serve("status", "301 " + SITE + "status");
    serve("target", "302 " + SITE + "other");
    String file = file("status", "target");
    String fixes = directory.resolve("fixes.ndjson").toString();
    assertThat(compare(file, "-fixes", fixes).code()).isOne();
    assertThat(server.run("import", fixes, "-on-conflict", "replace").code()).isZero();

    assertThat(server.run("import", file, "-on-conflict", "update", "-json").out().getLast())
        .contains("\"same\":2,\"replaced\":0");

    assertThat(compare(file).code()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"405", "501", "403", "404", "200", "302 https://example.org/preview"})
  void getDecidesIfHeadIsAnsweredDifferently(String head) {
    add("docs");
    paths.put(
        "/docs",
        request -> request.getRequestMethod().equals("HEAD") ? head : "302 " + SITE + "docs");
    assertThat(compare().code()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "200, unknown docs, 1",
    "500, unknown docs, 1",
    "302 https://www.old.example/docs, unknown docs, 1",
    "403 cf-mitigated=challenge, unknown docs, 3",
    "429 Retry-After=0, unknown docs, 3",
    "410, missingThere docs, 1"
  })
  void aResponseThatProvesNothingIsNeverTheSame(String reply, String finding, int exitCode) {
    add("docs");
    serve("docs", reply);
    Output output = compare();
    assertThat(findings(output)).containsExactly(finding);
    assertThat(output.code()).isEqualTo(exitCode);
  }

  @Test
  void aChangingTargetIsNotADifference() {
    add("docs");
    AtomicInteger visits = new AtomicInteger();
    paths.put("/docs", _ -> "302 " + SITE + visits.incrementAndGet() % 2);
    assertThat(findings(compare())).containsExactly("unknown docs");
  }

  @Test
  void aLandingPageIsNotMistakenForATarget() throws IOException {
    unknown = _ -> "302 " + SITE + "home";
    add("docs");

    Output output = compare(file("docs", "gone", "home"));

    assertThat(findings(output))
        .containsExactly("missingThere docs", "otherStatus gone", "missingHere home");
    assertThat(output.out().getLast()).contains("\"fixable\":1");
  }

  @Test
  void rowsThatCannotBeProbedAreCounted() throws IOException {
    serve("add", "301 " + SITE);
    Output output =
        compare(write("/add %1$s 301\n/a/*/b %1$s 301\n".formatted(SITE)), "-from", "netlify");
    assertThat(findings(output)).containsExactlyInAnyOrder("skipped add", "unknown line 2");
  }

  @Test
  void aReservedCodeIsSkippedWithAdvice() throws IOException {
    add("docs");
    Stream.of("docs", "add").forEach(code -> serve(code, "302 " + SITE + code));

    Output output = compare(file("docs", "add"));

    assertThat(findings(output)).containsExactly("skipped add");
    assertThat(output.out().getFirst()).contains("reverse proxy");
    assertThat(output.code()).isZero();
  }

  @Test
  void aRuleThatAnswersWithAnErrorIsSkipped() throws IOException {
    add("docs");
    serve("docs", "302 " + SITE + "docs");
    String rules = "location = /docs { return 302 %sdocs; }\nlocation / { return %d; }\n";

    assertThat(compare(write(rules.formatted(SITE, 404))).code()).isZero();
    assertThat(findings(compare(write(rules.formatted(SITE, 200)))))
        .containsExactly("unknown line 2");
  }

  @Test
  void aBusyServiceIsAskedAgainUnlessItWantsALongPause() {
    add("docs");
    AtomicInteger visits = new AtomicInteger();
    paths.put(
        "/docs",
        _ ->
            visits.incrementAndGet() == 1
                ? "503 Retry-After=Thu, 01 Jan 2015 00:00:00 GMT"
                : "302 " + SITE + "docs");
    assertThat(compare().code()).isZero();

    serve("docs", "429 Retry-After=3600");
    Output output = compare();
    assertThat(output.code()).isEqualTo(3);
    assertThat(output.err().getLast()).contains("3,600 seconds");
  }

  @Test
  void anUnreachableServiceEndsTheRunEarly() throws IOException {
    unknown =
        _ -> {
          throw new IllegalStateException("closes the connection without a response");
        };
    Output output =
        compare(file(IntStream.range(0, 500).mapToObj(i -> "c" + i).toArray(String[]::new)));
    assertThat(output.code()).isEqualTo(3);
    assertThat(output.out().getLast()).contains("\"unknown\":20", "\"complete\":false");
  }

  @Test
  void aServiceThatRedirectsEverythingToHttpsEndsTheRun() {
    add("docs");
    unknown = request -> "301 https://old.example" + request.getRequestURI();
    assertThat(compare().err().getLast()).contains("use an https URL in -old");
  }

  @Test
  void gotoIsNotComparedWithItself() {
    add("docs");
    Output output = compare("-connect-to", server.url().substring("http://".length()));
    assertThat(output.code()).isOne();
    assertThat(output.err().getLast()).contains("DNS may already have changed");
    assertThat(server.run("stats", "-orphans", "-json").line()).contains("\"clicks\":0,\"bots\":0");
    assertThat(
            server
                .run(
                    command(
                        "-from-goto", "-connect-to", server.url().substring("http://".length())))
                .code())
        .isZero();
  }

  @Test
  void topAndSampleSelectSomeLinks() throws IOException {
    Stream.of("a", "b", "c").forEach(code -> serve(code, "302 " + SITE));
    String file = write("code,url,clicks\na,%1$s,5\nb,%1$s,1\nc,%1$s,90\n".formatted(SITE));
    assertThat(findings(compare(file, "-top", "2")))
        .containsExactly("missingHere c", "missingHere a");
    assertThat(findings(compare(file, "-sample", "2"))).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void topAndSampleIncludeRefusedLinks() throws IOException {
    Stream.of("a", "b").forEach(code -> serve(code, "302 " + SITE));
    String file = write("code,url,clicks,password\na,%1$s,5,\nb,%1$s,90,x\n".formatted(SITE));
    assertThat(findings(compare(file, "-top", "1"))).containsExactly("missingHere b");
    assertThat(findings(compare(file, "-sample", "2")))
        .containsExactlyInAnyOrder("missingHere a", "missingHere b");
  }

  @ParameterizedTest
  @CsvSource({"-rate, 0", "-old, old.example", "-connect-to, http://h", "-sample, x", "-fixes, -"})
  void invalidOptionsAreUsageErrors(String option, String value) {
    Output output = compare(option, value);
    assertThat(output.code()).isEqualTo(2);
    assertThat(output.err().getFirst()).contains(option);
  }

  @Test
  void anEmptySourceProvesNothing() throws IOException {
    assertThat(compare(write("")).code()).isOne();
  }

  @Test
  @Tag("process")
  void anInterruptedRunKeepsItsSummaryAndFixes() throws Exception {
    server.announce();
    String[] codes = IntStream.range(0, 1_000).mapToObj(i -> "c" + i).toArray(String[]::new);
    Stream.of(codes).forEach(code -> serve(code, "302 " + SITE));
    Path fixes = directory.resolve("fixes.ndjson");
    String[] words =
        command(
            file(codes),
            "-rate",
            "100",
            "-fixes",
            fixes.toString(),
            "-file",
            directory.resolve("data").toString());

    try (GotoProcess process = GotoProcess.start(directory, words)) {
      process.out().await(line -> line.startsWith("missing here: "));
      assertThat(process.signal("INT").exitCode()).isEqualTo(130);
      assertThat(process.out().all().getLast()).startsWith("Incomplete: 0 same");
    }
    assertThat(fixes).content().contains("\"shortCode\":\"c0\"").endsWith("}\n");
  }
}
