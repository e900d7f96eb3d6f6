package gotourl.api.access;

import static gotourl.access.Scope.ADMIN;
import static gotourl.api.openapi.Operation.ResponseHeader.SET_COOKIE;

import gotourl.access.AccessServices;
import gotourl.access.Authenticator;
import gotourl.access.CreationQuotas;
import gotourl.access.UserSessions;
import gotourl.access.VisitPasses;
import gotourl.api.endpoint.ApiRoute;
import gotourl.api.endpoint.ApiRoute.Section;
import gotourl.api.endpoint.AuditSubject;
import gotourl.api.endpoint.Caller;
import gotourl.api.endpoint.EffectsJson;
import gotourl.api.endpoint.RouteGroup;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.api.openapi.Operation.Content;
import gotourl.api.server.Features;
import gotourl.audit.AuditAction;
import gotourl.audit.AuditLog;
import gotourl.json.JsonType;
import gotourl.link.ShortUrls;
import gotourl.link.service.LinkService;
import gotourl.link.url.BaseUrl;
import gotourl.outbound.oidc.SingleSignOn;
import gotourl.reference.References;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Authenticates requests, and serves API keys, users, accounts, passkeys and sessions. */
public final class AccessApi {

  private final Callers callers;
  private final BearerAuthentication bearer;
  private final CreationAuthorization creationAuthorization;
  private final ApiKeysResource secrets;
  private final UsersResource users;
  private final AccountResource account;
  private final PasskeysResource passkeys;
  private final TwoFactorResource twoFactor;
  private final IdentityResource identity;
  private final SessionResource session;
  private final SessionsResource sessions;
  private final SignInLinkResource signInLinks;
  private final VisitTokensResource visitTokens;

  public AccessApi(
      Authenticator credentials,
      AccessServices services,
      UserSessions sessions,
      @Nullable SingleSignOn signOn,
      CreationQuotas quotas,
      AuditLog audit,
      LinkService links,
      References references,
      boolean hasGroups,
      Features features,
      ShortUrls urls,
      BaseUrl base) {
    this.callers = new Callers(credentials, sessions, services.remoteUsers());
    this.bearer = new BearerAuthentication(callers, services.remoteUsers());
    this.creationAuthorization = new CreationAuthorization(quotas, audit);
    this.secrets = new ApiKeysResource(services.keys(), links.documents());
    this.users = new UsersResource(services.users(), references, base);
    this.account =
        new AccountResource(services.users(), sessions, new CodeCheck(services.twoFactor(), audit));
    this.passkeys = new PasskeysResource(services.passkeys(), account, base);
    this.identity = new IdentityResource(account, signOn, base);
    this.session =
        new SessionResource(
            credentials,
            services.signInTokens(),
            sessions,
            services.users(),
            account,
            passkeys,
            hasGroups,
            features,
            urls);
    this.twoFactor = new TwoFactorResource(services.twoFactor(), account, session, audit, base);
    this.sessions = new SessionsResource(sessions);
    this.signInLinks =
        new SignInLinkResource(services.signInTokens(), base, InstantSource.system());
    this.visitTokens = new VisitTokensResource(services.visitPasses(credentials, sessions), urls);
  }

  public Caller authenticate(ApiRequest call) throws ApiException {
    return bearer.authenticate(call);
  }

  public Callers callers() {
    return callers;
  }

  public CreationAuthorization creationAuthorization() {
    return creationAuthorization;
  }

  public VisitPasses visitPasses() {
    return visitTokens.passes();
  }

  public RegisteredApiKeys registeredKeys() {
    return secrets.registeredKeys();
  }

  public static String signInLink(BaseUrl base, String token) {
    return SignInLinkResource.url(base, token);
  }

  /** Returns the response for a session that could not be ended. */
  public static ApiResponse response(UserSessions.NotEndedException failure) {
    return UserProblems.response(failure.reason());
  }

  public static final class Routes extends RouteGroup<AccessApi> {

    private static final String USER = "/users/{number}";

    private static final String AS_PERSON =
        "This needs a user who has signed in as a person, not with an API key.";

    public Routes() {
      secrets();
      users();
      account();
      passkeys();
      twoFactor();
      sessions();
    }

