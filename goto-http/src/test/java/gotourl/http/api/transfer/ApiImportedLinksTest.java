package gotourl.http.api.transfer;

import static gotourl.http.fixture.ApiClient.LINKS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the list filter {@code job}. */
public class ApiImportedLinksTest {

  private static final String ROWS =
      """
      code,url
      same,https://example.org/same
      changed,https://example.org/after
      new,https://example.org/new
      """;

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));

  protected ApiImportedLinksTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void theListHasTheLinksThatAnImportHasCreatedOrChanged() throws IOException {
    server.link("same", "https://example.org/same");
    server.link("changed", "https://example.org/before");
    String list = load("onConflict=replace");
    server.link("later", "https://example.org/later");
    admin.patch(LINKS + "/new", "{\"shortCode\":\"renamed\"}");

    assertThat(admin.get(list).list("links"))
        .map(link -> link.get("shortCode"))
        .containsExactlyInAnyOrder("changed", "renamed");
  }

  @Test
  void aHiddenJobAndADryRunAreRefusedLikeAMissingJob() throws IOException {
    ApiClient reader = new ApiClient(server, secrets.of(Scope.READ));
    var missing = admin.get(LINKS + "?job=999999");

    assertThat(missing.status()).isEqualTo(400);
    assertThat(admin.get(load("dryRun=true")).errors()).isEqualTo(missing.errors());
    assertThat(reader.get(load("dryRun=false")).errors()).isEqualTo(missing.errors());
  }

  /** Imports the rows, and returns the path of the list of their links. */
  private String load(String query) throws IOException {
    var job =
        admin.send(
            "POST", "/-/api/v1/import?" + query, ROWS, "Content-Type: application/octet-stream");
    return LINKS + "?job=" + requireNonNull(job.field("id"));
  }
}
