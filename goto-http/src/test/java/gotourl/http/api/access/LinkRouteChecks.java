package gotourl.http.api.access;

import static gotourl.http.fixture.TestTeam.codes;
import static gotourl.http.fixture.TestTeam.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import gotourl.api.ApiRouteList;
import gotourl.click.Orphan;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestTeam;
import gotourl.link.Link;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Checks that each route shows and changes only the links that the user Ada may access, depending
 * on who owns them. {@code RoutePermissionsTest} runs these checks for every role.
 */
public final class LinkRouteChecks {

  /**
   * The test links, one for each kind of owner. Each link's short code is also used as its tag and
   * as the first label of its target's host name.
   */
  private enum Kind {
    OWN("link-own"),
    GROUP("link-group"),
    OTHER("link-other"),
    OTHER_GROUP("link-foreign-group"),
    OWNERLESS("link-ownerless");

    final String code;

    Kind(String code) {
      this.code = code;
    }

    /**
     * Returns the link's number of clicks. Each link has a different power of two, so a total
     * reveals which links were counted.
     */
    int clicks() {
      return 1 << KINDS.indexOf(this);
    }

    String path() {
      return "links/" + code;
    }
  }

  private static final List<Kind> KINDS = List.of(Kind.values());

  private interface Check {
    void run(Kind kind) throws IOException;
  }

  private interface Request {
    Reply send() throws IOException;
  }

  private final TestTeam team;
  private final Caller ada;
  private final Caller admin;
  private final boolean isCluster;

  public LinkRouteChecks(TestTeam team) throws IOException {
    this.team = team;
    this.ada = team.ada;
    this.admin = team.admin;
    this.isCluster = team.accounts.server().store().isShared();
    for (Kind kind : KINDS) {
      create(kind);
    }
    team.accounts.server().outbound().markAsBroken(team.stored(Kind.OWN.code));
    team.click(Orphan.ofDomains(0).get(0), 32);
  }

  private void create(Kind kind) throws IOException {
    team.create(kind.code, owner(kind));
    team.click(kind.code, kind.clicks());
  }

  private String owner(Kind kind) {
    return switch (kind) {
      case OWN -> team.adaId;
      case GROUP -> "group:sales";
      case OTHER -> team.bobId;
      case OTHER_GROUP -> "group:legal";
      case OWNERLESS -> "none";
    };
  }

  private boolean isEditor() {
    return team.role.equals("editor") || team.role.equals("admin");
  }

  private boolean seesAll() {
    return !team.role.equals(TestTeam.RESTRICTED);
  }

  private boolean sees(Kind kind) {
    return seesAll() || changes(kind);
  }

  private boolean changes(Kind kind) {
    return isEditor() || (!team.role.equals("viewer") && (kind == Kind.OWN || kind == Kind.GROUP));
  }

  private static List<String> codesOf(Predicate<Kind> filter) {
    return KINDS.stream().filter(filter).map(kind -> kind.code).toList();
  }

  private long visibleClicks() {
    return KINDS.stream().filter(this::sees).mapToLong(Kind::clicks).sum();
  }

  /**
   * Checks every route. The GET routes are checked first, because another route deletes clicks and
   * that cannot be undone.
   */
  public void runAll() {
    ApiRouteList.all().stream()
        .sorted(Comparator.comparing(route -> !route.startsWith("GET ")))
        .forEach(route -> assertThatCode(() -> run(route)).as(route).doesNotThrowAnyException());
  }