    @Override
    public List<JsonType<?>> schemas() {
      return List.of(
          ApiKeyJson.KEY,
          ApiKeyJson.CREATED,
          ApiKeyJson.NEW_KEY,
          ApiKeyJson.LIST,
          SessionJson.SESSION,
          SessionJson.SIGN_IN,
          SessionJson.METHODS,
          AccountJson.IDENTITY_REQUEST,
          AccountJson.IDENTITY_REDIRECT,
          SessionJson.LIST,
          SessionJson.SIGN_IN_LINK,
          VisitTokensResource.Json.REQUEST,
          VisitTokensResource.Json.TOKEN,
          UserJson.USER,
          UserJson.PAGE,
          UserJson.NEW_USER,
          UserJson.NEW_PROXY_USER,
          UserJson.PASSWORD_CHECK,
          AccountJson.INVITATION_CHECK,
          AccountJson.INVITATION_STATE,
          UserJson.CHANGE,
          UserJson.GROUP_LIST,
          UserJson.KEY,
          AccountJson.NEW_KEY,
          AccountJson.PASSWORD_CHANGE,
          PasskeyJson.PASSKEY,
          PasskeyJson.NEW_PASSKEY,
          PasskeyJson.CHANGE,
          AccountJson.CONFIRMATION,
          PasskeyJson.OPTIONS,
          TwoFactorJson.SETUP_REQUEST,
          TwoFactorJson.SETUP,
          TwoFactorJson.CONFIRMATION,
          TwoFactorJson.RECOVERY_CODES);
    }

    private void secrets() {
      section = Section.API_KEYS;
      route("GET", "/secrets", "listSecrets", "List API keys, without their values")
          .needs(ADMIN)
          .returns(200, "SecretList")
          .handler((api, _) -> api.secrets.list());
      route("POST", "/secrets", "createSecret", "Create an API key")
          .describe(
              """
              Only this response contains the value of the key. A key that is limited to domains \
              or tags gets 404 for other links, and 422 for creating one or for removing a link's \
              last allowed tag. With a limit on domains, it sees no tags. With a limit on tags, it \
              lists only those, cannot rename or delete them, and cannot have the admin scope. \
              That limit keeps the old name of a renamed tag.\
              """)
          .needs(ADMIN)
          .body(Content.json("NewSecret"))
          .returns(201, "MadeSecret")
          .problems(
              Problem.TOO_MANY_SECRETS,
              Problem.NO_ROOM,
              Problem.REFUSED,
              Problem.NOT_SAVED,
              Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.KEY_CREATED, AuditSubject.KEY)
          .handler((api, call) -> api.secrets.create(call));
      route("DELETE", "/secrets/{number...}", "deleteSecret", "Revoke an API key")
          .needs(ADMIN)
          .returns(204)
          .problems(Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.KEY_REVOKED, AuditSubject.KEY)
          .handler((api, call) -> api.secrets.revoke(call));
    }

