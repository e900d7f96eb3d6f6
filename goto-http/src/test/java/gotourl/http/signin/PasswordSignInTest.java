package gotourl.http.signin;

import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestAccounts.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how users set a password with an invitation, sign in with it and change it. */
class PasswordSignInTest {

  private final TestAccounts accounts = new TestAccounts();

  PasswordSignInTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  @Test
  void anInvitationWorksOnce() throws IOException {
    Reply invited = accounts.invite(ADA, "editor");
    assertThat(accounts.accept(invited, "too short").errors())
        .containsExactly("password: must be 12 to 256 characters long");

    Caller ada = accounts.withSession(accounts.accept(invited, PASSWORD));

    assertThat(ada.get("account").json())
        .containsEntry("email", ADA)
        .containsEntry("hasPassword", true)
        .containsEntry("invitationExpiresAt", null);
    assertThat(accounts.accept(invited, "another password").status()).isEqualTo(401);
    assertThat(accounts.signIn(" ADA@example.org", PASSWORD).status()).isEqualTo(201);
  }

  @Test
  void anInvitationExpiresAfterSevenDays() throws IOException {
    Reply early = accounts.invite(ADA, "editor");
    Reply late = accounts.invite("grace@example.org", "editor");

    accounts.advance(Duration.ofDays(7).minusMillis(1));
    assertThat(accounts.accept(early, PASSWORD).status()).isEqualTo(201);
    accounts.advance(Duration.ofMillis(1));
    assertThat(accounts.accept(late, PASSWORD).status()).isEqualTo(401);
  }

  @Test
  void aResetLinkReplacesTheEarlierOneAndExpiresAfterOneDay() throws IOException {
    String invitation = accounts.join(ADA, "editor").user() + "/invitation";
    Reply first = accounts.admin().post(invitation, "");
    Reply second = accounts.admin().post(invitation, "");

    assertThat(accounts.accept(first, PASSWORD).status()).isEqualTo(401);
    accounts.advance(Duration.ofDays(1));
    assertThat(accounts.accept(second, PASSWORD).status()).isEqualTo(401);
  }

  @Test
  void anInvitationEndsWhenTheEmailAddressIsCorrected() throws IOException {
    Reply mistyped = accounts.invite("adda@example.org", "editor");

    accounts.admin().patch(TestAccounts.path(mistyped), "{'email': '%s'}".formatted(ADA));

    assertThat(accounts.accept(mistyped, PASSWORD).status()).isEqualTo(401);
  }

  @Test
  void usingAResetLinkEndsAllSessionsAndKeysAndTheOldPassword() throws IOException {
    Caller ada = accounts.join(ADA, "editor");
    Caller key = accounts.withKey(ada.createKey("read"));
    Reply reset = accounts.admin().post(ada.user() + "/invitation", "");
    Caller remembered = accounts.withSession(accounts.staySignedIn(ADA));
    assertThat(ada.isAuthenticated()).isTrue();

    Caller renewed = accounts.withSession(accounts.accept(reset, "another password"));

    assertThat(renewed.isAuthenticated()).isTrue();
    assertThat(key.isAuthenticated()).isFalse();
    assertThat(ada.isAuthenticated()).isFalse();
    assertThat(remembered.isAuthenticated()).isFalse();
    assertThat(accounts.signIn(ADA, PASSWORD).status()).isEqualTo(401);
  }

  @Test
  void changingThePasswordNeedsTheCurrentOneAndEndsSessionsButNotKeys() throws IOException {
    Caller ada = accounts.join(ADA, "editor");
    Caller key = accounts.withKey(ada.createKey("read"));
    String change = "{'currentPassword': '%s', 'newPassword': 'another password'}";
    assertThat(ada.post("account/password", change.formatted("wrong")).errors())
        .containsExactly("currentPassword: is wrong");

    Caller renewed = accounts.withSession(ada.post("account/password", change.formatted(PASSWORD)));

    assertThat(renewed.isAuthenticated()).isTrue();
    assertThat(key.isAuthenticated()).isTrue();
    assertThat(ada.isAuthenticated()).isFalse();
    assertThat(accounts.signIn(ADA, "another password").status()).isEqualTo(201);
  }

  @Test
  void aFailedSignInDoesNotRevealWhetherTheAccountExists() throws IOException {
    String ada = accounts.join(ADA, "editor").user();
    accounts.invite("invited@example.org", "editor");
    Reply wrong = accounts.signIn(ADA, "wrong");
    accounts.admin().patch(ada, "{'disabled': true}");

    assertThat(wrong.status()).isEqualTo(401);
    assertThat(wrong.header("Set-Cookie")).isEmpty();
    for (Reply other :
        List.of(
            accounts.signIn(ADA, PASSWORD),
            accounts.signIn("unknown@example.org", PASSWORD),
            accounts.signIn("invited@example.org", ""))) {
      assertThat(withoutDate(other)).isEqualTo(withoutDate(wrong));
    }
  }

  private static String withoutDate(Reply reply) {
    return reply.response().head().replaceFirst("(?im)^Date: .*", "") + reply.response().body();
  }

