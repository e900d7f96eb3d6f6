package gotourl.http.api;

import static gotourl.http.fixture.TestAccounts.ADA;
import static gotourl.http.fixture.TestAccounts.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Role;
import gotourl.access.SignUpRules;
import gotourl.access.VisitPasses;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.ApiDescription;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestSignOn;
import gotourl.http.fixture.TestTwoFactor;
import gotourl.support.JsonSchema;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that the API treats a null field like an omitted field, in every request that is not an
 * edit.
 */
class ApiNullFieldsTest {

  private final TestAccounts accounts = new TestAccounts();
  private final JsonSchema document = new JsonSchema(new ApiDescription(accounts.server()).root());
  private final Caller admin = accounts.admin();
  private final Set<String> checked = new TreeSet<>();
  private int requests;

  ApiNullFieldsTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  @Test
  void nullEqualsAnOmittedFieldInEveryRequest() throws IOException {
    String invitation = TestAccounts.invitation(accounts.invite(ADA, "member"));
    String signIn = "'invitation': '%s', 'password': '%s'".formatted(invitation, PASSWORD);
    Caller member =
        accounts.withSession(
            accounts.anonymous().post("session", "{" + withNulls("SignIn", signIn) + "}"));
    Caller withoutPassword = accounts.throughProxy("pat@example.org", "");
    String url = "'longUrl': 'https://example.org/'";
    admin.post("links", "{'shortCode': 'a', 'tags': ['old'], " + url + "}");
    admin.post("domains", "{'name': 'p.example', 'private': true}");
    String key = "'name': 'k#', 'scopes': ['read']";

    check("NewLink", member, "POST", "links", url);
    check("NewLink", admin, "POST", "links", "'shortCode': 'c#', " + url);
    check("NewDomain", admin, "POST", "domains", "'name': 'd#.example'");
    check("NewSecret", admin, "POST", "secrets", key);
    check("NewPersonalKey", withoutPassword, "POST", "account/keys", key);
    check("NewShare", admin, "POST", "shares", "'shortCode': 'a'");
    check("NewShare", admin, "POST", "shares", "'tag': 'old'");
    check("NewShare", admin, "POST", "shares", "'utmCampaign': 'sale'");
    check("NewProxyUser", admin, "POST", "proxy-users", "'subject': 'p#'");
    check("NewUser", admin, "POST", "users", "'name': 'A', 'email': '#@a.org', 'role': 'viewer'");
    String visit = "'domain': 'DEFAULT', 'challenge': '" + VisitPasses.challenge("v") + "'";
    check("NewVisitToken", member, "POST", "visit-tokens", visit);
    check("NewWebhook", admin, "POST", "webhooks", "'url': 'https://a.example/#'");
    check("UtmParameters", admin, "PUT", "utm-templates/t#", "'source': 's'");
    check("UtmParameters", admin, "PUT", "utm-templates/t#", "'medium': 'm'");
    String replacement = "'mode': 'text', 'find': 'a', 'replace': 'b'";
    check("Replacement", admin, "POST", "replacements/preview", replacement);
    check("QrCodes", admin, "POST", "qr.zip", "'links': [{'shortCode': 'a'}]");
    check("LinkSelection", admin, "POST", "links.csv", "'links': [{'shortCode': 'a'}]");
    check("SimulationRequest", admin, "POST", "simulations", "'urls': ['http://goto.example/a']");
    String secret = String.valueOf(admin.post("secrets", "{" + key + "}").field("secret"));
    check("SignIn", accounts.anonymous(), "POST", "session", "'secret': '" + secret + "'");
    check("LinkRow", admin, "POST", "changes", "'shortCode': 'a', 'remove': 'bin'");
    String entry = "'shortCode': 'planned', " + url;
    check("ApplyRow", admin, "POST", "apply-plan?tag=old", "'entry': {" + entry + "}");
    check("ApplyRow", admin, "POST", "apply-plan?tag=old", "'link': 'a'");
    checkApplyEntry(entry);
    String confirmation = "'currentPassword': '" + PASSWORD + "'";
    check("PasswordConfirmation", member, "POST", "account/two-factor-setup", confirmation);
    checkTwoFactorConfirmation(member.post("account/two-factor-setup", "{" + confirmation + "}"));
    try (TestSignOn sso = new TestSignOn()) {
      sso.serve(new SignUpRules(Set.of(), Set.of(), Map.of(), Role.MEMBER));
      Caller ada = sso.accounts.join(ADA, "member");
      check("IdentityRequest", ada, "POST", "account/identity", confirmation);
    }

    assertThat(
            admin.get("audit-log?action=session.started").list("events").stream()
                .map(event -> String.valueOf(event.get("details"))))
        .as("the audit log names the method of each sign-in")
        .filteredOn(details -> details.contains("invitation"))
        .hasSize(1);
    assertThat(checked).containsAll(requestsWithOptionalFields());
  }