    private void users() {
      section = Section.USERS;
      route("GET", "/users", "listUsers", "List users")
          .needs(ADMIN)
          .query(UsersResource.PARAMETERS)
          .returns(200, "UserPage")
          .handler((api, call) -> api.users.list(call));
      route("GET", "/groups", "listGroups", "List the groups of users")
          .describe("The response has the first 200 groups by name. Use search to find others.")
          .needs(ADMIN)
          .query(UsersResource.GROUP_PARAMETERS)
          .returns(200, "GroupList")
          .handler((api, call) -> api.users.listGroups(call));
      userChange("POST", "/users", "createUser", "Invite a user")
          .describe("Only this response contains the invitation link. Goto sends no email.")
          .body(Content.json("NewUser"))
          .returns(201, "User")
          .problems(Problem.EMAIL_TAKEN, Problem.TOO_MANY_USERS, Problem.REFUSED)
          .audit(AuditAction.USER_INVITED, AuditSubject.USER)
          .handler((api, call) -> api.users.create(call));
      userChange("POST", "/proxy-users", "createProxyUser", "Add a user of the sign-in proxy")
          .describe(
              """
              Creates the user before their first request, so that a limit on domains applies from \
              the start. The user is listed as a viewer until that request sets their role.\
              """)
          .body(Content.json("NewProxyUser"))
          .returns(201, "User")
          .problems(Problem.TOO_MANY_USERS, Problem.REFUSED)
          .audit(AuditAction.USER_CREATED, AuditSubject.USER)
          .handler((api, call) -> api.users.createProxyUser(call));
      route(
              "POST",
              "/password-checks",
              "checkPassword",
              "Check whether a new user can choose a password")
          .needs(ADMIN)
          .body(Content.json("PasswordCheck"))
          .returns(204)
          .problems(Problem.REFUSED)
          .auditExempt("this changes nothing")
          .handler((_, call) -> AccountResource.checkPassword(call));
      route("GET", USER, "getUser", "Get a user")
          .needs(ADMIN)
          .returns(200, "User")
          .handler((api, call) -> api.users.show(call.variable("number")));
      userChange("PATCH", USER, "updateUser", "Update, disable or enable a user")
          .describe(
              """
              A new role or limit on domains applies to the user's sessions and personal API keys \
              within one second. A new email address ends the invitation.\
              """)
          .query(EffectsJson.DRY_RUN)
          .body(Content.mergePatch("UserChange"))
          .returns(200, "User")
          .problems(
              Problem.EMAIL_TAKEN, Problem.TOO_MANY_USERS, Problem.REFUSED, Problem.LAST_ADMIN)
          .audit(AuditAction.USER_UPDATED, AuditSubject.USER)
          .handler((api, call) -> users(api, call).edit(call, call.variable("number")));
      userChange("DELETE", USER, "deleteUser", "Delete a user")
          .describe("This ends the user's sessions and personal API keys. Their links are kept.")
          .query(EffectsJson.DRY_RUN)
          .returns(200, "Effects")
          .returns(204)
          .problems(Problem.LAST_ADMIN)
          .audit(AuditAction.USER_DELETED, AuditSubject.USER)
          .handler((api, call) -> api.users.delete(call, call.variable("number")));
      userChange(
              "POST",
              USER + "/invitation",
              "createInvitation",
              "Create a link to set a user's password")
          .describe(
              """
              This replaces any earlier link. The link works once, and expires after 7 days, or \
              after 1 day if the user has had a password or uses single sign-on. Using it ends the \
              user's sessions, passkeys and API keys.\
              """)
          .query(UsersResource.INVITATION_PARAMETERS)
          .returns(201, "User")
          .problems(Problem.USER_DISABLED, Problem.TOO_MANY_USERS, Problem.REFUSED)
          .audit(AuditAction.USER_LINK_CREATED, AuditSubject.USER)
          .handler((api, call) -> users(api, call).invite(call, call.variable("number")));
      userChange("DELETE", USER + "/keys/{id}", "deleteUserKey", "Revoke a user's API key")
          .returns(204)
          .audit(AuditAction.KEY_REVOKED, AuditSubject.USER)
          .handler(
              (api, call) -> api.users.revokeKey(call.variable("number"), call.variable("id")));
    }

    /** Keeps an admin who is being disabled or demoted from undoing that with a running request. */
    private static UsersResource users(AccessApi api, RoutedCall call) {
      return api.users.onlyWhile(call.caller()::hasAccess);
    }

    private ApiRoute<AccessApi> userChange(
        String method, String path, String operationId, String summary) {
      return route(method, path, operationId, summary)
          .needs(ADMIN)
          .problems(Problem.BUSY, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN);
    }

