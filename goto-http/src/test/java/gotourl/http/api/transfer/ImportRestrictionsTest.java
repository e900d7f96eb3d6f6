package gotourl.http.api.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.Eventually;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that an import, an undo or the restore of an earlier version never removes a link's
 * restrictions without a warning.
 */
class ImportRestrictionsTest {

  private static final String API = "/-/api/v1/";
  private static final String PLANS = "links/plans";
  private static final String KEEP = "onConflict=keep";
  private static final String REPLACE = "onConflict=replace";
  private static final String WHOLE_ROW =
      "{\"shortCode\":\"plans\",\"longUrl\":\"https://example.org/\"}\n";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));

  ImportRestrictionsTest() throws IOException {}

  @BeforeEach
  void createLink() throws IOException {
    admin.post("{\"longUrl\": \"https://example.org/\", \"shortCode\": \"plans\"}");
  }

  @AfterEach
  void close() {
    server.close();
  }

  private void edit(String path, String members) throws IOException {
    assertThat(admin.patch(API + path, "{" + members.replace('\'', '"') + "}").status())
        .isEqualTo(200);
  }

  private String download(String path) throws IOException {
    return admin.get(API + path).response().body();
  }

  private Reply startImport(String file, String query) throws IOException {
    return admin.send(
        "POST", API + "import?" + query, file, "Content-Type: application/octet-stream");
  }

  @Test
  void aCsvExportHasOneRowForALinkAndItsOtherCodes() throws IOException {
    edit(PLANS, "'aliases': ['next']");
    edit(PLANS, "'shortCode': 'roadmap'");
    edit("links/roadmap", "'longUrl': 'https://new.test/', 'private': true, 'maxVisits': 77");

    assertThat(download("export?form=csv").lines().skip(1))
        .singleElement(STRING)
        .startsWith("roadmap,")
        .contains(",https://new.test/,", ",77,", ",true,", ",next,", ",plans,");
  }

  @ParameterizedTest
  @CsvSource({"goto, 3", "csv, 2"}) // A CSV export omits the disabled alias.
  void anExportWithOtherCodesRestoresTheSameLinks(String format, int otherCodes)
      throws IOException {
    edit(PLANS, "'aliases': ['next', 'a/b/c/d/e/f']");
    edit(PLANS, "'shortCode': 'roadmap'");
    edit("links/next", "'enabled': false");
    edit(
        "links/roadmap",
        "'longUrl': 'https://new.test/', 'private': true, 'maxVisits': 7, 'extraPath': 'append'");
    String file = download("export?form=" + format);
    String before = download("export?form=csv");

    List<String> modes = List.of(KEEP, REPLACE, "onConflict=update");
    for (String mode : modes.subList(0, format.equals("csv") ? 2 : 3)) { // A sync refuses a sheet.
      assertThat(importWarnings(file, mode)).isEmpty();
      assertThat(download("export?form=csv")).as(mode).isEqualTo(before);
    }
    admin.delete(API + "links/roadmap?purge=true");
    assertThat(importWarnings(file, KEEP)).isEmpty();
    assertThat(download("export?form=csv").lines())
        .containsExactlyInAnyOrderElementsOf(before.lines().toList());
    assertThat(download("export").lines().filter(row -> row.contains("movedTo")))
        .hasSize(otherCodes)
        .noneMatch(row -> row.contains("private") || row.contains("maxVisits"));
  }

  @Test
  void aLinkThatIsImportedWithoutItsPasswordGetsItsPreviousCode() throws IOException {
    edit(PLANS, "'shortCode': 'roadmap', 'password': 'secret'");
    // The user accepts that the link loses its password.
    String file =
        download("export?form=csv").replaceFirst("(?m)^(roadmap,.*),,true,", "$1,,false,");
    admin.delete(API + "links/roadmap?purge=true");

    importWarnings(file, KEEP);

    assertThat(admin.get(API + PLANS).field("movedTo")).isEqualTo("roadmap");
  }

  /** Returns the warnings of an import, which must be the same as those of its dry run. */
  private List<String> importWarnings(String file, String query) throws IOException {
    List<String> predicted = warnings(startImport(file, query + "&dryRun=true"));
    assertThat(warnings(startImport(file, query))).isEqualTo(predicted);
    return predicted;
  }

  /** Waits for a job, and returns the code and the values of each warning. */
  private List<String> warnings(Reply job) throws IOException {
    String path = API + "jobs/" + job.field("id");
    Eventually.until("the job ends", () -> !"running".equals(admin.get(path).field("state")));
    assertThat(admin.get(path).field("state")).isEqualTo("done");
    return admin.get(path + "/report").rows().stream()
        .filter(row -> !row.containsKey("outcome") && !"ignored-columns".equals(row.get("code")))
        .map(row -> row.get("code") + " " + row.get("values"))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "export?form=csv | kept-value [plans, private, true, false]",
        PLANS + "| stays-private [plans]"
      })
  void anOlderFileFromGotoKeepsALinkPrivate(String source, String warning) throws IOException {
    String older = download(source);
    edit(PLANS, "'private': true");

    assertThat(importWarnings(older, REPLACE)).containsExactly(warning);
    assertThat(server.get("/plans").status()).isEqualTo(401);
  }

  @Test
  void anEditedExportOfTheCurrentVersionPublishesALink() throws IOException {
    edit(PLANS, "'private': true");
    String edited =
        download("export?form=csv").replace(",true,0,false,false,", ",false,0,false,false,");

    assertThat(importWarnings(edited, REPLACE)).containsExactly("more-public [plans, private]");
    assertThat(server.get("/plans").status()).isEqualTo(302);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'password': 'open sesame'            | password
          'enabled': false                     | disabled
          'validSince': '2990-01-01T00:00:00Z' | validSince
          'validUntil': '2020-01-01T00:00:00Z' | validUntil
          'maxVisits': 1                       | maxVisits
          """)
  void eachRestrictionIsReportedIfItIsLostOrNotImported(String member, String label)
      throws IOException {
    edit(PLANS, member);
    String restricted = download("export?sensitive=true");

    assertThat(importWarnings(WHOLE_ROW, REPLACE))
        .containsExactly("more-public [plans, " + label + "]");
    assertThat(importWarnings(restricted, "onConflict=keep"))
        .containsExactly("stays-public [plans, " + label + "]");
    assertThat(importWarnings(restricted, REPLACE)).isEmpty();
  }

  @Test
  void replacingALinkInTheTrashIsReported() throws IOException {
    admin.delete(API + PLANS);

    assertThat(importWarnings(WHOLE_ROW, REPLACE)).containsExactly("more-public [plans, trash]");
  }

  @Test
  void anAliasHasTheRestrictionsOfItsLink() throws IOException {
    edit(PLANS, "'aliases': ['p'], 'password': 'open sesame'");

    assertThat(importWarnings("code,url,hasPassword\np,https://example.org/,false\n", REPLACE))
        .containsExactly("more-public [plans, password]");
  }

  @ParameterizedTest
  @CsvSource({"keep, ''", "keep, other", "rename, ''", "rename, other", "fail, ''"})
  void aLinkThatIsPrivateOnlyInTheFileIsReported(String policy, String path) throws IOException {
    String file = "code,url,private\nplans,https://example.org/" + path + ",true\n";

    assertThat(importWarnings(file, "onConflict=" + policy))
        .containsExactly("stays-public [plans, private]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"keep", "replace"})
  void aPrivateRowThatRepeatsAPublicOneIsReported(String policy) throws IOException {
    String file = "code,url,private\nnew,https://example.org/,\nnew,https://example.org/,true\n";

    assertThat(importWarnings(file, "onConflict=" + policy))
        .containsExactly("stays-public [new, private]");
  }

  @Test
  void anAdditionalCodeOfAPrivateLinkIsNotPublishedSilently() throws IOException {
    edit(PLANS, "'private': true");

    assertThat(
            importWarnings("code,url,aliases\nplans,https://example.org/,p\n", "onConflict=keep"))
        .containsExactly("separate-link [p]", "more-public [p, private]");
  }

  @Test
  void aDomainThatIsPrivateOnlyInTheFileIsReported() throws IOException {
    admin.send(
        "POST",
        API + "domains",
        "{\"name\": \"team.example\", \"private\": true}",
        "Content-Type: application/json");
    edit("domains/DEFAULT", "'private': true");
    String newer = download("export");
    assertThat(importWarnings(newer, "onConflict=keep")).isEmpty();
    edit("domains/team.example", "'private': false");
    edit("domains/DEFAULT", "'private': false");

    assertThat(importWarnings(newer, "onConflict=keep"))
        .containsExactlyInAnyOrder(
            "domain-stays-public [DEFAULT]",
            "domain-stays-public [team.example]",
            "stays-public [plans, private]");
  }

  @Test
  void aShareThatWorksAgainIsReported() throws IOException {
    Reply share =
        admin.send(
            "POST", API + "shares", "{\"shortCode\": \"plans\"}", "Content-Type: application/json");
    String older = download("export");
    admin.delete(API + PLANS + "?release=true");

    assertThat(importWarnings(older, "onConflict=keep"))
        .containsExactly("shared-again [plans, " + share.field("id") + "]");
  }

  @Test
  void anUndoReportsTheRestrictionsThatItRemoves() throws IOException {
    Reply job = startImport("code,url,private\nplans,https://example.org/,true\n", REPLACE);
    String undo = API + "jobs/" + job.field("id") + "/undo";

    for (String query : List.of("?dryRun=true", "")) {
      assertThat(warnings(admin.send("POST", undo + query, "")))
          .containsExactly("more-public [plans, private]");
    }
    assertThat(server.get("/plans").status()).isEqualTo(302);
  }

  @Test
  void restoringAVersionReportsTheRestrictionsThatItRemoves() throws IOException {
    edit(PLANS, "'password': 'open sesame', 'maxVisits': 3, 'private': true");
    admin.send("DELETE", API + PLANS, "");

    Reply restored = admin.send("POST", API + PLANS + "/history/1/restore", "");

    assertThat(restored.json()).containsAllEntriesOf(Map.of("private", true, "hasPassword", true));
    assertThat(restored.header("Goto-Warning"))
        .startsWith("more-public=")
        .endsWith(": maxVisits\"");
  }
}