  @Test
  void wrongPasswordsAreLimitedPerClient() throws IOException {
    accounts.join(ADA, "editor");

    int allowed = TestAccounts.countUntilLimited(i -> signInFrom(1, i + "@example.org", "wrong"));

    assertThat(allowed).isGreaterThanOrEqualTo(10);
    assertThat(signInFrom(2, ADA, PASSWORD).status()).isEqualTo(201);
  }

  @Test
  void wrongPasswordsAreLimitedPerEmailAddressInAnyCase() throws IOException {
    int allowed =
        TestAccounts.countUntilLimited(
            i -> signInFrom(i, i % 2 == 0 ? ADA : "Ada@Example.org", "wrong"));

    assertThat(allowed).isGreaterThanOrEqualTo(20);
    assertThat(signInFrom(100, "grace@example.org", "wrong").status()).isEqualTo(401);
  }

  @Test
  void oneClientCannotKeepAUserFromSigningIn() throws IOException {
    accounts.join(ADA, "editor");

    int allowed = TestAccounts.countUntilLimited(_ -> signInFrom(1, ADA, "wrong"));

    assertThat(allowed).isLessThan(10);
    assertThat(signInFrom(2, ADA, PASSWORD).status()).isEqualTo(201);
  }

  @ParameterizedTest
  @ValueSource(strings = {"revoke", "recover"})
  void aResetCanRevokeTheOldPasswordAtOnce(String mode) throws IOException {
    Caller ada = accounts.join(ADA, "editor");
    Caller key = accounts.withKey(ada.createKey("read"));

    Reply reset = accounts.admin().post(ada.user() + "/invitation?mode=" + mode, "");

    assertThat(reset.field("invitationExpiresAt")).isEqualTo("2026-02-01T08:00:00.000Z");
    assertThat(accounts.signIn(ADA, PASSWORD).status()).isEqualTo(401);
    assertThat(ada.isAuthenticated()).isFalse();
    assertThat(key.isAuthenticated()).isFalse();
    assertThat(accounts.accept(reset, "another password").status()).isEqualTo(201);
  }

  @Test
  void aWeakPasswordIsRejectedAndLeavesTheInvitationValid() throws IOException {
    Reply invited = accounts.invite(ADA, "editor");
    assertThat(accounts.accept(invited, ADA).errors())
        .singleElement()
        .asString()
        .startsWith("password: is too easy to guess");

    Caller ada = accounts.withSession(accounts.accept(invited, PASSWORD));
    String change = "{'currentPassword': '%s', 'newPassword': 'password1234'}".formatted(PASSWORD);
    assertThat(ada.post("account/password", change).errors())
        .singleElement()
        .asString()
        .startsWith("newPassword: is too easy to guess");
  }

  @Test
  void aUserCanSignInOverARememberedSessionWhileTheDiskIsFull() throws IOException {
    accounts.join(ADA, "admin");
    Caller remembered = accounts.withSession(accounts.staySignedIn(ADA));
    accounts.refuseWith(TestAccounts.DISK_FULL);

    Reply again = remembered.post("session", TestAccounts.signInBody(ADA, PASSWORD, false));

    assertThat(accounts.withSession(again).isAuthenticated()).isTrue();
  }

  private Reply signInFrom(int client, String email, String password) throws IOException {
    return accounts
        .anonymous()
        .with("X-Forwarded-For: 192.0.2." + client)
        .post("session", TestAccounts.signInBody(email, password, false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Origin: http://other.example", "Sec-Fetch-Site: cross-site", "Accept: */*"})
  void onlyTheDashboardCanSignIn(String header) throws IOException {
    Reply invited = accounts.invite(ADA, "editor");
    String accept =
        "{'invitation': '%s', 'password': '%s'}"
            .formatted(TestAccounts.invitation(invited), PASSWORD);

    for (String body : List.of(accept, TestAccounts.signInBody(ADA, PASSWORD, false))) {
      assertThat(accounts.withHeader(header).post("session", body).status()).isEqualTo(403);
    }
    assertThat(accounts.admin().get(TestAccounts.path(invited)).field("hasPassword"))
        .isEqualTo(false);
  }

  @Test
  void aUserCanSignInWhileTheDiskIsFullButCannotStaySignedIn() throws IOException {
    accounts.join(ADA, "admin");
    accounts.refuseWith(TestAccounts.DISK_FULL);

    assertThat(accounts.withSession(accounts.signIn(ADA, PASSWORD)).isAuthenticated()).isTrue();
    Reply ordinary = accounts.staySignedIn(ADA);
    assertThat(accounts.withSession(ordinary).isAuthenticated()).isTrue();
    assertThat(ordinary.header("Set-Cookie")).doesNotContain("Max-Age");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'email': 'a@b'}                                     | password
          {'password': 'x'}                                    | email
          {'email': 1, 'password': 'x'}                        | email
          {'email': 'a@b', 'password': 'x', 'remember': 'yes'} | remember
          {'email': 'a@b', 'password': 'x', 'secret': 'x'}     | secret
          """)
  void aMalformedSignInNamesTheField(String body, String field) throws IOException {
    Reply reply = accounts.anonymous().post("session", body);

    assertThat(reply.problem()).isEqualTo("invalid");
    assertThat(reply.errors()).singleElement().asString().startsWith(field + ": ");
  }
}
