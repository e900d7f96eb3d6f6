package gotourl.http.signin;

import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestAccounts.PASSWORD;
import static gotourl.http.fixture.TestSignOn.SUCCESS;
import static gotourl.http.fixture.TestSignOn.outcome;
import static gotourl.http.fixture.TestSignOn.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.access.ExternalIdentity;
import gotourl.access.ProviderUsers;
import gotourl.access.Role;
import gotourl.access.SignOnException;
import gotourl.access.SignUpRules;
import gotourl.access.SignUpRules.ProviderProfile;
import gotourl.access.User;
import gotourl.access.UserProfile;
import gotourl.access.UserService;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.MockProvider;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestSignOn;
import gotourl.http.fixture.TestSignOn.Flow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which of the provider's users may sign in, and what happens to their accounts. */
class OidcSignUpTest {

  private static final Map<String, Role> ROLES = Map.of("it", Role.ADMIN, "staff", Role.EDITOR);

  private final TestSignOn sso = new TestSignOn();
  private final TestAccounts accounts = sso.accounts;

  OidcSignUpTest() throws IOException {
    sso.serve(MockProvider.INVITED_ONLY);
  }

  @AfterEach
  void close() {
    sso.close();
  }

  private void serve(Set<String> domains, Set<String> groups, Map<String, Role> roles) {
    sso.serve(new SignUpRules(domains, groups, roles, Role.VIEWER));
  }

  private static Map<String, Object> with(Map<String, Object> user, String claim, Object value) {
    user.put(claim, value);
    return user;
  }

  private String pathOf(String name) {
    return "users/" + sso.account(name).orElseThrow().number();
  }

  @Test
  void noUserCanSignUpByDefault() throws IOException {
    assertThat(sso.signIn(user("ada", "it"))).isEqualTo("not-allowed");
    assertThat(accounts.admin().get("users").list("users")).isEmpty();
    assertThat(sso.log.lines()).singleElement().asString().contains(ADA, "has not been invited");
  }

  @Test
  void anInvitedUserSignsInWithAVerifiedEmailWhichUsesUpTheInvitation() throws IOException {
    Reply invited = accounts.invite("Ada@Example.org", "editor");
    assertThat(sso.signIn(with(user("ada"), "email_verified", false))).isEqualTo("not-allowed");

    assertThat(sso.signIn(user("ada"))).isEqualTo(SUCCESS);

    assertThat(pathOf("ada")).isEqualTo(TestAccounts.path(invited));
    assertThat(sso.profile("ada").role()).isEqualTo(Role.EDITOR);
    assertThat(accounts.accept(invited, PASSWORD).status()).isEqualTo(401);
  }

  @Test
  void anEmailAddressSelectsNoOtherAccount() throws IOException {
    accounts.invite("late@example.org", "admin");
    accounts.advance(UserService.INVITATION_LIFE);
    accounts.admin().post(accounts.join("grace@example.org", "admin").user() + "/invitation", "");
    accounts.invite(ADA, "admin");
    sso.signIn(user("ada"));
    accounts.admin().post(pathOf("ada") + "/invitation", "");
    serve(Set.of("example.org"), Set.of(), Map.of());

    for (String name : List.of("late", "grace", "ada")) {
      assertThat(sso.signIn(with(user(name), "sub", "id-eve"))).as(name).isEqualTo("email-taken");
    }
    assertThat(sso.account("eve")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "ada@example.org, true, staff, success",
    "ada@EXAMPLE.org, true, staff, success",
    "ada@example.org, false, staff, not-allowed",
    "ada@example.org, true, Staff, not-allowed",
    "ada@sub.example.org, true, staff, not-allowed",
    "ada@notexample.org, true, staff, not-allowed",
    "ada@other.example@example.org, true, staff, not-allowed"
  })
  void aUserMustMeetBothAllowLists(String email, String verified, String group, String expected)
      throws IOException {
    serve(Set.of("example.org"), Set.of("staff"), Map.of());
    assertThat(
            sso.signIn(with(with(user("ada", group), "email", email), "email_verified", verified)))
        .isEqualTo(expected);
  }

