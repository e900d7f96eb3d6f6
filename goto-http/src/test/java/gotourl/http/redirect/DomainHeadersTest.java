package gotourl.http.redirect;

import static gotourl.http.redirect.VisitedServer.HTML;
import static gotourl.http.redirect.VisitedServer.PAST;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer.Setup;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the headers that a domain adds to its redirects. */
public class DomainHeadersTest {

  private final VisitedServer site = new VisitedServer(Setup.USUAL);

  protected DomainHeadersTest() throws IOException {}

  @AfterEach
  void close() {
    site.close();
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void everyRedirectOfTheDomainHasThem(boolean noReferrer, boolean noIndex) throws IOException {
    site.setDomain(
        """
        'noReferrer': %s, 'noIndex': %s, 'baseUrlRedirect': 'https://b.example/',
        'unknownRedirect': 'https://b.example/{path}', 'expiredRedirect': 'https://b.example/'
        """
            .formatted(noReferrer, noIndex));
    site.add("plain", "");
    site.add("moved", "'redirectStatus': 301, 'extraPath': 'append'");
    site.add("limited", "'maxVisits': 9");
    site.add("old", PAST);
    site.add("over", PAST + ", 'expiredUrl': 'https://b.example/'");
    site.add("locked", "'password': 'a'");
    String policy = noReferrer ? "no-referrer" : "";
    String robots = noIndex ? "noindex" : "";

    try (FrameClient http2 = FrameClient.connect(site.server.address())) {
      for (String path :
          List.of("/plain", "/plain/", "/moved/a", "/limited", "/old", "/over", "/none", "/")) {
        Response response = site.get(path);
        assertThat(response.status()).as(path).isIn(301, 302);
        assertThat(response.one("Cache-Control")).as(path).isEqualTo("no-store");
        assertThat(response.one("Referrer-Policy")).as(path).isEqualTo(policy);
        assertThat(response.one("X-Robots-Tag")).as(path).isEqualTo(robots);
        FrameClient.Answer answer = http2.answer(http2.request("GET", path));
        assertThat(answer.field("referrer-policy")).as(path).isEqualTo(policy);
        assertThat(answer.field("x-robots-tag")).as(path).isEqualTo(robots);
      }
    }
    Response onward = site.submit("/locked", "password=a", HTML);
    assertThat(onward.one("Referrer-Policy")).isEqualTo(noReferrer ? policy : "same-origin");
    assertThat(onward.one("X-Robots-Tag")).isEqualTo(robots);
    assertThat(site.get("/locked", HTML).one("Referrer-Policy")).isEqualTo("same-origin");
  }

  @Test
  void theRequestedDomainDecides() throws IOException {
    site.call("POST", "domains", "'name': 'b.test', 'useDefaultLinks': true, 'noIndex': true");
    site.add("borrowed", "");
    site.add("own", "'domain': 'b.test'");

    for (String path : List.of("/borrowed", "/own")) {
      Response response = site.server.exchange("GET " + path + " HTTP/1.1\r\nHost: b.test\r\n\r\n");
      assertThat(response.one("X-Robots-Tag")).as(path).isEqualTo("noindex");
    }
    assertThat(site.get("/borrowed").all("X-Robots-Tag")).isEmpty();
  }
}
