package gotourl.http.api;

import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.handler.ApiOptions;
import gotourl.support.KnownSecrets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which responses of the API are compressed. */
class CompressionTest {

  private static final String API = "/-/api/v1/";
  private static final String ENCODING = "Content-Encoding";

  private final KnownSecrets secrets = new KnownSecrets();

  @AutoClose
  private final TestServer server =
      new TestServer(
          Setup.USUAL
              .apis(new ApiOptions(true, false, Set.of()))
              .proxies("127.0.0.1")
              .signingIn("Remote-User", "Remote-Groups"),
          secrets);

  @AutoClose
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @BeforeEach
  void addLinks() {
    for (int i = 0; i < 20; i++) {
      server.link("c" + i, "https://example.org/" + "long/".repeat(250) + i);
    }
  }

  private String origin() {
    return "http://127.0.0.1:" + server.address().getPort();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(origin() + path))
        .header("Authorization", "Bearer " + secrets.of(Scope.ADMIN))
        .header("Accept-Encoding", "gzip, br");
  }

  private HttpResponse<byte[]> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  private static String decompressed(HttpResponse<byte[]> response) throws IOException {
    assertThat(response.headers().allValues(ENCODING)).containsExactly("gzip");
    assertThat(response.headers().allValues("Vary")).containsExactly("Accept-Encoding");
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(response.body()))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static void assertUncompressed(HttpResponse<byte[]> response) {
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().allValues(ENCODING)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "links, */*",
    "stats?from=2020-01-01&to=2020-06-01, */*",
    "clicks, text/csv",
    "export?form=csv, */*"
  })
  void aResponseIsCompressedOnlyIfTheClientAcceptsGzip(String path, String type) throws Exception {
    HttpRequest.Builder request = request(API + path).header("Accept", type);
    String text = decompressed(send(request));
    HttpResponse<byte[]> plain = send(request.setHeader("Accept-Encoding", "br, gzip;q=0"));
    assertUncompressed(plain);
    assertThat(plain.headers().allValues("Vary")).containsExactly("Accept-Encoding");
    assertThat(new String(plain.body(), UTF_8)).isEqualTo(text);
  }

  @Test
  void theOtherTextDownloadsAreCompressed() throws Exception {
    HttpResponse<byte[]> export = send(request(API + "export?sensitive=false"));
    assertThat(decompressed(export)).contains("c19");
    String job = export.headers().firstValue("Location").orElseThrow();
    assertThat(decompressed(send(request(job + "/report")))).isEmpty();
    assertThat(decompressed(send(request(API + "clicks/job?format=csv")))).contains("complete");
    HttpRequest.Builder selection =
        request(API + "links.csv")
            .header("Content-Type", "application/json")
            .POST(ofString("{\"links\": [{\"shortCode\": \"c7\"}]}"));
    assertThat(decompressed(send(selection))).contains("c7");
  }

  @Test
  void aTinyBodyIsNotCompressed() throws Exception {
    HttpResponse<byte[]> tags = send(request(API + "tags"));
    assertUncompressed(tags);
    assertThat(tags.headers().allValues("Vary")).containsExactly("Accept-Encoding");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "links/c1",
        "export?sensitive=true",
        "export?form=parquet",
        "export?form=html-dir"
      })
  void otherRoutesSensitiveExportsAndBinaryFilesAreNotCompressed(String path) throws Exception {
    assertUncompressed(send(request(API + path)));
  }

  @Test
  void anErrorIsNotCompressed() throws Exception {
    StringBuilder query = new StringBuilder("links?limit=0");
    for (int i = 0; i < 30; i++) {
      query.append("&unknown").append(i).append("=1");
    }
    HttpResponse<byte[]> error = send(request(API + query));
    assertThat(error.statusCode()).isEqualTo(400);
    assertThat(error.body()).hasSizeGreaterThan(1024);
    assertThat(error.headers().allValues(ENCODING)).isEmpty();
  }

  @Test
  void theCompatibilityApisAreNotCompressed() throws Exception {
    HttpResponse<byte[]> list =
        send(request("/rest/v3/short-urls").header("X-Api-Key", secrets.of(Scope.ADMIN)));
    assertUncompressed(list);
    assertThat(new String(list.body(), UTF_8)).contains("c19");
  }

  @ParameterizedTest
  @CsvSource({
    "true,  Sec-Fetch-Site: same-origin; Cookie: a=b",
    "true,  Sec-Fetch-Site: none; Cookie: a=b",
    "false, Sec-Fetch-Site: same-site",
    "false, Sec-Fetch-Site: cross-site; Referer: OURS/-/",
    "true,  Referer: OURS/-/; Cookie: a=b",
    "false, Referer: OURS.other.example/",
    "false, Referer: https://other.example/OURS/",
    "false, Origin: https://other.example",
    "false, Cookie: a=b",
    "false, Remote-User: ada"
  })
  void aRequestThatMayBeCrossSiteIsNotCompressed(boolean isCompressed, String headers)
      throws Exception {
    HttpRequest.Builder request = request(API + "links");
    for (String header : headers.replace("OURS", origin()).split("; ", -1)) {
      request.headers(header.split(": ", 2));
    }
    HttpResponse<byte[]> response = send(request);
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue(ENCODING).isPresent()).isEqualTo(isCompressed);
  }
}
