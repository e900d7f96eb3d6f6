package gotourl.cli.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.support.Eventually;
import gotourl.support.JsonTree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplyCommandTest {
  /** Has values in forms that the server does not store, and scalars that YAML could misread. */
  private static final String UNUSUAL =
      """
      - &first
        shortCode: 007
        longUrl: Example.ORG/ü b
        title: no
        note: "one\\r\\n two \\x85\\u2028\\x7f: #\\t\\n\\n"
        tags: [Zoo, GIT, 2027, true, zoo]
        validUntil: 2099-01-31T13:00:00.5+01:00
        maxVisits: 010
        redirectStatus: 308
        crawlable: True
        ogTitle: "null"
        ogDescription: "first\\nsecond\\n"
        ogImage: HTTPS://example.org:443/a b.png
        expiredUrl: https://EXAMPLE.org
        template: https://Example.org/ä/{1}
        rules:
          - longUrl: example.org/ios
            conditions: [{type: device, value: ios}, {type: country, value: no}]
          - longUrl: https://example.org/b
            conditions: [{type: share, value: 50}, {type: query, name: a}]
      - <<: *first
        shortCode: true
        aliases: [1e3, "~"]
      - {shortCode: Mail, domain: SHOP.example, longUrl: 'MAILTO:a b@example.org', enabled: false}
      - {shortCode: MENÜ, domain: shop.example, longUrl: 'https://t.test', aliases: [Lunch]}
      - {shortCode: plain, domain: shop.example, longUrl: 'https://t.test', extraPath: none}
      - {shortCode: plain, domain: go.example, longUrl: 'https://t.test', private: true, note: ''}
      """;

  @TempDir Path dir;

  private CliTestServer server;

  /** An API key that is limited to the tag. */
  private String key;

  @BeforeEach
  void start() throws CommandException {
    start(dir, Map.of(Setting.HTTP, "127.0.0.1:0", Setting.SCHEMES, "mailto"));
  }

  private void start(Path directory, Map<Setting, String> settings) throws CommandException {
    server = new CliTestServer(directory, settings);
    key =
        server
            .run("secrets", "new", "ci", "-scopes=read,create,write", "-tags=git")
            .out()
            .getFirst();
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  /** Returns a file with a link for each text such as {@code docs} or {@code docs aliases: [a]}. */
  private static String links(String... links) {
    return Stream.of(links)
        .map(link -> (link + " ").split(" ", 2))
        .map(parts ->
            "- {shortCode: %s, longUrl: 'https://t.test/', %s}\n".formatted(parts[0], parts[1]))
        .collect(joining());
  }

  private Output apply(String yaml, String... options) throws IOException {
    return apply(Files.writeString(dir.resolve("links.yaml"), yaml), options);
  }

  private Output apply(Path file, String... options) {
    return server.runAs(
        key,
        Stream.concat(Stream.of("apply", file.toString(), "-tag=git"), Stream.of(options))
            .toArray(String[]::new));
  }

  /** Applies a file, checks that a second run has nothing to do, and returns the plan. */
  private List<String> converge(String yaml) throws IOException {
    Output first = apply(yaml, "-force");
    assertThat(first.code()).as(first.toString()).isZero();
    assertThat(apply(yaml, "-force", "-check").out()).containsExactly(summary("no changes"));
    return first.out().subList(0, first.out().size() - 1);
  }

  private String summary(String text) {
    return text + " (at " + server.url() + ")";
  }

  private @Nullable Object field(String link, String name) {
    return JsonTree.object(server.run("get", link, "-json").line()).get(name);
  }

  private List<String> everything() {
    return server.run("list", "-json", "-limit=all", "-state=active,disabled,moved,binned").out();
  }

  private void addShop() {
    Output added =
        server.run(
            "domains",
            "add",
            "shop.example",
            "-case-sensitive=off",
            "-default-extra-path=append",
            "-ignore-separators");
    assertThat(added.code()).as(added.toString()).isZero();
  }

  @Test
  void aDryRunPrintsOldAndNewValuesAndACheckFails() throws IOException {
    converge(links("a note: old, enabled: false", "b", "c"));
    List<String> before = everything();
    String file = links("a maxVisits: 5", "b", "d");

    Output plan = apply(file, "-dry-run");

    assertThat(plan.code()).isZero();
    assertThat(plan.out())
        .containsExactly(
            "update a",
            "  note: \"old\" -> null",
            "  enabled: false -> true",
            "  maxVisits: null -> 5",
            "create d",
            "  longUrl: \"https://t.test/\"",
            "  tags: [\"git\"]",
            "trash c",
            summary("would apply 3 changes: update 1, create 1, trash 1"));
    assertThat(apply(file, "-check").code()).isOne();
    assertThat(apply(file, "-dry-run", "-json").line())
        .contains("{\"action\":\"trash\",\"shortCode\":\"c\",\"old\":{},\"new\":{}}");
    assertThat(everything()).isEqualTo(before);
  }

  @Test
  void valuesAreComparedAsTheServerStoresThem() throws IOException {
    addShop();

    converge("\uFEFF" + UNUSUAL.replace("\n", "\r\n"));

    assertThat(field("007", "title")).isEqualTo("no");
    assertThat(field("true", "maxVisits")).isEqualTo(10L);
    assertThat(field("shop.example/menü", "extraPath")).isEqualTo("append");
    assertThat(field("shop.example/plain", "extraPath")).isEqualTo("none");
  }

  @ParameterizedTest
  @ValueSource(strings = {"written.yaml", "written.json"})
  void theWrittenFileChangesNothing(String name) throws IOException {
    addShop();
    converge(UNUSUAL + links("old aliases: [off, binned, on], password: secret", "gone"));
    server.run("edit", "old", "-code=new");
    server.run("edit", "off", "-enabled=off");
    server.run("rm", "binned");
    server.run("rm", "gone");
    server.run("edit", "007", "-new-domain=shop.example");
    Path file = dir.resolve(name);

    assertThat(apply(file, "-init").line()).startsWith("wrote 7 links");

    assertThat(apply(file, "-check").line()).isEqualTo(summary("no changes"));
    assertThat(apply(file, "-init").err().getFirst()).contains("already exists");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          validUntill: 2099-01-01T00:00:00Z            | unknown field "validUntill"
          version: 3                                   | version cannot be set in a file
          longUrl: https://t.test/2                    | "longUrl" appears twice
          expiredUrl: htps://t.test/                   | expiredUrl is not allowed
          expiredUrl: https://go.example/a             | redirect loop
          enabled: no                                  | enabled must be true or false
          maxVisits: 0                                 | maxVisits must be at least 1
          validUntil: tomorrow                         | validUntil
          password: ""                                 | password must be
          tags: one                                    | tags must be a list
          owner: nobody@example.org                    | owner must be an existing user
          domain: other.example                        | "other.example" is not one of your domains
          aliases: [a]                                 | "a" is already used on line 1
          aliases: [b, c, d, e, f, g, h, i, j, k, l]   | aliases must be a list of at most 10
          aliases: [/x]                                | "/x" is not allowed
          aliases: [foreign]                           | foreign is already used by another link
          rules: [{longUrl: x.org, condition: []}]     | rules[0].condition
          """)
  void anErrorNamesItsLineAndStopsBeforeAnyChange(String field, String message) throws IOException {
    server.run("add", "https://t.test/", "-code=foreign");
    converge(links("a", "live", "trashed"));
    converge(links("a", "live"));
    List<String> before = everything();

    for (String code : List.of("new", "live", "trashed")) {
      Output output =
          apply(
              links("a note: changed")
                  + "- shortCode: %s\n  longUrl: https://t.test/\n  %s\n".formatted(code, field));

      assertThat(output.code()).isOne();
      assertThat(output.err())
          .anyMatch(line -> line.startsWith("  line 4: ") && line.contains(message));
    }
    assertThat(everything()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.yaml | 'docs: https://t.test/'                         | line 1: expected a list of links
          a.yaml | '- {shortCode: a, longUrl: [}'                  | invalid YAML at line 1
          a.yaml | '- {longUrl: t.test}'                           | line 1: shortCode is required
          a.json | '[{"shortCode": "a", "longUrl": "t.test"}, {'   | line 1: Unexpected end
          """)
  void aMalformedFileIsRefused(String name, String text, String message) throws IOException {
    Output output = apply(Files.writeString(dir.resolve(name), text));

    assertThat(output.code()).isOne();
    assertThat(String.join("\n", output.err())).contains(message);
  }

  @Test
  void codesThatTheDomainConfusesAreDuplicates() throws IOException {
    addShop();

    Output output =
        apply(
            links(
                "a-b domain: shop.example",
                "A-B domain: shop.example",
                "ab domain: shop.example",
                "ab"));

    assertThat(output.err())
        .containsExactly(
            "goto: 2 errors; nothing was changed",
            "  line 2: code \"a-b\" is already used on line 1",
            "  line 3: code \"ab\" is already used on line 1, because the domain ignores hyphens and underscores");
  }

  @Test
  void aLinkGoesToTheTrashAndReturnsFromThere() throws IOException {
    converge(links("a", "b aliases: [c]"));
    Object created = field("b", "createdAt");

    assertThat(converge(links("a"))).containsExactly("trash b");
    assertThat(field("b", "state")).isEqualTo("binned");

    assertThat(converge(links("a", "b aliases: [c], note: back")))
        .containsExactly("restore b", "  note: null -> \"back\"");
    assertThat(field("b", "createdAt")).isEqualTo(created);
  }

  @Test
  void linksWithoutTheTagAreNeverTouched() throws IOException {
    server.run("add", "https://t.test/", "-code=live");
    server.run("add", "https://t.test/", "-code=trashed", "-tags=other");
    server.run("rm", "trashed");
    List<String> before = everything();
    Path file = Files.writeString(dir.resolve("links.yaml"), links("live", "trashed"));

    Output asAdmin = server.run("apply", file.toString(), "-tag=git");

    assertThat(asAdmin.err().get(1)).contains("line 1", "already used by another link");
    assertThat(asAdmin.err().get(2)).contains("line 2", "used by a link in the trash");
    assertThat(apply("", "-force").line()).isEqualTo(summary("no changes"));
    assertThat(everything()).isEqualTo(before);
  }

  @Test
  void anEmptyFileOrRemovingMoreThanHalfNeedsForce() throws IOException {
    assertThat(apply("# nothing\n").err().getFirst()).contains("has no links", "-force");
    converge(links("a", "b", "c", "d"));

    assertThat(apply(links("a", "x", "y", "z")).err().getFirst())
        .contains("3 of 4 links", "-force");
    assertThat(field("b", "state")).isEqualTo("active");
    assertThat(apply(links("a", "b")).code()).isZero();
  }

  @Test
  void protectionsAndOwnersStayUnlessTheFileClearsThem() throws IOException {
    server.run("users", "invite", "ann@example.org", "-name=Ann", "-role=editor");
    String all = "a password: sesame, private: true, owner: ann@example.org, title: T";

    assertThat(converge(links(all)))
        .contains("  password: \"(hidden)\"")
        .noneMatch(line -> line.contains("sesame"));
    assertThat(converge(links("a"))).containsExactly("update a", "  title: \"T\" -> null");
    Object owner = field("a", "owner");
    assertThat(converge(links("a password: null, private: false, owner: null, title: null")))
        .containsExactly(
            "update a",
            "  password: \"(hidden)\" -> null",
            "  owner: \"%s\" -> \"none\"".formatted(owner),
            "  private: true -> false");
  }

  @Test
  void aPasswordIsSavedOnlyIfItDiffers() throws IOException {
    converge(links("a password: sesame"));

    assertThat(converge(links("a password: sesame"))).isEmpty();
    assertThat(field("a", "version")).isEqualTo(1L);
    assertThat(converge(links("a password: barley")))
        .containsExactly("update a", "  password: \"(hidden)\" -> \"(hidden)\"");
    assertThat(field("a", "version")).isEqualTo(2L);
  }

  @Test
  void thePlanShowsThatAnEntryTakesOverAProtectedLink() throws IOException {
    converge(links("old password: sesame", "b"));
    converge(links("b"));

    assertThat(converge(links("new aliases: [old]", "b")))
        .containsExactly(
            "restore old", "  shortCode: \"old\" -> \"new\"", "  hasPassword: true -> true");
  }

  @Test
  void aFetchedTitleIsNoDrift() throws Exception {
    HttpServer site =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    site.createContext(
        "/",
        exchange -> respond(exchange, 200, "text/html", "<title>Fetched</title>".getBytes(UTF_8)));
    site.start();
    try {
      server.close();
      start(
          dir.resolve("outbound"),
          Map.of(
              Setting.HTTP,
              "127.0.0.1:0",
              Setting.OUTBOUND,
              "on",
              Setting.OUTBOUND_ALLOW,
              "127.0.0.1"));
      String file =
          "- shortCode: a\n  longUrl: http://127.0.0.1:" + site.getAddress().getPort() + "\n";
      converge(file);
      Eventually.until("the title is fetched", () -> "Fetched".equals(field("a", "title")));

      assertThat(converge(file)).isEmpty();
      assertThat(converge(file + "  title: null\n")).isEmpty();
    } finally {
      site.stop(0);
    }
  }

  @Test
  void aliasesMoveSwapAndBecomeLinks() throws IOException {
    converge(links("a aliases: [x, z]", "b aliases: [y]", "c aliases: [w]"));

    converge(links("a aliases: [y]", "b aliases: [x]", "z", "w"));

    assertThat(field("x", "movedTo")).isEqualTo("b");
    assertThat(field("y", "movedTo")).isEqualTo("a");
    assertThat(field("z", "movedTo")).isNull();
    assertThat(field("w", "state")).isEqualTo("active");
    assertThat(field("c", "state")).isEqualTo("binned");
  }

  @Test
  void aLinkWhoseCodeBecomesAnAliasIsRenamedAndCanBeRenamedBack() throws Exception {
    converge(links("old aliases: [new, dropped]"));
    Object created = field("old", "createdAt");

    assertThat(converge(links("new aliases: [old, added]")))
        .startsWith("update old", "  shortCode: \"old\" -> \"new\"");
    assertThat(field("new", "createdAt")).isEqualTo(created);
    assertThat(server.visitStatus("old")).isEqualTo(302);
    assertThat(server.visitStatus("dropped")).isEqualTo(404);

    converge(links("old"));
    assertThat(field("old", "createdAt")).isEqualTo(created);
    assertThat(field("new", "movedTo")).isEqualTo("old");

    assertThat(converge(links("old", "new"))).startsWith("release new");
  }

  @Test
  void anExternalIdIsUniqueAndFollowsANewCode() throws IOException {
    assertThat(apply(links("a externalId: 7", "b externalId: 7")).err().getLast())
        .contains("line 2: externalId \"7\" is already used on line 1");
    converge(links("a externalId: 7"));

    assertThat(converge(links("b externalId: 7")))
        .containsExactly("update a", "  shortCode: \"a\" -> \"b\"");
  }

  @Test
  void externalIdsMoveAndSwapInOneRun() throws IOException {
    converge(links("a externalId: 1", "b externalId: 2", "c"));

    converge(links("a externalId: 2", "b externalId: 1", "c"));
    assertThat(field("a", "externalId")).isEqualTo("2");

    converge(links("c externalId: 2", "new externalId: 1", "a", "b"));
    assertThat(field("c", "externalId")).isEqualTo("2");
    assertThat(field("new", "externalId")).isEqualTo("1");
  }

  @Test
  void aLinkThatLeavesTheFileGivesUpOnlyAnExternalIdThatIsWanted() throws IOException {
    converge(links("a externalId: 1", "b externalId: 2", "c"));

    assertThat(converge(links("c externalId: 1")))
        .containsExactly(
            "update c",
            "  externalId: null -> \"1\"",
            "update a",
            "  externalId: \"1\" -> null",
            "trash a",
            "trash b");
    assertThat(field("b", "externalId")).isEqualTo("2");
  }

  @Test
  void aLinkInTheTrashKeepsItsExternalIdUnlessItReturns() throws IOException {
    converge(links("a externalId: 1", "b externalId: 2"));
    converge(links("b externalId: 2"));
    List<String> before = everything();

    assertThat(apply(links("b externalId: 1")).err().getLast()).contains("line 1");
    assertThat(everything()).isEqualTo(before);

    converge(links("a externalId: 2", "b externalId: 1"));
    assertThat(field("a", "externalId")).isEqualTo("2");
  }

  @Test
  void aLinkNeverBecomesTheAliasOfAnotherExistingLink() throws IOException {
    converge(links("a", "b"));

    assertThat(apply(links("a aliases: [b]")).err().getLast())
        .contains("line 1", "goto rm -release b");

    server.run("rm", "-release", "b");
    converge(links("a aliases: [b]"));
  }

  @Test
  void aListedAliasRedirectsAgain() throws Exception {
    converge(links("a aliases: [off, binned]"));
    server.run("edit", "off", "-enabled=off");
    server.run("rm", "binned");

    assertThat(converge(links("a aliases: [off, binned]")))
        .containsExactly("restore off", "restore binned");
    assertThat(server.visitStatus("off")).isEqualTo(302);
    assertThat(server.visitStatus("binned")).isEqualTo(302);
  }

  @Test
  @Tag("slow")
  void theNextRunCompletesOneThatWasInterruptedAtAnyWrite() throws Exception {
    String before =
        links(
            "a@ aliases: [x@, z@], externalId: a@",
            "b@ aliases: [y@], externalId: b@",
            "old@",
            "gone@ externalId: g@");
    String after =
        links(
            "a@ aliases: [y@], externalId: b@",
            "b@ aliases: [x@], externalId: a@",
            "z@",
            "new@ aliases: [old@, v@]",
            "back@ note: n, externalId: g@");
    AtomicInteger writesLeft = new AtomicInteger();
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    try (HttpClient client = HttpClient.newHttpClient()) {
      proxy.createContext("/", exchange -> forward(exchange, client, writesLeft));
      proxy.start();
      String url = "http://127.0.0.1:" + proxy.getAddress().getPort();
      // One restore, three releases, three cleared IDs, four edits, a rename, a creation and a move
      // to the trash.
      for (int writes = 0; writes <= 14; writes++) {
        String run = Integer.toString(writes);
        converge((before + links("back@")).replace("@", run));
        converge(before.replace("@", run));
        Object created = field("old" + run, "createdAt");
        Path file = Files.writeString(dir.resolve("after.yaml"), after.replace("@", run));
        writesLeft.set(writes);

        Output interrupted =
            CliTestServer.runAgainst(url, key, "", "apply", file.toString(), "-tag=git");

        assertThat(interrupted.code()).as(interrupted.toString()).isEqualTo(writes < 14 ? 3 : 0);
        assertThat(apply(file).code()).isZero();
        assertThat(apply(file, "-check").line()).isEqualTo(summary("no changes"));
        assertThat(field("new" + run, "createdAt")).isEqualTo(created);
      }
    } finally {
      proxy.stop(0);
    }
  }

  /** Forwards a request, but drops every write and row beyond the limit. */
  private void forward(HttpExchange exchange, HttpClient client, AtomicInteger writesLeft)
      throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    if (!exchange.getRequestMethod().equals("GET")
        && !exchange.getRequestURI().toString().contains("dryRun")) {
      int allowed = writesLeft.getAndAdd((int) -Math.max(1, body.lines().count()));
      if (allowed <= 0) {
        respond(exchange, 503, "text/plain", "unavailable".getBytes(UTF_8));
        return;
      }
      body = body.lines().limit(allowed).collect(joining("\n"));
    }
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(server.url() + exchange.getRequestURI()))
            .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofString(body));
    Stream.of("Authorization", "Content-Type")
        .filter(exchange.getRequestHeaders()::containsKey)
        .forEach(name -> request.header(name, exchange.getRequestHeaders().getFirst(name)));
    HttpResponse<byte[]> reply =
        client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
    respond(
        exchange,
        reply.statusCode(),
        reply.headers().firstValue("Content-Type").orElse(""),
        reply.body());
  }

  private static void respond(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Test
  @Tag("slow")
  void tenChangesAmongTenThousandLinksWriteTenLinks() throws IOException {
    converge(links(IntStream.range(0, 10_000).mapToObj(i -> "c" + i).toArray(String[]::new)));

    Output output =
        apply(
            links(
                IntStream.range(0, 10_000)
                    .mapToObj(i -> "c" + i + (i % 1_000 == 0 ? " note: new" : ""))
                    .toArray(String[]::new)));

    assertThat(output.out().getLast()).isEqualTo(summary("applied 10 changes: update 10"));
    assertThat(
            Pattern.compile("\"version\":(?!1,)").matcher(String.join("", everything())).results())
        .hasSize(10);
  }
}
