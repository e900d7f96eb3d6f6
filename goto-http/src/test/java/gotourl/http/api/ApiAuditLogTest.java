package gotourl.http.api;

import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestAccounts.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.CredentialStore;
import gotourl.audit.AuditChange;
import gotourl.audit.AuditEvent;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditParty;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestServer;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.support.LogLines;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ApiAuditLogTest {

  private final TestAccounts accounts = new TestAccounts();
  private final Caller admin = accounts.admin();

  ApiAuditLogTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  private String body(String query) throws IOException {
    return admin.get(query.isEmpty() ? "audit-log" : "audit-log?" + query).response().body();
  }

  private List<AuditEvent> events(String query) throws IOException {
    Map<?, ?> page = (Map<?, ?>) Objects.requireNonNull(JsonReader.read(body(query)));
    return JsonTree.objects(page.get("events")).stream().map(AuditEvent::parse).toList();
  }

  /** Returns the action, actor, target and details of each event, oldest first. */
  private List<String> story(String query) throws IOException {
    return events(query).reversed().stream()
        .map(event ->
            String.join(
                " ",
                event.action(),
                name(event.actor()),
                name(event.target()),
                event.details().toString()))
        .toList();
  }

  private static String name(@Nullable AuditParty party) {
    return party == null ? "-" : party.type() + ":" + party.name();
  }

  @Test
  void aUsersLifecycleIsRecordedWithoutSecrets() throws IOException {
    var invited = accounts.invite(ADA, "editor");
    String user = TestAccounts.path(invited);
    var accepted = accounts.accept(invited, PASSWORD);
    Caller ada = accounts.withSession(accepted);
    var key = ada.createKey("read");
    ada.delete("account/keys/" + key.field("id"));
    admin.delete(user + "/keys/" + ada.createKey("read").field("id"));
    String change =
        "{'currentPassword': '%s', 'newPassword': 'another passphrase'}".formatted(PASSWORD);
    accounts.withSession(ada.post("account/password", change)).delete("session");
    var reset = admin.post(user + "/invitation", "");
    admin.patch(user, "{'name': 'Countess'}");
    admin.delete(user);

    assertThat(story(""))
        .containsExactly(
            "user.invited key:admin user:Ada {}",
            "session.started user:Ada - {method=invitation}",
            "key.created user:Ada user:Ada {}",
            "key.revoked user:Ada user:Ada {}",
            "key.created user:Ada user:Ada {}",
            "key.revoked key:admin user:Ada {}",
            "user.password-changed user:Ada user:Ada {}",
            "session.ended user:Ada - {}",
            "user.link-created key:admin user:Ada {}",
            "user.updated key:admin user:Countess {}",
            "user.deleted key:admin user:Countess {}");
    assertThat(events("")).allMatch(event -> event.ip().equals("127.0.0.1"));
    assertThat(events("action=key.created").getFirst().text()).contains("\"name\":\"laptop\"");
    assertThat(body(""))
        .doesNotContain(PASSWORD, "another passphrase", "argon2", "goto_")
        .doesNotContain(TestAccounts.invitation(invited), TestAccounts.invitation(reset))
        .doesNotContain(TestAccounts.sessionToken(accepted));
  }

  @Test
  void aProxyUserIsRecordedWhenTheyAreCreatedOrChangedButNotForEachRequest() throws IOException {
    accounts.throughProxy("ada", "").get("session");
    accounts.throughProxy("ada", "").get("session");
    accounts.throughProxy("ada", "sales").get("session");

    assertThat(story("action=user"))
        .containsExactly(
            "user.created server: user:ada {source=proxy}",
            "user.updated server: user:ada {source=proxy}");
  }

  @Test
  void aHandoverIsRecorded() throws IOException {
    admin.post("links", "{'longUrl': 'https://example.org/', 'owner': 'group:a'}");
    admin.post("owners/handover", "{'from': 'group:a', 'to': 'group:b'}");

    assertThat(story("action=user.links-handed-over"))
        .singleElement()
        .asString()
        .endsWith("{changed=1, from=group:a, to=group:b}");
  }

  @Test
  void aHandoverNamesADeletedUserAndOneWhoIsGivenByEmail() throws IOException {
    var ada = accounts.invite(ADA, "editor");
    admin.post("users", "{'name': 'Bob', 'email': 'bob@example.org', 'role': 'editor'}");
    admin.delete(TestAccounts.path(ada));
    admin.post(
        "owners/handover", "{'from': '%s', 'to': 'bob@example.org'}".formatted(ada.field("id")));

    assertThat(story("action=user.links-handed-over"))
        .singleElement()
        .asString()
        .contains("fromName=Ada", "toName=Bob");
  }

  @Test
  void anUpdateListsOnlyWhatHasChanged() throws IOException {
    String user = TestAccounts.path(accounts.invite(ADA, "editor"));
    admin.patch(user, "{'name': 'Ada', 'role': 'admin'}");
    admin.patch(user, "{'role': 'admin'}");
    admin.patch(user, "{'role': 'emperor'}");
    admin.patch("users/99", "{'role': 'admin'}");

    assertThat(events("action=user.updated"))
        .extracting(AuditEvent::changes)
        .containsExactly(List.of(new AuditChange("role", "editor", "admin")));
  }

  @Test
  void aChangeWithAnUnknownOutcomeIsMarkedAndARejectedOneIsNotRecorded() throws IOException {
    String user = TestAccounts.path(accounts.invite(ADA, "editor"));
    accounts.refuseWith(TestAccounts.DISK_FULL);
    admin.patch(user, "{'role': 'admin'}");
    accounts.refuseWith(new CredentialStore.Unsaved("timed out", Duration.ofSeconds(1), true));
    admin.patch(user, "{'role': 'admin'}");

    assertThat(story("action=user.updated"))
        .containsExactly("user.updated key:admin user:Ada {unconfirmed=true}");
  }

  @Test
  void keysDomainsAndSessionsAreRecorded() throws IOException {
    var key = admin.post("secrets", "{'name': 'deploy', 'scopes': ['read']}");
    String signIn = "{'secret': '%s'}".formatted(key.field("secret"));
    Caller browser = accounts.withSession(accounts.anonymous().post("session", signIn));
    admin.delete("sessions/" + browser.sessionId());
    admin.delete("secrets/" + key.field("number"));
    String token =
        String.valueOf(admin.post("sign-in-links", "").field("url")).replaceAll(".*=", "");
    accounts.anonymous().post("session", "{'token': '%s'}".formatted(token));
    admin.post("domains", "{'name': 'go.example'}");
    admin.patch("domains/go.example", "{'baseUrlRedirect': 'https://example.org/'}");
    admin.delete("domains/go.example");

    assertThat(story(""))
        .containsExactly(
            "key.created key:admin key:deploy {}",
            "session.started key:deploy - {method=key}",
            "session.revoked key:admin key:deploy {browser=, system=}",
            "key.revoked key:admin key:deploy {}",
            "session.link-created key:admin - {}",
            "session.started key:admin - {method=link}",
            "domain.created key:admin domain:go.example {}",
            "domain.updated key:admin domain:go.example {}",
            "domain.deleted key:admin domain:go.example {}");
    assertThat(events("action=domain.updated").getFirst().changes())
        .containsExactly(new AuditChange("baseUrlRedirect", null, "https://example.org/"));
    assertThat(body("")).doesNotContain("goto_", token);
  }

  @Test
  void aFailedSignInNamesAKnownAccountButNeverTheTypedText() throws IOException {
    accounts.invite(ADA, "editor");
    accounts.signIn(ADA, "wrong horse");
    accounts.signIn("hunter2@example.org", "wrong horse");
    accounts.anonymous().post("session", "{'secret': 'hunter2'}");

    assertThat(story("action=session"))
        .containsExactly(
            "session.failed anonymous: user:Ada {method=password}",
            "session.failed anonymous: - {method=password}",
            "session.failed anonymous: - {method=key}");
    assertThat(body("")).doesNotContain("hunter2", "wrong horse");
  }

  @Test
  void signingInAndOutAtTheAddPageIsRecorded() throws IOException {
    Object key = admin.post("secrets", "{'name': 'form', 'scopes': ['create']}").field("secret");
    submit("/add", "secret=hunter2&url=https://example.org/", "goto-80-trial=1");
    String cookie =
        submit("/add", "secret=" + key + "&url=https://example.org/", "goto-80-trial=1");
    submit("/-/sign-out", "", cookie.substring(0, cookie.indexOf(';')));

    assertThat(story("action=session"))
        .containsExactly(
            "session.failed anonymous: - {method=key}",
            "session.started key:form - {method=key}",
            "session.ended key:form - {}");
  }

  private String submit(String path, String form, String cookie) throws IOException {
    try (RawClient client = accounts.server().connect()) {
      client.send(
          TestServer.request(
                  "POST",
                  path,
                  "Origin: http://h",
                  "Accept: text/html",
                  "Cookie: " + cookie,
                  "Content-Type: application/x-www-form-urlencoded",
                  "Content-Length: " + form.length())
              + form);
      return client.readHead().one("Set-Cookie");
    }
  }

  @Test
  void filtersSelectByActorTargetAndTime() throws IOException {
    admin.post("domains", "{'name': 'go.example'}");
    accounts.advance(Duration.ofHours(1));
    accounts.join(ADA, "viewer");

    assertThat(story("actor=ada"))
        .isEqualTo(story("actor=2"))
        .singleElement()
        .asString()
        .startsWith("session.started");
    assertThat(story("target=2")).singleElement().asString().startsWith("user.invited");
    assertThat(story("target=GO.example"))
        .isEqualTo(story("until=2026-01-31T09:00:00Z"))
        .hasSize(1);
    assertThat(story("since=2026-01-31T09:00:00Z&actor=key")).isEqualTo(story("target=user"));
    for (String invalid : List.of("action=use", "since=yesterday", "cursor=1", "limit=201")) {
      assertThat(admin.get("audit-log?" + invalid).status()).as(invalid).isEqualTo(400);
    }
  }

  @Test
  void aFullDiskDoesNotLockAdminsOutAndTheGapIsVisible() throws IOException {
    Object key = admin.post("secrets", "{'name': 'spare', 'scopes': ['admin']}").field("secret");
    String signIn = "{'secret': '%s'}".formatted(key);
    accounts.server().auditEvents.setFull(true);
    try (LogLines log = LogLines.named(AuditLog.class.getName())) {
      Caller browser = accounts.withSession(accounts.anonymous().post("session", signIn));
      assertThat(browser.get("audit-log").field("warning"))
          .asString()
          .contains("No space left on device");
      assertThat(log.lines()).singleElement().asString().contains("session.started", "spare");
    }

    accounts.server().auditEvents.setFull(false);
    accounts.anonymous().post("session", signIn);
    assertThat(story("action=audit")).containsExactly("audit.interrupted server: - {count=1}");
    assertThat(body("")).contains("\"warning\":null");
  }
}
