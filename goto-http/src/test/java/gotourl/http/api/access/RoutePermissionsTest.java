package gotourl.http.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.UserException;
import gotourl.api.ApiRouteList;
import gotourl.compat.shlink.ShlinkRouteList;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestMcp;
import gotourl.http.fixture.TestShlink;
import gotourl.http.fixture.TestTeam;
import gotourl.http.fixture.TestYourls;
import gotourl.http.handler.ApiOptions;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks every route of the native, Shlink and YOURLS APIs, and every MCP tool, against every kind
 * of caller.
 */
class RoutePermissionsTest {

  /**
   * The permissions of each kind of caller. The callers "key tag" and "key domain" are API keys
   * with the create, read and write scopes. They are limited to the tag or the domain of the test
   * link named "own". The word "restricted" means that the server runs with {@code -member-access
   * own}. A "limited" user is limited to the domain of the link "own".
   */
  private static final String CALLERS =
      """
      anonymous                  |
      key read                   | read read-all list-tags export
      key create                 | create list-owners
      key write                  | write write-all list-owners hand-over orphans edit-all
      key tag                    | read create write share list-tags hand-over
      key domain                 | read create write share hand-over orphans
      key admin                  | EDITOR admin
      user viewer                | person read read-all list-tags export
      user viewer restricted     | person read read-all list-tags export
      user member                | person MEMBER read-all
      user member restricted     | person MEMBER
      user editor                | person EDITOR
      user editor restricted     | person EDITOR
      user admin                 | person EDITOR admin
      user admin restricted      | person EDITOR admin
      personal member            | MEMBER read-all
      personal member restricted | MEMBER
      personal editor            | EDITOR
      proxy member               | person MEMBER read-all
      user viewer limited        | person read list-tags export
      user member limited        | person MEMBER
      user editor limited        | person MEMBER hand-over orphans
      personal editor limited    | MEMBER hand-over orphans
      """
          .replace("EDITOR", "MEMBER read-all write-all share-all hand-over orphans edit-all")
          .replace("MEMBER", "read create write share list-tags list-owners export");

