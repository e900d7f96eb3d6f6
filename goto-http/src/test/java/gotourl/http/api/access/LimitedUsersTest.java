package gotourl.http.api.access;

import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestTeam.codes;
import static gotourl.http.fixture.TestTeam.column;
import static gotourl.http.fixture.TestTeam.nextEvent;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Credential;
import gotourl.access.TestScopes;
import gotourl.access.VisitPasses;
import gotourl.api.ApiRouteList;
import gotourl.click.Click;
import gotourl.click.LinkGroup;
import gotourl.compat.shlink.ShlinkRouteList;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestShlink;
import gotourl.http.fixture.TestYourls;
import gotourl.http.handler.ApiOptions;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.support.Eventually;
import gotourl.support.ForwardingStore;
import gotourl.transfer.export.ExportFormat;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests users who are limited to domains. Ada works on ours.example. Everything that she must not
 * see has the word "rival" in it.
 */
public class LimitedUsersTest {

  private static final String OURS = "ours.example";
  private static final String RIVAL = "rival.example";
  private static final int OWN_CLICKS = 3;

  /** The clicks of each hidden link, which is a number that no response has otherwise. */
  private static final int HIDDEN_CLICKS = 7_001;

  private final TestAccounts accounts = new TestAccounts();
  private final Caller admin;
  private final Caller ada;
  private final String adaPath;

  /** The number of links that the store pretends to have, or 0 for its real size. */
  private final AtomicLong reportedSize = new AtomicLong();

  protected LimitedUsersTest() throws IOException {
    accounts.restart(
        TestAccounts.SETUP
            .apis(new ApiOptions(true, true, Set.of()))
            .around(withReportedSize(reportedSize)));
    admin = accounts.admin();
    ada = accounts.join(ADA, "editor");
    adaPath = ada.user();
  }

  private static TestServer.Around withReportedSize(AtomicLong size) {
    return store ->
        new ForwardingStore(store) {
          @Override
          public long size() {
            return size.get() == 0 ? super.size() : size.get();
          }
        };
  }

