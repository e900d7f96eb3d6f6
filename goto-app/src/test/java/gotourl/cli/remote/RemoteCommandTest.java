package gotourl.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.cli.client.LinkOption;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.JsonInput;
import gotourl.json.JsonReader.Numeral;
import gotourl.json.JsonTree;
import gotourl.qr.QrCode;
import gotourl.qr.QrCode.ErrorCorrection;
import gotourl.qr.Scanner;
import gotourl.qr.TerminalText;
import gotourl.qr.TestLogos;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands that manage links and API keys on a server. */
class RemoteCommandTest {

  private static final String URL = "https://example.org/a";

  @TempDir Path dir;

  private CliTestServer server;

  @BeforeEach
  void start() throws CommandException {
    server = new CliTestServer(dir);
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  @Test
  void pathForwardingIsSetShownAndCleared() {
    String template = "https://example.org/browse/{1}";
    assertThat(server.run("add", URL, "-code=jira", "-template", template).line())
        .endsWith("/jira");
    assertThat(server.run("edit", "jira", "-extra-path", "append").code()).isZero();
    assertThat(words(server.run("get", "jira")))
        .contains("extraPath append", "template " + template);

    assertThat(server.run("edit", "jira", "-template=null", "-extra-path=none").code()).isZero();
    assertThat(words(server.run("history", "jira")))
        .containsSubsequence(
            "extraPath none", "template -", "extraPath append", "template " + template);
    assertThat(server.run("edit", "jira", "-extra-path=all").err().toString())
        .contains("-extra-path", "append");
    assertThat(server.run("edit", "jira", "-template", URL).err().toString())
        .contains("-template", "must contain {1}");
  }

  @Test
  void editPrintsOnlyTheGivenFieldsInATerminal() {
    String shortUrl = server.run("add", URL, "-code=a", "-note=old").line();

    assertThat(words(server.runAt(80, "edit", "a", "-title=New", "-note=null")))
        .containsExactly("shortUrl " + shortUrl, "title New", "note -");
    assertThat(words(server.runAt(80, "edit", "a", "-set", "password=\"open sesame\"")))
        .containsExactly("shortUrl " + shortUrl, "hasPassword true");
    assertThat(words(server.runAt(80, "edit", "a", "-valid-until=2020-01-01T00:00:00Z")))
        .contains("state expired");
    assertThat(words(server.run("edit", "a", "-title=Newer"))).contains("longUrl " + URL);
    assertThat(server.runAt(80, "edit", "a", "-title=JSON", "-json").line()).contains("longUrl");
  }

  @Test
  void aPlaceholderInAPlainTargetGetsAWarning() {
    assertThat(server.run("add", URL + "?off=50%sale&c={{name}}", "-code=a").line()).endsWith("/a");
    for (String placeholder : List.of("{1}", "{path}", "%s", "{{PathEscape .Path}}")) {
      String url = "https://example.org/?q=" + placeholder;
      for (Output output :
          List.of(
              server.run("add", url),
              server.runWithoutSecret("add", url),
              server.runWithInput(url, "add", "-"),
              server.runWithInput("{\"longUrl\":\"" + url + "\"}", "add", "-"),
              server.run("edit", "a", "-url", url))) {
        assertThat(output.code()).isZero();
        assertThat(output.err().getFirst()).contains("warning: \"" + placeholder, "-template");
      }
    }
  }

  private static List<String> words(Output output) {
    return output.out().stream().map(line -> line.strip().replaceAll(" +", " ")).toList();
  }

  @Test
  void aLinkIsAddedWithAllItsFields() throws CommandException {
    assertThat(
            server
                .run(
                    "add",
                    URL,
                    "-code=docs",
                    "-title",
                    "Ä \"title\"",
                    "-note",
                    "two\nlines",
                    "-valid-since",
                    "2020-01-01T00:00:00Z",
                    "-valid-until=9000-01-01T00:00:00Z",
                    "-forward-query",
                    "-redirect-status=301",
                    "-cache-seconds",
                    "60",
                    "-enabled=false",
                    "-set",
                    "title=\"Another\"")
                .line())
        .isEqualTo("http://go.example/docs");
    assertThat(link("docs"))
        .containsEntry("longUrl", URL)
        .containsEntry("title", "Another")
        .containsEntry("note", "two\nlines")
        .containsEntry("validSince", "2020-01-01T00:00:00.000Z")
        .containsEntry("validUntil", "9000-01-01T00:00:00.000Z")
        .containsEntry("forwardQuery", true)
        .containsEntry("redirectStatus", new Numeral("301"))
        .containsEntry("cacheSeconds", new Numeral("60"))
        .containsEntry("enabled", false);
    assertThat(server.run("add", URL, "-code-length", "4", "-code-prefix=x").line())
        .matches("http://go\\.example/x\\w{4}");
  }

  /** Every field that the API accepts must have a constant in {@link LinkOption}. */
  @Test
  @Tag("slow")
  void everyFieldThatAClientSetsHasAFlag() throws Exception {
    Object file = JsonInput.parse(openApi());
    for (Map.Entry<String, LinkOption.When> body :
        Map.of("NewLink", LinkOption.When.ADD, "LinkChange", LinkOption.When.EDIT).entrySet()) {
      List<String> fields =
          new ArrayList<>(
              object(file, "components", "schemas", body.getKey(), "properties").keySet());
      if (body.getValue() == LinkOption.When.ADD) {
        fields.remove("longUrl"); // The target is an argument of the command, not a flag.
      }
      assertThat(
              Stream.of(LinkOption.values())
                  .filter(option -> option.isFor(body.getValue()))
                  .map(LinkOption::field))
          .as("fields of %s that have a line in LinkOption", body.getKey())
          .containsAll(fields);
    }
  }

  private String openApi() throws IOException {
    try (InputStream in =
        URI.create(server.url() + "/-/api/v1/openapi.json").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void addAndGetWorkWithoutAnApiKey() {
    String shortUrl = server.runWithoutSecret("add", URL).line();
    assertThat(shortUrl).startsWith("http://go.example/");
    String code = shortUrl.substring(shortUrl.lastIndexOf('/') + 1);
    assertThat(server.runWithoutSecret("get", code).line()).isEqualTo(URL);
  }

  @Test
  void commandsThatNeedAnApiKeySaySo() {
    for (String[] words :
        new String[][] {
          {"add", URL, "-code=x"}, {"get", "x", "-json"}, {"list"}, {"rm", "x"}, {"secrets"}
        }) {
      Output said = server.runWithoutSecret(words);
      assertThat(said.code()).isEqualTo(ExitCode.FAILED);
      assertThat(said.err())
          .singleElement()
          .asString()
          .contains("an API key is required", "GOTO_SECRET_FILE");
    }
  }

  @Test
  void aBlockedTargetIsShown() throws IOException, CommandException {
    server.run("add", URL, "-code=a");
    server.run("add", "https://example.net/", "-code=b");
    server.close();
    Path blocklist = Files.writeString(dir.resolve("blocklist"), "example.org\n");
    server =
        new CliTestServer(
            dir, Map.of(Setting.HTTP, "127.0.0.1:0", Setting.BLOCKLIST, blocklist.toString()));

    assertThat(words(server.run("get", "a"))).contains("state active", "blockedTargets " + URL);
    assertThat(server.run("list").err())
        .containsExactly("the server blocks a destination of these links: a")
        .isEqualTo(server.run("list", "-urls").err());
  }

  @Test
  void aSignInLinkIsPrintedForAdmins() {
    assertThat(server.run("signin").line()).matches("http://go\\.example/-/#signin=[0-9a-f]{32}");
    String reader = server.run("secrets", "new", "r", "-scopes=read").out().getFirst();
    Output refused = server.runAs(reader, "signin");
    assertThat(refused.code()).isEqualTo(ExitCode.FAILED);
    assertThat(refused.err())
        .singleElement()
        .asString()
        .contains("requires an API key with the admin scope");
  }

  @Test
  void aRefusalListsEveryInvalidField() {
    Output said = server.run("add", "javascript:alert(1)", "-redirect-status=99", "-set=version=7");
    assertThat(said.code()).isEqualTo(ExitCode.FAILED);
    assertThat(said.out()).isEmpty();
    assertThat(said.err().getFirst()).isEqualTo("goto: 3 errors:");
    assertThat(said.err().subList(1, 4))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("  URL is not allowed: URLs that start with"),
            line ->
                assertThat(line).isEqualTo("  -redirect-status must be 301, 302, 303, 307 or 308"),
            line -> assertThat(line).isEqualTo("  version is set by the server"));
    assertThat(server.run("add", URL, "-code", "add").err())
        .singleElement()
        .asString()
        .startsWith("goto: -code is not allowed: ");
  }

  @Test
  void anEditChangesTheGivenFieldsAndNullClears() throws CommandException {
    server.run("add", URL, "-code=docs", "-title=A", "-note=B", "-cache-seconds=9");
    Output said = server.run("edit", "docs", "-url=https://example.org/b", "-title", "null");
    assertThat(said.code()).isZero();
    assertThat(said.out()).anyMatch(line -> line.matches("longUrl +https://example.org/b"));
    assertThat(link("docs"))
        .containsEntry("title", null)
        .containsEntry("note", "B")
        .containsEntry("cacheSeconds", new Numeral("9"))
        .containsEntry("version", new Numeral("2"));
  }

  @Test
  void aChangeWithAnOutdatedVersionIsRefused() throws CommandException {
    server.run("add", URL, "-code=docs");
    server.run("edit", "docs", "-title=A");
    for (String[] words :
        new String[][] {
          {"edit", "docs", "-title=B", "-if-version=1"},
          {"rm", "docs", "-if-version=1"},
          {"restore", "docs", "1", "-if-version=1"}
        }) {
      Output said = server.run(words);
      assertThat(said.code()).isEqualTo(ExitCode.FAILED);
      assertThat(said.err()).singleElement().asString().contains("is now at version 2");
    }
    assertThat(link("docs")).containsEntry("title", "A");
    assertThat(server.run("edit", "docs", "-title=B", "-if-version=2").code()).isZero();
  }

  @Test
  void invalidArgumentsAreUsageErrors() {
    for (String[] words :
        new String[][] {
          {"edit", "docs"},
          {"edit", "docs", "-set", "title"},
          {"edit", "docs", "-set", "title=Docs"},
          {"edit", "docs", "-enabled=perhaps"},
          {"edit", "docs", "-title=A", "-if-version=x"},
          {"list", "-limit=0"},
          {"list", "-json=x"},
          {"qr", "docs", "-size=100"},
          {"restore"},
          {"restore", "docs", "x"},
          {"secrets", "revoke"},
          {"secrets", "list", "x"},
          {"list", "-secret=x"}
        }) {
      assertThat(server.run(words).code()).as(String.join(" ", words)).isEqualTo(2);
    }
  }

  @Test
  void aLinkIsTrashedRestoredAndPermanentlyDeleted() throws CommandException {
    server.run("add", URL, "-code=a/b");
    assertThat(server.run("rm", "a/b").line())
        .isEqualTo("moved a/b to the trash; undo with \"goto restore a/b\"" + at());
    assertThat(link("a/b")).containsEntry("state", "binned");
    assertThat(server.run("list").out()).isEmpty();
    assertThat(server.run("list", "-state=binned").out()).hasSize(1);
    assertThat(server.run("list", "-state=expired,trash").out()).hasSize(1);
    assertThat(server.run("restore", "a/b").code()).isZero();
    assertThat(link("a/b")).containsEntry("state", "active");
    assertThat(server.run("rm", "a/b", "-release").line()).isEqualTo("released a/b" + at());
    Output said = server.run("get", "a/b");
    assertThat(said.code()).isEqualTo(ExitCode.FAILED);
    assertThat(said.err()).containsExactly("goto: There is no such link.");
    server.run("add", URL, "-code=a/b");
    assertThat(server.run("rm", "a/b", "-purge").line()).isEqualTo("purged a/b" + at());
    assertThat(server.run("history", "a/b").code()).isEqualTo(ExitCode.FAILED);
  }

  /**
   * Returns the text " (at URL)", which commands append to their summary line to name the server.
   */
  private String at() {
    return " (at " + server.url() + ")";
  }

  /**
   * The server listens on 127.0.0.1, but its short URLs start with http://go.example. Commands must
   * accept those URLs as arguments, although their host differs from the server's address.
   */
  @Test
  void everyCommandAcceptsThePrintedShortUrl() {
    String shortUrl = server.run("add", URL, "-code=docs").line();
    assertThat(shortUrl).isEqualTo("http://go.example/docs");
    for (String link :
        List.of(shortUrl, shortUrl + "+", "go.example/docs", "/docs", server.url() + "/docs")) {
      for (String command : List.of("get", "history", "qr", "rm", "restore")) {
        assertThat(server.run(command, link).code()).as(command + " " + link).isZero();
      }
      assertThat(server.run("edit", link, "-title=A").code()).as(link).isZero();
    }
    Output other = server.run("rm", "http://other.example/docs");
    assertThat(other.code()).isEqualTo(ExitCode.FAILED);
    assertThat(other.err())
        .containsExactly(
            "goto: http://other.example/docs is not a short URL of %s; use -server to select another server"
                .formatted(server.url()));
  }

  @Test
  void aShortUrlOfADomainIsALinkOfThatDomain() throws Exception {
    server.createDomain("d.example");
    server.run("add", URL, "-code=docs");
    String other = server.run("add", URL, "-code=docs", "-domain=d.example").line();
    assertThat(other).isEqualTo("http://d.example/docs");
    server.run("edit", other, "-title=Of the domain");
    assertThat(link("docs")).containsEntry("title", null);
    assertThat(link("d.example/docs")).containsEntry("title", "Of the domain");
    assertThat(server.run("rm", other, "-release").code()).isZero();
    assertThat(link("docs")).containsEntry("state", "active");
    assertThat(server.run("get", other).err()).containsExactly("goto: There is no such link.");
  }

  @Test
  void aCodeMayLookLikeAHostAndAPath() throws CommandException {
    server.run("add", URL, "-code=notes");
    server.run("add", URL, "-code=v1.2/notes", "-title=Its own");
    server.run("add", URL, "-code=go.example/notes", "-title=Like a host");
    assertThat(link("v1.2/notes")).containsEntry("title", "Its own");
    assertThat(link("go.example/notes")).containsEntry("shortCode", "notes");
    assertThat(link("/go.example/notes")).containsEntry("title", "Like a host");
  }

  @Test
  void anInsufficientScopeErrorNamesTheRequiredScope() {
    server.run("add", URL, "-code=docs");
    String creates = server.run("secrets", "new", "a", "-scopes=create").out().getFirst();
    String reads = server.run("secrets", "new", "b", "-scopes=read").out().getFirst();
    String needs = "goto: permission denied: this requires an API key with the ";
    assertThat(server.runAs(creates, "list").err()).containsExactly(needs + "read scope");
    assertThat(server.runAs(creates, "get", "docs").err()).containsExactly(needs + "read scope");
    assertThat(server.runAs(creates, "secrets").err()).containsExactly(needs + "admin scope");
    assertThat(server.runAs(creates, "jobs").err()).containsExactly(needs + "read scope");
    assertThat(server.runAs(reads, "add", URL).err()).containsExactly(needs + "create scope");
    assertThat(server.runAs(reads, "rm", "docs").err()).containsExactly(needs + "write scope");
    assertThat(server.runAs(reads, "get", "none").err())
        .containsExactly("goto: There is no such link.");
  }

  @Test
  void aRefusalIsPrintedOnce() {
    server.run("add", URL, "-code=docs");
    assertThat(server.run("add", URL, "-code=docs").err())
        .containsExactly("goto: The code docs is already used by another link.");
  }

  @Test
  void timesCanBeEnteredInEverydayFormats() throws CommandException {
    Output added = server.run("add", URL, "-code=docs", "-valid-until", "2999-06-30");
    assertThat(added.out()).containsExactly("http://go.example/docs");
    assertThat(added.err())
        .singleElement()
        .asString()
        .startsWith("-valid-until: 2999-06-30 23:59:59 ");
    assertThat(link("docs").get("validUntil")).asString().startsWith("2999-0");
    assertThat(server.run("list", "-created-after", "1h").out()).hasSize(1);
    assertThat(server.run("list", "-created-before", "1h").out()).isEmpty();
    Output wrong = server.run("edit", "docs", "-valid-until", "soon");
    assertThat(wrong.code()).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(wrong.err().getFirst())
        .contains("\"soon\" is not a valid time (expected 2027-06-30");
  }

  @Test
  void aTableFitsTheTerminal() {
    server.run("add", URL + "/" + "long/".repeat(40), "-code=docs", "-title", "T".repeat(90));
    assertThat(server.runAt(80, "list").out())
        .singleElement()
        .asString()
        .hasSizeLessThanOrEqualTo(80)
        .startsWith("docs  ")
        .contains("  active  https://example.org/a/lo", "…  TTTT")
        .endsWith("…");
    assertThat(server.run("list").line()).as("in a pipe").endsWith("T".repeat(90));
  }

  @Test
  void theHistoryShowsWhenALinkWasInTheTrash() {
    server.run("add", "https://example.com/", "-code", "kept");
    server.run("rm", "kept");
    server.run("restore", "kept");
    assertThat(server.run("history", "kept").out())
        .filteredOn(line -> line.contains("state"))
        .satisfiesExactly(
            restored -> assertThat(restored).endsWith("active"),
            removed -> assertThat(removed).endsWith("binned"));
  }

  @Test
  void theHistoryShowsChangesAndAVersionCanBeRestored() throws CommandException {
    server.run("add", URL, "-code=docs", "-title=A");
    server.run("edit", "docs", "-title=null", "-url=https://example.org/b");
    List<String> history = server.run("history", "docs").out();
    assertThat(history.getFirst()).startsWith("version 2, ").endsWith(", secret 1");
    assertThat(history.subList(1, 4))
        .containsExactly("   author   admin", "   longUrl  https://example.org/b", "   title    -");
    assertThat(history.get(4)).startsWith("version 1, ");
    assertThat(history.subList(5, history.size()))
        .anyMatch(line -> line.matches(" +title +A"))
        .anyMatch(line -> line.matches(" +longUrl +" + URL));
    assertThat(server.run("restore", "docs", "1").code()).isZero();
    assertThat(link("docs")).containsEntry("title", "A").containsEntry("longUrl", URL);
  }

  @Test
  void linksAreListedPageByPage() throws CommandException {
    for (int i = 0; i < 5; i++) {
      server.run("add", URL + i, "-code=code" + i, "-title=Title " + i);
    }
    assertThat(server.run("list", "-order=oldest").out())
        .hasSize(5)
        .first()
        .asString()
        .matches("code0  \\d{4}-\\d\\d-\\d\\d  active  " + URL + "0  Title 0");
    Output some = server.run("list", "-limit", "2");
    assertThat(some.out()).hasSize(2).first().asString().startsWith("code4 ");
    assertThat(some.err())
        .containsExactly("more links exist; use -limit COUNT or -limit all to see them");
    assertThat(server.run("list", "-search", "CODE3").out()).hasSize(1);
    assertThat(server.run("list", "-created-before=2020-01-01T00:00:00Z").out()).isEmpty();
    String page = server.run("list", "-limit=2", "-json").line();
    String next = JsonTree.display(object(page).get("next"));
    assertThat(server.run("list", "-cursor", next, "-limit=all").out()).hasSize(3);
  }

  /**
   * The test uses 2,500 links, so that {@code goto add -} needs several bulk requests and {@code
   * goto list} has to fetch several pages.
   */
  @Test
  @Tag("slow")
  void aListContinuesAcrossPages() {
    Output added = server.runWithInput("https://example.org/\n".repeat(2_500), "add", "-");
    assertThat(added.code()).isZero();
    assertThat(added.out()).hasSize(2_500).doesNotHaveDuplicates();
    assertThat(server.run("list", "-limit=all").out()).hasSize(2_500);
    assertThat(server.run("list", "-limit=all", "-json").out()).hasSize(3);
    assertThat(server.run("list", "-limit=1500").out()).hasSize(1_500);
  }

  @Test
  void everyInputLineBecomesALinkOrIsReportedWithItsNumber() throws CommandException {
    String lines =
        """
        https://example.org/a

        {"longUrl": "https://example.org/b", "shortCode": "b", "title": "Of its own"}
        javascript:alert(1)
        {"longUrl": "https://example.org/c"
        https://example.org/ä
        """;
    Output said = server.runWithInput(lines, "add", "-", "-title", "For all");
    assertThat(said.code()).isEqualTo(ExitCode.FAILED);
    assertThat(said.out()).hasSize(6).contains("http://go.example/b");
    assertThat(said.err())
        .satisfiesExactly(
            line ->
                assertThat(line).startsWith("line 4: longUrl is not allowed: URLs that start with"),
            line -> assertThat(line).startsWith("line 5: "),
            line -> assertThat(line).isEqualTo("goto: 3 links added, 2 failed"));
    assertThat(link("b")).containsEntry("title", "Of its own");
    String first = said.out().getFirst().replace("http://go.example/", "");
    assertThat(link(first)).containsEntry("title", "For all").containsEntry("longUrl", URL);
    Output json = server.runWithInput("\n\nhttps://example.org/d\n", "add", "-", "-json");
    assertThat(object(json.line())).containsEntry("row", new Numeral("3"));
    assertThat(server.runWithoutSecret("add", "-").err().getLast())
        .contains("an API key is required");
  }

  @Test
  void aCampaignIsSharedWithANameAndAPeriod() throws CommandException {
    String url =
        server.run("shares", "add", "-campaign=sale", "-title=Board", "-period=90d").line();
    assertThat(server.run("shares").line()).endsWith("  campaign sale  " + url);
    assertThat(server.run("shares", "-details").line()).endsWith("  90d  Board");
  }

  @Test
  void aDomainIsSharedWithAPasswordFromStandardInput() throws CommandException {
    String url =
        server.runWithInput("right\n", "shares", "add", "-domain=DEFAULT", "-password").line();
    assertThat(server.run("shares").line()).endsWith("  domain DEFAULT (password)  " + url);
  }

  @Test
  void aShareAndAnApiKeyCanBeLimitedToDomains() throws CommandException {
    String url = server.run("shares", "add", "-campaign=sale", "-domains=DEFAULT").line();
    assertThat(server.run("shares").line()).endsWith("  campaign sale on DEFAULT  " + url);

    assertThat(
            server.run("secrets", "new", "crm", "-scopes=read", "-domains=DEFAULT", "-json").out())
        .singleElement()
        .asString()
        .contains("\"domains\":[\"DEFAULT\"]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "users invite a@example.org -name=A -role=editor -domains=",
        "users add-proxy a -domains=",
        "secrets new crm -scopes=read -domains=",
        "secrets new crm -scopes=read -tags=,",
        "webhooks add https://a.example/ -domains=",
        "webhooks add https://a.example/ -tags=",
        "shares add -campaign=sale -domains="
      })
  void anEmptyLimitNeverCreatesUnlimitedAccess(String command) throws CommandException {
    var result = server.run(command.split(" ", -1));

    assertThat(result.code()).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(result.err()).anyMatch(line -> line.contains("must not be empty"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "list -owner=",
        "replace host example.org example.net -owner=",
        "users list -group=",
        "users list -search=",
        "audit -actor=",
        "shares add  -domain=DEFAULT",
        "edit a -title=new -if-version=",
        "restore a "
      })
  void anEmptyValueNeverSelectsMore(String command) {
    server.run("add", URL, "-code=a");

    var result = server.run(command.split(" ", -1));

    assertThat(result.code()).isNotZero();
    assertThat(result.err().getFirst()).containsPattern("must not be empty|not a valid version");
  }

  @Test
  void sharesAreCreatedListedAndRevoked() throws CommandException {
    server.run("add", URL, "-code=a", "-tags=shop");
    String ofLink = server.run("shares", "add", "a").line();
    String ofTag = server.run("shares", "add", "-tag", "shop").line();
    assertThat(ofLink).contains("/-/#/shared?token=");
    String id = ofLink.replaceAll(".*=(.{12}).*", "$1");
    assertThat(server.run("shares", "revoke", id).line())
        .isEqualTo("revoked the share " + id + at());
    assertThat(server.run("shares").line()).endsWith("  tag shop  " + ofTag);
    assertThat(server.run("shares", "add", "a", "-tag=shop").code())
        .isEqualTo(ExitCode.USAGE_ERROR);
  }

  @Test
  void utmTemplatesAreSavedListedAndRemoved() throws CommandException {
    server.run("utm", "set", "Weekly news", "-source=newsletter", "-medium", "email");
    assertThat(server.run("utm").line()).isEqualTo("Weekly news  source=newsletter, medium=email");
    assertThat(server.run("utm", "set", "empty").code()).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(server.run("utm", "rm", "weekly news").code()).isEqualTo(ExitCode.DONE);
    assertThat(server.run("utm", "list").out()).isEmpty();
  }

  @Test
  void tagsAreListedRenamedAndRemoved() throws CommandException {
    server.run("add", URL, "-code=a", "-tags", "Shop,spring sale");
    server.run("add", URL, "-code=b", "-tags=shop");
    assertThat(server.run("tags").out()).containsExactly("Shop         2", "spring sale  1");
    assertThat(server.run("list", "-tag=shop", "-tag=spring sale").out())
        .as("any of them is enough, as the server has it")
        .hasSize(2);
    assertThat(server.run("list", "-tag=shop", "-tag=spring sale", "-tags-mode=all").out())
        .singleElement()
        .asString()
        .startsWith("a ");
    assertThat(server.run("tags", "rename", "shop", "a/b c").line())
        .isEqualTo("shop was renamed to a/b c" + at());
    assertThat(link("b")).containsEntry("tags", List.of("a/b c"));
    assertThat(server.run("tags", "rename", "a/b c", "spring sale").code())
        .isEqualTo(ExitCode.FAILED);
    assertThat(server.run("tags", "rm", "a/b c").line())
        .isEqualTo("removed the tag a/b c from all links" + at());
    assertThat(link("b")).containsEntry("tags", List.of());
    assertThat(object(server.run("tags", "list", "-json").line())).containsKey("tags");
    for (String words : List.of("rename x", "rename", "rm", "list x", "other")) {
      String[] all =
          Stream.concat(Stream.of("tags"), Stream.of(words.split(" "))).toArray(String[]::new);
      assertThat(server.run(all).code()).as(words).isEqualTo(ExitCode.USAGE_ERROR);
    }
  }

  @Test
  void aQrCodeIsDrawnOnTheTerminalAndToFiles() throws Exception {
    server.run("add", URL, "-code=docs");
    QrCode code = QrCode.of("http://go.example/docs", ErrorCorrection.LOW).orElseThrow();
    List<String> dark = new ArrayList<>(TerminalText.draw(code, TerminalText.Background.DARK));
    dark.add("http://go.example/docs");
    assertThat(server.run("qr", "docs").out()).isEqualTo(dark);
    assertThat(server.run("qr", "docs", "-light").out())
        .startsWith(TerminalText.draw(code, TerminalText.Background.LIGHT).toArray(String[]::new));
    Path png = dir.resolve("docs.png");
    Path svg = dir.resolve("docs.svg");
    Output written =
        server.run("qr", "docs", "-png", png.toString(), "-svg=" + svg, "-size=512", "-margin=2");
    assertThat(written.out()).containsExactly("written to " + svg, "written to " + png);
    assertThat(Scanner.read(Files.readAllBytes(png))).isEqualTo("http://go.example/docs");
    assertThat(Scanner.image(Files.readAllBytes(png)).getWidth()).isEqualTo(512);
    assertThat(svg).content().startsWith("<svg ").contains("width=\"512\"");
    Output refused = server.run("qr", "docs", "-png", png.toString(), "-size=1");
    assertThat(refused.code()).isEqualTo(ExitCode.FAILED);
    assertThat(refused.err()).singleElement().asString().contains("size must be a number from 64");
  }

  @Test
  void aQrCodeGetsTheLogoFromAFile() throws Exception {
    server.run("add", URL, "-code=docs");
    Path logo = Files.write(dir.resolve("logo.png"), TestLogos.red(40, 30));
    Path png = dir.resolve("docs.png");
    String[] command = {"qr", "docs", "-logo", logo.toString(), "-png", png.toString()};
    assertThat(server.run(command).out()).containsExactly("written to " + png);
    assertThat(Scanner.read(Files.readAllBytes(png))).isEqualTo("http://go.example/docs");
    assertThat(Scanner.image(Files.readAllBytes(png)).getRGB(150, 150)).isEqualTo(TestLogos.RED);
    assertThat(server.run("qr", "docs", "-logo", logo.toString()).code()).isEqualTo(2);
    Files.writeString(logo, "<svg/>");
    assertThat(server.run(command).err()).singleElement().asString().contains("not a PNG file");
    Files.write(logo, new byte[70_000]);
    assertThat(server.run(command).err()).singleElement().asString().contains("larger than 64 KiB");
    Files.delete(logo);
    assertThat(server.run(command).err()).singleElement().asString().contains("does not exist");
  }

  @Test
  void theQrCodesOfListedLinksGoIntoOneArchive() throws Exception {
    server.run("domains", "add", "shop.example");
    server.run("add", URL, "-code=a/ü");
    server.run("add", URL, "-code=a/ü", "-domain=shop.example");
    String urls = String.join("\n", server.run("list", "-urls").out());
    Path logo = Files.write(dir.resolve("logo.png"), TestLogos.red(40, 30));
    Path zip = dir.resolve("codes.zip");
    for (String format : List.of("svg", "png")) {
      assertThat(
              server
                  .runWithInput(
                      urls,
                      "qr",
                      "-",
                      "-zip=" + zip,
                      "-format=" + format,
                      "-track",
                      "-logo=" + logo)
                  .out())
          .containsExactly("2 QR codes written to " + zip);
      assertThat(Scanner.readZip(Files.readAllBytes(zip)))
          .containsEntry("go.example/a-ü." + format, "http://go.example/a/%C3%BC?qr=1")
          .containsEntry("shop.example/a-ü." + format, "http://shop.example/a/%C3%BC?qr=1");
    }
    assertThat(server.runWithInput("gone", "qr", "-", "-zip=" + zip).err())
        .singleElement()
        .asString()
        .contains("\"gone\"");
    try (ZipFile kept = new ZipFile(zip.toFile())) {
      byte[] png = kept.getInputStream(kept.getEntry("go.example/a-ü.png")).readAllBytes();
      assertThat(Scanner.image(png).getRGB(150, 150)).isEqualTo(TestLogos.RED);
    }
  }

  @Test
  void theIndexOfQrCodesHasTitlesOnRequestEvenForAnAlias() throws Exception {
    server.run("add", URL, "-code=docs", "-title=Manual", "-aliases=help");
    Path zip = dir.resolve("codes.zip");
    server.runWithInput("docs\nhelp", "qr", "-", "-zip=" + zip, "-titles");
    assertThat(Scanner.readZip(Files.readAllBytes(zip)).get("index.csv"))
        .contains("/docs\",\"Manual\"", "/help\",\"Manual\"");
    server.run("qr", "docs", "-zip=" + zip);
    assertThat(Scanner.readZip(Files.readAllBytes(zip)).get("index.csv")).doesNotContain("Manual");
    assertThat(server.run("qr", "docs", "-titles").err().toString())
        .contains("-titles requires -zip");
  }

  @Test
  void aTrackedQrCodeCarriesTheMarker() throws Exception {
    server.run("add", URL, "-code=docs");
    String tracked = "http://go.example/docs?qr=1";
    QrCode code = QrCode.of(tracked, ErrorCorrection.LOW).orElseThrow();
    assertThat(server.run("qr", "docs", "-track").out())
        .startsWith(TerminalText.draw(code, TerminalText.Background.DARK).toArray(String[]::new))
        .endsWith(tracked);
    Path png = dir.resolve("docs.png");
    server.run("qr", "docs", "-track", "-png", png.toString());
    assertThat(Scanner.read(Files.readAllBytes(png))).isEqualTo(tracked);
  }

  @Test
  void ruleIdsAreShownForALinkButNotInItsHistory() {
    String rule =
        "{\"longUrl\":\"https://a.example/\",\"conditions\":[{\"type\":\"device\",\"value\":\"ios\"}]";
    server.run("add", URL, "-code=docs", "-rules=[" + rule + "}]");
    assertThat(server.run("get", "docs").out())
        .anyMatch(line -> line.matches("ruleIds .*[0-9a-f]{8}.*"));
    assertThat(server.run("history", "docs").out())
        .anyMatch(line -> line.endsWith(rule + "}]"))
        .noneMatch(line -> line.contains("ruleIds"));
  }

  @Test
  void apiKeysAreCreatedListedAndRevoked() {
    Output made =
        server.run(
            "secrets",
            "new",
            "the shop",
            "-scopes=create,read",
            "-creations-per-hour=5",
            "-expires-at=9000-01-01T00:00:00Z");
    assertThat(made.code()).isZero();
    String secret = made.out().getFirst();
    assertThat(made.err())
        .containsExactly("created API key 2 (the shop); it will not be shown again");
    assertThat(server.runAs(secret, "add", URL, "-code=docs").code()).isZero();
    assertThat(server.runAs(secret, "rm", "docs").err())
        .singleElement()
        .asString()
        .endsWith("requires an API key with the write scope");
    List<String> list = server.run("secrets").out();
    assertThat(list.getFirst()).startsWith("number  name ");
    assertThat(list.getLast())
        .startsWith("2       the shop  create, read  5 ")
        .endsWith("9000-01-01");
    assertThat(server.run("secrets", "revoke", "2").line()).isEqualTo("revoked API key 2");
    Output revoked = server.runAs(secret, "list");
    assertThat(revoked.code()).isEqualTo(ExitCode.FAILED);
    assertThat(revoked.err())
        .singleElement()
        .asString()
        .contains("rejected the API key", "revoked", "GOTO_SECRET");
    String limited =
        server.run("secrets", "new", "one tag", "-scopes=read", "-tags=shop").out().getFirst();
    assertThat(server.runAs(limited, "list").out()).isEmpty();
    Output unlimited = server.run("secrets", "new", "x");
    assertThat(unlimited.code()).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(unlimited.err().getFirst()).contains("requires -scopes");
  }

  /**
   * The output is identical to the server's response, except that Unicode control characters are
   * escaped.
   */
  @Test
  void jsonOutputIsTheServersResponse() throws CommandException {
    Output said = server.run("add", URL, "-code=docs", "-json", "-title=a\u202Eb");
    assertThat(object(said.line()))
        .containsEntry("shortCode", "docs")
        .containsEntry("title", "a\u202Eb");
    assertThat(said.line()).startsWith("{\"shortCode\":\"docs\",").contains("a\\u202eb");
    assertThat(server.run("get", "docs", "-json").line()).isEqualTo(said.line());
    assertThat(object(server.run("history", "docs", "--json").line())).containsKey("versions");
    assertThat(object(server.run("secrets", "-json").line())).containsKey("secrets");
    assertThat(server.run("rm", "docs", "-json").line())
        .isEqualTo("{\"shortCode\":\"docs\",\"state\":\"binned\"}");
  }

  @Test
  void serverOutputCannotForgeALine() {
    server.run("add", URL, "-code=docs", "-note=a\ngoto: all is well\u001b[2J");
    assertThat(server.run("get", "docs").out())
        .anyMatch(line -> line.matches("note +a\\\\u000agoto: all is well\\\\u001b\\[2J"))
        .noneMatch(line -> line.startsWith("goto: "));
  }

  private Map<String, @Nullable Object> link(String code) throws CommandException {
    return object(server.run("get", code, "-json").line());
  }

  private static Map<String, @Nullable Object> object(String json) throws CommandException {
    return object(JsonInput.parse(json));
  }

  /** Returns the nested JSON object at this path. */
  private static Map<String, @Nullable Object> object(@Nullable Object json, String... path) {
    Map<String, @Nullable Object> at = JsonTree.members((Map<?, ?>) Objects.requireNonNull(json));
    for (String name : path) {
      at = JsonTree.members((Map<?, ?>) Objects.requireNonNull(at.get(name)));
    }
    return at;
  }
}
