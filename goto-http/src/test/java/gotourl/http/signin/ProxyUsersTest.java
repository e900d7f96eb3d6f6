package gotourl.http.signin;

import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestAccounts.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.TestScopes;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests users whom a proxy signs in. They are ordinary users, but the scopes file sets their
 * permissions.
 */
class ProxyUsersTest {

  private final TestAccounts accounts = new TestAccounts();
  private final Caller admin = accounts.admin();
  private final Caller ada = accounts.throughProxy(ADA, "staff,ops");

  ProxyUsersTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  private void permit(String lines) {
    accounts.server().remoteUsers().permit(TestScopes.of(lines));
  }

  private Caller keyOfAda(String scope) throws IOException {
    return accounts.withKey(
        ada.post("account/keys", "{'name': 'a', 'scopes': ['%s']}".formatted(scope)));
  }

  @Test
  void aProxyUserIsListedWithTheirRoleAndGroups() throws IOException {
    permit("@staff = member");

    assertThat(admin.get(ada.user()).json())
        .isEqualTo(ada.get("account").json())
        .containsEntry("signIn", "proxy")
        .containsEntry("email", ADA)
        .containsEntry("role", "member")
        .containsEntry("groups", List.of("ops", "staff"));
  }

  @Test
  void aProxyUserIsNeverMergedWithAnAccountThatHasTheSameEmailAddress() throws IOException {
    String account = TestAccounts.path(accounts.invite(ADA, "admin"));

    assertThat(ada.user()).isNotEqualTo(account);
    assertThat(ada.get("account").json())
        .containsEntry("email", "")
        .containsEntry("role", "member");
  }

  @Test
  void aDisabledUserStaysOutEvenIfTheirEntryIsRevoked() throws IOException {
    String user = ada.user();
    admin.patch(user, "{'disabled': true}");
    assertThat(admin.delete(user.replace("users", "secrets")).status()).isEqualTo(204);

    assertThat(ada.get("session").status()).isEqualTo(403);
    assertThat(accounts.throughProxy("ADA@example.org", "").get("links").status()).isEqualTo(403);

    admin.patch(user, "{'disabled': false}");
    assertThat(ada.user()).isEqualTo(user);
  }

  @Test
  void aDeletedOrRevokedUserReturnsWithANewNumber() throws IOException {
    String first = ada.user();
    admin.delete(first);
    String second = ada.user();
    admin.delete(second.replace("users", "secrets"));

    assertThat(List.of(first, second, ada.user())).doesNotHaveDuplicates();
    assertThat(admin.get("users").list("users")).hasSize(1);
  }

  @Test
  void aPersonalKeyFollowsTheFileAndTheLastGroups() throws IOException {
    permit("@ops = admin");
    Caller key = keyOfAda("admin");
    assertThat(key.get("session").field("scopes")).isEqualTo(List.of("admin"));

    permit("@ops = create");
    assertThat(key.get("session").field("scopes")).isEqualTo(List.of("create"));
    permit("@ops = admin\nAda@example.org = none");
    assertThat(key.isAuthenticated()).isFalse();
    permit("@ops = admin");
    assertThat(key.isAuthenticated()).isTrue();

    assertThat(accounts.throughProxy(ADA, "staff").get("session").status()).isEqualTo(403);
    assertThat(key.isAuthenticated()).isFalse();
  }

  @Test
  void onlyTheNameAndEmailAddressCanBeEdited() throws IOException {
    permit(ADA + " = read");
    String user = ada.user();

    assertThat(admin.patch(user, "{'role': 'admin'}").problem()).isEqualTo("refused");
    assertThat(admin.patch(user, "{'groups': []}").problem()).isEqualTo("refused");
    assertThat(admin.patch(user, "{'name': 'Ada', 'email': 'a@b'}").status()).isEqualTo(200);
    assertThat(ada.get("session").json())
        .containsEntry("name", "Ada")
        .containsEntry("scopes", List.of("read"));
  }

  @Test
  void onlyRecoveryGivesAProxyUserAPassword() throws IOException {
    String user = ada.user();
    String change = "{'currentPassword': '', 'newPassword': '%s'}".formatted(PASSWORD);
    assertThat(ada.post("account/password", change).problem()).isEqualTo("refused");
    assertThat(admin.post(user + "/invitation", "").problem()).isEqualTo("refused");
    assertThat(admin.post(user + "/invitation?mode=revoke", "").problem()).isEqualTo("refused");

    permit("");
    Reply link = admin.post(user + "/invitation?mode=recover", "");
    // In a browser, the recovery page sends this request through the proxy. Signing Ada in through
    // the proxy must not undo the admin role that the recovery has given her.
    ada.get("session");
    Caller rescued = accounts.withSession(accounts.accept(link, PASSWORD));
    ada.get("session");
    assertThat(rescued.get("users").status()).isEqualTo(200);

    admin.patch(user, "{'hasPassword': false}");
    assertThat(rescued.isAuthenticated()).isFalse();
    assertThat(accounts.signIn(ADA, PASSWORD).status()).isEqualTo(401);
  }

  @Test
  void recoveryNeedsAnEmailAddress() throws IOException {
    String user = accounts.throughProxy("grace", "").user();

    Reply refused = admin.post(user + "/invitation?mode=recover", "");

    assertThat(String.valueOf(refused.field("detail"))).contains("no email address");
    assertThat(admin.get(user).field("role")).isEqualTo("member");
  }
}
