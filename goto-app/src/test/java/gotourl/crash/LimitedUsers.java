package gotourl.crash;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.crash.FailoverClient.Answer;
import gotourl.support.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Users who are limited to domains, whom no older release may let in. */
final class LimitedUsers {

  /** The flags with which a server accepts the proxy user. */
  static final String[] FLAGS = {
    "-trust-proxy",
    "127.0.0.1",
    "-trust-user-header",
    "Remote-User",
    "-trust-groups-header",
    "Remote-Groups"
  };

  private static final String API = "/-/api/v1/";
  private static final String ORIGIN = "Origin: http://localhost";
  private static final String PASSWORD = "correct horse battery";
  private static final String PROXY = "Remote-User: pat";

  private final List<String> paths = new ArrayList<>();

  /** The headers that authenticate a session, a personal API key and a proxy user. */
  private final List<String> headers = new ArrayList<>(List.of(PROXY));

  private String resetToken = "";

  void create(FailoverClient admin) throws IOException {
    Answer invited =
        send(
            admin,
            "POST",
            "users",
            "{'name': 'Ada', 'email': 'ada@example.org', 'role': 'editor'}");
    paths.add("users/" + field(invited, "number"));
    try (FailoverClient browser = admin.as("")) {
      String accept =
          "{'invitation': '%s', 'password': '%s', 'remember': true}"
              .formatted(token(invited), PASSWORD);
      String cookie =
          "Cookie: "
              + String.valueOf(send(browser, "POST", "session", accept).headers().get("set-cookie"))
                  .split(";", 2)[0];
      String key = "{'name': 'k', 'scopes': ['read'], 'currentPassword': '%s'}".formatted(PASSWORD);
      headers.add(cookie);
      headers.add(
          "Authorization: Bearer "
              + field(send(browser, "POST", "account/keys", key, cookie), "secret"));
      paths.add("users/" + field(send(browser, "GET", "session", "", PROXY), "number"));
    }
    resetToken = token(send(admin, "POST", paths.getFirst() + "/invitation", ""));
    for (String path : paths) {
      assertThat(send(admin, "PATCH", path, "{'domains': ['DEFAULT']}").status()).isEqualTo(200);
    }
  }

  /** Checks a release, after an admin has tried every way of giving the users access there. */
  void assertRefused(FailoverClient admin) throws IOException {
    for (String path : paths) {
      assertThat(field(send(admin, "GET", path, ""), "disabled")).isEqualTo("true");
      for (String change :
          List.of("{'disabled': false}", "{'hasPassword': false}", "{'name': 'B'}")) {
        assertThat(send(admin, "PATCH", path, change).status()).as(change).isEqualTo(500);
      }
      assertThat(send(admin, "POST", path + "/invitation?mode=recover", "").status())
          .isGreaterThan(400);
    }
    try (FailoverClient browser = admin.as("")) {
      for (String header : headers) {
        assertThat(send(browser, "GET", "links", "", header).status()).as(header).isIn(401, 403);
      }
      // New groups make the server save the proxy user.
      assertThat(send(browser, "GET", "links", "", PROXY, "Remote-Groups: it").status())
          .isGreaterThan(400);
      assertThat(signIn(browser, "'email': 'ada@example.org'").status()).isEqualTo(401);
      assertThat(signIn(browser, "'invitation': '%s'".formatted(resetToken)).status())
          .isEqualTo(401);
    }
  }

  void assertLimited(FailoverClient admin) throws IOException {
    try (FailoverClient browser = admin.as("")) {
      for (String header : headers) {
        assertThat(field(send(browser, "GET", "session", "", header), "domains"))
            .as(header)
            .isEqualTo("[DEFAULT]");
      }
      assertThat(field(signIn(browser, "'email': 'ada@example.org'"), "domains"))
          .isEqualTo("[DEFAULT]");
    }
  }

  private static Answer signIn(FailoverClient browser, String identity) throws IOException {
    return send(browser, "POST", "session", "{%s, 'password': '%s'}".formatted(identity, PASSWORD));
  }

  /** Sends a request on a new connection, because an internal error closes its connection. */
  private static Answer send(
      FailoverClient client, String method, String path, String body, String... headers)
      throws IOException {
    List<String> all = new ArrayList<>(List.of(headers));
    all.add(ORIGIN);
    client.close();
    return client.send(method, API + path, body.replace('\'', '"'), all.toArray(String[]::new));
  }

  private static String field(Answer answer, String name) {
    assertThat(answer.status()).as(answer.body()).isBetween(200, 201);
    return String.valueOf(JsonTree.object(answer.body()).get(name));
  }

  private static String token(Answer invited) {
    return field(invited, "invitationUrl").replaceAll(".*#invitation=|&.*", "");
  }
}
