package gotourl.http.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what API keys and members can learn and change through the routes of goto apply. */
class ApplyAccessTest {

  private static final String PLAN = "apply-plan?tag=git";
  private static final String APPLY = "apply?tag=git";
  private static final String OVERWRITE = "&overwrite=true";
  private static final String ALL_SCOPES = "'scopes': ['read', 'create', 'write']";
  private static final String RIGHT = ", 'password': 'right'";
  private static final String WRONG = ", 'password': 'wrong'";

  private final TestAccounts accounts = new TestAccounts();
  private final Caller admin = accounts.admin();

  ApplyAccessTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  @Test
  void aReadOnlyKeyPlansButCannotSave() throws IOException {
    create("docs", "");
    String before = links();
    Caller reader = key("'scopes': ['read'], 'tags': ['git']");
    String[] rows = {update("docs", ", 'title': 'New'"), creation("jobs", ""), "{'link': 'docs'}"};

    assertThat(reader.postRows(PLAN, rows).rows())
        .hasSize(3)
        .allSatisfy(row ->
            assertThat(row)
                .containsEntry("status", 200L)
                .containsEntry("validated", false)
                .containsKey("changes"));
    assertThat(reader.postRows(APPLY, rows).status()).isEqualTo(403);
    assertThat(links()).isEqualTo(before);
  }

  @Test
  void aReadOnlyKeyFindsConflicts() throws IOException {
    create("docs", "");
    admin.patch("links/docs", "{'title': 'Edited'}");

    assertThat(send(key("'scopes': ['read']"), PLAN, update("docs", ", 'title': 'New'")))
        .containsKey("conflicts");
  }

