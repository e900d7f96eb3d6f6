package gotourl.http.click;

import static gotourl.click.ClickStore.MAX_CLUSTER_LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickStore;
import gotourl.click.LinkGroup;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestServer;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.UnreachableException;
import gotourl.support.MemoryStore;
import gotourl.support.TagCounts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how many links a cluster reads for shares and private domains. */
class LargeSharesTest {

  private static final int LINKS = 3 * MAX_CLUSTER_LINKS;
  private static final int JUST_ABOVE_LIMIT = MAX_CLUSTER_LINKS + 100;
  private static final String SALE = "'tag': 'sale'";

  private final AtomicInteger listed = new AtomicInteger();
  private final AtomicInteger lookups = new AtomicInteger();
  private final TestAccounts accounts;
  private final TestServer server;
  private final Caller admin;

  private final class CountingStore extends MemoryStore {
    @Override
    public boolean isShared() {
      return true;
    }

    @Override
    public synchronized CompletionStage<Optional<Link>> find(long number) {
      lookups.incrementAndGet();
      return super.find(number);
    }

    @Override
    public synchronized PendingPage list(ListRequest request) {
      PendingPage page = super.list(request);
      listed.addAndGet(((Page) page.join()).links().size());
      return page;
    }
  }

  LargeSharesTest() throws IOException {
    TestServer.storeIn(CountingStore::new);
    accounts = new TestAccounts();
    server = accounts.server();
    admin = accounts.admin();
    ok(admin.post("domains", "{'name': 'team.example', 'private': true}"));
  }

  @AfterEach
  void close() {
    TestServer.storeIn(MemoryStore::new);
    accounts.close();
  }

  private static Reply ok(Reply reply) {
    assertThat(reply.status()).as(reply.response().body()).isLessThan(300);
    return reply;
  }

  private void addLinks() {
    addLinks(LINKS);
  }

  private void addLinks(int count) {
    var metadata = new LinkMetadata("", "", TagCounts.tags("sale"));
    LinkContent content = LinkContent.to("https://a.test/").withMetadata(metadata);
    for (int i = 0; i < count; i++) {
      var added = server.store().add(server.key("link" + i), content).toCompletableFuture().join();
      click(((LinkStore.Saved) added).link().number(), LinkGroup.ofTag("sale"));
    }
  }

  private void click(long link, LinkGroup group) {
    Instant time = Instant.parse("2026-12-02T12:00:00Z");
    server.clicks().addToGroup(group, link);
    server.clicks().add(Click.at(link, time).campaign(new Click.Campaign("", "", "fall")).build());
  }

  private void addTagged(String fields) throws IOException {
    ok(admin.post("links", "{'longUrl': 'https://a.test/', 'tags': ['sale'], " + fields + "}"));
  }

  private Reply view(String fields) throws IOException {
    Reply share = ok(admin.post("shares", "{" + fields + "}"));
    listed.set(0);
    return accounts
        .withHeader("Share-Token: " + String.valueOf(share.field("url")).replaceAll(".*=", ""))
        .get("shared-stats?from=2026-12-01&to=2026-12-31&by=link,utmCampaign");
  }

  @Test
  void aLargeTagNeedsNoLinks() throws IOException {
    addLinks();

    assertThat(ok(view(SALE)).field("clicks")).isEqualTo((long) LINKS);
    assertThat(listed).hasValue(0);
  }

  @Test
  void aShareLooksUpOnlyItsTopLinksAndOneExampleOfEachValue() throws IOException {
    addLinks();
    lookups.set(0);

    ok(view(SALE));

    assertThat(lookups).hasValue(ClickStore.MAX_CLUSTER_VALUES + 1);
  }

  @Test
  void theTopLinksNeedOneBatchAndTheirOtherCodes() throws IOException {
    addLinks();
    ok(admin.patch("links/link2500", "{'shortCode': 'renamed'}"));
    Link renamed =
        server.store().find(server.key("renamed")).toCompletableFuture().join().orElseThrow();
    Click click = Click.at(renamed.number(), Instant.parse("2026-12-02T12:00:00Z")).build();
    server.clicks().add(click, click);
    lookups.set(0);
    assertThat(ok(admin.get("stats?from=2026-12-01&to=2026-12-31&by=link&top=1")).response().body())
        .contains("renamed", "\"clicks\":3}");
    assertThat(lookups).hasValue(ClickStore.MAX_CLUSTER_VALUES + 1);
  }

