package gotourl.http;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.UserException;
import gotourl.api.ApiRouteList;
import gotourl.http.TestAccounts.Caller;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks every route of the API against every role, and against the links of every kind of owner.
 */
class RolePermissionsTest {

  /** The roles that may call each route. A member may also call all routes of a viewer. */
  private static final String PERMISSIONS =
      """
      GET /links                                         | viewer editor admin
      GET /links/{shortCode}                             | viewer editor admin
      GET /links/{shortCode}/history                     | viewer editor admin
      GET /links/{shortCode}/explain                     | viewer editor admin
      GET /links/{shortCode}/qr.svg                      | viewer editor admin
      GET /links/{shortCode}/qr.png                      | viewer editor admin
      POST /links/{shortCode}/qr.svg                     | viewer editor admin
      POST /links/{shortCode}/qr.png                     | viewer editor admin
      GET /icons/{host}                                  | viewer editor admin
      GET /stats                                         | viewer editor admin
      GET /stats/live                                    | viewer editor admin
      GET /clicks                                        | viewer editor admin
      GET /shared-stats                                  | viewer editor admin
      GET /utm-templates                                 | viewer editor admin
      GET /tags                                          | viewer editor admin
      GET /domains                                       | viewer editor admin
      GET /domains/{name}                                | viewer editor admin
      GET /export                                        | viewer editor admin
      GET /account                                       | viewer editor admin
      POST /account/password                             | viewer editor admin
      POST /account/identity                             | viewer editor admin
      POST /account/keys                                 | viewer editor admin
      DELETE /account/keys/{id}                          | viewer editor admin
      POST /account/passkey-options                      | viewer editor admin
      POST /account/passkeys                             | viewer editor admin
      PATCH /account/passkeys/{id}                       | viewer editor admin
      DELETE /account/passkeys/{id}                      | viewer editor admin
      POST /session/passkey-options                      | viewer editor admin
      GET /session                                       | viewer editor admin
      POST /session                                      | viewer editor admin
      DELETE /session                                    | viewer editor admin
      GET /sessions                                      | viewer editor admin
      DELETE /sessions/{id}                              | viewer editor admin
      POST /links                                        | member editor admin
      PATCH /links/{shortCode}                           | member editor admin
      DELETE /links/{shortCode}                          | member editor admin
      POST /links/{shortCode}/restore                    | member editor admin
      POST /links/{shortCode}/history/{version}/restore  | member editor admin
      POST /changes                                      | member editor admin
      GET /qr.svg                                        | member editor admin
      DELETE /clicks                                     | member editor admin
      GET /shares                                        | member editor admin
      POST /shares                                       | member editor admin
      DELETE /shares/{id}                                | member editor admin
      GET /owners                                        | member editor admin
      POST /owners/handover                              | editor admin
      PUT /utm-templates/{name}                          | editor admin
      DELETE /utm-templates/{name}                       | editor admin
      PATCH /tags/{tag}                                  | editor admin
      DELETE /tags/{tag}                                 | editor admin
      POST /hosts/{host}/disable                         | admin
      POST /domains                                      | admin
      PATCH /domains/{name}                              | admin
      DELETE /domains/{name}                             | admin
      POST /import                                       | admin
      GET /jobs                                          | admin
      GET /jobs/{id}                                     | admin
      DELETE /jobs/{id}                                  | admin
      GET /jobs/{id}/report                              | admin
      POST /jobs/{id}/undo                               | admin
      GET /webhooks                                      | admin
      POST /webhooks                                     | admin
      GET /webhooks/{id}                                 | admin
      PATCH /webhooks/{id}                               | admin
      DELETE /webhooks/{id}                              | admin
      POST /webhooks/{id}/secret                         | admin
      POST /webhooks/{id}/test                           | admin
      GET /webhooks/{id}/deliveries                      | admin
      GET /webhooks/{id}/deliveries/{delivery}           | admin
      POST /webhooks/{id}/deliveries/{delivery}/redeliver | admin
      GET /secrets                                       | admin
      POST /secrets                                      | admin
      DELETE /secrets/{number}                           | admin
      GET /users                                         | admin
      GET /groups                                        | admin
      POST /users                                        | admin
      GET /users/{number}                                | admin
      PATCH /users/{number}                              | admin
      DELETE /users/{number}                             | admin
      POST /users/{number}/invitation                    | admin
      DELETE /users/{number}/keys/{id}                   | admin
      POST /visit-tokens                                 | viewer editor admin
      DELETE /users/{number}/passkeys/{id}               | admin
      POST /sign-in-links                                | admin
      GET /server                                        | admin
      GET /audit-log                                     | admin
      POST /backup                                       | admin
      """;

  private final TestAccounts accounts = new TestAccounts();

  RolePermissionsTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  @Test
  void theTableListsEveryRoute() {
    assertThat(permissions().keySet()).containsExactlyInAnyOrderElementsOf(ApiRouteList.all());
  }

  @ParameterizedTest
  @ValueSource(strings = {"viewer", TestTeam.RESTRICTED, "member", "editor", "admin"})
  void aRoleCanCallExactlyItsRoutes(String role) throws IOException, UserException {
    accounts.server().outbound().enable();
    TestTeam team = new TestTeam(accounts, role);
    team.admin.post(
        "links",
        "{'longUrl': 'https://example.org/', 'shortCode': '1', 'tags': ['1'], 'owner': '%s'}"
            .formatted(team.adaId));
    accounts.admin().post("domains", "{'name': 'go.example'}");
    accounts.admin().get("export"); // Creates job 1.
    Object share = accounts.admin().post("shares", "{'shortCode': '1'}").field("url");
    Caller user = team.ada.with("Share-Token: " + String.valueOf(share).replaceAll(".*=", ""));

    for (var row : permissions().entrySet()) {
      assertThat(isAllowed(user, row.getKey()))
          .as(row.getKey())
          .isEqualTo(includes(row.getValue(), role));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"viewer", TestTeam.RESTRICTED, "member", "editor", "admin"})
  @Tag("slow")
  void eachRouteShowsAndChangesExactlyTheLinksOfARole(String role)
      throws IOException, UserException {
    new LinkRouteChecks(new TestTeam(accounts, role)).runAll();
  }

  private static boolean includes(List<String> roles, String role) {
    return (role.equals("member") || role.equals(TestTeam.RESTRICTED))
        ? roles.contains("member") || roles.contains("viewer")
        : roles.contains(role);
  }

  /** Sends an invalid request, which changes nothing. Permissions are checked before validity. */
  private static boolean isAllowed(Caller user, String route) throws IOException {
    String[] parts =
        route.replace("{name}", "go.example").replaceAll("\\{\\w+}", "1").split(" /", 2);
    try (RawClient client = user.open(parts[0], parts[1] + "?unknown=1")) {
      int status = client.readHead().status();
      assertThat(status).as(route).isIn(400, 415, 403, 404);
      return status == 400 || status == 415;
    }
  }

  private static Map<String, List<String>> permissions() {
    Map<String, List<String>> roles = new TreeMap<>();
    PERMISSIONS
        .lines()
        .map(line -> line.split(" *\\| ", 2))
        .forEach(row -> roles.put(row[0], List.of(row[1].split(" ", -1))));
    return roles;
  }
}
