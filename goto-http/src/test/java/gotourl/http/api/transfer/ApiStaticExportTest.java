package gotourl.http.api.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.link.LinkStore;
import gotourl.support.ForwardingStore;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the static export formats, with which another web server can serve the links without Goto.
 */
class ApiStaticExportTest {

  private static final String EXPORT = "/-/api/v1/export?form=";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server =
      new TestServer(
          TestServer.Setup.USUAL.redirect(307).around(ApiStaticExportTest::withReportedSize),
          secrets);
  private ApiClient admin;

  /**
   * The number of links that the store pretends to have. If it is 0, the store reports its real
   * size.
   */
  private static volatile long reportedSize;

  private static LinkStore withReportedSize(LinkStore store) {
    return new ForwardingStore(store) {
      @Override
      public long size() {
        return reportedSize == 0 ? super.size() : reportedSize;
      }
    };
  }

  @BeforeEach
  void open() throws IOException {
    reportedSize = 0;
    admin = new ApiClient(server, secrets.of(Scope.ADMIN));
    server.link("a", "https://example.com/a");
    server.link("old", "javascript:alert(1)");
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void eachFormatHasItsContentTypeFileNameAndTheServersRedirectStatus() throws IOException {
    holds("nginx-map", "text/plain", "goto-links.conf", " 307https://example.com/a\";\n");
    holds("netlify", "text/plain", "_redirects", "\n/a https://example.com/a 302\n");
    holds("parquet", "application/vnd.apache.parquet", "links.parquet", "PAR1");
    holds("html-dir", "application/zip", "goto-pages.zip", "PK");
  }

  private void holds(String form, String type, String name, String content) throws IOException {
    Reply told = admin.get(EXPORT + form);
    assertThat(told.status()).isEqualTo(200);
    assertThat(told.header("Content-Type")).isEqualTo(type);
    assertThat(told.header("Content-Disposition"))
        .isEqualTo("attachment; filename=\"" + name + "\"");
    assertThat(told.response().body()).contains(content);
  }

  @Test
  void privateLinksAreOnlyInTheReport() throws IOException {
    admin.patch(ApiClient.LINKS + "/a", "{\"extraPath\": \"append\"}");
    admin.post(
        """
        {"shortCode": "a/hidden", "longUrl": "https://hidden.example/", "private": true, "aliases": ["hidden-alias"]}
        """);
    String domain = "{\"name\": \"team.example\", \"private\": true}";
    admin.send("POST", "/-/api/v1/domains", domain, "Content-Type: application/json");
    admin.post(
        """
        {"shortCode": "hidden", "longUrl": "https://hidden.example/", "domain": "team.example"}
        """);

    for (String form : new String[] {"nginx-map", "netlify", "html-dir"}) {
      Reply export = admin.get(EXPORT + form);
      assertThat(export.status()).isEqualTo(200);
      assertThat(export.response().body()).as(form).doesNotContain("hidden");
      assertThat(admin.get(export.header("Location") + "/report").response().body().lines())
          .filteredOn(line -> line.contains("is omitted: it is private"))
          .hasSize(3);
    }
  }

  @Test
  void theJobReportListsOmittedLinks() throws IOException {
    Reply told = admin.get(EXPORT + "nginx-map");
    Reply report = admin.get(told.header("Location") + "/report");

    assertThat(report.response().body())
        .isEqualTo("{\"words\":\"code \\\"old\\\" is omitted: its destination is not allowed\"}\n");
  }

  @Test
  void aPreviousCodeHasTheTargetOfItsLink() throws IOException {
    admin.patch(ApiClient.LINKS + "/a", "{\"shortCode\":\"b\"}");
    admin.patch(ApiClient.LINKS + "/b", "{\"longUrl\":\"https://example.com/b\"}");
    assertThat(admin.get(EXPORT + "netlify").response().body())
        .contains("\n/a https://example.com/b 302\n", "\n/b https://example.com/b 302\n");
  }

  @Test
  void anOversizedZipIsRefusedUpFront() throws IOException {
    reportedSize = 262_145;
    Reply told = admin.get(EXPORT + "html-dir");

    assertThat(told.status()).isEqualTo(400);
    assertThat(told.errors())
        .singleElement()
        .asString()
        .startsWith("form: cannot be used: a ZIP archive is limited to");
  }
}