    private void account() {
      section = Section.ACCOUNT;
      accountRoute("GET", "/account", "getAccount", "Get your own user")
          .returns(200, "User")
          .handler((api, call) -> api.account.show(call.credential()));
      confirmedRoute("/account/password", "updatePassword", "Change your password")
          .describe(
              AS_PERSON
                  + " This ends all sessions of the user and starts a new one. API keys stay valid.")
          .body(Content.json("PasswordChange"))
          .returns(204, SET_COOKIE)
          .audit(AuditAction.USER_PASSWORD_CHANGED, AuditSubject.ACCOUNT)
          .handler((api, call) -> api.account.changePassword(call, call.credential()));
      confirmedRoute(
              "/account/identity", "connectIdentity", "Connect your account to single sign-on")
          .body(Content.json("IdentityRequest"))
          .returns(200, "IdentityRedirect", SET_COOKIE)
          .problems(Problem.NO_PROVIDER, Problem.PROVIDER_UNAVAILABLE)
          .auditExempt("the account changes when the provider's callback arrives")
          .handler((api, call) -> api.identity.connect(call, call.credential()));
      confirmedRoute("/account/keys", "createPersonalKey", "Create a personal API key")
          .body(Content.json("NewPersonalKey"))
          .returns(201, "PersonalKey")
          .problems(Problem.TOO_MANY_SECRETS, Problem.TOO_MANY_USERS)
          .audit(AuditAction.KEY_CREATED, AuditSubject.ACCOUNT)
          .handler((api, call) ->
              api.account.onlyWhile(call.caller()::hasAccess).createKey(call, call.credential()));
      accountRoute("DELETE", "/account/keys/{id}", "deletePersonalKey", "Revoke a personal API key")
          .returns(204)
          .problems(Problem.NOT_FOUND, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.KEY_REVOKED, AuditSubject.ACCOUNT)
          .handler((api, call) -> api.account.revokeKey(call.credential(), call.variable("id")));
    }

    private void passkeys() {
      section = Section.PASSKEYS;
      confirmedRoute("/account/passkey-options", "beginPasskey", "Start adding a passkey")
          .describe(
              AS_PERSON
                  + " "
                  + """
                  Pass publicKey through PublicKeyCredential.parseCreationOptionsFromJSON to \
                  navigator.credentials.create, and send the result to /account/passkeys.\
                  """)
          .body(Content.json("PasswordConfirmation"))
          .returns(200, "PasskeyOptions")
          .problems(Problem.TOO_MANY_PASSKEYS)
          .auditExempt("this only issues a challenge")
          .handler((api, call) -> api.passkeys.creationOptions(call, call.credential()));
      accountRoute("POST", "/account/passkeys", "createPasskey", "Add a passkey")
          .body(Content.json("NewPasskey"))
          .returns(201, "Passkey")
          .problems(Problem.REFUSED, Problem.TOO_MANY_PASSKEYS, Problem.TOO_MANY_USERS)
          .problems(Problem.SSO_ONLY, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.USER_UPDATED, AuditSubject.ACCOUNT)
          .handler((api, call) -> api.passkeys.add(call, call.credential()));
      accountRoute("PATCH", "/account/passkeys/{id}", "updatePasskey", "Rename a passkey")
          .body(Content.mergePatch("PasskeyChange"))
          .returns(200, "Passkey")
          .problems(Problem.NOT_FOUND, Problem.REFUSED, Problem.TOO_MANY_USERS)
          .problems(Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.USER_UPDATED, AuditSubject.ACCOUNT)
          .handler(
              (api, call) -> api.passkeys.rename(call, call.credential(), call.variable("id")));
      accountRoute("DELETE", "/account/passkeys/{id}", "deletePasskey", "Remove a passkey")
          .returns(204)
          .problems(Problem.LAST_FACTOR)
          .problems(Problem.NOT_FOUND, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.USER_UPDATED, AuditSubject.ACCOUNT)
          .handler((api, call) -> api.passkeys.removeOwn(call.credential(), call.variable("id")));
      userChange("DELETE", USER + "/passkeys/{id}", "deleteUserPasskey", "Remove a user's passkey")
          .returns(204)
          .audit(AuditAction.USER_UPDATED, AuditSubject.USER)
          .handler(
              (api, call) -> api.passkeys.remove(call.variable("number"), call.variable("id")));
      route("POST", "/session/passkey-options", "beginPasskeySignIn", "Start a passkey sign-in")
          .describe(
              """
              Pass publicKey through PublicKeyCredential.parseRequestOptionsFromJSON to \
              navigator.credentials.get, and send the result to /session. Only this server's \
              dashboard can call this endpoint.\
              """)
          .anonymous()
          .returns(200, "PasskeyOptions")
          .problems(Problem.FORBIDDEN)
          .auditExempt("this only issues a challenge")
          .handler((api, call) -> api.passkeys.requestOptions(call));
    }

