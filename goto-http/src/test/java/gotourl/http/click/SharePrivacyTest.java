package gotourl.http.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.LinkGroup;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestServer;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.ranking.TagClicks;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no kind of share reveals anything about a private link, on either engine. */
public class SharePrivacyTest {

  private static final String STATS = "/-/api/v1/shared-stats?from=2026-12-01&to=2026-12-31&by=";
  private static final String LINK = "links/secret?domain=shop.example";

  private final TestAccounts accounts = new TestAccounts();
  private final TestServer server = accounts.server();
  private final Caller admin = accounts.admin();

  protected SharePrivacyTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  /** Creates a link with one click, whose title, targets, tag and source contain its code. */
  private void create(String code) throws IOException {
    String body =
        """
        {'shortCode': 'CODE', 'domain': 'shop.example', 'title': 'CODE', 'tags': ['sale', 'CODE'],
         'longUrl': 'https://example.org/CODE', 'rules': [{'longUrl': 'https://example.org/CODE/de',
         'conditions': [{'type': 'language', 'value': 'de'}]}]}
        """;
    assertThat(admin.post("links", body.replace("CODE", code)).status()).isEqualTo(201);
    NamedDomain shop = server.store().domains().current().named("shop.example").orElseThrow();
    LinkKey key = LinkKey.ofStored(shop.domain(), code);
    long link = server.store().find(key).toCompletableFuture().join().orElseThrow().number();
    server.clicks().addToGroup(LinkGroup.ofDomain(shop.number()), link);
    server.clicks().addToGroup(LinkGroup.ofTag("sale"), link);
    Instant time = Instant.parse("2026-12-02T12:00:00Z");
    server
        .clicks()
        .add(Click.at(link, time).campaign(new Click.Campaign(code, "", "fall")).build());
  }

  private String share(String subject) throws IOException {
    Reply share = admin.post("shares", "{" + subject + "}");
    assertThat(share.status()).as(subject).isEqualTo(201);
    return "Share-Token: " + String.valueOf(share.field("url")).replaceAll(".*=", "");
  }

  private void change(String path, String members) throws IOException {
    assertThat(admin.patch(path, "{" + members + "}").status()).as(members).isEqualTo(200);
  }

  private void makePrivate(String how) throws IOException {
    switch (how) {
      case "directly" -> change(LINK, "'private': true");
      case "after losing its tag" -> change(LINK, "'private': true, 'tags': []");
      case "after a rename" -> {
        change(LINK, "'shortCode': 'secret2'");
        change("links/secret2?domain=shop.example", "'private': true");
      }
      case "after a move" -> {
        change(LINK, "'newDomain': 'team.example'");
        change("links/secret?domain=team.example", "'private': true");
      }
      default -> {
        change(LINK, "'newDomain': 'team.example'");
        change("domains/team.example", "'private': true");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "directly",
        "after losing its tag",
        "after a rename",
        "after a move",
        "with its domain"
      })
  void noShareRevealsALinkThatBecomesPrivate(String how) throws IOException {
    admin.post("domains", "{'name': 'shop.example'}");
    admin.post("domains", "{'name': 'team.example'}");
    create("flyer");
    create("secret");
    String ofLink = share("'shortCode': 'secret', 'domain': 'shop.example'");
    List<String> ofSeveral =
        List.of(
            share("'tag': 'sale'"),
            share("'utmCampaign': 'fall'"),
            share("'domain': 'shop.example'"));
    ApiClient reader = new ApiClient(server, "");
    for (String token : ofSeveral) {
      assertThat(reader.get(STATS + "link", token).field("clicks")).isEqualTo(2L);
    }

    makePrivate(how);

    assertThat(reader.get(STATS + "link", ofLink).status()).isEqualTo(404);
    for (String token : ofSeveral) {
      Reply shared = reader.get(STATS + "link", token);
      assertThat(shared.field("clicks")).isEqualTo(1L);
      assertThat(shared.response().body()).contains("flyer");
      for (String by : TagClicks.BREAKDOWNS) {
        assertThat(reader.get(STATS + by, token).response().body()).doesNotContain("secret");
      }
      for (String route :
          List.of(
              "stats",
              "stats/live",
              "stats/job",
              "clicks",
              "clicks/job",
              "links",
              "tags",
              "shares")) {
        assertThat(reader.get("/-/api/v1/" + route, token).status()).as(route).isEqualTo(401);
      }
    }

    change("domains/shop.example", "'private': true");
    for (String token : ofSeveral) {
      assertThat(reader.get(STATS + "link,source", token).response().body())
          .doesNotContain("flyer", "secret");
    }
  }
}
