package gotourl.http;

import static gotourl.http.TestAccounts.ADA;
import static gotourl.http.TestAccounts.PASSWORD;

import gotourl.access.AuthenticatorApp;
import gotourl.http.ApiClient.Reply;
import gotourl.http.TestAccounts.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Ada's authenticator app, which has just been set up, and the browser in which she did that. */
final class TestTwoFactor {

  static final String CONFIRMATION = "{'currentPassword': '%s'}".formatted(PASSWORD);

  final Caller browser;
  final List<String> recoveryCodes;

  private final TestAccounts accounts;
  private final AuthenticatorApp app;

  /** Finishes the setup that a response has begun. */
  TestTwoFactor(TestAccounts accounts, Reply setup) throws IOException {
    this.accounts = accounts;
    this.app = new AuthenticatorApp(String.valueOf(setup.field("secret")));
    Reply enabled = accounts.anonymous().post("session/two-factor", finish(accounts, setup));
    this.browser = accounts.withSession(enabled);
    this.recoveryCodes =
        ((List<?>) Objects.requireNonNull(enabled.field("recoveryCodes")))
            .stream().map(String::valueOf).toList();
  }

  static TestTwoFactor enable(TestAccounts accounts, Caller user) throws IOException {
    return new TestTwoFactor(accounts, user.post("account/two-factor-setup", CONFIRMATION));
  }

  /** Returns the body that finishes a setup. */
  static String finish(TestAccounts accounts, Reply setup) {
    String code =
        new AuthenticatorApp(String.valueOf(setup.field("secret"))).codeAt(accounts.now());
    return "{'setupToken': '%s', 'code': '%s', 'remember': false}"
        .formatted(setup.field("setupToken"), code);
  }

  String nextCode() {
    accounts.advance(Duration.ofSeconds(30));
    return app.codeAt(accounts.now());
  }

  /** Adds the next code to a JSON object. */
  String withCode(String body) {
    return withCode(body, nextCode());
  }

  static String withCode(String body, String code) {
    return "{'code': '" + code + "', " + body.substring(1);
  }

  Reply signIn(String code) throws IOException {
    return accounts
        .anonymous()
        .post("session", withCode(TestAccounts.signInBody(ADA, PASSWORD, false), code));
  }
}