  /**
   * The routes of the native API. The columns are:
   *
   * <ol>
   *   <li>The route.
   *   <li>The permission that the route requires. Every caller has the permission "anyone", and
   *       every authenticated caller has "known".
   *   <li>For a route that acts on a link, the permission that is required if the link belongs to
   *       someone else.
   *   <li>The request to send, if it cannot be derived from the route.
   * </ol>
   */
  private static final String NATIVE =
      """
      GET /links                                          | read
      GET /links/{shortCode}                              | read      | read-all
      GET /external-ids/{externalId}                      | read      | read-all
      GET /links/{shortCode}/history                      | read      | read-all
      GET /links/{shortCode}/explain                      | read      | read-all
      GET /links/{shortCode}/qr.svg                       | read      | read-all
      GET /links/{shortCode}/qr.png                       | read      | read-all
      POST /links/{shortCode}/qr.svg                      | read      | read-all
      POST /links/{shortCode}/qr.png                      | read      | read-all
      POST /simulations                                   | read-all
      GET /lookup                                         | read
      GET /icons/{host}                                   | read
      GET /stats                                          | read      | read-all  | stats?code=LINK
      GET /stats/live                                     | read      | read-all  | stats/live?code=LINK
      GET /stats/imported                                 | read
      GET /stats/destinations                             | read      | read-all  | stats/destinations?code=LINK
      GET /clicks                                         | read      | read-all  | clicks?code=LINK
      GET /stats/job                                      | read      | read-all  | stats/job?code=LINK
      GET /clicks/job                                     | read      | read-all  | clicks/job?code=LINK
      GET /shared-stats                                   | anyone
      GET /utm-templates                                  | known
      GET /tags                                           | list-tags |           | tags
      GET /domains                                        | read
      GET /domains/{name}                                 | read
      GET /export                                         | export    |           | export
      GET /account                                        | person
      POST /account/password                              | person
      POST /account/identity                              | person
      POST /account/keys                                  | person
      DELETE /account/keys/{id}                           | person
      POST /account/passkey-options                       | person
      POST /account/passkeys                              | person
      PATCH /account/passkeys/{id}                        | person
      DELETE /account/passkeys/{id}                       | person
      POST /session/passkey-options                       | anyone
      POST /session/invitation-check                      | anyone
      GET /session/methods                                | anyone
      POST /account/two-factor-setup                      | person
      POST /account/two-factor-removal                    | person
      POST /account/recovery-codes                        | person
      POST /session/two-factor-setup                      | anyone
      POST /session/two-factor                            | anyone
      GET /session                                        | known
      POST /session                                       | anyone
      DELETE /session                                     | known
      GET /sessions                                       | known
      DELETE /sessions/{id}                               | known
      POST /links                                         | create
      POST /bulk-links                                    | create
      PATCH /links/{shortCode}                            | write     | write-all
      DELETE /links/{shortCode}                           | write     | write-all
      PATCH /external-ids/{externalId}                    | write     | write-all
      DELETE /external-ids/{externalId}                   | write     | write-all
      POST /links/{shortCode}/restore                     | write     | write-all
      POST /links/{shortCode}/history/{version}/restore   | write     | write-all
      POST /links/{shortCode}/broken/dismissal            | write     | write-all
      DELETE /links/{shortCode}/broken/dismissal          | write     | write-all
      POST /changes                                       | write     | write-all | changes [{'shortCode': 'LINK', 'domain': 'DOMAIN'}]
      POST /apply-plan                                    | read
      POST /apply                                         | share
      POST /qr.zip                                        | read
      POST /links.csv                                     | read
      GET /qr.svg                                         | create
      DELETE /clicks                                      | write     | write-all | clicks?code=LINK
      GET /shares                                         | share
      POST /shares                                        | share     | share-all | shares {'shortCode': 'LINK', 'domain': 'DOMAIN'}
      DELETE /shares/{id}                                 | share
      GET /owners                                         | list-owners
      POST /owners/handover                               | hand-over
      PUT /utm-templates/{name}                           | edit-all
      DELETE /utm-templates/{name}                        | edit-all
      PATCH /tags/{tag}                                   | edit-all
      DELETE /tags/{tag}                                  | edit-all
      POST /hosts/{host}/disable                          | admin
      POST /domains                                       | admin
      PATCH /domains/{name}                               | admin
      DELETE /domains/{name}                              | admin
      POST /import                                        | admin
      GET /jobs                                           | read
      GET /jobs/{id}                                      | admin     |           | jobs/1
      DELETE /jobs/{id}                                   | admin     |           | jobs/1
      GET /jobs/{id}/report                               | admin     |           | jobs/1/report
      POST /jobs/{id}/undo                                | admin
      POST /replacements                                  | share
      POST /replacements/preview                          | share
      GET /webhooks                                       | admin
      POST /webhooks                                      | admin
      GET /webhooks/{id}                                  | admin
      PATCH /webhooks/{id}                                | admin
      DELETE /webhooks/{id}                               | admin
      POST /webhooks/{id}/secret                          | admin
      POST /webhooks/{id}/test                            | admin
      GET /webhooks/{id}/deliveries                       | admin
      GET /webhooks/{id}/deliveries/{delivery}            | admin
      POST /webhooks/{id}/deliveries/{delivery}/redeliver | admin
      GET /secrets                                        | admin
      POST /secrets                                       | admin
      DELETE /secrets/{number}                            | admin
      GET /users                                          | admin
      POST /password-checks                               | admin
      GET /groups                                         | admin
      POST /users                                         | admin
      POST /proxy-users                                   | admin
      GET /users/{number}                                 | admin
      PATCH /users/{number}                               | admin
      DELETE /users/{number}                              | admin
      POST /users/{number}/invitation                     | admin
      DELETE /users/{number}/keys/{id}                    | admin
      POST /visit-tokens                                  | known
      DELETE /users/{number}/passkeys/{id}                | admin
      DELETE /users/{number}/sessions                     | admin
      DELETE /users/{number}/two-factor                   | admin
      POST /sign-in-links                                 | admin
      GET /server                                         | admin
      GET /audit-log                                      | admin
      POST /backup                                        | admin
      """;

