package gotourl.http.redirect;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.Listener;
import gotourl.http.fixture.Handoff;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestCertificate;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Listening;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.Domains;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.PasswordHash;
import gotourl.link.ShortUrls;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.url.BaseUrl;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests single-label host names, such as {@code go}, on a server whose main host uses HTTPS. */
class SingleLabelHostTest {

  private static final BaseUrl BASE = BaseUrl.parse("https://go.corp.example:8443");

  @Test
  void theShortNameRedirectsToTheMainHost() throws IOException {
    try (TestServer server = server(TestCertificate.LOCALHOST)) {
      assertThat(get(server, "/docs").one("Location"))
          .isEqualTo("https://go.corp.example:8443/docs");

      ShortUrls urls = new ShortUrls(BASE, server.store().domains());
      assertThat(urls.find("http://go/docs")).contains(server.key("docs"));
    }
  }

  @Test
  void aDomainWithoutACertificateServesLinksOverPlainHttp() throws IOException {
    try (TestServer server = server(TestCertificate.LOCALHOST)) {
      LinkKey docs = addDomain(server);
      PasswordHash password =
          new PasswordHash("pbkdf2-sha256$1$" + "a".repeat(22) + '$' + "b".repeat(43));
      LinkSettings locked = LinkSettings.NONE.withPassword(Optional.of(password));
      server
          .store()
          .add(
              docs.withCode("locked"),
              new LinkContent("http://hr/", locked, LinkMetadata.EMPTY, 0));

      ShortUrls urls = new ShortUrls(BASE, server.store().domains());
      assertThat(urls.shortUrl(docs)).isEqualTo("http://go/docs");
      assertThat(urls.find("http://go/docs")).contains(docs);
      Response link = get(server, "/docs");
      assertThat(link.one("Location")).isEqualTo("http://wiki/");
      assertThat(link.all("Strict-Transport-Security")).isEmpty();
      assertThat(get(server, "/-/search?q=docs").one("Location")).isEqualTo("http://go/docs");
      assertThat(get(server, "/-/goto.css").status()).isEqualTo(200);
      assertThat(get(server, "/-/").one("Location")).isEqualTo("https://go.corp.example:8443/-/");
      assertThat(get(server, "/locked").body()).contains("no TLS certificate");
      assertThat(get(server, "/docs", "Authorization: Basic eDp5").status()).isEqualTo(403);
    }
  }

  @Test
  void theButtonOfALimitedLinkWorksOverPlainHttp() throws IOException {
    try (TestServer server = server(TestCertificate.LOCALHOST)) {
      LinkSettings once = LinkSettings.NONE.withMaxVisits(1).withConfirmsVisit(true);
      server
          .store()
          .add(
              addDomain(server).withCode("once"),
              LinkContent.to("http://wiki/").withSettings(once));
      String press =
          TestServer.post("/once", "application/x-www-form-urlencoded", "", "Accept: text/html");

      assertThat(server.exchange(press.replace("Host: h", "Host: go")).one("Refresh"))
          .isEqualTo("0;url=http://wiki/");
    }
  }

  @Test
  void aPrivateLinkOnPlainHttpSignsItsVisitorInOnTheMainHost() throws IOException {
    try (TestServer server = new TestServer(setup(TestCertificate.LOCALHOST), new KnownSecrets())) {
      LinkKey plans = addDomain(server).withCode("plans");
      server
          .store()
          .add(
              plans,
              LinkContent.to("http://wiki/").withSettings(LinkSettings.NONE.withPrivate(true)));

      Response prompt = get(server, "/plans", "Accept: text/html");
      assertThat(prompt.status()).isEqualTo(401);
      assertThat(prompt.body()).contains("href=\"http://go/-/visit/start\"");
      assertThat(get(server, "/-/visit.js").status()).isEqualTo(200);
      Response start = get(server, "/-/visit/start");
      assertThat(start.one("Location"))
          .startsWith("https://go.corp.example:8443/-/#/visit?domain=go&");
      assertThat(start.one("Set-Cookie")).doesNotContain("Secure");
      assertThat(new Handoff(server, "go", start).finish("wrong").body())
          .contains("token has expired");
    }
  }

  @Test
  void aDomainThatTheCertificateListsRedirectsToHttps() throws IOException {
    try (TestServer server =
        server(TestCertificate.of(TestCertificate.usual().addSanDnsName("go")))) {
      addDomain(server);

      assertThat(get(server, "/docs").one("Location")).isEqualTo("https://go:8443/docs");
    }
  }

  /** Adds the domain {@code go}, and returns the key of a link in it. */
  private static LinkKey addDomain(TestServer server) {
    Domains.Saved saved =
        (Domains.Saved)
            server
                .store()
                .domains()
                .create("go", false, Fallbacks.NONE)
                .toCompletableFuture()
                .join();
    LinkKey key = LinkKey.ofStored(saved.domain().domain(), "docs");
    server.store().add(key, "http://wiki/");
    return key;
  }

  private static Response get(TestServer server, String path, String... fields) throws IOException {
    return server.exchange(TestServer.request("GET", path, fields).replace("Host: h", "Host: go"));
  }

  private static TestServer server(TestCertificate certificate) {
    return new TestServer(setup(certificate));
  }

  private static Setup setup(TestCertificate certificate) {
    Listener listener =
        new Listener(
            Listener.Kind.TO_HTTPS, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return Setup.USUAL.listening(new Listening(List.of(listener), certificate.files(), 600, BASE));
  }
}