  /** Checks a route, and leaves the links as they were apart from their versions. */
  private void run(String route) throws IOException {
    switch (route) {
      case "GET /links" -> lists();
      case "GET /links/{shortCode}" -> reads(Kind::path, true);
      case "GET /links/{shortCode}/history" -> reads(kind -> kind.path() + "/history", true);
      case "GET /links/{shortCode}/explain" -> reads(kind -> kind.path() + "/explain", true);
      case "GET /links/{shortCode}/qr.svg" -> reads(kind -> kind.path() + "/qr.svg", false);
      case "GET /links/{shortCode}/qr.png" -> reads(kind -> kind.path() + "/qr.png", false);
      case "POST /links/{shortCode}/qr.svg" -> each(kind -> drawsLogo(kind, "/qr.svg"));
      case "POST /links/{shortCode}/qr.png" -> each(kind -> drawsLogo(kind, "/qr.png"));
      case "POST /qr.zip" -> each(kind -> downloads(kind, "qr.zip?titles=true"));
      case "POST /links.csv" -> each(kind -> downloads(kind, "links.csv"));
      case "POST /links" -> each(kind -> creates(kind, body -> ada.post("links", body).status()));
      case "POST /bulk-links" -> each(kind -> creates(kind, this::createInBulk));
      case "PATCH /links/{shortCode}" -> each(this::edits);
      case "DELETE /links/{shortCode}" -> each(this::deletes);
      case "POST /links/{shortCode}/restore" -> each(this::restores);
      case "POST /links/{shortCode}/history/{version}/restore" -> each(this::reverts);
      // Only Ada's own link is marked as broken. The other links have no mark to dismiss, so they
      // get 404 where the request would otherwise succeed.
      case "POST /links/{shortCode}/broken/dismissal" ->
          each(kind ->
              dismisses(
                  kind,
                  kind == Kind.OWN ? 200 : 404,
                  () -> ada.post(kind.path() + "/broken/dismissal", "")));
      case "DELETE /links/{shortCode}/broken/dismissal" ->
          each(kind -> dismisses(kind, 200, () -> ada.delete(kind.path() + "/broken/dismissal")));
      case "POST /changes" -> each(this::changesInBulk);
      case "POST /apply-plan" -> each(this::plansEntry);
      case "POST /apply" -> each(this::appliesEntry);
      case "GET /stats" -> statistics();
      case "GET /stats/live" -> liveStreams();
      case "GET /stats/destinations" ->
          reads(kind -> "stats/destinations?code=" + kind.code, false);
      case "GET /clicks" -> clicks();
      case "GET /stats/job" -> report("stats/job?by=link,tag");
      case "GET /clicks/job" -> report("clicks/job?format=csv");
      case "DELETE /clicks" -> deletesClicks();
      case "GET /export" -> exports();
      case "GET /tags" -> tags();
      case "PATCH /tags/{tag}" -> each(this::renamesTag);
      case "DELETE /tags/{tag}" -> each(this::deletesTag);
      case "POST /shares" -> each(this::shares);
      case "GET /shares", "DELETE /shares/{id}" -> listsAndRevokesShares();
      case "POST /owners/handover" -> each(this::handsOver);
      case "POST /hosts/{host}/disable" -> each(this::disablesHost);
      case "GET /jobs" -> jobs();
      default -> revealsNoHiddenLink(route);
    }
  }

  private static void each(Check check) throws IOException {
    for (Kind kind : KINDS) {
      check.run(kind);
    }
  }

  private void revealsNoHiddenLink(String route) throws IOException {
    assertThat(route)
        .as("a route of a single link needs its own check")
        .doesNotContain("{shortCode}");
    if (!seesAll() && route.startsWith("GET /") && !route.contains("{")) {
      assertThat(ada.get(route.substring("GET /".length())).response().body())
          .doesNotContain(codesOf(kind -> !sees(kind)));
    }
  }

  /** Asserts that a response mentions exactly the visible links. */
  private void assertShowsVisibleLinks(String what, String body) {
    for (Kind kind : KINDS) {
      assertThat(body.contains(kind.code))
          .as("%s shows %s: %s", what, kind, body)
          .isEqualTo(sees(kind));
    }
  }

  private void reads(Function<Kind, String> path, boolean namesLink) throws IOException {
    each(kind -> {
      Reply reply = ada.get(path.apply(kind));
      assertThat(reply.status()).as(path.apply(kind)).isEqualTo(sees(kind) ? 200 : 404);
      assertThat(reply.response().body().contains(kind.code)).isEqualTo(namesLink && sees(kind));
    });
  }

