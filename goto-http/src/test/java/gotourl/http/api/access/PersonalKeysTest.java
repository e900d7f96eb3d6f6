package gotourl.http.api.access;

import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestAccounts.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.api.ApiRouteList;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a personal API key acts as its user, and never has more permissions than that user.
 */
class PersonalKeysTest {

  private final TestAccounts accounts = new TestAccounts();

  PersonalKeysTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  @Test
  void recordsTheLastUseAfterTheClockIsSetBack() throws IOException {
    Caller browser = accounts.join("pat@example.org", "editor");
    Caller key = accounts.withKey(browser.createKey("read"));
    assertThat(key.isAuthenticated()).isTrue();
    accounts.advance(Duration.ofDays(-30));
    assertThat(key.isAuthenticated()).isTrue();
    assertThat(browser.get("account").list("keys").getFirst().get("lastUsedAt"))
        .asString()
        .startsWith("2026-01-01");
  }

  @Test
  void aKeyNeverExceedsTheCurrentRole() throws IOException {
    String link = "{'longUrl': 'https://example.org/'}";
    accounts.join("root@example.org", "admin");
    Caller ada = accounts.join(ADA, "admin");
    Caller key = accounts.withKey(ada.createKey("admin"));
    Caller creator = accounts.withKey(ada.createKey("create"));
    assertThat(key.get("users").status()).isEqualTo(200);
    assertThat(creator.get("links").status()).isEqualTo(404);

    accounts.admin().patch(ada.user(), "{'role': 'editor'}");
    assertThat(key.get("users").status()).isEqualTo(404);
    assertThat("users/" + key.post("links", link).field("author")).isEqualTo(ada.user());

    accounts.admin().patch(ada.user(), "{'role': 'viewer'}");
    assertThat(key.get("session").field("scopes")).isEqualTo(List.of("read"));
    assertThat(key.post("links", link).status()).isEqualTo(403);
    assertThat(creator.isAuthenticated()).isFalse();
    assertThat(ada.createKey("write").errors())
        .containsExactly("scopes: must not include scopes that your role lacks");
  }

  @Test
  void neitherAKeyNorItsSessionCanManageTheAccount() throws IOException {
    Reply created = accounts.join(ADA, "admin").createKey("admin");
    Caller session = accounts.withSession(signInWithKey(String.valueOf(created.field("secret"))));
    List<String> routes =
        ApiRouteList.all().stream().filter(route -> route.contains(" /account")).toList();

    assertThat(routes).isNotEmpty();
    for (Caller caller : List.of(accounts.withKey(created), session, accounts.admin())) {
      assertThat(caller.get("session").json()).containsKey("scopes").doesNotContainKey("user");
      for (String route : routes) {
        String[] parts = route.replace("{id}", String.valueOf(created.field("id"))).split(" /", 2);
        assertThat(caller.send(parts[0], parts[1], "").status()).as(route).isEqualTo(403);
      }
    }
  }

  @Test
  void keysSessionsAndInvitationsAreNotInterchangeable() throws IOException {
    String ordinary =
        TestAccounts.sessionToken(accounts.accept(accounts.invite(ADA, "admin"), PASSWORD));
    String remembered = TestAccounts.sessionToken(accounts.staySignedIn(ADA));
    Caller ada = accounts.withSession(ordinary);
    String key = String.valueOf(ada.createKey("admin").field("secret"));
    String invitation =
        TestAccounts.invitation(accounts.admin().post(ada.user() + "/invitation", ""));

    for (String token : List.of(ordinary, remembered, invitation)) {
      assertThat(accounts.withKey(token).isAuthenticated()).isFalse();
      assertThat(signInWithKey(token).status()).isEqualTo(401);
    }
    for (String token : List.of(key, invitation)) {
      assertThat(accounts.withSession(token).isAuthenticated()).isFalse();
    }
    for (String token : List.of(key, ordinary, remembered)) {
      String body = "{'invitation': '%s', 'password': '%s'}".formatted(token, PASSWORD);
      assertThat(accounts.anonymous().post("session", body).status()).isEqualTo(401);
    }
  }

  private Reply signInWithKey(String secret) throws IOException {
    return accounts.anonymous().post("session", "{'secret': '%s'}".formatted(secret));
  }

  @Test
  void aKeyEndsWhenItExpiresOrItsUserOrAnAdminRevokesIt() throws IOException {
    Caller ada = accounts.join(ADA, "viewer");
    Reply first = ada.createKey("read");
    Reply second = ada.createKey("read");
    Reply expiring =
        ada.post(
            "account/keys",
            "{'name': 'a', 'scopes': ['read'], 'expiresAt': '2026-01-31T08:01:00Z', 'currentPassword': '%s'}"
                .formatted(PASSWORD));
    Caller grace = accounts.join("grace@example.org", "viewer");
    assertThat(grace.delete("account/keys/" + first.field("id")).status()).isEqualTo(404);
    for (Reply key : List.of(first, second, expiring)) {
      assertThat(accounts.withKey(key).isAuthenticated()).isTrue();
    }

    ada.delete("account/keys/" + first.field("id"));
    accounts.admin().delete(ada.user() + "/keys/" + second.field("id"));
    accounts.advance(Duration.ofMinutes(1));

    for (Reply key : List.of(first, second, expiring)) {
      assertThat(accounts.withKey(key).isAuthenticated()).isFalse();
    }
  }

  @Test
  void aUserHasAtMostTwentyValidatedKeys() throws IOException {
    Caller ada = accounts.join(ADA, "viewer");
    assertThat(
            ada.post(
                    "account/keys",
                    "{'name': ' ', 'scopes': [], 'expiresAt': '2020-01-01T00:00:00Z'}")
                .errors())
        .containsExactly(
            "name: must be 1 to 100 characters long, without control characters",
            "scopes: must include at least one scope",
            "expiresAt: must be in the future",
            "currentPassword: is required");
    for (int i = 0; i < 20; i++) {
      assertThat(ada.createKey("read").status()).isEqualTo(201);
    }

    assertThat(ada.createKey("read").problem()).isEqualTo("too-many-secrets");
    assertThat(ada.get("account").list("keys"))
        .hasSize(20)
        .noneMatch(key -> key.containsKey("secret"));
  }

  @Test
  void aSessionAloneCannotCreateAKey() throws IOException {
    Caller ada = accounts.join(ADA, "viewer");

    Reply wrong =
        ada.post("account/keys", "{'name': 'a', 'scopes': ['read'], 'currentPassword': 'x'}");

    assertThat(wrong.errors()).containsExactly("currentPassword: is wrong");
    assertThat(ada.get("account").list("keys")).isEmpty();
  }
}