  @Test
  void theCountersRefuseALargeClickLog() throws IOException {
    addLinks();
    listed.set(0);
    assertThat(admin.get("clicks?tag=sale").status()).isEqualTo(501);
    assertThat(listed).hasValue(0);
  }

  @Test
  void aLargeCampaignStopsJustAboveTheLimit() throws IOException {
    addLinks();

    assertThat(ok(view("'utmCampaign': 'fall'")).field("clicks")).isEqualTo((long) LINKS);
    assertThat(listed).hasValueLessThan(JUST_ABOVE_LIMIT);
  }

  @Test
  void clicksFromBeforePrivateOnesWereKeptApartAreNeverShared() throws IOException {
    addLinks();
    ok(admin.patch("links/link2744", "{'private': true}"));
    server.clicks().keepPrivatePartsSince(Instant.MAX);

    assertThat(view(SALE).status()).isEqualTo(501);
    assertThat(warningFor(SALE)).contains("share-too-large=");
  }

  @Test
  void theCreatorOfALargeShareWithoutAggregatesIsWarned() throws IOException {
    String inDomain = SALE + ", 'domains': ['DEFAULT']";
    addTagged("'shortCode': 'first'");
    assertThat(warningFor(inDomain)).isEmpty();
    addLinks();

    assertThat(warningFor(inDomain)).contains("share-too-large=");
    assertThat(warningFor(SALE)).isEmpty();
  }

  @Test
  void aSmallCampaignInALargeDomainNeedsNoWarning() throws IOException {
    addLinks();
    assertThat(warningFor("'utmCampaign': 'small', 'domains': ['DEFAULT']")).isEmpty();
  }

  @Test
  void aShareIsCreatedEvenIfItCannotBeChecked() throws IOException {
    addLinks();
    server.clicks().keepPrivatePartsSince(Instant.MAX);
    server
        .clicks()
        .beforeQuery(_ -> {
          throw new UnreachableException("down", Duration.ZERO);
        });
    assertThat(warningFor("'utmCampaign': 'fall'")).contains("share-unchecked=");
  }

  private String warningFor(String fields) throws IOException {
    return String.join(
        "", ok(admin.post("shares", "{" + fields + "}")).response().all("Goto-Warning"));
  }

  @Test
  void aLinkThatWasPrivateWhenItWasClickedIsLeftOut() throws IOException {
    click(server.store().nextNumber(), LinkGroup.ofTag("sale").privatePart());
    addTagged("'private': true");
    addLinks();

    assertThat(ok(view(SALE)).field("clicks")).isEqualTo((long) LINKS);
    assertThat(admin.get("stats?tag=sale&from=2026-12-01&to=2026-12-31").field("clicks"))
        .isEqualTo(LINKS + 1L);
  }

  @ParameterizedTest
  @CsvSource({"99, true", "100, false"})
  void aShareIsExactWhereAUsersReportIs(int others, boolean isExact) throws IOException {
    long link = server.store().nextNumber();
    addTagged("'shortCode': 'launch', 'private': true");
    click(link, LinkGroup.ofTag("sale").privatePart());
    addLinks(others);
    ok(admin.patch("links/launch", "{'private': false}"));

    Reply report = admin.get("stats?tag=sale&from=2026-12-01&to=2026-12-31");
    Reply shared = ok(view(SALE));

    assertThat(report.response().body().contains("\"estimate\"")).isEqualTo(!isExact);
    assertThat(shared.response().body().contains("\"estimate\"")).isEqualTo(!isExact);
    assertThat(shared.field("clicks")).isEqualTo(isExact ? others + 1L : others);
  }

  @Test
  void anEditThatKeepsADomainPrivateReadsNoLinks() throws IOException {
    addTagged("'domain': 'team.example'");
    listed.set(0);

    ok(admin.patch("domains/team.example", "{'unknownRedirect': 'https://a.test/'}"));

    assertThat(listed).hasValue(0);
  }
}