  private void drawsLogo(Kind kind, String file) throws IOException {
    // The request has the wrong content type on purpose. The server looks up the link first, so a
    // visible link gets 415 and a hidden link gets 404.
    assertThat(ada.post(kind.path() + file, "{}").status()).isEqualTo(sees(kind) ? 415 : 404);
  }

  private void downloads(Kind kind, String file) throws IOException {
    String body = "{\"links\": [{\"shortCode\": \"%s\"}]}".formatted(kind.code);
    assertThat(ada.post(file, body).status()).isEqualTo(sees(kind) ? 200 : 422);
  }

  private void lists() throws IOException {
    for (String order : List.of("newest", "oldest", "created", "clicks", "visits")) {
      Reply page = ada.get("links?codePrefix=link-&total=true&order=" + order);
      assertThat(codes(page)).as(order).containsExactlyInAnyOrderElementsOf(codesOf(this::sees));
      assertThat(page.field("total")).isEqualTo((long) codesOf(this::sees).size());
    }
    assertThat(codes(ada.get("links?owner=mine")))
        .containsExactlyInAnyOrder(Kind.OWN.code, Kind.GROUP.code);
    each(kind -> {
      for (String query :
          List.of(
              "search=" + kind.code + ".example",
              "tag=" + kind.code,
              "codePrefix=link-&owner=" + owner(kind))) {
        assertThat(codes(ada.get("links?" + query)))
            .as(query)
            .isEqualTo(sees(kind) ? List.of(kind.code) : List.of());
      }
    });
    // The search suggestions and the "link not found" page also list links, so they must show only
    // the visible links too.
    for (String page : List.of("/-/suggest?q=link", "/-/missing/link")) {
      assertShowsVisibleLinks(page, ada.page(page).body());
    }
  }

  private interface Creation {
    int status(String link) throws IOException;
  }

  private int createInBulk(String link) throws IOException {
    Reply reply = ada.post("bulk-links", "[" + link + "]");
    return reply.status() == 200
        ? Integer.parseInt(column(reply, ApiClient.ITEMS, "status").getFirst())
        : reply.status();
  }

  private void creates(Kind kind, Creation creation) throws IOException {
    String body =
        "{'shortCode': 'new', 'longUrl': 'https://example.org/', 'owner': '%s'}"
            .formatted(owner(kind));
    assertThat(creation.status(body))
        .as("%s", kind)
        .isEqualTo(changes(kind) ? 201 : team.role.equals("viewer") ? 403 : 422);
    assertThat(team.find("new").map(Link::owner))
        .isEqualTo(Optional.of(team.stored(kind.code).owner()).filter(_ -> changes(kind)));
    admin.delete("links/new?purge=true");
  }

  private int refusal(Kind kind) {
    return sees(kind) ? 403 : 404;
  }

  /** Asserts that a request changes the link if Ada may do that, and otherwise leaves it alone. */
  private void assertChanges(Kind kind, int success, Request request) throws IOException {
    Optional<Link> before = team.find(kind.code);
    assertThat(request.send().status())
        .as("%s", kind)
        .isEqualTo(changes(kind) ? success : refusal(kind));
    assertThat(!team.find(kind.code).equals(before))
        .as("%s changed", kind)
        .isEqualTo(changes(kind));
  }

  private void edits(Kind kind) throws IOException {
    assertChanges(kind, 200, () -> ada.patch(kind.path(), "{'title': 'Edited'}"));
    String taker = kind == Kind.OWN ? "group:sales" : "me";
    assertChanges(kind, 200, () -> ada.patch(kind.path(), "{'owner': '%s'}".formatted(taker)));
    resetOwner(kind);
  }

  private void resetOwner(Kind kind) throws IOException {
    admin.patch(kind.path(), "{'owner': '%s'}".formatted(owner(kind)));
  }