  @Test
  void anUnverifiedEmailIsNotStoredEvenIfTheIdTokenVerifiesAnother() throws IOException {
    serve(Set.of(), Set.of("staff"), Map.of());
    Map<String, Object> ada =
        Map.of("sub", "id-ada", "email", "boss@example.org", "groups", "staff");
    assertThat(sso.signIn(ada)).isEqualTo(SUCCESS);
    assertThat(sso.profile("ada"))
        .isEqualTo(new UserProfile("id-ada", "", Role.VIEWER, List.of("staff"), false));

    sso.provider.idToken.putAll(Map.of("email", ADA, "email_verified", true));
    sso.signIn(ada);
    assertThat(sso.profile("ada").email()).isEqualTo(ADA);
  }

  @Test
  void aSignInKeepsALimitOnDomainsAndDoesNotMakeItsUserAnAdmin() throws IOException {
    serve(Set.of(), Set.of(), ROLES);
    sso.signIn(user("ada", "staff"));
    String path = "users/" + sso.account("ada").orElseThrow().number();
    accounts.admin().patch(path, "{'role': 'viewer', 'domains': ['DEFAULT']}");

    assertThat(sso.signIn(user("ada", "it"))).isEqualTo(SUCCESS);
    assertThat(sso.profile("ada").role()).isEqualTo(Role.EDITOR);
    assertThat(sso.profile("ada").domains()).containsExactly("DEFAULT");

    accounts.admin().patch(path, "{'domains': null}");
    sso.signIn(user("ada", "it"));
    assertThat(sso.profile("ada").role()).isEqualTo(Role.ADMIN);
  }

  @Test
  void eachSignInUpdatesTheUserUntilTheyNoLongerQualify() throws IOException {
    serve(Set.of(), Set.of(), ROLES);
    sso.signIn(user("ada", "staff", "it"));
    assertThat(sso.profile("ada").role()).isEqualTo(Role.ADMIN);

    sso.signIn(with(user("lovelace", "staff", "sales"), "sub", "id-ada"));
    assertThat(sso.profile("ada"))
        .isEqualTo(
            new UserProfile(
                "lovelace", "lovelace@example.org", Role.EDITOR, List.of("sales", "staff"), false));

    assertThat(sso.signIn(user("ada", "sales"))).isEqualTo("not-allowed");
  }

  @Test
  void anAdminsChoiceOfRoleLastsUnlessGroupsAreMapped() throws IOException {
    serve(Set.of("example.org"), Set.of(), Map.of());
    sso.signIn(user("ada"));
    accounts.admin().patch(pathOf("ada"), "{'role': 'admin'}");
    sso.signIn(user("ada"));
    assertThat(sso.profile("ada").role()).isEqualTo(Role.ADMIN);

    serve(Set.of("example.org"), Set.of(), ROLES);
    sso.signIn(user("ada"));
    assertThat(sso.profile("ada").role()).isEqualTo(Role.VIEWER);
  }

  @Test
  void groupsComeFromAnObjectOrTheIdTokenAndCanBeLeftAlone() throws IOException {
    sso.provider.idToken.put("groups", List.of("it"));
    serve(Set.of("example.org"), Set.of(), Map.of());
    sso.signIn(with(user("ada"), "groups", Map.of("staff", Map.of())));
    assertThat(sso.profile("ada").groups()).containsExactly("it", "staff");

    sso.provider.groupsClaim = Optional.empty();
    serve(Set.of("example.org"), Set.of(), Map.of());
    sso.signIn(user("ada", "sales"));
    assertThat(sso.profile("ada").groups()).containsExactly("it", "staff");
  }