  private static final String SHLINK =
      """
      GET /health                                         | anyone
      GET /mercure-info                                   | known
      GET /short-urls                                     | read
      POST /short-urls                                    | create
      GET /short-urls/shorten                             | create
      GET /short-urls/{shortCode}                         | read      | read-all
      PATCH /short-urls/{shortCode}                       | write     | write-all
      DELETE /short-urls/{shortCode}                      | write     | write-all
      GET /short-urls/{shortCode}/redirect-rules          | read      | read-all
      POST /short-urls/{shortCode}/redirect-rules         | share     | share-all
      PATCH /short-urls/{shortCode}/redirect-rules        | share     | share-all
      GET /short-urls/{shortCode}/visits                  | read      | read-all
      DELETE /short-urls/{shortCode}/visits               | write     | write-all
      GET /tags                                           | read
      GET /tags/stats                                     | read
      PUT /tags                                           | edit-all  |           | tags {'oldName': 'own', 'newName': 'own'}
      DELETE /tags                                        | edit-all  |           | tags?tags[]=unused
      GET /tags/{tag}/visits                              | read
      GET /domains                                        | read
      PATCH /domains/redirects                            | admin
      GET /domains/{domain}/visits                        | read
      GET /visits                                         | read
      GET /visits/non-orphan                              | read
      GET /visits/orphan                                  | read
      DELETE /visits/orphan                               | orphans
      """;

  private static final String YOURLS =
      """
      shorturl  | create
      expand    | read | read-all
      url-stats | read | read-all
      stats     | known
      db-stats  | known
      version   | known
      """;

  private static final String MCP =
      """
      create_links          | create |           | 'links': [{'longUrl': 'https://example.org/', 'tags': ['own']}]
      find_links            | read   |           | 'limit': 1
      get_link              | read   | read-all  | 'link': 'LINK'
      update_link           | write  | write-all | 'link': 'LINK'
      trash_link            | write  | write-all | 'link': 'LINK'
      restore_link          | write  | write-all | 'link': 'LINK'
      get_statistics        | read   | read-all  | 'link': 'LINK'
      list_domains_and_tags | read   |           | 'search': 'own'
      """;

  private record Row(String route, String needs, String needsIfForeign, String request) {}

  /**
   * The link or alias that a request acts on. {@code isForeign} means that the link belongs to
   * another group. The setup swaps the tags and owners of the two aliases, so a route fails the
   * test if it checks permissions against the alias instead of its link.
   */
  private record Target(String code, String domain, boolean isForeign, boolean isAlias) {}

  private static final Target OWN = new Target("own", "DEFAULT", false, false);
  private static final List<Target> TARGETS =
      List.of(
          OWN,
          new Target("own-alias", "DEFAULT", false, true),
          new Target("foreign", "go.example", true, false),
          new Target("foreign-alias", "go.example", true, true));

  private interface Sender {
    int send(Row row, Target target) throws IOException;
  }

  private final TestAccounts accounts = new TestAccounts();
  private final List<String> faults = new ArrayList<>();

  /** The caller's API key, if it has one. */
  private String key = "";

  RoutePermissionsTest() throws IOException {
    accounts.restart(TestAccounts.SETUP.apis(new ApiOptions(true, true, Set.of())));
    accounts.server().outbound().enable();
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  @Test
  void theTablesListEveryRoute() throws IOException {
    assertThat(rows(NATIVE).map(Row::route))
        .containsExactlyInAnyOrderElementsOf(ApiRouteList.all());
    assertThat(rows(SHLINK).map(Row::route))
        .containsExactlyInAnyOrderElementsOf(ShlinkRouteList.all());
    var _ = caller("key read");
    String actions =
        yourls("action=unknown&format=simple").body().replaceAll(".* must be |\\.\\s*$", "");
    assertThat(rows(YOURLS).map(Row::route))
        .containsExactlyInAnyOrder(actions.split(", | or ", -1));
    assertThat(rows(NATIVE + SHLINK).filter(row -> row.route.contains("{shortCode}")))
        .noneMatch(row -> row.needsIfForeign.isEmpty());
  }

  static Stream<String> callers() {
    return rows(CALLERS).map(Row::route);
  }

  @ParameterizedTest
  @MethodSource("callers")
  void aCallerCanUseExactlyItsRoutes(String kind) throws IOException {
    Caller caller = caller(kind).with("If-Match: \"999\"").with("Share-Token: " + setUp());
    boolean isAnonymous = kind.equals("anonymous");
    String own = rows(CALLERS).filter(row -> row.route.equals(kind)).findAny().orElseThrow().needs;
    List<String> permissions =
        List.of((own + (isAnonymous ? " anyone" : " anyone known")).split(" ", -1));

    walk(NATIVE, permissions, (row, target) -> sendNative(caller, row, target));
    if (isAnonymous || !key.isEmpty()) {
      walk(SHLINK, permissions, this::sendShlink);
      walk(YOURLS, permissions, this::sendYourls);
    }
    if (key.isEmpty()) {
      assertThat(caller.postToMcp().status()).isEqualTo(401);
    } else {
      assertThat(new TestMcp(accounts.server(), key).list().column("result.tools", "name"))
          .isEqualTo(
              rows(MCP).filter(row -> permissions.contains(row.needs)).map(Row::route).toList());
      walk(MCP, permissions, this::callTool);
    }
    assertThat(faults).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"viewer", TestTeam.RESTRICTED, "member", "editor", "admin"})
  @Tag("slow")
  @Tag("main")
  void eachRouteShowsAndChangesExactlyTheLinksOfARole(String role)
      throws IOException, UserException {
    new LinkRouteChecks(new TestTeam(accounts, role)).runAll();
  }