  @BeforeEach
  void createLinks() throws IOException {
    ok(admin.post("domains", "{'name': '%s'}".formatted(OURS)));
    ok(admin.post("domains", "{'name': '%s'}".formatted(RIVAL)));
    link("own", OURS, "'common', 'own'");
    link("rival-a", RIVAL, "'common', 'rival'");
    link("rival-b", "DEFAULT", "'common'");
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  private static Reply ok(Reply reply) {
    assertThat(reply.status()).as(reply.response().body()).isBetween(200, 204);
    return reply;
  }

  private void link(String code, String domain, String tags) throws IOException {
    ok(
        admin.post(
            "links",
            "{'shortCode': '%1$s', 'longUrl': 'https://%1$s.test/', 'domain': '%2$s', 'tags': [%3$s]}"
                .formatted(code, domain, tags)));
  }

  private void click(String code, String domainName, int times) {
    LinkStore store = accounts.server().store();
    NamedDomain domain = store.domains().current().named(domainName).orElseThrow();
    LinkKey key = LinkKey.ofStored(domain.domain(), code);
    long number = store.find(key).toCompletableFuture().join().orElseThrow().number();
    Click click = Click.withoutDetails(number, Instant.now().minusSeconds(5));
    accounts
        .server()
        .clicks()
        .add(IntStream.range(0, times).mapToObj(_ -> click).toArray(Click[]::new));
    accounts.server().clicks().addToGroup(LinkGroup.ofDomain(domain.number()), number);
    accounts.server().clicks().addToGroup(LinkGroup.ofTag("common"), number);
  }

  private Reply limit(String user, String... domains) throws IOException {
    return admin.patch(user, "{'domains': ['%s']}".formatted(String.join("', '", domains)));
  }

  private Reply invite(String name, String fields) throws IOException {
    return admin.post(
        "users", "{'name': '%1$s', 'email': '%1$s@example.org', %2$s}".formatted(name, fields));
  }

  private void inviteColleagues() throws IOException {
    ok(
        invite(
            "peer",
            "'role': 'member', 'groups': ['ours', 'all'], 'domains': ['%s']".formatted(OURS)));
    ok(
        invite(
            "rival",
            "'role': 'member', 'groups': ['rivals', 'all'], 'domains': ['%s']".formatted(RIVAL)));
    ok(invite("host", "'role': 'admin', 'groups': ['rivals', 'staff']"));
  }

  private String share(String fields) throws IOException {
    return String.valueOf(ok(ada.post("shares", "{" + fields + "}")).field("url"))
        .replaceAll(".*=", "");
  }

  private int statusOfShare(String token) throws IOException {
    return accounts.withHeader("Share-Token: " + token).get("shared-stats").status();
  }

  @Test
  void theLimitIsNormalizedAuditedAndShownOnlyIfSet() throws IOException {
    assertThat(ok(limit(adaPath, "OURS.example", "goto.example")).field("domains"))
        .isEqualTo(List.of("DEFAULT", OURS));
    assertThat(ok(admin.patch(adaPath, "{'name': 'Ada L.'}")).json()).containsKey("domains");
    assertThat(ada.get("session").field("domains")).isEqualTo(List.of("DEFAULT", OURS));
    assertThat(admin.get("audit-log?action=user.updated").response().body())
        .contains("\"domains\"", OURS);

    assertThat(ok(admin.patch(adaPath, "{'domains': null}")).json()).doesNotContainKey("domains");
    assertThat(codes(ada.get("links"))).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'domains': []",
        "'domains': ['unknown.example']",
        "'domains': 'DEFAULT'",
        "'role': 'admin'"
      })
  void anInvalidChangeLeavesTheLimit(String fields) throws IOException {
    ok(limit(adaPath, OURS));

    assertThat(admin.patch(adaPath, "{" + fields + "}").errors())
        .singleElement()
        .asString()
        .startsWith("domains");

    assertThat(codes(ada.get("links"))).containsExactly("own");
  }

  @Test
  void anAdminHasNoLimit() throws IOException {
    accounts.join("root@example.org", "admin");
    assertThat(invite("boss", "'role': 'admin', 'domains': ['DEFAULT']").status()).isEqualTo(422);
    ok(limit(adaPath, OURS));
    ok(admin.patch(adaPath, "{'role': 'admin', 'domains': null}"));
    assertThat(limit(adaPath, OURS).status()).isEqualTo(422);

    ok(admin.patch(adaPath, "{'role': 'viewer', 'domains': ['DEFAULT']}"));
    assertThat(ok(admin.post(adaPath + "/invitation?mode=recover", "")).json())
        .containsEntry("role", "admin")
        .doesNotContainKey("domains");
  }

  @Test
  void aProxyUserKeepsTheLimitAndNeverGetsTheAdminScope() throws Exception {
    String path = accounts.throughProxy("pat", "sales").user();
    ok(limit(path, OURS));
    accounts.server().remoteUsers().permit(TestScopes.of("pat = admin"));
    Caller pat = accounts.throughProxy("pat", "it");

    assertThat(codes(pat.get("links"))).containsExactly("own");
    assertThat(pat.get("users").status()).isEqualTo(404);
    assertThat(admin.get(path).json())
        .containsEntry("role", "editor")
        .containsEntry("groups", List.of("it"));

    // A visit pass can refer to the user's entry among the API keys.
    Credential entry = accounts.services().keys().list().getLast().credential();
    assertThat(VisitPasses.mayVisit(entry, OURS)).isTrue();
    assertThat(VisitPasses.mayVisit(entry, RIVAL)).isFalse();

    ok(admin.delete("secrets/" + entry.number()));
    assertThat(codes(pat.get("links"))).containsExactly("own");
  }

