package gotourl.http.redirect;

import static gotourl.http.redirect.VisitedServer.HTML;
import static gotourl.http.redirect.VisitedServer.TARGET;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.RecordedClicks.Recorded;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests limited links that use a visit only when the visitor presses a button. */
public class ConfirmedVisitTest {

  private static final String BOT = "User-Agent: Slackbot-LinkExpanding 1.0";
  private static final String OFFICE = "User-Agent: Microsoft Office Word 2014";
  private static final String ONCE = "'maxVisits': 1, 'confirmVisit': true";

  private final VisitedServer site = new VisitedServer(Setup.USUAL);

  protected ConfirmedVisitTest() throws IOException {}

  @AfterEach
  void close() {
    site.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"link", "password", "domain"})
  void nothingBeforeThePressShowsTheTargetOrUsesAVisit(String reason) throws IOException {
    switch (reason) {
      case "link" -> site.add("ticket", ONCE);
      case "password" -> site.add("ticket", ONCE + ", 'password': 'a'");
      default -> {
        site.setDomain("'previewOutside': []");
        site.add("ticket", "'maxVisits': 1");
      }
    }
    site.call("PATCH", "links/ticket", "'aliases': ['alias'], 'extraPath': 'append'");

    for (String path : List.of("/ticket", "/ticket+", "/alias", "/ticket/a", "/ticket.")) {
      assertHidden("GET", path, HTML);
      assertHidden("HEAD", path, HTML);
      assertHidden("HEAD", path, "Authorization: Basic OmE=");
      assertHidden("GET", path, BOT);
      assertHidden("GET", path, OFFICE);
    }
    assertHidden("GET", "/ticket+", "Authorization: Basic OmE=");
    assertThat(site.clicks.take()).isEmpty();

    Response pressed = site.submit("/ticket", "password=a", HTML);
    assertThat(pressed.body()).contains(TARGET);
    assertThat(pressed.one("Refresh")).isEqualTo(reason.equals("domain") ? "" : "0;url=" + TARGET);
    assertThat(site.clicks.take()).hasSize(1);
    assertThat(site.call("GET", "links/ticket", "").field("state")).isEqualTo("used-up");
  }

  @ParameterizedTest
  @CsvSource({"1, only once.", "2, only a limited number of times."})
  void thePageSaysHowOftenTheLinkOpens(int maxVisits, String limit) throws IOException {
    site.add("ticket", "'confirmVisit': true, 'maxVisits': " + maxVisits);

    assertThat(site.server.exchange(TestServer.request("GET", "/ticket", HTML)).body())
        .contains(">This link can be opened " + limit + "<");
  }

  @Test
  void aProgramSendsThePasswordWithItsPost() throws IOException {
    site.add("ticket", ONCE + ", 'password': 'a'");

    assertThat(site.submit("/ticket", "", "Authorization: Basic OmE=").one("Location"))
        .isEqualTo(TARGET);
  }

  private void assertHidden(String method, String path, String header) throws IOException {
    Response response = site.server.exchange(TestServer.request(method, path, header));
    assertThat(response.status()).as("%s %s %s", method, path, header).isIn(200, 401, 403);
    assertThat(response.head() + response.body()).doesNotContain("a.example");
    assertThat(response.one("Cache-Control")).isEqualTo("no-store");
  }

  @ParameterizedTest
  @CsvSource({"/ticket, X: y", "/ticket+, X: y", "/ticket+, " + HTML, "/ticket, " + BOT})
  void everyPressUsesAVisitAndIsAClick(String path, String header) throws IOException {
    site.add("ticket", ONCE);

    Response pressed = site.submit(path, "", header);

    assertThat(pressed.head() + pressed.body()).contains(TARGET);
    assertThat(site.clicks.take()).hasSize(1);
    assertThat(site.get("/ticket").status()).isEqualTo(404);
  }

  @Test
  void aBrowserGetsAButtonThatKeepsTheReferrer() throws IOException {
    site.add("ticket", ONCE);

    Response form = site.get("/ticket", HTML, "Accept-Language: de", "Referer: https://m.example/");

    assertThat(form.status()).isEqualTo(200);
    assertThat(form.body())
        .contains("<form method=\"post\">", "Weiter", "value=\"https://m.example")
        .doesNotContain("assw");
    site.submit("/ticket", "referrer=https://m.example/", HTML);
    assertThat(site.clicks.take()).map(Recorded::referrer).containsExactly("https://m.example");
    assertThat(site.submit("/ticket", "", HTML).body()).contains("This link has expired");
  }

  @Test
  void aProgramIsToldToPost() throws IOException {
    site.add("ticket", ONCE + ", 'redirectStatus': 307");

    Response refusal = site.get("/ticket");

    assertThat(refusal.status()).isEqualTo(403);
    assertThat(refusal.body()).contains("POST");
    assertThat(site.server.exchange(TestServer.request("PUT", "/ticket")).status()).isEqualTo(405);
    assertThat(site.submit("/ticket", "").status()).isEqualTo(303);
  }

  @Test
  void otherVisitsRedirectAtOnce() throws IOException {
    site.add("unlimited", "'confirmVisit': true");
    site.add("limited", "'maxVisits': 3");
    assertThat(site.get("/unlimited", HTML).one("Location")).isEqualTo(TARGET);
    assertThat(site.get("/limited", HTML).one("Location")).isEqualTo(TARGET);

    site.setDomain("'previewOutside': ['a.example']");
    assertThat(site.get("/limited", HTML).one("Location")).isEqualTo(TARGET);

    // Programs never get a domain's preview page.
    site.setDomain("'previewOutside': []");
    assertThat(site.get("/limited").one("Location")).isEqualTo(TARGET);
    assertThat(site.get("/limited").status()).isEqualTo(404);
  }
}