  private void deletes(Kind kind) throws IOException {
    assertChanges(kind, 204, () -> ada.delete(kind.path()));
    admin.post(kind.path() + "/restore", "");
    for (String way : List.of("release", "purge")) {
      team.create("doomed", owner(kind));
      assertThat(ada.delete("links/doomed?" + way + "=true").status())
          .isEqualTo(changes(kind) ? 204 : refusal(kind));
      assertThat(team.find("doomed").isEmpty()).isEqualTo(changes(kind));
      admin.delete("links/doomed?purge=true");
    }
  }

  private void restores(Kind kind) throws IOException {
    admin.delete(kind.path());
    assertChanges(kind, 200, () -> ada.post(kind.path() + "/restore", ""));
    admin.post(kind.path() + "/restore", "");
  }

  private void dismisses(Kind kind, int allowed, Request request) throws IOException {
    assertThat(request.send().status())
        .as("%s", kind)
        .isEqualTo(changes(kind) ? allowed : refusal(kind));
  }

  private void reverts(Kind kind) throws IOException {
    admin.patch(kind.path(), "{'note': 'To be reverted'}");
    assertChanges(kind, 200, () -> ada.post(kind.path() + "/history/1/restore", ""));
  }

  private void changesInBulk(Kind kind) throws IOException {
    team.create("doomed", owner(kind));
    String rows =
        "[{'shortCode': '%s', 'title': 'Bulk'}, {'shortCode': 'doomed', 'remove': 'purge'}]"
            .formatted(kind.code);
    Reply reply = ada.post("changes", rows);
    if (team.role.equals("viewer")) {
      assertThat(reply.status()).isEqualTo(403);
    } else {
      assertThat(column(reply, ApiClient.ITEMS, "status"))
          .isEqualTo(
              changes(kind)
                  ? List.of("200", "204")
                  : List.of("" + refusal(kind), "" + refusal(kind)));
    }
    assertThat(team.stored(kind.code).metadata().title().equals("Bulk")).isEqualTo(changes(kind));
    assertThat(team.find("doomed").isEmpty()).isEqualTo(changes(kind));
    admin.delete("links/doomed?purge=true");
  }

  /** Sends an entry with another target for a new link that has the owner of this kind. */
  private Reply sendEntry(String route, Kind kind) throws IOException {
    team.create("doomed", owner(kind));
    return ada.postRows(
        route + "?tag=doomed&overwrite=true",
        "{'link': 'doomed', 'entry': {'shortCode': 'doomed', 'longUrl': 'https://new.example/'}}");
  }

  /** A hidden link gets the status of one that no longer exists. */
  private long entryStatus(Kind kind) {
    return !sees(kind) ? 412 : changes(kind) || team.role.equals("viewer") ? 200 : 403;
  }

  private void plansEntry(Kind kind) throws IOException {
    Reply reply = sendEntry("apply-plan", kind);
    assertThat(reply.rows().getFirst()).as("%s", kind).containsEntry("status", entryStatus(kind));
    assertThat(reply.response().body().contains("doomed.example"))
        .isEqualTo(entryStatus(kind) == 200);
    assertThat(team.stored("doomed").version()).isEqualTo(1);
    admin.delete("links/doomed?purge=true");
  }

  private void appliesEntry(Kind kind) throws IOException {
    Reply reply = sendEntry("apply", kind);
    if (team.role.equals("viewer")) {
      assertThat(reply.status()).isEqualTo(403);
    } else {
      assertThat(reply.rows().getFirst()).as("%s", kind).containsEntry("status", entryStatus(kind));
    }
    assertThat(team.stored("doomed").target())
        .isEqualTo(changes(kind) ? "https://new.example/" : "https://doomed.example/");
    admin.delete("links/doomed?purge=true");
  }

