package gotourl.http.redirect;

import static gotourl.http.redirect.VisitedServer.HTML;
import static gotourl.http.redirect.VisitedServer.PAST;
import static gotourl.http.redirect.VisitedServer.TARGET;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.ExpiredVisits;
import gotourl.click.Orphan;
import gotourl.click.RecordedClick.OptionalField;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.url.HostSet;
import gotourl.link.url.TargetHost;
import gotourl.support.Eventually;
import gotourl.support.ForwardingStore;
import gotourl.support.RecordedClicks.Recorded;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a link's own target for the time after its expiry or its last visit. */
public class ExpiredUrlTest {

  private static final String OVER = "https://b.example/over";
  private static final String EXPIRED_URL = "'expiredUrl': '" + OVER + "'";

  private final VisitedServer site = new VisitedServer(Setup.USUAL);

  protected ExpiredUrlTest() throws IOException {}

  @AfterEach
  void close() {
    site.close();
  }

  @Test
  void itSharesItsSpaceWithTheRules() throws IOException {
    String rule =
        "{'longUrl': 'https://a.example/"
            + "€".repeat(880)
            + "', 'conditions': [{'type': 'device', 'value': 'ios'}]}";
    site.add("sale", "'rules': [" + String.join(",", Collections.nCopies(12, rule)) + "]");

    assertThat(
            site.send("PATCH", "links/sale", "'expiredUrl': '" + OVER + "x".repeat(8_000) + "'")
                .status())
        .isEqualTo(422);
    site.call("PATCH", "links/sale", EXPIRED_URL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'title': 'used up'                          | https://b.example/over
          PAST                                        | https://b.example/over
          PAST, 'password': 'a'                       | https://b.example/over
          PAST, 'redirectStatus': 301                 | https://b.example/over
          PAST, 'cacheSeconds': 60, 'maxVisits': null | https://b.example/over
          PAST, 'expiredUrl': null                    | https://c.example/
          PAST, 'expiredUrl': ''                      | https://c.example/
          PAST, 'enabled': false                      | https://c.example/
          'maxVisits': 2, 'validSince': '2999-01-01T00:00:00Z' | https://c.example/
          """)
  void aVisitItsExplanationAndItsSimulationAgree(String fields, String location)
      throws IOException {
    site.setDomain("'expiredRedirect': 'https://c.example/'");
    site.add("sale", "'maxVisits': 1, 'aliases': ['alias'], " + EXPIRED_URL);
    assertThat(site.get("/sale").one("Location")).isEqualTo(TARGET);
    site.call("PATCH", "links/sale", fields.replace("PAST", PAST));

    for (String code : List.of("sale", "alias")) {
      Response visit = site.get("/" + code);
      assertThat(visit.status()).isEqualTo(302);
      assertThat(visit.one("Location")).isEqualTo(location);
      assertThat(visit.one("Cache-Control")).isEqualTo("no-store");
      assertThat(site.call("GET", "links/" + code + "/explain", "").json())
          .containsEntry("leadsTo", location.equals(OVER) ? OVER : null)
          .containsKey("obstacleCode");
      String urls = "'urls': ['http://goto.example/" + code + "']";
      assertThat(site.call("POST", "simulations", urls).list("results").getFirst())
          .containsEntry("location", location);
    }
    assertThat(site.call("GET", "links/sale", "").field("visitsCounted")).isIn(0L, 1L);
  }

  @Test
  void theTrashASignInAndThePreviewPageComeFirst() throws IOException {
    site.add("trashed", PAST + ", " + EXPIRED_URL);
    site.call("DELETE", "links/trashed", "");
    site.add("staff", PAST + ", 'private': true, " + EXPIRED_URL);
    site.add("sale", PAST + ", " + EXPIRED_URL);
    site.setDomain("'previewOutside': ['a.example']");

    assertThat(site.get("/trashed").status()).isEqualTo(404);
    assertThat(site.get("/staff").status()).isEqualTo(401);
    assertThat(site.get("/staff", "Authorization: Bearer " + site.api.secret()).one("Location"))
        .isEqualTo(OVER);
    for (String path : List.of("/sale", "/sale+")) {
      assertThat(site.get(path, HTML).body()).contains("Link preview", OVER).doesNotContain(TARGET);
    }
  }

  @Test
  void aVisitRecordsTheNumberOfAPublicLinkThatIsInactive() throws IOException {
    site.add("sale", PAST + ", 'aliases': ['alias'], 'extraPath': 'ignore', " + EXPIRED_URL);
    site.add("staff", PAST + ", 'private': true, " + EXPIRED_URL);
    site.add("gone", PAST);
    long sale =
        site.server
            .store()
            .find(site.server.key("sale"))
            .toCompletableFuture()
            .join()
            .orElseThrow()
            .number();

    for (String path : List.of("/sale", "/alias/more")) {
      assertThat(recorded(path))
          .isEqualTo(Map.of(OptionalField.RULE, ExpiredVisits.reference(sale)));
    }
    assertThat(recorded("/staff")).isEmpty();
    assertThat(recorded("/gone")).containsKey(OptionalField.RULE);
    site.setDomain("'private': true");
    assertThat(recorded("/sale")).isEmpty();
  }

  private Map<OptionalField, String> recorded(String path) throws IOException {
    site.get(path, "Authorization: Bearer " + site.api.secret());
    assertThat(site.clicks.take())
        .extracting(Recorded::link)
        .containsExactly(Orphan.INACTIVE.number(0));
    return site.clicks.lastOptional();
  }

  @Test
  void theLoserOfARaceForTheLastVisitIsRedirected() throws IOException {
    Setup alwaysRacing =
        Setup.USUAL.around(store ->
            new ForwardingStore(store) {
              @Override
              public int visits(long number) {
                return 0;
              }
            });
    try (VisitedServer racing = new VisitedServer(alwaysRacing)) {
      racing.add("plain", "'maxVisits': 1, " + EXPIRED_URL);
      racing.add("button", "'maxVisits': 1, 'confirmVisit': true, " + EXPIRED_URL);

      for (String target : List.of(TARGET, OVER)) {
        assertThat(racing.get("/plain").one("Location")).isEqualTo(target);
        assertThat(racing.submit("/button", "", HTML).one("Refresh")).isEqualTo("0;url=" + target);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"javascript:alert(1)", "http://goto.example/a", "https://c.example/"})
  void aUrlThatThePolicyRefusesIsNotSaved(String url) throws IOException {
    site.add("sale", "");
    allowOnly("a.example");
    String field = "'expiredUrl': '" + url + "'";

    for (Reply reply :
        List.of(
            site.send("PATCH", "links/sale", field),
            site.send("POST", "links", "'longUrl': '" + TARGET + "', " + field))) {
      assertThat(reply.status()).isEqualTo(422);
      assertThat(reply.response().body()).contains("expiredUrl");
    }
  }

  @Test
  void aUrlThatIsBlockedLaterIsReportedAndNotUsed() throws IOException {
    site.add("sale", PAST + ", 'expiredUrl': 'HTTPS://B.example/over'");
    allowOnly("a.example");

    assertThat(site.get("/sale").status()).isEqualTo(404);
    assertThat(site.call("PATCH", "links/sale", EXPIRED_URL).field("blockedTargets"))
        .isEqualTo(List.of(OVER));
  }

  @Test
  void replacingAndDisablingAHostCoverIt() throws Exception {
    site.add("sale", PAST + ", " + EXPIRED_URL);

    site.call("POST", "replacements", "'mode': 'text', 'find': 'b.ex', 'replace': 'new.ex'");
    var _ =
        Eventually.await(
            () -> site.get("/sale").one("Location"), "https://new.example/over"::equals);

    site.call("POST", "hosts/new.example/disable", "");
    assertThat(site.get("/sale").status()).isEqualTo(404);
  }

  @Test
  void takingOverItsPathsIsWarnedOf() throws IOException {
    site.add("sale", PAST + ", 'extraPath': 'ignore', " + EXPIRED_URL);

    Reply reply = site.call("POST", "links", "'shortCode': 'sale/a', 'longUrl': '" + TARGET + "'");

    assertThat(reply.header("Goto-Warning")).contains("takes over");
  }

  @Test
  void aLinkWithAnotherUrlIsNotReused() throws IOException {
    String target = "'longUrl': '" + TARGET + "'";
    site.call("POST", "links", target + ", " + EXPIRED_URL);

    assertThat(site.call("POST", "links?reuse=true", target + ", " + EXPIRED_URL).status())
        .isEqualTo(200);
    assertThat(site.call("POST", "links?reuse=true", target).status()).isEqualTo(201);
  }

  private void allowOnly(String host) {
    site.server.policy.allowOnly(
        HostSet.of(List.of(((TargetHost.Valid) TargetHost.parse(host)).host())));
  }
}
