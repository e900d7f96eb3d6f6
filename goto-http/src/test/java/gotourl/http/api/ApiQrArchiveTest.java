package gotourl.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import gotourl.qr.TestLogos;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.util.Base64;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the limits of {@code qr.zip}. The tests of {@code goto qr} read the archive. */
class ApiQrArchiveTest {

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(TestServer.Setup.USUAL, secrets);

  @AfterEach
  void close() {
    server.close();
  }

  private Reply post(String query, String body) throws IOException {
    return new ApiClient(server, secrets.of(Scope.READ))
        .send(
            "POST",
            "/-/api/v1/qr.zip" + query,
            body.replace('\'', '"'),
            "Content-Type: application/json");
  }

  /** Requests an archive of 1,000 links with a logo, and reads only the head of the response. */
  private RawClient startLargeArchive(Scope scope, String query) throws IOException {
    String links =
        IntStream.range(0, 1_000).mapToObj("{'shortCode':'c%d'}"::formatted).toList().toString();
    String logo = Base64.getEncoder().encodeToString(TestLogos.noise());
    RawClient client = server.connect();
    client.send(
        TestServer.post(
            "/-/api/v1/qr.zip" + query,
            "application/json",
            "{'links':%s,'logo':'%s'}".formatted(links, logo).replace('\'', '"'),
            "Authorization: Bearer " + secrets.of(scope)));
    assertThat(client.readHead().status()).isEqualTo(200);
    return client;
  }

  /** The SVG files soon fill the buffers of a client that does not read. PNG files draw longer. */
  @ParameterizedTest
  @ValueSource(strings = {"?format=svg", "?size=512"})
  void largeArchivesHoldUpNeitherReportsNorASmallArchive(String query) throws IOException {
    IntStream.range(0, 1_000).forEach(i -> server.link("c" + i, "https://example.org/"));
    try (RawClient _ = startLargeArchive(Scope.READ, query);
        RawClient _ = startLargeArchive(Scope.ADMIN, query)) {
      ApiClient reader = new ApiClient(server, secrets.of(Scope.READ));
      assertThat(reader.get("/-/api/v1/stats").status()).isEqualTo(200);
      assertThat(post("", "{'links':[{'shortCode':'c0'}]}").status()).isEqualTo(200);
    }
  }

  @Test
  void everyMissingLinkIsNamed() throws IOException {
    server.link("a", "https://example.org/");
    assertThat(
            post(
                    "",
                    "{'links':[{'shortCode':'a','domain':null},{'shortCode':'b'},{'shortCode':'a','domain':'x.example'}]}")
                .errors())
        .containsExactly(
            "links: has \"b\", which is not a short link",
            "links: has \"x.example/a\", which is not a short link");
  }

  @Test
  void theLimitIsAThousandLinksWithTheLongestCodes() throws IOException {
    String code = "x".repeat(255);
    server.link(code, "https://example.org/");
    String link = "{'shortCode':'" + code + "','domain':'DEFAULT'}";
    assertThat(post("", "{'links':" + Collections.nCopies(1_000, link) + "}").status())
        .isEqualTo(200);
    assertThat(post("", "{'links':" + Collections.nCopies(1_001, link) + "}").errors())
        .containsExactly("links: must have 1 to 1000 links");
  }

  @Test
  void anInvalidStyleOrLogoIsReportedBeforeTheArchiveBegins() throws IOException {
    String code = "x".repeat(255);
    server.link("a", "https://example.org/");
    server.link(code, "https://example.org/");
    String links = "{'links':[{'shortCode':'a'},{'shortCode':'" + code + "'}]";
    assertThat(post("?size=64", links + "}").errors())
        .singleElement()
        .asString()
        .startsWith("size: must be at least");
    assertThat(post("?format=gif", links + "}").errors())
        .containsExactly("format: must be png or svg");
    assertThat(post("", links + ",'logo':'?'}").errors())
        .containsExactly("logo: must be a PNG file in Base64");
    assertThat(post("", links + ",'logo':'AAAA'}").field("detail"))
        .asString()
        .contains("not a PNG file");
  }
}