  @Test
  void hundredsOfGroupsAndInvalidNamesAreReducedAndLogged() throws IOException {
    serve(Set.of(), Set.of(), ROLES);
    sso.signIn(user("ada", "staff", "zoo"));
    List<Object> groups = new ArrayList<>(List.of("", "a\nb", "a".repeat(101), "zoo", "it"));
    IntStream.range(0, 500).forEach(i -> groups.add("group-" + i));

    sso.signIn(with(with(user("ada"), "groups", groups), "name", "Ada\n" + "x".repeat(200)));

    UserProfile profile = sso.profile("ada");
    assertThat(profile.role()).isEqualTo(Role.ADMIN);
    assertThat(profile.groups()).hasSize(50).contains("it", "zoo").doesNotContain("", "a\nb");
    assertThat(profile.name()).startsWith("Ada x").hasSize(100);
    assertThat(sso.log.lines()).singleElement().asString().contains("505 groups, of which 455");
  }

  @Test
  void groupsThatTheProviderLeftOutAreLogged() throws IOException {
    serve(Set.of(), Set.of(), ROLES);
    sso.provider.idToken.put("_claim_names", Map.of("groups", "src1"));
    assertThat(sso.signIn(user("ada"))).isEqualTo("not-allowed");
    assertThat(sso.log.lines().getFirst()).contains("left out the groups");
  }

  @Test
  void aUserKeepsTheirEmailAddressIfAnotherUserHasTheNewOne() throws IOException {
    serve(Set.of("example.org"), Set.of(), Map.of());
    sso.signIn(user("ada"));
    sso.signIn(user("grace"));
    assertThat(sso.signIn(with(user("ada"), "email", "grace@example.org"))).isEqualTo(SUCCESS);
    assertThat(sso.profile("ada").email()).isEqualTo(ADA);
    assertThat(sso.log.lines()).singleElement().asString().contains("another user has the new one");
  }

  @Test
  void aDisabledUserStaysOut() throws IOException {
    serve(Set.of("example.org"), Set.of(), Map.of());
    Caller browser = sso.browser(sso.finish(sso.begin(user("ada"))));
    accounts.admin().patch(pathOf("ada"), "{'disabled': true}");
    assertThat(browser.isAuthenticated()).isFalse();
    assertThat(sso.signIn(user("ada"))).isEqualTo("disabled");
  }

  @Test
  void aFullDiskAdmitsAUserOnlyIfNothingHasChanged() throws IOException {
    serve(Set.of(), Set.of(), ROLES);
    sso.signIn(user("ada", "it"));
    accounts.refuseWith(TestAccounts.DISK_FULL);
    assertThat(sso.signIn(user("ada", "it"))).isEqualTo(SUCCESS);
    assertThat(sso.signIn(user("ada", "staff"))).isEqualTo("busy");
  }

  private Flow connect(Caller browser, Map<String, Object> user) throws IOException {
    Reply begun = browser.post("account/identity", "{'currentPassword': '%s'}".formatted(PASSWORD));
    return new Flow(
        TestSignOn.cookie(begun.header("Set-Cookie")),
        sso.provider.authorize(String.valueOf(begun.field("url")), user));
  }

  @Test
  void aUserConnectsTheirAccountWithTheirPasswordAndAResetDisconnectsIt() throws IOException {
    Caller ada = accounts.join(ADA, "editor");
    assertThat(ada.post("account/identity", "{'currentPassword': 'wrong'}").status())
        .isEqualTo(422);
    Map<String, Object> unverified = with(user("lovelace"), "email_verified", false);
    Flow flow = connect(ada, unverified);
    Flow second = connect(ada, user("eve"));

    assertThat(outcome(sso.finish(flow))).isEqualTo(SUCCESS);

    assertThat(outcome(sso.finish(second))).isEqualTo("expired");
    assertThat(sso.browser(sso.finish(sso.begin(unverified))).user()).isEqualTo(ada.user());
    assertThat(accounts.signIn(ADA, PASSWORD).status()).isEqualTo(201);
    accounts.accept(accounts.admin().post(ada.user() + "/invitation", ""), PASSWORD);
    assertThat(sso.signIn(unverified)).isEqualTo("not-allowed");
  }