  @Test
  void aProxyUserWhoWasAddedInAdvanceIsLimitedFromTheFirstRequest() throws IOException {
    String body = "{'subject': 'pat', 'domains': ['%s']}".formatted(OURS);
    Reply added = ok(admin.post("proxy-users", body));

    assertThat(added.json())
        .containsEntry("signIn", "proxy")
        .containsEntry("invitationExpiresAt", null);
    assertLimitedFromTheFirstRequest("pat");
    assertThat(accounts.throughProxy("pat", "").user()).isEqualTo(TestAccounts.path(added));
    assertThat(admin.post("proxy-users", body).errors())
        .containsExactly("subject: \"pat\" already exists; edit that user instead");
    assertThat(admin.post("proxy-users", "{'subject': 'a,b'}").status()).isEqualTo(422);
  }

  @Test
  void aNewProxyUserGetsTheLimitOfTheUserWithTheirEmailAddress() throws Exception {
    Reply invited = ok(invite("pat", "'role': 'editor', 'domains': ['%s']".formatted(OURS)));
    accounts.server().remoteUsers().permit(TestScopes.of("* = admin"));

    assertLimitedFromTheFirstRequest("Pat@example.org");

    ok(admin.delete(TestAccounts.path(invited)));
    assertThat(admin.get(accounts.throughProxy("pat@example.org", "").user()).json())
        .containsEntry("role", "editor")
        .containsEntry("domains", List.of(OURS));
  }

  /** Visits a private link first, because a visit does not create the user. */
  private void assertLimitedFromTheFirstRequest(String name) throws IOException {
    ok(admin.patch("links/rival-b", "{'private': true}"));
    Caller user = accounts.throughProxy(name, "");

    assertThat(user.page("/rival-b").status()).isEqualTo(401);
    assertThat(codes(user.get("links"))).containsExactly("own");
  }

  @Test
  void anEditCanKeepADeletedDomainInTheLimit() throws IOException {
    ok(admin.post("domains", "{'name': 'gone.example'}"));
    ok(limit(adaPath, "gone.example"));
    ok(admin.delete("domains/gone.example"));

    assertThat(ok(limit(adaPath, "gone.example", OURS)).field("domains"))
        .isEqualTo(List.of("gone.example", OURS));
  }

  @Test
  void changingATagIsForbiddenWhetherOrNotItExists() throws IOException {
    ok(limit(adaPath, OURS));

    for (String tag : List.of("own", "rival", "unused")) {
      assertThat(ada.patch("tags/" + tag, "{'name': 'other'}").status()).isEqualTo(403);
    }
  }

  @Test
  void aHandoverWarnsIfTheNewOwnerCannotSeeALink() throws IOException {
    ok(limit(adaPath, OURS));
    ok(admin.patch("links/own?domain=" + OURS, "{'owner': 'group:ours'}"));

    assertThat(warningsOfHandoverToAda("group:ours")).isEmpty();
    assertThat(warningsOfHandoverToAda("none"))
        .singleElement()
        .asString()
        .startsWith("owner-lacks-domain=");
  }

  private List<String> warningsOfHandoverToAda(String from) throws IOException {
    String body = "{'from': '%s', 'to': '%s'}".formatted(from, ADA);
    return ok(admin.post("owners/handover", body)).response().all("Goto-Warning");
  }

  @Test
  void aClickExportHasTheClicksFromBeforeALinkMovedIntoTheDomain() throws IOException {
    click("rival-a", RIVAL, 2);
    ok(
        admin.patch(
            "links/rival-a?domain=" + RIVAL,
            "{'shortCode': 'moved', 'newDomain': '%s'}".formatted(OURS)));
    click("moved", OURS, 1);
    ok(limit(adaPath, OURS));

    assertThat(ada.get("export?form=clicks").response().body().lines())
        .hasSize(3)
        .allSatisfy(line -> assertThat(line).contains("moved").doesNotContain("rival"));
  }

