package gotourl.http.compat;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.concurrent.BatchRunner;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestMcp;
import gotourl.http.fixture.TestMcp.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class McpToolsTest {

  private static final String DOCS = "'link': 'http://goto.example/docs'";

  private final TestAccounts accounts = new TestAccounts();
  private final Caller admin = accounts.admin();
  private final TestMcp mcp = TestMcp.withKey(accounts, "'scopes': ['admin']");

  McpToolsTest() throws IOException {
    admin.post("domains", "{'name': 'go.example'}");
    create("docs", "'title': 'Docs', 'tags': ['Team', 'old'], 'aliases': ['manual']");
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  private void create(String code, String fields) throws IOException {
    String link =
        "{'shortCode': '%s', 'longUrl': 'https://example.org/', %s}".formatted(code, fields);
    assertThat(admin.post("links", link).status()).isEqualTo(201);
  }

  @Test
  void eachNewLinkSucceedsOrFailsOnItsOwn() throws IOException {
    String taken = "{'longUrl': 'https://example.org/', 'shortCode': 'docs'}";
    Result mixed =
        mcp.call(
            "create_links",
            "'links': [%s, {'longUrl': 'https://example.org/', 'shortCode': 'new', 'maxVisits': 5}]"
                .formatted(taken));

    assertThat(mixed.at("failed")).isEqualTo(1);
    assertThat(mixed.column("links", "shortUrl"))
        .containsExactly("null", "http://goto.example/new");
    assertThat(mcp.call("create_links", "'links': [%s]".formatted(taken)).error())
        .isEqualTo("links[0]: " + admin.post("links", taken).field("detail"));
  }

  @Test
  void theQuotaOfTheKeyApplies() throws IOException {
    TestMcp limited = TestMcp.withKey(accounts, "'scopes': ['create'], 'creationsPerHour': 1");
    String link = "{'longUrl': 'https://example.org/'}";

    Result result = limited.call("create_links", "'links': [%s, %s]".formatted(link, link));

    assertThat(result.column("links", "error").getLast()).contains("Retry after");
  }

  @Test
  void noResultHasAPassword() throws IOException {
    String link =
        "{'longUrl': 'https://example.org/', 'shortCode': 'a', 'password': 'open sesame'}";

    assertThat(
            List.of(
                mcp.call("create_links", "'links': [%s]".formatted(link)),
                mcp.call("get_link", "'link': 'a'"),
                mcp.call("update_link", DOCS + ", 'password': 'open sesame'")))
        .extracting(Result::text)
        .allSatisfy(
            text -> assertThat(text).contains("hasPassword").doesNotContain("sesame", "argon"));
  }

  @ParameterizedTest
  @CsvSource({
    "docs, http://goto.example/docs",
    "goto.example/docs, http://goto.example/docs",
    "https://goto.example/docs?qr, http://goto.example/docs",
    "http://goto.example/manual, http://goto.example/docs",
    "go.example/docs, http://go.example/docs",
    "goto.example/docs/history, http://goto.example/docs/history"
  })
  void aLinkIsNamedByAnyOfItsShortUrls(String typed, String found) throws IOException {
    create("docs", "'domain': 'go.example'");
    create("docs/history", "'title': 'History'");

    assertThat(mcp.call("get_link", "'link': '%s'".formatted(typed)).at("shortUrl"))
        .isEqualTo(found);
  }

  @Test
  void aUrlOfAnotherServerNamesNoLink() throws IOException {
    assertThat(mcp.call("trash_link", "'link': 'https://other.example/docs'").error())
        .startsWith("This is not a short URL");
  }

  @Test
  void aListIsPagedAndSaysWhichTextsItHasCut() throws IOException {
    admin.post("links", "{'longUrl': 'https://example.org/%s'}".formatted("x".repeat(1_000)));

    Result first = mcp.call("find_links", "'limit': 1");
    Result second =
        mcp.call("find_links", "'limit': 1, 'cursor': '%s'".formatted(first.at("next")));

    assertThat(first.at("total")).isEqualTo(2);
    assertThat(first.column("links", "cut")).containsExactly("[longUrl]");
    assertThat(second.column("links", "title")).containsExactly("Docs");
  }

  @Test
  void aChangeReturnsWhatItHasReplaced() throws IOException {
    Result changed =
        mcp.call(
            "update_link",
            DOCS
                + ", 'longUrl': 'https://example.com/', 'clear': ['title'], 'addTags': ['new', 'TEAM'], 'removeTags': ['OLD']");

    assertThat(changed.at("previous"))
        .isEqualTo(
            Map.of(
                "longUrl",
                "https://example.org/",
                "title",
                "Docs",
                "tags",
                List.of("old", "Team")));
    assertThat(changed.at("title")).isNull();
    assertThat(changed.at("tags")).isEqualTo(List.of("new", "Team"));
  }

  @Test
  void nullAndEmptyArgumentsClearNothing() throws IOException {
    Result changed =
        mcp.call("update_link", DOCS + ", 'title': '', 'longUrl': null, 'addTags': []");

    assertThat(changed.at("title")).isEqualTo("Docs");
    assertThat(admin.get("links/docs").field("version")).hasToString("1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          update_link | 'link': 'safe', 'private': false                       | private can be turned off only
          update_link | 'link': 'safe', 'password': 'known to all'             | password can be replaced only
          update_link | 'link': 'safe', 'clear': ['password']                  | clear[0] must be one of
          update_link | 'link': 'safe', 'aliases': ['other']                   | aliases is unknown
          update_link | 'link': 'safe', 'newDomain': 'go.example'              | newDomain is unknown
          update_link | 'link': 'safe', 'shortCode': 'http://go.example/safe'  | shortCode is a short URL
          update_link | 'link': 'safe', 'title': 'a', 'clear': ['title']       | title cannot be both
          update_link | 'link': 'vault', 'enabled': false                      | This is an alias
          trash_link  | 'link': 'vault'                                        | This is an alias
          trash_link  | 'link': 'safe', 'purge': true                          | purge is unknown
          """)
  void noToolRemovesAShortUrlOrAProtection(String tool, String arguments, String error)
      throws IOException {
    create("safe", "'private': true, 'password': 'open sesame', 'aliases': ['vault']");
    String before = admin.get("links?groupCodes=false").response().body();

    assertThat(mcp.call(tool, arguments).error()).startsWith(error);
    assertThat(admin.get("links?groupCodes=false").response().body()).isEqualTo(before);
  }

  @Test
  void aRenamedLinkKeepsItsPreviousCode() throws IOException {
    assertThat(mcp.call("update_link", DOCS + ", 'shortCode': 'guide'").at("shortUrl"))
        .isEqualTo("http://goto.example/guide");

    assertThat(accounts.server().get("/docs").status()).isEqualTo(302);
    assertThat(mcp.call("trash_link", DOCS).error()).endsWith("http://goto.example/guide");
  }

  @Test
  void aLinkIsNotReportedAsRestoredThroughItsAlias() throws IOException {
    mcp.call("trash_link", DOCS);

    assertThat(mcp.call("restore_link", "'link': 'manual'").error()).endsWith("/docs");
  }

  @Test
  void aListCanHaveSeveralStates() throws IOException {
    create("off", "'enabled': false");
    create("over", "'validUntil': '2020-01-01T00:00:00Z'");

    assertThat(mcp.call("find_links", "'state': ['disabled', 'expired']").at("total")).isEqualTo(2);
  }

  @Test
  void allTimeHasNoComparison() throws IOException {
    assertThat(mcp.call("get_statistics", "'period': 'all'").at("comparison")).isNull();
  }

  @Test
  void concurrentChangesKeepEachOthersTagsAndAliases() throws IOException {
    List<String> names = IntStream.range(0, 8).mapToObj(i -> "n" + i).toList();

    BatchRunner.forEach(
        names,
        name -> {
          try {
            String added = ", 'addTags': ['%1$s'], 'addAliases': ['%1$s']".formatted(name);
            assertThat(mcp.call("update_link", DOCS + added).at("shortUrl")).isNotNull();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });

    Result link = mcp.call("get_link", DOCS);
    assertThat(link.at("tags")).asString().contains(names).contains("Team");
    assertThat(link.at("aliases")).asString().contains(names).contains("manual");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'period': 'month', 'from': '2026-01-01' | period cannot be combined with from or to.
          'period': 'yesterday'                   | period must be one of today
          'zone': 'Berlin'                        | zone must be a time zone
          'top': 1.5                              | top must be a whole number.
          'tag': 'mistyped'                       | tag is not a tag of any link
          'device': 'phone'                       | device must be one of
          'link': 'docs', 'tag': 'old'            | link cannot be combined with tag.
          'link': 'missing'                       | There is no such link.
          """)
  void statisticsExplainAWrongArgument(String arguments, String error) throws IOException {
    assertThat(mcp.call("get_statistics", arguments).error()).startsWith(error);
  }
}