  @Test
  void revokingAPasswordDisconnectsAnIdentityWhichCannotClaimTheAccountAgain() throws IOException {
    Caller ada = accounts.join(ADA, "editor");
    String path = ada.user();
    assertThat(outcome(sso.finish(connect(ada, user("eve"))))).isEqualTo(SUCCESS);

    accounts.admin().post(path + "/invitation?mode=revoke", "");

    assertThat(sso.signIn(user("eve"))).isEqualTo("email-taken");
  }

  @Test
  void anAdminMovesAUserToAnotherIdentityWithoutChangingTheirRole() throws IOException {
    accounts.invite(ADA, "member");
    assertThat(sso.signIn(user("ada"))).isEqualTo(SUCCESS);
    String path = pathOf("ada");
    Map<String, Object> moved = with(user("moved"), "email", ADA);
    assertThat(sso.signIn(moved)).isEqualTo("email-taken");

    accounts.admin().post(path + "/invitation?mode=reconnect", "");

    assertThat(sso.signIn(moved)).isEqualTo(SUCCESS);
    assertThat(pathOf("moved")).isEqualTo(path);
    assertThat(accounts.admin().get(path).field("role")).isEqualTo("member");
  }

  @Test
  void signInsAndChangesFromTheProviderAreAudited() throws IOException {
    serve(Set.of(), Set.of(), ROLES);
    sso.signIn(user("ada", "staff"));
    sso.signIn(user("ada", "it"));
    sso.signIn(user("eve"));

    assertThat(accounts.admin().get("audit-log").list("events"))
        .extracting(event -> event.get("action") + " " + event.get("details"))
        .containsExactly(
            "session.failed {method=oidc}",
            "session.started {method=oidc}",
            "user.updated {source=oidc}",
            "session.started {method=oidc}",
            "user.created {source=oidc}");
    assertThat(accounts.admin().get("audit-log?action=user.updated").list("events").toString())
        .contains("field=role, from=editor, to=admin");
  }

  @Test
  void connectingNeedsAFreeIdentityThatMeetsTheConditions() throws IOException {
    serve(Set.of(), Set.of("staff"), Map.of());
    sso.signIn(user("grace", "staff"));
    Caller ada = accounts.join(ADA, "editor");
    assertThat(outcome(sso.finish(connect(ada, user("grace", "staff")))))
        .isEqualTo("identity-taken");
    assertThat(outcome(sso.finish(connect(ada, user("ada"))))).isEqualTo("not-allowed");
  }

  @Test
  void aTicketWorksOnlyForItsUserAndUntilItExpires() throws Exception {
    UserService users = accounts.services().users();
    User ada = users.invite(new UserProfile("Ada", ADA, Role.ADMIN, false)).user();
    User eve = users.invite(new UserProfile("Eve", "eve@example.org", Role.VIEWER, false)).user();
    ProviderUsers service = accounts.services().providerUsers(MockProvider.INVITED_ONLY);
    var profile =
        new ProviderProfile(
            new ExternalIdentity("https://id.example", "1"), "", "", Optional.empty(), "");
    String ticket = ProviderUsers.ticket(eve, users.now().plusSeconds(1));

    for (String invalid :
        List.of(
            "x",
            ticket.replaceFirst("\\d+", "" + ada.number()),
            ticket.replaceFirst("-", "-9"),
            ProviderUsers.ticket(eve, users.now()))) {
      assertThatThrownBy(() -> service.connect(invalid, profile))
          .isInstanceOf(SignOnException.class);
    }
    assertThat(service.connect(ticket, profile).number()).isEqualTo(eve.number());
  }
}