  @Test
  void deletingTheLastDomainLeavesNothing() throws IOException {
    click("rival-a", RIVAL, 5);
    ok(admin.post("domains", "{'name': 'gone.example'}"));
    ok(limit(adaPath, "gone.example"));
    Caller key =
        accounts.withKey(
            admin.post(
                "secrets", "{'name': 'k', 'scopes': ['read'], 'domains': ['gone.example']}"));
    ok(admin.delete("domains/gone.example"));

    assertThat(codes(ada.get("links"))).isEmpty();
    assertThat(ada.get("domains").list("domains")).isEmpty();
    assertThat(ok(ada.get("stats?tag=common")).field("clicks")).isEqualTo(0L);
    assertThat(key.get("stats?tag=common").field("clicks")).isIn(0L, null);
    assertThat(ada.get("export").response().body()).doesNotContain("rival", OURS);
  }

  @Test
  void statisticsTagsAndLookupsCoverTheOwnDomains() throws IOException {
    click("own", OURS, 3);
    click("rival-a", RIVAL, 40);
    click("rival-b", "DEFAULT", 500);
    ok(limit(adaPath, OURS));

    assertThat(ok(ada.get("stats")).field("clicks")).isEqualTo(3L);
    assertThat(ok(ada.get("stats?tag=common")).field("clicks")).isEqualTo(3L);
    assertThat(column(ada.get("tags"), "tags", "name")).containsExactly("common", "own");
    assertThat(column(ada.get("tags?groupCodes=true"), "tags", "links")).containsExactly("1", "1");
    assertThat(ada.get("lookup?text=free").field("freeCode")).asString().contains(OURS);
    assertThat(ada.post("links", "{'longUrl': 'https://a.test/'}").errors())
        .containsExactly("domain: must be one of your domains");

    ok(limit(adaPath, OURS, RIVAL));
    assertThat(ok(ada.get("stats")).field("clicks")).isEqualTo(43L);
  }

  @Test
  void onlyPeopleOfTheOwnDomainsCanBeFoundOrChosen() throws IOException {
    inviteColleagues();
    ok(limit(adaPath, OURS));
    String own = "links/own?domain=" + OURS;
    Object id = admin.get("users?search=rival").list("users").getFirst().get("id");

    assertThat(column(ada.get("owners"), "owners", "name"))
        .containsExactly("Ada", "all", "host", "ours", "peer", "staff");
    for (Object hidden : List.of("rival@example.org", String.valueOf(id))) {
      assertThat(ada.patch(own, "{'owner': '%s'}".formatted(hidden)).errors())
          .singleElement()
          .asString()
          .endsWith("is unknown");
    }
    assertThat(ada.get("links?owner=rival@example.org").status())
        .isEqualTo(ada.get("links?owner=nobody@example.org").status())
        .isGreaterThan(200);

    assertThat(
            ok(ada.post("owners/handover", "{'from': 'none', 'to': 'peer@example.org'}"))
                .field("changed"))
        .isEqualTo(1L);
  }

  @Test
  void earlierSharesWorkOnlyWithinTheDomains() throws IOException {
    String own = share("'shortCode': 'own', 'domain': '%s'".formatted(OURS));
    List<String> wider =
        List.of(
            share("'shortCode': 'rival-b'"),
            share("'tag': 'common'"),
            share("'utmCampaign': 'sale'"),
            share("'domain': '%s'".formatted(RIVAL)));
    ok(limit(adaPath, OURS));

    assertThat(statusOfShare(own)).isEqualTo(200);
    assertThat(column(ada.get("shares"), "shares", "shortCode")).containsExactly("own");
    assertThat(column(admin.get("shares"), "shares", "active")).containsOnlyOnce("true").hasSize(5);
    for (String token : wider) {
      assertThat(statusOfShare(token)).isEqualTo(404);
    }

    ok(admin.patch("links/own?domain=" + OURS, "{'newDomain': '%s'}".formatted(RIVAL)));
    assertThat(statusOfShare(own)).isEqualTo(404);

    ok(admin.delete(adaPath));
    assertThat(column(admin.get("shares"), "shares", "active")).containsExactly("false", "false");
    for (String token : wider) {
      assertThat(statusOfShare(token)).isEqualTo(404);
    }
  }