  private Caller caller(String kind) throws IOException {
    String[] words = kind.split(" ", -1);
    if (kind.endsWith("restricted")) {
      accounts.server().showMembersOnlyOwnLinks();
    }
    String scopes = "'scopes': ['create', 'read', 'write']";
    return switch (words[0]) {
      case "key" -> {
        String fields =
            switch (words[1]) {
              case "tag" -> scopes + ", 'tags': ['own']";
              case "domain" -> scopes + ", 'domains': ['DEFAULT']";
              default -> "'scopes': ['%s']".formatted(words[1]);
            };
        yield withKey(accounts.admin().post("secrets", "{'name': 'key', %s}".formatted(fields)));
      }
      case "user" -> join(kind);
      case "personal" ->
          withKey(
              join(kind)
                  .post(
                      "account/keys",
                      "{'name': 'key', %s, 'currentPassword': '%s'}"
                          .formatted(scopes, TestAccounts.PASSWORD)));
      case "proxy" -> accounts.throughProxy("ada", "sales");
      default -> accounts.anonymous();
    };
  }

  private Caller withKey(ApiClient.Reply created) {
    key = String.valueOf(created.field("secret"));
    return accounts.withKey(created);
  }

  private Caller join(String kind) throws IOException {
    Caller user = accounts.join(TestAccounts.ADA, kind.split(" ", -1)[1]);
    String domains = kind.endsWith("limited") ? "['DEFAULT']" : "null";
    assertThat(
            accounts
                .admin()
                .patch(user.user(), "{'groups': ['sales'], 'domains': %s}".formatted(domains))
                .status())
        .isEqualTo(200);
    return user;
  }

  /**
   * Creates the test links, an export job and a share (a read-only statistics URL). Returns the
   * share's token.
   */
  private String setUp() throws IOException {
    Caller admin = accounts.admin();
    admin.post("domains", "{'name': 'go.example'}");
    String link =
        "{'longUrl': 'https://example.org/', 'shortCode': '%1$s', 'aliases': ['%1$s-alias'],"
            + " 'externalId': '%1$s', 'tags': ['%1$s'], 'domain': '%2$s', 'owner': 'group:%3$s'}";
    assertThat(admin.post("links", link.formatted("own", "DEFAULT", "sales")).status())
        .isEqualTo(201);
    assertThat(admin.post("links", link.formatted("foreign", "go.example", "legal")).status())
        .isEqualTo(201);
    Link ownAlias = stored("own-alias");
    Link foreignAlias = stored("foreign-alias");
    copyMetadata(ownAlias, foreignAlias);
    copyMetadata(foreignAlias, ownAlias);
    admin.get("export");
    return String.valueOf(admin.post("shares", "{'shortCode': 'own'}").field("url"))
        .replaceAll(".*=", "");
  }

  private Link stored(String code) {
    LinkStore store = accounts.server().store();
    return store.domains().current().all().stream()
        .map(domain -> LinkKey.ofStored(domain.domain(), code))
        .flatMap(each -> store.find(each).toCompletableFuture().join().stream())
        .findAny()
        .orElseThrow();
  }

  private void copyMetadata(Link from, Link to) {
    var saving =
        accounts
            .server()
            .store()
            .replace(to.key(), to.version(), to.content().withMetadata(from.metadata()));
    assertThat(saving.toCompletableFuture().join()).isInstanceOf(LinkStore.Saved.class);
  }