    private void twoFactor() {
      section = Section.TWO_FACTOR;
      confirmedRoute(
              "/account/two-factor-setup",
              "beginTwoFactor",
              "Start setting up an authenticator app")
          .describe(AS_PERSON + " Finish the setup at /session/two-factor.")
          .body(Content.json("PasswordConfirmation"))
          .returns(200, "TwoFactorSetup")
          .auditExempt("nothing changes until the setup is finished")
          .handler((api, call) -> api.twoFactor.beginSetup(call, call.credential()));
      route(
              "POST",
              "/session/two-factor-setup",
              "beginRequiredTwoFactor",
              "Start the setup that a sign-in has asked for")
          .describe(
              """
              Use this after the problem two-factor-setup-required. An invitation has then already \
              set the password. Only this server's dashboard can call this endpoint.\
              """)
          .anonymous()
          .body(Content.json("TwoFactorSetupRequest"))
          .returns(200, "TwoFactorSetup")
          .problems(
              Problem.UNAUTHENTICATED,
              Problem.FORBIDDEN,
              Problem.SSO_ONLY,
              Problem.TOO_MANY_ATTEMPTS)
          .auditExempt("the handler records wrong passwords")
          .handler((api, call) -> api.twoFactor.beginRequiredSetup(call));
      route("POST", "/session/two-factor", "enableTwoFactor", "Finish a setup and sign in")
          .describe(
              "This ends the user's other sessions. Only this server's dashboard can call this endpoint.")
          .anonymous()
          .body(Content.json("TwoFactorConfirmation"))
          .returns(201, "RecoveryCodes", SET_COOKIE)
          .problems(Problem.FORBIDDEN, Problem.SSO_ONLY, Problem.REFUSED, Problem.TOO_MANY_USERS)
          .problems(Problem.BUSY, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .auditExempt("the handler records the setup and the sign-in")
          .handler((api, call) -> api.twoFactor.enable(call));
      confirmedRoute(
              "/account/recovery-codes", "replaceRecoveryCodes", "Replace your recovery codes")
          .body(Content.json("PasswordConfirmation"))
          .returns(201, "RecoveryCodes")
          .problems(Problem.NOT_FOUND, Problem.TOO_MANY_USERS)
          .audit(AuditAction.USER_RECOVERY_CODES_CREATED, AuditSubject.ACCOUNT)
          .handler((api, call) -> api.twoFactor.replaceRecoveryCodes(call, call.credential()));
      confirmedRoute(
              "/account/two-factor-removal",
              "disableTwoFactor",
              "Turn off two-factor authentication")
          .body(Content.json("PasswordConfirmation"))
          .returns(204)
          .problems(Problem.NOT_FOUND, Problem.LAST_FACTOR)
          .audit(AuditAction.USER_TWO_FACTOR_DISABLED, AuditSubject.ACCOUNT)
          .handler((api, call) -> api.twoFactor.disable(call, call.credential()));
      userChange(
              "DELETE",
              USER + "/two-factor",
              "resetUserTwoFactor",
              "Remove a user's authenticator app and recovery codes")
          .returns(204)
          .audit(AuditAction.USER_TWO_FACTOR_RESET, AuditSubject.USER)
          .handler((api, call) -> users(api, call).resetTwoFactor(call.variable("number")));
    }

    /** Declares a route that calls {@link AccountResource#confirm}. */
    private ApiRoute<AccessApi> confirmedRoute(String path, String operationId, String summary) {
      return accountRoute("POST", path, operationId, summary)
          .problems(Problem.REFUSED, Problem.SSO_ONLY, Problem.TOO_MANY_ATTEMPTS)
          .problems(Problem.BUSY, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN);
    }

    private ApiRoute<AccessApi> accountRoute(
        String method, String path, String operationId, String summary) {
      return route(method, path, operationId, summary)
          .describe(AS_PERSON)
          .guard((_, call) -> AccountResource.requireSignedInUser(call.credential()))
          .problems(Problem.FORBIDDEN);
    }

    private void sessions() {
      section = Section.SESSIONS;
      route("GET", "/session", "getSession", "Get the identity and permissions of the caller")
          .pathGuard((_, call) -> AccessDenied.requireNoParameters(call))
          .returns(200, "Session")
          .handler((api, call) -> api.session.show(call));
      route("GET", "/session/methods", "listSignInMethods", "Get the sign-in methods in use")
          .anonymous()
          .returns(200, "SignInMethods")
          .handler((api, _) -> api.users.signInMethods());
      route(
              "POST",
              "/session/invitation-check",
              "checkInvitation",
              "Check an invitation without using it")
          .anonymous()
          .body(Content.json("InvitationCheck"))
          .returns(200, "InvitationState")
          .auditExempt("this changes nothing")
          .handler((api, call) -> api.account.checkInvitation(call));
      route(
              "POST",
              "/session",
              "createSession",
              "Sign in with a password, a passkey, an API key or a one-time link")
          .describe(
              """
              A wrong password, an unknown email address and a disabled user get the same 401 \
              response. After too many wrong passwords, even the right one gets 429. Only this \
              server's dashboard can call this endpoint.\
              """)
          .anonymous()
          .body(Content.json("SignIn"))
          .returns(201, "Session", SET_COOKIE)
          .problems(Problem.UNAUTHENTICATED, Problem.FORBIDDEN, Problem.REFUSED)
          .problems(Problem.CODE_REQUIRED, Problem.WRONG_CODE, Problem.PASSKEY_REQUIRED)
          .problems(Problem.TWO_FACTOR_SETUP_REQUIRED, Problem.SSO_ONLY)
          .problems(
              Problem.TOO_MANY_USERS,
              Problem.TOO_MANY_ATTEMPTS,
              Problem.BUSY,
              Problem.NOT_SAVED,
              Problem.OUTCOME_UNKNOWN)
          .auditSignIn()
          .handler((api, call) -> api.session.begin(call));
      route("DELETE", "/session", "deleteCurrentSession", "Sign out")
          .describe(
              """
              To also sign out at the identity provider, post to /-/sign-out instead. Only this \
              server's dashboard can call this endpoint.\
              """)
          .returns(204, SET_COOKIE)
          .problems(Problem.FORBIDDEN, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.SESSION_ENDED)
          .handler((api, call) -> api.session.end(call));
      route("GET", "/sessions", "listSessions", "List browser sessions")
          .describe(
              "Callers see the sessions of their own API key or account. An admin also sees all other sessions that were started without \"Stay signed in\".")
          .query(SessionsResource.ALL)
          .returns(200, "SessionList")
          .handler((api, call) -> api.sessions.list(call));
      route("DELETE", "/sessions/{id}", "deleteSession", "End a browser session")
          .returns(204)
          .problems(Problem.NOT_FOUND, Problem.NOT_SAVED, Problem.OUTCOME_UNKNOWN)
          .audit(AuditAction.SESSION_REVOKED, AuditSubject.SESSION)
          .handler((api, call) -> api.sessions.end(call));
      userChange("DELETE", USER + "/sessions", "deleteUserSessions", "End all sessions of a user")
          .describe("The user's API keys keep working, and the user can sign in again.")
          .returns(204)
          .audit(AuditAction.USER_SIGNED_OUT, AuditSubject.USER)
          .handler((api, call) -> api.sessions.endAllOf(call.variable("number")));
      route("POST", "/visit-tokens", "createVisitToken", "Let this browser follow private links")
          .describe(
              """
              The dashboard calls this when a domain has sent the browser there to open a private \
              link. It needs a session or a sign-in proxy.\
              """)
          .body(Content.json("NewVisitToken"))
          .returns(201, "VisitToken")
          .problems(Problem.FORBIDDEN, Problem.REFUSED)
          .auditExempt("visits to links are not tracked")
          .handler((api, call) ->
              switch (call.caller().proof()) {
                case SESSION -> api.visitTokens.createForSession(call, call.credential());
                case PROXY -> api.visitTokens.createForProxyUser(call, call.credential());
                case SECRET -> throw VisitTokensResource.needsSession();
              });
      route("POST", "/sign-in-links", "createSignInLink", "Create a one-time sign-in link")
          .describe("The request must be authenticated with an API key, not with a session.")
          .needs(ADMIN)
          .returns(201, "SignInLink")
          .problems(Problem.FORBIDDEN)
          .audit(AuditAction.SESSION_LINK_CREATED)
          .handler((api, call) -> api.signInLinks.create(call));
    }
  }
}
