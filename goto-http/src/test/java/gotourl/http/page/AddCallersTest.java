package gotourl.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.access.Scope;
import gotourl.access.TestScopes;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.handler.AddMode;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Peek;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests whom {@code /add} takes for the caller, in each mode and with each kind of credential. */
class AddCallersTest {

  private static final String URL = "url=https%3A%2F%2Fexample.org%2F";
  private static final String ORIGIN = "Origin: http://h";

  private final KnownSecrets secrets = new KnownSecrets();

  /** Each cell has the answers to GET and POST: the link's author, or the status of a refusal. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nothing                | anonymous, anonymous | 401, 401
          key                    | key, key             | key, key
          key in form            | anonymous, key       | 401, key
          reading key            | 403, 403             | 403, 403
          revoked key            | 401, 401             | 401, 401
          revoked key in form    | anonymous, 401       | 401, 401
          foreign token          | anonymous, anonymous | 401, 401
          basic                  | anonymous, anonymous | 401, 401
          session                | anonymous, session   | 401, session
          reading session        | anonymous, anonymous | 401, 403
          ended session          | anonymous, anonymous | 401, 401
          session, basic         | anonymous, session   | 401, session
          session, revoked key   | 401, 401             | 401, 401
          session, foreign token | anonymous, anonymous | 401, 401
          user                   | anonymous, user      | 401, user
          new user               | anonymous, anonymous | 401, new user
          reading user           | anonymous, anonymous | 401, 403
          invalid user           | anonymous, anonymous | 401, 401
          user, foreign token    | anonymous, user      | 401, user
          user, key in form      | anonymous, key       | 401, key
          user, revoked key      | 401, 401             | 401, 401
          user, session          | anonymous, session   | 401, session
          user, ended session    | anonymous, user      | 401, user
          """)
  void theCallerIsTheKeyOrElseTheSessionOrElseTheProxysUser(
      String presented, String ifOpen, String ifKeyIsNeeded) throws IOException {
    assertThat(
            List.of(
                answers(AddMode.OPEN, presented),
                answers(AddMode.LOCAL, presented),
                answers(AddMode.SECRET, presented)))
        .containsExactly(ifOpen, ifKeyIsNeeded, ifKeyIsNeeded);
  }

  private String answers(AddMode mode, String presented) throws IOException {
    Setup setup =
        Setup.USUAL.add(mode).proxies("127.0.0.1,::1").signingIn("Remote-User", "Remote-Groups");
    try (TestServer server = new TestServer(setup, secrets)) {
      server.remoteUsers().permit(TestScopes.of("bob = read\n* = create, read\n"));
      Map<Integer, String> authors = new HashMap<>(Map.of(LinkContent.NO_AUTHOR, "anonymous"));
      Reply ada = new ApiClient(server, "").get("/-/api/v1/session", "Remote-User: ada");
      authors.put(((Number) Objects.requireNonNull(ada.field("number"))).intValue(), "user");
      List<String> fields = new ArrayList<>(List.of(ORIGIN));
      String form = URL;
      for (String kind : presented.split(", ", -1)) {
        String secret = secrets.of(kind.startsWith("reading") ? Scope.READ : Scope.CREATE);
        if (kind.contains("key") || kind.contains("session")) {
          authors.put(
              secrets.authenticate(secret).orElseThrow().number(), kind.replace(" in form", ""));
        }
        if (kind.startsWith("revoked")) {
          secret = ApiKey.random(new SecureRandom()).reveal();
        }
        if (kind.endsWith("in form")) {
          form += "&secret=" + secret;
        } else {
          fields.add(header(server, kind, secret));
        }
        if (kind.startsWith("ended")) {
          secrets.revoke(secret);
        }
      }
      String[] headers = fields.toArray(String[]::new);
      List<String> answers = new ArrayList<>();
      for (Response response :
          List.of(
              server.get("/add?" + URL, headers),
              server.exchange(
                  TestServer.post("/add", "application/x-www-form-urlencoded", form, headers)))) {
        String code = response.body().substring(response.body().lastIndexOf('/') + 1);
        answers.add(
            response.status() == 200
                    && server.store().peek(server.key(code)) instanceof Peek.Found found
                ? authors.getOrDefault(found.link().author(), "new user")
                : Integer.toString(response.status()));
      }
      return String.join(", ", answers);
    }
  }

  private static String header(TestServer server, String kind, String secret) throws IOException {
    return switch (kind) {
      case "nothing" -> "Accept: */*";
      case "key", "reading key", "revoked key" -> "Authorization: Bearer " + secret;
      case "foreign token" -> "Authorization: Bearer eyJhbGciOi.e30.c2ln";
      case "basic" -> "Authorization: Basic eDp5";
      case "user" -> "Remote-User: ada";
      case "new user" -> "Remote-User: eve";
      case "reading user" -> "Remote-User: bob";
      case "invalid user" -> "Remote-User: " + "x".repeat(300);
      default -> {
        String body = "{\"secret\": \"" + secret + "\"}";
        yield "Cookie: "
            + new ApiClient(server, "")
                .send("POST", "/-/api/v1/session", body, "Content-Type: application/json", ORIGIN)
                .header("Set-Cookie")
                .replaceFirst(";.*", "");
      }
    };
  }
}