  private void walk(String table, List<String> permissions, Sender sender) throws IOException {
    for (Row row : rows(table).toList()) {
      for (Target target : row.needsIfForeign.isEmpty() ? List.of(OWN) : TARGETS) {
        int status = sender.send(row, target);
        boolean isAllowed =
            permissions.contains(target.isForeign ? row.needsIfForeign : row.needs)
                // Shlink has no aliases, so its API must refuse a request for an alias.
                && !(target.isAlias && table.equals(SHLINK));
        // A caller who may use the route must not learn that a hidden link exists.
        boolean isHidden =
            target.isForeign
                && permissions.contains(row.needs)
                && !permissions.contains("read-all");
        List<Integer> refusals = isHidden ? List.of(404) : List.of(401, 403, 404);
        if (status == 500
            || (isAllowed ? List.of(401, 403, 404).contains(status) : !refusals.contains(status))) {
          faults.add("%s on %s: %d".formatted(row.route, target.code, status));
        }
      }
    }
  }

  /**
   * Sends a request to the native API that tests the caller's permissions without changing
   * anything, and returns its status. The request is made invalid on purpose. If it would change a
   * link, it has an If-Match header with the wrong version. Most other requests have an unknown
   * query parameter. The server checks permissions first, so the status still shows whether the
   * caller is allowed.
   */
  private static int sendNative(Caller caller, Row row, Target target) throws IOException {
    String[] request = request(row, target);
    String method = row.route.split(" ", 2)[0];
    if (request.length > 1) {
      ApiClient.Reply reply = caller.send(method, request[0], request[1]);
      return reply.status() == 200
          ? Integer.parseInt(TestTeam.column(reply, ApiClient.ITEMS, "status").getFirst())
          : reply.status();
    }
    String path = request[0];
    if (!row.needsIfForeign.isEmpty()) {
      path += (path.contains("?") ? "&" : "?") + "domain=" + target.domain;
    } else if (row.request.isEmpty()) {
      path += "?unknown=1";
    }
    if (row.route.matches("PATCH /(links|external-ids)/.*")) {
      return caller.patch(path, "{}").status();
    }
    try (RawClient client = caller.open(method, path)) {
      return client.readHead().status();
    }
  }

  private int sendShlink(Row row, Target target) throws IOException {
    String[] request = request(row, target);
    String path =
        "%s%sdomain=%s&apiKey=%s"
            .formatted(request[0], request[0].contains("?") ? "&" : "?", target.domain, key);
    int status =
        new TestShlink.Client(accounts.server(), key)
            .send(row.route.split(" ", 2)[0], path, request.length > 1 ? request[1] : "{}")
            .response()
            .status();
    if (row.route.equals("DELETE /short-urls/{shortCode}")) {
      accounts.admin().post("links/%s/restore?domain=%s".formatted(target.code, target.domain), "");
    }
    return status;
  }

  /** Returns the status that the API would have for the outcome of a tool. */
  private int callTool(Row row, Target target) throws IOException {
    String url =
        "http://%s/%s".formatted(target.isForeign ? "go.example" : "goto.example", target.code);
    TestMcp.Result result =
        new TestMcp(accounts.server(), key).call(row.route, row.request.replace("LINK", url));
    if (row.route.equals("trash_link")) {
      accounts.admin().post("links/%s/restore?domain=%s".formatted(target.code, target.domain), "");
    }
    if (!result.isError()) {
      return 200;
    }
    if (result.text().startsWith("This is an alias")) {
      return 409;
    }
    return result.text().matches("There is no such link.|This is not a short URL.*") ? 404 : 403;
  }

  private int sendYourls(Row row, Target target) throws IOException {
    String site = target.isForeign ? "http://go.example/" : "";
    return yourls("action=%s&shorturl=%s%s".formatted(row.route, site, target.code)).status();
  }

  private RawClient.Response yourls(String query) throws IOException {
    return accounts.server().get(TestYourls.PATH + "?signature=" + key + "&" + query);
  }

  /** Returns the path of a row's request, followed by its body if it has one. */
  private static String[] request(Row row, Target target) {
    return (row.request.isEmpty() ? row.route.split(" /", 2)[1] : row.request)
        .replaceAll("\\{shortCode}|LINK", target.code)
        .replaceAll("\\{name}|\\{domain}|DOMAIN", target.domain)
        .replace("{externalId}", target.code.replace("-alias", ""))
        .replace("{tag}", "own")
        .replaceAll("\\{\\w+}", "1")
        .split(" ", 2);
  }

  private static Stream<Row> rows(String table) {
    return table
        .lines()
        .map(line -> (line + "|||").split(" *\\| *", -1))
        .map(cells -> new Row(cells[0], cells[1], cells[2], cells[3]));
  }
}