  private void statistics() throws IOException {
    Reply all = ada.get("stats?by=link");
    assertThat(all.field("clicks")).isEqualTo(visibleClicks());
    assertShowsVisibleLinks("top links", all.response().body());
    reads(kind -> "stats?by=link&code=" + kind.code, true);
    assertThat(ada.get("stats?orphans=true").status()).isEqualTo(seesAll() ? 200 : 403);
    if (isCluster && seesAll()) {
      // Skip the remaining checks. For a caller who sees all links, a cluster answers these queries
      // from precomputed totals per tag and per domain, which the test server's click store does
      // not have.
      return;
    }
    assertShowsVisibleLinks("top tags", ada.get("stats?by=tag").response().body());
    assertThat(ada.get("stats?domain=DEFAULT").field("clicks")).isEqualTo(visibleClicks());
    each(kind ->
        assertThat(ada.get("stats?tag=" + kind.code).field("clicks"))
            .isEqualTo(sees(kind) ? kind.clicks() : 0L));
  }

  private void liveStreams() throws IOException {
    assertStream("stats/live", 200, visibleClicks());
    each(kind ->
        assertStream("stats/live?code=" + kind.code, sees(kind) ? 200 : 404, kind.clicks()));
  }

  private void assertStream(String path, int status, long total) throws IOException {
    try (RawClient stream = ada.open("GET", path)) {
      assertThat(stream.readHead().status()).as(path).isEqualTo(status);
      if (status == 200) {
        assertThat(TestTeam.nextEvent(stream)).contains("\"total\":" + total + ",");
      }
    }
  }

  private void clicks() throws IOException {
    assertShowsVisibleLinks("clicks", ada.get("clicks").response().body());
    assertShowsVisibleLinks(
        "download", ada.with("Accept: text/csv").get("clicks").response().body());
    reads(kind -> "clicks?code=" + kind.code, true);
    assertThat(ada.get("clicks?orphans=true").status()).isEqualTo(seesAll() ? 200 : 403);
  }

  private void report(String path) throws IOException {
    assertShowsVisibleLinks(path, ada.get(path).response().body());
    reads(kind -> path + "&code=" + kind.code, true);
    assertThat(ada.get(path + "&orphans=true").status()).isEqualTo(seesAll() ? 200 : 403);
  }

  private void deletesClicks() throws IOException {
    int success = isCluster ? 501 : 200;
    each(kind -> {
      team.create("doomed", owner(kind));
      team.click("doomed", 1);
      assertThat(ada.delete("clicks?code=doomed").status())
          .isEqualTo(changes(kind) ? success : refusal(kind));
      assertThat(team.accounts.server().clicks().count(team.stored("doomed").number()).total())
          .isEqualTo(changes(kind) && !isCluster ? 0 : 1);
      admin.delete("clicks?code=doomed");
      admin.delete("links/doomed?purge=true");
    });
    for (String query : List.of("visitor=1&day=2026-01-01", "orphans=true")) {
      assertThat(ada.delete("clicks?" + query).status()).isEqualTo(isEditor() ? success : 403);
    }
  }

  private void exports() throws IOException {
    for (String form : List.of("goto", "csv", "nginx-map", "netlify", "clicks", "clicks-csv")) {
      assertShowsVisibleLinks(form, ada.get("export?form=" + form).response().body());
    }
    assertThat(ada.get("export?form=clicks").response().body().lines())
        .hasSize((int) visibleClicks() + (seesAll() ? 32 : 0));
    assertThat(ada.get("export?sensitive=true").status())
        .isEqualTo(team.role.equals("admin") ? 200 : 403);
  }

  private void tags() throws IOException {
    for (Kind kind : KINDS) {
      admin.patch(kind.path(), "{'tags': ['common', '%s']}".formatted(kind.code));
    }
    Reply tags = ada.get("tags");
    assertShowsVisibleLinks("tags", tags.response().body());
    assertThat(tags.list("tags"))
        .contains(Map.of("name", "common", "links", (long) codesOf(this::sees).size()));
  }

  private void renamesTag(Kind kind) throws IOException {
    assertThat(ada.patch("tags/" + kind.code, "{'name': 'renamed'}").status())
        .isEqualTo(isEditor() ? 200 : 403);
    assertThat(admin.patch("tags/renamed", "{'name': '%s'}".formatted(kind.code)).status())
        .isEqualTo(isEditor() ? 200 : 404);
  }

