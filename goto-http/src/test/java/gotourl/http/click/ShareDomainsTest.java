package gotourl.http.click;

import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestTeam.column;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickStore;
import gotourl.click.LinkGroup;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestServer;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkStore;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a share is a selection within a set of domains. Each domain has a link with its name,
 * the tag "sale", and clicks of the campaign "fall". Ada is limited to one.example.
 */
public class ShareDomainsTest {

  private static final String ONE = "links/one?domain=one.example";
  private static final String OF_LINK = "'shortCode': 'one', 'domain': 'one.example'";

  private final TestAccounts accounts = new TestAccounts();
  private final TestServer server = accounts.server();
  private final Caller admin = accounts.admin();
  private final Caller ada = accounts.join(ADA, "editor");
  private final String adaPath = ada.user();

  protected ShareDomainsTest() throws IOException {}

  @BeforeEach
  void createLinks() throws IOException {
    create("one", 1);
    create("two", 2);
    create("three", 4);
    limitAda("['one.example']");
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  private void create(String name, int clicks) throws IOException {
    ok(admin.post("domains", "{'name': '%s.example'}".formatted(name)));
    String body =
        "{'shortCode': '#', 'domain': '#.example', 'tags': ['sale', '#'], 'longUrl': 'https://a.test/'}";
    ok(admin.post("links", body.replace("#", name)));
    NamedDomain domain = server.store().domains().current().named(name + ".example").orElseThrow();
    LinkKey key = LinkKey.ofStored(domain.domain(), name);
    long link = server.store().find(key).toCompletableFuture().join().orElseThrow().number();
    server.clicks().addToGroup(LinkGroup.ofDomain(domain.number()), link);
    server.clicks().addToGroup(LinkGroup.ofTag("sale"), link);
    Instant time = Instant.parse("2026-12-02T12:00:00Z");
    for (int i = 0; i < clicks; i++) {
      server
          .clicks()
          .add(Click.at(link, time).campaign(new Click.Campaign("", "", "fall")).build());
    }
  }

  private static Reply ok(Reply reply) {
    assertThat(reply.status()).as(reply.response().body()).isBetween(200, 204);
    return reply;
  }

  private void limitAda(String domains) throws IOException {
    ok(admin.patch(adaPath, "{'domains': " + domains + "}"));
  }

  private static Reply share(Caller creator, String fields) throws IOException {
    return ok(creator.post("shares", "{" + fields + "}"));
  }

  private Reply open(Reply share) throws IOException {
    return accounts
        .withHeader("Share-Token: " + String.valueOf(share.field("url")).replaceAll(".*=", ""))
        .get("shared-stats?from=2026-12-01&to=2026-12-31&by=link");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          admin | 'tag': 'sale'                                                   | 7 | token
          admin | 'domain': 'one.example'                                         | 1 | token2
          admin | 'domains': ['ONE.example']                                      | 1 | token2
          admin | 'domains': ['one.example', 'two.example']                       | 3 | token3
          admin | 'tag': 'sale', 'domain': 'two.example'                          | 2 | token3
          admin | 'tag': 'sale', 'domains': ['one.example', 'two.example']        | 3 | token3
          admin | 'utmCampaign': 'fall', 'domains': ['one.example', 'two.example'] | 3 | token3
          ada   | 'tag': 'sale'                                                   | 1 | token3
          ada   | 'utmCampaign': 'fall'                                           | 1 | token3
          ada   | 'shortCode': 'one', 'domain': 'one.example'                     | 1 | token3
          key   | 'tag': 'sale'                                                   | 2 | token3
          key   | 'utmCampaign': 'fall'                                           | 2 | token3
          """)
  void aShareShowsOnlyItsDomainsAndOlderVersionsCannotWidenIt(
      String creator, String fields, long clicks, String tokenMember) throws IOException {
    String key = "{'name': 'k', 'scopes': ['read', 'write'], 'domains': ['two.example']}";
    Caller caller =
        switch (creator) {
          case "admin" -> admin;
          case "ada" -> ada;
          default -> accounts.withKey(admin.post("secrets", key));
        };
    Reply share = share(caller, fields);
    limitAda("null");
    // A rename saves the shares of the tag again.
    ok(admin.patch("tags/sale", "{'name': 'offer'}"));
    ok(admin.patch("tags/offer", "{'name': 'sale'}"));

    Reply shared = ok(open(share));
    assertThat(shared.field("clicks")).isEqualTo(clicks);
    assertThat(shared.response().body().contains("three")).isEqualTo(clicks == 7);
    assertThat(server.store().documents().withPrefix("share/").values())
        .singleElement()
        .asString()
        .containsOnlyOnce("\"token")
        .contains("\"" + tokenMember + "\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'name': 'Nothing'                                      | 400
          'tag': 'sale', 'domains': []                           | 400
          'domain': 'one.example', 'domains': ['one.example']    | 400
          'tag': 'two'                                           | 404
          'tag': 'sale', 'domain': 'two.example'                 | 404
          'tag': 'sale', 'domains': ['two.example']              | 404
          'domains': ['one.example', 'unknown.example']          | 404
          """)
  void aLimitedUserCannotShareOrDiscoverOtherDomains(String fields, int status) throws IOException {
    assertThat(ada.post("shares", "{" + fields + "}").status()).isEqualTo(status);
  }

  @Test
  void aUserWhoseDomainsAreAllDeletedCannotShare() throws IOException {
    ok(admin.delete(ONE + "&purge=true"));
    ok(admin.delete("domains/one.example"));

    assertThat(ada.post("shares", "{'utmCampaign': 'fall'}").status()).isEqualTo(403);
  }

  @Test
  void aSharedLinkMustBeInTheChosenDomains() throws IOException {
    assertThat(admin.post("shares", "{" + OF_LINK + ", 'domains': ['two.example']}").errors())
        .containsExactly("domains: must include the domain of the link");
  }

  @Test
  void aLimitedUserManagesTheSharesWithinTheirDomains() throws IOException {
    Reply within = share(admin, "'tag': 'sale', 'domains': ['one.example']");
    List<Reply> wider =
        List.of(
            share(admin, "'tag': 'sale'"),
            share(admin, "'tag': 'sale', 'domains': ['one.example', 'two.example']"),
            share(admin, "'utmCampaign': 'fall', 'domains': ['two.example']"));

    assertThat(within.field("domains")).isEqualTo(List.of("one.example"));
    for (String path : List.of("shares", "shares?tag=sale")) {
      assertThat(column(ada.get(path), "shares", "id")).containsExactly("" + within.field("id"));
    }
    assertThat(admin.get("shares?tag=sale&domain=two.example").list("shares")).hasSize(1);
    for (Reply share : wider) {
      assertThat(ada.delete("shares/" + share.field("id")).status()).isEqualTo(404);
    }
    ok(ada.delete("shares/" + within.field("id")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLinkShareKeepsTheLimitOfItsDeletedCreator(boolean wasLimitedLater) throws IOException {
    if (wasLimitedLater) {
      limitAda("null");
    }
    Reply share = share(ada, OF_LINK);
    limitAda("['one.example']");
    ok(admin.delete(adaPath));
    ok(open(share));

    ok(admin.patch(ONE, "{'newDomain': 'two.example'}"));
    assertThat(open(share).status()).isEqualTo(404);

    ok(admin.patch("links/one?domain=two.example", "{'newDomain': 'one.example'}"));
    ok(open(share));
  }

  @Test
  void theListOfSharesDoesNotRevealWhereALinkHasMoved() throws IOException {
    Reply share = share(ada, OF_LINK);
    ok(admin.patch(ONE, "{'newDomain': 'two.example', 'shortCode': 'merger'}"));
    assertThat(ada.get("shares").response().body())
        .contains("" + share.field("id"))
        .doesNotContain("two", "merger");

    ok(admin.delete(ONE + "&release=true"));
    assertThat(ada.get("shares").response().body())
        .contains("" + share.field("id"))
        .doesNotContain("two", "merger");

    limitAda("['two.example']");
    assertThat(ada.get("shares").list("shares")).isEmpty();
  }

  @Test
  void aDeletedDomainLeavesEveryShare() throws IOException {
    Reply ofBoth = share(admin, "'tag': 'sale', 'domains': ['one.example', 'two.example']");
    Reply ofOne = share(ada, "'utmCampaign': 'fall'");
    ok(admin.delete(ONE + "&purge=true"));
    ok(admin.delete("domains/one.example"));

    create("one", 8);

    assertThat(open(ofBoth).field("clicks")).isEqualTo(2L);
    assertThat(open(ofOne).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        OF_LINK,
        "'tag': 'sale'",
        "'utmCampaign': 'fall'",
        "'domain': 'one.example'",
        "'tag': 'sale', 'domain': 'one.example'"
      })
  void everyShareLeavesOutALinkWhileItIsInTheTrash(String fields) throws IOException {
    Reply share = share(admin, fields);
    Object clicks = open(share).field("clicks");

    ok(admin.delete(ONE));
    assertThat(open(share).field("clicks")).isNotEqualTo(clicks);
    assertThat(open(share).response().body()).doesNotContain("one.example/one");

    ok(admin.post("links/one/restore?domain=one.example", ""));
    assertThat(open(share).field("clicks")).isEqualTo(clicks);
  }

  @Test
  void theTrashDoesNotStopACampaignShareAmongManyClickedLinks() throws IOException {
    LinkContent content = LinkContent.to("https://a.test/");
    for (int i = 0; i <= ClickStore.MAX_CLUSTER_LINKS; i++) {
      var added = server.store().add(server.key("link" + i), content).toCompletableFuture().join();
      long link = ((LinkStore.Saved) added).link().number();
      server.clicks().add(Click.withoutDetails(link, Instant.parse("2026-12-02T12:00:00Z")));
    }
    ok(admin.post("links", "{'longUrl': 'https://a.test/', 'private': true}"));
    server.clicks().markIncomplete();
    Reply share = share(admin, "'utmCampaign': 'fall'");
    ok(open(share));

    ok(admin.delete(ONE));

    assertThat(ok(open(share)).response().body())
        .contains("two.example/two")
        .doesNotContain("one.example");
  }

  @Test
  void theTrashDoesNotStopAShareThatOnlyAnAggregateCanCount() throws IOException {
    var metadata = new LinkMetadata("", "", Tags.of(List.of(TagName.ofStored("sale"))));
    LinkContent content = LinkContent.to("https://a.test/").withMetadata(metadata);
    for (int i = 0; i < ClickStore.MAX_CLUSTER_LINKS; i++) {
      var _ = server.store().add(server.key("link" + i), content).toCompletableFuture().join();
    }
    Reply share = share(admin, "'tag': 'sale'");

    ok(admin.delete(ONE));

    assertThat(ok(open(share)).response().body())
        .contains("two.example/two")
        .doesNotContain("one.example");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "&tag=merger", "&owner=group:rivals", "&search=one", "&groupCodes=true"})
  void aTotalCountsOnlyTheRowsThatTheCallerSees(String filter) throws IOException {
    ok(admin.patch(ONE, "{'newDomain': 'two.example'}"));
    ok(
        admin.patch(
            "links/one?domain=two.example", "{'tags': ['merger'], 'owner': 'group:rivals'}"));
    ok(
        ada.post(
            "links", "{'longUrl': 'https://a.test/', 'domain': 'one.example', 'aliases': ['x']}"));

    Reply page = ok(ada.get("links?total=true" + filter));

    assertThat(page.field("total")).isEqualTo((long) page.list("links").size());
  }
}
