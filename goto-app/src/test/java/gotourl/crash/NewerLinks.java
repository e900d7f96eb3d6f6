package gotourl.crash;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.crash.FailoverClient.Answer;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Creates links that use features added in 0.3.0, and checks that a server serves them. */
final class NewerLinks {

  private static final String LINKS = "/-/api/v1/links";

  private static final List<String> BODIES =
      List.of(
          """
          {"shortCode": "docs", "longUrl": "https://a.example/docs", "extraPath": "append", "aliases": ["manual"]}\
          """,
          """
          {"shortCode": "jira", "longUrl": "https://a.example/", "template": "https://a.example/browse/{1}"}\
          """,
          """
          {"shortCode": "team", "longUrl": "https://a.example/team", "owner": "group:Sales"}\
          """,
          """
          {"shortCode": "shop", "longUrl": "https://a.example/closed"}\
          """);

  /** The body of an edit that adds redirect rules to an existing link. */
  private static final String RULES =
      """
      {"longUrl": "https://a.example/en", "rules": [{"longUrl": "https://a.example/fr",
        "conditions": [{"type": "preferredLanguage", "value": "fr"}]}]}\
      """;

  private static final String FALLBACK = "{\"unknownRedirect\": \"https://old.example/{path}\"}";

  private static final Map<String, String> TARGETS =
      Map.of(
          "/docs", "https://a.example/docs",
          "/docs/api/v2", "https://a.example/docs/api/v2",
          "/manual", "https://a.example/docs",
          "/manual/faq", "https://a.example/docs/faq",
          "/jira", "https://a.example/",
          "/jira/ABC-1", "https://a.example/browse/ABC-1",
          "/team", "https://a.example/team",
          "/shop", "https://a.example/fr",
          "/not/here", "https://old.example/not/here");

  private static final String SECRET_TARGET = "https://a.example/secret";

  /** Maps the path of each private link to its host. */
  private static final Map<String, String> PRIVATE_HOSTS =
      Map.of(
          "/plans", "localhost",
          "/plans-alias", "localhost",
          "/existed", "team.example",
          "/added", "team.example");

  private NewerLinks() {}

  static void create(FailoverClient client) throws IOException {
    for (String body : BODIES) {
      assertSaved(client.send("POST", LINKS, body));
    }
    assertSaved(client.send("PATCH", LINKS + "/shop", RULES));
    assertSaved(client.send("PATCH", "/-/api/v1/domains/DEFAULT", FALLBACK));
    createPrivate(client);
  }

  /** Creates private links, some of which start out public. */
  private static void createPrivate(FailoverClient client) throws IOException {
    String link = "{\"shortCode\": \"%s\", \"longUrl\": \"" + SECRET_TARGET + "\", %s}";
    String onDomain = "\"domain\": \"team.example\"";
    String makePrivate = "{\"private\": true}";
    assertSaved(
        client.send("POST", LINKS, link.formatted("plans", "\"aliases\": [\"plans-alias\"]")));
    assertSaved(client.send("PATCH", LINKS + "/plans", makePrivate));
    assertSaved(client.send("POST", "/-/api/v1/domains", "{\"name\": \"team.example\"}"));
    assertSaved(client.send("POST", LINKS, link.formatted("existed", onDomain)));
    assertSaved(client.send("PATCH", "/-/api/v1/domains/team.example", makePrivate));
    assertSaved(client.send("POST", LINKS, link.formatted("added", onDomain)));
  }

  private static void assertSaved(Answer answer) {
    assertThat(answer.status()).as(answer.body()).isBetween(200, 201);
  }

  static void assertServed(FailoverClient client) throws IOException {
    for (var expected : TARGETS.entrySet()) {
      assertThat(visit(client, expected.getKey()).location())
          .as(expected.getKey())
          .isEqualTo(expected.getValue());
    }
    for (var link : PRIVATE_HOSTS.entrySet()) {
      String host = "Host: " + link.getValue();
      assertThat(client.send("HEAD", link.getKey(), "", host).status())
          .as(link.getKey())
          .isEqualTo(401);
      assertThat(client.send("HEAD", link.getKey(), "", host, client.authorization()).location())
          .isEqualTo(SECRET_TARGET);
    }
    assertThat(client.send("GET", LINKS + "?owner=group:Sales", "").body())
        .contains("\"shortCode\":\"team\"")
        .doesNotContain("\"shortCode\":\"docs\"");
  }

  /**
   * Requests a short link with HEAD. That does not count as a click, so it does not disturb the
   * tests that count the clicks of their own requests.
   */
  private static Answer visit(FailoverClient client, String path) throws IOException {
    return client.send("HEAD", path, "", "Accept-Language: fr");
  }
}
