package gotourl.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Link;
import gotourl.link.ShortUrls;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.Listings;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.text.OptionSpec;
import gotourl.transfer.model.RowReport;
import gotourl.transfer.model.RowReport.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which domain each imported link is assigned to, and how links that point to other short
 * links are imported.
 */
class ImportHostsTest {

  private static final BaseUrl BASE = BaseUrl.parse("https://a.example");
  private static final Map<OptionSpec, String> ADD = Map.of(ImportOption.HOSTS, "add");

  private static final String HOSTS =
      """
      Short URL,Long URL
      https://a.example/main,https://example.org/1
      https://www.Known.example/card,https://example.org/2
      https://old.example/flyer,https://example.org/3
      https://older.example/flyer,https://example.org/4
      https://bit.ly/3xYz,https://example.org/5
      """;

  private final MemoryStore store = new MemoryStore();
  private final UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));

  ImportHostsTest() {
    policy.serve(host -> store.domains().current().hasHost(host));
    var _ = store.domains().create("known.example", false, Fallbacks.NONE, DomainOptions.NONE);
  }

  @Test
  void byDefaultARowGoesIntoTheDomainOfItsHost() throws IOException {
    assertThat(load(HOSTS.replace("older.example/flyer", "known.example/b"), Map.of())).isEmpty();
    assertThat(urls())
        .containsExactly(
            "a.example/main",
            "known.example/card",
            "a.example/flyer",
            "known.example/b",
            "a.example/3xYz");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Known.example.", "known.example:8443", "https://known.example/"})
  void aColumnOfDomainsNamesHostsAsAShortUrlDoes(String domain) throws IOException {
    var _ = load("code,url,domain\na,https://example.org/," + domain, Map.of());

    assertThat(urls()).containsExactly("known.example/a");
  }

  @Test
  void aChosenDomainGetsEveryRow() throws IOException {
    String file = HOSTS.replace("older.example/flyer", "old.example/b");

    assertThat(load(file, Map.of(ImportOption.DOMAIN, "DEFAULT")))
        .containsExactly(
            "other-domain [www.known.example, DEFAULT]",
            "unknown-host [old.example]",
            "provider-host [bit.ly, Bitly]");
    assertThat(urls()).allMatch(url -> url.startsWith("a.example/")).hasSize(5);
  }

  @Test
  void byDefaultTheLinksOfAnExportKeepADomainThatIsMissing() throws IOException {
    var _ =
        load(
            "{\"type\":\"link\",\"domain\":\"new.example\",\"shortCode\":\"a\",\"longUrl\":\"http://t/\"}",
            Map.of());

    assertThat(urls()).containsExactly("new.example/a");
  }

  @Test
  void matchingUsesOnlyTheExistingDomains() throws IOException {
    assertThat(
            load(
                HOSTS.replace("older.example/flyer", "old.example/b"),
                Map.of(ImportOption.HOSTS, "match")))
        .containsExactly("unknown-host [old.example]", "provider-host [bit.ly, Bitly]");
    assertThat(urls()).contains("known.example/card", "a.example/flyer", "a.example/3xYz");
  }

  @Test
  void addingCreatesAllDomainsExceptThoseOfProviders() throws IOException {
    assertThat(load(HOSTS, ADD))
        .containsExactly(
            "domain-added [old.example]",
            "domain-added [older.example]",
            "provider-host [bit.ly, Bitly]");
    assertThat(urls())
        .containsExactly(
            "a.example/main",
            "known.example/card",
            "old.example/flyer",
            "older.example/flyer",
            "a.example/3xYz");
  }

  @Test
  void theFallbackDomainGetsOnlyTheRowsWithoutAHostOfTheirOwn() throws IOException {
    var options =
        Map.of(ImportOption.HOSTS, "match", ImportOption.FALLBACK_DOMAIN, "known.example");
    var _ = load(HOSTS.replace("older.example/flyer", "old.example/b"), options);
    var _ = load("code,url\nwiki,https://example.org/6\n", options);
    var _ =
        load(
            "{\"type\":\"link\",\"shortCode\":\"own\",\"longUrl\":\"https://example.org/7\"}\n",
            options);

    assertThat(urls())
        .containsExactly(
            "a.example/main",
            "known.example/card",
            "a.example/flyer",
            "a.example/b",
            "known.example/3xYz",
            "known.example/wiki",
            "a.example/own");
  }

  private static String virtualHost(String name, String aliases, String site) {
    return """
    <VirtualHost *:80>
    ServerName %s
    ServerAlias %s
    RedirectMatch ^/a$ %s/1
    RedirectMatch ^/b$ %3$s/2
    </VirtualHost>
    """
        .formatted(name, aliases, site);
  }

  @Test
  void aServerAliasWithoutADomainGetsNoCopyInTheDefaultDomain() throws IOException {
    String file = virtualHost("known.example", "new.example localhost", "https://example.org");

    assertThat(load(file, Map.of(ImportOption.HOSTS, "match")))
        .containsExactly("ignored-hosts [new.example, localhost]");
    assertThat(urls()).containsExactly("known.example/a", "known.example/b");
  }

  @Test
  void aServerAliasIsImportedIntoItsOwnDomain() throws IOException {
    String file =
        virtualHost("known.example", "new.example 127.0.0.1 a.example", "https://example.org");

    assertThat(load(file, ADD))
        .containsExactly("domain-added [new.example]", "ignored-hosts [127.0.0.1]");
    assertThat(urls()).hasSize(6).contains("known.example/b", "new.example/b", "a.example/b");
  }

  @Test
  void withAChosenDomainAServerAliasAddsNoRows() throws IOException {
    String file =
        virtualHost("old.example", "new.example known.example a.example", "https://example.org");

    assertThat(load(file, Map.of(ImportOption.DOMAIN, "DEFAULT")))
        .containsExactly(
            "unknown-host [old.example]", "ignored-hosts [new.example, known.example]");
    assertThat(urls()).containsExactly("a.example/a", "a.example/b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://Shop.example", ""})
  void aServerAliasThatIsTheHostOfATargetGetsNoDomain(String site) throws IOException {
    assertThat(
            load(
                virtualHost("www.shop.example", "shop.example", site),
                Map.of(ImportOption.HOSTS, "add", ImportOption.SITE, "https://shop.example")))
        .containsExactly("domain-added [www.shop.example]", "ignored-hosts [shop.example]");
    assertThat(urls()).containsExactly("www.shop.example/a", "www.shop.example/b");
  }

  @Test
  void aCodeOnAProvidersHostBecomesAnAliasInTheDomainOfItsLink() throws IOException {
    var _ = load("Bitlink,Custom Link,Long URL\nbit.ly/3xYz,known.example/menu,http://a/\n", ADD);

    assertThat(urls()).containsExactly("known.example/menu", "known.example/3xYz");
    assertThat(links().getFirst().metadata().aliases()).containsExactly("3xYz");
  }

  @Test
  void aNewDomainReportsTheDefaultLinksThatItHides() throws IOException {
    var _ = load("code,url\nflyer,https://example.org/earlier\n", Map.of());
    String row = "Short URL,Long URL\nhttps://%s/flyer,https://example.org/\n";

    assertThat(load(row.formatted("b.example"), ADD)).contains("hides-default-links [b.example]");
    assertThat(
            load(
                row.formatted("c.example"),
                Map.of(ImportOption.HOSTS, "add", ImportOption.DEFAULT_LINKS, "on")))
        .containsExactly("domain-added [c.example]", "hides-default-link [flyer, c.example]");
  }

  @Test
  void aRowThatTakesOverAUrlOfAnOlderLinkIsReported() throws IOException {
    var _ =
        load(
            "code,url,extraPath\nMenu,https://c.example/,\nSame,https://b.example/,\ndocs,https://c.example/,append\n",
            Map.of());
    String rows =
        "code,url\n"
            + Stream.of("menu", "same", "docs/api", "pair", "Pair")
                .map(code -> code + ",https://b.example/\n")
                .collect(Collectors.joining());

    assertThat(load(rows, Map.of()))
        .containsExactly(
            "hides-similar-code [menu, DEFAULT]", "hides-forwarded-path [docs/api, DEFAULT]");
    assertThat(load(rows, Map.of())).noneMatch(row -> row.startsWith("hides"));
  }

  @Test
  void aReplacedLinkThatStartsToForwardPathsIsReported() throws IOException {
    String head = "code,url,extraPath\n";
    var _ = load(head + "docs,https://c.example/,append\ndocs/api,https://b.example/,\n", Map.of());
    String row = head + "docs/api,https://b.example/,append\n";

    assertThat(load(row, Map.of())).noneMatch(each -> each.startsWith("hides"));
    assertThat(load(row, Map.of(ImportOption.ON_CONFLICT, "replace")))
        .contains("hides-forwarded-path [docs/api, DEFAULT]");
  }

  @Test
  void anExistingDomainThatLacksTheDefaultLinksOfItsSourceIsReported() throws IOException {
    String export =
        """
        {"type":"domain","name":"known.example","caseSensitive":true,"useDefaultLinks":true}
        {"type":"domain","name":"new.example","caseSensitive":true,"useDefaultLinks":true}
        """;

    assertThat(load(export, Map.of(ImportOption.FROM, "goto")))
        .containsExactly("lacks-default-links [known.example]");
    assertThat(store.domains().current().named("new.example").orElseThrow().options())
        .matches(DomainOptions::usesDefaultLinks);
  }

  @Test
  void aLinkMayPointToAnotherShortLinkInAnyRowOrder() throws IOException {
    String chain =
        """
        Short URL,Long URL
        a.example/first,https://known.example/second?from=first
        known.example/second,https://a.example/plan/
        a.example/plan,https://a.example/map
        a.example/map,https://example.org/map
        a.example/last,https://a.example/map
        """;

    assertThat(load(chain, ADD)).isEmpty();
    assertThat(links())
        .extracting(Link::target)
        .hasSize(5)
        .contains("https://known.example/second?from=first", "https://a.example/plan/");
  }

  @Test
  void aChainThatNeverLeavesTheServerIsRefused() throws IOException {
    String loops =
        """
        code,url
        self,https://a.example/self
        ping,https://a.example/pong
        pong,https://a.example/ping
        lost,https://a.example/none
        root,https://a.example/
        """;

    assertThat(load(loops, Map.of())).hasSize(5).allMatch(line -> line.startsWith("invalid-url"));
    assertThat(links()).isEmpty();
  }

  @Test
  void aReplacementCannotCloseALoop() throws IOException {
    var _ = load("code,url\nmap,https://example.org/\nplan,https://a.example/map\n", Map.of());

    assertThat(
            load(
                "code,url\nmap,https://a.example/PLAN\n",
                Map.of(ImportOption.ON_CONFLICT, "replace")))
        .containsExactly("invalid-url [https://a.example/PLAN]");
  }

  /**
   * Imports a file, first as a dry run and then for real. Checks that both runs report the same
   * diagnostics, and returns them.
   */
  private List<String> load(String file, Map<OptionSpec, String> options) throws IOException {
    List<String> predicted = load(file, options, true);
    List<String> actual = load(file, options, false);
    assertThat(predicted).as("the dry run").isEqualTo(actual);
    return actual;
  }

  private List<String> load(String file, Map<OptionSpec, String> options, boolean isDryRun)
      throws IOException {
    ImportOptionsParser parser = new ImportOptionsParser();
    options.forEach(parser::set);
    List<RowReport> rows = new ArrayList<>();
    new Transfer(store, new MemoryCredentials(), policy, BASE)
        .importing(
            "file", ((ImportOptionsParser.Valid) parser.parse(isDryRun)).options(), rows::add)
        .run(new ByteArrayInputStream(file.getBytes(UTF_8)));
    return rows.stream()
        .filter(row -> row.outcome() != Outcome.NEW)
        .map(row -> row.diagnostic().code().word() + " " + row.diagnostic().values())
        .toList();
  }

  private List<Link> links() {
    return Listings.newest(store).reversed();
  }

  private List<String> urls() {
    ShortUrls urls = new ShortUrls(BASE, store.domains());
    return links().stream().map(link -> urls.shortUrl(link.key()).replace("https://", "")).toList();
  }
}