  /**
   * Checks that the request that confirms a two-factor setup accepts null for its optional field.
   * The {@code check} method cannot be used here, because it sends a request three times and this
   * request succeeds only once.
   */
  private void checkTwoFactorConfirmation(Reply setup) throws IOException {
    checked.add("TwoFactorConfirmation");
    String body = TestTwoFactor.finish(accounts, setup).replace("false", "null");
    assertThat(accounts.anonymous().post("session/two-factor", body).status()).isLessThan(300);
  }

  /** An entry is nested in its row, and a null also counts as omitted while its link is new. */
  private void checkApplyEntry(String members) throws IOException {
    checked.add("ApplyEntry");
    String row = "{'entry': {%s}}";
    Reply reply =
        admin.postRows(
            "apply-plan?tag=old",
            row.formatted(members),
            row.formatted(withNulls("ApplyEntry", members)));
    assertThat(reply.rows().getLast())
        .containsEntry("status", 200L)
        .containsEntry("changes", reply.rows().getFirst().get("changes"));
  }

  private List<String> requestsWithOptionalFields() {
    return document.at("components/schemas").keySet().stream()
        .filter(name -> Boolean.FALSE.equals(schema(name).get("additionalProperties")))
        .filter(name -> !name.endsWith("Change"))
        .filter(name -> !optionalFields(name).isEmpty())
        .toList();
  }

  /**
   * Checks that null fields do not change the response to a request. The request is first sent
   * twice with only the given JSON members, to find out which response values are stable. It is
   * then sent with every other optional field set to null, and must return the same stable values,
   * apart from timestamps. Each {@code #} in the path or the members is replaced with a unique
   * number.
   */
  private void check(String schema, Caller caller, String method, String path, String members)
      throws IOException {
    checked.add(schema);
    Map<String, @Nullable Object> expected = send(caller, method, path, members);
    assertThat((Long) expected.get("status")).as("%s: %s", schema, expected).isLessThan(300);
    Map<String, @Nullable Object> again = send(caller, method, path, members);
    expected.keySet().removeIf(name -> !Objects.equals(expected.get(name), again.get(name)));
    expected.keySet().removeIf(name -> name.endsWith("At"));

    assertThat(send(caller, method, path, withNulls(schema, members)))
        .as("%s with %s", schema, members)
        .containsAllEntriesOf(expected);
  }

  /** Adds null for each optional field that is missing. */
  private String withNulls(String schema, String members) {
    Stream<String> nulls =
        optionalFields(schema).entrySet().stream()
            .filter(field -> !members.contains("'" + field.getKey() + "':"))
            .map(field -> "'" + field.getKey() + "': null");
    return Stream.concat(Stream.of(members).filter(text -> !text.isEmpty()), nulls)
        .collect(Collectors.joining(", "));
  }

  private Map<String, @Nullable Object> send(
      Caller caller, String method, String path, String members) throws IOException {
    String unique = Integer.toString(++requests);
    String body = "{" + members.replace("#", unique) + "}";
    if (path.equals("changes")) {
      Reply rows = caller.post(path, "[" + body + "]");
      return new HashMap<>(rows.list(ApiClient.ITEMS).getFirst());
    }
    if (path.startsWith("apply-plan")) {
      return new HashMap<>(caller.postRows(path, body).rows().getFirst());
    }
    Reply reply = caller.send(method, path.replace("#", unique), body);
    Map<String, @Nullable Object> result = new HashMap<>(reply.json());
    result.put("status", (long) reply.status());
    return result;
  }

  private Map<String, @Nullable Object> schema(String name) {
    return document.at("components/schemas/" + name);
  }

  private Map<String, @Nullable Object> optionalFields(String name) {
    Map<String, @Nullable Object> fields =
        new HashMap<>(JsonSchema.object(schema(name).get("properties")));
    if (schema(name).get("required") instanceof List<?> required) {
      fields.keySet().removeIf(required::contains);
    }
    return fields;
  }
}