  @Test
  void aJobIsVisibleOnlyWhileItsDomainsAre() throws IOException {
    String before = ada.get("export").header("Location").replaceAll(".*/v1/", "");
    ok(limit(adaPath, OURS, RIVAL));
    Reply started =
        ok(ada.post("replacements", "{'mode': 'text', 'find': '.test', 'replace': '.org'}"));
    String job = "jobs/" + started.field("id");
    var _ = Eventually.await(() -> ada.get(job).field("state"), "done"::equals);

    assertThat(ada.get(before).status()).isEqualTo(404);
    assertThat(column(admin.get("links"), "links", "longUrl"))
        .containsExactlyInAnyOrder(
            "https://own.org/", "https://rival-a.org/", "https://rival-b.test/");

    ok(limit(adaPath, OURS));
    assertThat(ada.get(job + "/report").status()).isEqualTo(404);
    assertThat(ada.post(job + "/undo", "").status()).isEqualTo(404);
  }

  @Test
  void aLiveStreamEndsWhenItsUserLosesADomain() throws IOException {
    ok(limit(adaPath, OURS, RIVAL));
    try (RawClient stream = ada.open("GET", "stats/live")) {
      assertThat(stream.readHead().status()).isEqualTo(200);
      var _ = nextEvent(stream);

      ok(limit(adaPath, OURS));

      assertThat(nextEvent(stream)).contains("unauthenticated");
    }
  }

  @Test
  void thePagesOfOtherDomainsTreatTheUserAsAStranger() throws IOException {
    ok(admin.patch("links/rival-b", "{'private': true}"));
    link("rival-c", "DEFAULT", "");
    Caller key = accounts.withKey(ada.createKey("read"));
    assertThat(key.page("/rival-b").status()).isEqualTo(302);
    assertThat(ada.page("/rival-x").body()).contains("rival-c");

    ok(limit(adaPath, OURS));

    assertThat(key.page("/rival-b").status()).isIn(401, 403);
    assertThat(ada.page("/rival-x").body()).doesNotContain("rival-c");
    assertThat(ada.add("url=https://a.test/").status()).isEqualTo(403);
    String visit = "{'domain': 'DEFAULT', 'challenge': '%s'}".formatted(VisitPasses.challenge("v"));
    assertThat(ada.post("visit-tokens", visit).status()).isEqualTo(403);
  }

  @Test
  void aTagKeepsTheSpellingThatAnotherDomainGaveIt() throws IOException {
    link("rival-c", RIVAL, "'ACME'");
    ok(limit(adaPath, OURS));

    assertThat(ok(ada.patch("links/own?domain=" + OURS, "{'tags': ['acme']}")).field("tags"))
        .isEqualTo(List.of("ACME"));
  }

  @Test
  void aPreviousCodeGivesNoAccessToALinkThatHasLeft() throws IOException {
    String own = "links/own?domain=" + OURS;
    ok(
        admin.patch(
            own, "{'newDomain': '%s', 'redirectOldCode': true, 'private': true}".formatted(RIVAL)));
    ok(limit(adaPath, OURS));

    assertThat(ada.get(own).status()).isEqualTo(404);
    assertThat(ada.delete(own + "&release=true").status()).isEqualTo(404);
    assertThat(ada.get("stats?code=own&domain=" + OURS).status()).isEqualTo(404);
    assertThat(
            ada.post(
                    "links",
                    "{'longUrl': 'https://a.test/', 'shortCode': 'own', 'domain': '%s'}"
                        .formatted(OURS))
                .status())
        .isEqualTo(409);
    assertThat(ada.get("export").response().body()).doesNotContain("own.test");
  }

  @Test
  void theLinksOfOtherDomainsDoNotCountTowardsTheLimitOfAZipArchive() throws IOException {
    ok(limit(adaPath, OURS));
    reportedSize.set(262_145);

    assertThat(admin.get("export?form=html-dir").status()).isEqualTo(400);
    assertThat(ok(ada.get("export?form=html-dir")).response().body()).startsWith("PK");
  }

