package gotourl.http.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.LinkGroup;
import gotourl.click.ReadLimits;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestServer;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.code.LinkKey;
import gotourl.support.MemoryStore;
import gotourl.support.TagCounts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which sources and campaigns a share names if it reads a cluster's aggregates. */
class SharedValuesTest {

  private static final Instant TIME = Instant.parse("2026-12-02T12:00:00Z");
  private static final Pattern VALUE = Pattern.compile("\"value\":\"([^\"]+)");

  private final Map<LinkKey, Link> cached = new HashMap<>();
  private volatile LinkStore.@Nullable Listed privateLinks;
  private final TestAccounts accounts;
  private final TestServer server;
  private final Caller admin;
  private final Caller reader;

  /** A store whose cache can be stale, and whose search for private links can fail. */
  private final class ClusterStore extends MemoryStore {

    @Override
    public boolean isShared() {
      return true;
    }

    @Override
    public synchronized Peek peek(LinkKey key) {
      return cached.containsKey(key) ? new Peek.Found(cached.get(key)) : super.peek(key);
    }

    @Override
    public synchronized PendingPage list(ListRequest request) {
      LinkStore.Listed result = privateLinks;
      return result != null && request.filter().has(LinkFilter.MarkedPrivate.class)
          ? PendingPage.of(result)
          : super.list(request);
    }
  }

  SharedValuesTest() throws IOException {
    TestServer.storeIn(ClusterStore::new);
    accounts = new TestAccounts();
    server = accounts.server();
    admin = accounts.admin();
    var metadata = new LinkMetadata("", "", TagCounts.tags("sale"));
    for (int i = 0; i < 2 * ReadLimits.DEFAULT.cheapLinks(); i++) {
      LinkContent content = LinkContent.to("https://a.test/").withMetadata(metadata);
      var _ = server.store().add(server.key("link" + i), content).toCompletableFuture().join();
    }
    reader = share("'tag': 'sale'");
  }

  @AfterEach
  void close() {
    TestServer.storeIn(MemoryStore::new);
    accounts.close();
  }

  private Caller share(String subject) throws IOException {
    String url = String.valueOf(admin.post("shares", "{" + subject + "}").field("url"));
    return accounts.withHeader("Share-Token: " + url.replaceAll(".*=", ""));
  }

  private Link link(String code) {
    return server.store().find(server.key(code)).toCompletableFuture().join().orElseThrow();
  }

  /** Adds clicks whose source and campaign are both this value. */
  private void click(String code, String value, int times) {
    click(code, value, times, TIME);
  }

  private void click(String code, String value, int times, Instant time) {
    long link = link(code).number();
    server.clicks().addToGroup(LinkGroup.ofTag("sale"), link);
    for (int i = 0; i < times; i++) {
      server
          .clicks()
          .add(Click.at(link, time).campaign(new Click.Campaign(value, "", value)).build());
    }
  }

  private void edit(String code, String fields) throws IOException {
    assertThat(admin.patch("links/" + code, "{" + fields + "}").status()).isEqualTo(200);
  }

  private String view(String query) throws IOException {
    Reply reply = reader.get("shared-stats?from=2026-12-01&to=2026-12-31&" + query);
    assertThat(reply.field("estimate")).isEqualTo("aggregates");
    return reply.response().body();
  }

  private static List<String> values(String body) {
    return VALUE.matcher(body).results().map(match -> match.group(1)).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"source", "utmCampaign"})
  void aValueNeedsALinkThatIsPublicNow(String by) throws IOException {
    click("link0", "secret", 4);
    click("link0", "both", 2);
    click("link1", "both", 1);

    edit("link0", "'private': true, 'tags': []");
    assertThat(view("by=" + by))
        .contains("[{\"value\":\"both\",\"clicks\":3}],\"others\":4,\"valuesHidden\":true");

    edit("link0", "'private': false");
    assertThat(view("by=" + by)).contains("secret").doesNotContain("valuesHidden");
  }

  @Test
  void aRowHasNoChangeIfItsEarlierCountIsHidden() throws IOException {
    Instant november = Instant.parse("2026-11-02T12:00:00Z");
    click("link0", "secret", 4, november);
    click("link1", "open", 2, november);
    for (String value : List.of("secret", "open", "unseen")) {
      click("link1", value, 1);
    }
    assertThat(view("by=source&compare=true"))
        .contains("\"previous\":4}", "\"previous\":2}", "\"previous\":0}");

    edit("link0", "'private': true");

    // A zero for the unseen value alone would reveal that a private link had the secret one.
    assertThat(view("by=source&compare=true"))
        .contains("\"previous\":2}")
        .doesNotContain("\"previous\":4}", "\"previous\":0}");
  }

  @Test
  void aPrivateLinkHasNoRowButItsClicksStillCountInFixedBreakdowns() throws IOException {
    click("link0", "secret", 4);
    click("link1", "open", 1);

    edit("link0", "'private': true");

    assertThat(view("by=link")).contains("link1", "\"others\":4").doesNotContain("link0");
    assertThat(view("by=channel")).contains("\"clicks\":5}]").doesNotContain("valuesHidden");
  }

  @Test
  void lessFrequentValuesTakeThePlacesOfHiddenOnes() throws IOException {
    for (int i = 0; i < 9; i++) {
      click("link" + i % 2, "value" + i, 10 - i);
    }

    edit("link0", "'private': true");

    assertThat(values(view("by=source&top=3"))).containsExactly("value1", "value3", "value5");
  }

  @Test
  void anExampleIsJudgedByItsCurrentCodeAndDomain() throws IOException {
    click("link0", "secret", 1);
    click("link1", "renamed", 1);
    admin.post("domains", "{'name': 'team.example', 'private': true}");

    edit("link0", "'newDomain': 'team.example'");
    edit("link1", "'shortCode': 'other'");

    assertThat(values(view("by=source"))).containsExactly("renamed");
  }

  @Test
  void aStaleCacheDoesNotMakeALinkPublic() throws IOException {
    click("link0", "secret", 1);
    edit("link0", "'shortCode': 'renamed'");
    Caller ofLink = share("'shortCode': 'renamed'");
    Link whilePublic = link("renamed");
    edit("renamed", "'private': true");

    cached.put(whilePublic.key(), whilePublic);

    assertThat(values(view("by=source,link"))).isEmpty();
    assertThat(ofLink.get("shared-stats").status()).isEqualTo(404);
  }

  @Test
  void aValueWithoutExamplesIsShownOnlyIfNoLinkIsPrivate() throws IOException {
    click("link0", "old", 1);
    server.clicks().keepExamplesSince(Instant.MAX);
    assertThat(values(view("by=source"))).containsExactly("old");

    edit("link1", "'private': true");
    assertThat(admin.delete("links/link1").status()).isLessThan(300);

    assertThat(view("by=source")).contains("valuesHidden").doesNotContain("old");
  }

  @Test
  void aFailedSearchCountsAsAPrivateLink() throws IOException {
    click("link0", "old", 1);
    server.clicks().keepExamplesSince(Instant.MAX);

    privateLinks = new LinkStore.Unlisted(LinkStore.Unlisted.Reason.UNREACHABLE, Duration.ZERO);

    assertThat(view("by=source")).contains("valuesHidden").doesNotContain("old");
  }
}