  @ParameterizedTest
  @ValueSource(strings = {PLAN, PLAN + OVERWRITE})
  void aReadOnlyKeyCannotConfirmAPassword(String path) throws IOException {
    create("docs", RIGHT);
    Caller reader = key("'scopes': ['read']");

    assertThat(send(admin, path, update("docs", RIGHT))).doesNotContainKey("changes");
    assertThat(send(admin, path, update("docs", WRONG))).containsKey("changes");
    assertIgnoresPassword(reader, path);
    // The link's base still has the hash of the file's password.
    admin.patch("links/docs", "{'password': null}");
    assertIgnoresPassword(reader, path);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLAN, APPLY, APPLY + OVERWRITE})
  void aMemberCannotConfirmThePasswordOfAColleaguesLink(String path) throws IOException {
    create("docs", RIGHT);
    String before = links();

    assertIgnoresPassword(accounts.join(TestAccounts.ADA, "member"), path);
    assertThat(links()).isEqualTo(before);
  }

  private static void assertIgnoresPassword(Caller caller, String path) throws IOException {
    assertThat(send(caller, path, update("docs", RIGHT)))
        .containsEntry("passwordCompared", false)
        .isEqualTo(send(caller, path, update("docs", WRONG)));
  }

  @ParameterizedTest
  @ValueSource(strings = {PLAN, APPLY})
  void aKeyWithoutTheReadScopeGetsNothing(String path) throws IOException {
    create("docs", "");
    String before = links();

    Reply reply =
        key("'scopes': ['create', 'write']").postRows(path, "{'link': 'docs'}", creation("a", ""));

    assertThat(reply.status()).isEqualTo(404);
    assertThat(links()).isEqualTo(before);
  }

  @Test
  void aKeyWithoutTheCreateScopeOnlyChangesLinks() throws IOException {
    create("docs", "");
    Caller writer = key("'scopes': ['read', 'write']");

    assertThat(writer.postRows(APPLY, update("docs", ", 'title': 'A'"), creation("a", "")).rows())
        .extracting(row -> row.get("status"))
        .containsExactly(200L, 403L);
    assertThat(admin.get("links/a").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"'tags': ['other']", "'domains': ['go.example']"})
  void aLimitedKeyCannotTellAHiddenLinkFromAMissingOne(String limit) throws IOException {
    admin.post("domains", "{'name': 'go.example'}");
    assertHidesLink(key(ALL_SCOPES + ", " + limit));
  }

  @Test
  void aRestrictedMemberCannotTellAHiddenLinkFromAMissingOne() throws IOException {
    accounts.server().showMembersOnlyOwnLinks();
    assertHidesLink(accounts.join(TestAccounts.ADA, "member"));
  }

  private void assertHidesLink(Caller caller) throws IOException {
    create("docs", ", 'aliases': ['manual'], 'externalId': 'id'");
    String before = links();
    for (String path : List.of(PLAN + OVERWRITE, APPLY + OVERWRITE)) {
      assertThat(caller.postRows(path, changesOf("docs")).rows())
          .allSatisfy(row -> assertThat(row).containsEntry("status", 412L))
          .isEqualTo(caller.postRows(path, changesOf("missing")).rows());
    }
    assertThat(links()).isEqualTo(before);
  }

  @Test
  void aMemberCannotChangeAColleaguesLink() throws IOException {
    create("docs", ", 'aliases': ['manual'], 'externalId': 'id'");
    String before = links();
    Caller member = accounts.join(TestAccounts.ADA, "member");

    assertThat(member.postRows(APPLY + OVERWRITE, changesOf("docs")).rows())
        .extracting(row -> row.get("status"))
        .containsExactly(403L, 403L, 403L, 403L);
    assertThat(links()).isEqualTo(before);
  }

  @Test
  void aLimitedKeyCannotCreateOrMoveLinksOutsideItsLimit() throws IOException {
    admin.post("domains", "{'name': 'go.example'}");
    create("docs", "");
    String before = links();
    String elsewhere = ", 'domain': 'go.example'";
    Caller byDomain = key(ALL_SCOPES + ", 'domains': ['DEFAULT']");
    Caller byTag = key(ALL_SCOPES + ", 'tags': ['other']");

    for (String path : List.of(PLAN, APPLY)) {
      assertThat(send(byDomain, path, creation("a", elsewhere))).containsEntry("status", 422L);
      assertThat(send(byDomain, path, update("docs", elsewhere))).containsEntry("status", 422L);
      assertThat(send(byTag, path, creation("a", ""))).containsEntry("status", 422L);
    }
    assertThat(links()).isEqualTo(before);
  }

  @Test
  void aLimitedKeyCannotTakeTheCodesOfAHiddenLink() throws IOException {
    create("docs", "");
    admin.post(
        "links",
        "{'shortCode': 'staff', 'aliases': ['team'], 'longUrl': 'https://hidden.example/'}");
    String before = links();
    Caller limited = key(ALL_SCOPES + ", 'tags': ['git']");

    for (String path : List.of(PLAN + OVERWRITE, APPLY + OVERWRITE)) {
      Reply reply =
          limited.postRows(
              path,
              creation("staff", ""),
              creation("team", ""),
              update("docs", ", 'aliases': ['team']"),
              "{'link': 'docs', 'entry': " + entry("staff", "") + "}");
      assertThat(reply.rows()).hasSize(4).allSatisfy(row -> assertThat(row).containsKey("problem"));
      assertThat(reply.response().body()).doesNotContain("hidden.example");
      assertThat(send(limited, path, "{'link': 'docs', 'releaseCodes': ['staff', 'team']}"))
          .doesNotContainKey("changes");
    }
    assertThat(links()).isEqualTo(before);
  }

  /** Returns one row of each kind that changes an existing link. */
  private static String[] changesOf(String code) {
    return new String[] {
      update(code, ", 'title': 'New'"),
      "{'link': '%s'}".formatted(code),
      "{'link': '%s', 'releaseCodes': ['manual']}".formatted(code),
      "{'link': '%s', 'releaseExternalId': 'id'}".formatted(code)
    };
  }

  private static String entry(String code, String moreFields) {
    return "{'shortCode': '%s', 'longUrl': 'https://example.org/'%s}".formatted(code, moreFields);
  }

  private static String creation(String code, String moreFields) {
    return "{'entry': %s}".formatted(entry(code, moreFields));
  }

  private static String update(String code, String moreFields) {
    return "{'link': '%s', 'entry': %s}".formatted(code, entry(code, moreFields));
  }

  private void create(String code, String moreFields) throws IOException {
    assertThat(send(admin, APPLY, creation(code, moreFields))).containsEntry("status", 201L);
  }

  private static Map<String, @Nullable Object> send(Caller caller, String path, String row)
      throws IOException {
    return caller.postRows(path, row).rows().getFirst();
  }

  private Caller key(String fields) throws IOException {
    String name = Integer.toHexString(fields.hashCode());
    return accounts.withKey(admin.post("secrets", "{'name': 'k%s', %s}".formatted(name, fields)));
  }

  private String links() throws IOException {
    Reply page = admin.get("links?state=active,binned");
    assertThat(page.status()).isEqualTo(200);
    return page.response().body();
  }
}