  @Test
  void noGetRouteRevealsAnotherDomain() throws IOException {
    inviteColleagues();
    link("rival-old", RIVAL, "");
    ok(
        admin.patch(
            "links/rival-old?domain=" + RIVAL,
            "{'shortCode': 'moved', 'newDomain': '%s', 'longUrl': 'https://moved.test/'}"
                .formatted(OURS)));
    ok(admin.patch("domains/DEFAULT", "{'unknownRedirect': 'https://rival.test/'}"));
    ok(admin.patch("domains/" + RIVAL, "{'unknownRedirect': 'https://rival.test/'}"));
    click("own", OURS, OWN_CLICKS);
    click("rival-a", RIVAL, HIDDEN_CLICKS);
    click("rival-b", "DEFAULT", HIDDEN_CLICKS);
    var _ = share("'shortCode': 'rival-b'");
    var _ = share("'tag': 'rival'");
    ok(ada.get("export?form=netlify"));
    String secret = String.valueOf(ada.createKey("read").field("secret"));
    ok(limit(adaPath, OURS));

    List<String> paths = gets(ApiRouteList.all());
    paths.removeIf(path -> path.startsWith("stats/live")); // The stream does not end.
    paths.addAll(
        List.of(
            "links?total=true&days=7&order=clicks",
            "links?search=riv",
            "links?tag=common&groupCodes=true",
            "links/moved?domain=" + OURS,
            "links/moved/history?domain=" + OURS,
            "lookup?text=rivl-a",
            "lookup?text=rivl-b",
            "owners?search=riv",
            "tags?search=riv",
            "stats?by=link",
            "stats?by=tag",
            "stats?by=utmCampaign",
            "stats?tag=common&by=link",
            "stats?orphans=true",
            "stats/job?by=link,tag,utmCampaign",
            "clicks/job?format=csv",
            "jobs"));
    for (ExportFormat format : ExportFormat.values()) {
      paths.add("export?form=" + format.word());
      assertThat(ada.get(paths.getLast()).status()).as(format.word()).isEqualTo(200);
    }
    for (String path : paths) {
      assertRevealsNothing(path, ada.get(path).response());
      assertRevealsNothing(path, accounts.withKey(secret).get(path).response());
    }
    for (String path : gets(ShlinkRouteList.all())) {
      assertRevealsNothing(
          path, new TestShlink.Client(accounts.server(), secret).send("GET", path, "").response());
    }
    for (String action : List.of("stats&limit=10", "stats&limit=10&filter=last", "db-stats")) {
      assertRevealsNothing(
          action,
          accounts
              .server()
              .get(TestYourls.PATH + "?format=json&signature=" + secret + "&action=" + action));
    }
    assertThat(ada.get("export?form=csv").response().body()).contains("https://own.test/");
    assertThat(ada.get("export?form=clicks").response().body().lines()).hasSize(OWN_CLICKS);
  }

  /** Returns a path for each GET route. {@link RoutePermissionsTest} asks for hidden links. */
  private static List<String> gets(List<String> routes) {
    List<String> paths = new ArrayList<>();
    for (String route : routes.stream().filter(each -> each.startsWith("GET /")).toList()) {
      String path =
          route
              .substring("GET /".length())
              .replace("{tag}", "common")
              .replaceAll("\\{name}|\\{domain}", OURS);
      if (path.contains("{shortCode}")) {
        paths.add(path.replace("{shortCode}", "own") + "?domain=" + OURS);
      } else {
        paths.add(path.replaceAll("\\{\\w+}", "1"));
      }
    }
    return paths;
  }

  private static void assertRevealsNothing(String request, RawClient.Response response) {
    assertThat(response.status()).as(request).isNotEqualTo(500);
    assertThat(response.body())
        .as(request)
        .doesNotContainIgnoringCase("rival")
        .doesNotContainPattern("[:,\"](7001|7004|14002|14005)[,}\"]");
  }
}
