package gotourl.http.api.transfer;

import static gotourl.http.fixture.ApiClient.LINKS;
import static gotourl.http.fixture.ApiClient.ROWS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the operations that copy or change whole links preserve the fields {@code extraPath}
 * and {@code template}.
 */
class PathFieldsTransferTest {

  private static final String API = "/-/api/v1/";
  private static final String JIRA = LINKS + "/jira";
  private static final String TEMPLATE = "https://jira.example/browse/{1}?a=b,c";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient api = new ApiClient(server, secrets.of(Scope.ADMIN));

  PathFieldsTransferTest() throws IOException {}

  @BeforeEach
  void addLink() throws IOException {
    String link =
        """
        {"shortCode": "jira", "longUrl": "https://a.example/", "extraPath": "append", "template": "%s"}
        """
            .formatted(TEMPLATE);
    assertThat(api.post(link).status()).isEqualTo(201);
  }

  @AfterEach
  void close() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"goto", "csv"})
  void anExportRecreatesBothFields(String format) throws IOException {
    String export = api.get(API + "export?form=" + format).response().body();
    assertThat(api.delete(JIRA + "?purge=true").status()).isEqualTo(204);

    importFile(export, "keep");

    assertBothFields();
  }

  @Test
  void anExportInGotosFormatRestoresBothFields() throws IOException {
    String export = api.get(API + "export").response().body();
    clearInBulk();

    importFile(export, "replace");

    assertBothFields();
  }

  private void importFile(String export, String onConflict) throws IOException {
    assertThat(
            api.send(
                    "POST",
                    API + "import?onConflict=" + onConflict,
                    export,
                    "Content-Type: application/octet-stream")
                .status())
        .isEqualTo(200);
  }

  @Test
  void anEarlierVersionRestoresBothFields() throws IOException {
    clearInBulk();

    assertThat(api.send("POST", JIRA + "/history/1/restore", "").status()).isEqualTo(200);

    assertBothFields();
  }

  private void clearInBulk() throws IOException {
    String row = "{\"shortCode\": \"jira\", \"extraPath\": null, \"template\": null}\n";
    api.send("POST", API + "changes", row, "Content-Type: " + ROWS);
    assertThat(api.get(JIRA).json())
        .containsEntry("extraPath", "none")
        .containsEntry("template", null);
  }

  private void assertBothFields() throws IOException {
    assertThat(api.get(JIRA).json())
        .containsEntry("extraPath", "append")
        .containsEntry("template", TEMPLATE);
  }
}