  private void deletesTag(Kind kind) throws IOException {
    team.create("doomed", owner(kind));
    assertThat(ada.delete("tags/doomed").status()).isEqualTo(isEditor() ? 204 : 403);
    assertThat(admin.delete("tags/doomed").status()).isEqualTo(isEditor() ? 404 : 204);
    admin.delete("links/doomed?purge=true");
  }

  private void shares(Kind kind) throws IOException {
    assertThat(ada.post("shares", "{'shortCode': '%s'}".formatted(kind.code)).status())
        .isEqualTo(changes(kind) ? 201 : refusal(kind));
    if (team.role.equals("member")) {
      assertThat(ada.post("shares", "{'utmCampaign': 'sale'}").status()).isEqualTo(403);
    }
    assertThat(ada.post("shares", "{'tag': '%s'}".formatted(kind.code)).status())
        .isEqualTo(isEditor() ? 201 : 403);
    assertThat(revokeAll("code=" + kind.code)).isEqualTo(changes(kind) ? 1 : 0);
    assertThat(revokeAll("tag=" + kind.code)).isEqualTo(isEditor() ? 1 : 0);
  }

  private int revokeAll(String query) throws IOException {
    List<String> ids = column(admin.get("shares?" + query), "shares", "id");
    for (String id : ids) {
      admin.delete("shares/" + id);
    }
    return ids.size();
  }

  private void listsAndRevokesShares() throws IOException {
    each(kind -> {
      assertManagesShare("shortCode", kind, changes(kind));
      assertManagesShare("tag", kind, isEditor());
    });
  }

  private void assertManagesShare(String field, Kind kind, boolean isAllowed) throws IOException {
    String id =
        String.valueOf(
            admin.post("shares", "{'%s': '%s'}".formatted(field, kind.code)).field("id"));
    assertThat(ada.get("shares").response().body().contains(id)).isEqualTo(isAllowed);
    assertThat(ada.delete("shares/" + id).status())
        .isEqualTo(isAllowed ? 204 : team.role.equals("viewer") ? 403 : 404);
    assertThat(admin.delete("shares/" + id).status()).isEqualTo(isAllowed ? 404 : 204);
  }

  private void handsOver(Kind kind) throws IOException {
    Reply reply =
        ada.post("owners/handover", "{'from': '%s', 'to': 'group:heirs'}".formatted(owner(kind)));
    assertThat(reply.status()).isEqualTo(isEditor() ? 200 : 403);
    assertThat(team.ownerOf(kind.code).equals("group:heirs")).isEqualTo(isEditor());
    admin.post("owners/handover", "{'from': 'group:heirs', 'to': '%s'}".formatted(owner(kind)));
  }

  private void disablesHost(Kind kind) throws IOException {
    boolean isAdmin = team.role.equals("admin");
    assertThat(ada.post("hosts/" + kind.code + ".example/disable", "").status())
        .isEqualTo(isAdmin ? 200 : 404);
    assertThat(team.stored(kind.code).settings().enabled()).isEqualTo(!isAdmin);
    admin.patch(kind.path(), "{'enabled': true}");
  }

  /** Checks that Ada can list and read her own export, and another caller's only as an admin. */
  private void jobs() throws IOException {
    String own = ada.get("export").header("Location").replace("/-/api/v1/", "");
    String other = admin.get("export").header("Location").replace("/-/api/v1/", "");
    List<String> listed =
        ada.get("jobs").list("jobs").stream().map(job -> "jobs/" + job.get("id")).toList();
    for (String job : List.of(other, own)) {
      boolean isVisible = team.role.equals("admin") || job.equals(own);
      assertThat(listed.contains(job)).as(job).isEqualTo(isVisible);
      for (String path : List.of(job, job + "/report")) {
        assertThat(ada.get(path).status()).as(path).isEqualTo(isVisible ? 200 : 404);
      }
    }
  }
}
